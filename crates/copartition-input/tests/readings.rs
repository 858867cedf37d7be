//! Tests how one of the possible readings of an input is chosen, and what is no list of keys.
//!
//! Java's client placed the keys of `examples/data/orders.ndjson`, and librdkafka the same keys in
//! `payments.ndjson`.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read"
)]

use std::collections::HashMap;
use std::io::{self, Cursor, Read};

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, LostKeys};
use copartition_analysis::{Error, ErrorKind};
use copartition_input::{ReadOptions, ReadPurpose, detect};

type Records = Vec<(String, u32)>;

#[derive(Debug, Default, PartialEq)]
struct Found {
    keys: Vec<String>,
    partitions: Vec<u32>,
    note: String,
    warnings: Vec<String>,
    lost: Option<LostKeys>,
}

impl Found {
    fn records(&self) -> Records {
        self.keys.iter().cloned().zip(self.partitions.iter().copied()).collect()
    }
}

fn read_for(purpose: ReadPurpose) -> ReadOptions {
    ReadOptions { partition_count: PartitionCount::new(12), purpose, ..ReadOptions::default() }
}

fn read_from(input: impl Read + 'static, fields: &ReadOptions) -> Result<Found, Error> {
    let mut detected = detect(None, "in", Box::new(input), fields)?;
    let (mut batch, mut found) = (Batch::new(), Found::default());
    while detected.source.read(&mut batch)? {
        for record in batch.records() {
            found.keys.push(String::from_utf8_lossy(record.key.unwrap_or(b"no key")).into());
            found.partitions.extend(record.partition);
        }
    }
    let source = detected.source.info();
    let note = detected.note.unwrap_or_default();
    Ok(Found { note, warnings: source.warnings, lost: source.lost_keys, ..found })
}

fn read(text: &str) -> Result<Found, Error> {
    read_from(Cursor::new(text.to_owned()), &read_for(ReadPurpose::KeysAndPartitions))
}

fn records_of(dump: &str) -> Records {
    let record = |line| {
        let record: serde_json::Value = serde_json::from_str(line).unwrap();
        (record["key"].as_str().unwrap().into(), record["partition"].as_u64().unwrap() as u32)
    };
    dump.lines().map(record).collect()
}

fn orders() -> Records {
    records_of(include_str!("../../../examples/data/orders.ndjson"))
}

/// Every second key is where librdkafka has put it.
fn of_two_partitioners() -> Records {
    let payments = records_of(include_str!("../../../examples/data/payments.ndjson"));
    let payments: HashMap<_, _> = payments.into_iter().collect();
    let mut records = orders();
    records.iter_mut().step_by(2).for_each(|(key, partition)| *partition = payments[key]);
    records
}

fn at_random() -> Records {
    let mut random = fastrand::Rng::with_seed(1);
    orders().into_iter().map(|(key, _)| (key, random.u32(..12))).collect()
}

/// Writes records by a pattern: `$K` is the key, `$W` the key with spaces after it, `$L` its length,
/// `$H` its hexadecimal digits, `$P` the partition and `$O` the offset.
fn written(header: &str, pattern: &str, records: &[(String, u32)]) -> String {
    let one = |(offset, (key, partition)): (usize, &(String, u32))| {
        let hex: String = key.bytes().map(|byte| format!("{byte:02x}")).collect();
        let text = pattern.replace("$W", &format!("{key:7}")).replace("$H", &hex);
        let text = text.replace("$P", &partition.to_string()).replace("$O", &offset.to_string());
        text.replace("$L", &key.len().to_string()).replace("$K", key) + "\n"
    };
    header.to_owned() + &records.iter().enumerate().map(one).collect::<String>()
}

fn cannot_tell(text: &str) -> String {
    let why = read(text).unwrap_err();
    assert_eq!(why.kind(), ErrorKind::CannotTell, "{why}");
    why.to_string()
}

/// Lines whose format is a guess, and the options that are offered for them.
#[rustfmt::skip]
const GUESSED: [(&str, &str); 14] = [
    ("orders-$P@$O $K", "--line-format '%t-%p@%o %k'"),
    ("eu-orders-$P@$O: $K v", "--line-format 'eu-orders-%p@%o: %k %s'"),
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
fn a_guess_is_used_if_known_partitioners_explain_it_and_else_it_is_offered() {
    for (pattern, options) in GUESSED {
        let why = cannot_tell(&written("", pattern, &at_random()));
        assert!(why.contains(options), "{pattern}: {why}");
        if pattern.contains("$H") {
            continue;
        }
        for records in [orders(), of_two_partitioners()] {
            let found = read(&written("", pattern, &records)).unwrap();
            assert_eq!(found.records(), records, "{pattern}");
            assert!(found.note.contains("of 40 sampled keys"), "{}", found.note);
        }
    }
}

#[test]
fn a_key_may_have_the_separator_in_it() {
    let records = placed(orders().into_iter().map(|(key, _)| format!("acme:{key}")));
    for pattern in ["$K:$P", "$P:$K", "Partition:$P\t$K\tv"] {
        assert_eq!(read(&written("", pattern, &records)).unwrap().records(), records, "{pattern}");
    }
}

/// With 3 partitions, Java's `hashCode` of these keys gives the same numbers.
#[test]
fn a_number_that_counts_along_with_the_keys_is_no_partition() {
    for most in 2..8 {
        let records: Records = (1..=40).map(|at| (format!("user-{at}"), at % most)).collect();
        cannot_tell(&written("", "$K\t$P", &records));
    }
}

#[test]
fn a_part_of_a_topic_is_a_proof_even_without_the_partition_count() {
    let mut third = at_random();
    third[..14].clone_from_slice(&orders()[..14]);
    let first_partitions: Records = orders().into_iter().filter(|(_, at)| *at < 3).collect();
    for records in [third, first_partitions] {
        for partitions in [PartitionCount::new(12), None] {
            let fields = ReadOptions {
                partition_count: partitions,
                ..read_for(ReadPurpose::KeysAndPartitions)
            };
            let found = read_from(Cursor::new(written("", "$P $K", &records)), &fields);
            assert_eq!(found.unwrap().records(), records);
        }
    }
}

#[test]
fn named_fields_stand_unless_another_reading_is_proved() {
    for (header, pattern, told) in [
        ("key,partition\n", "$H,$P", "--key-format hex"),
        ("key,partition\n", "\\x$H,$P", "keys in hexadecimal"),
        ("key,partition\n", "b'$K',$P", "keys as Python prints bytes"),
        ("key,partition\n", "'$K',$P", "single quotes"),
        ("key,partition\n", "=\"$K\",$P", "keys without the ="),
        ("key,partition\n", "$W,$P", "keys without the spaces around them"),
        ("key,message_key,partition\n", "$O,$K,$P", "key in message_key"),
        ("key,partition,kafka_partition\n", "$K,0,$P", "partition in kafka_partition"),
        ("", r#"{"key":$O,"kafka":{"key":"$K","partition":$P}}"#, "key in kafka.key"),
        ("", r#"{"key":"$H","partition":$P}"#, "--key-format hex"),
    ] {
        for records in [orders(), of_two_partitioners()] {
            let found = read(&written(header, pattern, &records)).unwrap();
            assert_eq!(found.records(), records, "{pattern}");
            assert!(found.note.contains(told), "{}", found.note);
        }
        let unproved = read(&written(header, pattern, &at_random())).unwrap();
        assert!(unproved.keys.len() == 40 && !unproved.note.contains(told), "{}", unproved.note);
    }
}

/// Places keys with the core's murmur2, which other tests compare with Java's.
fn placed(keys: impl Iterator<Item = String>) -> Records {
    let (java, count) =
        (copartition::Rule::named("murmur2").unwrap(), PartitionCount::new(12).unwrap());
    keys.map(|key| (key.clone(), java.partition(key.as_bytes(), count))).collect()
}

/// The spellings with `b` are what Python's `repr` gives.
#[test]
fn a_notation_gives_the_bytes_back() {
    for (key, spelled) in [
        ("$N", "$N.0"),
        ("u$N", "75 3$N"),
        ("CORP\\u\t$N", r"CORP\\u\t$N"),
        ("\0\t\n\r\\é$N", r"b'\x00\t\n\r\\\xc3\xa9$N'"),
        ("'$N", r#"b"'$N""#),
        ("'\"$N", r#"bytearray(b'\'"$N')"#),
    ] {
        let numbered =
            |text: &'static str| (0..10).map(move |at| text.replace("$N", &at.to_string()));
        let records = placed(numbered(key));
        let rows: Records = numbered(spelled).zip(records.iter().map(|(_, at)| *at)).collect();
        let found = read(&written("key,partition\n", "$K,$P", &rows)).unwrap();
        assert_eq!(found.records(), records, "{spelled}");
    }
}

#[test]
fn keys_in_two_spellings_get_no_verdict() {
    for (pattern, told) in [("$H,$P", "--key-format hex"), ("b'$K',$P", "Python")] {
        for plain in [2, 30] {
            let first = written("key,partition\n", "$K,$P", &orders()[..plain]);
            let why = cannot_tell(&written(&first, pattern, &orders()[plain..]));
            assert!(why.contains("a part of the keys") && why.contains(told), "{why}");
            let misplaced = read(&written(&first, pattern, &at_random()[plain..]));
            assert_eq!(misplaced.unwrap().keys.len(), 40);
        }
    }
}

#[test]
fn a_space_in_a_key_between_labels_is_no_other_field() {
    let mut records = orders();
    records[0].0 += " jr";
    records[5].1 = (records[5].1 + 1) % 12;
    let text = written("", "INFO partition=$P key=$K offset=$O", &records);
    assert_eq!(read(&text).unwrap().records(), records);
}

#[test]
fn only_options_that_can_read_the_input_are_offered() {
    let pattern = "Key ($L bytes): $K\t\nValue (1 bytes): v\nPartition: $P\tOffset: $O\n--";
    let text = written("", pattern, &orders());
    let why = cannot_tell(&text);
    assert!(why.contains("must be one line") && !why.contains("--line-format"), "{why}");
}

#[test]
fn a_label_with_its_key_is_no_name_of_a_column() {
    let text = Cursor::new("Key (6 bytes): user-1\nKey (6 bytes): user-2\n");
    let found = detect(None, "in.csv", Box::new(text), &read_for(ReadPurpose::KeysAndPartitions));
    let said = found.map_or_else(|why| why.redacted().into(), |it| it.note.unwrap_or_default());
    assert!(said.contains("print.partition") && !said.contains("user-1"), "{said}");
}

#[test]
fn one_key_that_fits_without_its_space_is_no_proof() {
    let mut records = orders();
    records[0].0.push(' ');
    assert_eq!(read(&written("key,partition\n", "$K,$P", &records)).unwrap().records(), records);
}

#[test]
fn a_field_that_explains_more_than_the_key_is_not_taken_for_it() {
    let why = cannot_tell(&written("key,customer,partition\n", "order-$O,$K,$P", &orders()));
    assert!(why.ends_with("--key-field key, or --key-field customer"), "{why}");
    let without_key = read(&written("id,customer,partition\n", "order-$O,$K,$P", &orders()));
    assert_eq!(without_key.unwrap().records(), orders());
}

#[test]
fn the_console_consumers_headers_are_no_keys() {
    let why = cannot_tell(&written("", "Partition:$P\ttrace:$O\tv", &orders()));
    assert!(why.contains("headers"), "{why}");
    let with_key = read(&written("", "Partition:$P\ttrace:$O\t$K\tv", &at_random()));
    assert_eq!(with_key.unwrap().records(), at_random());
}

#[test]
fn a_space_after_each_comma_is_a_part_of_the_separator() {
    let found = read(&written("partition, key, value\n", "$P, \"$K\", v", &at_random()));
    assert_eq!(found.unwrap().records(), at_random());
}

/// The tables of psql and DuckDB are their output. Those of MySQL and Spark follow their manuals.
const PRINTED: [&str; 6] = [
    "  key   | partition \n--------+-----------\n user-1 |         8\n        |         4\n a|b    |         3\n(3 rows)\n\n",
    "┌─────────┬───────────┐\n│   key   │ partition │\n│ varchar │   int32   │\n├─────────┼───────────┤\n│ user-1  │         8 │\n│ NULL    │         4 │\n│ a|b     │         3 │\n└─────────┴───────────┘\n",
    "|  key   | partition |\n|--------|----------:|\n| user-1 | 8         |\n| NULL   | 4         |\n| a|b    | 3         |\n",
    "mysql> select * from t;\n+--------+-----------+\n| key    | partition |\n+--------+-----------+\n| user-1 |         8 |\n| NULL   |         4 |\n| a|b    |         3 |\n+--------+-----------+\n3 rows in set (0.00 sec)\n",
    "+------+---------+\n|   key|partition|\n+------+---------+\n|user-1|        8|\n|  NULL|        4|\n|   a|b|        3|\n+------+---------+\n\n",
    "+-------------------+---------+\n|                key|partition|\n+-------------------+---------+\n|[75 73 65 72 2D 31]|        8|\n|               NULL|        4|\n|         [61 7C 62]|        3|\n+-------------------+---------+\n",
];

#[test]
fn printed_tables_are_read_also_when_they_are_joined() {
    let expected = [("user-1".into(), 8), ("no key".into(), 4), ("a|b".into(), 3)];
    for table in PRINTED {
        let found = read(&table.repeat(2)).unwrap();
        assert_eq!(found.records(), [expected.clone(), expected.clone()].concat(), "{table}");
        assert!(found.note.contains("a printed table"), "{}", found.note);
    }
    for (header, pattern) in
        [("KEY      PARTITION\n", "$W  $P"), ("       key  partition\n", "$O  $W  $P")]
    {
        assert_eq!(read(&written(header, pattern, &at_random())).unwrap().records(), at_random());
    }
    let one_column = " user_id \n---------\n user-1\n(1 row)\n";
    let found = read_from(Cursor::new(one_column), &read_for(ReadPurpose::PartitionLoad)).unwrap();
    assert_eq!(found.keys, ["user-1"]);
}

#[test]
fn what_a_printed_table_has_cut_or_left_out_is_named() {
    for table in [
        "+------+---------+\n|   key|partition|\n+------+---------+\n|user-1|        8|\n|use...|        3|\n+------+---------+\nonly showing top 2 rows\n",
        "┌────────┬───────────┐\n│  key   │ partition │\n├────────┼───────────┤\n│ user-1 │         8 │\n│   ·    │         · │\n│ user-… │         3 │\n└────────┴───────────┘\n",
    ] {
        let found = read(table).unwrap();
        assert_eq!(found.keys, ["user-1"]);
        assert!(
            found.lost.is_some_and(|lost| lost.lost_records == 1 && lost.reason.contains("cut"))
        );
        assert!(found.warnings.iter().any(|it| it.contains("leaves out rows")), "{found:?}");
    }
}

#[test]
fn long_records_are_read_like_short_ones() {
    let value = "v".repeat(70_000);
    let records = &orders()[..8];
    for pattern in ["Partition:$P\t$K\t$V", "$P $K $V", r#"{"key":"$H","partition":$P,"v":"$V"}"#] {
        let text = written("", pattern, records).replace("$V", &value);
        assert_eq!(read(&text).unwrap().records(), records, "{pattern}");
    }
}

/// Delivers one byte at a time.
struct Slow(Cursor<String>);

impl Read for Slow {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.by_ref().take(1).read(buffer)
    }
}

#[test]
fn the_speed_of_a_pipe_does_not_decide() {
    let keys: Vec<_> = orders().into_iter().map(|(key, _)| key).collect();
    for (header, pattern, is_read) in [
        ("", "$K", true),
        ("Export of orders\nkey,partition\n", "$K,$P", true),
        ("", "$P:$K", true),
        ("", r#"{"key":"$H","partition":$P}"#, true),
        ("+---------+\n| user_id |\n+---------+\n", "| $W |", true),
        ("orders\nkey,partition\n", "$K,$P", false),
    ] {
        let (text, fields) = (written(header, pattern, &orders()), read_for(ReadPurpose::EachKey));
        let slow = read_from(Slow(Cursor::new(text.clone())), &fields).map_err(|it| it.to_string());
        assert_eq!(slow, read_from(Cursor::new(text), &fields).map_err(|it| it.to_string()));
        assert_eq!(slow.ok().map(|it| it.keys), is_read.then(|| keys.clone()), "{header}{pattern}");
    }
}

#[test]
fn what_is_no_list_of_keys_is_named() {
    let segment = [&[0; 11][..], &[70, 0, 0, 0, 0, 2], &[7; 70]].concat();
    let mut random = fastrand::Rng::with_seed(1);
    let noise: Vec<u8> = (0..5000).map(|_| random.u8(..)).collect();
    for (input, what) in [
        (&b"Obj\x01\x04\x14avro.codec\x08null\0"[..], "an Avro file"),
        (&segment, "a log segment"),
        (&noise, "binary data"),
        (b"[\"user-1\", \"user-2\"]\n", "a JSON array"),
        (b"[\n  1,\n  2\n]\n", "a JSON array"),
        (b"-[ RECORD 1 ]------\nkey | user-1\n", "a printed table"),
        (b"+--------+\n| user-1 |\n| user-2 |\n+--------+\n", "a printed table"),
        (b"CreateTime:1790000000000 : user-1 : v\n", "partitions, offsets or times"),
    ] {
        for purpose in [ReadPurpose::PartitionLoad, ReadPurpose::EachKey] {
            let why = read_from(Cursor::new(input.to_vec()), &read_for(purpose)).unwrap_err();
            assert!(why.to_string().contains(what), "{why}");
        }
    }
}

/// The output of sqlite3 and of pandas. The last table has one row that `printf` has pushed out of line.
#[rustfmt::skip]
const ALIGNED: [&str; 5] = [
    "partition  timestamp            key     \n---------  -------------------  --------\n1          2026-01-01 10:00:00  Ana Berg\n10         2026-01-01 10:00:00          \n3          2026-01-01 10:00:00  x       \n",
    "   partition           timestamp       key value\n0          1 2026-01-01 10:00:00  Ana Berg   a b\n1         10 2026-01-01 10:00:00       NaN     c\n2          3 2026-01-01 10:00:00         x     d\n",
    " partition           timestamp      key\n         1 2026-01-01 10:00:00 Ana Berg\n        10 2026-01-01 10:00:00      NaN\n         3 2026-01-01 10:00:00        x\n",
    "     key  partition\nAna Berg          1\n     NaN         10\n       x          3\n",
    "key    partition\nAna Berg  1\nNULL   10\nx      3\n",
];

#[test]
fn an_aligned_table_is_cut_below_its_names() {
    let expected = [("Ana Berg".into(), 1), ("no key".into(), 10), ("x".into(), 3)];
    for table in ALIGNED {
        let found = read(&table.repeat(2)).unwrap();
        assert_eq!(found.records(), [expected.clone(), expected.clone()].concat(), "{table}");
    }
}

#[test]
fn a_row_that_is_out_of_line_is_not_read_by_its_words() {
    let why = read(&format!("{}4 2026-01-01 10:00:00\n", ALIGNED[2])).unwrap_err().to_string();
    assert!(why.starts_with("in:5: row of a printed table"), "{why}");
}

#[test]
fn the_types_of_polars_are_no_record() {
    let table = "shape: (1, 2)\n┌─────┬───────────┐\n│ key ┆ partition │\n│ --- ┆ ---       │\n│ str ┆ i64       │\n╞═════╪═══════════╡\n│ a   ┆ 1         │\n└─────┴───────────┘\n";
    assert_eq!(read(table).unwrap().records(), [("a".into(), 1)]);
}

#[test]
fn a_word_such_as_none_is_a_null_key_unless_it_was_hashed() {
    for word in ["None", "NaN", "undefined"] {
        let home = placed([word.to_owned()].into_iter())[0].1;
        for (other, key) in [(home, word), ((home + 1) % 12, "no key")] {
            let with =
                |key: &str| [orders(), vec![(key.into(), home), (key.into(), other)]].concat();
            let found = read(&written("key,partition\n", "$K,$P", &with(word))).unwrap();
            assert_eq!(found.records(), with(key));
        }
    }
}

#[test]
fn a_logger_may_quote_and_escape_its_keys() {
    let records = placed((0..20).map(|at| format!(r#"{{"id": {at}}}"#)));
    let escaped: Records =
        records.iter().map(|(key, at)| (key.replace('"', "\\\""), *at)).collect();
    for pattern in
        [r#"partition=$P key="$K""#, "$P\t\"$K\"", r#"{"log":"sent key=$K partition=$P\n"}"#]
    {
        assert_eq!(read(&written("", pattern, &escaped)).unwrap().records(), records, "{pattern}");
    }
    let sentences = written("starting\n", "Sent key $K to partition $P", &records);
    assert_eq!(read(&sentences).unwrap().records(), records);
}

#[test]
fn null_keys_do_not_show_that_keys_are_base64() {
    let records = placed((0..20).map(|at| format!("user{at:04}")));
    let pattern = r#"{"topic":"t","partition":$P,"offset":$O,"key":"$K","value":""}"#;
    let null = format!(
        r#"{{"topic":"t","partition":0,"offset":0,"key":null,"value":"{}"}}"#,
        "A".repeat(4000)
    ) + "\n";
    let found = read(&written(&null.repeat(200), pattern, &records)).unwrap();
    assert_eq!(found.records()[200..], records);
    let beyond_any_sample = read(&written(&null.repeat(1100), pattern, &records)).unwrap();
    assert!(
        beyond_any_sample
            .lost
            .is_some_and(|it| it.lost_records == 20 && it.reason.contains("--key-format"))
    );
}

#[test]
fn plain_keys_that_are_valid_base64_need_no_proof() {
    let records: Records = (0..12).map(|at| (format!("user{at:04}"), at)).collect();
    let pattern = r#"{"topic":"t","partition":$P,"offset":$O,"key":"$K","value":"not paid"}"#;
    assert_eq!(read(&written("", pattern, &records)).unwrap().records(), records);
}

#[test]
fn a_key_that_may_end_in_its_value_gets_no_verdict() {
    let mut records = placed((0..60).map(|at| format!("Ana Berg{at}")));
    records.iter_mut().step_by(2).for_each(|(key, _)| *key += " not");
    assert!(cannot_tell(&written("", "$P $K paid", &records)).contains("where each key ends"));
}

#[test]
fn the_first_partitions_of_a_mixed_topic_are_a_proof() {
    let place = |at: usize| {
        let rule = copartition::Rule::named(["murmur2", "crc32"][at % 2]).unwrap();
        let key = format!("cust-{}", at * 7919);
        (key.clone(), rule.partition(key.as_bytes(), PartitionCount::new(12).unwrap()))
    };
    let records: Records = (0..).map(place).filter(|(_, at)| *at < 2).take(16).collect();
    assert_eq!(read(&written("", "Key: $K, Partition: $P", &records)).unwrap().records(), records);
}

#[test]
fn a_short_list_of_keys_with_numbers_is_a_list() {
    for pattern in ["tenant:$P:user:$O", "2024-01-01 10:00:1$O", "$K:$P:$O"] {
        let text = written("", pattern, &at_random()[..8]);
        for purpose in [ReadPurpose::EachKey, ReadPurpose::PartitionLoad, ReadPurpose::Keys] {
            let found = read_from(Cursor::new(text.clone()), &read_for(purpose)).unwrap();
            assert_eq!(found.keys, text.lines().collect::<Vec<_>>());
        }
    }
    let text = "a/partition=3\nb/partition=4\n-----\n";
    assert_eq!(
        read_from(Cursor::new(text), &read_for(ReadPurpose::EachKey)).unwrap().keys.len(),
        3
    );
}

#[test]
fn the_only_possible_columns_need_no_proof_if_java_fits_or_partitions_are_ignored() {
    let like_header = placed(["user:1".to_owned()].into_iter());
    assert_eq!(
        read(&written("", "Partition:$P\t$K\tv", &like_header)).unwrap().records(),
        like_header
    );
    assert_eq!(read(&written("", "$P\t$K", &orders()[..1])).unwrap().records(), orders()[..1]);
    let text = Cursor::new(written("", "$P\t$K", &at_random()));
    assert_eq!(read_from(text, &read_for(ReadPurpose::EachKey)).unwrap().records(), at_random());
}

#[test]
fn a_dump_that_no_option_can_read_gets_the_commands_for_a_new_one() {
    for (header, pattern, lacks) in [
        ("", "$K\t{\"amount\": $O}", "the partition of"),
        ("", "2026-11-30 09:01:07 $K {\"a\":1}", "the partition of"),
        ("", r#"{"id":"$K","amount":10$O}"#, "the partition of"),
        ("partition,offset,value\n", "$P,$O,v$O", "the key of"),
    ] {
        let why = read(&written(header, pattern, &orders())).unwrap_err().to_string();
        assert!(why.contains(lacks) && why.ends_with("print.partition=true`"), "{why}");
    }
}

#[test]
fn single_quotes_are_no_part_of_a_key_also_if_it_has_an_apostrophe() {
    let records = placed((0..30).map(|number| format!("user-{number}")).chain(["O'Neil".into()]));
    for (header, pattern, with_apostrophe) in [
        ("", "sent key='$K' partition=$P", "\"O'Neil\""),
        ("", "sent key=b'$K' partition=$P", "\"O'Neil\""),
        ("| key | partition |\n|---|---|\n", "| '$K' | $P |", "\"O'Neil\""),
        ("'key','partition'\n", "'$K',$P", "'O''Neil'"),
    ] {
        let text = written(header, pattern, &records).replace("'O'Neil'", with_apostrophe);
        assert_eq!(read(&text).unwrap().records(), records, "{pattern}");
        if !header.is_empty() {
            assert_eq!(
                read(&written(header, pattern, &records[..2])).unwrap().records(),
                records[..2]
            );
        }
    }
}

#[test]
fn keys_that_come_again_on_their_partitions_prove_two_columns() {
    let twice = [at_random(), at_random()].concat();
    assert_eq!(read(&written("", "$P $K", &twice)).unwrap().records(), twice);
    let anywhere =
        [at_random(), at_random().into_iter().map(|(key, at)| (key, (at + 1) % 12)).collect()]
            .concat();
    assert_eq!(read(&written("", "$P $K", &anywhere)).unwrap_err().kind(), ErrorKind::CannotTell);
}
