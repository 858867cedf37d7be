//! Generates a random [`History`] from a seed: a topic with one producer, and up to two events,
//! such as a second producer or added partitions.
//!
//! A harmless history must not produce the same records as a harmful one, because no command could
//! then be right about both. Comments mark the histories that are excluded for this reason.
//!
//! Only `simulation` draws histories, and no test depends on the history of a particular seed.

use std::ops::Range;

use fastrand::Rng;

use crate::history::{Growth, History, Placement, Popularity, Producer, TODAY, Traffic};
use crate::key_form::KeyForm::{self, *};

/// The default rules of Java, librdkafka and Sarama. Java's is repeated, so that it is drawn most
/// often.
const RULES: [&str; 5] = ["murmur2", "murmur2", "murmur2", "crc32", "fnv1a-abs"];

/// Pairs of the first producer's key form, and a second form in which another producer may write
/// the same entities.
const FORMS: [(KeyForm, KeyForm); 14] = [
    (Text, TrailingSpace),
    (Text, TrailingNewline),
    (Text, Capitalized),
    (LeadingZeros, Digits),
    (Digits, Long),
    (Uuid, UpperUuid),
    (UuidBytes, GuidBytes),
    (Json, SpacedJson),
    (Envelope, Json),
    (Avro(1), Avro(2)),
    (Avro(1), Text),
    (Apicurio(1), Apicurio(2)),
    (Glue(1), Glue(2)),
    (Protobuf, ProtobufWithoutIndex),
];

/// Returns the [`plain_history`] of `seed` with the irregularities of real traffic, such as bursts,
/// popular keys, periodic jobs and tombstones.
pub(crate) fn history(seed: u64) -> History {
    use Popularity::{Equal, ShortLived, Skewed};
    let mut history = plain_history(seed);
    let rng = &mut Rng::with_seed(!history.seed);
    history.record_count *= choose(rng, [1, 1, 1, 1, 2, 8]);
    history.traffic = choose(rng, [Traffic::Even, Traffic::OfficeHours, Traffic::Bursts]);
    history.popularity = choose(rng, [Equal, Equal, Skewed, ShortLived]);
    history.has_tombstones = history.is_compacted && rng.bool();
    if let Some(Growth { old_count, day }) = history.growth
        && old_count > 2
        && rng.bool()
    {
        history.earlier_growth = Some(Growth { old_count: old_count.div_ceil(2), day: day / 2 });
    }

    // The first producer always writes values, and writes continuously.
    for producer in history.producers.iter_mut().skip(1) {
        producer.days_between_runs = choose(rng, [None, None, None, Some(1), Some(1), Some(7)]);
        producer.sends_only_tombstones = history.is_compacted && rng.u32(0..4) == 0;
    }
    match rng.u32(0..4) {
        0 => partition_by_tenant(&mut history, rng),
        1 | 2 => use_c_key_forms(&mut history),
        _ => {}
    }

    // One partition is Kafka's default. If such a topic grew only today, it would have the records
    // of a producer that always chooses partition 0.
    if let Some(first_growth) = history.earlier_growth.as_mut().or(history.growth.as_mut())
        && first_growth.day < TODAY
        && rng.u32(0..4) == 0
    {
        first_growth.old_count = 1;
    }
    history
}

/// Puts a tenant into all keys. The producers with the first producer's placement then hash only
/// the tenant, and other clients hash the entire key. Does nothing if the history has few or unique
/// entities, or several key forms.
fn partition_by_tenant(history: &mut History, rng: &mut Rng) {
    let Some(first) = history.producers.first().cloned() else { return };

    // With few entities, each tenant has one key, so a tenant rule keeps nothing together.
    let has_few_entities = history.entity_count.is_none_or(|entity_count| entity_count < 30);
    if has_few_entities || history.producers.iter().any(|producer| producer.form != first.form) {
        return;
    }
    let tenant_rule = choose(rng, ["murmur2+before=:", "murmur2+before=:", "crc32+before=:"]);
    for producer in &mut history.producers {
        producer.form = WithTenant;
        producer.placement = match producer.placement {
            placement if placement == first.placement => Placement::Rule(tenant_rule),
            Placement::Rule(_) => Placement::Rule(choose(rng, RULES)),
            other => other,
        };
    }
}

/// Replaces key forms with the typical mistakes of a producer written in C: trailing white space
/// becomes a NUL terminator, and digits beside longs become little-endian longs.
fn use_c_key_forms(history: &mut History) {
    let has_longs = history.producers.iter().any(|producer| producer.form == Long);
    for producer in &mut history.producers {
        match producer.form {
            TrailingSpace | TrailingNewline => producer.form = TrailingNul,
            Digits if has_longs => producer.form = LittleEndian,
            _ => {}
        }
    }
}

/// Returns a history whose records are evenly spread over its time and its entities.
fn plain_history(seed: u64) -> History {
    let rng = &mut Rng::with_seed(seed);
    let (form, other_form) = choose(rng, FORMS);
    let first = Producer::new(Placement::Rule(choose(rng, RULES))).form(form);

    // 0 stands for unique ids: every record has a new entity.
    let entity_count = choose(rng, [5, 6, 12, 30, 80, 80, 300, 2000, 0, 0]);
    let mut history = History {
        partition_count: choose(rng, [3, 4, 6, 10, 12, 12, 18, 24, 32, 50]),
        record_count: choose(rng, [150, 300, 600]),
        entity_count: (entity_count > 0).then_some(entity_count),
        // Compaction leaves one record per key, so unique ids would look like keys that come again.
        is_compacted: entity_count > 0 && rng.u32(0..4) == 0,
        seed: rng.u64(..),
        ..History::new([first.clone()])
    };
    let event_count = choose(rng, [0, 1, 1, 1, 1, 2, 2]);
    for _ in 0..event_count {
        add_event(&mut history, &first, other_form, rng);
    }
    history
}

/// Adds one random event. A new producer is a variation of `first`, the history's original
/// producer: it has another rule (possibly with another family), a fixed or random partition, a
/// stale partition count or the key form `other_form`. The other events pin entities or add
/// partitions.
fn add_event(history: &mut History, first: &Producer, other_form: KeyForm, rng: &mut Rng) {
    let other_client = loop {
        let placement = Placement::Rule(choose(rng, RULES));
        if placement != first.placement {
            break Producer { placement, ..first.clone() };
        }
    };
    let smaller_count = rng.u32(history.partition_count.div_ceil(2)..history.partition_count);

    match rng.u32(0..12) {
        0 | 1 => add_concurrent_producer(history, other_client, rng),
        2 | 3 => add_successor(history, other_client, rng),
        // Numeric keys do not contain the family, so two entities would share one key.
        4 | 5 if !matches!(first.form, Digits | LeadingZeros) => {
            add_concurrent_producer(history, other_client.family("report"), rng);
        }
        // A stale producer is never a successor: alone, it writes the records of a topic that grew.
        6 => add_concurrent_producer(history, first.clone().stale_count(smaller_count), rng),
        7 => add_concurrent_producer(history, first.clone().form(other_form), rng),
        8 => add_successor(history, first.clone().form(other_form), rng),
        9 => {
            let placement = choose(rng, [Placement::Always(0), Placement::Random]);
            add_concurrent_producer(history, Producer { placement, ..first.clone() }, rng);
        }
        10 => {
            let max_pinned = (history.entity_count.unwrap_or(0) / 10).clamp(1, 5);
            history.pinned_entities = rng.u32(1..=max_pinned);
        }
        _ => {
            let day = choose(rng, [5, 15, 25, TODAY]);
            history.growth = Some(Growth { old_count: smaller_count, day });
        }
    }
}

/// Adds a producer that writes beside the others, with a random weight and period.
fn add_concurrent_producer(history: &mut History, producer: Producer, rng: &mut Rng) {
    let periods: [Range<u32>; 5] = [0..TODAY, 0..TODAY, 0..15, 12..16, 23..TODAY];
    let weight = choose(rng, [2, 5, 20, 50, 100, 400]);
    history.producers.push(producer.weight(weight).days(choose(rng, periods)));
}

/// Adds a producer that replaces the first one, at once or after some days on which both write.
fn add_successor(history: &mut History, producer: Producer, rng: &mut Rng) {
    let day = choose(rng, [7, 15, 23]);
    let overlap = choose(rng, [0, 0, 2]);
    if let Some(first) = history.producers.first_mut() {
        first.days.end = day;
    }
    history.producers.push(producer.days(day - overlap..TODAY));
}

/// Returns a random element of `choices`. Repeating an element makes it more likely.
fn choose<T, const N: usize>(rng: &mut Rng, choices: [T; N]) -> T {
    // Unlike a `usize`, a `u32` index gives the same draw on every platform.
    Vec::from(choices).swap_remove(rng.u32(0..N as u32) as usize)
}
