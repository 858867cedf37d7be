//! What the user has specified about an input, mostly through the CLI's flags.
//!
//! A key is *lost* if the dump does not have its original bytes, for example because the dump tool
//! replaced those that are not UTF-8 with U+FFFD. The [glossary](crate#glossary) defines *slot*.

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Partitioner};

use copartition_analysis::records::{LabelSource, RecordFilter};

use super::row::{OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, VALUE_SLOT, WEIGHT_SLOT};
use super::timestamp::DateOrder;

/// The options for reading an input. What they leave open is detected.
///
/// Columns are named by the header, or by their numbers from 1 if there is none. JSON fields are
/// named by their dotted path; a field with dots in its own name is found too. Parquet columns are
/// named by their dotted path. The other formats have fixed fields.
#[derive(Clone, Debug, Default)]
pub struct ReadOptions {
    /// The field or fields with the key. If this is set, the offset, timestamp and value are not
    /// looked for by their conventional names, and the partition only if `purpose` needs it.
    pub key_field: Option<KeyField>,
    /// The field with the record's partition, if the input has one.
    pub partition_field: Option<String>,
    /// The field that says how many records a row stands for. Without it, each row is one record.
    pub weight_field: Option<String>,
    /// The field with the record's offset in its partition.
    pub offset_field: Option<String>,
    /// The field with the record's timestamp: a number since 1970, or a date.
    pub timestamp_field: Option<String>,
    /// The field with the record's value, which gives its length and whether it is a tombstone.
    pub value_field: Option<String>,
    /// What records are grouped by.
    pub group_by: Option<LabelSource>,
    /// The filter that the caller will apply. Records outside its period get no label.
    pub filter: RecordFilter,
    /// The text that stands for a null key.
    pub null_token: Option<Vec<u8>>,
    /// How to convert a key's text to bytes.
    pub key_format: KeyFormat,
    /// Whether the user has chosen the key format, even if it is the default.
    pub is_key_format_explicit: bool,
    /// Whether keys are exactly the bytes of the input, even if these look like a Windows line
    /// ending, or like text in which the dump tool has replaced or decoded the original bytes.
    pub exact_bytes: bool,
    /// The format of each line, as for `kcat -f`.
    pub line_format: Option<String>,
    /// The order of day and month in dates.
    pub date_order: Option<DateOrder>,
    /// The topic's partition count, which helps to find the columns and the format of the keys.
    pub partition_count: Option<PartitionCount>,
    /// What the records are read for.
    pub purpose: ReadPurpose,
    /// The partitioner that the user has named for keys without a partition. It decides what the
    /// error about a column of integers advises.
    pub partitioner: Option<&'static Partitioner>,
    /// Whether the input is a regular file rather than a pipe or a terminal. This only matters with
    /// `ReadPurpose::EachKey`: detection may then read ahead, since no writer is waiting for a
    /// result.
    pub is_file: bool,
    /// Whether a list of keys such as `1007.0` or `b'user-1'` only gets a warning, and no error.
    pub allows_literals: bool,
    /// Whether the user was asked for lines of a key and its partition, so that this format is not
    /// a guess.
    pub expects_key_partition_pairs: bool,
}

/// What records are read for. This decides how ambiguous lines and lost keys are handled.
///
/// A key is *lost* if the dump does not have its original bytes, so that it cannot be hashed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReadPurpose {
    /// The keys are needed. Records whose key is lost are skipped.
    #[default]
    Keys,
    /// The keys and their partitions are needed, so a line cannot be just a key.
    KeysAndPartitions,
    /// The load of each partition is needed. Records whose key is lost are counted too, if the
    /// input has their partitions.
    PartitionLoad,
    /// A result is printed for each key as soon as it arrives. A lost key is an error.
    EachKey,
}

/// Which fields of a record are its key.
#[derive(Clone, Debug)]
pub enum KeyField {
    /// One field, unchanged.
    Single(String),
    /// Several fields: their text with a separator between them. If one of them is missing, the key
    /// is null.
    Joined(Vec<String>, String),
    /// Every field with its name, to choose a key from.
    AllFields,
}

impl KeyField {
    /// Returns the names of the fields; none for [`Self::AllFields`].
    pub(crate) fn names(&self) -> &[String] {
        match self {
            Self::Single(name) => std::slice::from_ref(name),
            Self::Joined(names, _) => names,
            Self::AllFields => &[],
        }
    }
}

impl From<&str> for KeyField {
    fn from(name: &str) -> Self {
        Self::Single(name.into())
    }
}

impl ReadOptions {
    /// Returns the field that an option names for a slot other than the key's.
    pub(super) fn explicit_field(&self, slot: usize) -> Option<&String> {
        match slot {
            PARTITION_SLOT => self.partition_field.as_ref(),
            WEIGHT_SLOT => self.weight_field.as_ref(),
            OFFSET_SLOT => self.offset_field.as_ref(),
            TIMESTAMP_SLOT => self.timestamp_field.as_ref(),
            VALUE_SLOT => self.value_field.as_ref(),
            _ => None,
        }
    }

    /// Returns all fields that options name, except those of the key.
    pub(super) fn explicit_fields(&self) -> impl Iterator<Item = &String> {
        // The five slots that `explicit_field` knows are numbered consecutively.
        (PARTITION_SLOT..=VALUE_SLOT).filter_map(|slot| self.explicit_field(slot))
    }

    /// Returns whether the user has specified the key format.
    pub(super) fn has_key_format(&self) -> bool {
        self.is_key_format_explicit || self.key_format != KeyFormat::default()
    }

    /// Returns whether every field is read as a candidate for the key, as `choose-key` does.
    pub(super) fn reads_all_fields(&self) -> bool {
        matches!(self.key_field, Some(KeyField::AllFields))
    }
}
