//! A partitioner callback for librdkafka that keeps its state in a struct which the caller owns.
//!
//! The library does not link librdkafka, so the caller passes in pointers to the two librdkafka
//! functions that the callback needs. `rdkafka_callback.rs` has callbacks that need no state from
//! the caller. Both kinds use [`CallbackInvocation`] to call the core.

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
use crate::status::check_hashes_key;

/// How a partitioner in librdkafka handles unassigned records, whose key does not determine the
/// partition.
///
/// The numeric values are stable. New values are added at the end.
#[repr(C)]
pub enum cop_unassigned {
    /// Use librdkafka's choice: a random partition that has a leader. A partitioner that is itself
    /// round-robin or sticky, such as "java:round_robin", keeps that behavior.
    Client = 0,
    /// Use the partitions in turn.
    RoundRobin = 1,
    /// Use one partition for 10 milliseconds, and then switch to another.
    Sticky = 2,
    /// Fail the record with RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION. A record without a key fails only
    /// if the producer has `sticky.partitioning.linger.ms=0`.
    Error = 3,
}

/// A librdkafka topic handle, `rd_kafka_topic_t`. It is declared here so that this header does not
/// depend on rdkafka.h.
#[expect(non_camel_case_types, reason = "a name in C")]
pub struct rd_kafka_topic_s(());

/// A function that chooses a random partition: librdkafka's rd_kafka_msg_partitioner_random, or
/// another function of the same type.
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

/// A function that returns whether a partition has a leader: librdkafka's
/// rd_kafka_topic_partition_available, or another function of the same type.
#[expect(non_camel_case_types, reason = "a name in C")]
pub type cop_rdkafka_available =
    Option<unsafe extern "C" fn(rkt: *const rd_kafka_topic_s, partition: i32) -> c_int>;

/// The state of cop_rdkafka_partitioner for one topic. Initialize it with cop_rdkafka_state_init.
///
/// The caller owns the struct, and must keep it alive until the topic's last record is sent. Do not
/// change its fields after the first record: from then on, any number of threads may be running
/// cop_rdkafka_partitioner, which writes to the last three fields.
#[repr(C)]
pub struct cop_rdkafka_state {
    /// The partitioner to use.
    pub partitioner: *const Partitioner,
    /// How to handle unassigned records: a cop_unassigned value.
    pub unassigned: u32,
    /// Chooses a random partition for COP_UNASSIGNED_CLIENT and COP_UNASSIGNED_STICKY.
    pub random: cop_rdkafka_random,
    /// Tells the round-robin and sticky modes which partitions to skip. If NULL, none is skipped.
    /// None is skipped either while fewer than half of the partitions have a leader, because
    /// librdkafka may still be loading the topic's metadata.
    pub available: cop_rdkafka_available,
    /// The round-robin counter. Its initial value is derived from the clock. Otherwise, many
    /// producers that send few records each would all start at partition 0.
    pub counter: u32,
    /// The current sticky partition.
    pub sticky: u32,
    /// The time at which the next sticky partition is chosen, in milliseconds.
    pub sticky_until: u32,
}

/// Initializes the state for cop_rdkafka_partitioner.
///
/// Prefer copartition_rdkafka.h where possible. This state must be the topic's opaque pointer, and
/// librdkafka's C++ classes overwrite that pointer with their own.
///
/// `partitioner` is a result of cop_partitioner_find, and `unassigned` is a cop_unassigned value.
/// `random` is librdkafka's rd_kafka_msg_partitioner_random; it may be NULL with
/// COP_UNASSIGNED_ROUND_ROBIN and COP_UNASSIGNED_ERROR. `available` is
/// rd_kafka_topic_partition_available, or NULL to never skip a partition.
///
/// Also set `sticky.partitioning.linger.ms` to 0 before you create the producer. Otherwise
/// librdkafka itself places the records without a key, and ignores `partitioner` and `unassigned`
/// for them. With 0, such records of the producer's other topics get a random partition each.
///
/// ```c
/// static cop_rdkafka_state orders;
/// cop_status status = cop_rdkafka_state_init(
///     &orders, cop_partitioner_find("java"), COP_UNASSIGNED_CLIENT,
///     rd_kafka_msg_partitioner_random, rd_kafka_topic_partition_available);
/// if (status == COP_STATUS_OK) {
///     rd_kafka_conf_set(conf, "sticky.partitioning.linger.ms", "0", NULL, 0);
///     rd_kafka_topic_conf_set_opaque(topic_conf, &orders);
///     rd_kafka_topic_conf_set_partitioner_cb(topic_conf, cop_rdkafka_partitioner);
/// }
/// ```
///
/// Returns COP_STATUS_OK and writes `*state`. On failure, leaves `*state` unchanged and returns:
/// - COP_STATUS_UNKNOWN_PARTITIONER if `partitioner` is NULL;
/// - COP_STATUS_NULL_POINTER if `state` is NULL, or `random` is NULL although it is needed;
/// - COP_STATUS_UNKNOWN_UNASSIGNED if `unassigned` is not a cop_unassigned value.
#[must_use]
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

    let initial_state = cop_rdkafka_state {
        partitioner: ptr::from_ref(partitioner),
        unassigned,
        random,
        available,
        counter: initial_counter(),
        sticky: 0,
        sticky_until: 0,
    };
    // SAFETY: `state` was checked for NULL, and the C caller guarantees that it is writable.
    unsafe { state.write(initial_state) };
    cop_status::Ok
}

/// A partitioner callback for librdkafka. Register it with rd_kafka_topic_conf_set_partitioner_cb.
///
/// `rkt_opaque` is the topic's cop_rdkafka_state, set with rd_kafka_topic_conf_set_opaque. `key`
/// points to the `len` bytes of the serialized key. NULL is a null key, and a non-NULL pointer with
/// `len` 0 is an empty key. librdkafka runs the callback for records without a key only if
/// `sticky.partitioning.linger.ms` is 0, and may run it twice for one record.
///
/// Returns a partition between 0 and `partitions` - 1. Returns INT32_MAX instead if:
/// - the partitioner rejects the key;
/// - the record is unassigned, and the state has COP_UNASSIGNED_ERROR;
/// - the state is NULL or has not been initialized.
///
/// INT32_MAX is not a valid partition, so librdkafka fails the record with
/// RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION. It reports the error immediately, or in the delivery
/// report if it did not have the topic's metadata yet.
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
    // SAFETY: `state` was checked for NULL, and the C caller guarantees that it stays valid. These
    // four fields do not change after the first record, so reading them cannot race. `partitioner`
    // is NULL or points to static data.
    let (partitioner, unassigned, random, available) = unsafe {
        ((*state).partitioner.as_ref(), (*state).unassigned, (*state).random, (*state).available)
    };
    let Some(partitioner) = partitioner else {
        return NO_PARTITION;
    };
    let Ok(settings) = CallbackSettings::new(partitioner, unassigned, random, available) else {
        return NO_PARTITION;
    };

    // SAFETY: the C caller guarantees that `state` stays valid, and that after the first record
    // only this callback accesses these fields, which it does atomically.
    let get_state = || unsafe {
        AssignerState {
            counter: AtomicU32::from_ptr(&raw mut (*state).counter),
            sticky: AtomicU32::from_ptr(&raw mut (*state).sticky),
            sticky_until: AtomicU32::from_ptr(&raw mut (*state).sticky_until),
        }
    };
    // SAFETY: these are librdkafka's arguments, and `invocation` does not outlive this callback.
    let invocation = unsafe {
        CallbackInvocation::new(&settings, rkt, partitions, rkt_opaque, msg_opaque, get_state)
    };
    // SAFETY: librdkafka guarantees that `key` is NULL or points to `len` readable bytes.
    invocation.partition(unsafe { borrow_bytes(key, len) })
}

/// The validated settings of a partitioner callback.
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
        check_hashes_key(partitioner)?;
        let mode = unassigned_from_c(unassigned).ok_or(cop_status::UnknownUnassigned)?;
        if matches!(mode, Unassigned::Client | Unassigned::Sticky) && random.is_none() {
            return Err(cop_status::NullPointer);
        }
        Ok(Self { drop_in: DropIn::new(partitioner, mode), random, available })
    }
}

/// The round-robin and sticky state of one topic, which all producer threads share. The fields have
/// the same meaning as in [`cop_rdkafka_state`].
pub(crate) struct AssignerState<'a> {
    pub(crate) counter: &'a AtomicU32,
    pub(crate) sticky: &'a AtomicU32,
    pub(crate) sticky_until: &'a AtomicU32,
}

/// One running invocation of a partitioner callback: its settings and librdkafka's arguments.
///
/// The core uses it as a [`librdkafka::Topic`] to choose a partition for an unassigned record.
pub(crate) struct CallbackInvocation<'a, F> {
    settings: &'a CallbackSettings,
    rkt: *const rd_kafka_topic_s,
    partitions: i32,
    rkt_opaque: *mut c_void,
    msg_opaque: *mut c_void,
    /// Returns the topic's state. This is a function because the lookup is only needed for
    /// round-robin and sticky assignment.
    get_state: F,
}

impl<'a, F: Fn() -> AssignerState<'a>> CallbackInvocation<'a, F> {
    /// Wraps the arguments of a partitioner callback.
    ///
    /// # Safety
    ///
    /// As long as the result lives, it must be safe to call the functions in `settings` with these
    /// arguments. That is the case until the callback that received them from librdkafka returns.
    pub(crate) unsafe fn new(
        settings: &'a CallbackSettings,
        rkt: *const rd_kafka_topic_s,
        partitions: i32,
        rkt_opaque: *mut c_void,
        msg_opaque: *mut c_void,
        get_state: F,
    ) -> Self {
        Self { settings, rkt, partitions, rkt_opaque, msg_opaque, get_state }
    }

    /// Returns the partition of a key, or [`NO_PARTITION`] if the record must fail.
    pub(crate) fn partition(&self, key: Option<&[u8]>) -> i32 {
        librdkafka::partition(self.settings.drop_in, key, self.partitions, self)
    }
}

impl<'a, F: Fn() -> AssignerState<'a>> librdkafka::Topic for CallbackInvocation<'a, F> {
    fn is_available(&self, partition: u32) -> bool {
        self.settings.available.is_none_or(|available| {
            // SAFETY: `Self::new` requires that the callback for `rkt` is still running, and
            // librdkafka allows a partitioner callback to call this function for its own topic.
            unsafe { available(self.rkt, partition.cast_signed()) != 0 }
        })
    }

    fn draw(&self) -> i32 {
        let Self { rkt, partitions, rkt_opaque, msg_opaque, .. } = *self;
        self.settings.random.map_or(0, |random| {
            // SAFETY: `Self::new` requires that these are the arguments of a running callback,
            // which librdkafka would also pass to its own partitioners.
            unsafe { random(rkt, ptr::null(), 0, partitions, rkt_opaque, msg_opaque) }
        })
    }

    /// Returns the time in milliseconds, truncated to the 32 bits that the state can store. The
    /// value wraps around every 49 days, which ends one sticky period early.
    fn now_ms(&self) -> u64 {
        u64::from(time_since_epoch().as_millis() as u32)
    }

    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32> {
        let AssignerState { counter, sticky, sticky_until } = (self.get_state)();
        // Retry if another thread changes the counter, so that no two records get the same value.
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
                // Two threads may both choose the next sticky partition. The last write wins.
                sticky.store(after.sticky, Relaxed);
                sticky_until.store(after.sticky_until as u32, Relaxed);
                return partition;
            }
        }
    }
}

/// Returns the initial value of a round-robin counter. The time is hashed because many clocks
/// advance in steps that are multiples of 2, 4 or 8.
pub(crate) fn initial_counter() -> u32 {
    murmur2(&time_since_epoch().as_nanos().to_le_bytes())
}

/// Converts the numeric value of a [`cop_unassigned`]. Returns `None` for any other value.
const fn unassigned_from_c(unassigned: u32) -> Option<Unassigned> {
    match unassigned {
        0 => Some(Unassigned::Client),
        1 => Some(Unassigned::RoundRobin),
        2 => Some(Unassigned::Sticky),
        3 => Some(Unassigned::Error),
        _ => None,
    }
}

fn time_since_epoch() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}
