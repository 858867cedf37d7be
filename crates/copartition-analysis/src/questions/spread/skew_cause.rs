//! Explains why some partitions have more records than others, at the top of `spread`'s report.
//!
//! Each `explain_*` function in [`EXPLAINERS`] tests for one cause. Several of them look at the
//! fullest partition's **excess**: its records minus those of the average partition.
//!
//! In the totals, `placed_records` are the records that are counted on a partition. Among them,
//! `explicit_records` have their partition from the input, and `assigned_records` from the
//! simulation that `--unassigned` selects. The **uniformity test** checks whether the distinct keys
//! are spread over the partitions as a good hash would spread them.

use copartition::{Client, HashedInput, Keyed, PartitionCount, Partitioner, client_parts};

use super::key_health::KeyAspect;
use super::record_counts::{MIN_RECORDS_TO_JUDGE, is_even_load};
use super::result::{FullestPartition, HotKey, PartitionLoad, Spread};
use super::uniformity_test::{ChanceVerdict, HashChance};
use crate::clients::{
    SkewExplanation, explain_empty_key_skew, explain_null_key_skew, explain_other_null_key_skew,
};
use crate::key::NULL_LIKE_TEXTS;
use crate::report::format_percent;

/// A line of the report: its label (`cause`, `why`, `fix` or `note`) and its text.
type Fact = (&'static str, String);

/// Tests for one cause of skew, and returns its explanation if the cause applies.
type Explainer = fn(&Spread) -> Option<Vec<Fact>>;

/// The specific causes of skew. Only the first that applies is reported. If none does,
/// [`explain_many_or_busy_keys`] is tried.
const EXPLAINERS: &[Explainer] = &[
    explain_unhashed_key,
    explain_skipped_partitions,
    explain_too_few_records,
    explain_null_keys,
    explain_empty_keys,
    explain_hot_key,
    explain_hashed_key_part,
    explain_added_partitions,
];

/// Follows the advice to hash other bytes, which separates records that a join needs together.
const MOVES_KEYS: &str = "that moves keys, so joined topics need the same change";

/// The ratio between two loads from which their difference is worth explaining. Raising it names
/// fewer factors for a full partition, and needs a larger step to report added partitions.
const MIN_NOTABLE_RATIO: f64 = 1.1;

/// How many standard deviations a partition's record count may vary by chance. The standard
/// deviation is taken as the square root of the mean, as for a Poisson distribution. Raising it
/// lets noisier partitions count as level, but needs a larger step between two levels.
const NOISE_STANDARD_DEVIATIONS: f64 = 3.0;

/// Returns the cause of the skew if the load is uneven, and a note if the topic is compacted.
/// Mild skew that may be chance gets no cause.
pub(super) fn explain_skew(spread: &Spread) -> Vec<Fact> {
    let totals = &spread.totals;
    let is_acceptable =
        if spread.may_skew_be_chance() { totals.is_even_enough() } else { totals.is_even() };

    let mut facts = Vec::new();
    if totals.placed_records > 0 && totals.partitions > 1 && !is_acceptable {
        let specific = EXPLAINERS.iter().find_map(|explain| explain(spread));
        facts = specific.or_else(|| explain_many_or_busy_keys(spread)).unwrap_or_default();
    }
    if let Some(missing_fraction) = spread.keys.compacted_fraction {
        let note = format!(
            "the topic is compacted: nearly every key occurs once, and {} of the offsets are \
             gone. The numbers describe the remaining records, not all that were sent",
            format_percent(missing_fraction)
        );
        facts.push(("note", note));
    }
    facts
}

/// Returns whether an uneven load comes from which keys share a partition, which another partition
/// count changes. That is not so for a hot key or null keys, or if the producers may be at fault.
pub(super) fn depends_on_partition_count(spread: &Spread) -> bool {
    let is_placed_by_hash = match spread.uniformity_verdict() {
        None | Some(ChanceVerdict::NotByKey) => false,
        Some(ChanceVerdict::Uneven) => spread.totals.explicit_records == 0,
        Some(_) => true,
    };
    is_placed_by_hash && EXPLAINERS.iter().all(|explain| explain(spread).is_none())
}

/// Applies if the chosen partitioner does not spread records by their keys, so that only one of
/// its own settings can help.
///
/// It applies to `maxwell`, which hashes the database name, but not to `java`.
fn explain_unhashed_key(spread: &Spread) -> Option<Vec<Fact>> {
    let partitioner = Partitioner::find(spread.totals.partitioner)?;
    let name = partitioner.name();
    let input = partitioner.hashed_input();

    let has_few_values =
        matches!(input, HashedInput::Database | HashedInput::Table | HashedInput::DatabaseAndTable);
    let is_input_not_in_keys = !input.can_be_the_key() && spread.keys.keys == 0;
    if (has_few_values || is_input_not_in_keys)
        && let Some(setting) = partitioner.input_setting()
    {
        let cause = format!("{name} hashes {}, not the record's key", input.description());
        let hint = format!("hash something with many values ({setting}); {MOVES_KEYS}");
        return Some(blame_partitioner(spread, cause, hint));
    }

    if matches!(partitioner.keyed(), Keyed::Partition0) {
        // The first element is the client's name, without a version or a setting.
        let client = client_parts(name).0;
        let cause = format!("{name} sends every record to partition 0");
        let hint =
            format!("choose a different setting; this lists them: copartition clients {client}");
        return Some(blame_partitioner(spread, cause, hint));
    }
    None
}

/// Returns a cause that lies in the chosen partitioner, and its fix. The cause is only a
/// possibility if the input has partitions, because any partitioner may have chosen those.
fn blame_partitioner(spread: &Spread, mut cause: String, hint: String) -> Vec<Fact> {
    if spread.totals.explicit_records > 0 {
        cause.insert_str(0, "if this partitioner wrote the records: ");
    }
    vec![("cause", cause), ("fix", hint)]
}

/// Applies if only every n-th partition has records, such as 0, 2, 4 and 6 of 8 partitions. It does
/// not apply if a single partition has all records.
fn explain_skipped_partitions(spread: &Spread) -> Option<Vec<Fact>> {
    const CLUSTERING_HASH: &str = "a hash that puts many of these keys on the same partition";
    let pattern = spread.keys.pattern?;
    let step = pattern.step?;
    if step > 2 {
        let cause = format!(
            "the partitions that have records are {step} apart, starting at partition {}",
            pattern.first
        );
        let reason =
            format!("{CLUSTERING_HASH}, or a round-robin partitioner that skips partitions");
        return Some(vec![("cause", cause), ("why", reason)]);
    }

    let parity = if pattern.first == 0 { "even" } else { "odd" };
    let cause = format!("only {parity}-numbered partitions have records");
    // If the partitions were computed here, no producer's bug can be the reason.
    if spread.totals.explicit_records == 0 {
        return Some(vec![("cause", cause), ("why", CLUSTERING_HASH.into())]);
    }

    let mut reason = String::from(
        "RoundRobinPartitioner of kafka-clients 2.4 to 3.9 skips every other partition \
         (KAFKA-9965)",
    );
    let mut hint =
        String::from("upgrade to kafka-clients 4.0 or later, or remove partitioner.class");
    if spread.keys.keys > 0 {
        reason = format!("{reason}, or {CLUSTERING_HASH}");
        hint.push_str(", so that the key decides");
    }
    Some(vec![("cause", cause), ("why", reason), ("fix", hint)])
}

/// Applies if fewer than [`MIN_RECORDS_TO_JUDGE`] records were placed. With so few, some partition
/// often has many more than the average by chance.
fn explain_too_few_records(spread: &Spread) -> Option<Vec<Fact>> {
    let records = spread.totals.placed_records;
    if records >= MIN_RECORDS_TO_JUDGE {
        return None;
    }
    Some(vec![("cause", format!("cannot tell: too few records ({records})"))])
}

/// Applies if records that no key placed, which have a null key or were unassigned, make up at
/// least half of the fullest partition's excess.
///
/// It applies to 900 null keys on one partition beside 100 keyed records on each partition. It does
/// not apply if the null keys are spread evenly.
fn explain_null_keys(spread: &Spread) -> Option<Vec<Fact>> {
    let totals = &spread.totals;
    let fullest = spread.fullest_load()?;
    let keyless = spread.keys.keyless.as_ref()?;

    let excess = fullest.records as f64 - totals.mean;
    let keyless_excess =
        fullest.keyless as f64 - keyless.records as f64 / f64::from(totals.partitions);
    if keyless_excess * 2.0 < excess {
        return None;
    }

    let records = fullest.keyless;
    let keyed_note = if are_keyed_records_even(spread) {
        "; the records with a key are spread evenly"
    } else {
        ""
    };
    if totals.assigned_records > 0 {
        let assigner = totals.assigner;
        let cause = format!(
            "the simulated assigner {assigner} put {records} unassigned records on this \
             partition{keyed_note}"
        );
        return Some(vec![("cause", cause)]);
    }

    let are_all_on_one_partition = keyless.max == keyless.records;
    let location = if are_all_on_one_partition { ", all on this partition" } else { "" };
    let mut facts =
        vec![("cause", format!("{records} records without a key{location}{keyed_note}"))];

    // If the partitions come from the input, any client may have written the records.
    let may_be_producer =
        |client: &Client| totals.explicit_records > 0 || client.partitioner == totals.partitioner;
    if are_all_on_one_partition
        && let Some(partition_count) = PartitionCount::new(totals.partitions)
        && let Some(suspects) =
            explain_null_key_skew(fullest.partition, partition_count, may_be_producer)
    {
        facts.extend(suspects.into_facts());
    } else if totals.explicit_records == 0 {
        facts.extend(key_health_hint(spread, KeyAspect::Missing));
    } else if totals.null_key_records == totals.records {
        facts.extend(explain_other_null_key_skew(are_all_on_one_partition).into_facts());
    } else {
        // Beside keyed records, a null key is more likely the mistake.
        let SkewExplanation { cause, hint } = explain_other_null_key_skew(are_all_on_one_partition);
        facts.extend(key_health_hint(spread, KeyAspect::Missing));
        facts.push(("note", format!("{cause}. If they need no key, {hint}")));
    }
    Some(facts)
}

/// Returns whether some records were placed by their key, and those alone form an even load.
fn are_keyed_records_even(spread: &Spread) -> bool {
    let keyed_records = || spread.per_partition.iter().map(|load| load.records - load.keyless);
    let total: u64 = keyed_records().sum();
    let min = keyed_records().min().unwrap_or(0);
    let max = keyed_records().max().unwrap_or(0);
    let mean = total as f64 / f64::from(spread.totals.partitions);
    total > 0 && is_even_load(min, mean, max)
}

/// Applies if the empty key is the hottest key and is on the fullest partition. It must either have
/// more records than the average partition, or be only there and make up half of the excess.
///
/// It applies to 900 empty keys on one partition beside 100 other records on each partition. It
/// does not apply if another key has more records.
fn explain_empty_keys(spread: &Spread) -> Option<Vec<Fact>> {
    let totals = &spread.totals;
    let fullest = spread.fullest_load()?;
    let hottest = spread.hottest_key.as_ref()?;
    if hottest.key.bytes() != Some(b"") || !hottest.locations.contains(&fullest.partition) {
        return None;
    }

    let records = hottest.records as f64;
    let excess = fullest.records as f64 - totals.mean;
    let is_only_on_fullest = hottest.locations == [fullest.partition];
    let is_cause = records > totals.mean || (is_only_on_fullest && records * 2.0 >= excess);
    if !is_cause {
        return None;
    }

    let cause = format!("{} of the records have an empty key", format_share(hottest));
    let mut facts = vec![("cause", cause)];
    // Only a partition that comes from the input can show which client wrote the records.
    if is_only_on_fullest
        && totals.explicit_records > 0
        && let Some(partition_count) = PartitionCount::new(totals.partitions)
    {
        facts.extend(explain_empty_key_skew(fullest.partition, partition_count).into_facts());
    } else {
        facts.extend(key_health_hint(spread, KeyAspect::Empty));
    }
    Some(facts)
}

/// Applies if the hottest key is on the fullest partition, and has more records than the average
/// partition.
///
/// With 2100 records on 12 partitions, it applies to a key with 900 records, but not with 150.
fn explain_hot_key(spread: &Spread) -> Option<Vec<Fact>> {
    let fullest = spread.fullest_load()?;
    let hottest = spread.hottest_key.as_ref()?;
    if hottest.records as f64 <= spread.totals.mean
        || !hottest.locations.contains(&fullest.partition)
    {
        return None;
    }

    let percent = format_share(hottest);
    let cause = format!("one key has {percent} of the records: {}", hottest.key.to_text());
    let is_null_like =
        NULL_LIKE_TEXTS.iter().any(|text| hottest.key.bytes() == Some(text.as_bytes()));
    let aspect = if is_null_like { KeyAspect::NullLike } else { KeyAspect::Evenness };

    let mut facts = vec![("cause", cause)];
    facts.extend(key_health_hint(spread, aspect));
    Some(facts)
}

/// Formats a key's share of the records, as a lower bound if some of them may be uncounted.
fn format_share(key: &HotKey) -> String {
    let percent = format_percent(key.share);
    if key.records < key.records_at_most { format!("at least {percent}") } else { percent }
}

/// Applies if the partitioner hashes only a part of each key. The statistics count entire keys, so
/// the later explainers cannot judge such a partitioner.
fn explain_hashed_key_part(spread: &Spread) -> Option<Vec<Fact>> {
    let name = spread.totals.partitioner;
    let key_part = Partitioner::find(name)?.rule()?.key_part();
    key_part.is_some().then(|| {
        let cause = format!(
            "with {name}, all keys with the same hashed part share a partition, so one busy value \
             or too few values make the load uneven"
        );
        let hint = format!("hash a part of the key that has more values; {MOVES_KEYS}");
        blame_partitioner(spread, cause, hint)
    })
}

/// Applies if the input's partitions show a [`LoadStep`]. Added partitions cause such a step,
/// because they have only the newer records.
fn explain_added_partitions(spread: &Spread) -> Option<Vec<Fact>> {
    if spread.totals.explicit_records == 0 {
        return None;
    }
    let partition_records: Vec<u64> =
        spread.per_partition.iter().map(|load| load.records).collect();
    let LoadStep { old_partitions, old_mean, new_mean } = find_load_step(&partition_records)?;

    let old_load = match old_partitions {
        1 => format!("the first partition has {old_mean:.0} records"),
        _ => format!("the first {old_partitions} partitions have {old_mean:.0} records each"),
    };
    let cause = format!("{old_load}, and each of the others {new_mean:.0}");
    let reason = format!(
        "partitions were probably added when the topic had {old_partitions}: new ones have only \
         newer records"
    );
    let hint = "none needed if so, but run copartition identify: a producer that still uses only the \
                old partitions looks the same. To see the recent load, add --since TIME";
    Some(vec![("cause", cause), ("why", reason), ("fix", hint.into())])
}

/// A load with two levels: the first partitions share a high level, and the others a lower one.
struct LoadStep {
    /// The number of partitions on the high level.
    old_partitions: usize,
    /// The mean record count on the high level.
    old_mean: f64,
    /// The mean record count on the low level.
    new_mean: f64,
}

/// Finds the first position that divides the partitions into a high and a clearly lower level.
///
/// It finds a step in `[7500, 7500, 2500, 2500]`, but none in `[7500, 2500, 7500, 2500]`. Empty
/// partitions do not count as a level.
fn find_load_step(partition_records: &[u64]) -> Option<LoadStep> {
    // One of two partitions may have more records for many reasons.
    if partition_records.len() <= 2 {
        return None;
    }

    let old_means = level_means(partition_records.iter());
    let new_means = level_means(partition_records.iter().rev());
    let means = old_means.into_iter().zip(new_means.into_iter().rev().skip(1));
    (1..).zip(means).find_map(|(old_partitions, (old_mean, new_mean))| {
        let (old_mean, new_mean) = (old_mean?, new_mean?);

        // Each level has the tolerance of `level_means`, so the step must exceed it twice.
        let noise = 2.0 * NOISE_STANDARD_DEVIATIONS * old_mean.sqrt();
        let min_old_mean = new_mean * MIN_NOTABLE_RATIO * MIN_NOTABLE_RATIO + noise;
        let is_step = new_mean > 0.0 && old_mean > min_old_mean;
        is_step.then_some(LoadStep { old_partitions, old_mean, new_mean })
    })
}

/// Returns the mean of the first count, of the first two, and so on. A mean is `None` if one of its
/// counts differs from it by more than [`MIN_NOTABLE_RATIO`] plus [`NOISE_STANDARD_DEVIATIONS`]
/// allow.
fn level_means<'a>(partition_records: impl Iterator<Item = &'a u64>) -> Vec<Option<f64>> {
    let (mut sum, mut min, mut max) = (0, u64::MAX, 0);
    let mut means = Vec::new();
    for &records in partition_records {
        (sum, min, max) = (sum + records, min.min(records), max.max(records));
        let mean = sum as f64 / (means.len() + 1) as f64;
        let tolerance = mean * (MIN_NOTABLE_RATIO - 1.0) + NOISE_STANDARD_DEVIATIONS * mean.sqrt();
        let is_level = mean - min as f64 <= tolerance && max as f64 - mean <= tolerance;
        means.push(is_level.then_some(mean));
    }
    means
}

/// Applies if the fullest partition has at least [`MIN_NOTABLE_RATIO`] times the average number of
/// keys, or of records per key.
///
/// It applies to 24 keys that a hash spreads unevenly over 12 partitions. It does not apply if
/// another partition has more keyed records than the fullest one.
fn explain_many_or_busy_keys(spread: &Spread) -> Option<Vec<Fact>> {
    let fullest = spread.fullest_load()?;
    let factors = spread.keys.fullest.as_ref()?;
    if fullest.partition != factors.partition {
        return None;
    }
    if let Some(facts) = explain_keys_on_one_partition(spread, fullest, factors) {
        return Some(facts);
    }

    let has_many_keys = factors.key_count_ratio >= MIN_NOTABLE_RATIO;
    let mut excesses = Vec::new();
    if has_many_keys {
        excesses.push(format!("{:.1} times as many keys as the average", factors.key_count_ratio));
    }
    if factors.records_per_key_ratio >= MIN_NOTABLE_RATIO {
        excesses
            .push(format!("{:.1} times as many records per key", factors.records_per_key_ratio));
    }
    if excesses.is_empty() {
        return None;
    }

    let cause = format!("partition {} has {}", fullest.partition, excesses.join(", and "));
    let mut facts = vec![("cause", cause + spread.estimate_note())];
    if has_many_keys && let Some(test) = &spread.keys.uniformity_test {
        facts.extend(explain_uneven_key_counts(spread, test));
    } else {
        facts.extend(better_key_hint(spread));
    }
    Some(facts)
}

/// Applies if the input's partitions show that a producer sends most keys to one partition: the
/// uniformity test fails, and the fullest partition has at least half of the keys that a fair hash
/// would put elsewhere.
///
/// With 6 partitions, it applies if one has 60% of the keys, but not if one has 50%.
fn explain_keys_on_one_partition(
    spread: &Spread,
    fullest: &PartitionLoad,
    factors: &FullestPartition,
) -> Option<Vec<Fact>> {
    // In units of one partition's fair share of the keys, the fullest partition has
    // `key_count_ratio - 1` too many, and the others together should have `partitions - 1`.
    let has_most_keys =
        (factors.key_count_ratio - 1.0) * 2.0 >= f64::from(spread.totals.partitions - 1);
    let is_uneven = spread.uniformity_verdict() == Some(ChanceVerdict::Uneven);
    if spread.totals.explicit_records == 0 || !is_uneven || !has_most_keys {
        return None;
    }

    let total_keys = spread.keys.keys;
    let how_many = if spread.keys.keys_exact && fullest.keys == total_keys {
        format!("all {total_keys}")
    } else {
        format!("{} of {total_keys}", fullest.keys)
    };
    let cause = format!("{how_many} keys are on partition {}", fullest.partition);
    let growth = if fullest.partition == 0 { "the topic once had 1 partition, " } else { "" };
    let reason = format!(
        "{growth}a producer sets the partition, or it hashes something that these records share, \
         such as a database name"
    );
    Some(vec![
        ("cause", cause + spread.estimate_note()),
        ("why", reason),
        ("fix", "run copartition identify to find out which".into()),
    ])
}

/// Returns the reason why a partition has more keys than others, according to the uniformity test,
/// and a hint if there is one.
fn explain_uneven_key_counts(spread: &Spread, test: &HashChance) -> Vec<Fact> {
    let reason = match test.verdict {
        ChanceVerdict::NotByKey => return explain_split_keys(spread),
        ChanceVerdict::TooEven => return Vec::new(),
        ChanceVerdict::Even | ChanceVerdict::TooFewKeys if test.exceeds_expected_range => format!(
            "more than expected: with {} keys, {:.0} to {:.0} per partition are normal{}. This can \
             be chance, or the partitioner puts many of these keys on the same partition",
            spread.keys.keys,
            test.min_expected_keys,
            test.max_expected_keys,
            spread.estimate_note()
        ),
        ChanceVerdict::Even | ChanceVerdict::TooFewKeys => format!(
            "random variation: with {} keys, {:.0} to {:.0} per partition are normal{}",
            spread.keys.keys,
            test.min_expected_keys,
            test.max_expected_keys,
            spread.estimate_note()
        ),
        ChanceVerdict::Uneven if spread.totals.explicit_records == 0 => {
            "more than random variation: this partitioner puts many of these keys on the same \
             partition"
                .into()
        }
        ChanceVerdict::Uneven => {
            "more than random variation: two partitioners wrote this topic, partitions were added, \
             or the hash puts many of these keys on the same partition"
                .into()
        }
    };

    let mut facts = vec![("why", reason)];
    facts.extend(better_key_hint(spread));
    facts
}

/// Explains keys that are on several partitions. Choosing another key would not fix that.
fn explain_split_keys(spread: &Spread) -> Vec<Fact> {
    let (reason, hint) = if spread.totals.explicit_records == 0 {
        ("this partitioner ignores the key", "use a partitioner that uses the key")
    } else {
        (
            "the same key is on several partitions: two partitioners wrote this topic, partitions \
             were added, or a producer ignores the key",
            "run copartition identify to find out which",
        )
    };
    vec![("why", reason.into()), ("fix", hint.into())]
}

/// Returns the hint of the cardinality check, or else that of the evenness check.
fn better_key_hint(spread: &Spread) -> Option<Fact> {
    key_health_hint(spread, KeyAspect::Cardinality)
        .or_else(|| key_health_hint(spread, KeyAspect::Evenness))
}

/// Returns the advice of a key health check as a `fix` line, or `None` if the check has no advice.
fn key_health_hint(spread: &Spread, aspect: KeyAspect) -> Option<Fact> {
    let health = spread.keys.key_health.iter().find(|health| health.aspect == aspect)?;
    Some(("fix", health.advice.clone()?))
}
