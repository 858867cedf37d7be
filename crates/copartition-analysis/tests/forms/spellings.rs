//! Spellings that may be meant are notices, and other byte orders and NUL bytes are faults.

use copartition_analysis::report::Severity;
use copartition_analysis::{AnalysisResult, CoPartitioned};

use super::{Outcome, bytes, topic, words};

#[test]
fn letter_case_and_leading_zeros_are_notices_in_every_question() -> Outcome {
    type Writer = fn(u32) -> String;
    let cases: [(Writer, Writer, &str); 3] = [
        (|i| format!("eva{i}@example.org"), |i| format!("Eva{i}@Example.Org"), "capitals"),
        (|i| format!("SKU-{i}X"), |i| format!("sku-{i}x"), "capitals"),
        (|i| format!("{i:012}"), |i| i.to_string(), "leading-zeros"),
    ];
    for (usual, other, encoding) in cases {
        let usual = || (0..200).map(usual).map(Vec::from);
        let both = topic(usual().chain((0..9).map(other).map(Vec::from)))?;
        let (split, identified, verified) = (both.split_keys()?, both.identify()?, both.verify()?);
        for (found, report) in [
            (&split.totals.two_spellings, split.to_report("", 10)),
            (&identified.two_spellings, identified.to_report("", 10)),
            (&verified.two_spellings, verified.to_report("", 10)),
        ] {
            let found: Vec<_> = found.iter().map(|it| (it.encoding, it.ids)).collect();
            assert_eq!(found, [(encoding, 9)]);
            assert_eq!(report.severity(), Severity::Ok);
            assert!(words(&report).contains("9 ids occur"), "{encoding}");
        }
        let compared = topic(usual())?.compare(&both)?;
        assert_eq!(compared.copartitioned, CoPartitioned::Yes);
        assert!(compared.not_checked.iter().any(|it| it.contains("9 keys are the same value")));
    }
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn five_trimmed_keys_among_very_many_are_all_found() -> Outcome {
    let padded = (0..60_000).map(|i| format!("{i:<8}").into());
    let both = topic(padded.chain((0..5).map(|i| i.to_string().into())))?;
    let found = both.split_keys()?.totals.two_encodings;
    assert_eq!(found.iter().map(|it| (it.ids, it.estimated)).collect::<Vec<_>>(), [(5, false)]);
    Ok(())
}

#[test]
fn ids_in_base62_get_no_notice() -> Outcome {
    let digits = || (b'0'..=b'9').chain(b'A'..=b'Z').chain(b'a'..=b'z');
    for start in ["", "x7", "id-"] {
        let keys =
            digits().flat_map(|a| digits().map(move |b| [start.as_bytes(), &[a, b]].concat()));
        assert_eq!(topic(keys)?.split_keys()?.totals.two_spellings, [], "{start}");
    }
    Ok(())
}

#[test]
fn a_guid_of_dotnet_is_its_uuid() -> Outcome {
    // The example in the documentation of `Guid.ToByteArray`.
    let keys = ["35918bc9196d40ea9779889d79b753f0", "c98b91356d19ea409779889d79b753f0"];
    let found = topic([bytes(keys[0])?, bytes(keys[1])?])?.split_keys()?.totals.two_encodings;
    let forms = found.iter().flat_map(|it| &it.forms).map(|form| form.encoding);
    assert_eq!(forms.collect::<Vec<_>>(), ["uuid-bytes", "uuid-bytes-le"]);
    Ok(())
}

#[test]
fn guids_that_are_uuids_in_both_orders_count_once_and_keep_the_times_apart() -> Outcome {
    let mut random = fastrand::Rng::with_seed(2);
    let uuids: Vec<Vec<u8>> = (0..2_000)
        .map(|_| {
            (random.u128(..) & !(0xf << 76 | 3 << 62) | 4 << 76 | 2 << 62).to_be_bytes().into()
        })
        .collect();
    let guids = uuids.iter().take(1_000).cloned().map(|mut uuid| {
        for group in [0..4, 4..6, 6..8] {
            uuid.get_mut(group).into_iter().for_each(<[u8]>::reverse);
        }
        uuid
    });
    let healthy = topic(uuids.clone())?;
    assert_eq!(healthy.split_keys()?.totals.two_encodings, []);
    assert_eq!(healthy.compare(&healthy)?.copartitioned, CoPartitioned::Yes);
    let both = topic(uuids.iter().cloned().chain(guids))?;
    assert!(both.compare(&both)?.checks.iter().any(|it| it.found.contains("; 1000 keys are")));
    let found = both.split_keys()?.totals.two_encodings;
    assert_eq!(found.iter().map(|it| it.ids).collect::<Vec<_>>(), [1_000]);
    let [standard, dotnet] =
        found.first().and_then(|it| it.forms.first_chunk()).ok_or("no forms")?;
    assert_eq!(dotnet.encoding, "uuid-bytes-le");
    assert!(standard.last_timestamp < Some(2_000) && dotnet.first_timestamp >= Some(2_000));
    Ok(())
}

type Id = fn(u32) -> Vec<u8>;

#[test]
fn the_keys_of_a_c_producer_are_a_second_form() -> Outcome {
    let cases: [(Id, Id, &str); 7] = [
        (|i| format!("rider-{i}").into(), |i| format!("rider-{i}\0").into(), "trailing-nul"),
        (|i| i.to_string().into(), |i| format!("{i}\0").into(), "trailing-nul"),
        (|i| format!("r{i}").into(), |i| format!("r{i:\0<15}").into(), "trailing-nul"),
        (|i| format!("r{i}\0").into(), |i| format!("r{i:\0<31}").into(), "trailing-nul"),
        (|i| i.to_be_bytes().into(), |i| i.to_le_bytes().into(), "little-endian"),
        (
            |i| u64::from(i).to_be_bytes().into(),
            |i| u64::from(i).to_le_bytes().into(),
            "little-endian",
        ),
        (
            |i| (u64::from(i) * 99_999_989).to_be_bytes().into(),
            |i| (u64::from(i) * 99_999_989).to_le_bytes().into(),
            "little-endian",
        ),
    ];
    for (usual, of_c, encoding) in cases {
        for (others, ids) in [(1..301, 300), (77..78, 1)] {
            let totals = topic((1..500).map(usual).chain(others.map(of_c)))?.split_keys()?.totals;
            let found: Vec<_> =
                totals.two_encodings.iter().map(|it| (it.encoding, it.ids)).collect();
            assert_eq!((found, totals.passed), (vec![(encoding, ids)], Some(false)));
        }
    }
    Ok(())
}

#[test]
fn one_long_that_outlives_a_change_of_the_byte_order_is_found() -> Outcome {
    let keys = (1..=750).map(u64::to_le_bytes).chain((750..1_500).map(u64::to_be_bytes));
    let found = topic(keys.map(Vec::from))?.split_keys()?.totals.two_encodings;
    assert_eq!(found.iter().map(|it| it.ids).collect::<Vec<_>>(), [1]);
    let forms = found.iter().flat_map(|it| &it.forms).map(|form| form.encoding);
    assert_eq!(forms.collect::<Vec<_>>(), ["little-endian", "long"]);
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn ids_of_a_shard_and_a_counter_are_not_their_own_reversal() -> Outcome {
    for (shards, counters) in [(0..16, 0..100), (1..17, 1..20), (0..3, 0..5), (1..200, 1..200)] {
        let pairs = Vec::from_iter(shards.flat_map(|it| counters.clone().map(move |to| (it, to))));
        for zeros in [2, 6] {
            let keys = pairs.iter().map(|&(shard, counter): &(u8, u8)| {
                [vec![shard], vec![0; zeros], vec![counter]].concat()
            });
            let found = topic(keys)?.split_keys()?.totals.two_encodings;
            assert!(found.is_empty(), "{counters:?}: {found:?}");
        }
    }
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn ids_that_count_upwards_are_not_their_own_reversal() -> Outcome {
    let writers: [Id; 8] = [
        |i| i.to_be_bytes().into(),
        |i| i.to_le_bytes().into(),
        |i| (i * 256).to_be_bytes().into(),
        |i| (i * 1001).to_be_bytes().into(),
        |i| i.wrapping_neg().to_be_bytes().into(),
        |i| (0x0a00_0000 + i).to_be_bytes().into(),
        |i| format!("{i:04}").into(),
        |i| i.to_be_bytes().into_iter().skip_while(|byte| *byte == 0).collect(),
    ];
    for (row, writer) in writers.into_iter().enumerate() {
        let found = topic((1..70_000).map(writer))?.split_keys()?.totals.two_encodings;
        let is_of_c = |name| matches!(name, "little-endian" | "trailing-nul");
        assert!(!found.iter().any(|it| is_of_c(it.encoding)), "{row}: {found:?}");
    }
    Ok(())
}
