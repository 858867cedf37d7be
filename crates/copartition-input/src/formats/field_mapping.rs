//! Which field of an input has what: from the options, the tool, and the usual names.

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{KeyFidelity, LabelInterner, LabelSource};

use super::dump_tools::{self, DumpTool, KeyHandling};
use super::field_names;
use super::key_encoding::{self, KeyEncoding};
use super::null_words::{DEFAULT_NULL_TOKENS, is_null_word};
use super::read_options::{KeyField, ReadOptions, ReadPurpose};
use super::row::{
    FIXED_SLOT_COUNT, HEADERS_SLOT, KEY_SCHEMA_SLOT, KEY_SLOT, LABEL_SLOT, OFFSET_SLOT,
    PARTITION_SLOT, TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT, WEIGHT_SLOT,
};
use super::timestamp::DateOrder;

/// How to make records of the fields of an input.
#[derive(Clone)]
pub(super) struct FieldMapping {
    pub(super) options: ReadOptions,
    pub(super) tool: &'static DumpTool,
    /// The field of each slot.
    pub(super) slot_names: Vec<Option<String>>,
    pub(super) key_source: KeySource,
    pub(super) key_encoding: KeyEncoding,
    /// Whether the spaces around a key are padding, and no part of it.
    pub(super) has_padded_keys: bool,
    /// The texts that stand for a null key.
    pub(super) null_tokens: Vec<Vec<u8>>,
    /// Whether words such as `None` stand for a null key too.
    pub(super) has_null_words: bool,
    /// Those of these words that were hashed like any key, each with its partition.
    pub(super) hashed_null_words: Vec<(Vec<u8>, u32)>,
    /// The options that confirm a guess of the key's place.
    pub(super) confirming_flags: Option<String>,
    /// Whether keys that look like JSON count as decoded.
    pub(super) may_have_decoded_json: bool,
    /// Whether a spreadsheet may have saved the input.
    pub(super) is_table: bool,
    /// Whether only its place and its look show that a field has the topic.
    pub(super) is_topic_guessed: bool,
    pub(super) date_order: Option<DateOrder>,
    /// A field that probably has the records' times, if no timestamp is read.
    pub(super) likely_timestamp_field: Option<String>,
}

/// What a record's key is made of.
#[derive(Clone)]
pub(super) enum KeySource {
    /// The key's slot.
    KeySlot,
    /// The parts, with a separator between them.
    JoinedFields(String),
    /// The same for the parts of these names: `key`, and fields of the value such as `value.id`.
    JoinedMessageFields(Vec<String>, String),
    /// An event: the parts with their names.
    AllColumns,
    /// An event: the members of the object in the key's slot.
    AllObjectFields,
    /// An event: the key, and the members of the value.
    AllMessageFields,
}

/// What the fields are in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RowKind {
    Table,
    JsonObject,
    JsonArray,
    #[cfg_attr(not(feature = "parquet"), expect(dead_code, reason = "only Parquet has it"))]
    Parquet,
}

/// The fields to read as the key and the partition, instead of those with the usual names.
#[derive(Clone, Copy, Default)]
pub(super) struct FieldChoice<'a> {
    pub(super) key: Option<&'a str>,
    pub(super) partition: Option<&'a str>,
}

impl FieldMapping {
    /// Finds the fields among those that an input `has`.
    pub(super) fn from_field_names(
        source: &str,
        has: (RowKind, &[String]),
        tool: &'static DumpTool,
        fields: &ReadOptions,
    ) -> Result<Self, Error> {
        Self::from_field_choice(source, has, tool, fields, FieldChoice::default())
    }

    /// The same, with chosen fields where no option names one.
    pub(super) fn from_field_choice(
        source: &str,
        (holder, has): (RowKind, &[String]),
        tool: &'static DumpTool,
        fields: &ReadOptions,
        choice: FieldChoice<'_>,
    ) -> Result<Self, Error> {
        let given = |name: &String| field_names::resolve_explicit(has, name);
        let chosen = |slot: usize| match slot {
            KEY_SLOT => choice.key,
            PARTITION_SLOT => choice.partition,
            _ => None,
        };
        let usual = |slot: usize| match chosen(slot).or(tool.field_name(slot)) {
            Some(name) => Ok(Some(name.to_string())),
            None => field_names::find_conventional(has, slot)
                .map_err(|why| Error::in_source(source, why)),
        };
        let mut names = vec![None; FIXED_SLOT_COUNT];
        let (key, name) = match &fields.key_field {
            None => (
                KeySource::KeySlot,
                Some(usual(KEY_SLOT)?.ok_or_else(|| no_key(source, has, fields))?),
            ),
            Some(KeyField::Single(name)) => (KeySource::KeySlot, Some(given(name))),
            Some(KeyField::Joined(parts, separator)) => {
                names.extend(parts.iter().map(|name| Some(given(name))));
                (KeySource::JoinedFields(separator.clone()), None)
            }
            Some(KeyField::AllFields) if holder != RowKind::JsonObject => {
                // A separator at the end of each row is no column.
                let columns =
                    has.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1);
                names.extend(has.iter().take(columns).cloned().map(Some));
                (KeySource::AllColumns, None)
            }
            Some(KeyField::AllFields) if tool.name.is_empty() => (KeySource::AllObjectFields, None),
            Some(KeyField::AllFields) => (KeySource::AllMessageFields, usual(KEY_SLOT)?),
        };
        let is_of_tool = name.is_some() && name.as_deref() == tool.field_name(KEY_SLOT);
        let is_printed = tool.key_handling == KeyHandling::MaybeTruncated;
        let tool = if is_of_tool || is_printed { tool } else { &dump_tools::UNKNOWN };
        let is_kcat = tool.name == dump_tools::KCAT.name;
        let is_member = |path: &str| has.iter().any(|name| path.split('.').next() == Some(name));
        for (slot, found) in names.iter_mut().enumerate().take(FIXED_SLOT_COUNT) {
            // With a named key, other fields are only read if the command cannot do without them. So
            // `spread --key-field` shows what another key would do.
            let is_wanted = match slot {
                _ if fields.key_field.is_none() => true,
                PARTITION_SLOT => fields.purpose == ReadPurpose::KeysAndPartitions,
                // Without partitions these are events, whose topic may be anything.
                TOPIC_SLOT => {
                    fields.partition_field.is_some()
                        || usual(PARTITION_SLOT).is_ok_and(|it| it.is_some())
                }
                VALUE_SLOT => matches!(key, KeySource::AllMessageFields),
                _ => slot >= KEY_SCHEMA_SLOT && is_of_tool,
            };
            *found = match (slot, fields.explicit_field(slot), &fields.group_by) {
                (KEY_SLOT, ..) => name.clone(),
                // As in a live topic, a field is one of the record's value.
                (LABEL_SLOT, _, Some(LabelSource::Field(name))) if is_kcat && !is_member(name) => {
                    Some(format!("payload.{name}"))
                }
                (_, Some(name), _) | (LABEL_SLOT, _, Some(LabelSource::Field(name))) => {
                    Some(given(name))
                }
                (HEADERS_SLOT, ..) if holder != RowKind::JsonObject => None,
                // The first records of a tool may have no headers.
                (HEADERS_SLOT, _, by)
                    if is_wanted || matches!(by, Some(LabelSource::Header(_))) =>
                {
                    let own = if tool.field_name(KEY_SLOT) == Some("Key") {
                        "Headers"
                    } else {
                        "headers"
                    };
                    usual(slot).unwrap_or_default().or(is_of_tool.then(|| own.into()))
                }
                (KEY_SCHEMA_SLOT, ..) if tool.field_name(slot).is_none() => {
                    name.as_ref().and_then(|key| {
                        field_names::find_schema_id_field(has, key, holder == RowKind::JsonObject)
                    })
                }
                (LABEL_SLOT | WEIGHT_SLOT, ..) => None,
                (PARTITION_SLOT, ..) if is_wanted => usual(slot)?,
                _ if is_wanted => usual(slot).unwrap_or_default(),
                _ => None,
            };
        }
        let mut layout = Self::new(fields, tool, names, key);
        layout.is_table = holder == RowKind::Table;
        if layout.is_table && tool.name.is_empty() && (fields.key_field.is_none() || is_printed) {
            layout.use_default_null_tokens();
        }
        layout.likely_timestamp_field =
            field_names::find_timestamp_field(has).filter(|_| !layout.has_slot(TIMESTAMP_SLOT));
        let format = match holder {
            _ if is_kcat => "kcat",
            RowKind::Table => "csv",
            RowKind::JsonObject | RowKind::JsonArray => "ndjson",
            RowKind::Parquet => "parquet",
        };
        LabelInterner::new(fields.group_by.as_ref(), source, format, |by| match by {
            LabelSource::Field(_) => true,
            LabelSource::Hour => layout.has_slot(TIMESTAMP_SLOT),
            LabelSource::Header(_) => layout.has_slot(HEADERS_SLOT),
            LabelSource::ProducerId => false,
        })?;
        Ok(layout)
    }

    /// The same for a format with fixed fields, in these slots. `has` is what it has for `--by`.
    pub(super) fn for_fixed_format(
        source: &str,
        format: &str,
        (tool, slots): (&'static DumpTool, &[usize]),
        fields: &ReadOptions,
        has: impl FnOnce(&LabelSource) -> bool,
    ) -> Result<Self, Error> {
        if let Some(field) = fields.explicit_fields().next() {
            return Err(format_has_no_fields_error(source, &format!("a field {field}"), format));
        }
        LabelInterner::new(fields.group_by.as_ref(), source, format, has)?;
        let key = match &fields.key_field {
            None => KeySource::KeySlot,
            Some(KeyField::Single(name)) if name == "key" => KeySource::KeySlot,
            Some(KeyField::Single(name)) => {
                KeySource::JoinedMessageFields(vec![name.clone()], String::new())
            }
            Some(KeyField::Joined(parts, between)) => {
                KeySource::JoinedMessageFields(parts.clone(), between.clone())
            }
            Some(KeyField::AllFields) => KeySource::AllMessageFields,
        };
        if let KeySource::JoinedMessageFields(parts, _) = &key
            && let Some(name) = parts.iter().find(|it| *it != "key" && !it.starts_with("value."))
        {
            let why =
                format_args!("key field must be key or like value.id in {format}, got {name}");
            return Err(Error::in_source(source, why));
        }
        let name = |slot| slots.contains(&slot).then(|| field_names::slot_name(slot).to_string());
        Ok(Self::new(fields, tool, (0..FIXED_SLOT_COUNT).map(name).collect(), key))
    }

    fn new(
        fields: &ReadOptions,
        tool: &'static DumpTool,
        names: Vec<Option<String>>,
        key: KeySource,
    ) -> Self {
        let null = fields.null_token.clone().or(tool.null_token.map(Into::into));
        Self {
            options: fields.clone(),
            tool,
            slot_names: names,
            key_source: key,
            key_encoding: KeyEncoding::Format(fields.key_format),
            has_padded_keys: false,
            null_tokens: null.into_iter().collect(),
            has_null_words: false,
            hashed_null_words: Vec::new(),
            confirming_flags: None,
            may_have_decoded_json: false,
            is_table: false,
            is_topic_guessed: false,
            date_order: fields.date_order,
            likely_timestamp_field: None,
        }
    }

    /// Takes the usual texts for a null key, where the format has none and no option names one.
    pub(super) fn use_default_null_tokens(&mut self) {
        if self.options.null_token.is_none() {
            self.null_tokens = DEFAULT_NULL_TOKENS.map(Into::into).into();
            // Without partitions, nothing could show that such a word is a real key.
            self.has_null_words = self.has_slot(PARTITION_SLOT) && !self.options.exact_bytes;
        }
    }

    /// Whether a key's text stands for a null key. `partition` returns that of its record.
    #[inline]
    pub(super) fn is_null(&self, text: &[u8], partition: impl Fn() -> Option<u64>) -> bool {
        let is_hashed =
            |(word, at): &(Vec<u8>, u32)| word == text && partition() == Some((*at).into());
        self.null_tokens.iter().any(|null| null == text)
            || self.has_null_words
                && is_null_word(text)
                && !self.hashed_null_words.iter().any(is_hashed)
    }

    #[inline]
    pub(super) fn field_name(&self, slot: usize) -> Option<&str> {
        self.slot_names.get(slot)?.as_deref()
    }

    #[inline]
    pub(super) fn has_slot(&self, slot: usize) -> bool {
        self.field_name(slot).is_some()
    }

    /// Whether keys are their text, and no option says so.
    pub(super) fn may_guess_key_encoding(&self) -> bool {
        matches!(self.key_source, KeySource::KeySlot) && !self.options.has_key_format()
    }

    /// Decides whether the keys are the bytes that were sent. Any tool but `kcat -J` may have decoded them.
    pub(super) fn key_bytes(&self) -> KeyFidelity {
        let is_given = self.options.has_key_format() || self.options.exact_bytes;
        match self.key_encoding {
            _ if is_given
                || self.has_lossless_encoding()
                || self.tool.key_handling == KeyHandling::AlwaysStrings =>
            {
                KeyFidelity::Exact
            }
            KeyEncoding::Notation(_) => KeyFidelity::PrintedIrreversibly,
            _ => KeyFidelity::Printed,
        }
    }

    /// Whether a key's text has all its bytes, even if a schema describes them.
    pub(super) fn has_lossless_encoding(&self) -> bool {
        match self.key_encoding {
            KeyEncoding::Format(format) => matches!(format, KeyFormat::Hex | KeyFormat::Base64),
            KeyEncoding::Notation(notation) => notation.is_hex(),
            _ => false,
        }
    }

    /// Returns a key's text without its padding.
    #[inline]
    pub(super) fn strip_padding<'a>(&self, text: &'a [u8]) -> &'a [u8] {
        if self.has_padded_keys { key_encoding::strip_padding(text) } else { text }
    }

    /// Whether a tool has cut a key short to fit it into a printed table.
    #[inline]
    pub(super) fn is_truncated(&self, text: &[u8]) -> bool {
        let has_ellipsis = || text.ends_with(b"...") || text.ends_with("…".as_bytes());
        self.tool.key_handling == KeyHandling::MaybeTruncated && has_ellipsis()
    }

    /// Names the fields that no option named, such as `key in Key`.
    pub(super) fn describe_detected_fields(&self) -> Vec<String> {
        let is_found = |slot: &usize| match *slot {
            KEY_SLOT | TOPIC_SLOT => self.options.key_field.is_none(),
            slot => self.options.explicit_field(slot).is_none(),
        };
        let found = [KEY_SLOT, PARTITION_SLOT, OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT, TOPIC_SLOT]
            .into_iter()
            .filter(is_found);
        let told = |slot| {
            let (name, what) = (self.field_name(slot)?, field_names::slot_name(slot));
            Some(if name == what { name.into() } else { format!("{what} in {name}") })
        };
        found.filter_map(told).collect()
    }
}

/// The error for a field of a format that has none.
pub(super) fn format_has_no_fields_error(source: &str, what: &str, format: &str) -> Error {
    let wanted = "input format must be csv, tsv, ndjson or parquet to have";
    Error::in_source(source, format_args!("{wanted} {what}, got {format}"))
}

fn no_key(source: &str, has: &[String], fields: &ReadOptions) -> Error {
    let has_partition = fields.partition_field.is_some()
        || field_names::find_conventional(has, PARTITION_SLOT) != Ok(None);
    let partition = match has_partition {
        false => ", and --partition-field NAME for the one with the partition, if there is one",
        true => "",
    };
    let wanted = "add --key-field NAME for the field with the key";
    let why = match has {
        [] => Error::new(format_args!("{wanted}{partition}")),
        [one] if fields.purpose != ReadPurpose::KeysAndPartitions => Error::invalid_value(
            format_args!("{wanted}, or --input lines if each line is a key"),
            format_args!("the field {one}"),
        ),
        has => Error::invalid_value(
            format!("{wanted}{partition}"),
            format!("the fields {}", has.join(", ")),
        ),
    };
    Error::in_source(source, why)
}
