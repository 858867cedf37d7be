//! Explains why some partitions have more records than others: the cause, the reason, and the fix.

use copartition::{Client, HashedInput, Keyed, PartitionCount, Partitioner, client_parts};

use super::answer::{PartitionLoad, Spread};
use super::chance::ChanceVerdict;
use super::counts::is_even;
use super::key_health::{KeyAspect, LEAST_RECORDS};
use crate::clients::{empty_keys_on, keys_on, null_keys_on};
use crate::key::{NULL_LIKE, input_words};
use crate::report::percent;

type Facts = Vec<(String, String)>;

/// Returns what is known about the cause; nothing if the load is even.
pub(super) fn of(spread: &Spread) -> Facts {
    let mut said = Said(Vec::new());
    let is_fine = match spread.is_chance() {
        true => spread.totals.is_even_enough(),
        false => spread.totals.is_even(),
    };
    if spread.totals.placed_records > 0 && spread.totals.partitions > 1 && !is_fine {
        let _ = said.not_by_the_key(spread)
            || said.pattern(spread)
            || said.few_records(spread)
            || said.null_keys(spread)
            || said.empty_keys(spread)
            || said.hot_key(spread)
            || said.by_part(spread)
            || said.grown(spread)
            || said.many_or_busy_keys(spread);
    }
    if let Some(gone) = spread.keys.survivors {
        said.fact(
            "note",
            format!(
                "this looks like a compacted topic: nearly every key is there once, and {} of the \
                 offsets are gone; the numbers are of what is left, not of what was sent",
                percent(gone)
            ),
        );
    }
    said.0
}

/// The findings so far. Each method returns whether it found the cause.
struct Said(Facts);

/// A tenth more needs no explanation.
const MATTERS: f64 = 1.1;

impl Said {
    fn fact(&mut self, name: &str, value: impl Into<String>) {
        self.0.push((name.into(), value.into()));
    }

    /// The tool that was named does not look at the key, so only its own setting helps.
    fn not_by_the_key(&mut self, spread: &Spread) -> bool {
        let Some(by) = Partitioner::find(spread.totals.partitioner) else { return false };
        let name = by.name();
        let is_coarse = matches!(
            by.hashed_input(),
            HashedInput::Database | HashedInput::Table | HashedInput::DatabaseAndTable
        );
        let has_no_keys = !by.hashed_input().can_be_the_key() && spread.keys.keys == 0;
        if let Some(setting) = by.input_setting().filter(|_| is_coarse || has_no_keys) {
            let input = input_words(by.hashed_input());
            self.fact("cause", format!("{name} hashes {input}, not the record's key"));
            self.fact(
                "fix",
                format!("hash something with many values ({setting}); that moves keys"),
            );
        } else if matches!(by.keyed(), Keyed::Partition0) {
            let client = client_parts(name).0;
            self.fact("cause", format!("{name} sends every record to partition 0"));
            self.fact(
                "fix",
                format!("choose another of its settings: copartition clients {client}"),
            );
        }
        !self.0.is_empty()
    }

    /// The statistics count whole keys, so they cannot judge a partitioner that places a part of them.
    fn by_part(&mut self, spread: &Spread) -> bool {
        let name = spread.totals.partitioner;
        let is_by_part = Partitioner::find(name).and_then(|by| by.rule()?.key_part()).is_some();
        if is_by_part {
            let cause = "all keys with the same part share a partition, so a large part or too few parts \
                         make the load uneven";
            self.fact("cause", format!("with {name}, {cause}"));
            self.fact("fix", "place by a part that has more values; that moves keys");
        }
        is_by_part
    }

    /// Only every n-th partition has records.
    fn pattern(&mut self, spread: &Spread) -> bool {
        let Some((first, step)) = spread.keys.pattern.and_then(|it| Some((it.first, it.step?)))
        else {
            return false;
        };
        let hash = "a hash that puts many of these keys on the same partition";
        if step > 2 {
            self.fact("cause", format!("only every {step}th partition has records, from {first}"));
            self.fact("why", format!("{hash}, or several counters that take turns"));
            return true;
        }
        let which = if first == 0 { "even" } else { "odd" };
        self.fact("cause", format!("only {which}-numbered partitions have records"));
        if spread.totals.explicit_records == 0 {
            self.fact("why", hash);
            return true;
        }
        let (or, then) = match spread.keys.keys {
            0 => (String::new(), ""),
            _ => (format!(", or {hash}"), ", so that the key decides"),
        };
        self.fact(
            "why",
            format!(
                "RoundRobinPartitioner of kafka-clients 2.4 to 3.9 skips every other partition \
                 (KAFKA-9965){or}"
            ),
        );
        self.fact("fix", format!("kafka-clients 4.0 or later, or partitioner.class unset{then}"));
        true
    }

    /// With few records, some partition always has many more than the average.
    fn few_records(&mut self, spread: &Spread) -> bool {
        let records = spread.totals.placed_records;
        let is_few = records < LEAST_RECORDS;
        if is_few {
            self.fact("cause", format!("cannot tell: too few records ({records})"));
        }
        is_few
    }

    /// At least half of the fullest partition's excess are records that were not placed by their
    /// key.
    fn null_keys(&mut self, spread: &Spread) -> bool {
        let totals = &spread.totals;
        let (Some(load), Some(keyless)) = (spread.fullest(), &spread.keys.keyless) else {
            return false;
        };
        let of_each = |records: u64| records as f64 / f64::from(totals.partitions);
        let too_much = load.records as f64 - totals.mean;
        if (load.keyless as f64 - of_each(keyless.records)) * 2.0 < too_much {
            return false;
        }
        let keyed = || spread.per_partition.iter().map(|load| load.records - load.keyless);
        let (all, min, max) = (keyed().sum(), keyed().min(), keyed().max());
        let rest = match is_even(min.unwrap_or(0), of_each(all), max.unwrap_or(0)) {
            true if all > 0 => "; the records with a key are even",
            _ => "",
        };
        if totals.assigned_records > 0 {
            let (records, by) = (load.keyless, totals.assigner);
            let cause = format!("{records} records that {by} placed here, not their key{rest}");
            self.fact("cause", cause);
            return true;
        }
        let on = if keyless.max == keyless.records { ", all on this partition" } else { "" };
        let records = load.keyless;
        self.fact("cause", format!("{records} records without a key{on}{rest}"));
        // The partitioner is known unless the input has the partitions.
        let is_asked =
            |row: &Client| totals.explicit_records > 0 || row.partitioner == totals.partitioner;
        let why = PartitionCount::new(totals.partitions)
            .filter(|_| !on.is_empty())
            .and_then(|n| null_keys_on(load.partition, n, is_asked));
        match why {
            Some(why) => why.into_iter().for_each(|(name, value)| self.fact(name, value)),
            None => {
                self.advice(spread, KeyAspect::Missing);
            }
        }
        true
    }

    /// The empty key is a hot key, or at least half of the fullest partition's excess.
    fn empty_keys(&mut self, spread: &Spread) -> bool {
        let totals = &spread.totals;
        let (Some(load), Some(hot)) = (spread.fullest(), &spread.heaviest) else { return false };
        let is_only_here = hot.lies_on == [load.partition];
        let (records, excess) = (hot.records as f64, load.records as f64 - totals.mean);
        let is_cause = records > totals.mean || is_only_here && records * 2.0 >= excess;
        if hot.key.bytes() != Some(b"") || !hot.lies_on.contains(&load.partition) || !is_cause {
            return false;
        }
        self.fact("cause", format!("{} of the records have an empty key", percent(hot.share)));
        // Only partitions that come from the input say something about the client.
        let why = PartitionCount::new(totals.partitions)
            .filter(|_| is_only_here && totals.explicit_records > 0)
            .map(|n| empty_keys_on(load.partition, n));
        match why {
            Some(why) => why.into_iter().for_each(|(name, value)| self.fact(name, value)),
            None => {
                self.advice(spread, KeyAspect::Empty);
            }
        }
        true
    }

    /// One key has more records than the average partition.
    fn hot_key(&mut self, spread: &Spread) -> bool {
        let (Some(load), Some(hot)) = (spread.fullest(), &spread.heaviest) else { return false };
        if hot.records as f64 <= spread.totals.mean || !hot.lies_on.contains(&load.partition) {
            return false;
        }
        let share = percent(hot.share);
        self.fact("cause", format!("one key has {share} of the records: {}", hot.key.text()));
        let is_null = NULL_LIKE.iter().any(|text| hot.key.bytes() == Some(text.as_bytes()));
        self.advice(spread, if is_null { KeyAspect::NullLike } else { KeyAspect::Evenness });
        true
    }

    /// The first partitions are equally full, and the others equally less.
    fn grown(&mut self, spread: &Spread) -> bool {
        let records: Vec<u64> = spread.per_partition.iter().map(|load| load.records).collect();
        let is_level = |records: &[u64]| {
            let mean = records.iter().sum::<u64>() as f64 / records.len().max(1) as f64;
            // Three standard deviations more than a difference that does not matter.
            let most = mean * (MATTERS - 1.0) + 3.0 * mean.sqrt();
            let is_near = |it: &u64| (*it as f64 - mean).abs() <= most;
            records.iter().all(is_near).then_some(mean)
        };
        // One partition of two may have more records for many reasons.
        let steps = if records.len() > 2 { 1..records.len() } else { 0..0 };
        let step = steps.into_iter().find_map(|at| {
            let (before, after) = records.split_at_checked(at)?;
            let (high, low) = (is_level(before)?, is_level(after)?);
            let least = low * MATTERS * MATTERS + 6.0 * high.sqrt();
            (low > 0.0 && high > least).then_some((at, high, low))
        });
        let Some((before, high, low)) = step.filter(|_| spread.totals.explicit_records > 0) else {
            return false;
        };
        let first = match before {
            1 => format!("the first partition has {high:.0} records"),
            _ => format!("the first {before} partitions have {high:.0} records each"),
        };
        self.fact("cause", format!("{first}, and each of the others {low:.0}"));
        self.fact(
            "why",
            format!(
                "partitions were probably added when the topic had {before}: new ones have only newer \
                 records"
            ),
        );
        self.fact("fix", "none needed. To see the load since then, add --since TIME");
        true
    }

    /// The fullest partition has more keys than others, or busier ones.
    fn many_or_busy_keys(&mut self, spread: &Spread) -> bool {
        let (Some(load), Some(fullest)) = (spread.fullest(), &spread.keys.fullest) else {
            return false;
        };
        if load.partition != fullest.partition {
            return false;
        }
        let chance = spread.keys.hash_chance.as_ref().map(|chance| chance.verdict);
        // Half of the keys that should be elsewhere are here.
        let is_most = (fullest.by_keys - 1.0) * 2.0 >= f64::from(spread.totals.partitions - 1);
        let is_uneven = chance == Some(ChanceVerdict::Uneven);
        if spread.totals.explicit_records > 0 && is_uneven && is_most {
            let (here, all) = (load.keys, spread.keys.keys);
            let keys = if here == all { format!("all {all}") } else { format!("{here} of {all}") };
            let cause = format!("{keys} keys are on partition {}", load.partition);
            self.fact("cause", cause);
            keys_on(load.partition).into_iter().for_each(|(name, value)| self.fact(name, value));
            return true;
        }
        let (keys, busy) = (fullest.by_keys >= MATTERS, fullest.by_weight >= MATTERS);
        let more = [
            keys.then(|| format!("{:.1} times as many keys as the average", fullest.by_keys)),
            busy.then(|| format!("{:.1} times as many records per key", fullest.by_weight)),
        ];
        let more: Vec<String> = more.into_iter().flatten().collect();
        if more.is_empty() {
            return false;
        }
        self.fact("cause", format!("partition {} has {}", load.partition, more.join(", and ")));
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
                ChanceVerdict::NotByKey => {
                    self.not_by_key(spread);
                    return true;
                }
                ChanceVerdict::TooEven => return true,
            };
            self.fact("why", why);
        }
        if !self.advice(spread, KeyAspect::Cardinality) {
            self.advice(spread, KeyAspect::Evenness);
        }
        true
    }

    /// Records of one key are on several partitions: another key does not change that.
    fn not_by_key(&mut self, spread: &Spread) {
        let (why, fix) = match spread.totals.explicit_records {
            0 => ("this partitioner ignores the key", "use a partitioner that uses the key"),
            _ => (
                "the same key is on several partitions: two partitioners wrote this topic, partitions were \
                 added, or a producer ignores the key",
                "first find out which of these it is: copartition identify",
            ),
        };
        self.fact("why", why);
        self.fact("fix", fix);
    }

    /// Adds the fix for an aspect of the keys, if there is one.
    fn advice(&mut self, spread: &Spread, aspect: KeyAspect) -> bool {
        let finding = spread.keys.key_health.iter().find(|finding| finding.aspect == aspect);
        let advice = finding.and_then(|finding| finding.advice.as_ref());
        if let Some(advice) = advice {
            self.fact("fix", advice);
        }
        advice.is_some()
    }
}

impl Spread {
    /// The first of equally full partitions.
    fn fullest(&self) -> Option<&PartitionLoad> {
        self.per_partition.iter().find(|load| load.records == self.totals.max)
    }
}
