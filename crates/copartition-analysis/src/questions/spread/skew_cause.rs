//! Explains why some partitions have more records than others: the cause, the reason, and the fix.

use copartition::{Client, HashedInput, Keyed, PartitionCount, Partitioner, client_parts};

use super::key_health::{KeyAspect, LEAST_RECORDS};
use super::record_counts::is_even;
use super::result::{PartitionLoad, Spread};
use super::uniformity_test::ChanceVerdict;
use crate::clients::{explain_constant_partition, explain_empty_key_skew, explain_null_key_skew};
use crate::key::{NULL_LIKE_TEXTS, input_description};
use crate::report::format_percent;

/// Lines of a report, each with its label: `cause`, `why`, `fix` or `note`.
type Facts = Vec<(&'static str, String)>;

/// Each function returns `None` unless it has found the cause. The first cause is reported, so the
/// specific ones come before the general ones.
const CAUSES: &[fn(&Spread) -> Option<Facts>] = &[
    key_is_not_hashed,
    skipped_partitions,
    few_records,
    null_keys,
    empty_keys,
    hot_key,
    key_part_is_hashed,
    partitions_were_added,
    many_or_busy_keys,
];

/// Returns the cause if the load is uneven, and a note if the topic looks compacted.
pub(super) fn find_cause(spread: &Spread) -> Facts {
    let mut facts = Vec::new();
    let is_fine = match spread.is_chance() {
        true => spread.totals.is_even_enough(),
        false => spread.totals.is_even(),
    };
    if spread.totals.placed_records > 0 && spread.totals.partitions > 1 && !is_fine {
        facts = CAUSES.iter().find_map(|find| find(spread)).unwrap_or_default();
    }
    if let Some(gone) = spread.keys.survivors {
        let note = format!(
            "this looks like a compacted topic: nearly every key is there once, and {} of the \
             offsets are gone; the numbers are of what is left, not of what was sent",
            format_percent(gone)
        );
        facts.push(("note", note));
    }
    facts
}

/// A difference of less than 10% needs no explanation.
const NOTABLE_RATIO: f64 = 1.1;

/// The tool that was named does not look at the key, so only its own setting helps.
fn key_is_not_hashed(spread: &Spread) -> Option<Facts> {
    let by = Partitioner::find(spread.totals.partitioner)?;
    let name = by.name();
    let is_coarse = matches!(
        by.hashed_input(),
        HashedInput::Database | HashedInput::Table | HashedInput::DatabaseAndTable
    );
    let has_no_keys = !by.hashed_input().can_be_the_key() && spread.keys.keys == 0;
    if let Some(setting) = by.input_setting().filter(|_| is_coarse || has_no_keys) {
        let input = input_description(by.hashed_input());
        let cause = format!("{name} hashes {input}, not the record's key");
        let fix = format!("hash something with many values ({setting}); that moves keys");
        return Some(vec![("cause", cause), ("fix", fix)]);
    }
    let client = client_parts(name).0;
    let cause = format!("{name} sends every record to partition 0");
    let fix = format!("choose another of its settings: copartition clients {client}");
    matches!(by.keyed(), Keyed::Partition0).then(|| vec![("cause", cause), ("fix", fix)])
}

/// The statistics count whole keys, so they cannot judge a partitioner that places a part of them.
fn key_part_is_hashed(spread: &Spread) -> Option<Facts> {
    let name = spread.totals.partitioner;
    let is_by_part = Partitioner::find(name).and_then(|by| by.rule()?.key_part()).is_some();
    let cause = "all keys with the same part share a partition, so a large part or too few parts \
                 make the load uneven";
    let fix = "place by a part that has more values; that moves keys";
    is_by_part.then(|| vec![("cause", format!("with {name}, {cause}")), ("fix", fix.into())])
}

/// Only every n-th partition has records.
fn skipped_partitions(spread: &Spread) -> Option<Facts> {
    let pattern = spread.keys.pattern?;
    let (first, step) = (pattern.first, pattern.step?);
    let hash = "a hash that puts many of these keys on the same partition";
    if step > 2 {
        let cause = format!("only every {step}th partition has records, from {first}");
        let why = format!("{hash}, or several counters that take turns");
        return Some(vec![("cause", cause), ("why", why)]);
    }
    let which = if first == 0 { "even" } else { "odd" };
    let cause = format!("only {which}-numbered partitions have records");
    if spread.totals.explicit_records == 0 {
        return Some(vec![("cause", cause), ("why", hash.into())]);
    }
    let (or, then) = match spread.keys.keys {
        0 => (String::new(), ""),
        _ => (format!(", or {hash}"), ", so that the key decides"),
    };
    let why = format!(
        "RoundRobinPartitioner of kafka-clients 2.4 to 3.9 skips every other partition \
         (KAFKA-9965){or}"
    );
    let fix = format!("kafka-clients 4.0 or later, or partitioner.class unset{then}");
    Some(vec![("cause", cause), ("why", why), ("fix", fix)])
}

/// With few records, some partition always has many more than the average.
fn few_records(spread: &Spread) -> Option<Facts> {
    let records = spread.totals.placed_records;
    let cause = format!("cannot tell: too few records ({records})");
    (records < LEAST_RECORDS).then(|| vec![("cause", cause)])
}

/// Null keys and unassigned records are at least half of the fullest partition's excess.
fn null_keys(spread: &Spread) -> Option<Facts> {
    let totals = &spread.totals;
    let (load, keyless) = (spread.fullest()?, spread.keys.keyless.as_ref()?);
    let per_partition = |records: u64| records as f64 / f64::from(totals.partitions);
    let excess = load.records as f64 - totals.mean;
    if (load.keyless as f64 - per_partition(keyless.records)) * 2.0 < excess {
        return None;
    }
    let keyed = || spread.per_partition.iter().map(|load| load.records - load.keyless);
    let (all, min, max) = (keyed().sum(), keyed().min(), keyed().max());
    let rest = match is_even(min.unwrap_or(0), per_partition(all), max.unwrap_or(0)) {
        true if all > 0 => "; the records with a key are even",
        _ => "",
    };
    if totals.assigned_records > 0 {
        let (records, by) = (load.keyless, totals.assigner);
        let cause = format!("{records} records that {by} placed here, not their key{rest}");
        return Some(vec![("cause", cause)]);
    }
    let on = if keyless.max == keyless.records { ", all on this partition" } else { "" };
    let records = load.keyless;
    let mut facts = vec![("cause", format!("{records} records without a key{on}{rest}"))];
    // If the partitions come from the input, any client may have written the records.
    let may_be_producer =
        |row: &Client| totals.explicit_records > 0 || row.partitioner == totals.partitioner;
    let why = PartitionCount::new(totals.partitions)
        .filter(|_| !on.is_empty())
        .and_then(|n| explain_null_key_skew(load.partition, n, may_be_producer));
    facts.extend(why.map_or_else(|| fix_for(spread, KeyAspect::Missing), Vec::from));
    Some(facts)
}

/// The empty key is a hot key, or at least half of the fullest partition's excess.
fn empty_keys(spread: &Spread) -> Option<Facts> {
    let totals = &spread.totals;
    let (load, hot) = (spread.fullest()?, spread.heaviest.as_ref()?);
    let is_only_here = hot.lies_on == [load.partition];
    let (records, excess) = (hot.records as f64, load.records as f64 - totals.mean);
    let is_cause = records > totals.mean || is_only_here && records * 2.0 >= excess;
    if hot.key.bytes() != Some(b"") || !hot.lies_on.contains(&load.partition) || !is_cause {
        return None;
    }
    let cause = format!("{} of the records have an empty key", format_percent(hot.share));
    // Only partitions that come from the input say something about the client.
    let why = PartitionCount::new(totals.partitions)
        .filter(|_| is_only_here && totals.explicit_records > 0)
        .map(|n| explain_empty_key_skew(load.partition, n));
    let why = why.map_or_else(|| fix_for(spread, KeyAspect::Empty), Vec::from);
    Some([vec![("cause", cause)], why].concat())
}

/// One key has more records than the average partition.
fn hot_key(spread: &Spread) -> Option<Facts> {
    let (load, hot) = (spread.fullest()?, spread.heaviest.as_ref()?);
    if hot.records as f64 <= spread.totals.mean || !hot.lies_on.contains(&load.partition) {
        return None;
    }
    let share = format_percent(hot.share);
    let cause = format!("one key has {share} of the records: {}", hot.key.to_text());
    let is_null = NULL_LIKE_TEXTS.iter().any(|text| hot.key.bytes() == Some(text.as_bytes()));
    let fix = fix_for(spread, if is_null { KeyAspect::NullLike } else { KeyAspect::Evenness });
    Some([vec![("cause", cause)], fix].concat())
}

/// Added partitions only have newer records. So this looks for a step in the load: the
/// partitions before it are even, and those after it are even at a lower level.
fn partitions_were_added(spread: &Spread) -> Option<Facts> {
    let records: Vec<u64> = spread.per_partition.iter().map(|load| load.records).collect();
    let mean_if_even = |records: &[u64]| {
        let mean = records.iter().sum::<u64>() as f64 / records.len().max(1) as f64;
        // A partition may differ from the mean by 10% plus three standard deviations.
        let most = mean * (NOTABLE_RATIO - 1.0) + 3.0 * mean.sqrt();
        let is_near = |it: &u64| (*it as f64 - mean).abs() <= most;
        records.iter().all(is_near).then_some(mean)
    };
    // One partition of two may have more records for many reasons.
    let steps = if records.len() > 2 { 1..records.len() } else { 0..0 };
    let step = steps.into_iter().find_map(|at| {
        let (before, after) = records.split_at_checked(at)?;
        let (high, low) = (mean_if_even(before)?, mean_if_even(after)?);
        let least = low * NOTABLE_RATIO * NOTABLE_RATIO + 6.0 * high.sqrt();
        (low > 0.0 && high > least).then_some((at, high, low))
    });
    let (before, high, low) = step.filter(|_| spread.totals.explicit_records > 0)?;
    let first = match before {
        1 => format!("the first partition has {high:.0} records"),
        _ => format!("the first {before} partitions have {high:.0} records each"),
    };
    let cause = format!("{first}, and each of the others {low:.0}");
    let why = format!(
        "partitions were probably added when the topic had {before}: new ones have only newer \
         records"
    );
    let fix = "none needed. To see the load since then, add --since TIME";
    Some(vec![("cause", cause), ("why", why), ("fix", fix.into())])
}

/// The fullest partition has more keys than others, or busier ones.
fn many_or_busy_keys(spread: &Spread) -> Option<Facts> {
    let (load, fullest) = (spread.fullest()?, spread.keys.fullest.as_ref()?);
    if load.partition != fullest.partition {
        return None;
    }
    let chance = spread.keys.hash_chance.as_ref().map(|chance| chance.verdict);
    // Half of the keys that should be elsewhere are here.
    let is_most = (fullest.by_keys - 1.0) * 2.0 >= f64::from(spread.totals.partitions - 1);
    let is_uneven = chance == Some(ChanceVerdict::Uneven);
    if spread.totals.explicit_records > 0 && is_uneven && is_most {
        let (here, all) = (load.keys, spread.keys.keys);
        let keys = if here == all { format!("all {all}") } else { format!("{here} of {all}") };
        let cause = format!("{keys} keys are on partition {}", load.partition);
        return Some(
            [("cause", cause)]
                .into_iter()
                .chain(explain_constant_partition(load.partition))
                .collect(),
        );
    }
    let (keys, busy) = (fullest.by_keys >= NOTABLE_RATIO, fullest.by_weight >= NOTABLE_RATIO);
    let more = [
        keys.then(|| format!("{:.1} times as many keys as the average", fullest.by_keys)),
        busy.then(|| format!("{:.1} times as many records per key", fullest.by_weight)),
    ];
    let more: Vec<String> = more.into_iter().flatten().collect();
    if more.is_empty() {
        return None;
    }
    let cause = format!("partition {} has {}", load.partition, more.join(", and "));
    let mut facts = vec![("cause", cause)];
    if let Some(chance) = spread.keys.hash_chance.as_ref().filter(|_| keys) {
        let why = match chance.verdict {
            ChanceVerdict::Even | ChanceVerdict::TooFewKeys => format!(
                "coincidence: with {} keys, {:.0} to {:.0} per partition are normal",
                spread.keys.keys, chance.fewest, chance.most
            ),
            ChanceVerdict::Uneven if spread.totals.explicit_records == 0 => {
                "no coincidence: this partitioner puts many of these keys on the same partition"
                    .into()
            }
            ChanceVerdict::Uneven => {
                "no coincidence: two partitioners wrote this topic, partitions were added, or the \
                 hash puts many of these keys on the same partition"
                    .into()
            }
            ChanceVerdict::NotByKey => return Some([facts, explain_split_keys(spread)].concat()),
            ChanceVerdict::TooEven => return Some(facts),
        };
        facts.push(("why", why));
    }
    let fix = fix_for(spread, KeyAspect::Cardinality);
    facts.extend(if fix.is_empty() { fix_for(spread, KeyAspect::Evenness) } else { fix });
    Some(facts)
}

/// Explains keys that are on several partitions. Choosing another key would not fix that.
fn explain_split_keys(spread: &Spread) -> Facts {
    let (why, fix) = match spread.totals.explicit_records {
        0 => ("this partitioner ignores the key", "use a partitioner that uses the key"),
        _ => (
            "the same key is on several partitions: two partitioners wrote this topic, partitions were \
             added, or a producer ignores the key",
            "first find out which of these it is: copartition identify",
        ),
    };
    vec![("why", why.into()), ("fix", fix.into())]
}

/// Returns the fix for an aspect of the keys, or no line if there is none.
fn fix_for(spread: &Spread, aspect: KeyAspect) -> Facts {
    let finding = spread.keys.key_health.iter().find(|finding| finding.aspect == aspect);
    finding.iter().filter_map(|finding| Some(("fix", finding.advice.clone()?))).collect()
}

impl Spread {
    /// The first of equally full partitions.
    fn fullest(&self) -> Option<&PartitionLoad> {
        self.per_partition.iter().find(|load| load.records == self.totals.max)
    }
}
