//! Tests `key::candidates`, which lists every way in which a key's bytes could have been
//! serialized. For example, the bytes `42` could be a string or a 16-bit integer.

use copartition::key::{self, Candidate, KeyFormat};

/// Returns the text of each candidate for `key`, in order.
fn candidate_texts(key: &[u8]) -> Vec<String> {
    key::candidates(key).iter().map(Candidate::to_string).collect()
}

#[test]
fn a_serialized_value_is_among_the_candidates_of_its_bytes() {
    let uuid = [0x12, 0x3e, 0x45, 0x67, 0xe8, 0x9b, 0x12, 0xd3, 0xa4, 0x56, 0, 1, 2, 3, 4, 5];
    // A plausible window start: November 2023, in milliseconds since 1970.
    let start = 1_700_000_000_000;
    let cases: [(Vec<u8>, Candidate<'_>); 15] = [
        (key::string("né".encode_utf16()), Candidate::Utf8("né")),
        (key::json_string("a\"\\\n😀").into_bytes(), Candidate::Json("a\"\\\n😀".into())),
        (br#""\ud83d\ude00\u0041""#.to_vec(), Candidate::Json("😀A".into())),
        (key::uuid(uuid).to_vec(), Candidate::Uuid(uuid)),
        (uuid.to_vec(), Candidate::UuidBytes(uuid)),
        (key::boolean(true).to_vec(), Candidate::Boolean(true)),
        (key::short(-2).to_vec(), Candidate::Short(-2)),
        (key::int(42).to_vec(), Candidate::Int(42)),
        (key::float(1.5).to_vec(), Candidate::Float(1.5)),
        (key::long(i64::MIN).to_vec(), Candidate::Long(i64::MIN)),
        (key::double(-0.5).to_vec(), Candidate::Double(-0.5)),
        (
            key::schema_id_prefix(7, b"ab"),
            Candidate::SchemaIdPrefix { schema_id: 7, payload: b"ab" },
        ),
        (
            key::schema_id_prefix_protobuf(7, &[300, 1], b"ab"),
            Candidate::SchemaIdPrefixProtobuf {
                schema_id: 7,
                message_indexes: vec![300, 1],
                payload: b"ab",
            },
        ),
        (key::time_windowed(b"ab", start), Candidate::TimeWindowed { inner: b"ab", start }),
        (
            key::session_windowed(b"ab", start, start + 9),
            Candidate::SessionWindowed { inner: b"ab", start, end: start + 9 },
        ),
    ];
    for (bytes, expected) in cases {
        let candidates = key::candidates(&bytes);
        assert!(candidates.contains(&expected), "{expected} is not in {candidates:?}");
    }
}

#[test]
fn ambiguous_bytes_have_exactly_the_expected_candidates() {
    // Each case is a key and the texts of all its candidates. A key of 2, 4 or 8 bytes is also a
    // big-endian number: the text `42` is the bytes 0x34 0x32, and 0x3432 is 13362.
    let cases: [(&[u8], &[&str]); 16] = [
        (b"", &["utf8 "]),
        (b"user-1", &["utf8 user-1"]),
        (b"42", &["utf8 42", "short 13362"]),
        (b"\"a\"", &["utf8 \"a\"", "json-string \"a\""]),
        // Invalid JSON strings: a quote inside, an unknown escape, half a surrogate pair.
        (b"\"a\"b\"", &["utf8 \"a\"b\""]),
        (b"\"\\x\"", &["utf8 \"\\x\"", "int 576485410", "float"]),
        (b"\"\\ud83dA\"", &["utf8 \"\\ud83dA\""]),
        (b"\"\\u+041\"", &["utf8 \"\\u+041\"", "long 2475982723499700514", "double"]),
        // A single control byte is not text, and is a boolean only if it is 0 or 1.
        (&[0], &["boolean false"]),
        (&[2], &[]),
        (&[0, 0, 0, 42], &["int 42", "float"]),
        // A long below 2^56 starts with a zero byte, like a schema ID prefix. The zero after the
        // prefix can also be read as the message indexes [0].
        (
            &[0, 0, 0, 0, 0, 0, 0, 42],
            &[
                "long 42",
                "double",
                "schema-id-prefix id 0, 3 bytes",
                "schema-id-prefix-protobuf id 0, message indexes [0], 2 bytes",
            ],
        ),
        // A window that starts before 1970 or after 2248 is not a candidate. After the inner key
        // `a`, these keys have a negative start, and the start 2^43, which is the first one too
        // late.
        (&[b'a', 0xff, 0, 0, 0, 0, 0, 0, 0], &[]),
        (&[b'a', 0, 0, 8, 0, 0, 0, 0, 0], &[]),
        // A session that ends before its start is read as a time window, whose inner key has eight
        // more bytes.
        (b"a\0\0\0\0\0\0\0\x01\0\0\0\0\0\0\0\x02", &["time-windowed start 2, 9 bytes"]),
        // An upper-case UUID is only text, because no serializer writes upper case.
        (b"123E4567-E89B-12D3-A456-426614174000", &["utf8 123E4567-E89B-12D3-A456-426614174000"]),
    ];
    for (bytes, expected) in cases {
        let mut expected: Vec<String> = expected.iter().map(|&text| text.to_owned()).collect();
        let mut actual = candidate_texts(bytes);
        // Compare only the form of a floating-point candidate, because its digits depend on the
        // formatter.
        for text in actual.iter_mut().chain(&mut expected) {
            for form in ["float", "double"] {
                if text.starts_with(form) {
                    form.clone_into(text);
                }
            }
        }
        assert_eq!(actual, expected, "{bytes:?}");
    }
}

#[test]
fn incomplete_or_invalid_message_indexes_are_not_read() {
    // The prefix is a zero byte and the schema ID 7 in four bytes.
    let with_schema_id = |suffix: &[u8]| [&[0, 0, 0, 0, 7], suffix].concat();
    // The bytes after the schema ID, and the expected number of schema ID candidates. The plain
    // prefix always counts, so 2 means that message indexes were read too.
    let cases: [(&[u8], usize); 9] = [
        (b"", 1),
        (b"\x00", 2),
        // Two indexes are announced, but there is only one.
        (b"\x04\x02", 1),
        // An odd zig-zag number is negative. As a plain varint it is an index.
        (b"\x01\x02", 2),
        (b"\x03\x01", 1),
        // Serializers write the indexes [0] as the single byte 0, never in these longer forms.
        (b"\x02\x00", 1),
        (b"\x01\x00", 1),
        // A varint without an end, and one that exceeds 32 bits.
        (b"\xff\xff", 1),
        (b"\xff\xff\xff\xff\x7f\x00", 1),
    ];
    for (suffix, expected) in cases {
        let key = with_schema_id(suffix);
        let schema_id_candidates = key::candidates(&key)
            .iter()
            .filter(|candidate| candidate.form().starts_with("schema-id"))
            .count();
        assert_eq!(schema_id_candidates, expected, "{suffix:?}");
    }
}

#[test]
fn a_candidate_form_has_the_name_of_its_key_format() {
    let keys: [&[u8]; 6] =
        [b"\"a\"", &[1], &[0; 2], &[0; 4], &[0; 8], b"123e4567-e89b-12d3-a456-426614174000"];
    let mut checked_count = 0;
    for candidate in keys.iter().flat_map(|key| key::candidates(key)) {
        if !candidate.form().starts_with("schema-id") {
            assert!(KeyFormat::named(candidate.form()).is_some(), "{candidate}");
            checked_count += 1;
        }
    }
    // In the order of `keys`: utf8 and json; boolean; short; int and float; long and double; utf8
    // and uuid.
    assert_eq!(checked_count, 10);
}
