//! Which field of an input has what: from the options, the tool, and the usual names.

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{KeyFidelity, LabelInterner, LabelSource};

use super::cell::{
    HEADERS, KEY, KEY_SCHEMA, LABEL, OFFSET, PARTITION, SLOTS, TIME, TOPIC, VALUE, WEIGHT,
};
use super::fields::{Fields, KeyField, Purpose};
use super::key_text::{self, KeyText};
use super::names;
use super::null_words::{USUAL_NULLS, is_null_word};
use super::time::DateOrder;
use super::tools::{self, Keys, Tool};

/// How to make records of the fields of an input.
#[derive(Clone)]
pub(super) struct Layout {
    pub(super) fields: Fields,
    pub(super) tool: &'static Tool,
    /// The field of each slot.
    pub(super) names: Vec<Option<String>>,
    pub(super) key: Key,
    pub(super) text: KeyText,
    /// Whether the spaces around a key are padding, and no part of it.
    pub(super) is_padded: bool,
    /// The texts that stand for a null key.
    pub(super) nulls: Vec<Vec<u8>>,
    /// Whether words such as `None` stand for a null key too.
    pub(super) has_null_words: bool,
    /// Those of these words that were hashed like any key, each with its partition.
    pub(super) hashed_words: Vec<(Vec<u8>, u32)>,
    /// The options that confirm a guess of the key's place.
    pub(super) confirmed_by: Option<String>,
    /// Whether keys that look like JSON count as decoded.
    pub(super) doubts_json: bool,
    /// Whether a spreadsheet may have saved the input.
    pub(super) is_table: bool,
    /// Whether only its place and its look show that a field has the topic.
    pub(super) is_topic_guessed: bool,
    pub(super) date_order: Option<DateOrder>,
    /// A field that probably has the records' times, if no timestamp is read.
    pub(super) time_field: Option<String>,
}

/// What a record's key is made of.
#[derive(Clone)]
pub(super) enum Key {
    /// The key's slot.
    One,
    /// The parts, with a separator between them.
    Joined(String),
    /// The same for the parts of these names: `key`, and fields of the value such as `value.id`.
    JoinedOfMessage(Vec<String>, String),
    /// An event: the parts with their names.
    Columns,
    /// An event: the members of the object in the key's slot.
    Members,
    /// An event: the key, and the members of the value.
    Message,
}

/// What the fields are in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Holder {
    Table,
    Json,
    JsonRows,
    #[cfg_attr(not(feature = "parquet"), expect(dead_code, reason = "only Parquet has it"))]
    Parquet,
}

/// The fields to read as the key and the partition, instead of those with the usual names.
#[derive(Clone, Copy, Default)]
pub(super) struct Choice<'a> {
    pub(super) key: Option<&'a str>,
    pub(super) partition: Option<&'a str>,
}

impl Layout {
    /// Finds the fields among those that an input `has`.
    pub(super) fn of_names(
        source: &str,
        has: (Holder, &[String]),
        tool: &'static Tool,
        fields: &Fields,
    ) -> Result<Self, Error> {
        Self::of_choice(source, has, tool, fields, Choice::default())
    }

    /// The same, with chosen fields where no option names one.
    pub(super) fn of_choice(
        source: &str,
        (holder, has): (Holder, &[String]),
        tool: &'static Tool,
        fields: &Fields,
        choice: Choice<'_>,
    ) -> Result<Self, Error> {
        let given = |name: &String| names::given(has, name);
        let chosen = |slot: usize| match slot {
            KEY => choice.key,
            PARTITION => choice.partition,
            _ => None,
        };
        let usual = |slot: usize| match chosen(slot).or(tool.field(slot)) {
            Some(name) => Ok(Some(name.to_string())),
            None => names::usual(has, slot).map_err(|why| Error::of(source, why)),
        };
        let mut names = vec![None; SLOTS];
        let (key, name) = match &fields.key {
            None => (Key::One, Some(usual(KEY)?.ok_or_else(|| no_key(source, has, fields))?)),
            Some(KeyField::One(name)) => (Key::One, Some(given(name))),
            Some(KeyField::Joined(parts, separator)) => {
                names.extend(parts.iter().map(|name| Some(given(name))));
                (Key::Joined(separator.clone()), None)
            }
            Some(KeyField::Event) if holder != Holder::Json => {
                // A separator at the end of each row is no column.
                let columns =
                    has.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1);
                names.extend(has.iter().take(columns).cloned().map(Some));
                (Key::Columns, None)
            }
            Some(KeyField::Event) if tool.name.is_empty() => (Key::Members, None),
            Some(KeyField::Event) => (Key::Message, usual(KEY)?),
        };
        let is_of_tool = name.is_some() && name.as_deref() == tool.field(KEY);
        let is_printed = tool.keys == Keys::PerhapsCut;
        let tool = if is_of_tool || is_printed { tool } else { &tools::UNKNOWN };
        let is_kcat = tool.name == tools::KCAT.name;
        let is_member = |path: &str| has.iter().any(|name| path.split('.').next() == Some(name));
        for (slot, found) in names.iter_mut().enumerate().take(SLOTS) {
            // With a named key, other fields are only read if the command cannot do without them. So
            // `spread --key-field` shows what another key would do.
            let is_wanted = match slot {
                _ if fields.key.is_none() => true,
                PARTITION => fields.purpose == Purpose::Partitions,
                // Without partitions these are events, whose topic may be anything.
                TOPIC => {
                    fields.partition.is_some() || usual(PARTITION).is_ok_and(|it| it.is_some())
                }
                VALUE => matches!(key, Key::Message),
                _ => slot >= KEY_SCHEMA && is_of_tool,
            };
            *found = match (slot, fields.named(slot), &fields.by) {
                (KEY, ..) => name.clone(),
                // As in a live topic, a field is one of the record's value.
                (LABEL, _, Some(LabelSource::Field(name))) if is_kcat && !is_member(name) => {
                    Some(format!("payload.{name}"))
                }
                (_, Some(name), _) | (LABEL, _, Some(LabelSource::Field(name))) => {
                    Some(given(name))
                }
                (HEADERS, ..) if holder != Holder::Json => None,
                // The first records of a tool may have no headers.
                (HEADERS, _, by) if is_wanted || matches!(by, Some(LabelSource::Header(_))) => {
                    let own = if tool.field(KEY) == Some("Key") { "Headers" } else { "headers" };
                    usual(slot).unwrap_or_default().or(is_of_tool.then(|| own.into()))
                }
                (KEY_SCHEMA, ..) if tool.field(slot).is_none() => {
                    name.as_ref().and_then(|key| names::schema_id(has, key, holder == Holder::Json))
                }
                (LABEL | WEIGHT, ..) => None,
                (PARTITION, ..) if is_wanted => usual(slot)?,
                _ if is_wanted => usual(slot).unwrap_or_default(),
                _ => None,
            };
        }
        let mut layout = Self::new(fields, tool, names, key);
        layout.is_table = holder == Holder::Table;
        if layout.is_table && tool.name.is_empty() && (fields.key.is_none() || is_printed) {
            layout.guess_nulls();
        }
        layout.time_field = names::time_field(has).filter(|_| !layout.has(TIME));
        let format = match holder {
            _ if is_kcat => "kcat",
            Holder::Table => "csv",
            Holder::Json | Holder::JsonRows => "ndjson",
            Holder::Parquet => "parquet",
        };
        LabelInterner::new(fields.by.as_ref(), source, format, |by| match by {
            LabelSource::Field(_) => true,
            LabelSource::Hour => layout.has(TIME),
            LabelSource::Header(_) => layout.has(HEADERS),
            LabelSource::ProducerId => false,
        })?;
        Ok(layout)
    }

    /// The same for a format with fixed fields, in these slots. `has` is what it has for `--by`.
    pub(super) fn fixed(
        source: &str,
        format: &str,
        (tool, slots): (&'static Tool, &[usize]),
        fields: &Fields,
        has: impl FnOnce(&LabelSource) -> bool,
    ) -> Result<Self, Error> {
        if let Some(field) = fields.all_named().next() {
            return Err(no_fields(source, &format!("a field {field}"), format));
        }
        LabelInterner::new(fields.by.as_ref(), source, format, has)?;
        let key = match &fields.key {
            None => Key::One,
            Some(KeyField::One(name)) if name == "key" => Key::One,
            Some(KeyField::One(name)) => Key::JoinedOfMessage(vec![name.clone()], String::new()),
            Some(KeyField::Joined(parts, between)) => {
                Key::JoinedOfMessage(parts.clone(), between.clone())
            }
            Some(KeyField::Event) => Key::Message,
        };
        if let Key::JoinedOfMessage(parts, _) = &key
            && let Some(name) = parts.iter().find(|it| *it != "key" && !it.starts_with("value."))
        {
            let why =
                format_args!("key field must be key or like value.id in {format}, got {name}");
            return Err(Error::of(source, why));
        }
        let name = |slot| slots.contains(&slot).then(|| names::of_slot(slot).to_string());
        Ok(Self::new(fields, tool, (0..SLOTS).map(name).collect(), key))
    }

    fn new(fields: &Fields, tool: &'static Tool, names: Vec<Option<String>>, key: Key) -> Self {
        let null = fields.null_token.clone().or(tool.null.map(Into::into));
        Self {
            fields: fields.clone(),
            tool,
            names,
            key,
            text: KeyText::Format(fields.key_format),
            is_padded: false,
            nulls: null.into_iter().collect(),
            has_null_words: false,
            hashed_words: Vec::new(),
            confirmed_by: None,
            doubts_json: false,
            is_table: false,
            is_topic_guessed: false,
            date_order: fields.date_order,
            time_field: None,
        }
    }

    /// Takes the usual texts for a null key, where the format has none and no option names one.
    pub(super) fn guess_nulls(&mut self) {
        if self.fields.null_token.is_none() {
            self.nulls = USUAL_NULLS.map(Into::into).into();
            // Without partitions, nothing could show that such a word is a real key.
            self.has_null_words = self.has(PARTITION) && !self.fields.exact_bytes;
        }
    }

    /// Whether a key's text stands for a null key. `partition` returns that of its record.
    #[inline]
    pub(super) fn is_null(&self, text: &[u8], partition: impl Fn() -> Option<u64>) -> bool {
        let is_hashed =
            |(word, at): &(Vec<u8>, u32)| word == text && partition() == Some((*at).into());
        self.nulls.iter().any(|null| null == text)
            || self.has_null_words && is_null_word(text) && !self.hashed_words.iter().any(is_hashed)
    }

    #[inline]
    pub(super) fn name(&self, slot: usize) -> Option<&str> {
        self.names.get(slot)?.as_deref()
    }

    #[inline]
    pub(super) fn has(&self, slot: usize) -> bool {
        self.name(slot).is_some()
    }

    /// Whether keys are their text, and no option says so.
    pub(super) fn may_guess_text(&self) -> bool {
        matches!(self.key, Key::One) && !self.fields.has_key_format()
    }

    /// Decides whether the keys are the bytes that were sent. Any tool but `kcat -J` may have decoded them.
    pub(super) fn key_bytes(&self) -> KeyFidelity {
        let is_given = self.fields.has_key_format() || self.fields.exact_bytes;
        match self.text {
            _ if is_given || self.is_encoded() || self.tool.keys == Keys::AsStrings => {
                KeyFidelity::Exact
            }
            KeyText::Written(_) => KeyFidelity::PrintedIrreversibly,
            _ => KeyFidelity::Printed,
        }
    }

    /// Whether a key's text has all its bytes, even if a schema describes them.
    pub(super) fn is_encoded(&self) -> bool {
        match self.text {
            KeyText::Format(format) => matches!(format, KeyFormat::Hex | KeyFormat::Base64),
            KeyText::Written(notation) => notation.is_hex(),
            _ => false,
        }
    }

    /// Returns a key's text without its padding.
    #[inline]
    pub(super) fn unpadded<'a>(&self, text: &'a [u8]) -> &'a [u8] {
        if self.is_padded { key_text::without_padding(text) } else { text }
    }

    /// Whether a tool has cut a key short to fit it into a printed table.
    #[inline]
    pub(super) fn is_cut(&self, text: &[u8]) -> bool {
        let has_ellipsis = || text.ends_with(b"...") || text.ends_with("…".as_bytes());
        self.tool.keys == Keys::PerhapsCut && has_ellipsis()
    }

    /// Names the fields that no option named, such as `key in Key`.
    pub(super) fn told(&self) -> Vec<String> {
        let is_found = |slot: &usize| match *slot {
            KEY | TOPIC => self.fields.key.is_none(),
            slot => self.fields.named(slot).is_none(),
        };
        let found = [KEY, PARTITION, OFFSET, TIME, VALUE, TOPIC].into_iter().filter(is_found);
        let told = |slot| {
            let (name, what) = (self.name(slot)?, names::of_slot(slot));
            Some(if name == what { name.into() } else { format!("{what} in {name}") })
        };
        found.filter_map(told).collect()
    }
}

/// The error for a field of a format that has none.
pub(super) fn no_fields(source: &str, what: &str, format: &str) -> Error {
    let wanted = "input format must be csv, tsv, ndjson or parquet to have";
    Error::of(source, format_args!("{wanted} {what}, got {format}"))
}

fn no_key(source: &str, has: &[String], fields: &Fields) -> Error {
    let has_partition = fields.partition.is_some() || names::usual(has, PARTITION) != Ok(None);
    let partition = match has_partition {
        false => ", and --partition-field NAME for the one with the partition, if there is one",
        true => "",
    };
    let wanted = "add --key-field NAME for the field with the key";
    let why = match has {
        [] => Error::asked(format_args!("{wanted}{partition}")),
        [one] if fields.purpose != Purpose::Partitions => Error::got(
            format_args!("{wanted}, or --input lines if each line is a key"),
            format_args!("the field {one}"),
        ),
        has => Error::got(format!("{wanted}{partition}"), format!("the fields {}", has.join(", "))),
    };
    Error::of(source, why)
}
