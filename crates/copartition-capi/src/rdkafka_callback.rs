//! Partitioner callbacks that do not need the topic's opaque pointer.
//!
//! That pointer is the only way to pass librdkafka's callback an argument, and `RdKafka::Topic::create`
//! overwrites it. So each combination of settings gets a function of its own, from a fixed number of them.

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
    CallbackInvocation, CallbackSettings, cop_rdkafka_available, cop_rdkafka_random,
    initial_counter, rd_kafka_topic_s,
};

/// A partitioner callback for librdkafka that needs no state from its caller.
#[repr(C)]
pub struct cop_rdkafka_callback {
    /// The function for rd_kafka_topic_conf_set_partitioner_cb. It is valid until the program ends.
    pub function: cop_rdkafka_random,
    /// Whether it must also be called for records without a key. librdkafka only does that if
    /// `sticky.partitioning.linger.ms` is 0.
    pub places_null_keys: bool,
}

/// Finds the callback for a partitioner. Programs call it through copartition_rdkafka.h.
///
/// The arguments and statuses are those of cop_rdkafka_state_init, and the callback returns what
/// cop_rdkafka_partitioner does. The same arguments give the same callback. A program can have 256
/// different ones; after that, the status is COP_STATUS_TOO_MANY_CALLBACKS.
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
    let wanted = match CallbackSettings::new(partitioner, unassigned, random, available) {
        Ok(settings) => settings,
        Err(status) => return status,
    };
    let mut slots = SLOT_SETTINGS.iter().zip(SLOT_CALLBACKS.as_flattened());
    let Some((_, &function)) =
        slots.find(|(slot, _)| are_settings_equal(slot.get_or_init(|| wanted), &wanted))
    else {
        return cop_status::TooManyCallbacks;
    };
    let places_null_keys = !wanted.drop_in.leaves_null_key();
    // SAFETY: `out` is not NULL, and the caller passes a writable cop_rdkafka_callback.
    unsafe { out.write(cop_rdkafka_callback { function, places_null_keys }) };
    cop_status::Ok
}

fn are_settings_equal(one: &CallbackSettings, other: &CallbackSettings) -> bool {
    let identity = |CallbackSettings { drop_in, random, available }: &CallbackSettings| {
        let functions = (random.map(|it| it as usize), available.map(|it| it as usize));
        (ptr::from_ref(drop_in.partitioner()), drop_in.unassigned(), functions)
    };
    identity(one) == identity(other)
}

/// The settings of each function, in the order of [`SLOT_CALLBACKS`].
static SLOT_SETTINGS: [OnceLock<CallbackSettings>; 256] = [const { OnceLock::new() }; 256];

/// Makes a square table, because a macro cannot count to 256.
macro_rules! functions {
    ($($digit:literal)*) => {{
        const fn row<const ROW: usize>() -> [cop_rdkafka_random; 16] {
            [$(Some(slot_callback::<ROW, $digit>)),*]
        }
        [$(row::<$digit>()),*]
    }};
}

static SLOT_CALLBACKS: [[cop_rdkafka_random; 16]; 16] =
    functions!(0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15);

/// The partitioner callback of one slot of [`SLOT_SETTINGS`].
///
/// # Safety
///
/// The arguments must be those that librdkafka passes to a partitioner.
unsafe extern "C" fn slot_callback<const ROW: usize, const COLUMN: usize>(
    rkt: *const rd_kafka_topic_s,
    key: *const c_void,
    len: usize,
    partitions: i32,
    rkt_opaque: *mut c_void,
    msg_opaque: *mut c_void,
) -> i32 {
    // SAFETY: librdkafka passes NULL or `len` readable bytes.
    let key = unsafe { borrow_bytes(key, len) };
    // SAFETY: these are librdkafka's arguments of this callback.
    unsafe { partition_with_slot(rkt, key, partitions, rkt_opaque, msg_opaque, ROW * 16 + COLUMN) }
}

/// Places a key with the settings in `slot`.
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
    let turns = || TopicEntry::find_or_claim(rkt.addr()).turns.each_ref();
    // SAFETY: the caller guarantees that the callback with these arguments is still running.
    unsafe { CallbackInvocation::new(settings, rkt, partitions, rkt_opaque, msg_opaque, turns) }
        .partition(key)
}

/// The round robin or sticky partition of one topic. With one counter for two topics that are written
/// in turn, each topic would use only half of its partitions.
struct TopicEntry {
    /// The address of the topic's handle; 0 while the entry is free.
    handle: AtomicUsize,
    turns: [AtomicU32; 3],
}

/// librdkafka does not say when a handle ends, so no entry becomes free again.
static TOPIC_TABLE: [TopicEntry; 4096] = [const { TopicEntry::vacant() }; 4096];

/// How many entries a topic tries before it shares one with another topic.
const MAX_PROBES: usize = 16;

impl TopicEntry {
    const fn vacant() -> Self {
        Self { handle: AtomicUsize::new(0), turns: [const { AtomicU32::new(0) }; 3] }
    }

    fn find_or_claim(handle: usize) -> &'static Self {
        let first = murmur2(&handle.to_le_bytes()) as usize % TOPIC_TABLE.len();
        #[expect(clippy::indexing_slicing, reason = "a remainder is less than the length")]
        let entry = |probe: usize| &TOPIC_TABLE[(first + probe) % TOPIC_TABLE.len()];
        (0..MAX_PROBES).map(entry).find(|entry| entry.try_claim(handle)).unwrap_or_else(|| entry(0))
    }

    /// Takes the entry if it is free, and returns whether it belongs to this topic.
    fn try_claim(&self, handle: usize) -> bool {
        if self.handle.load(Relaxed) == 0 {
            // If another thread is faster with either number, its number stays.
            let [counter, ..] = &self.turns;
            let _ = counter.compare_exchange(0, initial_counter(), Relaxed, Relaxed);
            let _ = self.handle.compare_exchange(0, handle, Relaxed, Relaxed);
        }
        self.handle.load(Relaxed) == handle
    }
}
