//! Replays one trace of `tests/vectors/assigner_traces.json` with copartition's assigners.
//!
//! A trace records the calls made to a real client's assigner, which chooses the partition of a
//! record that its key does not place. [`steps`] reads those calls, and this module maps each to
//! the matching Rust method. `cargo xtask oracle` also uses this module.

mod steps;

use copartition::assign::{
    BuiltIn, Partitions, RoundRobin, RoundRobinPartitioner, Sticky, StickyCache,
};
use serde_json::{Value, json};

use steps::{Topic, parse_integer, parse_integers, parse_string};

/// Repeats a trace's steps with its recorded random draws, and returns the number of steps.
///
/// # Errors
///
/// If a result differs, if a different number of random draws is used, or if the trace is invalid.
pub(crate) fn replay(trace: &Value) -> Result<usize, String> {
    if trace["assigner"] == "java_partition_order" {
        return check_partition_order(trace);
    }
    let mut assigner = TracedAssigner::from_trace(trace)?;
    steps::replay_steps(trace, |operation, arguments, topic, draw| {
        assigner.perform(operation, arguments, topic, draw)
    })
}

/// Checks a trace that records the order in which Java lists a topic's partitions. It counts as one
/// step.
fn check_partition_order(trace: &Value) -> Result<usize, String> {
    let topic = Topic::from_trace(trace)?;
    let actual = topic.available(&topic.name);
    if json!(actual) == trace["order"] {
        Ok(1)
    } else {
        Err(format!("the order is {}, copartition gives {actual:?}", trace["order"]))
    }
}

/// The copartition assigner that corresponds to a trace.
enum TracedAssigner {
    RoundRobin(RoundRobin),
    RoundRobinPartitioner(RoundRobinPartitioner),
    StickyCache(StickyCache),
    /// The assigner, and the result of the last `peek` step.
    BuiltIn(BuiltIn, Option<Sticky>),
}

impl TracedAssigner {
    /// Creates the assigner that the trace names, in its initial state.
    fn from_trace(trace: &Value) -> Result<Self, String> {
        let kind = trace["kind"].as_str().unwrap_or_default();
        Ok(match (parse_string(&trace["assigner"])?, kind) {
            ("round_robin", "new") => Self::RoundRobin(RoundRobin::new()),
            ("round_robin", "starting_at") => {
                Self::RoundRobin(RoundRobin::starting_at(parse_integer(&trace["counter"])?))
            }
            ("round_robin", "resetting") => Self::RoundRobin(RoundRobin::resetting()),
            ("round_robin", "chunks") => {
                Self::RoundRobin(RoundRobin::chunks(parse_integer(&trace["chunk"])?))
            }
            ("round_robin", "stepping") => Self::RoundRobin(RoundRobin::stepping()),
            ("round_robin", "java_2_4") => {
                Self::RoundRobinPartitioner(RoundRobinPartitioner::since_2_4())
            }
            ("round_robin", "java_3_9_2") => {
                Self::RoundRobinPartitioner(RoundRobinPartitioner::since_3_9_2())
            }
            ("round_robin", "java_4_0") => {
                Self::RoundRobinPartitioner(RoundRobinPartitioner::since_4_0())
            }
            ("sticky_cache", "java") => Self::StickyCache(StickyCache::new()),
            ("sticky_cache", "kafka_python") => Self::StickyCache(StickyCache::kafka_python()),
            ("built_in", _) => {
                Self::BuiltIn(BuiltIn::new(parse_integer(&trace["batch_size"])?), None)
            }
            (assigner, kind) => return Err(format!("unknown assigner {assigner} {kind:?}")),
        })
    }

    /// Performs one operation of a trace, and returns its result in the trace's JSON form.
    fn perform(
        &mut self,
        operation: &str,
        arguments: &[Value],
        topic: &Topic,
        draw: &mut dyn FnMut() -> i32,
    ) -> Result<Value, String> {
        let topic_name = arguments.first().and_then(Value::as_str).unwrap_or(&topic.name);
        let partition_ids = topic.available(topic_name);
        let partitions = Partitions::available(topic.n, &partition_ids).in_rack(&topic.in_rack);
        Ok(match (self, operation, arguments) {
            (Self::RoundRobin(assigner), "partition", []) => assigner.partition(partitions).into(),
            (Self::RoundRobinPartitioner(assigner), "partition", [_]) => {
                assigner.partition(topic_name, partitions).into()
            }
            (Self::RoundRobinPartitioner(assigner), "on_new_batch", [_, previous]) => {
                assigner.on_new_batch(topic_name, parse_integer(previous)?);
                Value::Null
            }
            (Self::StickyCache(assigner), "partition", []) => {
                assigner.partition(partitions, draw).into()
            }
            (Self::StickyCache(assigner), "on_new_batch", [previous]) => {
                let current = assigner.on_new_batch(parse_integer(previous)?, partitions, draw);
                // kafka-python's method returns nothing.
                if topic.is_java { json!(current) } else { Value::Null }
            }
            (Self::BuiltIn(assigner, peeked), "peek", []) => {
                peeked.insert(assigner.peek(partitions, draw)).partition().into()
            }
            (Self::BuiltIn(assigner, Some(peeked)), "is_changed", []) => {
                assigner.is_changed(*peeked).into()
            }
            (Self::BuiltIn(assigner, Some(peeked)), "update", [bytes, enable_switch]) => {
                let enable_switch = enable_switch == true;
                assigner.update(
                    *peeked,
                    parse_integer(bytes)?,
                    enable_switch,
                    partitions,
                    &mut *draw,
                );
                assigner.peek(partitions, draw).partition().into()
            }
            (Self::BuiltIn(assigner, _), "load", [sizes, partition_ids, length]) => {
                let sizes = if sizes.is_null() { None } else { Some(parse_integers(sizes)?) };
                let (partition_ids, length) =
                    (parse_integers(partition_ids)?, parse_integer(length)?);
                assigner.update_load_stats(
                    sizes.as_deref(),
                    &partition_ids,
                    length,
                    &topic.in_rack,
                );
                Value::Null
            }
            _ => return Err(format!("unknown operation {operation} with arguments {arguments:?}")),
        })
    }
}
