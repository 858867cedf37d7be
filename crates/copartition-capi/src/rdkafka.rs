use core::ffi::{c_int, c_void};
use core::ptr;
use core::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use copartition::assign::UnassignedTopic;
use copartition::hash::murmur2;
use copartition::librdkafka::{self, NO_PARTITION};
use copartition::{DropIn, Partitioner, Unassigned};

use crate::cop_status;
use crate::partition::borrow_bytes;

/// What to do with unassigned records when a partitioner is used in librdkafka.
///
/// The numbers are stable: new ones are added at the end.
#[repr(C)]
pub enum cop_unassigned {
    /// librdkafka chooses: a random partition that has a leader. A partitioner that is itself a round
    /// robin or sticky, such as "java:round_robin", keeps that order.
    Client = 0,
    /// One partition after the other.
    RoundRobin = 1,
    /// One partition for 10 milliseconds, then another one.
    Sticky = 2,
    /// No partition: the record fails with RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION.
    Error = 3,
}

/// A topic of librdkafka, `rd_kafka_topic_t` in rdkafka.h, which need not be included.
#[expect(non_camel_case_types, reason = "its name in C")]
pub struct rd_kafka_topic_s(());

/// Chooses a random partition: librdkafka's rd_kafka_msg_partitioner_random, or a function of the
/// same type.
#[expect(non_camel_case_types, reason = "a name in C")]
pub type cop_rdkafka_random = Option<
    unsafe extern "C" fn(
        rkt: *const rd_kafka_topic_s,
        key: *const c_void,
        len: usize,
        partitions: i32,
        rkt_opaque: *mut c_void,
        msg_opaque: *mut c_void,
    ) -> i32,
>;

/// Returns whether a partition has a leader: librdkafka's rd_kafka_topic_partition_available, or a
/// function of the same type.
#[expect(non_camel_case_types, reason = "a name in C")]
pub type cop_rdkafka_available =
    Option<unsafe extern "C" fn(rkt: *const rd_kafka_topic_s, partition: i32) -> c_int>;

/// The state of cop_rdkafka_partitioner for one topic. Make it with cop_rdkafka_state_init.
///
/// The caller owns it, and must keep it until the topic's last record is sent. Do not change its
/// fields after the first record: any number of threads may then be in cop_rdkafka_partitioner, and
/// the library writes to the last three fields.
#[repr(C)]
pub struct cop_rdkafka_state {
    /// The partitioner to use.
    pub partitioner: *const Partitioner,
    /// A cop_unassigned.
    pub unassigned: u32,
    /// Chooses a random partition for COP_UNASSIGNED_CLIENT and COP_UNASSIGNED_STICKY.
    pub random: cop_rdkafka_random,
    /// Returns which partitions round robin and sticky must skip; NULL: none. If less than half
    /// have a leader, none is skipped, since librdkafka may still be loading the topic's metadata.
    pub available: cop_rdkafka_available,
    /// The counter of round robin. It starts at a number from the clock: otherwise many producers
    /// with few records each would all start at partition 0.
    pub counter: u32,
    /// The sticky partition.
    pub sticky: u32,
    /// When the next sticky partition is chosen.
    pub sticky_until: u32,
}

/// Prepares a state for cop_rdkafka_partitioner.
///
/// Prefer copartition_rdkafka.h. This state must be the topic's opaque pointer, which librdkafka's C++
/// classes replace with their own.
///
/// `partitioner` is a result of cop_partitioner_find; `unassigned` a cop_unassigned. `random` is
/// librdkafka's rd_kafka_msg_partitioner_random, and may be NULL with COP_UNASSIGNED_ROUND_ROBIN
/// and COP_UNASSIGNED_ERROR. `available` is rd_kafka_topic_partition_available, or NULL to skip no
/// partition.
///
/// ```c
/// static cop_rdkafka_state orders;
/// cop_status status = cop_rdkafka_state_init(
///     &orders, cop_partitioner_find("java"), COP_UNASSIGNED_CLIENT,
///     rd_kafka_msg_partitioner_random, rd_kafka_topic_partition_available);
/// if (status == COP_STATUS_OK) {
///     rd_kafka_topic_conf_set_opaque(topic_conf, &orders);
///     rd_kafka_topic_conf_set_partitioner_cb(topic_conf, cop_rdkafka_partitioner);
/// }
/// ```
///
/// Returns COP_STATUS_OK and writes `*state`. Otherwise `*state` stays as it was:
/// COP_STATUS_UNKNOWN_PARTITIONER when `partitioner` is NULL, COP_STATUS_NULL_POINTER when `state` or
/// a `random` that is needed is, or COP_STATUS_UNKNOWN_UNASSIGNED.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_rdkafka_state_init(
    state: *mut cop_rdkafka_state,
    partitioner: Option<&'static Partitioner>,
    unassigned: u32,
    random: cop_rdkafka_random,
    available: cop_rdkafka_available,
) -> cop_status {
    let Some(partitioner) = partitioner else {
        return cop_status::UnknownPartitioner;
    };
    if state.is_null() {
        return cop_status::NullPointer;
    }
    if let Err(status) = CallbackSettings::new(partitioner, unassigned, random, available) {
        return status;
    }
    let started = cop_rdkafka_state {
        partitioner: ptr::from_ref(partitioner),
        unassigned,
        random,
        available,
        counter: initial_counter(),
        sticky: 0,
        sticky_until: 0,
    };
    // SAFETY: `state` is not NULL, and the caller passes a writable cop_rdkafka_state.
    unsafe { state.write(started) };
    cop_status::Ok
}

/// Places a record: librdkafka's partitioner callback, for
/// rd_kafka_topic_conf_set_partitioner_cb.
///
/// `rkt_opaque` is the topic's cop_rdkafka_state, set by rd_kafka_topic_conf_set_opaque. `key` is
/// the serialized key of `len` bytes: NULL is no key, a pointer with `len` 0 is an empty key.
/// librdkafka only calls it for records without a key if `sticky.partitioning.linger.ms` is 0, and
/// may call it twice for one record.
///
/// Returns a partition, in 0 .. `partitions`. Otherwise INT32_MAX, which is not a partition for
/// librdkafka: the record fails with RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION, at once or, when the
/// topic was not known yet, in its delivery report. This happens if the partitioner refuses the
/// key, for an unassigned record with COP_UNASSIGNED_ERROR, and if the state is NULL or was not
/// initialized.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_rdkafka_partitioner(
    rkt: *const rd_kafka_topic_s,
    key: *const c_void,
    len: usize,
    partitions: i32,
    rkt_opaque: *mut c_void,
    msg_opaque: *mut c_void,
) -> i32 {
    let state = rkt_opaque.cast::<cop_rdkafka_state>();
    if state.is_null() {
        return NO_PARTITION;
    }
    // SAFETY: `state` is not NULL, and the caller passes a cop_rdkafka_state that stays valid. Only
    // fields that never change are read here.
    let (partitioner, unassigned, random, available) = unsafe {
        ((*state).partitioner.as_ref(), (*state).unassigned, (*state).random, (*state).available)
    };
    let settings = partitioner.map(|by| CallbackSettings::new(by, unassigned, random, available));
    let Some(Ok(settings)) = settings else {
        return NO_PARTITION;
    };
    // SAFETY: `state` is valid, and from the first record on only this function writes to these.
    let turns = || unsafe {
        [
            AtomicU32::from_ptr(&raw mut (*state).counter),
            AtomicU32::from_ptr(&raw mut (*state).sticky),
            AtomicU32::from_ptr(&raw mut (*state).sticky_until),
        ]
    };
    // SAFETY: these are librdkafka's arguments, and `call` does not outlive this callback.
    let call = unsafe {
        CallbackInvocation::new(&settings, rkt, partitions, rkt_opaque, msg_opaque, turns)
    };
    // SAFETY: the caller passes NULL or `len` readable bytes.
    call.partition(unsafe { borrow_bytes(key, len) })
}

/// What a callback needs besides its arguments.
#[derive(Clone, Copy)]
pub(crate) struct CallbackSettings {
    pub(crate) drop_in: DropIn,
    pub(crate) random: cop_rdkafka_random,
    pub(crate) available: cop_rdkafka_available,
}

impl CallbackSettings {
    pub(crate) fn new(
        partitioner: &'static Partitioner,
        unassigned: u32,
        random: cop_rdkafka_random,
        available: cop_rdkafka_available,
    ) -> Result<Self, cop_status> {
        let choice = unassigned_from_c(unassigned).ok_or(cop_status::UnknownUnassigned)?;
        if matches!(choice, Unassigned::Client | Unassigned::Sticky) && random.is_none() {
            return Err(cop_status::NullPointer);
        }
        Ok(Self { drop_in: DropIn::new(partitioner, choice), random, available })
    }
}

/// A call from librdkafka that is still running.
pub(crate) struct CallbackInvocation<'a, F> {
    settings: &'a CallbackSettings,
    rkt: *const rd_kafka_topic_s,
    partitions: i32,
    rkt_opaque: *mut c_void,
    msg_opaque: *mut c_void,
    /// Finds the topic's `counter`, `sticky` and `sticky_until`, as in a `cop_rdkafka_state`.
    turns: F,
}

impl<'a, F: Fn() -> [&'a AtomicU32; 3]> CallbackInvocation<'a, F> {
    /// Wraps the arguments of a partitioner callback.
    ///
    /// # Safety
    ///
    /// As long as the result lives, it must be safe to call the functions of `settings` with these
    /// arguments. That is the case until the callback that got them from librdkafka returns.
    pub(crate) unsafe fn new(
        settings: &'a CallbackSettings,
        rkt: *const rd_kafka_topic_s,
        partitions: i32,
        rkt_opaque: *mut c_void,
        msg_opaque: *mut c_void,
        turns: F,
    ) -> Self {
        Self { settings, rkt, partitions, rkt_opaque, msg_opaque, turns }
    }

    pub(crate) fn partition(&self, key: Option<&[u8]>) -> i32 {
        librdkafka::partition(self.settings.drop_in, key, self.partitions, self)
    }
}

impl<'a, F: Fn() -> [&'a AtomicU32; 3]> librdkafka::Topic for CallbackInvocation<'a, F> {
    fn is_available(&self, partition: u32) -> bool {
        self.settings.available.is_none_or(|available| {
            // SAFETY: a partitioner may call it for the topic of its own call.
            unsafe { available(self.rkt, partition.cast_signed()) != 0 }
        })
    }

    fn draw(&self) -> i32 {
        let Self { rkt, partitions, rkt_opaque, msg_opaque, .. } = *self;
        self.settings.random.map_or(0, |random| {
            // SAFETY: these are the arguments that librdkafka passes to its own partitioners.
            unsafe { random(rkt, ptr::null(), 0, partitions, rkt_opaque, msg_opaque) }
        })
    }

    /// The state has 32 bits for a time. They overflow every 49 days, and a sticky partition then ends
    /// early.
    fn now_ms(&self) -> u64 {
        u64::from(time_since_epoch().as_millis() as u32)
    }

    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32> {
        let [counter, sticky, sticky_until] = (self.turns)();
        loop {
            let before = UnassignedTopic {
                counter: counter.load(Relaxed),
                sticky: sticky.load(Relaxed),
                sticky_until: sticky_until.load(Relaxed).into(),
            };
            let mut after = before;
            let partition = advance(&mut after);
            if after == before {
                return partition;
            }
            if counter.compare_exchange(before.counter, after.counter, Relaxed, Relaxed).is_ok() {
                // Two threads may both choose the next sticky partition. The last choice stays.
                sticky.store(after.sticky, Relaxed);
                sticky_until.store(after.sticky_until as u32, Relaxed);
                return partition;
            }
        }
    }
}

/// Returns where a round robin starts. The time is hashed, because many clocks advance in steps that
/// are multiples of 2, 4 or 8.
pub(crate) fn initial_counter() -> u32 {
    murmur2(&time_since_epoch().as_nanos().to_le_bytes())
}

/// Finds a choice by its number in C.
const fn unassigned_from_c(unassigned: u32) -> Option<Unassigned> {
    Some(match unassigned {
        0 => Unassigned::Client,
        1 => Unassigned::RoundRobin,
        2 => Unassigned::Sticky,
        3 => Unassigned::Error,
        _ => return None,
    })
}

fn time_since_epoch() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}
