//! Tests small variations in how one id is written.
//!
//! Letter case and leading zeros may be intentional, so they are only mentioned. Another byte
//! order, padding or a trailing NUL byte is a fault.

use copartition_analysis::CoPartitioned;
use copartition_analysis::report::Severity;

use super::{TestResult, ToReport, decode_hex, html_text, java_topic};

#[test]
fn letter_case_and_leading_zeros_are_notices_in_every_question() -> TestResult {
    type Spelling = fn(u32) -> String;

    // Each case has the usual spelling, a rare spelling, and the encoding that must be reported.
    let cases: [(Spelling, Spelling, &str); 3] = [
        (|id| format!("eva{id}@example.org"), |id| format!("Eva{id}@Example.Org"), "capitals"),
        (|id| format!("SKU-{id}X"), |id| format!("sku-{id}x"), "capitals"),
        (|id| format!("{id:012}"), |id| id.to_string(), "leading-zeros"),
    ];
    for (usual, other, encoding) in cases {
        let usual = || (0..200).map(usual).map(Vec::from);
        let both = java_topic(usual().chain((0..9).map(other).map(Vec::from)))?;
        let (split, identified, verified) = (both.split_keys()?, both.identify()?, both.verify()?);
        for (found, report) in [
            (&split.totals.ids_in_two_spellings, split.report()),
            (&identified.ids_in_two_spellings, identified.report()),
            (&verified.ids_in_two_spellings, verified.report()),
        ] {
            let found: Vec<_> = found
                .iter()
                .map(|duplicates| (duplicates.encoding.name(), duplicates.ids))
                .collect();
            assert_eq!(found, [(encoding, 9)]);
            assert_eq!(report.severity(), Severity::Ok);
            assert!(html_text(&report).contains("9 ids occur"), "{encoding}");
        }

        let compared = java_topic(usual())?.compare(&both)?;
        assert_eq!(compared.copartitioned, CoPartitioned::Yes);
        assert!(
            compared.not_checked.iter().any(|note| note.contains("9 keys have the same value"))
        );
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn five_trimmed_keys_among_very_many_are_all_found() -> TestResult {
    let padded = (0..60_000).map(|id| format!("{id:<8}").into());
    let both = java_topic(padded.chain((0..5).map(|id| id.to_string().into())))?;
    let found = both.split_keys()?.totals.ids_in_two_forms;
    assert_eq!(
        found.iter().map(|duplicates| (duplicates.ids, duplicates.estimated)).collect::<Vec<_>>(),
        [(5, false)]
    );
    Ok(())
}

#[test]
fn ids_in_base62_get_no_notice() -> TestResult {
    let digits = || (b'0'..=b'9').chain(b'A'..=b'Z').chain(b'a'..=b'z');
    for prefix in ["", "x7", "id-"] {
        let keys = digits().flat_map(|first| {
            digits().map(move |second| [prefix.as_bytes(), &[first, second]].concat())
        });
        assert_eq!(java_topic(keys)?.split_keys()?.totals.ids_in_two_spellings, [], "{prefix}");
    }
    Ok(())
}

#[test]
fn a_dotnet_guid_is_a_duplicate_of_its_uuid() -> TestResult {
    // The example in the documentation of `Guid.ToByteArray`.
    let keys = ["35918bc9196d40ea9779889d79b753f0", "c98b91356d19ea409779889d79b753f0"];
    let found = java_topic([decode_hex(keys[0])?, decode_hex(keys[1])?])?
        .split_keys()?
        .totals
        .ids_in_two_forms;
    let forms =
        found.iter().flat_map(|duplicates| &duplicates.forms).map(|form| form.encoding.name());
    assert_eq!(forms.collect::<Vec<_>>(), ["uuid-bytes", "uuid-bytes-le"]);
    Ok(())
}

#[test]
fn guids_that_are_valid_in_both_byte_orders_count_once_and_in_the_right_form() -> TestResult {
    let mut rng = fastrand::Rng::with_seed(2);
    let uuids: Vec<Vec<u8>> = (0..2_000)
        .map(|_| {
            // Set the version and variant bits of a version 4 UUID.
            (rng.u128(..) & !(0xf << 76 | 3 << 62) | 4 << 76 | 2 << 62).to_be_bytes().into()
        })
        .collect();
    // .NET writes the first three groups in little-endian order. Some of the results are valid
    // version 4 UUIDs too.
    let guids = uuids.iter().take(1_000).cloned().map(|mut uuid| {
        for group in [0..4, 4..6, 6..8] {
            uuid.get_mut(group).into_iter().for_each(<[u8]>::reverse);
        }
        uuid
    });
    let healthy = java_topic(uuids.clone())?;
    assert_eq!(healthy.split_keys()?.totals.ids_in_two_forms, []);
    assert_eq!(healthy.compare(&healthy)?.copartitioned, CoPartitioned::Yes);

    let both = java_topic(uuids.iter().cloned().chain(guids))?;
    assert!(
        both.compare(&both)?
            .checks
            .iter()
            .any(|check| check.description.starts_with("1000 keys have"))
    );

    let found = both.split_keys()?.totals.ids_in_two_forms;
    assert_eq!(found.iter().map(|duplicates| duplicates.ids).collect::<Vec<_>>(), [1_000]);

    let [standard, dotnet] =
        found.first().and_then(|duplicates| duplicates.forms.first_chunk()).ok_or("no forms")?;
    assert_eq!(dotnet.encoding.name(), "uuid-bytes-le");
    assert!(standard.last_timestamp < Some(2_000) && dotnet.first_timestamp >= Some(2_000));
    Ok(())
}

/// Serializes an id as a key.
type Serializer = fn(u32) -> Vec<u8>;

#[test]
fn the_keys_of_a_c_producer_are_a_second_form() -> TestResult {
    // Each case has the usual serializer, a C program's, and the encoding that must be reported.
    let cases: [(Serializer, Serializer, &str); 7] = [
        (|id| format!("rider-{id}").into(), |id| format!("rider-{id}\0").into(), "trailing-nul"),
        (|id| id.to_string().into(), |id| format!("{id}\0").into(), "trailing-nul"),
        (|id| format!("r{id}").into(), |id| format!("r{id:\0<15}").into(), "trailing-nul"),
        (|id| format!("r{id}\0").into(), |id| format!("r{id:\0<31}").into(), "trailing-nul"),
        (|id| id.to_be_bytes().into(), |id| id.to_le_bytes().into(), "little-endian"),
        (
            |id| u64::from(id).to_be_bytes().into(),
            |id| u64::from(id).to_le_bytes().into(),
            "little-endian",
        ),
        (
            |id| (u64::from(id) * 99_999_989).to_be_bytes().into(),
            |id| (u64::from(id) * 99_999_989).to_le_bytes().into(),
            "little-endian",
        ),
    ];
    for (usual, c_serializer, encoding) in cases {
        for (c_ids, ids) in [(1..301, 300), (77..78, 1)] {
            let totals = java_topic((1..500).map(usual).chain(c_ids.map(c_serializer)))?
                .split_keys()?
                .totals;
            let found: Vec<_> = totals
                .ids_in_two_forms
                .iter()
                .map(|duplicates| (duplicates.encoding.name(), duplicates.ids))
                .collect();
            assert_eq!((found, totals.passed), (vec![(encoding, ids)], Some(false)));
        }
    }
    Ok(())
}

#[test]
fn a_single_long_written_in_both_byte_orders_is_found() -> TestResult {
    let keys = (1..=750).map(u64::to_le_bytes).chain((750..1_500).map(u64::to_be_bytes));
    let found = java_topic(keys.map(Vec::from))?.split_keys()?.totals.ids_in_two_forms;
    assert_eq!(found.iter().map(|duplicates| duplicates.ids).collect::<Vec<_>>(), [1]);

    let forms =
        found.iter().flat_map(|duplicates| &duplicates.forms).map(|form| form.encoding.name());
    assert_eq!(forms.collect::<Vec<_>>(), ["little-endian", "long"]);
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn ids_of_a_shard_and_a_counter_are_not_taken_for_two_byte_orders() -> TestResult {
    for (shards, counters) in [(0..16, 0..100), (1..17, 1..20), (0..3, 0..5), (1..200, 1..200)] {
        let pairs = Vec::from_iter(
            shards.flat_map(|shard| counters.clone().map(move |counter| (shard, counter))),
        );
        for zeros in [2, 6] {
            let keys = pairs.iter().map(|&(shard, counter): &(u8, u8)| {
                [vec![shard], vec![0; zeros], vec![counter]].concat()
            });
            let found = java_topic(keys)?.split_keys()?.totals.ids_in_two_forms;
            assert!(found.is_empty(), "{counters:?}: {found:?}");
        }
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn sequential_ids_are_not_taken_for_two_byte_orders_or_c_strings() -> TestResult {
    let serializers: [Serializer; 8] = [
        |id| id.to_be_bytes().into(),
        |id| id.to_le_bytes().into(),
        |id| (id * 256).to_be_bytes().into(),
        |id| (id * 1001).to_be_bytes().into(),
        |id| id.wrapping_neg().to_be_bytes().into(),
        |id| (0x0a00_0000 + id).to_be_bytes().into(),
        |id| format!("{id:04}").into(),
        |id| id.to_be_bytes().into_iter().skip_while(|byte| *byte == 0).collect(),
    ];
    for (row, serializer) in serializers.into_iter().enumerate() {
        let found = java_topic((1..70_000).map(serializer))?.split_keys()?.totals.ids_in_two_forms;
        let is_c_encoding = |name| matches!(name, "little-endian" | "trailing-nul");
        assert!(
            !found.iter().any(|duplicates| is_c_encoding(duplicates.encoding.name())),
            "{row}: {found:?}"
        );
    }
    Ok(())
}

/// Returns 50 keys that are JSON strings which start with `start`, after `prefix`.
fn json_string_keys(prefix: &[u8], start: &str) -> Vec<Vec<u8>> {
    (0..50).map(|id| [prefix, format!("\"{start}-{id}\"").as_bytes()].concat()).collect()
}

#[test]
fn a_json_string_with_other_escapes_is_a_duplicate() -> TestResult {
    // Each case has one text as two serializers write it, and the description of each.
    for cases in [
        [("müller", "without optional escapes"), (r"m\u00fcller", "with optional escapes")],
        [("😀", "without optional escapes"), (r"\ud83d\ude00", "with optional escapes")],
        [(r"\u00fc/", "with unescaped slashes"), (r"\u00fc\/", "with escaped slashes")],
        [(r"\u00fc", "with lower-case escapes"), (r"\u00FC", "with upper-case escapes")],
        [
            (r"\u00fc\\", "with two-character escapes"),
            (r"\u00fc\u005c", "with hexadecimal escapes"),
        ],
        [
            (r"\\&\/", "with unescaped ASCII characters"),
            (r"\\\u0026/", "with escaped ASCII characters"),
        ],
        [
            (r"ü\u0026", "with unescaped non-ASCII characters"),
            (r"\u00fc&", "with escaped non-ASCII characters"),
        ],
    ] {
        for prefix in [&b""[..], b"\0\0\0\0\x07"] {
            let [first, second] = cases.map(|(start, _)| json_string_keys(prefix, start));
            let both = java_topic([first.clone(), second.clone()].concat())?;
            let split = both.split_keys()?;
            let ids: Vec<_> = split.totals.ids_in_two_forms.iter().map(|found| found.ids).collect();
            assert_eq!(ids, [50], "{cases:?}");
            assert_eq!(both.identify()?.report().severity(), Severity::Failure, "{cases:?}");

            let text = html_text(&split.report());
            for (_, description) in cases {
                assert!(text.contains(&format!("as JSON {description}")), "{text}");
            }

            let (first, second) = (java_topic(first)?, java_topic(second)?);
            assert_eq!(first.compare(&second)?.copartitioned, CoPartitioned::No, "{cases:?}");
            assert_eq!(second.compare(&second)?.copartitioned, CoPartitioned::Yes, "{cases:?}");
        }
    }
    Ok(())
}

#[test]
fn different_json_strings_with_escapes_are_no_duplicates() -> TestResult {
    // These are an escaped backslash before `u00fc`, a lone surrogate and an invalid escape.
    let starts = [r"\u00fc", r"\u00f6", r"\\u00fc", r"\ud83d", r"\x", "x"];
    let topic = java_topic(starts.map(|start| json_string_keys(b"", start)).concat())?;
    assert_eq!(topic.split_keys()?.totals.ids_in_two_forms, []);
    Ok(())
}

#[test]
fn two_escaped_strings_are_compared_up_to_128_bytes_and_a_plain_one_at_any_length() -> TestResult {
    let count_ids = |starts: [&str; 2], length: usize| -> TestResult<usize> {
        // The first key has `length` bytes with its quotes.
        let padding = "x".repeat(length - starts[0].len() - 2);
        let topic = java_topic(starts.map(|start| format!("\"{start}{padding}\"").into_bytes()))?;
        Ok(topic.split_keys()?.totals.ids_in_two_forms.iter().map(|found| found.ids).sum())
    };
    assert_eq!(count_ids([r"\u00fc", r"\u00FC"], 128)?, 1);
    assert_eq!(count_ids([r"\u00fc", r"\u00FC"], 129)?, 0);
    assert_eq!(count_ids([r"\u00fc", "ü"], 1_000)?, 1);
    Ok(())
}
