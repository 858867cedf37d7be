//! Tests how detection selects one of an input's candidate formats, and what it rejects as a list
//! of keys.
//!
//! A candidate that is only *guessed* is used if it is *confirmed*: a known partitioner maps its
//! keys to its partitions more often than chance allows. So most tests write the same pattern with
//! real partitions, which confirm it, and with random ones, which do not.
//!
//! The real partitions are those of `examples/data/orders.ndjson`, which Java's client wrote, and
//! of `payments.ndjson`, which has the same 40 keys from librdkafka. Both topics have 12
//! partitions, which is also the partition count that `options_for` sets.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read"
)]

use std::collections::HashMap;
use std::io::{Cursor, Read};

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, LoggedKeyDoubt, LostKeys, RecordMetadata};
use copartition_analysis::{Error, ErrorKind};
use copartition_input::{ReadOptions, ReadPurpose, detect};

use crate::common::{ChunkedReader, options_for, orders, parse_records};

/// Pairs of a key and its partition.
type Records = Vec<(String, u32)>;

/// Everything that reading an input has produced. A null key is stored as `no key`.
#[derive(Debug, Default, PartialEq)]
struct ReadResult {
    keys: Vec<String>,
    partitions: Vec<u32>,
    metadata: Vec<RecordMetadata>,
    note: String,
    warnings: Vec<String>,
    lost_keys: Option<LostKeys>,
}

impl ReadResult {
    fn records(&self) -> Records {
        self.keys.iter().cloned().zip(self.partitions.iter().copied()).collect()
    }

    /// Returns the indexes of the keys that may include a message, and do not fit their partitions.
    fn unexplained_rows(&self) -> Vec<usize> {
        let is_unexplained =
            |row: &usize| self.metadata[*row].logged_key_doubt == Some(LoggedKeyDoubt::Unexplained);
        (0..self.metadata.len()).filter(is_unexplained).collect()
    }
}

/// Detects the format of an input, and reads all its records.
fn read_from(input: impl Read + 'static, options: &ReadOptions) -> Result<ReadResult, Error> {
    let mut detected = detect(None, "in", Box::new(input), options)?;
    let (mut batch, mut result) = (Batch::new(), ReadResult::default());
    while detected.source.read(&mut batch)? {
        for record in batch.records() {
            result.keys.push(String::from_utf8_lossy(record.key.unwrap_or(b"no key")).into());
            result.partitions.extend(record.partition);
            result.metadata.push(record.metadata);
        }
    }
    let source = detected.source.info();
    let note = detected.note.unwrap_or_default();
    Ok(ReadResult { note, warnings: source.warnings, lost_keys: source.lost_keys, ..result })
}

/// Reads `text` like a command that needs keys and partitions.
fn read(text: &str) -> Result<ReadResult, Error> {
    read_from(Cursor::new(text.to_owned()), &options_for(ReadPurpose::KeysAndPartitions))
}

/// Returns the orders, with every second key on the partition that librdkafka has chosen.
fn mixed_partitioner_records() -> Records {
    let payments = parse_records(include_str!("../../../examples/data/payments.ndjson"));
    let payments: HashMap<_, _> = payments.into_iter().collect();
    let mut records = orders();
    for (key, partition) in records.iter_mut().step_by(2) {
        *partition = payments[key];
    }
    records
}

/// Returns the keys of the orders on random partitions, which confirm no candidate format.
fn randomly_placed_records() -> Records {
    let mut rng = fastrand::Rng::with_seed(1);
    orders().into_iter().map(|(key, _)| (key, rng.u32(..12))).collect()
}

/// Writes `header`, and then `pattern` as one line for each record.
///
/// `$K` is replaced by the key, `$W` by the key padded with spaces, `$L` by its length, `$H` by its
/// hexadecimal digits, `$P` by the partition and `$O` by the offset.
fn render(header: &str, pattern: &str, records: &[(String, u32)]) -> String {
    let render_record = |(offset, (key, partition)): (usize, &(String, u32))| {
        let hex: String = key.bytes().map(|byte| format!("{byte:02x}")).collect();
        let text = pattern.replace("$W", &format!("{key:7}")).replace("$H", &hex);
        let text = text.replace("$P", &partition.to_string()).replace("$O", &offset.to_string());
        text.replace("$L", &key.len().to_string()).replace("$K", key) + "\n"
    };
    header.to_owned() + &records.iter().enumerate().map(render_record).collect::<String>()
}

/// Asserts that reading `text` fails with "cannot tell", and returns the message.
fn expect_cannot_tell(text: &str) -> String {
    let error = read(text).unwrap_err();
    let suggests_dump = error.to_string().contains("Dump the topic with");
    let kind = if suggests_dump { ErrorKind::AmbiguousDump } else { ErrorKind::CannotTell };
    assert_eq!(error.kind(), kind, "{error}");
    error.to_string()
}

/// Patterns whose format can only be guessed, each with the flags that an error must suggest.
#[rustfmt::skip]
const GUESSED_FORMATS: [(&str, &str); 16] = [
    ("orders-$P@$O $K", "--line-format '%t-%p@%o %k'"),
    ("eu-orders-$P@$O: $K v", "--line-format 'eu-orders-%p@%o: %k %s'"),
    ("orders:$P:$O: key=b'$K' value=b'paid'", "%t:%p:%o: key=b'%k' value=%s"),
    ("partition-test.v2:$P:$O: key=b'$K' value=b'partition=7'", "%t:%p:%o: key=b'%k' value=%s"),
    ("$K\t$P", r"--line-format '%k\t%p'"),
    ("$P: $K", "--line-format '%p: %k'"),
    ("2026-01-01 10:00:00 INFO got key=$K partition=$P", "--line-format '%h key=%k partition=%p'"),
    ("$K -> $P", "--line-format '%k -> %p'"),
    ("$P, $O, $K, v", "--line-format '%p, %h, %k, %s'"),
    ("t|$P|$O|$K|v", "--key-field 4 --partition-field 2"),
    ("Partition:$P | $K | v", "--line-format 'Partition:%p | %k | %s'"),
    ("Partition: $P\tKey ($L bytes): $K\tValue (1 bytes): v", r"'Partition: %p\tKey (%K bytes): %k\tValue (%S bytes): %s'"),
    ("Topic t [$P] at offset $O: key $K: v", "--line-format 'Topic %t [%p]%h offset %o: key %k: %s'"),
    ("  $P  $O   $K  a value", "--key-field"),
    ("Record(partition=$P, key=b'$K', value=b'v', headers=[])", "key=b'%k'"),
    (r#"{"topic":"t","partition":$P,"offset":$O,"key":"AAAA$H$H","value":""}"#, "--key-format base64, or --key-format utf8"),
];

#[test]
fn a_guessed_format_is_used_if_confirmed_and_otherwise_suggested_as_flags() {
    for (pattern, flags) in GUESSED_FORMATS {
        let error = expect_cannot_tell(&render("", pattern, &randomly_placed_records()));
        assert!(error.contains(flags), "{pattern}: {error}");
        // These keys are not the ones that were hashed, so real partitions cannot confirm them.
        if pattern.contains("$H") {
            continue;
        }
        for records in [orders(), mixed_partitioner_records()] {
            let result = read(&render("", pattern, &records)).unwrap();
            assert_eq!(result.records(), records, "{pattern}");
            assert!(result.note.contains("of 40 sampled keys"), "{}", result.note);
        }
    }
}

#[test]
fn the_lines_of_kafka_python_may_start_with_a_null_key_or_an_apostrophe() {
    let mut records = place_like_java(["O'Hara".to_owned()].into_iter());
    let first_lines = format!(
        "orders:5:0: key=None value=None\norders:{}:0: key=b\"O'Hara\" value=b'a'\n",
        records[0].1
    );
    records.insert(0, ("no key".into(), 5));
    records.extend(orders());
    let text = render(&first_lines, "orders:$P:$O: key=b'$K' value=b'paid'", &orders());
    assert_eq!(read(&text).unwrap().records(), records);
}

#[test]
fn a_prefix_like_that_of_kafka_python_does_not_replace_a_labelled_partition() {
    let pattern = "app.py:3:$O: key=b'$K' value=b'paid' partition=$P";
    assert_eq!(read(&render("", pattern, &orders())).unwrap().records(), orders());
    let error = expect_cannot_tell(&render("", pattern, &randomly_placed_records()));
    assert!(error.contains("partition=%p") && !error.contains("%t:%p:%o"), "{error}");
}

#[test]
fn a_time_is_not_suggested_as_the_position_of_a_record() {
    for time in ["10:05:30", "9:05:30", "2026-05-04T10:05:30"] {
        let text = render("", &format!("{time}: key=b'$K' value=b'paid'"), &orders());
        for purpose in [ReadPurpose::KeysAndPartitions, ReadPurpose::Keys] {
            let error = read_from(Cursor::new(text.clone()), &options_for(purpose)).unwrap_err();
            assert!(!error.to_string().contains("%t:%p:%o"), "{error}");
        }
    }
}

#[test]
fn a_key_may_contain_the_separator() {
    let records = place_like_java(orders().into_iter().map(|(key, _)| format!("acme:{key}")));
    for pattern in ["$K:$P", "$P:$K", "Partition:$P\t$K\tv"] {
        assert_eq!(read(&render("", pattern, &records)).unwrap().records(), records, "{pattern}");
    }
}

/// With 3 partitions, Java's `hashCode` of these keys gives the same numbers as the counter.
#[test]
fn a_counter_that_cycles_with_the_keys_is_not_taken_for_the_partition() {
    for modulus in 2..8 {
        let records: Records = (1..=40).map(|id| (format!("user-{id}"), id % modulus)).collect();
        expect_cannot_tell(&render("", "$K\t$P", &records));
    }
}

#[test]
fn a_subset_of_a_topic_confirms_a_format_with_or_without_the_partition_count() {
    let mut one_third_correct = randomly_placed_records();
    one_third_correct[..14].clone_from_slice(&orders()[..14]);
    let first_partitions: Records =
        orders().into_iter().filter(|(_, partition)| *partition < 3).collect();
    for records in [one_third_correct, first_partitions] {
        for partition_count in [PartitionCount::new(12), None] {
            let options =
                ReadOptions { partition_count, ..options_for(ReadPurpose::KeysAndPartitions) };
            let result = read_from(Cursor::new(render("", "$P $K", &records)), &options);
            assert_eq!(result.unwrap().records(), records);
        }
    }
}

#[test]
fn conventional_field_names_are_used_unless_another_candidate_is_confirmed() {
    for (header, pattern, expected_text) in [
        ("key,partition\n", "$H,$P", "--key-format hex"),
        ("key,partition\n", "\\x$H,$P", "keys in hexadecimal"),
        ("key,partition\n", "b'$K',$P", "keys as Python bytes literals"),
        ("key,partition\n", "'$K',$P", "single quotes"),
        ("key,partition\n", "=\"$K\",$P", "=\"\" around keys removed"),
        ("key,partition\n", "$W,$P", "spaces around keys removed"),
        ("key,message_key,partition\n", "$O,$K,$P", "key in message_key"),
        ("key,partition,kafka_partition\n", "$K,0,$P", "partition in kafka_partition"),
        ("", r#"{"key":$O,"kafka":{"key":"$K","partition":$P}}"#, "key in kafka.key"),
        ("", r#"{"key":"$H","partition":$P}"#, "--key-format hex"),
    ] {
        for records in [orders(), mixed_partitioner_records()] {
            let result = read(&render(header, pattern, &records)).unwrap();
            assert_eq!(result.records(), records, "{pattern}");
            assert!(result.note.contains(expected_text), "{}", result.note);
        }
        let unconfirmed = read(&render(header, pattern, &randomly_placed_records())).unwrap();
        assert!(
            unconfirmed.keys.len() == 40 && !unconfirmed.note.contains(expected_text),
            "{}",
            unconfirmed.note
        );
    }
}

/// Assigns keys to 12 partitions with the core's murmur2, which other tests compare with Java's.
fn place_like_java(keys: impl Iterator<Item = String>) -> Records {
    let (java, count) =
        (copartition::Rule::named("murmur2").unwrap(), PartitionCount::new(12).unwrap());
    keys.map(|key| (key.clone(), java.partition(key.as_bytes(), count))).collect()
}

/// The notations with `b` are the output of Python's `repr`.
#[test]
fn a_key_notation_is_decoded_to_the_original_bytes() {
    for (key, notation) in [
        ("$N", "$N.0"),
        ("u$N", "75 3$N"),
        ("CORP\\u\t$N", r"CORP\\u\t$N"),
        ("\0\t\n\r\\é$N", r"b'\x00\t\n\r\\\xc3\xa9$N'"),
        ("'$N", r#"b"'$N""#),
        ("'\"$N", r#"bytearray(b'\'"$N')"#),
    ] {
        let numbered =
            |text: &'static str| (0..10).map(move |digit| text.replace("$N", &digit.to_string()));
        let records = place_like_java(numbered(key));
        let rows: Records =
            numbered(notation).zip(records.iter().map(|(_, partition)| *partition)).collect();
        let result = read(&render("key,partition\n", "$K,$P", &rows)).unwrap();
        assert_eq!(result.records(), records, "{notation}");
    }
}

#[test]
fn a_file_with_two_key_encodings_is_rejected_if_the_partitions_confirm_both() {
    for (pattern, expected_text) in [("$H,$P", "--key-format hex"), ("b'$K',$P", "Python")] {
        for plain_count in [2, 30] {
            let first = render("key,partition\n", "$K,$P", &orders()[..plain_count]);
            let error = expect_cannot_tell(&render(&first, pattern, &orders()[plain_count..]));
            assert!(
                error.contains("a different encoding") && error.contains(expected_text),
                "{error}"
            );
            let misplaced =
                read(&render(&first, pattern, &randomly_placed_records()[plain_count..]));
            assert_eq!(misplaced.unwrap().keys.len(), 40);
        }
    }
}

#[test]
fn a_space_in_a_key_between_labels_does_not_start_another_field() {
    let mut records = orders();
    records[0].0 += " jr";
    records[5].1 = (records[5].1 + 1) % 12;
    let text = render("", "INFO partition=$P key=$K offset=$O", &records);
    assert_eq!(read(&text).unwrap().records(), records);
}

#[test]
fn no_line_format_is_suggested_for_records_of_several_lines() {
    let pattern = "Key ($L bytes): $K\t\nValue (1 bytes): v\nPartition: $P\tOffset: $O\n--";
    let text = render("", pattern, &orders());
    let error = expect_cannot_tell(&text);
    assert!(error.contains("must be one line") && !error.contains("--line-format"), "{error}");
}

#[test]
fn a_label_with_its_key_is_not_taken_for_a_column_name() {
    let text = Cursor::new("Key (6 bytes): user-1\nKey (6 bytes): user-2\n");
    let result =
        detect(None, "in.csv", Box::new(text), &options_for(ReadPurpose::KeysAndPartitions));
    let message = result
        .map_or_else(|error| error.redacted().into(), |detected| detected.note.unwrap_or_default());
    assert!(message.contains("print.partition") && !message.contains("user-1"), "{message}");
}

#[test]
fn one_key_that_fits_when_trimmed_does_not_confirm_trimming() {
    let mut records = orders();
    records[0].0.push(' ');
    assert_eq!(read(&render("key,partition\n", "$K,$P", &records)).unwrap().records(), records);
}

#[test]
fn a_confirmed_field_is_taken_for_the_key_only_if_no_field_is_named_key() {
    let error =
        expect_cannot_tell(&render("key,customer,partition\n", "order-$O,$K,$P", &orders()));
    assert!(error.ends_with("--key-field key, or --key-field customer"), "{error}");
    let without_key = read(&render("id,customer,partition\n", "order-$O,$K,$P", &orders()));
    assert_eq!(without_key.unwrap().records(), orders());
}

#[test]
fn headers_of_the_console_consumer_are_not_taken_for_keys() {
    let error = expect_cannot_tell(&render("", "Partition:$P\ttrace:$O\tv", &orders()));
    assert!(error.contains("headers"), "{error}");
    let with_key = read(&render("", "Partition:$P\ttrace:$O\t$K\tv", &randomly_placed_records()));
    assert_eq!(with_key.unwrap().records(), randomly_placed_records());
}

#[test]
fn a_space_after_each_comma_belongs_to_the_separator() {
    let result =
        read(&render("partition, key, value\n", "$P, \"$K\", v", &randomly_placed_records()));
    assert_eq!(result.unwrap().records(), randomly_placed_records());
}

/// The same three records as database tools print them. The tables of psql and DuckDB are real
/// output. Those of MySQL and Spark follow their manuals.
const PRINTED_TABLES: [&str; 6] = [
    "  key   | partition \n--------+-----------\n user-1 |         8\n        |         4\n a|b    |         3\n(3 rows)\n\n",
    "┌─────────┬───────────┐\n│   key   │ partition │\n│ varchar │   int32   │\n├─────────┼───────────┤\n│ user-1  │         8 │\n│ NULL    │         4 │\n│ a|b     │         3 │\n└─────────┴───────────┘\n",
    "|  key   | partition |\n|--------|----------:|\n| user-1 | 8         |\n| NULL   | 4         |\n| a|b    | 3         |\n",
    "mysql> select * from t;\n+--------+-----------+\n| key    | partition |\n+--------+-----------+\n| user-1 |         8 |\n| NULL   |         4 |\n| a|b    |         3 |\n+--------+-----------+\n3 rows in set (0.00 sec)\n",
    "+------+---------+\n|   key|partition|\n+------+---------+\n|user-1|        8|\n|  NULL|        4|\n|   a|b|        3|\n+------+---------+\n\n",
    "+-------------------+---------+\n|                key|partition|\n+-------------------+---------+\n|[75 73 65 72 2D 31]|        8|\n|               NULL|        4|\n|         [61 7C 62]|        3|\n+-------------------+---------+\n",
];

#[test]
fn printed_tables_are_read_even_when_concatenated() {
    let expected = [("user-1".into(), 8), ("no key".into(), 4), ("a|b".into(), 3)];
    for table in PRINTED_TABLES {
        let result = read(&table.repeat(2)).unwrap();
        assert_eq!(result.records(), [expected.clone(), expected.clone()].concat(), "{table}");
        assert!(result.note.contains("a printed table"), "{}", result.note);
    }
    for (header, pattern) in
        [("KEY      PARTITION\n", "$W  $P"), ("       key  partition\n", "$O  $W  $P")]
    {
        assert_eq!(
            read(&render(header, pattern, &randomly_placed_records())).unwrap().records(),
            randomly_placed_records()
        );
    }
    let one_column = " user_id \n---------\n user-1\n(1 row)\n";
    let result =
        read_from(Cursor::new(one_column), &options_for(ReadPurpose::PartitionLoad)).unwrap();
    assert_eq!(result.keys, ["user-1"]);
}

#[test]
fn truncated_keys_and_omitted_rows_of_a_printed_table_are_reported() {
    for table in [
        "+------+---------+\n|   key|partition|\n+------+---------+\n|user-1|        8|\n|use...|        3|\n+------+---------+\nonly showing top 2 rows\n",
        "┌────────┬───────────┐\n│  key   │ partition │\n├────────┼───────────┤\n│ user-1 │         8 │\n│   ·    │         · │\n│ user-… │         3 │\n└────────┴───────────┘\n",
    ] {
        let result = read(table).unwrap();
        assert_eq!(result.keys, ["user-1"]);
        assert!(
            result
                .lost_keys
                .is_some_and(|lost| lost.lost_records == 1 && lost.reason.contains("truncated"))
        );
        assert!(
            result.warnings.iter().any(|warning| warning.contains("leaves out rows")),
            "{result:?}"
        );
    }
}

#[test]
fn long_records_are_read_like_short_ones() {
    let value = "v".repeat(70_000);
    let records = &orders()[..8];
    for pattern in ["Partition:$P\t$K\t$V", "$P $K $V", r#"{"key":"$H","partition":$P,"v":"$V"}"#] {
        let text = render("", pattern, records).replace("$V", &value);
        assert_eq!(read(&text).unwrap().records(), records, "{pattern}");
    }
}

#[test]
fn a_pipe_that_delivers_single_bytes_gives_the_same_result() {
    let keys: Vec<_> = orders().into_iter().map(|(key, _)| key).collect();
    for (header, pattern, is_readable) in [
        ("", "$K", true),
        ("Export of orders\nkey,partition\n", "$K,$P", true),
        ("", "$P:$K", true),
        ("", r#"{"key":"$H","partition":$P}"#, true),
        ("+---------+\n| user_id |\n+---------+\n", "| $W |", true),
        // A single word looks like a key, and a pipe that is read key by key commits to a key list
        // at once. The table below must then be an error, or its rows would pass as keys.
        ("orders\nkey,partition\n", "$K,$P", false),
    ] {
        let text = render(header, pattern, &orders());
        let options = options_for(ReadPurpose::EachKey);
        let bytewise = read_from(ChunkedReader::new(text.as_bytes(), 1), &options)
            .map_err(|error| error.to_string());
        assert_eq!(
            bytewise,
            read_from(Cursor::new(text), &options).map_err(|error| error.to_string())
        );
        assert_eq!(
            bytewise.ok().map(|result| result.keys),
            is_readable.then(|| keys.clone()),
            "{header}{pattern}"
        );
    }
}

#[test]
fn the_error_for_input_that_is_not_a_key_list_says_what_it_is() {
    // The header of a Kafka record batch: offset 0, a length of 70 bytes, epoch 0 and magic byte 2.
    let segment = [&[0; 11][..], &[70, 0, 0, 0, 0, 2], &[7; 70]].concat();
    let mut rng = fastrand::Rng::with_seed(1);
    let noise: Vec<u8> = (0..5000).map(|_| rng.u8(..)).collect();
    for (input, description) in [
        (&b"Obj\x01\x04\x14avro.codec\x08null\0"[..], "an Avro file"),
        (&segment, "a Kafka log segment"),
        (&noise, "binary data"),
        (b"[\"user-1\", \"user-2\"]\n", "a JSON array"),
        (b"[\n  1,\n  2\n]\n", "a JSON array"),
        (b"-[ RECORD 1 ]------\nkey | user-1\n", "a printed table"),
        (b"+--------+\n| user-1 |\n| user-2 |\n+--------+\n", "a printed table"),
        (b"CreateTime:1790000000000 : user-1 : v\n", "partitions, offsets or times"),
    ] {
        for purpose in [ReadPurpose::PartitionLoad, ReadPurpose::EachKey] {
            let error = read_from(Cursor::new(input.to_vec()), &options_for(purpose)).unwrap_err();
            assert!(error.to_string().contains(description), "{error}");
        }
    }
}

/// Tables whose columns are aligned with spaces, as sqlite3 and pandas print them. In the last
/// table, a long key has pushed one row out of alignment, as happens with `printf`.
#[rustfmt::skip]
const ALIGNED_TABLES: [&str; 5] = [
    "partition  timestamp            key     \n---------  -------------------  --------\n1          2026-01-01 10:00:00  Ana Berg\n10         2026-01-01 10:00:00          \n3          2026-01-01 10:00:00  x       \n",
    "   partition           timestamp       key value\n0          1 2026-01-01 10:00:00  Ana Berg   a b\n1         10 2026-01-01 10:00:00       NaN     c\n2          3 2026-01-01 10:00:00         x     d\n",
    " partition           timestamp      key\n         1 2026-01-01 10:00:00 Ana Berg\n        10 2026-01-01 10:00:00      NaN\n         3 2026-01-01 10:00:00        x\n",
    "     key  partition\nAna Berg          1\n     NaN         10\n       x          3\n",
    "key    partition\nAna Berg  1\nNULL   10\nx      3\n",
];

#[test]
fn an_aligned_table_is_split_at_the_positions_of_its_column_names() {
    let expected = [("Ana Berg".into(), 1), ("no key".into(), 10), ("x".into(), 3)];
    for table in ALIGNED_TABLES {
        let result = read(&table.repeat(2)).unwrap();
        assert_eq!(result.records(), [expected.clone(), expected.clone()].concat(), "{table}");
    }
}

#[test]
fn a_misaligned_row_is_an_error_and_not_split_into_words() {
    let error =
        read(&format!("{}4 2026-01-01 10:00:00\n", ALIGNED_TABLES[2])).unwrap_err().to_string();
    assert!(error.starts_with("in:5: each row of a printed table"), "{error}");
}

#[test]
fn the_type_row_of_a_polars_table_is_not_a_record() {
    let table = "shape: (1, 2)\n┌─────┬───────────┐\n│ key ┆ partition │\n│ --- ┆ ---       │\n│ str ┆ i64       │\n╞═════╪═══════════╡\n│ a   ┆ 1         │\n└─────┴───────────┘\n";
    assert_eq!(read(table).unwrap().records(), [("a".into(), 1)]);
}

#[test]
fn a_word_such_as_none_is_a_null_key_unless_it_is_always_on_its_own_partition() {
    for word in ["None", "NaN", "undefined"] {
        let own_partition = place_like_java([word.to_owned()].into_iter())[0].1;
        for (second_partition, key) in [(own_partition, word), ((own_partition + 1) % 12, "no key")]
        {
            let orders_with = |key: &str| {
                [orders(), vec![(key.into(), own_partition), (key.into(), second_partition)]]
                    .concat()
            };
            let result = read(&render("key,partition\n", "$K,$P", &orders_with(word))).unwrap();
            assert_eq!(result.records(), orders_with(key));
        }
    }
}

#[test]
fn keys_that_a_logger_has_quoted_and_escaped_are_decoded() {
    let records = place_like_java((0..20).map(|id| format!(r#"{{"id": {id}}}"#)));
    let escaped: Records =
        records.iter().map(|(key, partition)| (key.replace('"', "\\\""), *partition)).collect();
    for pattern in
        [r#"partition=$P key="$K""#, "$P\t\"$K\"", r#"{"log":"sent key=$K partition=$P\n"}"#]
    {
        assert_eq!(read(&render("", pattern, &escaped)).unwrap().records(), records, "{pattern}");
    }
    let sentences = render("starting\n", "Sent key $K to partition $P", &records);
    assert_eq!(read(&sentences).unwrap().records(), records);
}

#[test]
fn null_keys_are_no_evidence_that_keys_are_base64() {
    let records = place_like_java((0..20).map(|id| format!("user{id:04}")));
    let pattern = r#"{"topic":"t","partition":$P,"offset":$O,"key":"$K","value":""}"#;
    let null_record = format!(
        r#"{{"topic":"t","partition":0,"offset":0,"key":null,"value":"{}"}}"#,
        "A".repeat(4000)
    ) + "\n";
    // 200 records of 4 kB exceed the 64 KiB input head, but detection reads on to the real keys.
    let result = read(&render(&null_record.repeat(200), pattern, &records)).unwrap();
    assert_eq!(result.records()[200..], records);
    // 1100 exceed the 4 MiB (`TARGET_BYTES`) that detection reads at most. It sees no real key,
    // so it cannot choose an encoding, and the 20 keys must be reported as lost.
    let beyond_any_sample = read(&render(&null_record.repeat(1100), pattern, &records)).unwrap();
    assert!(
        beyond_any_sample
            .lost_keys
            .is_some_and(|lost| lost.lost_records == 20 && lost.reason.contains("--key-format"))
    );
}

#[test]
fn plain_keys_that_are_valid_base64_need_no_confirmation_if_the_value_is_not_base64() {
    let records: Records = (0..12).map(|id| (format!("user{id:04}"), id)).collect();
    let pattern = r#"{"topic":"t","partition":$P,"offset":$O,"key":"$K","value":"not paid"}"#;
    assert_eq!(read(&render("", pattern, &records)).unwrap().records(), records);
}

#[test]
fn a_file_is_rejected_if_it_is_unclear_where_keys_end_and_values_start() {
    let mut records = place_like_java((0..60).map(|id| format!("Ana Berg{id}")));
    records.iter_mut().step_by(2).for_each(|(key, _)| *key += " not");
    assert!(expect_cannot_tell(&render("", "$P $K paid", &records)).contains("where the key ends"));
}

#[test]
fn the_first_partitions_of_a_topic_with_two_partitioners_confirm_a_format() {
    let make_record = |index: usize| {
        let rule = copartition::Rule::named(["murmur2", "crc32"][index % 2]).unwrap();
        let key = format!("cust-{}", index * 7919);
        (key.clone(), rule.partition(key.as_bytes(), PartitionCount::new(12).unwrap()))
    };
    let records: Records =
        (0..).map(make_record).filter(|(_, partition)| *partition < 2).take(16).collect();
    assert_eq!(read(&render("", "Key: $K, Partition: $P", &records)).unwrap().records(), records);
}

#[test]
fn a_short_list_of_keys_that_contain_numbers_is_not_split_into_fields() {
    for pattern in ["tenant:$P:user:$O", "2024-01-01 10:00:1$O", "$K:$P:$O"] {
        let text = render("", pattern, &randomly_placed_records()[..8]);
        for purpose in [ReadPurpose::EachKey, ReadPurpose::PartitionLoad, ReadPurpose::Keys] {
            let result = read_from(Cursor::new(text.clone()), &options_for(purpose)).unwrap();
            assert_eq!(result.keys, text.lines().collect::<Vec<_>>());
        }
    }
    let text = "a/partition=3\nb/partition=4\n-----\n";
    assert_eq!(
        read_from(Cursor::new(text), &options_for(ReadPurpose::EachKey)).unwrap().keys.len(),
        3
    );
}

#[test]
fn the_only_possible_columns_need_no_confirmation_if_java_fits_or_partitions_are_ignored() {
    let like_header = place_like_java(["user:1".to_owned()].into_iter());
    assert_eq!(
        read(&render("", "Partition:$P\t$K\tv", &like_header)).unwrap().records(),
        like_header
    );
    assert_eq!(read(&render("", "$P\t$K", &orders()[..1])).unwrap().records(), orders()[..1]);
    let text = Cursor::new(render("", "$P\t$K", &randomly_placed_records()));
    assert_eq!(
        read_from(text, &options_for(ReadPurpose::EachKey)).unwrap().records(),
        randomly_placed_records()
    );
}

#[test]
fn the_error_for_a_dump_without_keys_or_partitions_shows_how_to_dump_again() {
    for (header, pattern, missing) in [
        ("", "$K\t{\"amount\": $O}", "each record's partition"),
        ("", "2026-11-30 09:01:07 $K {\"a\":1}", "each record's partition"),
        ("", r#"{"id":"$K","amount":10$O}"#, "each record's partition"),
        ("partition,offset,value\n", "$P,$O,v$O", "each record's key"),
    ] {
        let error = read(&render(header, pattern, &orders())).unwrap_err().to_string();
        assert!(error.contains(missing) && error.ends_with("print.timestamp=true`"), "{error}");
    }
}

#[test]
fn single_quotes_are_removed_even_from_a_key_with_an_apostrophe() {
    let records =
        place_like_java((0..30).map(|number| format!("user-{number}")).chain(["O'Neil".into()]));
    for (header, pattern, with_apostrophe) in [
        ("", "sent key='$K' partition=$P", "\"O'Neil\""),
        ("", "sent key=b'$K' partition=$P", "\"O'Neil\""),
        ("| key | partition |\n|---|---|\n", "| '$K' | $P |", "\"O'Neil\""),
        ("'key','partition'\n", "'$K',$P", "'O''Neil'"),
    ] {
        let text = render(header, pattern, &records).replace("'O'Neil'", with_apostrophe);
        assert_eq!(read(&text).unwrap().records(), records, "{pattern}");
        if !header.is_empty() {
            assert_eq!(
                read(&render(header, pattern, &records[..2])).unwrap().records(),
                records[..2]
            );
        }
    }
}

#[test]
fn keys_that_repeat_on_the_same_partitions_confirm_a_format() {
    let twice = [randomly_placed_records(), randomly_placed_records()].concat();
    assert_eq!(read(&render("", "$P $K", &twice)).unwrap().records(), twice);
    let moved = [
        randomly_placed_records(),
        randomly_placed_records()
            .into_iter()
            .map(|(key, partition)| (key, (partition + 1) % 12))
            .collect(),
    ]
    .concat();
    assert_eq!(read(&render("", "$P $K", &moved)).unwrap_err().kind(), ErrorKind::CannotTell);
}

/// The first lines must exceed the sample from which the format is guessed.
#[test]
fn a_guessed_format_does_not_depend_on_the_first_values() {
    let python = "ConsumerRecord(topic='t', partition=$P, offset=$O, key=b'$K', value=$V, \
        headers=[], serialized_key_size=$L)";
    let java = "ConsumerRecord(topic = t, partition = $P, offset = $O, serialized key size = $L, \
        serialized value size = 9, headers = RecordHeaders(headers = [$V], isReadOnly = false), \
        key = $K, value = v)";
    let json = r#"{"mood": ":}", "key": 7, "time": "noon", "zone": 2}"#;
    let long = format!(r#"b'{{"key_id": 3, "text": "{}"}}'"#, "x".repeat(2000));
    for (pattern, first_value, later_value) in [
        (python, r#"b'{"weight": 3, "zone": 2}'"#, "None"),
        (python, "{'weight': 3, 'partition': 2}", "{'returned': True}"),
        (python, "b'status: paid, zone: 2'", "None"),
        (python, &long, "None"),
        (java, "RecordHeader(key = trace, value = [1, 2])", ""),
        ("INFO key=$K value=$V partition=$P", json, "null"),
        ("INFO value=$V key=$K partition=$P", "Order(id=1, zone=2)", "null"),
        ("INFO partition=$P key=$K value=$V", json, "null"),
        ("INFO partition=$P key=$K body=$V", json, "null"),
        ("INFO partition=$P key=$K $V", json, "{}"),
        ("INFO partition=$P key=$K: $V", json, "null"),
        ("INFO partition=$P key=$K time=2026-01-01 10:00:00 $V", json, "{}"),
        ("INFO key=$K partition=$P $V", json, "null"),
        (r#"INFO payload={"key": "$K", "value": $V, "partition": $P}"#, json, "null"),
    ] {
        let lines = |value| render("", &pattern.replace("$V", value), &orders());
        let result = read(&(lines(first_value).repeat(30) + &lines(later_value)));
        let result = result.map_err(|error| format!("{pattern}: {error}")).unwrap();
        assert_eq!(result.records(), vec![orders(); 31].concat(), "{pattern}");
    }
}

#[test]
fn a_key_may_contain_the_separator_before_an_unlabelled_json_value() {
    let records = place_like_java((0..40).map(|id| format!(r#"{{"id": {id}}}"#)));
    for separator in [" ", ": ", " sent "] {
        let pattern = format!(r#"partition=$P key=$K{separator}{{"zone": $O}}"#);
        assert_eq!(read(&render("", &pattern, &records)).unwrap().records(), records, "{pattern}");
    }
}

/// Reads `text` with an explicit `--line-format`.
fn read_with_format(text: &str, format: &str) -> Result<ReadResult, Error> {
    let options = ReadOptions {
        line_format: Some(format.into()),
        ..options_for(ReadPurpose::KeysAndPartitions)
    };
    read_from(Cursor::new(text.to_owned()), &options)
}

#[test]
fn a_quoted_key_ends_at_its_closing_quote() {
    for (format, line, key) in [
        ("%p b'%k', %h", "3 b'a', b'v', []", "a"),
        ("%p b'%k', %h", r"3 b'a\\', b'v', []", r"a\"),
        ("%p b'%k', %h", r#"3 b"it's, a", b'v', []"#, "it's, a"),
        ("%p b'%k', %h", "3 None, b'v', []", "no key"),
        ("%p b'%k', %s", r#"3 b'"a\', b', b'v', []"#, "\"a', b"),
        ("%s k=b'%k', %h p=%p", "v k=b'a', b'x', [] p=3", "a"),
        ("%p '%k', %h", "3 'a', 'v', []", "a"),
        (r#"%p "%k" %h"#, r#"3 "a\" b" "v" []"#, "a\" b"),
        // `kcat -f` does not escape the quotes in a key.
        ("%p '%k'", "3 'it's'", "it's"),
        (r#""%k",%h,%p"#, r#""{"a":"b","c":1}",h,3"#, r#"{"a":"b","c":1}"#),
    ] {
        let result = read_with_format(&format!("{line}\n"), format).unwrap();
        assert_eq!(result.records(), [(key.into(), 3)], "{line}");
    }

    let error = read_with_format("3 b'a' b'v'\n", "%p b'%k'").unwrap_err().to_string();
    assert!(error.contains("line must have the format"), "{error}");
}

#[test]
fn a_log_whose_records_differ_can_be_read_with_a_looser_format() {
    let lines = |pattern| render("", pattern, &orders());
    let text = lines("partition=$P key='$K' zone=2") + &lines("partition=$P key='$K' deleted");
    let error = read_with_format(&text, "partition=%p key='%k' zone=%h").unwrap_err().to_string();
    assert!(error.contains("pass a --line-format that fits all records"), "{error}");
    assert_eq!(read_with_format(&text, "partition=%p key='%k' %h").unwrap().keys.len(), 80);
}

#[test]
fn a_short_log_that_a_common_client_explains_has_too_few_records() {
    let pattern = "Record(partition=$P, key=b'$K', value=b'v')";
    let payments = parse_records(include_str!("../../../examples/data/payments.ndjson"));
    for mut records in [orders(), payments] {
        assert_eq!(read(&render("", pattern, &records)).unwrap().records(), records);

        records.truncate(2);
        let text = render("", pattern, &records);
        let error = expect_cannot_tell(&text);
        assert!(error.contains("too few records"), "{error}");
        let format = error.split('"').nth(1).unwrap();
        assert_eq!(read_with_format(&text, format).unwrap().records(), records);
    }

    let error = expect_cannot_tell(&render("", pattern, &randomly_placed_records()));
    assert!(error.contains("no known partitioner matches"), "{error}");
}

#[test]
fn a_logged_consumer_record_keeps_its_timestamp_and_tombstone() {
    let java = "ConsumerRecord(topic = t, partition = $P, leaderEpoch = 0, offset = $O, \
        CreateTime = 1790000000000, serialized key size = $L, serialized value size = 9, \
        headers = RecordHeaders(headers = [], isReadOnly = false), key = $K, value = $V)";
    let python = "ConsumerRecord(topic='t', partition=$P, offset=$O, timestamp=1790000000000, \
        key=b'$K', value=$V, headers=[], serialized_value_size=9)";
    for (pattern, value, null) in [
        (java, r#"{"a":1}"#, "null"),
        (java, r#"{"key": ":)"}"#, "null"),
        (java, "Order(id=1, zone=2)", "null"),
        (java, "id=1, zone=2", "null"),
        (java, &"x".repeat(2000), "null"),
        (&java.replace("CreateTime", "LogAppendTime"), "v", "null"),
        (&format!("[main] got [{java}] today"), "v", "null"),
        (python, r#"b'{"a":1}'"#, "None"),
        (python, "7", "None"),
    ] {
        let lines = |value| render("", &pattern.replace("$V", value), &orders());
        let truncated = format!("{}abc", pattern.split_once("$V").unwrap().0);
        let text = lines(value) + &lines(null) + &render("", &truncated, &orders());
        let options = ReadOptions {
            null_token: Some(null.into()),
            ..options_for(ReadPurpose::KeysAndPartitions)
        };
        let result = read_from(Cursor::new(text), &options).unwrap();
        assert_eq!(result.records(), vec![orders(); 3].concat(), "{pattern}");
        for (index, size) in [(0, value.len() as u64), (40, 0), (80, 3)] {
            let RecordMetadata { timestamp, tombstone, value_bytes, .. } = result.metadata[index];
            let expected = (Some(1_790_000_000_000), Some(size == 0), Some(size));
            assert_eq!((timestamp, tombstone, value_bytes), expected, "{}", result.note);
        }
    }
}

#[test]
fn a_minus_sign_is_not_part_of_a_guessed_format() {
    for pattern in ["key=$K partition=$P offset=$V", "offset=[$V] key=$K partition=$P"] {
        let lines = |offset| render("", &pattern.replace("$V", offset), &orders());
        let result = read(&(lines("-1") + &lines("5"))).unwrap();
        assert_eq!((result.metadata[0].offset, result.metadata[40].offset), (None, Some(5)));
    }
}

#[test]
fn a_message_after_a_logged_key_marks_its_record() {
    let records = orders();
    let lines = |start, ending, records: &[(String, u32)]| {
        render("", &format!("10:00:00 {start}: partition=$P, key=$K{ending}"), records)
    };
    let mut marked_count = 0;
    for ending in [": timeout", ", error=timeout", " (attempt 3)"] {
        for index in 0..records.len() {
            let (before, after) = records.split_at(index);
            let failed = lines("ERROR Failed", ending, &after[..1]);
            let text = lines("INFO Got", "", before) + &failed + &lines("INFO Got", "", after);
            match read(&text) {
                Err(error) => assert!(error.to_string().contains("cannot tell"), "{error}"),
                Ok(result) if result.unexplained_rows() == [index] => marked_count += 1,
                // The longer key can fit the same partition, and then causes no false fault.
                Ok(result) => {
                    let count = PartitionCount::new(12).unwrap();
                    let java = copartition::Partitioner::named("java").unwrap().rule().unwrap();
                    for (key, partition) in result.records() {
                        assert_eq!(java.partition(key.as_bytes(), count), partition, "{key}");
                    }
                }
            }
        }
    }
    assert!(marked_count >= 90, "{marked_count}");
}

#[test]
fn a_logged_key_on_a_wrong_partition_is_read_if_it_looks_like_the_others() {
    let count = PartitionCount::new(12).unwrap();
    let java = copartition::Partitioner::named("java").unwrap().rule().unwrap();
    // The misplaced record has the first name.
    for names in [&["Paris"][..], &["New York"], &["New York", "Paris", "Rome"]] {
        let keys = (0..60).map(|number| format!("{}{number}", names[number % names.len()]));
        let mut records: Records =
            keys.map(|key| (key.clone(), java.partition(key.as_bytes(), count))).collect();
        records[30].1 = (records[30].1 + 1) % 12;
        let text = render("", "INFO Got: partition=$P, key=$K", &records);
        let result = read(&text).unwrap();
        assert_eq!((result.records(), result.unexplained_rows()), (records.clone(), Vec::new()));

        let failed = format!("{}: timeout", records[0].0);
        let other_partition = (java.partition(failed.as_bytes(), count) + 1) % 12;
        let text = format!("{text}ERROR Failed: partition={other_partition}, key={failed}\n");
        assert_eq!(read(&text).unwrap().unexplained_rows(), [60], "{names:?}");
    }
}
