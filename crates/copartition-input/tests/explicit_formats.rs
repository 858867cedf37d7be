//! Tests the list, CSV and JSON formats when the format is given: the records that each one yields,
//! its errors, and sampling by key.

use std::io::{self, Read};

use copartition::PartitionCount;
use copartition::key::KeyFormat;
use copartition_analysis::limits::DEFAULT_KEY_MEMORY;
use copartition_analysis::records::{Batch, RecordFilter};
use copartition_analysis::{KeyDisplay, ObservedTopic, SimulatedAssigner, SpreadCounter};
use copartition_input::{InputFormat, KeyField, ReadOptions, open};

use crate::common::ChunkedReader;

/// A record's key, partition, weight and line number.
type Row = (Option<Vec<u8>>, Option<u32>, u64, u64);

fn read(format: InputFormat, input: &[u8], options: &ReadOptions) -> Result<Vec<Row>, String> {
    read_in_chunks(format, input, options, usize::MAX)
}

/// Reads all records of an input that arrives `chunk_size` bytes at a time.
fn read_in_chunks(
    format: InputFormat,
    input: &[u8],
    options: &ReadOptions,
    chunk_size: usize,
) -> Result<Vec<Row>, String> {
    let input = ChunkedReader::new(input, chunk_size);
    let mut source =
        open(format, "in", Box::new(input), options).map_err(|error| error.to_string())?;
    let mut batch = Batch::new();
    let mut rows = Vec::new();
    while source.read(&mut batch).map_err(|error| error.to_string())? {
        rows.extend(batch.records().map(|record| {
            (record.key.map(<[u8]>::to_vec), record.partition, record.weight, record.line)
        }));
    }
    Ok(rows)
}

fn read_keys(
    format: InputFormat,
    input: &[u8],
    options: &ReadOptions,
) -> Result<Vec<Option<Vec<u8>>>, String> {
    Ok(read(format, input, options)?.into_iter().map(|row| row.0).collect())
}

/// Converts keys to the result type of [`read_keys`].
fn non_null(keys: &[&[u8]]) -> Vec<Option<Vec<u8>>> {
    keys.iter().map(|key| Some(key.to_vec())).collect()
}

/// Returns options that name the fields of the key, the partition and the weight.
fn with_fields(key: &str, partition: Option<&str>, weight: Option<&str>) -> ReadOptions {
    ReadOptions {
        key_field: Some(key.into()),
        partition_field: partition.map(Into::into),
        weight_field: weight.map(Into::into),
        ..ReadOptions::default()
    }
}

#[test]
fn a_blank_line_is_an_empty_key_and_the_last_line_needs_no_line_ending() {
    let options = ReadOptions::default();
    assert_eq!(
        read_keys(InputFormat::Lines, b"a\n\nb", &options),
        Ok(non_null(&[b"a", b"", b"b"]))
    );
    assert_eq!(
        read_keys(InputFormat::Lines, b"a\n\nb\n", &options),
        Ok(non_null(&[b"a", b"", b"b"]))
    );
    assert_eq!(read_keys(InputFormat::Lines, b"\n", &options), Ok(non_null(&[b""])));
    assert_eq!(read_keys(InputFormat::Lines, b"", &options), Ok(non_null(&[])));
}

#[test]
fn exact_keys_that_are_not_utf_8_keep_their_bytes() {
    let options = ReadOptions { exact_bytes: true, ..ReadOptions::default() };
    let keys = read_keys(InputFormat::Lines, b"\xff\0\n\xff\xfe\0\n\xc3\n", &options);
    assert_eq!(keys, Ok(non_null(&[b"\xff\0", b"\xff\xfe\0", b"\xc3"])));
}

#[test]
fn byte_order_marks_and_carriage_returns_are_removed_unless_exact_bytes_is_set() {
    let input = b"\xef\xbb\xbfa\r\n\xef\xbb\xbfb\r\nc\rd\n";
    let text = read_keys(InputFormat::Lines, input, &ReadOptions::default());
    assert_eq!(text, Ok(non_null(&[b"a", b"b", b"c\rd"])));
    let exact = read_keys(
        InputFormat::Lines,
        input,
        &ReadOptions { exact_bytes: true, ..ReadOptions::default() },
    );
    assert_eq!(exact, Ok(non_null(&[b"\xef\xbb\xbfa\r", b"\xef\xbb\xbfb\r", b"c\rd"])));
    assert_eq!(
        read_keys(InputFormat::Lines, b"a\rb\r", &ReadOptions::default()),
        Ok(non_null(&[b"a", b"b"]))
    );
}

#[test]
fn spaces_and_blank_lines_at_the_end_are_kept_with_a_warning()
-> Result<(), Box<dyn std::error::Error>> {
    let input = Box::new(&b"a \r\n\r\nb\r\n\r\n\r\n"[..]);
    let mut source = open(InputFormat::Lines, "in", input, &ReadOptions::default())?;
    let mut batch = Batch::new();
    assert!(source.read(&mut batch)?);
    let keys: Vec<_> = batch.records().filter_map(|record| record.key).collect();
    assert_eq!(keys, [b"a ".as_slice(), b"", b"b", b"", b""]);
    assert_eq!(
        source.info().warnings,
        [
            "in: keys with leading or trailing spaces (hashed as part of the key): 1",
            "in: trailing blank lines (read as empty keys): 2"
        ]
    );
    Ok(())
}

#[test]
fn every_chunk_size_gives_the_same_records() -> Result<(), String> {
    let lines = b"user-1\n\nuser-2\r\n\xc3\xa9\nlast";
    let csv = b"\xef\xbb\xbfkey,weight\r\nuser-1,1\n\r\n,2\n\"a,\"\"\r\nb\",3\r\n\"c\",4";
    let ndjson = b"\xef\xbb\xbf{\"key\":\"user-1\"}\n\n{\"key\":null}\r\n{\"key\":\"\\u00e9\"}";
    let inputs: [(InputFormat, &[u8], ReadOptions); 3] = [
        (InputFormat::Lines, lines, ReadOptions::default()),
        (InputFormat::Csv, csv, with_fields("key", None, Some("weight"))),
        (InputFormat::Ndjson, ndjson, with_fields("key", None, None)),
    ];
    let mut compared = 0;
    for (format, input, options) in &inputs {
        let expected = read(*format, input, options)?;
        for chunk_size in 1..=input.len() {
            assert_eq!(
                read_in_chunks(*format, input, options, chunk_size)?,
                expected,
                "{format:?} by {chunk_size}"
            );
            compared += 1;
        }
    }
    assert_eq!(compared, lines.len() + csv.len() + ndjson.len());
    Ok(())
}

#[test]
fn a_line_longer_than_the_read_buffer_is_one_key() -> Result<(), String> {
    let long = vec![b'x'; 1_000_000];
    let input = [b"a\n".as_slice(), &long, b"\nb\n"].concat();
    let result = read_keys(InputFormat::Lines, &input, &ReadOptions::default())?;
    assert_eq!(result, non_null(&[b"a", &long, b"b"]));
    Ok(())
}

#[test]
fn a_line_above_the_size_limit_is_rejected_even_if_it_is_terminated()
-> Result<(), Box<dyn std::error::Error>> {
    let long = io::repeat(b'x').take(65 << 20);
    let input = Box::new(b"a\n".chain(long).chain(&b"\n"[..]));
    let mut source = open(InputFormat::Lines, "in", input, &ReadOptions::default())?;
    assert!(source.read(&mut Batch::new())?);
    let error = source.read(&mut Batch::new()).map_err(|error| error.to_string());
    assert_eq!(error, Err("in:2: the line exceeds the size limit of 67108864 bytes".into()));
    Ok(())
}

#[test]
fn line_numbers_stay_correct_across_many_batches() -> Result<(), String> {
    let input: String = (1..=200_000).map(|line| format!("key-{line}\n")).collect();
    let rows = read(InputFormat::Lines, input.as_bytes(), &ReadOptions::default())?;
    assert_eq!(rows.len(), 200_000);
    for (row, line) in rows.iter().zip(1_u64..) {
        assert_eq!(row, &(Some(format!("key-{line}").into_bytes()), None, 1, line));
    }
    Ok(())
}

#[test]
fn csv_reads_the_named_columns_as_bytes() {
    let input = b"n,key,p\r\n3,\xff,1\r\n4,,\r\n\r\n5,\"a\nb\",0\r\n6,z,2\r\n";
    assert_eq!(
        read(
            InputFormat::Csv,
            input,
            &ReadOptions { exact_bytes: true, ..with_fields("key", Some("p"), Some("n")) }
        ),
        Ok(vec![
            (Some(b"\xff".to_vec()), Some(1), 3, 2),
            (Some(vec![]), None, 4, 3),
            (Some(b"a\nb".to_vec()), Some(0), 5, 5),
            (Some(b"z".to_vec()), Some(2), 6, 7),
        ])
    );
}

#[test]
fn an_empty_input_has_no_records() {
    for format in InputFormat::ALL {
        let options = match format {
            InputFormat::Csv | InputFormat::Tsv | InputFormat::Ndjson => {
                with_fields("key", None, Some("n"))
            }
            InputFormat::Parquet => continue,
            _ => ReadOptions::default(),
        };
        assert_eq!(read(format, b"", &options), Ok(vec![]), "{format:?}");
    }
}

#[test]
fn json_null_is_a_null_key_and_empty_text_is_a_key() {
    let input = br#"{"key":null}
{"other":1}
{"key":""}
{"key":"caf\u00e9"}
"#;
    assert_eq!(
        read_keys(InputFormat::Ndjson, input, &with_fields("key", None, None)),
        Ok(vec![None, None, Some(vec![]), Some("café".into())])
    );
}

#[test]
fn a_dotted_json_path_matches_nested_objects_and_names_with_dots() {
    let input = br#"{"m":{"key":"a","p":{"n":3}},"w":7,"x":[{"key":"no"}]}
{"m.key":"b","m":5,"w":1}
{"m":{"p.n":4},"w":2}
"#;
    assert_eq!(
        read(InputFormat::Ndjson, input, &with_fields("m.key", Some("m.p.n"), Some("w"))),
        Ok(vec![
            (Some(b"a".to_vec()), Some(3), 7, 1),
            (Some(b"b".to_vec()), None, 1, 2),
            (None, Some(4), 2, 3),
        ])
    );
}

#[test]
fn a_kcat_envelope_gives_its_own_key_and_not_the_payloads() {
    let input = br#"{"topic":"t","partition":5,"offset":0,"tstype":"create","ts":1,"broker":1,"headers":["a","b"],"key":"user-3","payload":"{\"key\":\"no\"}"}"#;
    assert_eq!(
        read(InputFormat::Ndjson, input, &with_fields("key", Some("partition"), None)),
        Ok(vec![(Some(b"user-3".to_vec()), Some(5), 1, 1)])
    );
}

#[test]
fn the_null_token_is_a_null_key_in_every_format() {
    let with_null_token =
        |options: ReadOptions| ReadOptions { null_token: Some(b"NULL".to_vec()), ..options };
    let expected = Ok(vec![None, Some(b"a".to_vec())]);
    assert_eq!(
        read_keys(InputFormat::Lines, b"NULL\na\n", &with_null_token(ReadOptions::default())),
        expected
    );
    let options = with_null_token(with_fields("k", None, None));
    assert_eq!(read_keys(InputFormat::Csv, b"k\nNULL\na\n", &options), expected);
    assert_eq!(
        read_keys(InputFormat::Ndjson, b"{\"k\":\"NULL\"}\n{\"k\":\"a\"}\n", &options),
        expected
    );
}

#[test]
fn a_json_number_or_boolean_is_serialized_by_the_key_format() {
    let long = ReadOptions { key_format: KeyFormat::Long, ..with_fields("key", None, None) };
    assert_eq!(
        read_keys(
            InputFormat::Ndjson,
            b"{\"key\":42}\n{\"key\":\"-1\"}\n{\"key\":-9223372036854775808}",
            &long
        ),
        Ok(non_null(&[&42_i64.to_be_bytes(), &(-1_i64).to_be_bytes(), &i64::MIN.to_be_bytes()]))
    );
    let int = ReadOptions { key_format: KeyFormat::Int, ..with_fields("key", None, None) };
    assert_eq!(
        read_keys(InputFormat::Ndjson, b"{\"key\":2147483648}", &int),
        Err("in:1: key must be a 32-bit integer for key format int, got \"2147483648\"".into())
    );
    let read_value = |key_format, value: &str| {
        let options = ReadOptions { key_format, ..with_fields("key", None, None) };
        read_keys(InputFormat::Ndjson, format!("{{\"key\":{value}}}").as_bytes(), &options)
    };
    for (format, value, bytes) in [
        (KeyFormat::Utf8, "-42", &b"-42"[..]),
        (KeyFormat::Short, "-1", &[0xff, 0xff]),
        (KeyFormat::Double, "-1.7976931348623157e308", &f64::MIN.to_be_bytes()),
        // A less exact parser would return the adjacent double.
        (
            KeyFormat::Double,
            "2.638344616030823e-256",
            &2.638_344_616_030_823e-256_f64.to_be_bytes(),
        ),
        (KeyFormat::Float, "1.5", &1.5_f32.to_be_bytes()),
        (KeyFormat::KafkajsNumber, "1e3", b"1000"),
        (KeyFormat::KafkajsNumber, "1.0", b"1"),
        (KeyFormat::Boolean, "true", &[1]),
    ] {
        assert_eq!(read_value(format, value), Ok(non_null(&[bytes])), "{value}");
    }
    for (format, value) in [
        (KeyFormat::Short, "1.5"),
        (KeyFormat::Double, "true"),
        (KeyFormat::Boolean, "1"),
        (KeyFormat::Utf8, "1.5"),
        (KeyFormat::JsonString, "1"),
        (KeyFormat::UuidBytes, "1"),
    ] {
        assert!(read_value(format, value).is_err(), "{value}");
    }
}

#[test]
fn the_error_for_an_invalid_record_has_its_line_and_value() {
    let ndjson = |input: &str| (InputFormat::Ndjson, input.to_string());
    let csv = |input: &str| (InputFormat::Csv, format!("k,p,w\na,0,1\n{input}"));
    let key_requirement = "key must be text, or match --key-format: an integer for utf8, int \
        or long, a floating-point number for double, true or false for boolean";
    let line_requirement = "invalid JSON: expected an object, got";
    let duplicate_error = "in:1: the record has the field F twice";
    let cases = [
        (ndjson(r#"{"k":4.5,"w":1}"#), format!("in:1: {key_requirement}, got 4.5")),
        (ndjson(r#"{"k":true,"w":1}"#), format!("in:1: {key_requirement}, got true")),
        (
            ndjson("{\"k\":\"a\",\"w\":1}\n{\"k\":\"a\""),
            "in:2: invalid JSON: unexpected end of input".into(),
        ),
        (ndjson(r#"[{"k":"a","w":1}"#), "in:1: invalid JSON: unexpected end of input".into()),
        (ndjson(r#"{"k":"a","w":1} x"#), format!("in:1: {line_requirement} \"x\"")),
        (ndjson("7"), format!("in:1: {line_requirement} \"7\"")),
        (ndjson("[1]"), format!("in:1: {line_requirement} \"1]\"")),
        (
            ndjson("{\n\"k\": \"a\"\n\"w\": 1}"),
            r#"in:3: invalid JSON: expected a comma or a closing bracket, got "\"w\": 1}""#.into(),
        ),
        (
            ndjson(r#"{"k":"a"}"#),
            "in:1: weight in field w must be an integer from 0 to 18446744073709551615, \
             got no such field"
                .into(),
        ),
        (
            ndjson(r#"{"k":"a","w":-1}"#),
            "in:1: weight in field w must be an integer from 0 to 18446744073709551615, got -1"
                .into(),
        ),
        (
            ndjson(r#"{"k":"a","w":1,"p":"0.5"}"#),
            "in:1: partition in field p must be an integer of 0 or more, got \"0.5\"".into(),
        ),
        (ndjson(r#"{"k":"a","w":1,"k":"a"}"#), duplicate_error.replace('F', "k")),
        (ndjson(r#"{"k":"a","w":1,"w":1}"#), duplicate_error.replace('F', "w")),
        (csv("b,0\n"), "in:3: line must have 3 fields like the header, got 2".into()),
        (
            csv("b,0,-3\n"),
            "in:3: weight in field w must be an integer from 0 to 18446744073709551615, \
             got \"-3\""
                .into(),
        ),
        (
            csv("b,0,\n"),
            "in:3: weight in field w must be an integer from 0 to 18446744073709551615, \
             got \"\""
                .into(),
        ),
        (
            csv("b,0,1.5\n"),
            "in:3: weight in field w must be an integer from 0 to 18446744073709551615, \
             got \"1.5\""
                .into(),
        ),
        (
            csv("b,-1,1\n"),
            "in:3: partition in field p must be an integer of 0 or more, got \"-1\"".into(),
        ),
    ];
    let total = cases.len();
    let mut checked = 0;
    for ((format, input), expected) in cases {
        let actual = read(format, input.as_bytes(), &with_fields("k", Some("p"), Some("w")));
        assert_eq!(actual, Err(expected), "{input}");
        checked += 1;
    }
    assert_eq!(checked, total);
}

#[test]
fn the_error_for_a_missing_or_ambiguous_field_lists_what_the_input_has() {
    let input = b"origin,destination,origin2,twice,twice\n";
    let read_error =
        |format, options: &ReadOptions| read(format, input, options).err().unwrap_or_default();
    assert_eq!(
        read_error(InputFormat::Csv, &with_fields("orign", None, None)),
        "in:1: the header has no column orign; its columns are: origin, destination, origin2, \
         twice, twice"
    );
    assert_eq!(
        read_error(InputFormat::Csv, &with_fields("twice", None, None)),
        "in:1: the header has more than one column twice; its columns are: origin, destination, \
         origin2, twice, twice"
    );
    assert_eq!(
        read_error(InputFormat::Csv, &ReadOptions::default()),
        "in: cannot find the key field: name it with --key-field NAME, and the partition field \
         (if any) with --partition-field NAME; the fields are: origin, destination, origin2, \
         twice, twice"
    );
    assert_eq!(
        read_error(InputFormat::Lines, &with_fields("k", None, None)),
        "in: input format lines has no field k; use an input format with named fields: csv, tsv, \
         ndjson or parquet"
    );
}

#[test]
fn a_json_field_that_no_record_has_causes_a_warning() -> Result<(), Box<dyn std::error::Error>> {
    let input = Box::new(&b"{\"key\":\"a\"}\n"[..]);
    let mut source = open(InputFormat::Ndjson, "in", input, &with_fields("kee", None, None))?;
    while source.read(&mut Batch::new())? {}
    assert_eq!(source.info().warnings, ["in: no record has a field kee"]);
    Ok(())
}

#[test]
fn csv_quoting_follows_rfc_4180() {
    let read = |input: &str| {
        let rows = read(InputFormat::Csv, input.as_bytes(), &with_fields("k", None, None))?;
        Ok(rows.into_iter().map(|(key, _, _, line)| (key, line)).collect::<Vec<_>>())
    };
    let row = |key: &str, line| (Some(key.as_bytes().to_vec()), line);
    let cases = [
        ("k\n\"\"\n", Ok(vec![row("", 2)])),
        ("k\n\"a\"\"b\"", Ok(vec![row("a\"b", 2)])),
        ("k\r\n\"a\r\n\rb\"\r\nc\n", Ok(vec![row("a\r\n\rb", 2), row("c", 4)])),
        ("n,k\n\"\",\"\"\"\"\n\n\n,", Ok(vec![row("\"", 2)])),
        ("k\na\n\"b\nc\n", Err("in:3: a quoted field has no closing quote")),
        ("k\n\"b\"\"", Err("in:2: a quoted field has no closing quote")),
        (
            "k\n\"a\nb\"c\n",
            Err("in:2: a quoted field must be followed by a comma or a line break, got 'c'"),
        ),
        (
            "k\n\"a\" \n",
            Err("in:2: a quoted field must be followed by a comma or a line break, got ' '"),
        ),
        ("k\na\"b\n", Ok(vec![row("a\"b", 2)])),
        (
            "k\na\rb\n",
            Err("in:2: a carriage return outside quotes must be followed by a line feed, got 'b'"),
        ),
        ("k\na\n\"b\"\r", Ok(vec![row("a", 2), row("b", 3)])),
        ("k\r\r\na\r\r\n", Ok(vec![row("a", 2)])),
    ];
    let mut checked = 0;
    for (input, expected) in cases {
        assert_eq!(read(input), expected.map_err(String::from), "{input:?}");
        checked += 1;
    }
    assert_eq!(checked, 12);
}

/// A stream of `x` bytes that never ends.
struct EndlessReader;

impl Read for EndlessReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        buffer.fill(b'x');
        Ok(buffer.len())
    }
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn an_endless_csv_row_is_rejected_before_it_exhausts_memory() {
    let mut checked = 0;
    for (start, subject) in [("k\n\"", "quoted field"), ("k\n", "row")] {
        let input = Box::new(start.as_bytes().chain(EndlessReader));
        let mut error = String::new();
        if let Ok(mut source) = open(InputFormat::Csv, "in", input, &with_fields("k", None, None))
            && let Err(read_error) = source.read(&mut Batch::new())
        {
            error = read_error.to_string();
        }
        assert_eq!(error, format!("in:2: the {subject} exceeds the size limit of 67108864 bytes"));
        checked += 1;
    }
    assert_eq!(checked, 2);
}

#[test]
fn a_byte_order_mark_is_removed_from_csv_and_json() {
    let options = with_fields("k", None, None);
    assert_eq!(read_keys(InputFormat::Csv, b"\xef\xbb\xbfk\na\n", &options), Ok(non_null(&[b"a"])));
    let quoted = b"\xef\xbb\xbf\"k\"\na\n";
    assert_eq!(read_keys(InputFormat::Csv, quoted, &options), Ok(non_null(&[b"a"])));
    let json = b"\xef\xbb\xbf{\"k\":\"a\"}\n";
    assert_eq!(read_keys(InputFormat::Ndjson, json, &options), Ok(non_null(&[b"a"])));
}

#[test]
fn utf_16_is_read_if_it_has_a_byte_order_mark() {
    let options = with_fields("k", None, None);
    for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let input: Vec<u8> = "\u{feff}k\r\né😀\r\n".encode_utf16().flat_map(to_bytes).collect();
        for chunk_size in [1, 3, usize::MAX] {
            let read = read_in_chunks(InputFormat::Csv, &input, &options, chunk_size);
            assert_eq!(read, Ok(vec![(Some("é😀".into()), None, 1, 2)]));
        }
    }
}

#[test]
fn utf_16_that_is_cut_or_damaged_is_an_error() {
    let read = |input: &[u8]| read_keys(InputFormat::Lines, input, &ReadOptions::default());
    assert_eq!(read(b"\xff\xfe"), Ok(Vec::new()));
    for cut in [&b"\xff\xfek\0\n"[..], b"\xff\xfek\0\x3d\xd8"] {
        assert_eq!(read(cut), Err("in: the UTF-16 text is truncated".into()));
    }
    let damaged = read(b"\xff\xfek\0\n\0\x3d\xd8\n\0");
    assert!(damaged.is_err_and(|error| error.starts_with("in:2: the UTF-16 text is damaged")));
}

#[test]
fn a_key_that_is_not_utf_8_text_is_refused_on_any_line_unless_its_bytes_are_exact() {
    let joined = KeyField::Joined(vec!["k".into(), "k".into()], ":".into());
    let inputs = [
        (InputFormat::Lines, None, "a\n", "", "\n"),
        (InputFormat::Csv, Some("k".into()), "k\n", "", "\n"),
        (InputFormat::Csv, Some(joined), "k\n", "", "\n"),
        (InputFormat::Ndjson, Some("k".into()), "{\"k\":\"a\"}\n", "{\"k\":\"", "\"}\n"),
    ];
    for (format, key_field, first_line, before, after) in inputs {
        for (key, line) in [(&b"K\xf6ln"[..], 2), (b"K\xf6ln", 50_000), (b"a\0b", 50_000)] {
            // JSON cannot have a NUL that is not escaped.
            if format == InputFormat::Ndjson && key.contains(&0) {
                continue;
            }
            let text = format!(
                "{first_line}{}{before}",
                format!("{before}user-1{after}").repeat(line - 2)
            );
            let input = [text.as_bytes(), key, after.as_bytes()].concat();
            let options = ReadOptions { key_field: key_field.clone(), ..ReadOptions::default() };
            let error = read_keys(format, &input, &options).err().unwrap_or_default();
            assert!(error.starts_with(&format!("in:{line}: the key ")), "{error}");
            assert!(error.contains("save the file as UTF-8"), "{error}");

            let exact = read_keys(format, &input, &ReadOptions { exact_bytes: true, ..options });
            let last_key = exact.ok().and_then(|mut keys| keys.pop().flatten());
            assert!(last_key.is_some_and(|last| last.ends_with(key)), "{format:?}");
        }
    }
}

#[test]
fn a_duplicate_of_a_requested_json_field_is_an_error_at_any_depth() {
    let duplicate_error = Err("in:1: the record has the field a.b twice".into());
    let options = with_fields("a.b", None, None);
    let mut checked = 0;
    for input in [
        r#"{"a":{"b":"x"},"a":5}"#,
        r#"{"a":5,"a":{"b":"x"}}"#,
        r#"{"a":{"b":"x"},"a":{"c":"y"}}"#,
        r#"{"a":{"b":"x","b":"x"}}"#,
        r#"{"a":{"b":"x"},"a.b":"x"}"#,
        r#"{"a.b":"x","a":{"b":"x"}}"#,
        r#"{"a.b":null,"a.b":"x"}"#,
    ] {
        assert_eq!(
            read_keys(InputFormat::Ndjson, input.as_bytes(), &options),
            duplicate_error,
            "{input}"
        );
        checked += 1;
    }
    assert_eq!(checked, 7);
    let unrelated_duplicates = br#"{"c":1,"c":2,"a":{"d":1,"d":2,"b":"x"},"b":1,"b":2,"a.b.c":1}"#;
    assert_eq!(
        read_keys(InputFormat::Ndjson, unrelated_duplicates, &options),
        Ok(non_null(&[b"x"]))
    );
    let deep_key = with_fields("a.b.c", None, None);
    let deep = br#"{"a":{"b.c":"x"},"a.b":{"d":2}}"#;
    assert_eq!(read_keys(InputFormat::Ndjson, deep, &deep_key), Ok(non_null(&[b"x"])));
}

#[test]
fn an_integer_with_a_plus_sign_is_rejected() {
    let csv = with_fields("k", Some("p"), Some("w"));
    let mut rejected = 0;
    for row in ["a,+1,1", "a,1,+1"] {
        let input = format!("k,p,w\n{row}\n");
        rejected += u32::from(read(InputFormat::Csv, input.as_bytes(), &csv).is_err());
    }
    for format in [KeyFormat::Int, KeyFormat::Long] {
        let options = ReadOptions { key_format: format, ..ReadOptions::default() };
        rejected += u32::from(read(InputFormat::Lines, b"+5\n", &options).is_err());
    }
    assert_eq!(rejected, 4);
}

#[test]
fn a_key_sample_selects_the_same_keys_from_every_input() -> Result<(), Box<dyn std::error::Error>> {
    let partition_count = PartitionCount::try_from(12)?;
    let options = ReadOptions {
        key_field: Some("k".into()),
        partition_field: Some("p".into()),
        null_token: Some(b"NO KEY".to_vec()),
        ..ReadOptions::default()
    };
    let observed =
        |keys: std::ops::Range<u32>| -> Result<ObservedTopic, Box<dyn std::error::Error>> {
            let rows: String =
                keys.map(|key| format!("user-{},{}\n", key % 9000, key % 12)).collect();
            let input = Box::new(io::Cursor::new(format!("k,p\n{rows}")));
            let mut csv = open(InputFormat::Csv, "in", input, &options)?;
            let mut observed = ObservedTopic::new(partition_count, usize::MAX);
            let sample =
                RecordFilter { key_sample: Some("10%".parse()?), ..RecordFilter::default() };
            sample.apply(csv.as_mut(), |source| observed.read_source(source))?;
            Ok(observed)
        };
    let [first, second] = [observed(0..9000)?, observed(3000..21_000)?];
    assert!(first.is_sampled() && (850..950).contains(&first.key_count()), "{}", first.key_count());
    assert_eq!(first.record_count(), first.key_count() as u64);
    // The second input has each key twice, and the sample keeps both records.
    assert_eq!(second.record_count(), 2 * second.key_count() as u64);
    let sampled_keys = |topic: &ObservedTopic| {
        topic.sorted_keys().iter().map(|(key, _)| key.to_vec()).collect::<Vec<_>>()
    };
    assert_eq!(sampled_keys(&first), sampled_keys(&second));
    Ok(())
}

#[test]
fn a_key_sample_keeps_the_fraction_of_null_keys_and_an_accurate_key_count_estimate()
-> Result<(), Box<dyn std::error::Error>> {
    let rows: String =
        (0..400_000).map(|row| format!("{}\n", if row % 4 == 0 { -1 } else { row })).collect();
    let options = ReadOptions { null_token: Some(b"-1".to_vec()), ..ReadOptions::default() };
    let mut lines = open(InputFormat::Lines, "in", Box::new(io::Cursor::new(rows)), &options)?;
    let java = copartition::resolve("java")?;
    // The limit for exact counting is so low that the number of distinct keys is estimated.
    let mut spread =
        SpreadCounter::new(&java, PartitionCount::try_from(12)?, SimulatedAssigner::Apart, 0)?
            .with_limits(1000, DEFAULT_KEY_MEMORY);
    let sample = RecordFilter { key_sample: Some("10%".parse()?), ..RecordFilter::default() };
    sample.apply(lines.as_mut(), |source| spread.read_source(source))?;
    let result = spread.to_result(0, &KeyDisplay::default());
    assert!((9_700..10_300).contains(&result.totals.null_key_records), "{result:?}");
    assert!(!result.keys.keys_exact);
    let keyed = result.totals.records - result.totals.null_key_records;
    assert!((29_500..30_500).contains(&keyed), "{keyed}");
    assert!(
        (keyed as f64 / result.keys.keys as f64 - 1.0).abs() < 0.03,
        "{} of {keyed}",
        result.keys.keys
    );
    Ok(())
}
