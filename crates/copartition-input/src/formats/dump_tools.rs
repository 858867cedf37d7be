//! The known dump tools, and what is special about the output of each.
//!
//! Detection recognizes a tool by its field names or its line format. Conventional field names are
//! found without an entry here (see `field_names`), so an entry lists only what is unusual.
//!
//! The [glossary](crate#glossary) defines *slot*.

use copartition::key::KeyFormat;

use super::key_encoding::KeyEncoding::{self, Base64IfBinary, Base64IfCertain, Format, Notation};
use super::key_notation;
use super::row::{
    KEY_ENCODING_SLOT, KEY_SCHEMA_SLOT, KEY_SIZE_SLOT, KEY_SLOT, RAW_KEY_SLOT, VALUE_SLOT,
};

/// The hint for any input that no flag can make readable. New versions of Kafka deprecate
/// `--property`, but older versions have no other name for it.
pub(super) const DUMP_HINT: &str = "Dump the topic with `kcat -C -J -e -b BROKERS -t TOPIC`, or with \
    `kafka-console-consumer.sh --bootstrap-server BROKERS --topic TOPIC --from-beginning --timeout-ms \
    10000 --property print.key=true --property print.partition=true --property print.offset=true \
    --property print.timestamp=true`";

/// How a tool writes records.
pub(super) struct DumpTool {
    pub(super) id: ToolId,
    pub(super) output_shape: OutputShape,
    /// The field names that, taken together, identify this tool.
    required_fields: &'static [&'static str],
    /// The fields that have unusual names, or that may be missing in all of the first records.
    pub(super) slot_names: &'static [(usize, &'static str)],
    /// The tool's text for a null key, which a real key may have too.
    pub(super) null_token: Option<&'static str>,
    /// The encodings in which the tool may write keys. The first one that can decode the keys is
    /// the default, unless the sample makes detection reorder them (see `detect::key_encodings`).
    /// Any other needs the evidence of a partitioner.
    pub(super) key_encodings: &'static [KeyEncoding],
    /// Whether any program may write the same fields, so that they do not show that keys are
    /// encoded.
    pub(super) has_generic_field_names: bool,
    pub(super) key_handling: KeyHandling,
    /// Whether the values of headers are written in base64.
    pub(super) has_base64_headers: bool,
}

/// Which tool wrote a dump. A tool has a variant of its own if some code treats it specially.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ToolId {
    Unknown,
    /// Any program that prints a table for people, such as psql.
    PrintedTable,
    KcatJson,
    ConsoleConsumer,
    DumpLog,
    KsqlDb,
    /// Any other known tool, with its name.
    Named(&'static str),
}

impl ToolId {
    /// Returns whether the output shows which program wrote it.
    pub(super) const fn is_known(self) -> bool {
        !matches!(self, Self::Unknown | Self::PrintedTable)
    }

    /// Returns the tool's name for messages.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Unknown | Self::PrintedTable => "an unknown tool",
            Self::KcatJson => "kcat -J",
            Self::ConsoleConsumer => "kafka-console-consumer",
            Self::DumpLog => "kafka-dump-log",
            Self::KsqlDb => "ksqlDB's PRINT",
            Self::Named(name) => name,
        }
    }
}

/// The overall structure of a tool's output.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OutputShape {
    /// JSON objects.
    Json,
    /// JSON objects that start with one of these fields.
    JsonStartingWith(&'static [&'static str]),
    /// JSON objects inside this field of a document.
    JsonWrappedIn(&'static str),
    /// A table that never has quotes.
    UnquotedTable,
    /// Lines in one of these line formats. Each record's line contains the marker, the second item.
    Lines(&'static [&'static str], &'static str),
    /// Output that detection does not recognize through [`KNOWN_TOOLS`].
    Other,
}

/// What a tool does to keys.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyHandling {
    /// The tool writes keys without any of the changes below.
    AsText,
    /// Keys are always JSON strings, unless the tool decoded them.
    AlwaysStrings,
    /// The tool parses keys that are valid JSON, and prints the parsed value.
    ParsedAsJson,
    /// The tool may decode keys with a schema and print JSON, which looks like a key that was sent
    /// as JSON.
    MaybeDecoded,
    /// The tool replaces commas with semicolons.
    CommasReplaced,
    /// The tool may truncate long keys, and end them with an ellipsis.
    MaybeTruncated,
}

const TEXT: KeyEncoding = Format(KeyFormat::Utf8);
const BASE64: KeyEncoding = Format(KeyFormat::Base64);
const HEX: KeyEncoding = Format(KeyFormat::Hex);
const JSON_STRING: KeyEncoding = Format(KeyFormat::JsonString);
pub(super) const HEX_IN_BRACKETS: KeyEncoding = Notation(&key_notation::HEX_IN_BRACKETS);

/// The key encodings of printed tables. The first, hexadecimal in brackets, is unusual anywhere
/// else, so [`UNKNOWN`] leaves it out.
const PRINTED_KEY_ENCODINGS: &[KeyEncoding] = &[
    HEX_IN_BRACKETS,
    TEXT,
    BASE64,
    HEX,
    Notation(&key_notation::PREFIXED_HEX),
    Notation(&key_notation::HEX_ESCAPED),
    Notation(&key_notation::BACKSLASH_ESCAPED),
    Notation(&key_notation::SPACED_HEX),
    Notation(&key_notation::PYTHON_BYTES),
    Notation(&key_notation::INTEGER_AS_FLOAT),
    Notation(&key_notation::SINGLE_QUOTED),
    Notation(&key_notation::SPREADSHEET_FORMULA),
];

/// The defaults, for any table or JSON whose tool is not known.
pub(super) const UNKNOWN: DumpTool = DumpTool {
    id: ToolId::Unknown,
    output_shape: OutputShape::Other,
    required_fields: &[],
    slot_names: &[],
    null_token: None,
    key_encodings: PRINTED_KEY_ENCODINGS.split_at(1).1,
    has_generic_field_names: false,
    key_handling: KeyHandling::AsText,
    has_base64_headers: false,
};

/// The defaults for a tool that writes JSON with the key in a field `key`.
const JSON: DumpTool =
    DumpTool { output_shape: OutputShape::Json, slot_names: &[(KEY_SLOT, "key")], ..UNKNOWN };

pub(super) const KCAT: DumpTool = DumpTool {
    id: ToolId::KcatJson,
    required_fields: &["topic", "offset", "ts"],
    key_encodings: &[TEXT],
    key_handling: KeyHandling::AlwaysStrings,
    ..JSON
};

/// Stands for `kcat -f` and every other program that prints fields with fixed text between them.
pub(super) const KCAT_FORMAT: DumpTool = DumpTool { id: ToolId::Named("kcat -f"), ..UNKNOWN };

/// Like [`KCAT_FORMAT`], for a Python program that prints keys as `b'...'`.
pub(super) const PYTHON_FORMAT: DumpTool = DumpTool {
    key_encodings: &[Notation(&key_notation::INSIDE_PYTHON_BYTES), TEXT],
    ..KCAT_FORMAT
};

pub(super) const CONSOLE_CONSUMER: DumpTool = DumpTool {
    id: ToolId::ConsoleConsumer,
    null_token: Some("null"),
    key_handling: KeyHandling::MaybeDecoded,
    ..UNKNOWN
};

pub(super) const DUMP_LOG: DumpTool =
    DumpTool { id: ToolId::DumpLog, key_encodings: &[TEXT], ..UNKNOWN };

/// Stands for psql, MySQL, DuckDB, Spark's `show()` and others that print a table for people.
pub(super) const PRINTED_TABLE: DumpTool = DumpTool {
    id: ToolId::PrintedTable,
    key_encodings: PRINTED_KEY_ENCODINGS,
    key_handling: KeyHandling::MaybeTruncated,
    ..UNKNOWN
};

/// The tools that are recognized by their output. The first entry that matches is used.
pub(super) static KNOWN_TOOLS: [DumpTool; 14] = [
    KCAT,
    DumpTool {
        id: ToolId::Named("Redpanda Console"),
        required_fields: &["partitionID", "key.encoding"],
        slot_names: &[
            (KEY_SLOT, "key.payload"),
            (RAW_KEY_SLOT, "key.rawPayload"),
            (KEY_SIZE_SLOT, "key.size"),
            (KEY_ENCODING_SLOT, "key.encoding"),
            (KEY_SCHEMA_SLOT, "key.schemaId"),
            (VALUE_SLOT, "value.payload"),
        ],
        key_handling: KeyHandling::ParsedAsJson,
        ..JSON
    },
    DumpTool {
        id: ToolId::Named("Redpanda Console"),
        output_shape: OutputShape::UnquotedTable,
        required_fields: &["partitionID", "key", "keySize", "valueSize"],
        slot_names: &[(KEY_SLOT, "key"), (KEY_SIZE_SLOT, "keySize")],
        null_token: Some(""),
        key_handling: KeyHandling::CommasReplaced,
        ..UNKNOWN
    },
    DumpTool {
        id: ToolId::Named("Kafbat UI"),
        output_shape: OutputShape::JsonStartingWith(&["Value", "Content", "Offset"]),
        required_fields: &["Partition", "Offset", "Timestamp"],
        slot_names: &[(KEY_SLOT, "Key")],
        key_encodings: &[TEXT, BASE64, Format(KeyFormat::Long), Format(KeyFormat::Int)],
        key_handling: KeyHandling::MaybeDecoded,
        ..UNKNOWN
    },
    DumpTool {
        id: ToolId::Named("kafkactl"),
        required_fields: &["Partition", "Offset", "Value"],
        slot_names: &[(KEY_SLOT, "Key")],
        key_encodings: &[Base64IfCertain, TEXT, Base64IfBinary, BASE64, HEX],
        key_handling: KeyHandling::MaybeDecoded,
        ..JSON
    },
    DumpTool {
        id: ToolId::Named("AKHQ"),
        required_fields: &["partition", "offset", "keySchemaId", "valueSchemaId"],
        key_handling: KeyHandling::MaybeDecoded,
        ..JSON
    },
    DumpTool {
        id: ToolId::Named("AWS Lambda"),
        output_shape: OutputShape::JsonWrappedIn("records"),
        required_fields: &["topic", "partition", "timestampType"],
        key_encodings: &[BASE64, TEXT],
        ..JSON
    },
    DumpTool {
        id: ToolId::Named("Spark"),
        has_base64_headers: true,
        required_fields: &["topic", "partition", "offset", "timestampType"],
        key_encodings: &[BASE64, TEXT],
        ..JSON
    },
    DumpTool {
        id: ToolId::Named("kaf"),
        has_base64_headers: true,
        required_fields: &["partition", "offset", "timestamp", "key", "payload"],
        null_token: Some(""),
        key_encodings: &[TEXT, JSON_STRING],
        key_handling: KeyHandling::ParsedAsJson,
        ..JSON
    },
    // A record without a timestamp has no `ts`.
    DumpTool { required_fields: &["topic", "offset", "key", "payload"], ..KCAT },
    DumpTool {
        id: ToolId::Named("rpk"),
        required_fields: &["topic", "partition", "offset", "timestamp"],
        ..JSON
    },
    DumpTool {
        id: ToolId::Named("the REST proxy"),
        required_fields: &["topic", "partition", "offset", "key", "value"],
        key_encodings: &[BASE64, TEXT, JSON_STRING],
        has_generic_field_names: true,
        key_handling: KeyHandling::ParsedAsJson,
        ..JSON
    },
    DumpTool {
        id: ToolId::Named("Confluent's CLI"),
        output_shape: OutputShape::Lines(
            &["%k\\tTimestamp:%T Partition:%p Offset:%o\\t%s", "%k\\tPartition:%p Offset:%o\\t%s"],
            " Offset:",
        ),
        ..CONSOLE_CONSUMER
    },
    DumpTool {
        id: ToolId::KsqlDb,
        output_shape: OutputShape::Lines(
            &["rowtime: %T, key: %k, value: %s, partition: %p", "rowtime: %T, key: %k, value: %s"],
            "rowtime: ",
        ),
        key_encodings: &[TEXT],
        ..UNKNOWN
    },
];

impl DumpTool {
    /// Returns the tool that writes JSON objects with these field names, or [`UNKNOWN`]. `wrapper`
    /// is the field of the document that holds the records, if there is one.
    pub(super) fn from_json_fields(names: &[String], wrapper: Option<&str>) -> &'static Self {
        Self::find(names, |shape| match shape {
            OutputShape::Json => true,
            OutputShape::JsonStartingWith(first_names) => {
                names.first().is_some_and(|name| first_names.contains(&&**name))
            }
            OutputShape::JsonWrappedIn(field) => wrapper == Some(field),
            _ => false,
        })
    }

    /// Returns the tool that writes a table with this header, or [`UNKNOWN`].
    pub(super) fn from_table_header(header: &[String]) -> &'static Self {
        Self::find(header, |shape| shape == OutputShape::UnquotedTable)
    }

    /// Returns the tool's own name for the field of a slot, if its entry lists one.
    pub(super) fn field_name(&self, slot: usize) -> Option<&'static str> {
        self.slot_names.iter().find(|(named_slot, _)| *named_slot == slot).map(|(_, name)| *name)
    }

    fn find(names: &[String], has_shape: impl Fn(OutputShape) -> bool) -> &'static Self {
        let is_present = |required: &&str| names.iter().any(|name| name == required);
        KNOWN_TOOLS
            .iter()
            .find(|tool| {
                has_shape(tool.output_shape) && tool.required_fields.iter().all(is_present)
            })
            .unwrap_or(&UNKNOWN)
    }
}

/// Returns whether a line is a message that tools print before, between or after the records.
///
/// `Processed a total of 3 messages` is one. The same text followed by a tab is not, since it could
/// be a key with its value.
pub(super) fn is_tool_message(line: &[u8]) -> bool {
    const PREFIXES: [&str; 8] = [
        "Option --",
        "Warning: --",
        "The consumer rebalance protocol ",
        "Processed a total of ",
        "SLF4J",
        "Starting Kafka Consumer",
        "% Reached end of topic ",
        "% Auto-selecting ",
    ];
    PREFIXES.iter().any(|prefix| line.starts_with(prefix.as_bytes())) && !line.contains(&b'\t')
        || super::log_lines::is_log_line(line)
}
