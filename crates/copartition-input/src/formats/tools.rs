//! The tools that dump topics, one row each. The usual names of fields are found without a row: a row
//! has only what is special about its tool.

use copartition::key::KeyFormat;

use super::cell::{KEY, KEY_ENCODING, KEY_SCHEMA, KEY_SIZE, RAW_KEY, VALUE};
use super::key_text::KeyText::{self, Base64IfBinary, Base64IfSure, Format, Written};
use super::notation;

/// The way out for every input that no option can read. New versions of Kafka deprecate `--property`, but
/// the older ones have no other name for it.
pub(super) const HOW_TO_DUMP: &str = "Dump the topic with `kcat -C -J -e -b BROKERS -t TOPIC`, or with \
    `kafka-console-consumer.sh --bootstrap-server BROKERS --topic TOPIC --from-beginning --timeout-ms \
    10000 --property print.key=true --property print.partition=true`";

/// How a tool writes records.
pub(super) struct Tool {
    /// Its name in the note; empty if it is not known.
    pub(super) name: &'static str,
    pub(super) shape: Shape,
    /// The fields that only this tool has together.
    has: &'static [&'static str],
    /// The fields that have unusual names, or that may be missing in all of the first records.
    pub(super) fields: &'static [(usize, &'static str)],
    /// Its text for a null key, which a real key may have too.
    pub(super) null: Option<&'static str>,
    /// How it may write a key's bytes. The first one that can read the keys is the usual one, and the
    /// others must be proved.
    pub(super) texts: &'static [KeyText],
    /// Whether any program may write the same fields, so that they do not show that keys are encoded.
    pub(super) has_common_fields: bool,
    pub(super) keys: Keys,
    pub(super) has_base64_headers: bool,
}

/// What the records are in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    Json,
    /// JSON objects that start with one of these members.
    JsonFrom(&'static [&'static str]),
    /// JSON objects in this member of a document.
    JsonIn(&'static str),
    /// A table that never has quotes.
    Table,
    /// Lines of one of these formats of `kcat -f`, each with this text.
    Lines(&'static [&'static str], &'static str),
    /// Something that no row describes.
    Other,
}

/// What a tool does to keys.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Keys {
    AsText,
    /// They are always strings, unless they were decoded.
    AsStrings,
    /// It parses those that are JSON.
    Parsed,
    /// It may decode them with a schema and print JSON, which looks like a key that was sent as JSON.
    PerhapsDecoded,
    /// It writes semicolons for commas.
    WithoutCommas,
    /// It may cut long keys short, and end them with an ellipsis.
    PerhapsCut,
}

const TEXT: KeyText = Format(KeyFormat::Utf8);
const BASE64: KeyText = Format(KeyFormat::Base64);
const HEX: KeyText = Format(KeyFormat::Hex);
const IN_QUOTES: KeyText = Format(KeyFormat::Json);
pub(super) const HEX_IN_BRACKETS: KeyText = Written(&notation::HEX_IN_BRACKETS);

/// How a printed table may have its keys. Elsewhere, brackets are not usual, and so they are left out.
const PRINTED_TEXTS: &[KeyText] = &[
    HEX_IN_BRACKETS,
    TEXT,
    BASE64,
    HEX,
    Written(&notation::PREFIXED_HEX),
    Written(&notation::ESCAPED),
    Written(&notation::BACKSLASHED),
    Written(&notation::SPACED_HEX),
    Written(&notation::PYTHON_BYTES),
    Written(&notation::AS_FRACTION),
    Written(&notation::SINGLE_QUOTED),
    Written(&notation::AS_FORMULA),
];

/// Any table or JSON.
pub(super) const UNKNOWN: Tool = Tool {
    name: "",
    shape: Shape::Other,
    has: &[],
    fields: &[],
    null: None,
    texts: PRINTED_TEXTS.split_at(1).1,
    has_common_fields: false,
    keys: Keys::AsText,
    has_base64_headers: false,
};

const JSON: Tool = Tool { shape: Shape::Json, fields: &[(KEY, "key")], ..UNKNOWN };

pub(super) const KCAT: Tool = Tool {
    name: "kcat -J",
    has: &["topic", "offset", "ts"],
    texts: &[TEXT],
    keys: Keys::AsStrings,
    ..JSON
};

/// It stands for every program that prints fields with something between them.
pub(super) const KCAT_FORMAT: Tool = Tool { name: "kcat -f", ..UNKNOWN };

/// The same for a Python program that prints keys as `b'...'`.
pub(super) const PYTHON_FORMAT: Tool =
    Tool { texts: &[Written(&notation::INSIDE_PYTHON_BYTES), TEXT], ..KCAT_FORMAT };

pub(super) const CONSOLE_CONSUMER: Tool = Tool {
    name: "kafka-console-consumer",
    null: Some("null"),
    keys: Keys::PerhapsDecoded,
    ..UNKNOWN
};

pub(super) const DUMP_LOG: Tool = Tool { name: "kafka-dump-log", texts: &[TEXT], ..UNKNOWN };

/// It stands for psql, MySQL, DuckDB, Spark's `show()` and others that print a table for people.
pub(super) const PRINTED_TABLE: Tool =
    Tool { texts: PRINTED_TEXTS, keys: Keys::PerhapsCut, ..UNKNOWN };

pub(super) const KSQLDB: &str = "ksqlDB's PRINT";

/// The first row that fits is used.
pub(super) static TOOLS: [Tool; 14] = [
    KCAT,
    Tool {
        name: "Redpanda Console",
        has: &["partitionID", "key.encoding"],
        fields: &[
            (KEY, "key.payload"),
            (RAW_KEY, "key.rawPayload"),
            (KEY_SIZE, "key.size"),
            (KEY_ENCODING, "key.encoding"),
            (KEY_SCHEMA, "key.schemaId"),
            (VALUE, "value.payload"),
        ],
        keys: Keys::Parsed,
        ..JSON
    },
    Tool {
        name: "Redpanda Console",
        shape: Shape::Table,
        has: &["partitionID", "key", "keySize", "valueSize"],
        fields: &[(KEY, "key"), (KEY_SIZE, "keySize")],
        null: Some(""),
        keys: Keys::WithoutCommas,
        ..UNKNOWN
    },
    Tool {
        name: "Kafbat UI",
        shape: Shape::JsonFrom(&["Value", "Content", "Offset"]),
        has: &["Partition", "Offset", "Timestamp"],
        fields: &[(KEY, "Key")],
        texts: &[TEXT, BASE64, Format(KeyFormat::Long), Format(KeyFormat::Int)],
        keys: Keys::PerhapsDecoded,
        ..UNKNOWN
    },
    Tool {
        name: "kafkactl",
        has: &["Partition", "Offset", "Value"],
        fields: &[(KEY, "Key")],
        texts: &[Base64IfSure, TEXT, Base64IfBinary, BASE64, HEX],
        keys: Keys::PerhapsDecoded,
        ..JSON
    },
    Tool {
        name: "AKHQ",
        has: &["partition", "offset", "keySchemaId", "valueSchemaId"],
        keys: Keys::PerhapsDecoded,
        ..JSON
    },
    Tool {
        name: "AWS Lambda",
        shape: Shape::JsonIn("records"),
        has: &["topic", "partition", "timestampType"],
        texts: &[BASE64, TEXT],
        ..JSON
    },
    Tool {
        name: "Spark",
        has_base64_headers: true,
        has: &["topic", "partition", "offset", "timestampType"],
        texts: &[BASE64, TEXT],
        ..JSON
    },
    Tool {
        name: "kaf",
        has_base64_headers: true,
        has: &["partition", "offset", "timestamp", "key", "payload"],
        null: Some(""),
        texts: &[TEXT, IN_QUOTES],
        keys: Keys::Parsed,
        ..JSON
    },
    // A record without a timestamp has no `ts`.
    Tool { has: &["topic", "offset", "key", "payload"], ..KCAT },
    Tool { name: "rpk", has: &["topic", "partition", "offset", "timestamp"], ..JSON },
    Tool {
        name: "the REST proxy",
        has: &["topic", "partition", "offset", "key", "value"],
        texts: &[BASE64, TEXT, IN_QUOTES],
        has_common_fields: true,
        keys: Keys::Parsed,
        ..JSON
    },
    Tool {
        name: "Confluent's CLI",
        shape: Shape::Lines(
            &["%k\\tTimestamp:%T Partition:%p Offset:%o\\t%s", "%k\\tPartition:%p Offset:%o\\t%s"],
            " Offset:",
        ),
        ..CONSOLE_CONSUMER
    },
    Tool {
        name: KSQLDB,
        shape: Shape::Lines(
            &["rowtime: %T, key: %k, value: %s, partition: %p", "rowtime: %T, key: %k, value: %s"],
            "rowtime: ",
        ),
        texts: &[TEXT],
        ..UNKNOWN
    },
];

impl Tool {
    /// Finds the tool of JSON objects with these fields, in this member of a document.
    pub(super) fn of_json(names: &[String], wrapper: Option<&str>) -> &'static Self {
        Self::with_fields(names, |shape| match shape {
            Shape::Json => true,
            Shape::JsonFrom(first) => names.first().is_some_and(|name| first.contains(&&**name)),
            Shape::JsonIn(member) => wrapper == Some(member),
            _ => false,
        })
    }

    pub(super) fn of_table(header: &[String]) -> &'static Self {
        Self::with_fields(header, |shape| shape == Shape::Table)
    }

    pub(super) fn field(&self, slot: usize) -> Option<&'static str> {
        self.fields.iter().find(|(it, _)| *it == slot).map(|(_, name)| *name)
    }

    fn with_fields(names: &[String], fits: impl Fn(Shape) -> bool) -> &'static Self {
        let has = |wanted: &&str| names.iter().any(|name| name == wanted);
        TOOLS.iter().find(|tool| fits(tool.shape) && tool.has.iter().all(has)).unwrap_or(&UNKNOWN)
    }
}

/// Whether a line is one of the messages that tools print before, between or after the records.
pub(super) fn is_notice(line: &[u8]) -> bool {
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
