//! Tests the partitioner callbacks for librdkafka without librdkafka itself, whose random
//! partitioner is replaced by [`choose_last_partition`]. `tests/c/test_rdkafka.c` uses the real
//! library.

use std::ffi::c_void;
use std::ptr::{from_ref, null, null_mut};

use copartition::Partitioner;
use copartition_capi::{
    COP_UNASSIGNED, cop_rdkafka_callback, cop_rdkafka_callback_find, cop_rdkafka_partitioner,
    cop_rdkafka_random, cop_rdkafka_state, cop_rdkafka_state_init, cop_status, cop_unassigned,
    rd_kafka_topic_s,
};

use super::vectors::{
    Comparison, MIN_PARTITION_CASES, as_array, decode_hex, read_partition_vectors, read_test_file,
    to_integer,
};
use super::{find_partitioner, to_raw_key};

/// The result with which a callback makes librdkafka fail the record.
const NO_PARTITION: i32 = i32::MAX;

#[test]
fn callback_partitions_match_the_vectors() {
    let mut comparison = Comparison::default();
    for vector in read_partition_vectors() {
        let mut state = new_state(vector.partitioner, cop_unassigned::Error);
        for (partitions, expected) in vector.results {
            let expected = expected.ok().filter(|partition| *partition != COP_UNASSIGNED);
            let actual = call_partitioner(&mut state, vector.key.as_deref(), partitions);
            comparison.check_equal(&actual, &expected.unwrap_or(NO_PARTITION), || {
                format!("{}, {:02x?} of {partitions}", vector.partitioner.name(), vector.key)
            });
        }
    }
    comparison.finish(MIN_PARTITION_CASES);
}

#[test]
fn callback_partitions_match_the_clients_own_tests() {
    let mut comparison = Comparison::default();
    for set in as_array(&read_test_file("peers/values.json")["sets"]) {
        let mut state = new_state(
            find_partitioner(set["partitioner"].as_str().unwrap()),
            cop_unassigned::Client,
        );
        for row in as_array(&set["rows"]) {
            for partitions in as_array(&set["partitions"]).iter().map(to_integer::<i32>) {
                let actual =
                    call_partitioner(&mut state, decode_hex(&row[0]).as_deref(), partitions);
                // Where the client's test accepts any partition, the callback makes a random
                // choice, which is the last partition here.
                let expected = row[1]
                    .as_i64()
                    .map_or(partitions - 1, |number| (number % i64::from(partitions)) as i32);
                comparison.check_equal(&actual, &expected, || {
                    format!("{} {row} of {partitions}", set["project"])
                });
            }
        }
    }
    comparison.finish(287);
}

/// A deterministic replacement for `rd_kafka_msg_partitioner_random`, which would need a real
/// topic.
unsafe extern "C" fn choose_last_partition(
    _: *const rd_kafka_topic_s,
    _: *const c_void,
    _: usize,
    partitions: i32,
    _: *mut c_void,
    _: *mut c_void,
) -> i32 {
    partitions - 1
}

#[test]
fn state_init_refuses_invalid_arguments_without_writing_the_state() {
    use cop_status::{NullPointer, Ok, UnknownPartitioner, UnknownUnassigned};
    let java = Some(find_partitioner("java"));
    let mut memory = [7_u64; size_of::<cop_rdkafka_state>().div_ceil(8)];
    let state_ptr = (&raw mut memory).cast::<cop_rdkafka_state>();
    let init = |state, partitioner, unassigned, random: cop_rdkafka_random| {
        // SAFETY: `state` is NULL or points to `memory`, which is large enough and aligned for a
        // state.
        unsafe { cop_rdkafka_state_init(state, partitioner, unassigned, random, None) }
    };
    assert_eq!(init(null_mut(), java, 3, Some(choose_last_partition)), NullPointer);
    assert_eq!(init(state_ptr, None, 3, Some(choose_last_partition)), UnknownPartitioner);
    assert_eq!(init(state_ptr, java, 4, Some(choose_last_partition)), UnknownUnassigned);
    // Only the modes 0 (client) and 2 (sticky) need a `random` function.
    let statuses = [0, 1, 2, 3].map(|unassigned| init(null_mut(), java, unassigned, None));
    assert_eq!(statuses, [NullPointer; 4]);
    assert_eq!([0, 2].map(|unassigned| init(state_ptr, java, unassigned, None)), [NullPointer; 2]);
    assert!(memory.iter().all(|word| *word == 7));
    assert_eq!([1, 3].map(|unassigned| init(state_ptr, java, unassigned, None)), [Ok; 2]);
}

#[test]
fn an_invalid_count_or_state_gives_no_partition() {
    let java = find_partitioner("java");
    for (number, unassigned) in [
        cop_unassigned::Client,
        cop_unassigned::RoundRobin,
        cop_unassigned::Sticky,
        cop_unassigned::Error,
    ]
    .into_iter()
    .enumerate()
    {
        let mut state = new_state(java, unassigned);
        assert!(std::ptr::eq(state.partitioner, java) && state.unassigned as usize == number);
        let results =
            [6, 0, -1].map(|partitions| call_partitioner(&mut state, Some(b"user-3"), partitions));
        assert_eq!(results, [5, NO_PARTITION, NO_PARTITION]);
        state.partitioner = null();
        assert_eq!(call_partitioner(&mut state, Some(b"user-3"), 6), NO_PARTITION);
    }
    let key = from_ref(b"user-3").cast();
    // SAFETY: the callback returns for a NULL state before it reads any other argument.
    let actual = unsafe { cop_rdkafka_partitioner(null(), key, 6, 6, null_mut(), null_mut()) };
    assert_eq!(actual, NO_PARTITION);
}

/// Returns a state initialized by `cop_rdkafka_state_init`.
fn new_state(partitioner: &'static Partitioner, unassigned: cop_unassigned) -> cop_rdkafka_state {
    let mut state = std::mem::MaybeUninit::uninit();
    // SAFETY: `out` points to memory for a state. That memory is initialized if the status is `Ok`,
    // which is asserted before `assume_init`.
    unsafe {
        let out = state.as_mut_ptr();
        let status = cop_rdkafka_state_init(
            out,
            Some(partitioner),
            unassigned as u32,
            Some(choose_last_partition),
            None,
        );
        assert_eq!(status, cop_status::Ok);
        state.assume_init()
    }
}

/// Calls `cop_rdkafka_partitioner` the way librdkafka does for a record.
fn call_partitioner(state: &mut cop_rdkafka_state, key: Option<&[u8]>, partitions: i32) -> i32 {
    let (key, len) = to_raw_key(key);
    let state = std::ptr::from_mut(state).cast();
    // SAFETY: the key and the state outlive the call, and `choose_last_partition` ignores the NULL
    // topic.
    unsafe { cop_rdkafka_partitioner(null(), key, len, partitions, state, null_mut()) }
}

#[test]
fn callbacks_are_reused_have_a_counter_per_topic_and_are_limited_to_256() {
    // Finds a callback, and wraps it in a closure that places "user-3" for a fake topic handle.
    let find_callback = |partitioner, unassigned| {
        let mut found = cop_rdkafka_callback { function: None, places_null_keys: false };
        // SAFETY: `found` is a live local variable, so it is writable.
        let status = unsafe {
            cop_rdkafka_callback_find(
                Some(partitioner),
                unassigned,
                Some(choose_last_partition),
                None,
                &raw mut found,
            )
        };
        let function = found.function.ok_or(status)?;
        Ok(move |topic: usize| {
            let (rkt, key) = (std::ptr::without_provenance(topic), from_ref(b"user-3").cast());
            // SAFETY: `key` has 6 bytes. The fake topic handle is never dereferenced, because
            // `choose_last_partition` ignores it and there is no `available` function.
            unsafe { function(rkt, key, 6, 6, null_mut(), null_mut()) }
        })
    };
    let java = find_callback(find_partitioner("java"), 0);
    let round_robin = find_callback(find_partitioner("java:round_robin"), 0).unwrap();

    // Two topics that are written alternately each advance by one partition per record.
    let rounds: Vec<[i32; 2]> = (0..6).map(|_| [64, 128].map(round_robin)).collect();
    for pair in rounds.windows(2) {
        assert_eq!(pair[0].map(|partition| (partition + 1) % 6), pair[1], "{rounds:?}");
    }

    // Two of the 256 callbacks are in use, so 254 further requests succeed.
    let errors: Vec<Option<cop_status>> = copartition::PARTITIONERS
        .iter()
        .flat_map(|partitioner| [2, 3].map(|mode| find_callback(partitioner, mode).err()))
        .collect();
    assert_eq!(errors.iter().filter(|error| error.is_none()).count(), 254);
    assert_eq!(errors.last(), Some(&Some(cop_status::TooManyCallbacks)));

    // An existing callback still works, and can still be found.
    let java_again = find_callback(find_partitioner("java"), 0);
    assert_eq!([java, java_again].map(|callback| callback.unwrap()(64)), [5, 5]);
}
