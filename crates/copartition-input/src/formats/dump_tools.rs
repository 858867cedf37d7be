//! The tools that dump topics, one row each. The usual names of fields are found without a row: a row
//! has only what is special about its tool.

use copartition::key::KeyFormat;

use super::key_encoding::KeyEncoding::{self, Base64IfBinary, Base64IfCertain, Format, Notation};
use super::key_notation;
use super::row::{
    KEY_ENCODING_SLOT, KEY_SCHEMA_SLOT, KEY_SIZE_SLOT, KEY_SLOT, RAW_KEY_SLOT, VALUE_SLOT,
};

/// The way out for every input that no option can read. New versions of Kafka deprecate `--property`, but
/// the older ones have no other name for it.
pub(super) const DUMP_HINT: &str = "Dump the topic with `kcat -C -J -e -b BROKERS -t TOPIC`, or with \
    `kafka-console-consumer.sh --bootstrap-server BROKERS --topic TOPIC --from-beginning --timeout-ms \
    10000 --property print.key=true --property print.partition=true`";

/// How a tool writes records.
pub(super) struct DumpTool {
    /// Its name in the note; empty if it is not known.
    pub(super) name: &'static str,
    pub(super) output_shape: OutputShape,
    /// The fields that only this tool has together.
    has: &'static [&'static str],
    /// The fields that have unusual names, or that may be missing in all of the first records.
    pub(super) slot_names: &'static [(usize, &'static str)],
    /// Its text for a null key, which a real key may have too.
    pub(super) null_token: Option<&'static str>,
    /// How it may write a key's bytes. The first one that can read the keys is the usual one, and the
    /// others must be proved.
    pub(super) key_encodings: &'static [KeyEncoding],
    /// Whether any program may write the same fields, so that they do not show that keys are encoded.
    pub(super) has_generic_field_names: bool,
    pub(super) key_handling: KeyHandling,
    pub(super) has_base64_headers: bool,
}

/// What the records are in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OutputShape {
    Json,
    /// JSON objects that start with one of these members.
    JsonStartingWith(&'static [&'static str]),
    /// JSON objects in this member of a document.
    JsonWrappedIn(&'static str),
    /// A table that never has quotes.
    UnquotedTable,
    /// Lines of one of these formats of `kcat -f`, each with this text.
    Lines(&'static [&'static str], &'static str),
    /// Something that no row describes.
    Other,
}

/// What a tool does to keys.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyHandling {
    AsText,
    /// They are always strings, unless they were decoded.
    AlwaysStrings,
    /// It parses those that are JSON.
    ParsedAsJson,
    /// It may decode them with a schema and print JSON, which looks like a key that was sent as JSON.
    MaybeDecoded,
    /// It writes semicolons for commas.
    CommasReplaced,
    /// It may cut long keys short, and end them with an ellipsis.
    MaybeTruncated,
}

const TEXT: KeyEncoding = Format(KeyFormat::Utf8);
const BASE64: KeyEncoding = Format(KeyFormat::Base64);
const HEX: KeyEncoding = Format(KeyFormat::Hex);
const IN_QUOTES: KeyEncoding = Format(KeyFormat::Json);
pub(super) const HEX_IN_BRACKETS: KeyEncoding = Notation(&key_notation::HEX_IN_BRACKETS);

/// How a printed table may have its keys. Elsewhere, brackets are not usual, and so they are left out.
const PRINTED_TEXTS: &[KeyEncoding] = &[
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

/// Any table or JSON.
pub(super) const UNKNOWN: DumpTool = DumpTool {
    name: "",
    output_shape: OutputShape::Other,
    has: &[],
    slot_names: &[],
    null_token: None,
    key_encodings: PRINTED_TEXTS.split_at(1).1,
    has_generic_field_names: false,
    key_handling: KeyHandling::AsText,
    has_base64_headers: false,
};

const JSON: DumpTool =
    DumpTool { output_shape: OutputShape::Json, slot_names: &[(KEY_SLOT, "key")], ..UNKNOWN };

pub(super) const KCAT: DumpTool = DumpTool {
    name: "kcat -J",
    has: &["topic", "offset", "ts"],
    key_encodings: &[TEXT],
    key_handling: KeyHandling::AlwaysStrings,
    ..JSON
};

/// It stands for every program that prints fields with something between them.
pub(super) const KCAT_FORMAT: DumpTool = DumpTool { name: "kcat -f", ..UNKNOWN };

/// The same for a Python program that prints keys as `b'...'`.
pub(super) const PYTHON_FORMAT: DumpTool = DumpTool {
    key_encodings: &[Notation(&key_notation::INSIDE_PYTHON_BYTES), TEXT],
    ..KCAT_FORMAT
};

pub(super) const CONSOLE_CONSUMER: DumpTool = DumpTool {
    name: "kafka-console-consumer",
    null_token: Some("null"),
    key_handling: KeyHandling::MaybeDecoded,
    ..UNKNOWN
};

pub(super) const DUMP_LOG: DumpTool =
    DumpTool { name: "kafka-dump-log", key_encodings: &[TEXT], ..UNKNOWN };

/// It stands for psql, MySQL, DuckDB, Spark's `show()` and others that print a table for people.
pub(super) const PRINTED_TABLE: DumpTool =
    DumpTool { key_encodings: PRINTED_TEXTS, key_handling: KeyHandling::MaybeTruncated, ..UNKNOWN };

pub(super) const KSQLDB_NAME: &str = "ksqlDB's PRINT";

/// The first row that fits is used.
pub(super) static KNOWN_TOOLS: [DumpTool; 14] = [
    KCAT,
    DumpTool {
        name: "Redpanda Console",
        has: &["partitionID", "key.encoding"],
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
        name: "Redpanda Console",
        output_shape: OutputShape::UnquotedTable,
        has: &["partitionID", "key", "keySize", "valueSize"],
        slot_names: &[(KEY_SLOT, "key"), (KEY_SIZE_SLOT, "keySize")],
        null_token: Some(""),
        key_handling: KeyHandling::CommasReplaced,
        ..UNKNOWN
    },
    DumpTool {
        name: "Kafbat UI",
        output_shape: OutputShape::JsonStartingWith(&["Value", "Content", "Offset"]),
        has: &["Partition", "Offset", "Timestamp"],
        slot_names: &[(KEY_SLOT, "Key")],
        key_encodings: &[TEXT, BASE64, Format(KeyFormat::Long), Format(KeyFormat::Int)],
        key_handling: KeyHandling::MaybeDecoded,
        ..UNKNOWN
    },
    DumpTool {
        name: "kafkactl",
        has: &["Partition", "Offset", "Value"],
        slot_names: &[(KEY_SLOT, "Key")],
        key_encodings: &[Base64IfCertain, TEXT, Base64IfBinary, BASE64, HEX],
        key_handling: KeyHandling::MaybeDecoded,
        ..JSON
    },
    DumpTool {
        name: "AKHQ",
        has: &["partition", "offset", "keySchemaId", "valueSchemaId"],
        key_handling: KeyHandling::MaybeDecoded,
        ..JSON
    },
    DumpTool {
        name: "AWS Lambda",
        output_shape: OutputShape::JsonWrappedIn("records"),
        has: &["topic", "partition", "timestampType"],
        key_encodings: &[BASE64, TEXT],
        ..JSON
    },
    DumpTool {
        name: "Spark",
        has_base64_headers: true,
        has: &["topic", "partition", "offset", "timestampType"],
        key_encodings: &[BASE64, TEXT],
        ..JSON
    },
    DumpTool {
        name: "kaf",
        has_base64_headers: true,
        has: &["partition", "offset", "timestamp", "key", "payload"],
        null_token: Some(""),
        key_encodings: &[TEXT, IN_QUOTES],
        key_handling: KeyHandling::ParsedAsJson,
        ..JSON
    },
    // A record without a timestamp has no `ts`.
    DumpTool { has: &["topic", "offset", "key", "payload"], ..KCAT },
    DumpTool { name: "rpk", has: &["topic", "partition", "offset", "timestamp"], ..JSON },
    DumpTool {
        name: "the REST proxy",
        has: &["topic", "partition", "offset", "key", "value"],
        key_encodings: &[BASE64, TEXT, IN_QUOTES],
        has_generic_field_names: true,
        key_handling: KeyHandling::ParsedAsJson,
        ..JSON
    },
    DumpTool {
        name: "Confluent's CLI",
        output_shape: OutputShape::Lines(
            &["%k\\tTimestamp:%T Partition:%p Offset:%o\\t%s", "%k\\tPartition:%p Offset:%o\\t%s"],
            " Offset:",
        ),
        ..CONSOLE_CONSUMER
    },
    DumpTool {
        name: KSQLDB_NAME,
        output_shape: OutputShape::Lines(
            &["rowtime: %T, key: %k, value: %s, partition: %p", "rowtime: %T, key: %k, value: %s"],
            "rowtime: ",
        ),
        key_encodings: &[TEXT],
        ..UNKNOWN
    },
];

impl DumpTool {
    /// Finds the tool of JSON objects with these fields, in this member of a document.
    pub(super) fn from_json_fields(names: &[String], wrapper: Option<&str>) -> &'static Self {
        Self::with_fields(names, |shape| match shape {
            OutputShape::Json => true,
            OutputShape::JsonStartingWith(first) => {
                names.first().is_some_and(|name| first.contains(&&**name))
            }
            OutputShape::JsonWrappedIn(member) => wrapper == Some(member),
            _ => false,
        })
    }

    pub(super) fn from_table_header(header: &[String]) -> &'static Self {
        Self::with_fields(header, |shape| shape == OutputShape::UnquotedTable)
    }

    pub(super) fn field_name(&self, slot: usize) -> Option<&'static str> {
        self.slot_names.iter().find(|(it, _)| *it == slot).map(|(_, name)| *name)
    }

    fn with_fields(names: &[String], fits: impl Fn(OutputShape) -> bool) -> &'static Self {
        let has = |wanted: &&str| names.iter().any(|name| name == wanted);
        KNOWN_TOOLS
            .iter()
            .find(|tool| fits(tool.output_shape) && tool.has.iter().all(has))
            .unwrap_or(&UNKNOWN)
    }
}

/// Whether a line is one of the messages that tools print before, between or after the records.
pub(super) fn is_tool_message(line: &[u8]) -> bool {
    const STARTS: [&str; 8] = [
        "Option --",
        "Warning: --",
        "The consumer rebalance protocol ",
        "Processed a total of ",
        "SLF4J",
        "Starting Kafka Consumer",
        "% Reached end of topic ",
        "% Auto-selecting ",
    ];
    STARTS.iter().any(|start| line.starts_with(start.as_bytes())) && !line.contains(&b'\t')
        || super::log_lines::is_log_line(line)
}
