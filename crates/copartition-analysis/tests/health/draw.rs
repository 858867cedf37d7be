//! Draws a history from a seed: a topic with one producer, and up to two things that happen to it.
//!
//! The records of a harmless history must not be those of a harmful one, since no command could then
//! be right about both. A comment names each such history that is left out.

use std::ops::Range;

use fastrand::Rng;

use crate::history::{Growth, History, Placing, Popularity, Producer, TODAY, Traffic};
use crate::key_form::KeyForm::{self, *};

/// The default rules of Java, librdkafka and Sarama. Java's is the most common one.
const RULES: [&str; 5] = ["murmur2", "murmur2", "murmur2", "crc32", "fnv1a-abs"];

/// A form of a key, and another in which a second producer may write the same entity.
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

/// Returns the history of [`plain_history`], with the irregularities of real traffic.
pub(crate) fn history(seed: u64) -> History {
    use Popularity::{Equal, ShortLived, Skewed};
    let mut history = plain_history(seed);
    let rng = &mut Rng::with_seed(!history.seed);
    history.records *= one_of(rng, [1, 1, 1, 1, 2, 8]);
    history.traffic = one_of(rng, [Traffic::Even, Traffic::OfficeHours, Traffic::Bursts]);
    history.popularity = one_of(rng, [Equal, Equal, Skewed, ShortLived]);
    history.has_deletes = history.is_compacted && rng.bool();
    let grew_twice = history.growth.filter(|growth| growth.from > 2 && rng.bool());
    history.earlier_growth =
        grew_twice.map(|Growth { from, day }| Growth { from: from.div_ceil(2), day: day / 2 });
    for producer in history.producers.iter_mut().skip(1) {
        producer.runs_every = one_of(rng, [None, None, None, Some(1), Some(1), Some(7)]);
        producer.sends_tombstones = history.is_compacted && rng.u32(0..4) == 0;
    }
    match rng.u32(0..4) {
        0 => place_by_tenant(&mut history, rng),
        1 | 2 => write_in_c(&mut history),
        _ => {}
    }
    history
}

/// Lets the first producer, and those like it, hash only the tenant in each key.
fn place_by_tenant(history: &mut History, rng: &mut Rng) {
    let Some(first) = history.producers.first().cloned() else { return };
    // With a few entities, each tenant has one key, and nothing is together.
    let are_few = history.entities.is_none_or(|entities| entities < 30);
    if are_few || history.producers.iter().any(|it| it.form != first.form) {
        return;
    }
    let by_tenant = one_of(rng, ["murmur2+before=:", "murmur2+before=:", "crc32+before=:"]);
    for producer in &mut history.producers {
        producer.form = OfTenant;
        producer.placing = match producer.placing {
            same if same == first.placing => Placing::Rule(by_tenant),
            Placing::Rule(_) => Placing::Rule(one_of(rng, RULES)),
            other => other,
        };
    }
}

/// Replaces two pairs of forms by the mistakes of a producer in C.
fn write_in_c(history: &mut History) {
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
pub(crate) fn plain_history(seed: u64) -> History {
    let rng = &mut Rng::with_seed(seed);
    let (form, other_form) = one_of(rng, FORMS);
    let first = Producer::new(Placing::Rule(one_of(rng, RULES))).form(form);
    let entities = one_of(rng, [5, 6, 12, 30, 80, 80, 300, 2000, 0, 0]);
    let mut history = History {
        partitions: one_of(rng, [3, 4, 6, 10, 12, 12, 18, 24, 32, 50]),
        records: one_of(rng, [150, 300, 600]),
        entities: Some(entities).filter(|entities| *entities > 0),
        // Compaction leaves one record per key, so unique ids would look like keys that come again.
        is_compacted: entities > 0 && rng.u32(0..4) == 0,
        seed: rng.u64(..),
        ..History::of([first.clone()])
    };
    for _ in 0..one_of(rng, [0, 1, 1, 1, 1, 2, 2]) {
        let other_rule = loop {
            let placing = Placing::Rule(one_of(rng, RULES));
            if placing != first.placing {
                break Producer { placing, ..first.clone() };
            }
        };
        let fewer = rng.u32(history.partitions.div_ceil(2)..history.partitions);
        match rng.u32(0..12) {
            0 | 1 => join(&mut history, other_rule, rng),
            2 | 3 => take_over(&mut history, other_rule, rng),
            // Numbers have no family: the same number would be two entities under one key.
            4 | 5 if !matches!(form, Digits | LeadingZeros) => {
                join(&mut history, other_rule.family("report"), rng);
            }
            // A stale producer that writes alone leaves the records of a topic that grew.
            6 => join(&mut history, first.clone().stale(fewer), rng),
            7 => join(&mut history, first.clone().form(other_form), rng),
            8 => take_over(&mut history, first.clone().form(other_form), rng),
            9 => {
                let placing = one_of(rng, [Placing::Always(0), Placing::Random]);
                join(&mut history, Producer { placing, ..first.clone() }, rng);
            }
            10 => history.pinned_tenants = rng.u32(1..=(entities / 10).clamp(1, 5)),
            _ => {
                history.growth = Some(Growth { from: fewer, day: one_of(rng, [5, 15, 25, TODAY]) })
            }
        }
    }
    history
}

/// Adds a producer that writes beside the others.
fn join(history: &mut History, producer: Producer, rng: &mut Rng) {
    let periods: [Range<u32>; 5] = [0..TODAY, 0..TODAY, 0..15, 12..16, 23..TODAY];
    let share = one_of(rng, [2, 5, 20, 50, 100, 400]);
    history.producers.push(producer.share(share).days(one_of(rng, periods)));
}

/// Adds a producer that replaces the first one, at once or after some days on which both write.
fn take_over(history: &mut History, producer: Producer, rng: &mut Rng) {
    let (day, overlap) = (one_of(rng, [7, 15, 23]), one_of(rng, [0, 0, 2]));
    if let Some(first) = history.producers.first_mut() {
        first.days.end = day;
    }
    history.producers.push(producer.days(day - overlap..TODAY));
}

fn one_of<T, const N: usize>(rng: &mut Rng, choices: [T; N]) -> T {
    // An index of 32 bits draws the same on each platform.
    Vec::from(choices).swap_remove(rng.u32(0..N as u32) as usize)
}
