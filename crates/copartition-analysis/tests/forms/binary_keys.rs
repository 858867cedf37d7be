//! Tests that binary keys are not mistaken for text, and that their real faults are still found.
//!
//! The bytes of an integer can look like text by accident. For example, two consecutive integers
//! may look like `kim` with and without a trailing space, which would be a fault for text keys.

use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{
    Analysis, AnalysisResult, CoPartitioned, FindingKind, KeyDisplay, ObservedTopic, ScanOptions,
    SpreadOptions, Status, find_split_keys,
};
use fastrand::Rng;

use super::{TestResult, ToReport, html_text, java_topic, user_keys};
use crate::scale::is_full_run;

/// Returns each encoding in which `split-keys` finds duplicate ids, with the number of those ids.
fn key_form_faults(
    keys: impl IntoIterator<Item = Vec<u8>>,
) -> TestResult<Vec<(&'static str, usize)>> {
    let mut observed = ObservedTopic::new(1_i64.try_into()?, usize::MAX);
    for (timestamp, key) in (0..).zip(keys) {
        observed.add_key(
            Some(&key),
            0,
            1,
            RecordMetadata { timestamp: Some(timestamp), ..RecordMetadata::default() },
        );
    }

    let faults = find_split_keys(&observed, &KeyDisplay::default()).totals.ids_in_two_forms;
    Ok(faults.iter().map(|fault| (fault.encoding.name(), fault.ids)).collect())
}

/// Returns 600 consecutive Unix times as 4-byte keys. Their bytes start with `kb`, so many of them
/// are printable text.
fn unix_seconds() -> impl Iterator<Item = Vec<u8>> {
    (1_801_610_000_u32..1_801_610_600).map(|second| second.to_be_bytes().into())
}

/// Draws an integer of `width` bytes that often looks like text, JSON or a schema id prefix.
fn draw_text_like_integer(rng: &mut Rng, width: usize) -> u128 {
    let alphabets: [Vec<u8>; 4] = [
        (0..=255).collect(),
        (b' '..=b'~').collect(),
        b"aA01 \t\n\"[]{}".into(),
        b"\0\0\0\x01a \xff".into(),
    ];
    let alphabet = rng.choice(alphabets).unwrap_or_default();
    (0..width)
        .filter_map(|_| rng.choice(&alphabet))
        .fold(0, |number, byte| number << 8 | u128::from(*byte))
}

#[test]
fn the_integers_of_one_producer_have_one_form() -> TestResult {
    for seed in 0..if is_full_run() { 1000 } else { 150 } {
        let mut rng = Rng::with_seed(seed);
        let width = rng.choice([1, 2, 2, 3, 4, 4, 4, 5, 6, 7, 8, 8, 16]).ok_or("no width")?;
        let (start, is_big_endian) = (draw_text_like_integer(&mut rng, width), rng.bool());
        let max_step = rng.choice([1, 1, 3, 20]).ok_or("no step")?;

        let mut number = start;
        let keys = (0..rng.usize(30..600)).map(|_| {
            number = number.wrapping_add(rng.u128(1..=max_step));
            let bytes = number.to_le_bytes().into_iter().take(width);
            if is_big_endian { bytes.rev().collect() } else { bytes.collect() }
        });
        assert_eq!(key_form_faults(keys)?, [], "seed {seed}: {width} bytes from {start:#x}");
    }
    Ok(())
}

#[test]
fn integers_without_leading_zeros_have_one_form() -> TestResult {
    let bytes =
        |number: u16| number.to_be_bytes().into_iter().skip_while(|byte| *byte == 0).collect();
    assert_eq!(key_form_faults((1..13_000).map(bytes))?, []);
    Ok(())
}

#[test]
fn unix_seconds_are_healthy_in_every_question() -> TestResult {
    let seconds = java_topic(unix_seconds())?;
    assert_eq!(seconds.identify()?.findings, []);
    assert_eq!(seconds.verify()?.ids_in_two_forms, []);
    assert_eq!(seconds.compare(&seconds)?.copartitioned, CoPartitioned::Yes);

    let mut spread = SpreadOptions::default().start(seconds.partition_count)?;
    spread.read_source(&mut seconds.clone())?;
    assert!(serde_json::to_string(&spread.finish()?)?.contains("the keys are binary numbers"));
    Ok(())
}

#[test]
fn shorts_that_look_like_digits_share_no_ids_with_another_topic() -> TestResult {
    let mut shorts = java_topic((12_500..14_000_u16).map(|id| id.to_be_bytes().into()))?;
    let mut ints = java_topic((0..100_u32).map(|id| id.to_be_bytes().into()))?;
    assert_eq!(shorts.compare(&ints)?.copartitioned, CoPartitioned::NotTested);

    let mut scan = ScanOptions::default().start(2);
    scan.add_topic(&mut shorts);
    scan.add_topic(&mut ints);
    assert!(scan.finish().hints.is_empty());
    Ok(())
}

#[test]
fn real_faults_are_found_beside_binary_keys_of_the_same_width() -> TestResult {
    // Each case has two keys for one id, and the encoding that must be reported.
    let cases: [(&[u8], &[u8], &str); 7] = [
        (b"kim", b"kim ", "trailing-space"),
        (b"A17\n", b"A17 ", "trailing-space"),
        (b"user-17\n", b"user-17 ", "trailing-space"),
        (b"user-123", b"user-123\n", "trailing-space"),
        (b"kim", b"k\0i\0m\0", "utf-16le"),
        (b"1001", &1001_u32.to_be_bytes(), "int"),
        (b"\"k1\"", b"k1", "json"),
    ];
    let longs = || (1..300_u64).map(|id| id.to_be_bytes().to_vec());
    for (first_key, second_key, encoding) in cases {
        let keys = unix_seconds().chain(longs()).chain([first_key.into(), second_key.into()]);
        assert_eq!(key_form_faults(keys)?, [(encoding, 1)]);
    }

    let mut rng = Rng::with_seed(1);
    let binary: Vec<Vec<u8>> =
        (0..1000).map(|index| (0..3 + index % 2).map(|_| rng.u8(..)).collect()).collect();
    let keys = binary.iter().cloned().chain(["EUR".into(), "EUR ".into()]);
    assert_eq!(key_form_faults(keys)?, [("trailing-space", 1)]);

    let keys = binary.into_iter().chain(["user-1".into(), "user-1\0".into()]);
    assert_eq!(key_form_faults(keys)?, [("trailing-nul", 1)]);

    let c_strings = user_keys(10..60).map(|key| [key, vec![0]].concat());
    let keys = longs().chain(user_keys(10..60)).chain(c_strings);
    assert_eq!(key_form_faults(keys)?, [("trailing-nul", 50)]);

    let keys = unix_seconds().chain(longs()).chain((1..9_u64).map(|id| id.to_le_bytes().into()));
    assert_eq!(key_form_faults(keys)?, [("little-endian", 8)]);
    Ok(())
}

#[test]
fn binary_keys_that_a_relay_decoded_as_utf_8_are_reported_as_damaged() -> TestResult {
    let longs = |ids: std::ops::Range<u64>| ids.map(|id| id.to_be_bytes().to_vec()).collect();
    let sources: [Vec<Vec<u8>>; 3] = [longs(2000..2600), longs(1..130), unix_seconds().collect()];
    for keys in sources {
        // A relay that treats keys as strings replaces invalid UTF-8 with U+FFFD.
        let relayed =
            java_topic(keys.iter().map(|key| String::from_utf8_lossy(key).as_bytes().into()))?;
        let kinds: Vec<_> =
            relayed.identify()?.findings.iter().map(|finding| finding.kind).collect();
        assert_eq!(kinds, [FindingKind::DamagedKeys]);
        assert_eq!(relayed.split_keys()?.status(), Status::Failed);
        assert!(html_text(&relayed.verify()?.report()).contains("U+FFFD"));

        let compared = java_topic(keys)?.run_compare(&relayed)?;
        assert_eq!(compared.status(), Status::Unknown);

        let report = html_text(&compared.report());
        assert!(report.contains("U+FFFD") && report.contains("either a producer or the dump"));
    }
    Ok(())
}

#[test]
fn compare_is_inconclusive_for_damaged_keys_whose_other_bytes_are_printable() -> TestResult {
    let keys = (b'A'..=b'Z')
        .map(|byte| String::from_utf8_lossy(&[b'k', b'1', 0x90, byte]).as_bytes().into());
    let relayed = java_topic(keys)?;
    assert_eq!(relayed.run_compare(&relayed)?.status(), Status::Unknown);
    Ok(())
}

#[test]
fn the_bytes_of_a_replacement_character_are_fine_in_a_number_or_a_name() -> TestResult {
    // U+FFFD is `ef bf bd` in UTF-8, which this range includes.
    let numbers = java_topic((0x00ef_bfb5..0x00ef_bfc5_u32).map(|id| id.to_be_bytes().into()))?;
    let names = java_topic(user_keys(0..15).chain(["m\u{fffd}ller".into()]))?;
    for healthy in [numbers, names] {
        assert_eq!(healthy.split_keys()?.status(), Status::Passed);
    }
    Ok(())
}

fn text_ids(ids: std::ops::Range<u64>) -> impl Iterator<Item = Vec<u8>> {
    ids.map(|id| id.to_string().into())
}

fn little_endian_ids(ids: std::ops::Range<u64>, width: usize) -> impl Iterator<Item = Vec<u8>> {
    ids.map(move |id| id.to_le_bytes().into_iter().take(width).collect())
}

#[test]
fn little_endian_ids_are_found_beside_text() -> TestResult {
    let cases = [(4, 0), (4, 4470), (4, 65_500), (4, 100_000_000), (8, 1), (8, 4470)];
    for (width, first) in cases {
        let ids = first..first + 300;
        let keys = little_endian_ids(ids.clone(), width).chain(text_ids(ids));
        assert_eq!(key_form_faults(keys)?, [("little-endian", 300)], "{width} bytes from {first}");
    }
    let one_id = little_endian_ids(4470..4471, 4).chain(text_ids(4000..5000));
    assert_eq!(key_form_faults(one_id)?, [("little-endian", 1)]);
    Ok(())
}

#[test]
fn little_endian_ids_are_found_in_another_topic() -> TestResult {
    let mut numbers = java_topic(little_endian_ids(4470..4770, 4))?;
    let mut texts = java_topic(text_ids(4470..4770))?;
    assert_eq!(numbers.compare(&texts)?.copartitioned, CoPartitioned::No);
    assert_eq!(numbers.compare(&numbers)?.copartitioned, CoPartitioned::Yes);

    let mut scan = ScanOptions::default().start(2);
    scan.add_topic(&mut numbers);
    scan.add_topic(&mut texts);
    assert_eq!(scan.finish().hints.len(), 1);
    Ok(())
}

#[test]
fn ids_do_not_match_in_the_wrong_byte_order() -> TestResult {
    // Reversed, 65,536 is 256. The little-endian 12,337 looks like the text `10` with two NULs.
    let big_endian = (65_000..66_000_u32).map(|id| id.to_be_bytes().to_vec());
    assert_eq!(key_form_faults(big_endian.chain(text_ids(1..1000)))?, []);
    for ids in [65_000..66_000, 12_330..12_430] {
        assert_eq!(key_form_faults(little_endian_ids(ids, 4).chain(text_ids(1..1000)))?, []);
    }
    Ok(())
}

#[test]
fn composite_keys_are_not_taken_for_many_schema_ids() -> TestResult {
    let tenants = (1..40_u32).flat_map(|tenant| {
        (0..20).map(move |id| [&tenant.to_be_bytes(), format!("order-{id:05}").as_bytes()].concat())
    });
    assert_eq!(key_form_faults(tenants)?, []);

    let times = (0..5000_u64).map(|step| 1_790_000_000_000 + (step << 16) * 3);
    assert_eq!(key_form_faults(times.map(|time| [time.to_be_bytes(), *b"sensor-1"].concat()))?, []);
    Ok(())
}
