//! The dump formats in which `file.rs` writes the generated topics.

/// The patterns from which a dump is written. They may contain these placeholders:
///
/// | placeholder | replaced by |
/// |---|---|
/// | `$K`, `$B`, `$S` | the key, its base64, its size |
/// | `$Q` | the key, with quotes if logfmt needs them |
/// | `$P`, `$O`, `$T` | the partition, the offset, the topic |
/// | `$D` | a date with a time |
/// | `$<K`, `$>K` | the key, aligned left or right with spaces; likewise for `P` and `O` |
#[derive(Clone, Copy)]
pub(crate) struct Format {
    pub(crate) family: Family,
    /// The text before the first record.
    pub(crate) start: &'static str,
    /// The pattern of each record.
    pub(crate) record: &'static str,
    /// The text between two records.
    pub(crate) between: &'static str,
    /// The text after the last record.
    pub(crate) end: &'static str,
    pub(crate) null_key: NullKey,
}

/// How a format writes a null key: `pattern_part` of the record pattern becomes `replacement`.
#[derive(Clone, Copy)]
pub(crate) struct NullKey {
    pub(crate) pattern_part: &'static str,
    pub(crate) replacement: &'static str,
}

/// A group of similar formats. Most concatenated dumps stay within one family.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Family {
    /// A delimited table with a header.
    Table,
    /// Delimited lines without a header.
    Headerless,
    /// The output of kafka-console-consumer.
    Console,
    /// A sequence of JSON objects.
    JsonLines,
    /// One JSON document with arrays of records.
    JsonDocument,
    /// The output of another tool, such as ksqlDB or kafka-dump-log.
    OtherTool,
    /// A table with borders, as a database client prints it.
    Printed,
    /// A table whose columns are aligned with spaces.
    Aligned,
    /// An application's log.
    Log,
    /// One JSON array per record.
    JsonRows,
}

use Family::{
    Aligned, Console, Headerless, JsonDocument, JsonLines, JsonRows, Log, OtherTool, Printed, Table,
};

const fn null_as(pattern_part: &'static str, replacement: &'static str) -> NullKey {
    NullKey { pattern_part, replacement }
}

/// Returns a format whose records directly follow each other, with `null_token` for a null key.
const fn lines(
    family: Family,
    start: &'static str,
    record: &'static str,
    null_token: &'static str,
) -> Format {
    Format { family, start, record, between: "", end: "", null_key: null_as("$K", null_token) }
}

/// Returns a format with one JSON value per record.
const fn json(record: &'static str) -> Format {
    Format { null_key: null_as("\"$K\"", "null"), ..lines(JsonLines, "", record, "") }
}

/// Returns a format whose records are array elements between `start` and `end`.
const fn document(start: &'static str, end: &'static str) -> Format {
    let record = r#"{"key":"$K","partition":$P}"#;
    Format { family: JsonDocument, start, between: ",\n", end, ..json(record) }
}

const BORDER: &str = "+-----------+------------------------+\n";

/// The formats for all topics.
#[rustfmt::skip]
pub(crate) const FORMATS: [Format; 40] = [
    lines(Table, "key,partition\n", "$K,$P\n", ""),
    lines(Table, "partition,key\n", "$P,$K\n", ""),
    lines(Table, "Partition,Offset,Key,Value\n", "$P,$O,$K,\"a,\nb\"\n", "NULL"),
    lines(Table, "topic,offset,partition,message_key\n", "$T,$O,$P,$K\n", ""),
    lines(Table, "\"key\",\"partition\"\n", "\"$K\",\"$P\"\n", ""),
    lines(Table, "key,partition,\n", "$K,$P,\n", ""),
    lines(Table, "Export of orders\n\nkey,partition\n", "$K,$P\n", ""),
    Format { end: "Total,,9999\n", ..lines(Table, "key,offset,partition\nstring,int64,int32\n", "$K,$O,$P\n", "") },
    lines(Table, "key;partition\n", "$K;$P\n", ""),
    lines(Table, "partition\tkey\n", "$P\t$K\n", ""),
    lines(Headerless, "", "$P\t$K\n", ""),
    lines(Headerless, "", "$K\t$P\n", "NULL"),
    lines(Headerless, "", "$P\t$O\t$K\n", ""),
    lines(Headerless, "", "$P\t$K\tpaid\n", ""),
    lines(Headerless, "", "$P\t$O\t$K\t{\"a\":1}\n", ""),
    lines(Headerless, "", "$P,$K\n", ""),
    lines(Headerless, "", "$P,$O,$K\n", ""),
    lines(Headerless, "", "$P $K\n", "NULL"),
    lines(Console, "", "Partition:$P\t$K\tv\n", "null"),
    lines(Console, "", "Partition:$P\tOffset:$O\t$K\t{\n  \"partition\": 1\n}\n", "null"),
    lines(Console, "", "CreateTime:1790000000000\tPartition:$P\t$K\ttwo\nlines\n", "null"),
    lines(Console, "", "Partition:$P\tOffset:$O\tNO_HEADERS\t$K\tv\n", "null"),
    lines(Console, "", "Partition:$P\tapp:shop\t$K\tv\n", "null"),
    json("{\"key\":\"$K\",\"partition\":$P}\n"),
    json("{\"Key\":\"$K\",\"partition\":$P}\n"),
    json("{\"kafka\":{\"key\":\"$K\",\"partition\":$P}}\n"),
    json("{\n  \"partition_id\": $P,\n  \"message_key\": \"$K\"\n}\n"),
    json("{\"topic\":\"$T\",\"partition\":$P,\"offset\":$O,\"ts\":1,\"key\":\"$K\",\"payload\":\"v\"}\n"),
    Format { null_key: null_as("\"key\":\"$K\",", ""), ..json("{\"topic\":\"$T\",\"key\":\"$K\",\"timestamp\":1,\"partition\":$P,\"offset\":$O}\n") },
    Format { null_key: null_as("\"key\":\"$B\",", ""), ..json("{\"key\":\"$B\",\"topic\":\"$T\",\"partition\":$P,\"offset\":$O,\"timestampType\":0}\n") },
    document("[\n", "\n]\n"),
    document("{\"topic\":\"$T\",\"messages\":[\n", "\n],\"brokers\":[1,2]}\n"),
    document("{\"data\":{\"records\":[\n", "\n]}}\n"),
    Format { between: "],\"1\":[", ..document("{\"0\":[", "]}\n") },
    lines(OtherTool, "", "$K\tTimestamp:1 Partition:$P Offset:$O\tv\n", "null"),
    lines(OtherTool, "Key format: KAFKA_STRING\n", "rowtime: N/A, key: $K, value: v, partition: $P\n", "<null>"),
    Format {
        null_key: null_as("$S valueSize: 1 sequence: -1 headerKeys: [] key: $K", "-1 valueSize: 1 sequence: -1 headerKeys: []"),
        ..lines(OtherTool, "", "Dumping $T-$P/0.log\nbaseOffset: $O count: 1\n| offset: $O CreateTime: 1 keySize: $S valueSize: 1 sequence: -1 headerKeys: [] key: $K payload: v\n", "")
    },
    lines(OtherTool, "", "Partition: $P, Offset: $O, Key: $K, Value: v\n", ""),
    lines(Printed, " partition | key\n-----------+--------------\n", "         $P | $K\n", ""),
    Format { end: BORDER, ..lines(Printed, "+-----------+------------------------+\n| partition | key                    |\n+-----------+------------------------+\n", "|         $P | $K   |\n", "NULL") },
];

/// Further formats, which only tricky topics use.
#[rustfmt::skip]
pub(crate) const TRICKY_FORMATS: [Format; 22] = [
    // sqlite3 and `column -t`
    lines(Aligned, "partition  timestamp            key                         value\n---------  -------------------  --------------------------  -----\n", "$<P  $D  $<K  a b\n", ""),
    lines(Aligned, "key                         created_at           partition\n", "$<K  $D  $P\n", ""),
    // pandas, with and without its index
    lines(Aligned, "           partition           timestamp                        key\n", "$<O  $>P $D $>K\n", "None"),
    lines(Aligned, "           datetime                        key  partition value\n", "$D $>K  $>P   a b\n", "NaN"),
    lines(Aligned, "                                  key  partition\n", "$<O  $>K  $>P\n", "<NA>"),
    // Text on the left, and numbers on the right
    lines(Aligned, "time                 key                         partition\n", "$D  $<K  $>P\n", ""),
    lines(Headerless, "", "$<P  $D  $<K  paid\n", ""),
    lines(Headerless, "", "$D\t$P\t$K\n", "None"),
    lines(Headerless, "", "$D $P $K\n", "undefined"),
    lines(Headerless, "", "$K,$P\n", "None"),
    lines(Headerless, "", "Partition:$P\t$K\n", "null"),
    lines(Headerless, "", "Partition:$P-$K-{\"a\": 1}\n", "null"),
    lines(Table, "timestamp,key,partition\n", "$D,$K,$P\n", "NaN"),
    lines(Table, "timestamp,customer,partition\n", "$D,$K,$P\n", ""),
    lines(Log, "2026-11-30 09:00:00 INFO starting\n", "$D INFO sent key=$K partition=$P\n", "None"),
    Format { end: "Done.\n", ..lines(Log, "Connecting\n", "[$D] INFO got (partition=$P, key=$K, offset=$O)\n", "undefined") },
    lines(Log, "level=INFO msg=started\n", "level=INFO msg=sent partition=$P offset=$O key=$Q\n", "<nil>"),
    Format { null_key: null_as("'$K'", "None"), ..lines(Log, "", "sent key='$K' partition=$P in $O ms\n", "") },
    Format { family: Log, ..json("orders-1  | {\"key\":\"$K\",\"partition\":$P}\n") },
    Format { family: JsonRows, ..json("[\"$K\",$P]\n") },
    Format { family: JsonRows, start: "[", between: ",", end: "]\n", ..json("[$P,\"$K\",\"paid\"]") },
    json("{\"topic\":\"$T\",\"key\":\"$K\",\"value\":\"paid\",\"partition\":$P,\"offset\":$O}\n"),
];

/// Tool messages that consumers print between their records.
pub(crate) const LOG_LINES: [&str; 6] = [
    "[2026-11-30 02:10:08,123] WARN [Consumer clientId=c, groupId=g] Connection to node 1 was lost\n",
    "2026-11-30 02:10:08,123 INFO Seeking to offset 0 for partition orders-3\n",
    "% Reached end of topic orders [3] at offset 2\n",
    "%3|1790000000.123|FAIL|rdkafka#consumer-1| broker:9092: Disconnected\n",
    "Processed a total of 40 messages\n",
    "\n",
];
