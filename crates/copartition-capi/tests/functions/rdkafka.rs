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

/// Not a partition for librdkafka.
const NO_PARTITION: i32 = i32::MAX;

#[test]
fn every_key_is_placed_as_its_client_does() {
    let mut compared = Comparison::default();
    for placement in read_partition_vectors() {
        let mut state = new_state(placement.partitioner, cop_unassigned::Error);
        for (n, wanted) in placement.results {
            let wanted = wanted.ok().filter(|partition| *partition != COP_UNASSIGNED);
            let got = call_partitioner(&mut state, placement.key.as_deref(), n);
            compared.check_equal(&got, &wanted.unwrap_or(NO_PARTITION), || {
                format!("{}, {:02x?} of {n}", placement.partitioner.name(), placement.key)
            });
        }
    }
    compared.finish(MIN_PARTITION_CASES);
}

#[test]
fn every_key_is_placed_as_its_clients_own_tests_expect() {
    let mut compared = Comparison::default();
    for set in as_array(&read_test_file("peers/values.json")["sets"]) {
        let mut state = new_state(
            find_partitioner(set["partitioner"].as_str().unwrap()),
            cop_unassigned::Client,
        );
        for row in as_array(&set["rows"]) {
            for n in as_array(&set["partitions"]).iter().map(to_integer::<i32>) {
                let got = call_partitioner(&mut state, decode_hex(&row[0]).as_deref(), n);
                // Where the test allows any partition, it is random.
                let wanted = row[1].as_i64().map_or(n - 1, |number| (number % i64::from(n)) as i32);
                compared.check_equal(&got, &wanted, || format!("{} {row} of {n}", set["project"]));
            }
        }
    }
    compared.finish(287);
}

/// Replaces librdkafka's function, which needs a topic.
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
fn a_state_is_prepared_whole_or_not_at_all() {
    use cop_status::{NullPointer, Ok, UnknownPartitioner, UnknownUnassigned};
    let java = Some(find_partitioner("java"));
    let mut memory = [7_u64; size_of::<cop_rdkafka_state>().div_ceil(8)];
    let room = (&raw mut memory).cast::<cop_rdkafka_state>();
    let prepare = |state, by, unassigned, random: cop_rdkafka_random| {
        // SAFETY: the state is NULL or has room.
        unsafe { cop_rdkafka_state_init(state, by, unassigned, random, None) }
    };
    assert_eq!(prepare(null_mut(), java, 3, Some(choose_last_partition)), NullPointer);
    assert_eq!(prepare(room, None, 3, Some(choose_last_partition)), UnknownPartitioner);
    assert_eq!(prepare(room, java, 4, Some(choose_last_partition)), UnknownUnassigned);
    // Only these two draw.
    let without = [0, 1, 2, 3].map(|unassigned| prepare(null_mut(), java, unassigned, None));
    assert_eq!(without, [NullPointer; 4]);
    assert_eq!([0, 2].map(|unassigned| prepare(room, java, unassigned, None)), [NullPointer; 2]);
    assert!(memory.iter().all(|word| *word == 7));
    assert_eq!([1, 3].map(|unassigned| prepare(room, java, unassigned, None)), [Ok; 2]);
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
        let placed = [6, 0, -1].map(|n| call_partitioner(&mut state, Some(b"user-3"), n));
        assert_eq!(placed, [5, NO_PARTITION, NO_PARTITION]);
        state.partitioner = null();
        assert_eq!(call_partitioner(&mut state, Some(b"user-3"), 6), NO_PARTITION);
    }
    let key = from_ref(b"user-3").cast();
    // SAFETY: a state that is NULL is not read.
    let got = unsafe { cop_rdkafka_partitioner(null(), key, 6, 6, null_mut(), null_mut()) };
    assert_eq!(got, NO_PARTITION);
}

fn new_state(by: &'static Partitioner, unassigned: cop_unassigned) -> cop_rdkafka_state {
    let mut state = std::mem::MaybeUninit::uninit();
    // SAFETY: there is room for the state, which is written when the status is Ok.
    unsafe {
        let out = state.as_mut_ptr();
        let status = cop_rdkafka_state_init(
            out,
            Some(by),
            unassigned as u32,
            Some(choose_last_partition),
            None,
        );
        assert_eq!(status, cop_status::Ok);
        state.assume_init()
    }
}

/// Calls the partitioner like librdkafka does for a record.
fn call_partitioner(state: &mut cop_rdkafka_state, key: Option<&[u8]>, n: i32) -> i32 {
    let (key, len) = to_raw_key(key);
    let state = std::ptr::from_mut(state).cast();
    // SAFETY: the key and the state are valid during the call; `last` does not use the topic.
    unsafe { cop_rdkafka_partitioner(null(), key, len, n, state, null_mut()) }
}

#[test]
fn callbacks_are_reused_keep_topics_apart_and_run_out_with_a_status() {
    let callback = |by, unassigned| {
        let mut found = cop_rdkafka_callback { function: None, places_null_keys: false };
        // SAFETY: the result is writable.
        let status = unsafe {
            cop_rdkafka_callback_find(
                Some(by),
                unassigned,
                Some(choose_last_partition),
                None,
                &raw mut found,
            )
        };
        let function = found.function.ok_or(status)?;
        Ok(move |topic: usize| {
            let (rkt, key) = (std::ptr::without_provenance(topic), from_ref(b"user-3").cast());
            // SAFETY: the key is valid, and `last` does not use the topic.
            unsafe { function(rkt, key, 6, 6, null_mut(), null_mut()) }
        })
    };
    let (java, in_turn) = (
        callback(find_partitioner("java"), 0),
        callback(find_partitioner("java:round_robin"), 0).unwrap(),
    );
    let turns: Vec<[i32; 2]> = (0..6).map(|_| [64, 128].map(in_turn)).collect();
    assert!(turns.windows(2).all(|pair| pair[0].map(|it| (it + 1) % 6) == pair[1]), "{turns:?}");

    let others = copartition::PARTITIONERS.iter().flat_map(|by| [2, 3].map(|it| callback(by, it)));
    let statuses: Vec<Option<cop_status>> = others.map(Result::err).collect();
    assert_eq!(statuses.iter().filter(|status| status.is_none()).count(), 254);
    assert_eq!(statuses.last(), Some(&Some(cop_status::TooManyCallbacks)));
    assert_eq!([java, callback(find_partitioner("java"), 0)].map(|it| it.unwrap()(64)), [5, 5]);
}
