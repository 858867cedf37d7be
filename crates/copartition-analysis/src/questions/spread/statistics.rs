//! Writes the "Statistics" section of `spread`'s report: one sentence for each statistic of a
//! [`Spread`], with its numbers and what they mean.

use super::key_weight::KeyWeight;
use super::record_counts::MIN_RECORDS_TO_JUDGE;
use super::result::{FullestPartition, HotKey, KeylessLoad, Spread};
use super::uniformity_test::{ChanceVerdict, HashChance};
use crate::arguments::format_timestamp;
use crate::report::format_percent;

/// Returns a label and a sentence for each statistic that is known. No sentence contains a key.
pub(super) fn describe_statistics(spread: &Spread) -> Vec<(&'static str, String)> {
    let Spread { totals, keys, .. } = spread;
    let note = spread.estimate_note();
    let mut facts = Vec::new();

    if let Some(test) = &keys.uniformity_test {
        facts.push(("keys", describe_uniformity_test(test, totals.partitions, keys.keys) + note));
    }
    // With few records, many partitions tie for the fullest, so these two would mean nothing.
    if totals.partitions > 1 && totals.keyed_records() >= MIN_RECORDS_TO_JUDGE {
        if let Some(weight) = &keys.key_weight {
            facts.push(("hot keys", describe_key_weight(weight) + note));
        }
        if let Some(fullest) = &keys.fullest {
            facts.push(("fullest", describe_fullest_partition(fullest) + note));
        }
    }
    if let Some(keyless) = &keys.keyless {
        facts.push(("null keys", describe_keyless_load(keyless)));
    }
    if let Some(sentence) = describe_busiest_rate(spread) {
        facts.push(("rate", sentence));
    }
    if !keys.keys_exact {
        facts.push(("estimates", describe_estimation_error(&spread.hot_keys)));
    }
    facts
}

/// Describes the chi-square test of whether the distinct keys are spread over the partitions as a
/// good hash would spread them.
///
/// With 95% probability, such a hash gives every partition a key count in the test's range.
fn describe_uniformity_test(test: &HashChance, partition_count: u32, total_keys: u64) -> String {
    let verdict = match test.verdict {
        ChanceVerdict::Even => "are spread as evenly as expected from a hash",
        ChanceVerdict::Uneven => "are spread less evenly than expected from a hash",
        ChanceVerdict::TooEven => {
            "are spread more evenly than expected from a hash: probably round robin"
        }
        ChanceVerdict::TooFewKeys => "are too few for a test",
        ChanceVerdict::NotByKey => {
            return "not tested: the same key is on several partitions, so the key does not decide \
                    the partition"
                .into();
        }
    };

    let tested_keys = if test.keys < total_keys {
        format!("the {} tested keys, out of {total_keys},", test.keys)
    } else if total_keys == 1 {
        "1 key".into()
    } else {
        format!("{total_keys} keys")
    };
    let test_values = match (test.chi_square, test.p) {
        (Some(chi_square), Some(p_value)) => format!(
            " (chi-square {chi_square:.1}, {} degrees of freedom, {})",
            test.degrees_of_freedom,
            format_p_value(p_value)
        ),
        _ => String::new(),
    };
    // The expected number of used partitions is mentioned only if there are so few keys that some
    // partitions should stay empty.
    let expects_empty_partitions = (test.expected_used_partitions.round() as u32) < partition_count;
    let used_partitions = if expects_empty_partitions {
        format!(" on {:.1} partitions", test.expected_used_partitions)
    } else {
        String::new()
    };

    format!(
        "{tested_keys} {verdict}{test_values}; expected: {:.0} to {:.0} keys per partition \
         (95 %){used_partitions}",
        test.min_expected_keys, test.max_expected_keys
    )
}

/// Describes how much of the load comes from a few busy keys.
///
/// `keys_above_even` counts the keys that each have more records than the average partition. The
/// busiest key is such a key whenever there are more than `most_even_partitions` partitions.
fn describe_key_weight(weight: &KeyWeight) -> String {
    let concentration = format!(
        "the busiest key has {} of the records; the load is as concentrated as if there were {:.0} \
         equally busy keys",
        format_percent(weight.busiest_key_share),
        weight.effective_keys
    );
    if weight.keys_above_mean_load == 0 {
        return concentration;
    }
    format!(
        "{concentration}; keys with more records than the average partition: {}. With more than {} \
         partitions, the load is never even",
        weight.keys_above_mean_load, weight.most_even_partitions
    )
}

/// Describes the partition with the most keyed records. It has `times_mean` times the average,
/// which is the product of two ratios to the average: one for its number of distinct keys, and one
/// for its records per key.
fn describe_fullest_partition(fullest: &FullestPartition) -> String {
    format!(
        "partition {} has {:.2} times the mean of the keyed records: {:.2} times the keys, and \
         {:.2} times the records per key",
        fullest.partition,
        fullest.times_mean,
        fullest.key_count_ratio,
        fullest.records_per_key_ratio
    )
}

/// Describes the records that are counted on a partition which their key did not decide, because
/// the key is null or the partitioner ignored it.
fn describe_keyless_load(keyless: &KeylessLoad) -> String {
    format!(
        "{} records ({}) are not partitioned by key, {} to {} per partition",
        keyless.records,
        format_percent(keyless.share),
        keyless.min,
        keyless.max
    )
}

/// Describes the rate that a consumer of the busiest partition must be able to process, or returns
/// `None` if the timestamps give no rate.
fn describe_busiest_rate(spread: &Spread) -> Option<String> {
    let first_timestamp = spread.keys.first_timestamp?;
    let last_timestamp = spread.keys.last_timestamp?;
    // `max_by_key` returns the last maximum, so reversing lets the lowest partition win a tie.
    let busiest =
        spread.per_partition.iter().rev().max_by_key(|load| (load.bytes, load.records))?;

    let record_rate = format_rate(busiest.records_per_second?);
    let byte_rate = match busiest.bytes_per_second {
        Some(rate) => format!(" and {} bytes", format_rate(rate)),
        None => String::new(),
    };
    Some(format!(
        "the busiest partition, {}, gets {record_rate} records{byte_rate} per second (from {} to \
         {}, by their timestamps, if the log still has all records of that time)",
        busiest.partition,
        format_timestamp(first_timestamp),
        format_timestamp(last_timestamp)
    ))
}

/// Says that the numbers of keys are estimates, and how many records a hot key's count may miss.
fn describe_estimation_error(hot_keys: &[HotKey]) -> String {
    let max_uncounted = hot_keys.iter().map(|key| key.records_at_most - key.records).max();
    format!(
        "there are too many distinct keys to count exactly: the key counts are estimates, and a \
         listed hot key may have up to {} more records",
        max_uncounted.unwrap_or(0)
    )
}

/// Formats a rate with two decimals if it rounds to less than 10, and as an integer otherwise.
fn format_rate(rate: f64) -> String {
    if rate < 9.995 { format!("{rate:.2}") } else { format!("{rate:.0}") }
}

/// Formats a p-value with three decimals, or as a bound if it is within 0.001 of 0 or 1.
fn format_p_value(p_value: f64) -> String {
    if p_value < 0.001 {
        "p < 0.001".into()
    } else if p_value > 0.999 {
        "p > 0.999".into()
    } else {
        format!("p {p_value:.3}")
    }
}
