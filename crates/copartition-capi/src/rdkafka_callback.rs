//! librdkafka partitioner callbacks that do not use the topic's opaque pointer.
//!
//! The opaque pointer is the only way to pass an argument to the callback, and the C++ function
//! `RdKafka::Topic::create` overwrites it. So this module compiles 256 distinct callbacks. Each has
//! its own slot in [`SLOT_SETTINGS`], and each new combination of settings claims the next free
//! slot.
//!
//! The round-robin and sticky state is in a global table, keyed by the address of the topic handle.

use core::ffi::c_void;
use core::ptr;
use core::sync::atomic::{AtomicU32, AtomicUsize, Ordering::Relaxed};
use std::sync::OnceLock;

use copartition::Partitioner;
use copartition::hash::murmur2;
use copartition::librdkafka::NO_PARTITION;

use crate::cop_status;
use crate::partition::borrow_bytes;
use crate::rdkafka::{
    AssignerState, CallbackInvocation, CallbackSettings, cop_rdkafka_available, cop_rdkafka_random,
    initial_counter, rd_kafka_topic_s,
};

/// A partitioner callback for librdkafka that needs no state from the caller.
#[repr(C)]
pub struct cop_rdkafka_callback {
    /// The function to pass to rd_kafka_topic_conf_set_partitioner_cb. It is valid until the
    /// program exits.
    pub function: cop_rdkafka_random,
    /// Whether the function must also be called for records without a key. librdkafka does that
    /// only if `sticky.partitioning.linger.ms` is 0.
    pub places_null_keys: bool,
}

/// Gets a librdkafka callback for a partitioner. Programs normally call this function through
/// copartition_rdkafka.h.
///
/// The arguments and statuses are those of cop_rdkafka_state_init, and the callback returns the
/// same values as cop_rdkafka_partitioner. Equal arguments give the same callback. A program can
/// have 256 different callbacks; a request for another one returns COP_STATUS_TOO_MANY_CALLBACKS.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_rdkafka_callback_find(
    partitioner: Option<&'static Partitioner>,
    unassigned: u32,
    random: cop_rdkafka_random,
    available: cop_rdkafka_available,
    out: *mut cop_rdkafka_callback,
) -> cop_status {
    let Some(partitioner) = partitioner else {
        return cop_status::UnknownPartitioner;
    };
    if out.is_null() {
        return cop_status::NullPointer;
    }
    let requested = match CallbackSettings::new(partitioner, unassigned, random, available) {
        Ok(settings) => settings,
        Err(status) => return status,
    };

    // Take the first slot that has these settings already or is still free.
    let mut slots = SLOT_SETTINGS.iter().zip(SLOT_CALLBACKS.as_flattened());
    let Some((_, &function)) =
        slots.find(|(slot, _)| are_settings_equal(slot.get_or_init(|| requested), &requested))
    else {
        return cop_status::TooManyCallbacks;
    };

    let places_null_keys = !requested.drop_in.leaves_null_key();
    // SAFETY: `out` was checked for NULL, and the C caller guarantees that it is writable.
    unsafe { out.write(cop_rdkafka_callback { function, places_null_keys }) };
    cop_status::Ok
}

/// Returns whether two settings can share a callback. Partitioners and functions are compared by
/// address.
fn are_settings_equal(left: &CallbackSettings, right: &CallbackSettings) -> bool {
    let identity = |settings: &CallbackSettings| {
        (
            ptr::from_ref(settings.drop_in.partitioner()),
            settings.drop_in.unassigned(),
            settings.random.map(|function| function as usize),
            settings.available.map(|function| function as usize),
        )
    };
    identity(left) == identity(right)
}

/// The settings of each callback, in the order of the flattened [`SLOT_CALLBACKS`]. A slot is free
/// until it is set, and never changes afterwards.
static SLOT_SETTINGS: [OnceLock<CallbackSettings>; 256] = [const { OnceLock::new() }; 256];

/// Instantiates [`slot_callback`] for every pair of the given indexes. A macro cannot count, so a
/// 16 by 16 table avoids listing 256 numbers.
macro_rules! callback_table {
    ($($index:literal)*) => {{
        const fn row<const ROW: usize>() -> [cop_rdkafka_random; 16] {
            [$(Some(slot_callback::<ROW, $index>)),*]
        }
        [$(row::<$index>()),*]
    }};
}

/// The callback of each slot.
static SLOT_CALLBACKS: [[cop_rdkafka_random; 16]; 16] =
    callback_table!(0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15);

/// The partitioner callback that uses the settings in slot `ROW * 16 + COLUMN`.
///
/// # Safety
///
/// The arguments must be those that librdkafka passes to a partitioner callback.
unsafe extern "C" fn slot_callback<const ROW: usize, const COLUMN: usize>(
    rkt: *const rd_kafka_topic_s,
    key: *const c_void,
    len: usize,
    partitions: i32,
    rkt_opaque: *mut c_void,
    msg_opaque: *mut c_void,
) -> i32 {
    // SAFETY: librdkafka guarantees that `key` is NULL or points to `len` readable bytes.
    let key = unsafe { borrow_bytes(key, len) };
    // SAFETY: these are the arguments of this callback, which runs until the call returns.
    unsafe { partition_with_slot(rkt, key, partitions, rkt_opaque, msg_opaque, ROW * 16 + COLUMN) }
}

/// Returns the partition of a key, using the settings in `slot`. All 256 callbacks share this code,
/// so it is not inlined.
///
/// # Safety
///
/// The pointers and `partitions` must be the arguments of a partitioner callback that is still
/// running.
#[inline(never)]
unsafe fn partition_with_slot(
    rkt: *const rd_kafka_topic_s,
    key: Option<&[u8]>,
    partitions: i32,
    rkt_opaque: *mut c_void,
    msg_opaque: *mut c_void,
    slot: usize,
) -> i32 {
    let Some(settings) = SLOT_SETTINGS.get(slot).and_then(OnceLock::get) else {
        return NO_PARTITION;
    };
    let get_state = || TopicEntry::find_or_claim(rkt.addr()).assigner_state();
    // SAFETY: the caller guarantees that the callback which received these arguments is still
    // running, and `invocation` does not outlive this function.
    let invocation = unsafe {
        CallbackInvocation::new(settings, rkt, partitions, rkt_opaque, msg_opaque, get_state)
    };
    invocation.partition(key)
}

/// The round-robin and sticky state of one topic, as an entry of [`TOPIC_TABLE`].
///
/// Each topic needs its own state. If two topics that are written alternately shared a counter,
/// each would use only half of its partitions.
struct TopicEntry {
    /// The address of librdkafka's topic handle, or 0 while the entry is vacant.
    handle: AtomicUsize,
    counter: AtomicU32,
    sticky: AtomicU32,
    sticky_until: AtomicU32,
}

/// A lock-free hash table with linear probing, keyed by the address of the topic handle. librdkafka
/// does not report when a handle is destroyed, so entries are never released.
static TOPIC_TABLE: [TopicEntry; 4096] = [const { TopicEntry::vacant() }; 4096];

/// The number of entries that a topic tries before it shares one with another topic.
const MAX_PROBES: usize = 16;

impl TopicEntry {
    const fn vacant() -> Self {
        Self {
            handle: AtomicUsize::new(0),
            counter: AtomicU32::new(0),
            sticky: AtomicU32::new(0),
            sticky_until: AtomicU32::new(0),
        }
    }

    fn assigner_state(&self) -> AssignerState<'_> {
        AssignerState {
            counter: &self.counter,
            sticky: &self.sticky,
            sticky_until: &self.sticky_until,
        }
    }

    /// Returns the entry of the topic whose handle has the address `handle`, and claims one if
    /// necessary. If all probed entries belong to other topics, returns the first of them.
    fn find_or_claim(handle: usize) -> &'static Self {
        let first = murmur2(&handle.to_le_bytes()) as usize % TOPIC_TABLE.len();
        #[expect(clippy::indexing_slicing, reason = "a remainder is less than the length")]
        let entry = |probe: usize| &TOPIC_TABLE[(first + probe) % TOPIC_TABLE.len()];
        (0..MAX_PROBES).map(entry).find(|entry| entry.try_claim(handle)).unwrap_or_else(|| entry(0))
    }

    /// Claims the entry if it is vacant, and returns whether it belongs to the topic `handle`.
    fn try_claim(&self, handle: usize) -> bool {
        if self.handle.load(Relaxed) == 0 {
            // If another thread sets either field first, its value is kept.
            let _ = self.counter.compare_exchange(0, initial_counter(), Relaxed, Relaxed);
            let _ = self.handle.compare_exchange(0, handle, Relaxed, Relaxed);
        }
        self.handle.load(Relaxed) == handle
    }
}
