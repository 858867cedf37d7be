//! The counts of suspicious keys and fields that `record_builder` keeps, and the warnings that tell
//! the user about them.

use super::dump_tools::{DumpTool, ToolId};
use super::field_mapping::FieldMapping;
use super::key_writer;
use super::read_options::ReadPurpose;

const POSSIBLE_TOMBSTONES_WARNING: &str = "values that are empty or a word such as NULL, and may \
    be tombstones (to find failed deletes, specify the text that means null, as in \
    --null-token '' or --null-token NULL)";

const POSSIBLE_NULLS_WARNING: &str = "keys with a cell that is empty or a word such as NULL, hashed \
    as text (if they are null keys, use --null-token '' or --null-token NULL)";

/// How many rows of an input were read, and how many of them were suspicious in each way.
#[derive(Default)]
pub(super) struct RecordCounts {
    pub(super) rows: u64,
    /// The rows whose key is not null.
    pub(super) keys: u64,
    /// The keys whose original bytes the dump has lost.
    pub(super) lost_keys: u64,
    pub(super) first_loss_reason: Option<&'static str>,
    /// The keys that were read as null because their text is a null token.
    pub(super) null_tokens: u64,
    /// The keys that were hashed although their text may stand for null.
    pub(super) possible_nulls: u64,
    /// The values whose text may stand for null.
    pub(super) possible_tombstones: u64,
    /// The keys that start or end with a space.
    pub(super) padded_keys: u64,
    /// The offsets and timestamps that could not be parsed, in fields that no option named.
    pub(super) unreadable_fields: u64,
    /// The line and the redacted error of the first such field.
    pub(super) first_unreadable: Option<String>,
    /// The records that were accepted although their key may be truncated or from another field
    /// (see `first_records`), or may include a message (see `key_message_check`).
    pub(super) doubtful_records: u64,
    pub(super) first_doubtful_line: Option<u64>,
}

impl RecordCounts {
    /// Adds the counts of a later part of the input.
    pub(super) fn merge(&mut self, later: Self) {
        self.rows += later.rows;
        self.keys += later.keys;
        self.lost_keys += later.lost_keys;
        self.first_loss_reason = self.first_loss_reason.or(later.first_loss_reason);
        self.null_tokens += later.null_tokens;
        self.possible_nulls += later.possible_nulls;
        self.possible_tombstones += later.possible_tombstones;
        self.padded_keys += later.padded_keys;
        self.unreadable_fields += later.unreadable_fields;
        self.first_unreadable = self.first_unreadable.take().or(later.first_unreadable);
        self.doubtful_records += later.doubtful_records;
        self.first_doubtful_line = self.first_doubtful_line.or(later.first_doubtful_line);
    }

    /// Returns a warning for each kind of suspicious key or field that was counted. Null tokens get
    /// none if an option names the token. `keeps_lost_keys` is whether records with a lost key were
    /// kept. If they were skipped, they are reported elsewhere.
    pub(super) fn warnings(&self, mapping: &FieldMapping, keeps_lost_keys: bool) -> Vec<String> {
        let first_unreadable = self.first_unreadable.as_deref().unwrap_or_default();
        let doubtful = format!(
            "records that may be truncated or have different columns (the first is in line {})",
            self.first_doubtful_line.unwrap_or_default()
        );
        let guessed_nulls = if mapping.options.null_token.is_none() { self.null_tokens } else { 0 };
        let kept_lost_keys = if keeps_lost_keys { self.lost_keys } else { 0 };
        let uses_tombstones = mapping.options.purpose == ReadPurpose::KeysAndPartitions;
        let possible_tombstones = if uses_tombstones { self.possible_tombstones } else { 0 };
        // `spread` reports empty keys and keys such as NULL itself, for every kind of input.
        let is_for_spread = mapping.options.purpose == ReadPurpose::PartitionLoad;
        let possible_nulls = if is_for_spread { 0 } else { self.possible_nulls };
        let counted = [
            (&*doubtful, self.doubtful_records),
            (null_token_warning(mapping.tool), guessed_nulls),
            (POSSIBLE_NULLS_WARNING, possible_nulls),
            (POSSIBLE_TOMBSTONES_WARNING, possible_tombstones),
            (&self.kept_lost_keys_warning(), kept_lost_keys),
            ("keys with leading or trailing spaces (hashed as part of the key)", self.padded_keys),
            (&format!("{first_unreadable}; invalid values ignored"), self.unreadable_fields),
        ];
        let mut warnings = Vec::new();
        for (description, count) in counted {
            if count > 0 {
                warnings.push(format!("{description}: {count}"));
            }
        }
        warnings
    }

    /// Describes the lost keys whose records were kept.
    fn kept_lost_keys_warning(&self) -> String {
        match self.first_loss_reason.unwrap_or_default() {
            key_writer::REPLACEMENT_CHARACTER_REASON
            | key_writer::KCAT_REPLACEMENT_CHARACTER_REASON => String::from(
                "keys that contain U+FFFD (tools print it in place of invalid UTF-8, so their \
                 partitions are probably wrong)",
            ),
            reason => {
                format!(
                    "keys counted by their printed text, because the dump has lost their bytes \
                     ({reason})"
                )
            }
        }
    }
}

/// Describes the keys that were read as null although no option names a null token.
fn null_token_warning(tool: &DumpTool) -> &'static str {
    if tool.id == ToolId::ConsoleConsumer {
        return "keys printed as null, read as null keys (the string \"null\" looks the same; to \
            tell them apart, dump with null.literal=X and use --null-token X)";
    }
    match tool.null_token {
        Some("") => "empty keys, read as null keys (the dump tool prints both the same way)",
        Some(_) => "keys printed as null, read as null keys",
        None => {
            "keys that are empty or a word such as NULL, read as null keys (use --null-token to \
             specify the only text that means null)"
        }
    }
}
