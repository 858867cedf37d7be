//! Checks whether an assigner could have produced an observed sequence of partitions.
//!
//! An assigner chooses the partition of a record that its key does not place, often with random
//! numbers (*draws*). A real producer's draws are unknown, so this program tracks every state that
//! the producer could be in, and drops the states that contradict the next observed record.
//!
//! Each line of stdin describes the records of one producer, in the order in which it sent them:
//!
//! ```json
//! {"assigner": "sticky_cache", "topic": "t", "n": 3, "total": 3,
//!  "observed": [2, 2, 0], "new_batch": [true, false, true]}
//! ```
//!
//! - `assigner`: `round_robin` (platformatic), `round_robin_from_any` (kafkajs), `round_robin_2_4`,
//!   `round_robin_3_9_2`, `round_robin_4_0`, `sticky_cache`, `kafka_python_sticky` or `built_in`.
//! - `topic`, `n`: the topic's name and partition count.
//! - `total` (Java): the number of partitions in all topics that the producer knows.
//! - `order` (kafkajs, Java): the partitions in the order of the broker's metadata. For Java, it is
//!   ascending by default.
//! - `observed`: the partition of each record.
//! - `new_batch`: for each record, whether it opened a batch.
//! - `batch_size`, `bytes` (`built_in`): the producer's batch size, and the uncompressed bytes that
//!   each record added to its batch. A record that opened a batch includes its 61-byte header.
//! - `in_rack` (optional): the partitions whose leader is in the rack of a rack-aware producer.
//! - `keyed` (optional): for each record, whether its key or its sender chose the partition.
//!
//! Every partition must have had a leader the whole time.
//!
//! For each input line, the program prints `obeys`, or `breaks at record I: ...` with the first
//! record that the assigner cannot explain, counted from 0.

use std::collections::BTreeSet;
use std::error::Error;
use std::io::{self, BufRead, BufWriter, Write};

use copartition::PartitionCount;
use copartition::assign::{
    BuiltIn, Partitions, RoundRobin, RoundRobinPartitioner, StickyCache, sort_in_java_order,
};
use serde_json::Value;

fn main() -> Result<(), Box<dyn Error>> {
    let mut out = BufWriter::new(io::stdout().lock());
    for line in io::stdin().lock().lines() {
        writeln!(out, "{}", check_sequence(&line?)?)?;
    }
    out.flush()?;
    Ok(())
}

/// Checks the sequence in one input line, and returns the output line.
///
/// # Errors
///
/// If a field of the line is missing or invalid.
pub(crate) fn check_sequence(line: &str) -> Result<String, Box<dyn Error>> {
    let sequence: Value = serde_json::from_str(line)?;
    let producer = Producer::new(&sequence)?;
    let mut states = producer.initial_states(string_field(&sequence, "assigner")?)?;

    for (index, record) in parse_records(&sequence)?.iter().enumerate() {
        let outcomes: Vec<(u32, State)> =
            states.iter().flat_map(|state| producer.send(state, record)).collect();
        let expected: BTreeSet<u32> = outcomes.iter().map(|&(partition, _)| partition).collect();

        // Keep the distinct states that agree with the observed partition.
        states.clear();
        for (partition, state) in outcomes {
            if partition == record.partition && !states.contains(&state) {
                states.push(state);
            }
        }
        if states.is_empty() {
            return Ok(format!(
                "breaks at record {index}: {}",
                describe_mismatch(&expected, record)
            ));
        }
    }
    Ok("obeys".into())
}

/// The producer's settings, which are the same for all records of a sequence.
struct Producer {
    topic: String,
    n: PartitionCount,
    /// The partitions in the order in which the client lists them.
    partition_order: Vec<u32>,
    in_rack: Vec<u32>,
    batch_size: i32,
}

/// One observed record.
struct Record {
    partition: u32,
    opens_batch: bool,
    /// The number of bytes that the record added to its batch.
    bytes: i32,
    /// Whether the key or the sender chose the partition, rather than the assigner.
    is_keyed: bool,
}

/// A state in which the producer can be after the records so far.
#[derive(Clone, PartialEq)]
struct State {
    assigner: Assigner,
    /// The partitions with a batch that may have room for more.
    ///
    /// Java closes a batch as soon as one record does not fit, so that batch gets no more records.
    open_batches: BTreeSet<u32>,
}

impl State {
    const fn new(assigner: Assigner) -> Self {
        Self { assigner, open_batches: BTreeSet::new() }
    }
}

/// The state of the assigner that is being checked.
#[derive(Clone, PartialEq)]
enum Assigner {
    RoundRobin(RoundRobin),
    RoundRobinPartitioner(RoundRobinPartitioner),
    Sticky {
        cache: StickyCache,
        /// Whether the cache is notified when a keyed record opens a batch, as in Java.
        is_notified_of_keyed: bool,
    },
    BuiltIn(BuiltIn),
}

impl Producer {
    fn new(sequence: &Value) -> Result<Self, Box<dyn Error>> {
        let integer_field = |name: &str| sequence.get(name).and_then(Value::as_i64);
        let topic = string_field(sequence, "topic")?;
        let n =
            PartitionCount::try_from(integer_field("n").ok_or("n must be a number, got none")?)?;
        let total = integer_field("total").map_or(Ok(n.get()), u32::try_from)?;
        let partition_order = match string_field(sequence, "assigner")? {
            "round_robin_from_any" => {
                partitions_field(sequence, "order").ok_or("order must be a list")?
            }
            "round_robin" | "kafka_python_sticky" => (0..n.get()).collect(),
            _ => {
                let mut order =
                    partitions_field(sequence, "order").unwrap_or_else(|| (0..n.get()).collect());
                sort_in_java_order(topic, &mut order, total);
                order
            }
        };
        let in_rack = partitions_field(sequence, "in_rack").unwrap_or_default();
        let batch_size = integer_field("batch_size").map_or(Ok(16_384), i32::try_from)?;
        Ok(Self { topic: topic.into(), n, partition_order, in_rack, batch_size })
    }

    /// Returns the states before the first record: one for each possible start of the assigner.
    fn initial_states(&self, assigner: &str) -> Result<Vec<State>, Box<dyn Error>> {
        let partitioner = Assigner::RoundRobinPartitioner;
        let assigner = match assigner {
            "round_robin" => Assigner::RoundRobin(RoundRobin::new()),
            "round_robin_from_any" => {
                let starts = (0..self.n.get()).map(RoundRobin::starting_at);
                return Ok(starts.map(Assigner::RoundRobin).map(State::new).collect());
            }
            "round_robin_2_4" => partitioner(RoundRobinPartitioner::since_2_4()),
            "round_robin_3_9_2" => partitioner(RoundRobinPartitioner::since_3_9_2()),
            "round_robin_4_0" => partitioner(RoundRobinPartitioner::since_4_0()),
            "sticky_cache" => {
                Assigner::Sticky { cache: StickyCache::new(), is_notified_of_keyed: true }
            }
            "kafka_python_sticky" => {
                Assigner::Sticky { cache: StickyCache::kafka_python(), is_notified_of_keyed: false }
            }
            "built_in" => Assigner::BuiltIn(BuiltIn::new(self.batch_size)),
            unknown => return Err(format!("assigner must be a known one, got {unknown:?}").into()),
        };
        Ok(vec![State::new(assigner)])
    }

    /// Returns each partition that the assigner could choose for `record` in `state`, together with
    /// the state that follows.
    ///
    /// Unless the record opened a batch, it is unknown whether the batch of the assigner's first
    /// choice had room, so both cases are tried.
    fn send(&self, state: &State, record: &Record) -> Vec<(u32, State)> {
        let room_cases = if record.opens_batch { &[false][..] } else { &[true, false] };
        let mut outcomes = Vec::new();
        for &has_room in room_cases {
            outcomes.extend(self.for_all_draws(|draw| {
                let mut state = state.clone();
                let partition = if record.is_keyed {
                    self.send_keyed(&mut state, record, draw);
                    record.partition
                } else {
                    self.send_unassigned(&mut state, record, has_room, draw)
                };
                (partition, state)
            }));
        }

        // A record can only join a batch that is open.
        outcomes.retain_mut(|(partition, state)| {
            if record.opens_batch {
                state.open_batches.insert(*partition);
            }
            state.open_batches.contains(partition)
        });
        outcomes
    }

    /// Updates `state` for a record whose partition the assigner did not choose.
    fn send_keyed(&self, state: &mut State, record: &Record, draw: &mut dyn FnMut() -> i32) {
        if !record.opens_batch {
            return;
        }
        match &mut state.assigner {
            Assigner::RoundRobinPartitioner(assigner) => {
                assigner.on_new_batch(&self.topic, record.partition);
            }
            Assigner::Sticky { cache, is_notified_of_keyed: true } => {
                cache.on_new_batch(record.partition, self.partitions(), draw);
            }
            Assigner::Sticky { .. } | Assigner::RoundRobin(_) | Assigner::BuiltIn(_) => {}
        }
    }

    /// Lets the assigner choose the record's partition, and returns it. `has_room` says whether the
    /// batch of the assigner's first choice can take the record.
    fn send_unassigned(
        &self,
        State { assigner, open_batches }: &mut State,
        record: &Record,
        has_room: bool,
        draw: &mut dyn FnMut() -> i32,
    ) -> u32 {
        let partitions = self.partitions();
        let check_room = |partition: u32| {
            if !has_room {
                open_batches.remove(&partition);
            }
            has_room
        };
        match assigner {
            Assigner::RoundRobin(assigner) => assigner.partition(partitions),
            Assigner::RoundRobinPartitioner(assigner) => {
                assigner.place(&self.topic, partitions, check_room)
            }
            Assigner::Sticky { cache, .. } => cache.place(partitions, check_room, draw),
            Assigner::BuiltIn(assigner) => {
                let mut sticky = assigner.peek(partitions, &mut *draw);
                if !has_room {
                    // The last batch is full or gone.
                    open_batches.remove(&sticky.partition());
                    assigner.update(sticky, 0, true, partitions, &mut *draw);
                    sticky = assigner.peek(partitions, &mut *draw);
                }
                // Pass `false` even if this record filled its batch. The next record then finds
                // the batch full and switches, which gives the same result.
                assigner.update(sticky, record.bytes, false, partitions, draw);
                sticky.partition()
            }
        }
    }

    fn partitions(&self) -> Partitions<'_> {
        Partitions::available(self.n, &self.partition_order).in_rack(&self.in_rack)
    }

    /// Runs `step` with every possible sequence of random draws, and returns all its results.
    ///
    /// A draw only selects an index into the partition list, so `n` values cover all cases. Two
    /// draws are enough: a step draws a third time only to get a different index, which is tried
    /// anyway.
    fn for_all_draws<T>(&self, step: impl Fn(&mut dyn FnMut() -> i32) -> T) -> Vec<T> {
        let mut outcomes = Vec::new();
        // Start with no draws. Whenever the step needs more, retry with each possible next draw.
        let mut draw_sequences = vec![Vec::new()];
        while let Some(draws) = draw_sequences.pop() {
            let mut draw_count = 0;
            let outcome = step(&mut || {
                draw_count += 1;
                draws.get(draw_count - 1).copied().unwrap_or(draw_count as i32)
            });
            if draw_count <= draws.len() {
                outcomes.push(outcome);
            } else if draws.len() < 2 {
                draw_sequences.extend((0..self.n.get()).map(|index| {
                    let mut longer = draws.clone();
                    longer.push(index.cast_signed());
                    longer
                }));
            }
        }
        outcomes
    }
}

/// Returns the list of partitions in the field `name`, or `None` if it is missing or invalid.
fn partitions_field(sequence: &Value, name: &str) -> Option<Vec<u32>> {
    let partitions = sequence.get(name)?.as_array()?;
    partitions.iter().map(|partition| u32::try_from(partition.as_u64()?).ok()).collect()
}

fn parse_records(sequence: &Value) -> Result<Vec<Record>, Box<dyn Error>> {
    let array_field = |name: &str| match sequence.get(name) {
        None => Ok(None),
        Some(Value::Array(values)) => Ok(Some(values.as_slice())),
        Some(other) => Err(format!("{name} must be a list, got {other}")),
    };
    let observed = array_field("observed")?.ok_or("observed must be a list, got none")?;
    let (new_batch, bytes, keyed) =
        (array_field("new_batch")?, array_field("bytes")?, array_field("keyed")?);
    for (name, values) in [("new_batch", new_batch), ("bytes", bytes), ("keyed", keyed)] {
        if let Some(values) = values
            && values.len() != observed.len()
        {
            let (expected, actual) = (observed.len(), values.len());
            return Err(format!("{name} must have {expected} entries, got {actual}").into());
        }
    }

    let bool_at = |values: Option<&[Value]>, index: usize| values?.get(index)?.as_bool();
    let mut records = Vec::new();
    for (index, partition) in observed.iter().enumerate() {
        let bytes = bytes.and_then(|bytes| bytes.get(index)?.as_i64()).unwrap_or_default();
        records.push(Record {
            partition: partition.as_u64().ok_or("a partition must be a number")?.try_into()?,
            opens_batch: bool_at(new_batch, index).ok_or("new_batch must be true or false")?,
            bytes: bytes.try_into()?,
            is_keyed: bool_at(keyed, index).unwrap_or_default(),
        });
    }
    Ok(records)
}

fn string_field<'a>(sequence: &'a Value, name: &str) -> Result<&'a str, String> {
    sequence.get(name).and_then(Value::as_str).ok_or(format!("{name} must be text, got none"))
}

/// Describes how `record` differs from what the assigner could have done.
fn describe_mismatch(expected: &BTreeSet<u32>, record: &Record) -> String {
    let partition = record.partition;
    let expected: Vec<String> = expected.iter().map(u32::to_string).collect();
    let expected = expected.join(" or ");
    match (record.opens_batch, expected.is_empty()) {
        (true, _) => format!("wanted a batch opened in {expected}, got one in {partition}"),
        (false, false) => {
            format!("wanted the batch in {expected} joined, got the one in {partition}")
        }
        (false, true) => format!("wanted a batch opened, got the one in {partition} joined"),
    }
}
