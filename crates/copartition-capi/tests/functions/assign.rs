//! Tests the round-robin and sticky assigners of the C library.
//!
//! The main test replays `tests/vectors/assigner_traces.json`. Each trace records the calls made to
//! a real client's partitioner, the random numbers that it drew, and its results.

use std::collections::BTreeMap;
use std::ffi::c_void;
use std::ptr::{null, null_mut};

use copartition_capi::{
    COP_UNASSIGNED, cop_round_robin, cop_round_robin_partition, cop_status, cop_sticky_cache,
    cop_sticky_cache_on_new_batch, cop_sticky_cache_partition,
};
use serde_json::{Value, json};

use super::steps::{Topic, parse_integer, replay_steps};
use super::vectors::{as_array, read_test_file};
use super::{UNTOUCHED, call_with_output};

#[test]
fn assigners_reproduce_the_traces_of_the_real_clients() {
    let (mut traces, mut steps, mut mismatches) = (0, 0, Vec::new());
    for trace in as_array(&read_test_file("vectors/assigner_traces.json")["traces"]) {
        let Some(mut assigner) = Assigner::from_trace(trace) else { continue };
        traces += 1;
        match replay_steps(trace, |operation, arguments, topic, draw| {
            assigner.run_step(operation, arguments, topic, draw)
        }) {
            Ok(matching_steps) => steps += matching_steps,
            Err(error) => {
                mismatches.push(format!("{} {}: {error}", trace["client"], trace["version"]))
            }
        }
    }
    assert!(
        mismatches.is_empty(),
        "{} traces differ:\n{}",
        mismatches.len(),
        mismatches.join("\n")
    );
    assert!(traces >= 256 && steps >= 5547, "only {traces} traces of {steps} steps");
}

/// An assigner of the C library that replays a trace.
enum Assigner {
    /// A `cop_round_robin` serves one topic, so each topic in the trace gets a copy of `initial`.
    RoundRobin {
        initial: cop_round_robin,
        by_topic: BTreeMap<String, cop_round_robin>,
    },
    Sticky(cop_sticky_cache),
}

impl Assigner {
    /// Creates the assigner that a trace describes, or returns `None` if the C library has no such
    /// assigner.
    fn from_trace(trace: &Value) -> Option<Self> {
        let round_robin = |counter, resets| Self::RoundRobin {
            initial: cop_round_robin { counter, resets },
            by_topic: BTreeMap::new(),
        };
        let sticky =
            |kafka_python| Self::Sticky(cop_sticky_cache { partition: 0, chosen: 0, kafka_python });
        Some(match (trace["assigner"].as_str()?, trace["kind"].as_str().unwrap_or_default()) {
            ("round_robin", "new" | "java_2_4" | "java_4_0") => round_robin(0, 0),
            ("round_robin", "starting_at") => {
                round_robin(parse_integer(&trace["counter"]).ok()?, 0)
            }
            ("round_robin", "resetting") => round_robin(0, 1),
            ("sticky_cache", "java") => sticky(0),
            ("sticky_cache", "kafka_python") => sticky(1),
            _ => return None,
        })
    }

    /// Runs one operation of a trace, and returns its result in the trace's JSON format.
    fn run_step(
        &mut self,
        operation: &str,
        arguments: &[Value],
        topic: &Topic,
        mut draw: &mut dyn FnMut() -> i32,
    ) -> Result<Value, String> {
        if matches!(self, Self::RoundRobin { .. }) && operation == "on_new_batch" {
            // A round-robin assigner ignores new batches.
            return Ok(Value::Null);
        }

        let name = arguments.first().and_then(Value::as_str).unwrap_or(&topic.name);
        let count = topic.n.get().cast_signed();
        let ids: Vec<_> = topic.available(name).into_iter().map(u32::cast_signed).collect();
        // NULL means that all partitions are available, in ascending order.
        let are_all_available = ids.iter().copied().eq(0..count);
        let (ids, len) = if are_all_available { (null(), 0) } else { (ids.as_ptr(), ids.len()) };
        let opaque = (&raw mut draw).cast();
        // SAFETY: `ids` is NULL or has `len` elements, `opaque` points to `draw` as `next_draw`
        // requires, and all pointers refer to values that outlive the call.
        let actual = call_with_output(UNTOUCHED, |out| unsafe {
            match (self, operation, arguments) {
                (Self::RoundRobin { initial, by_topic }, "partition", _) => {
                    let state = by_topic.entry(name.to_owned()).or_insert(*initial);
                    cop_round_robin_partition(state, ids, len, count, out)
                }
                (Self::Sticky(sticky), "partition", []) => cop_sticky_cache_partition(
                    sticky,
                    ids,
                    len,
                    count,
                    Some(next_draw),
                    opaque,
                    out,
                ),
                (Self::Sticky(sticky), "on_new_batch", [prev]) => {
                    let prev = parse_integer(prev).unwrap();
                    cop_sticky_cache_on_new_batch(
                        sticky,
                        prev,
                        ids,
                        len,
                        count,
                        Some(next_draw),
                        opaque,
                        out,
                    )
                }
                _ => unreachable!("no {operation} of {arguments:?}"),
            }
        });

        // kafka-python's `on_new_batch` returns nothing.
        let has_result = operation == "partition" || topic.is_java;
        let partition = actual.map_err(|status| format!("{status:?}"))?;
        Ok(if has_result { json!(partition) } else { Value::Null })
    }
}

/// The `draw` callback. `opaque` must point to a `&mut dyn FnMut() -> i32`, which supplies the
/// number.
unsafe extern "C" fn next_draw(opaque: *mut c_void) -> i32 {
    // SAFETY: every test that causes a draw passes a pointer to such a closure, and does not use
    // the closure during the call.
    unsafe { (*opaque.cast::<&mut dyn FnMut() -> i32>())() }
}

#[test]
fn an_empty_list_of_available_partitions_differs_from_null() {
    // The sticky partition is 1 of 3, and the first draw gives 1 again. If no partition is
    // available, that draw is accepted. If all are available, drawing continues until the partition
    // differs.
    let mut recorded = [1, 1, 2].into_iter();
    let mut draw: &mut dyn FnMut() -> i32 = &mut || recorded.next().unwrap();
    let mut sticky = cop_sticky_cache { partition: 1, chosen: 1, kafka_python: 0 };
    for (available, expected) in [([0].as_ptr(), 1), (null(), 2)] {
        let (opaque, sticky) = ((&raw mut draw).cast(), &raw mut sticky);
        // SAFETY: `sticky`, `out` and the closure behind `opaque` outlive the call, and no element
        // of `available` is read because its length is 0.
        let actual = call_with_output(UNTOUCHED, |out| unsafe {
            cop_sticky_cache_on_new_batch(sticky, 1, available, 0, 3, Some(next_draw), opaque, out)
        });
        assert_eq!(actual, Ok(expected));
    }
    assert_eq!(recorded.next(), None);
}

#[test]
fn a_new_batch_does_not_choose_the_first_partition_for_kafka_python() {
    let mut sticky = cop_sticky_cache { partition: 0, chosen: 0, kafka_python: 1 };
    // SAFETY: `sticky` and `out` outlive the call. This call draws no number, so the NULL `opaque`
    // is not used.
    let actual = call_with_output(UNTOUCHED, |out| unsafe {
        cop_sticky_cache_on_new_batch(
            &raw mut sticky,
            0,
            null(),
            0,
            3,
            Some(next_draw),
            null_mut(),
            out,
        )
    });
    assert_eq!((actual, sticky.chosen), (Ok(COP_UNASSIGNED), 0));
}

#[test]
fn a_failed_call_changes_neither_the_assigner_nor_the_output() {
    let mut round_robin = cop_round_robin { counter: 7, resets: 0 };
    let mut sticky = cop_sticky_cache { partition: 2, chosen: 1, kafka_python: 0 };
    let mut partition = UNTOUCHED;
    let (counter_ptr, sticky_ptr, out) =
        (&raw mut round_robin, &raw mut sticky, &raw mut partition);
    let (opaque, null_out, draw) = (null_mut(), null_mut(), Some(next_draw as _));
    // SAFETY: each call has a NULL pointer or an invalid count, which is rejected before anything
    // is read, written or drawn.
    let (null_pointer_statuses, bad_count_statuses) = unsafe {
        (
            [
                cop_round_robin_partition(null_mut(), null(), 0, 3, out),
                cop_round_robin_partition(counter_ptr, null(), 0, 3, null_out),
                cop_sticky_cache_partition(null_mut(), null(), 0, 3, draw, opaque, out),
                cop_sticky_cache_partition(sticky_ptr, null(), 0, 3, None, opaque, out),
                cop_sticky_cache_partition(sticky_ptr, null(), 0, 3, draw, opaque, null_out),
                cop_sticky_cache_on_new_batch(null_mut(), 2, null(), 0, 3, draw, opaque, out),
                cop_sticky_cache_on_new_batch(sticky_ptr, 2, null(), 0, 3, None, opaque, out),
                cop_sticky_cache_on_new_batch(sticky_ptr, 2, null(), 0, 3, draw, opaque, null_out),
            ],
            [
                cop_round_robin_partition(counter_ptr, null(), 0, 0, out),
                cop_round_robin_partition(counter_ptr, null(), 0, i32::MIN, out),
                cop_sticky_cache_partition(sticky_ptr, null(), 0, 0, draw, opaque, out),
                cop_sticky_cache_on_new_batch(sticky_ptr, 2, null(), 0, -3, draw, opaque, out),
            ],
        )
    };
    assert_eq!(null_pointer_statuses, [cop_status::NullPointer; 8]);
    assert_eq!(bad_count_statuses, [cop_status::PartitionCount; 4]);
    assert_eq!((round_robin.counter, sticky.partition, sticky.chosen), (7, 2, 1));
    assert_eq!(partition, UNTOUCHED);
}
