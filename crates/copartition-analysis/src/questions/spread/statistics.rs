//! The statistics of a spread, each with its meaning.

use super::key_health::LEAST_RECORDS;
use super::key_weight::KeyWeight;
use super::result::Spread;
use super::uniformity_test::{ChanceVerdict, HashChance};
use crate::arguments::format_timestamp;
use crate::report::format_percent;

/// Returns a label and a sentence for each statistic. No sentence contains a key.
pub(super) fn describe_statistics(spread: &Spread) -> Vec<(&'static str, String)> {
    let (totals, keys) = (&spread.totals, &spread.keys);
    // With few records, many partitions are equally full.
    let is_meaningful =
        totals.partitions > 1 && totals.records - totals.null_key_records >= LEAST_RECORDS;
    let fullest = keys.fullest.as_ref().filter(|_| is_meaningful).map(|fullest| {
        format!(
            "partition {} has {:.2} times the mean of the keyed records: {:.2} times the keys, and \
             {:.2} times the records per key",
            fullest.partition, fullest.times_mean, fullest.by_keys, fullest.by_weight
        )
    });
    let keyless = keys.keyless.as_ref().map(|keyless| {
        format!(
            "{} records ({}) not placed by their key, {} to {} per partition",
            keyless.records,
            format_percent(keyless.share),
            keyless.min,
            keyless.max
        )
    });
    let estimates = (!keys.keys_exact).then(|| {
        let unseen = spread.hot_keys.iter().map(|key| key.records_at_most - key.records);
        format!(
            "there are more distinct keys than are counted exactly: the numbers of keys are \
             estimates, and a hot key may have up to {} more records",
            unseen.max().unwrap_or(0)
        )
    });
    let chance = keys.hash_chance.as_ref();
    [
        ("keys", chance.map(|chance| describe_chance(chance, totals.partitions, keys.keys))),
        ("hot keys", keys.key_weight.as_ref().filter(|_| is_meaningful).map(describe_weight)),
        ("fullest", fullest),
        ("no key", keyless),
        ("rate", rate(spread)),
        ("estimates", estimates),
    ]
    .into_iter()
    .filter_map(|(about, sentence)| Some((about, sentence?)))
    .collect()
}

fn describe_chance(chance: &HashChance, n: u32, keys: u64) -> String {
    let verdict = match chance.verdict {
        ChanceVerdict::Even => "are spread as evenly as a hash does it",
        ChanceVerdict::Uneven => "are spread less evenly than a hash does it",
        ChanceVerdict::TooEven => {
            "are spread more evenly than a hash does it: probably round robin"
        }
        ChanceVerdict::TooFewKeys => "are too few for a test",
        ChanceVerdict::NotByKey => {
            return "not tested: the same key is on several partitions, so the key does not decide the \
                    partition"
                .into();
        }
    };
    let test = chance.chi_square.zip(chance.p).map(|(chi_square, p)| {
        let freedom = chance.degrees_of_freedom;
        format!(" (chi-square {chi_square:.1}, {freedom} degrees of freedom, {})", p_value(p))
    });
    let tested = match chance.keys < keys {
        true => format!("{} of {keys} keys", chance.keys),
        false => format!("{keys} {}", if keys == 1 { "key" } else { "keys" }),
    };
    let unused = match chance.expected_used.round() as u32 {
        used if used < n => format!(" on {:.1} partitions", chance.expected_used),
        _ => String::new(),
    };
    format!(
        "{tested} {verdict}{}; expected: {:.0} to {:.0} keys per partition (95 %){unused}",
        test.unwrap_or_default(),
        chance.fewest,
        chance.most
    )
}

fn describe_weight(weight: &KeyWeight) -> String {
    let heaviest = format!(
        "the busiest key has {} of the records; the load is as concentrated as if there were {:.0} \
         equally busy keys",
        format_percent(weight.heaviest_share),
        weight.effective_keys
    );
    match weight.keys_above_even {
        0 => heaviest,
        keys => format!(
            "{heaviest}; keys with more records than the average partition: {keys}. More partitions do \
             not help (with more than {} partitions the load is never even)",
            weight.most_even_partitions
        ),
    }
}

/// The rate that a consumer of the busiest partition must be able to process.
fn rate(spread: &Spread) -> Option<String> {
    let (first, last) = spread.keys.first_timestamp.zip(spread.keys.last_timestamp)?;
    // `max_by_key` returns the last of equal ones; the first one is wanted.
    let loads = spread.per_partition.iter().rev();
    let busiest = loads.max_by_key(|load| (load.bytes, load.records))?;
    let bytes = busiest.bytes_per_second.map(|rate| format!(" and {} bytes", decimals(rate)));
    Some(format!(
        "the busiest partition, {}, gets {} records{} per second (from {} to {}, by their \
         timestamps, if the log still has all records of that time)",
        busiest.partition,
        decimals(busiest.records_per_second?),
        bytes.unwrap_or_default(),
        format_timestamp(first),
        format_timestamp(last)
    ))
}

/// Rounds a rate to about three digits.
fn decimals(rate: f64) -> String {
    if rate < 9.995 { format!("{rate:.2}") } else { format!("{rate:.0}") }
}

fn p_value(p: f64) -> String {
    match p {
        p if p < 0.001 => "p < 0.001".into(),
        p if p > 0.999 => "p > 0.999".into(),
        p => format!("p {p:.3}"),
    }
}
