//! Who wrote a topic, how and when, and the records that come of it.

use std::collections::HashSet;
use std::fmt::{self, Display};
use std::ops::Range;

use copartition::{PartitionCount, Rule};
use fastrand::Rng;

use crate::Outcome;
use crate::key_form::{Entity, KeyForm};
use crate::topic::{Record, Topic, put_in_order};

/// Each history starts on day 0, and is read when this day begins.
pub(crate) const TODAY: u32 = 30;
pub(crate) const DAY: i64 = 86_400_000;
/// The start of day 0, in milliseconds since 1970: 2026-01-01.
pub(crate) const START: i64 = 1_767_225_600_000;

#[derive(Clone, Debug)]
pub(crate) struct History {
    pub(crate) name: &'static str,
    /// The partition count today.
    pub(crate) partitions: u32,
    pub(crate) growth: Option<Growth>,
    /// A growth before that one.
    pub(crate) earlier_growth: Option<Growth>,
    pub(crate) is_compacted: bool,
    pub(crate) traffic: Traffic,
    pub(crate) popularity: Popularity,
    /// Whether one record in ten of each producer is a tombstone.
    pub(crate) has_deletes: bool,
    /// How many records are sent, about as many on each day.
    pub(crate) records: u32,
    /// How many entities each family has; `None` if each record has a new one.
    pub(crate) entities: Option<u32>,
    /// How many of the first entities every producer always sends to partition 0.
    pub(crate) pinned_tenants: u32,
    pub(crate) producers: Vec<Producer>,
    /// It decides who sends each record, and about which entity.
    pub(crate) seed: u64,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Growth {
    pub(crate) from: u32,
    pub(crate) day: u32,
}

/// When a day's records are sent.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Traffic {
    Even,
    OfficeHours,
    /// Within a few seconds, three times per day.
    Bursts,
}

/// Which entity a record is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Popularity {
    Equal,
    /// A few entities have most records.
    Skewed,
    /// Each entity has its records within a short time, as an order has.
    ShortLived,
}

/// How many short-lived entities exist at a time.
const ALIVE: u32 = 4;

#[derive(Clone, Debug)]
pub(crate) struct Producer {
    pub(crate) placing: Placing,
    /// The partition count that it always uses, whatever the topic has.
    pub(crate) stale_count: Option<u32>,
    pub(crate) form: KeyForm,
    pub(crate) family: &'static str,
    /// Its weight among the producers that write on the same day.
    pub(crate) share: u32,
    pub(crate) days: Range<u32>,
    /// If it is a job that sends its records at once: the days from one run to the next.
    pub(crate) runs_every: Option<u32>,
    pub(crate) sends_tombstones: bool,
    /// Whether a header says that each record had the same partition in its source.
    pub(crate) names_source_partition: bool,
}

/// How a producer chooses a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Placing {
    /// The rule of this name, over the key's bytes.
    Rule(&'static str),
    /// Murmur2 over the entity's text, as Kafka Streams does for the keys that it wraps.
    InnerKey,
    /// Java's `hashCode` of the entity's text, as a broker does for its own topics.
    Coordinator,
    /// The entity's number modulo the count.
    Modulo,
    /// A function of the entity that no client has.
    Custom,
    Always(u32),
    Random,
}

impl Producer {
    /// Makes a producer that writes text keys on all days.
    pub(crate) const fn new(placing: Placing) -> Self {
        Self {
            placing,
            stale_count: None,
            form: KeyForm::Text,
            family: "user",
            share: 100,
            days: 0..TODAY,
            runs_every: None,
            sends_tombstones: false,
            names_source_partition: false,
        }
    }

    pub(crate) fn stale(self, count: u32) -> Self {
        Self { stale_count: Some(count), ..self }
    }

    pub(crate) fn form(self, form: KeyForm) -> Self {
        Self { form, ..self }
    }

    pub(crate) fn family(self, family: &'static str) -> Self {
        Self { family, ..self }
    }

    pub(crate) fn share(self, share: u32) -> Self {
        Self { share, ..self }
    }

    pub(crate) fn days(self, days: Range<u32>) -> Self {
        Self { days, ..self }
    }
}

impl History {
    /// Makes a history of 600 records about 80 entities, on 12 partitions.
    pub(crate) fn of(producers: impl Into<Vec<Producer>>) -> Self {
        Self {
            name: "orders",
            partitions: 12,
            growth: None,
            earlier_growth: None,
            is_compacted: false,
            traffic: Traffic::Even,
            popularity: Popularity::Equal,
            has_deletes: false,
            records: 600,
            entities: Some(80),
            pinned_tenants: 0,
            producers: producers.into(),
            seed: 1,
        }
    }

    /// Returns the topic as it is today.
    pub(crate) fn topic(&self) -> Outcome<Topic> {
        let mut rng = Rng::with_seed(self.seed);
        let mut records = Vec::new();
        for index in 0..self.records {
            let elapsed = i64::from(index) * i64::from(TODAY) * DAY / i64::from(self.records);
            let (jitter, day) = (rng.i64(0..1000), (elapsed / DAY) as u32);
            let Some((sender, producer)) = self.sender(day, &mut rng) else { continue };
            let time = START + self.send_time(producer, elapsed) + jitter;
            let number = self.entity_number(index, &mut rng);
            let entity = Entity { family: producer.family, number };
            let partition = self.place(producer, entity, time, &mut rng)?;
            records.push(Record {
                producer: sender,
                entity,
                form: producer.form,
                key: producer.form.key(entity, time),
                partition,
                offset: 0,
                time,
                is_tombstone: producer.sends_tombstones || self.has_deletes && rng.u32(0..10) == 0,
                names_source_partition: producer.names_source_partition,
            });
        }
        put_in_order(&mut records);
        if self.is_compacted {
            compact(&mut records);
        }
        let count = PartitionCount::try_from(i64::from(self.partitions))?;
        Ok(Topic { name: self.name, count, is_compacted: self.is_compacted, records, skipped: 0 })
    }

    /// Returns when a record is sent that became due at this time. Both count from the start.
    fn send_time(&self, producer: &Producer, due: i64) -> i64 {
        let in_bursts =
            |start: i64, pause: i64| due - (due - start) % pause + (due - start) % pause / 2000;
        match (producer.runs_every, self.traffic) {
            (Some(days), _) => {
                in_bursts(i64::from(producer.days.start) * DAY, i64::from(days) * DAY) + DAY / 12
            }
            (None, Traffic::Even) => due,
            (None, Traffic::OfficeHours) => due - due % DAY + DAY / 3 + due % DAY / 3,
            (None, Traffic::Bursts) => in_bursts(0, DAY / 3),
        }
    }

    fn entity_number(&self, index: u32, rng: &mut Rng) -> u32 {
        let Some(entities) = self.entities else { return 1 + index };
        1 + match self.popularity {
            Popularity::Equal => rng.u32(0..entities),
            Popularity::Skewed => (0..3).fold(entities - 1, |most, _| rng.u32(0..=most)),
            Popularity::ShortLived => index * entities / self.records + rng.u32(0..ALIVE),
        }
    }

    /// Returns the numbers of the entities that will get more than one record, or another one.
    pub(crate) fn future_entities(&self) -> Range<u32> {
        match (self.entities, self.popularity) {
            (None, _) => 0..0,
            (Some(entities), Popularity::ShortLived) => entities..entities + 10 * ALIVE,
            (Some(entities), _) => 1..entities + 1,
        }
    }

    /// Returns the partition to which a producer sends an entity at this time.
    pub(crate) fn place(
        &self,
        producer: &Producer,
        entity: Entity,
        time: i64,
        rng: &mut Rng,
    ) -> Outcome<u32> {
        let count = producer.stale_count.unwrap_or(self.partitions_at(time));
        let key = producer.form.key(entity, time).unwrap_or_default();
        Ok(match producer.placing {
            _ if entity.number <= self.pinned_tenants => 0,
            Placing::Rule(rule) => partition_by(rule, &key, count)?,
            Placing::InnerKey => partition_by("murmur2", entity.text().as_bytes(), count)?,
            Placing::Coordinator => {
                let step = |hash: i32, byte: u8| hash.wrapping_mul(31).wrapping_add(byte.into());
                entity.text().bytes().fold(0, step).unsigned_abs() % count
            }
            Placing::Modulo => entity.number % count,
            Placing::Custom => Rng::with_seed(entity.number.into()).u32(0..count),
            Placing::Always(partition) => partition,
            Placing::Random => rng.u32(0..count),
        })
    }

    pub(crate) fn partitions_at(&self, time: i64) -> u32 {
        let later = self
            .earlier_growth
            .into_iter()
            .chain(self.growth)
            .find(|growth| time < start_of(growth.day));
        later.map_or(self.partitions, |growth| growth.from)
    }

    /// Returns the rule with which a producer keeps the keys of each tenant together.
    pub(crate) fn tenant_rule(&self) -> Option<&'static str> {
        self.producers.iter().find_map(|producer| match producer.placing {
            Placing::Rule(rule) if rule.contains('+') => Some(rule),
            _ => None,
        })
    }

    /// Returns the producers that still write.
    pub(crate) fn current_producers(&self) -> impl Iterator<Item = &Producer> {
        self.producers.iter().filter(|producer| producer.days.end == TODAY)
    }

    /// Draws one of the day's producers, by their shares, and returns it with its index.
    fn sender(&self, day: u32, rng: &mut Rng) -> Option<(usize, &Producer)> {
        let active = || self.producers.iter().enumerate().filter(|(_, it)| it.days.contains(&day));
        let drawn = rng.u32(0..active().map(|(_, it)| it.share).sum::<u32>().max(1));
        let mut shares = 0;
        active().find(|(_, producer)| {
            shares += producer.share;
            drawn < shares
        })
    }
}

/// Tells the story, with one line for each producer.
impl Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} records in {TODAY} days on {} partitions", self.records, self.partitions)?;
        for Growth { from, day } in self.earlier_growth.iter().chain(&self.growth) {
            write!(f, " ({from} before day {day})")?;
        }
        match self.entities {
            Some(entities) => write!(f, ", {entities} entities, {:?}", self.popularity)?,
            None => write!(f, ", unique ids")?,
        }
        write!(f, ", {:?}{}", self.traffic, if self.has_deletes { ", with deletes" } else { "" })?;
        if self.pinned_tenants > 0 {
            write!(f, ", {} pinned to partition 0", self.pinned_tenants)?;
        }
        writeln!(f, "{}", if self.is_compacted { ", compacted" } else { "" })?;
        for Producer {
            placing,
            stale_count,
            form,
            family,
            share,
            days,
            runs_every,
            sends_tombstones,
            ..
        } in &self.producers
        {
            let job = runs_every.map(|days| format!(", every {days} days")).unwrap_or_default();
            let deletes = if *sends_tombstones { ", only deletes" } else { "" };
            let count = stale_count.map(|count| format!(" % {count}")).unwrap_or_default();
            writeln!(
                f,
                "  days {days:?}, share {share}: {placing:?}{count}, {family} as {form:?}{job}{deletes}"
            )?;
        }
        Ok(())
    }
}

pub(crate) const fn start_of(day: u32) -> i64 {
    START + day as i64 * DAY
}

pub(crate) fn partition_by(rule: &str, key: &[u8], count: u32) -> Outcome<u32> {
    if let Some(rule) = rule.strip_suffix("+before=:") {
        return partition_by(rule, key.split(|byte| *byte == b':').next().unwrap_or(key), count);
    }
    let rule = Rule::named(rule).ok_or_else(|| format!("no rule is called {rule}"))?;
    Ok(rule.partition(key, PartitionCount::try_from(i64::from(count))?))
}

/// Keeps the last record of each key on each partition: a broker compacts each partition by itself.
pub(crate) fn compact(records: &mut Vec<Record>) {
    let mut seen = HashSet::new();
    records.reverse();
    records.retain(|record| seen.insert((record.key.clone(), record.partition)));
    records.reverse();
}
