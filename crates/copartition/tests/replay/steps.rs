//! Reads the steps of a trace in `tests/vectors/assigner_traces.json`, and compares their recorded
//! results with those of an assigner. The tests of the C library also use this module.
//!
//! Each step is an array `[operation, arguments..., result]`. The operation `cluster` changes the
//! topic's metadata, and every other operation is a call to the assigner.

use copartition::PartitionCount;
use copartition::assign::java_partition_order;
use serde_json::{Value, json};

/// Repeats a trace's steps, and returns their number.
///
/// `step` performs one operation and returns its result. It receives the operation's name, its
/// arguments, the topic's current metadata, and a function that returns the next recorded draw.
///
/// # Errors
///
/// If a result differs, if a different number of random draws is used, or if the trace is invalid.
pub(crate) fn replay_steps(
    trace: &Value,
    mut step: impl FnMut(&str, &[Value], &Topic, &mut dyn FnMut() -> i32) -> Result<Value, String>,
) -> Result<usize, String> {
    let mut topic = Topic::from_trace(trace)?;
    let mut draws = RecordedDraws { recorded: parse_integers(&trace["draws"])?, used: 0 };
    let steps = parse_array(&trace["steps"])?;

    for (index, fields) in steps.iter().enumerate() {
        let fields = parse_array(fields)?;
        let Some((expected, [operation, arguments @ ..])) = fields.split_last() else {
            return Err(format!(
                "step {index}: expected an operation and a result, got {fields:?}"
            ));
        };
        let actual = match operation.as_str() {
            Some("cluster") => topic.update_metadata(arguments).map(|()| Value::Null),
            Some(operation) => step(operation, arguments, &topic, &mut || draws.next()),
            None => Err("expected an operation".to_owned()),
        };
        let actual = actual.map_err(|error| format!("step {index}: {error}"))?;
        if actual != *expected {
            return Err(format!(
                "step {index}: {operation} gave {expected}, copartition gives {actual}"
            ));
        }
    }

    let (used, recorded) = (draws.used, draws.recorded.len());
    if used != recorded {
        return Err(format!("{recorded} draws, copartition used {used}"));
    }
    Ok(steps.len())
}

/// The traced topic's metadata, as the client sees it at the current step. If the trace has a
/// second topic, it has the same partition count.
pub(crate) struct Topic {
    pub(crate) name: String,
    pub(crate) n: PartitionCount,
    /// The number of topics in the trace. They all have `n` partitions.
    topic_count: u32,
    /// The number of partitions in all other topics that the client knows.
    other_partition_count: u32,
    /// Whether the client is Java's, which lists partitions in an order of its own.
    pub(crate) is_java: bool,
    /// The partitions without a leader.
    unavailable: Vec<u32>,
    /// The partitions whose leader is in the producer's rack.
    pub(crate) in_rack: Vec<u32>,
}

impl Topic {
    pub(crate) fn from_trace(trace: &Value) -> Result<Self, String> {
        let n = parse_partition_count(&trace["n"])?;
        let topic_count = trace["topics"].as_array().map_or(1, Vec::len).try_into().unwrap_or(1);
        let total: u32 = parse_integer(&trace["total"])?;
        Ok(Self {
            name: parse_string(&trace["topic"])?.to_owned(),
            n,
            topic_count,
            other_partition_count: total - topic_count * n.get(),
            is_java: trace["client"] == "kafka-clients",
            unavailable: parse_integers(&trace["unavailable"])?,
            in_rack: parse_integers(trace.get("rack").unwrap_or(&json!([])))?,
        })
    }

    /// Applies a `cluster` step. Its arguments are the partition count, the partitions without a
    /// leader and, optionally, the partitions in the producer's rack.
    fn update_metadata(&mut self, arguments: &[Value]) -> Result<(), String> {
        let (Some(n), Some(unavailable)) = (arguments.first(), arguments.get(1)) else {
            return Err("expected a partition count and the unavailable partitions".to_owned());
        };
        self.n = parse_partition_count(n)?;
        self.unavailable = parse_integers(unavailable)?;
        if let Some(ids) = arguments.get(2) {
            self.in_rack = parse_integers(ids)?;
        }
        Ok(())
    }

    /// Returns the partitions that have a leader, in the order in which the client lists them.
    pub(crate) fn available(&self, topic: &str) -> Vec<u32> {
        let total = self.topic_count * self.n.get() + self.other_partition_count;
        let mut ids = if self.is_java {
            java_partition_order(topic, self.n, total).unwrap_or_default()
        } else {
            (0..self.n.get()).collect()
        };
        ids.retain(|id| !self.unavailable.contains(id));
        ids
    }
}

/// The random numbers that the real client drew, and how many our assigner has used.
struct RecordedDraws {
    recorded: Vec<i32>,
    used: usize,
}

impl RecordedDraws {
    /// Returns the next recorded draw.
    ///
    /// Draws beyond the recorded ones are counted too. They all differ, because some assigners draw
    /// until they get a different value.
    fn next(&mut self) -> i32 {
        let draw = self.recorded.get(self.used).copied();
        self.used += 1;
        draw.unwrap_or_else(|| self.used.try_into().unwrap_or(0))
    }
}

fn parse_array(value: &Value) -> Result<&Vec<Value>, String> {
    value.as_array().ok_or_else(|| format!("expected an array, got {value}"))
}

/// Reads a JSON string.
pub(crate) fn parse_string(value: &Value) -> Result<&str, String> {
    value.as_str().ok_or_else(|| format!("expected a string, got {value}"))
}

/// Reads a JSON integer that fits into `T`.
pub(crate) fn parse_integer<T: TryFrom<i64>>(value: &Value) -> Result<T, String> {
    let integer = value.as_i64().and_then(|integer| T::try_from(integer).ok());
    integer.ok_or_else(|| format!("expected an integer, got {value}"))
}

/// Reads a JSON array of integers that fit into `T`.
pub(crate) fn parse_integers<T: TryFrom<i64>>(value: &Value) -> Result<Vec<T>, String> {
    parse_array(value)?.iter().map(parse_integer).collect()
}

fn parse_partition_count(value: &Value) -> Result<PartitionCount, String> {
    PartitionCount::new(parse_integer(value)?)
        .ok_or_else(|| format!("expected a partition count, got {value}"))
}
