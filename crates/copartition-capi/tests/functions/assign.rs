use std::collections::BTreeMap;
use std::ffi::c_void;
use std::ptr::{null, null_mut};

use copartition_capi::{
    COP_UNASSIGNED, cop_round_robin, cop_round_robin_partition, cop_status, cop_sticky_cache,
    cop_sticky_cache_on_new_batch, cop_sticky_cache_partition,
};
use serde_json::{Value, json};

use super::steps::{Topic, follow, number};
use super::vectors::{as_array, read_test_file};
use super::{UNTOUCHED, call_with_output};

#[test]
fn every_assigner_does_the_same_as_the_real_class() {
    let (mut traces, mut steps, mut wrong) = (0, 0, Vec::new());
    for trace in as_array(&read_test_file("vectors/assigner_traces.json")["traces"]) {
        let Some(mut assigner) = Assigner::from_trace(trace) else { continue };
        traces += 1;
        match follow(trace, |operation, words, topic, draw| {
            assigner.run_step(operation, words, topic, draw)
        }) {
            Ok(equal) => steps += equal,
            Err(why) => wrong.push(format!("{} {}: {why}", trace["client"], trace["version"])),
        }
    }
    assert!(wrong.is_empty(), "{} traces differ:\n{}", wrong.len(), wrong.join("\n"));
    assert!(traces >= 256 && steps >= 5547, "only {traces} traces of {steps} steps");
}

/// C's two assigners. A round robin is for one topic.
enum Assigner {
    RoundRobin(cop_round_robin, BTreeMap<String, cop_round_robin>),
    Sticky(cop_sticky_cache),
}

impl Assigner {
    /// `None` where C has none.
    fn from_trace(trace: &Value) -> Option<Self> {
        let round_robin = |counter, resets| {
            Self::RoundRobin(cop_round_robin { counter, resets }, BTreeMap::new())
        };
        let sticky =
            |kafka_python| Self::Sticky(cop_sticky_cache { partition: 0, chosen: 0, kafka_python });
        Some(match (trace["assigner"].as_str()?, trace["kind"].as_str().unwrap_or_default()) {
            ("round_robin", "new" | "java_2_4" | "java_4_0") => round_robin(0, 0),
            ("round_robin", "starting_at") => round_robin(number(&trace["counter"]).ok()?, 0),
            ("round_robin", "resetting") => round_robin(0, 1),
            ("sticky_cache", "java") => sticky(0),
            ("sticky_cache", "kafka_python") => sticky(1),
            _ => return None,
        })
    }

    fn run_step(
        &mut self,
        operation: &str,
        words: &[Value],
        topic: &Topic,
        mut draw: &mut dyn FnMut() -> i32,
    ) -> Result<Value, String> {
        if matches!((&*self, operation), (Self::RoundRobin(..), "on_new_batch")) {
            return Ok(Value::Null); // a counter goes on as if nothing had happened
        }
        let name = words.first().and_then(Value::as_str).unwrap_or(&topic.name);
        let n = topic.n.get().cast_signed();
        let ids: Vec<_> = topic.available(name).into_iter().map(u32::cast_signed).collect();
        // NULL is all of them in ascending order.
        let all = ids.iter().copied().eq(0..n);
        let (ids, len) = if all { (null(), 0) } else { (ids.as_ptr(), ids.len()) };
        let opaque = (&raw mut draw).cast();
        // SAFETY: the ids, the draws and the result live through the call.
        let got = call_with_output(UNTOUCHED, |out| unsafe {
            match (self, operation, words) {
                (Self::RoundRobin(start, topics), "partition", _) => {
                    let topic = topics.entry(name.to_owned()).or_insert(*start);
                    cop_round_robin_partition(topic, ids, len, n, out)
                }
                (Self::Sticky(sticky), "partition", []) => {
                    cop_sticky_cache_partition(sticky, ids, len, n, Some(next_draw), opaque, out)
                }
                (Self::Sticky(sticky), "on_new_batch", [prev]) => {
                    let prev = number(prev).unwrap();
                    cop_sticky_cache_on_new_batch(
                        sticky,
                        prev,
                        ids,
                        len,
                        n,
                        Some(next_draw),
                        opaque,
                        out,
                    )
                }
                _ => unreachable!("no {operation} of {words:?}"),
            }
        });
        // kafka-python's `on_new_batch` returns nothing.
        let returns = operation == "partition" || topic.is_java;
        got.map(|got| if returns { json!(got) } else { Value::Null })
            .map_err(|why| format!("{why:?}"))
    }
}

/// Takes the next draw; `opaque` points to a `&mut dyn FnMut() -> i32`.
unsafe extern "C" fn next_draw(opaque: *mut c_void) -> i32 {
    // SAFETY: all callers pass such a pointer, and nothing else uses it at the same time.
    unsafe { (*opaque.cast::<&mut dyn FnMut() -> i32>())() }
}

#[test]
fn no_partition_available_is_not_all_of_them() {
    // Draw 1 of three. With all available, it draws until it gets another one; with none available,
    // it draws only once.
    let mut recorded = [1, 1, 2].into_iter();
    let mut draw: &mut dyn FnMut() -> i32 = &mut || recorded.next().unwrap();
    let mut sticky = cop_sticky_cache { partition: 1, chosen: 1, kafka_python: 0 };
    for (available, wanted) in [([0].as_ptr(), 1), (null(), 2)] {
        let (opaque, sticky) = ((&raw mut draw).cast(), &raw mut sticky);
        // SAFETY: all of them are valid during the call.
        let got = call_with_output(UNTOUCHED, |out| unsafe {
            cop_sticky_cache_on_new_batch(sticky, 1, available, 0, 3, Some(next_draw), opaque, out)
        });
        assert_eq!(got, Ok(wanted));
    }
    assert_eq!(recorded.next(), None);
}

#[test]
fn a_first_batch_chooses_no_partition_for_kafka_python() {
    let mut sticky = cop_sticky_cache { partition: 0, chosen: 0, kafka_python: 1 };
    // SAFETY: nothing is drawn, and the others are valid during the call.
    let got = call_with_output(UNTOUCHED, |out| unsafe {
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
    assert_eq!((got, sticky.chosen), (Ok(COP_UNASSIGNED), 0));
}

#[test]
fn a_call_that_fails_changes_nothing() {
    let mut round_robin = cop_round_robin { counter: 7, resets: 0 };
    let mut sticky = cop_sticky_cache { partition: 2, chosen: 1, kafka_python: 0 };
    let mut partition = UNTOUCHED;
    let (turn, stuck, out) = (&raw mut round_robin, &raw mut sticky, &raw mut partition);
    let (none, no_out, draw) = (null_mut(), null_mut(), Some(next_draw as _));
    // SAFETY: NULL and such counts are refused before anything is read, written or drawn.
    let (missing, count) = unsafe {
        (
            [
                cop_round_robin_partition(null_mut(), null(), 0, 3, out),
                cop_round_robin_partition(turn, null(), 0, 3, no_out),
                cop_sticky_cache_partition(null_mut(), null(), 0, 3, draw, none, out),
                cop_sticky_cache_partition(stuck, null(), 0, 3, None, none, out),
                cop_sticky_cache_partition(stuck, null(), 0, 3, draw, none, no_out),
                cop_sticky_cache_on_new_batch(null_mut(), 2, null(), 0, 3, draw, none, out),
                cop_sticky_cache_on_new_batch(stuck, 2, null(), 0, 3, None, none, out),
                cop_sticky_cache_on_new_batch(stuck, 2, null(), 0, 3, draw, none, no_out),
            ],
            [
                cop_round_robin_partition(turn, null(), 0, 0, out),
                cop_round_robin_partition(turn, null(), 0, i32::MIN, out),
                cop_sticky_cache_partition(stuck, null(), 0, 0, draw, none, out),
                cop_sticky_cache_on_new_batch(stuck, 2, null(), 0, -3, draw, none, out),
            ],
        )
    };
    assert_eq!(missing, [cop_status::NullPointer; 8]);
    assert_eq!(count, [cop_status::PartitionCount; 4]);
    assert_eq!((round_robin.counter, sticky.partition, sticky.chosen), (7, 2, 1));
    assert_eq!(partition, UNTOUCHED);
}
