//! [`History`] describes who wrote a simulated topic, how and when, and generates the topic's
//! records.
//!
//! A history lasts 30 days. Its records are pseudorandom, and the same in every run. A test that
//! needs a coincidence among the records arranges it explicitly.

use std::collections::HashSet;
use std::fmt::{self, Display};
use std::ops::Range;

use copartition::{PartitionCount, Rule};
use fastrand::Rng;

use crate::TestResult;
use crate::key_form::{Entity, KeyForm};
use crate::topic::{Record, Topic, sort_and_assign_offsets};

/// The day at whose start the topic is analyzed. Records are sent on the days `0..TODAY`.
pub(crate) const TODAY: u32 = 30;
/// The length of a day in milliseconds.
pub(crate) const DAY: i64 = 86_400_000;
/// The timestamp at which day 0 starts: 2026-01-01, in milliseconds since 1970.
pub(crate) const START: i64 = 1_767_225_600_000;

/// The description of a simulated topic and its producers.
#[derive(Clone, Debug)]
pub(crate) struct History {
    /// The topic's name.
    pub(crate) name: &'static str,
    /// The partition count today.
    pub(crate) partition_count: u32,
    /// The latest increase of the partition count, if there was one.
    pub(crate) growth: Option<Growth>,
    /// An increase of the partition count before `growth`.
    pub(crate) earlier_growth: Option<Growth>,
    pub(crate) is_compacted: bool,
    pub(crate) traffic: Traffic,
    pub(crate) popularity: Popularity,
    /// Whether about one record in ten of each producer is a tombstone.
    pub(crate) has_tombstones: bool,
    /// The number of records that are sent, about equally many on each day. Days without an active
    /// producer and compaction reduce the number in the topic.
    pub(crate) record_count: u32,
    /// The number of entities in each family, or `None` if every record has a new entity.
    pub(crate) entity_count: Option<u32>,
    /// Every producer sends the entities numbered from 1 to this value to partition 0, whatever its
    /// placement is.
    pub(crate) pinned_entities: u32,
    pub(crate) producers: Vec<Producer>,
    /// The seed of all random choices, such as each record's producer and entity.
    pub(crate) seed: u64,
}

/// An increase of the topic's partition count.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Growth {
    /// The partition count before the increase.
    pub(crate) old_count: u32,
    /// The day at whose start the partitions are added.
    pub(crate) day: u32,
}

/// How the records of a day are distributed over its hours.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Traffic {
    /// Evenly over the entire day.
    Even,
    /// From 08:00 to 16:00.
    OfficeHours,
    /// In three bursts per day, of about 15 seconds each.
    Bursts,
}

/// How the records are distributed over the entities.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Popularity {
    /// Every entity is equally likely.
    Equal,
    /// A few entities have most records.
    Skewed,
    /// Each entity has its records within a short time, as an order has.
    ShortLived,
}

/// The number of short-lived entities that get records at any one time.
const LIVE_ENTITIES: u32 = 4;
/// A burst sends the records of a period in a time that is shorter by this factor.
const BURST_SPEEDUP: i64 = 2000;
/// The time of day at which a periodic job runs: 02:00.
const JOB_START: i64 = DAY / 12;

/// A simulated application that writes to the topic.
#[derive(Clone, Debug)]
pub(crate) struct Producer {
    pub(crate) placement: Placement,
    /// A partition count that the producer always uses, instead of the topic's.
    pub(crate) stale_count: Option<u32>,
    /// How the producer serializes its keys.
    pub(crate) form: KeyForm,
    /// The family of the entities that it writes. Only producers of one family share entities.
    pub(crate) family: &'static str,
    /// The producer's traffic, relative to the other producers that write on the same day.
    pub(crate) weight: u32,
    /// The days on which it writes. A producer whose days end with [`TODAY`] is still active.
    pub(crate) days: Range<u32>,
    /// For a periodic job that sends its records in bursts, the days from one run to the next.
    pub(crate) days_between_runs: Option<u32>,
    pub(crate) sends_only_tombstones: bool,
    /// Whether its records are dead letters with a header that says that they had the same
    /// partition in their source topic.
    pub(crate) has_source_partition_header: bool,
}

/// How a producer chooses a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Placement {
    /// The rule with this name, applied to the key's bytes. With the suffix `+before=:`, it hashes
    /// only the tenant, which is the text before the first colon.
    Rule(&'static str),
    /// Murmur2 over the entity's text, as Kafka Streams does for the keys that it wraps.
    InnerKey,
    /// Java's `hashCode` of the entity's text, as a broker does for its own topics.
    Coordinator,
    /// The entity's number modulo the count.
    Modulo,
    /// A function of the entity that no client has.
    Custom,
    /// This partition, for every key.
    Always(u32),
    /// A random partition for each record.
    Random,
}

impl Producer {
    /// Creates a producer that writes keys such as `user-7` on all days, with a weight of 100.
    pub(crate) const fn new(placement: Placement) -> Self {
        Self {
            placement,
            stale_count: None,
            form: KeyForm::Text,
            family: "user",
            weight: 100,
            days: 0..TODAY,
            days_between_runs: None,
            sends_only_tombstones: false,
            has_source_partition_header: false,
        }
    }

    pub(crate) fn stale_count(self, partition_count: u32) -> Self {
        Self { stale_count: Some(partition_count), ..self }
    }

    pub(crate) fn form(self, form: KeyForm) -> Self {
        Self { form, ..self }
    }

    pub(crate) fn family(self, family: &'static str) -> Self {
        Self { family, ..self }
    }

    pub(crate) fn weight(self, weight: u32) -> Self {
        Self { weight, ..self }
    }

    pub(crate) fn days(self, days: Range<u32>) -> Self {
        Self { days, ..self }
    }
}

impl History {
    /// Creates a history of 600 records about 80 entities, on 12 partitions.
    pub(crate) fn new(producers: impl Into<Vec<Producer>>) -> Self {
        Self {
            name: "orders",
            partition_count: 12,
            growth: None,
            earlier_growth: None,
            is_compacted: false,
            traffic: Traffic::Even,
            popularity: Popularity::Equal,
            has_tombstones: false,
            record_count: 600,
            entity_count: Some(80),
            pinned_entities: 0,
            producers: producers.into(),
            seed: 1,
        }
    }

    /// Generates the topic as it is at the start of [`TODAY`].
    pub(crate) fn to_topic(&self) -> TestResult<Topic> {
        let mut rng = Rng::with_seed(self.seed);
        let mut records = Vec::new();
        for index in 0..self.record_count {
            let elapsed = i64::from(index) * i64::from(TODAY) * DAY / i64::from(self.record_count);
            let jitter = rng.i64(0..1000);
            let day = (elapsed / DAY) as u32;
            let Some((producer_index, producer)) = self.draw_sender(day, &mut rng) else {
                continue;
            };
            let timestamp = START + self.send_time(producer, elapsed) + jitter;
            let number = self.draw_entity_number(index, &mut rng);
            let entity = Entity { family: producer.family, number };
            let partition = self.place(producer, entity, timestamp, &mut rng)?;
            let is_tombstone =
                producer.sends_only_tombstones || (self.has_tombstones && rng.u32(0..10) == 0);
            records.push(Record {
                producer_index,
                entity,
                form: producer.form,
                key: producer.form.serialize(entity, timestamp),
                partition,
                offset: 0,
                timestamp,
                is_tombstone,
                has_source_partition_header: producer.has_source_partition_header,
            });
        }
        sort_and_assign_offsets(&mut records);
        if self.is_compacted {
            compact(&mut records);
        }
        let partition_count = PartitionCount::try_from(i64::from(self.partition_count))?;
        Ok(Topic {
            name: self.name,
            partition_count,
            is_compacted: self.is_compacted,
            records,
            skipped_records: 0,
        })
    }

    /// Returns when `producer` sends a record that even traffic would send at `due`. Both times are
    /// milliseconds since the start of day 0.
    fn send_time(&self, producer: &Producer, due: i64) -> i64 {
        // Squeezes the records of each period into the period's beginning.
        let in_bursts = |first_burst: i64, period: i64| {
            let time_in_period = (due - first_burst) % period;
            due - time_in_period + time_in_period / BURST_SPEEDUP
        };
        if let Some(days) = producer.days_between_runs {
            let first_day = i64::from(producer.days.start) * DAY;
            return in_bursts(first_day, i64::from(days) * DAY) + JOB_START;
        }

        match self.traffic {
            Traffic::Even => due,
            Traffic::OfficeHours => {
                let time_of_day = due % DAY;
                let opening_time = due - time_of_day + DAY / 3;
                opening_time + time_of_day / 3
            }
            Traffic::Bursts => in_bursts(0, DAY / 3),
        }
    }

    /// Draws the entity of the record with this index. Entities are numbered from 1.
    fn draw_entity_number(&self, index: u32, rng: &mut Rng) -> u32 {
        let Some(entity_count) = self.entity_count else { return 1 + index };
        1 + match self.popularity {
            Popularity::Equal => rng.u32(0..entity_count),
            // Each draw is the upper limit of the next, which favors small numbers.
            Popularity::Skewed => (0..3).fold(entity_count - 1, |max, _| rng.u32(0..=max)),
            Popularity::ShortLived => {
                index * entity_count / self.record_count + rng.u32(0..LIVE_ENTITIES)
            }
        }
    }

    /// Returns the numbers of the entities that active producers will write repeatedly from today
    /// on. The range is empty if every record has a new entity.
    pub(crate) fn future_entities(&self) -> Range<u32> {
        match (self.entity_count, self.popularity) {
            (None, _) => 0..0,
            // Short-lived entities of the past get no more records, so take some of the next ones.
            (Some(entity_count), Popularity::ShortLived) => {
                entity_count..entity_count + 10 * LIVE_ENTITIES
            }
            (Some(entity_count), _) => 1..entity_count + 1,
        }
    }

    /// Returns the partition to which `producer` sends `entity` at `timestamp`.
    pub(crate) fn place(
        &self,
        producer: &Producer,
        entity: Entity,
        timestamp: i64,
        rng: &mut Rng,
    ) -> TestResult<u32> {
        let count = producer.stale_count.unwrap_or(self.partition_count_at(timestamp));
        let key = producer.form.serialize(entity, timestamp).unwrap_or_default();
        Ok(match producer.placement {
            _ if entity.number <= self.pinned_entities => 0,
            Placement::Rule(rule) => partition_by_rule(rule, &key, count)?,
            Placement::InnerKey => partition_by_rule("murmur2", entity.text().as_bytes(), count)?,
            Placement::Coordinator => {
                let hash_code_step =
                    |hash: i32, byte: u8| hash.wrapping_mul(31).wrapping_add(byte.into());
                entity.text().bytes().fold(0, hash_code_step).unsigned_abs() % count
            }
            Placement::Modulo => entity.number % count,
            Placement::Custom => Rng::with_seed(entity.number.into()).u32(0..count),
            Placement::Always(partition) => partition,
            Placement::Random => rng.u32(0..count),
        })
    }

    /// Returns the partition count that the topic had at `timestamp`.
    pub(crate) fn partition_count_at(&self, timestamp: i64) -> u32 {
        let mut growths = self.earlier_growth.into_iter().chain(self.growth);
        let next_growth = growths.find(|growth| timestamp < start_of(growth.day));
        next_growth.map_or(self.partition_count, |growth| growth.old_count)
    }

    /// Returns the first producer's rule that hashes only the tenant, such as `murmur2+before=:`,
    /// or `None` if no producer has such a rule.
    pub(crate) fn tenant_rule(&self) -> Option<&'static str> {
        self.producers.iter().find_map(|producer| match producer.placement {
            Placement::Rule(rule) if rule.contains('+') => Some(rule),
            _ => None,
        })
    }

    /// Returns the producers that still write.
    pub(crate) fn current_producers(&self) -> impl Iterator<Item = &Producer> {
        self.producers.iter().filter(|producer| producer.days.end == TODAY)
    }

    /// Draws one of the producers that write on `day`, in proportion to their weights, and returns
    /// its index and the producer. Returns `None` if no producer writes on that day.
    fn draw_sender(&self, day: u32, rng: &mut Rng) -> Option<(usize, &Producer)> {
        let mut active =
            self.producers.iter().enumerate().filter(|(_, producer)| producer.days.contains(&day));
        let total_weight: u32 = active.clone().map(|(_, producer)| producer.weight).sum();
        let drawn = rng.u32(0..total_weight.max(1));

        let mut cumulative_weight = 0;
        active.find(|(_, producer)| {
            cumulative_weight += producer.weight;
            drawn < cumulative_weight
        })
    }
}

/// Describes the history for a failure message: one line for the topic, and one for each producer.
impl Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} records in {TODAY} days on {} partitions",
            self.record_count, self.partition_count
        )?;
        for Growth { old_count, day } in self.earlier_growth.iter().chain(&self.growth) {
            write!(f, " ({old_count} before day {day})")?;
        }
        match self.entity_count {
            Some(entity_count) => write!(f, ", {entity_count} entities, {:?}", self.popularity)?,
            None => write!(f, ", unique ids")?,
        }
        write!(
            f,
            ", {:?}{}",
            self.traffic,
            if self.has_tombstones { ", with deletes" } else { "" }
        )?;
        if self.pinned_entities > 0 {
            write!(f, ", {} pinned to partition 0", self.pinned_entities)?;
        }
        writeln!(f, "{}", if self.is_compacted { ", compacted" } else { "" })?;
        for producer in &self.producers {
            writeln!(f, "  {producer}")?;
        }
        Ok(())
    }
}

impl Display for Producer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "days {:?}, share {}: {:?}", self.days, self.weight, self.placement)?;
        if let Some(count) = self.stale_count {
            write!(f, " % {count}")?;
        }
        write!(f, ", {} as {:?}", self.family, self.form)?;
        if let Some(days) = self.days_between_runs {
            write!(f, ", every {days} days")?;
        }
        if self.sends_only_tombstones {
            write!(f, ", only deletes")?;
        }
        Ok(())
    }
}

/// Returns the timestamp at which `day` starts.
pub(crate) const fn start_of(day: u32) -> i64 {
    START + day as i64 * DAY
}

/// Returns the partition of `key` among `count` partitions. `rule` is a name as in
/// [`Placement::Rule`].
pub(crate) fn partition_by_rule(rule: &str, key: &[u8], count: u32) -> TestResult<u32> {
    if let Some(rule) = rule.strip_suffix("+before=:") {
        let tenant = key.split(|byte| *byte == b':').next().unwrap_or(key);
        return partition_by_rule(rule, tenant, count);
    }
    let rule = Rule::named(rule).ok_or_else(|| format!("no rule is called {rule}"))?;
    Ok(rule.partition(key, PartitionCount::try_from(i64::from(count))?))
}

/// Keeps only the last record of each key on each partition. A broker compacts each partition
/// separately, so a split key keeps one record on each of its partitions.
pub(crate) fn compact(records: &mut Vec<Record>) {
    let mut seen = HashSet::new();
    records.reverse();
    records.retain(|record| seen.insert((record.key.clone(), record.partition)));
    records.reverse();
}
