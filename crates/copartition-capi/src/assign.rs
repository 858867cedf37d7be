//! Assigners for C. An assigner chooses partitions for records whose key does not determine one,
//! either by round robin or by sticking to one partition.
//!
//! The caller owns each assigner's state as a plain struct. Every call converts that struct to the
//! core's type, runs one step and writes the new state back.

use core::ffi::c_void;

use copartition::PartitionCount;
use copartition::assign::{Partitions, RoundRobin, StickyCache};

use crate::{COP_UNASSIGNED, cop_status};

/// The state of a round-robin assigner for one topic.
///
/// Initialize it with COP_ROUND_ROBIN_INIT (all zeros) to match kafka-clients 4's
/// RoundRobinPartitioner, platformatic and kafka-node. Use COP_ROUND_ROBIN_RESETTING_INIT to match
/// Sarama and franz-go.
#[derive(Clone, Copy)]
#[repr(C)]
pub struct cop_round_robin {
    /// The sequence number of the next record. It starts at 0, except in two clients that start at
    /// a random value: kafka-clients up to 2.3 for records without a key, and kafkajs, which adds 1
    /// before it uses the value.
    pub counter: u32,
    /// If 0, the counter uses all 32 bits and its sign bit is ignored. Otherwise the counter resets
    /// to 0 when it reaches the number of partitions.
    pub resets: u32,
}

/// The state of a sticky assigner for one topic, which keeps its partition until a record starts a
/// new batch (KIP-480).
///
/// Initialize it with COP_STICKY_CACHE_INIT (all zeros) to match UniformStickyPartitioner, and
/// kafka-clients 2.4 to 3.2 for records without a key. Use COP_STICKY_CACHE_KAFKA_PYTHON_INIT to
/// match the StickyPartitioner of kafka-python 3.
#[derive(Clone, Copy)]
#[repr(C)]
pub struct cop_sticky_cache {
    /// The sticky partition. It is valid only if `chosen` is not 0.
    pub partition: i32,
    /// 0 until a partition has been chosen.
    pub chosen: u32,
    /// If 0, the availability of a chosen partition is not checked again. Otherwise, as in
    /// kafka-python, a partition that is no longer available is replaced.
    pub kafka_python: u32,
}

/// Chooses the partition of the next record by round robin.
///
/// `partitions` is the topic's partition count. `available` points to the ids of the `len`
/// partitions that have a leader, in the client's own order. The ids must be distinct and between 0
/// and `partitions` - 1, which is not checked. NULL means all partitions in ascending order, and
/// `len` is then ignored. A non-NULL pointer with `len` 0 means that none is available, and the
/// record is then placed as if all were.
///
/// Returns COP_STATUS_OK and writes the partition to `*out`. On failure, leaves `*out` and
/// `*assigner` unchanged and returns:
/// - COP_STATUS_NULL_POINTER if `assigner` or `out` is NULL;
/// - COP_STATUS_PARTITION_COUNT if `partitions` is less than 1.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_round_robin_partition(
    assigner: *mut cop_round_robin,
    available: *const i32,
    len: usize,
    partitions: i32,
    out: *mut i32,
) -> cop_status {
    if assigner.is_null() || out.is_null() {
        return cop_status::NullPointer;
    }
    // SAFETY: the C caller guarantees that `available` is NULL or points to `len` readable ids.
    let Some(partitions) = (unsafe { read_partitions(available, len, partitions) }) else {
        return cop_status::PartitionCount;
    };

    // SAFETY: `assigner` was checked for NULL, and the C caller guarantees that it points to an
    // initialized `cop_round_robin`.
    let cop_round_robin { counter, resets } = unsafe { assigner.read() };
    let mut state = if resets == 0 {
        RoundRobin::starting_at(counter)
    } else {
        RoundRobin::resetting_at(counter)
    };
    let partition = state.partition(partitions).cast_signed();

    // SAFETY: both pointers were checked for NULL, and the C caller guarantees that they are
    // writable.
    unsafe {
        assigner.write(cop_round_robin { counter: state.counter(), resets });
        out.write(partition);
    }
    cop_status::Ok
}

/// Gets the sticky partition, and chooses one first if necessary.
///
/// `available`, `len` and `partitions` are as in cop_round_robin_partition.
///
/// `draw` is the random number generator. It is called with `opaque` wherever the client draws a
/// random number, and must return 32 random bits as a signed integer, like Java's nextInt(). The
/// same sequence of numbers gives the same partitions as in the client. If `draw` always returns
/// the same number, an attempt to switch partitions loops forever, as it does in Java. `draw` must
/// return normally, without an exception or longjmp, and must not use `assigner`.
///
/// Returns COP_STATUS_OK and writes the partition to `*out`. On failure, leaves `*out` and
/// `*assigner` unchanged and returns:
/// - COP_STATUS_NULL_POINTER if `assigner`, `draw` or `out` is NULL;
/// - COP_STATUS_PARTITION_COUNT if `partitions` is less than 1.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_sticky_cache_partition(
    assigner: *mut cop_sticky_cache,
    available: *const i32,
    len: usize,
    partitions: i32,
    draw: Option<unsafe extern "C" fn(opaque: *mut c_void) -> i32>,
    opaque: *mut c_void,
    out: *mut i32,
) -> cop_status {
    let Some(draw) = draw else {
        return cop_status::NullPointer;
    };
    if assigner.is_null() || out.is_null() {
        return cop_status::NullPointer;
    }
    // SAFETY: the C caller guarantees that `available` is NULL or points to `len` readable ids.
    let Some(partitions) = (unsafe { read_partitions(available, len, partitions) }) else {
        return cop_status::PartitionCount;
    };

    // SAFETY: `assigner` was checked for NULL, and the C caller guarantees that it points to an
    // initialized `cop_sticky_cache`.
    let mut state = StickyCache::from(unsafe { assigner.read() });
    // SAFETY: the C caller guarantees that `draw` can be called with `opaque` and returns normally.
    let partition = state.partition(partitions, || unsafe { draw(opaque) });

    // SAFETY: both pointers were checked for NULL, and the C caller guarantees that they are
    // writable and that no other thread uses `assigner`.
    unsafe {
        (*assigner).store_partition(&state);
        out.write(partition.cast_signed());
    }
    cop_status::Ok
}

/// Switches the sticky partition. Call this when a record for partition `prev` starts a new batch.
///
/// The producer then requests the record's partition again. The Java producer also makes this call
/// for records that have a key or an explicit partition. If the sticky partition is no longer
/// `prev`, it does not change. Otherwise the result depends on how many partitions are available:
/// - two or more: a different available partition;
/// - one: that partition, without a call to `draw`;
/// - none: a random choice among all partitions, which may be `prev` again.
///
/// `available`, `len`, `partitions`, `draw` and `opaque` are as in cop_sticky_cache_partition.
///
/// Returns COP_STATUS_OK and writes the sticky partition to `*out`, or COP_UNASSIGNED if a
/// kafka-python assigner has not chosen one yet. On failure, leaves `*out` and `*assigner`
/// unchanged and returns:
/// - COP_STATUS_NULL_POINTER if `assigner`, `draw` or `out` is NULL;
/// - COP_STATUS_PARTITION_COUNT if `partitions` is less than 1.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_sticky_cache_on_new_batch(
    assigner: *mut cop_sticky_cache,
    prev: i32,
    available: *const i32,
    len: usize,
    partitions: i32,
    draw: Option<unsafe extern "C" fn(opaque: *mut c_void) -> i32>,
    opaque: *mut c_void,
    out: *mut i32,
) -> cop_status {
    let Some(draw) = draw else {
        return cop_status::NullPointer;
    };
    if assigner.is_null() || out.is_null() {
        return cop_status::NullPointer;
    }
    // SAFETY: the C caller guarantees that `available` is NULL or points to `len` readable ids.
    let Some(partitions) = (unsafe { read_partitions(available, len, partitions) }) else {
        return cop_status::PartitionCount;
    };

    // SAFETY: `assigner` was checked for NULL, and the C caller guarantees that it points to an
    // initialized `cop_sticky_cache`.
    let mut state = StickyCache::from(unsafe { assigner.read() });
    let prev = prev.cast_unsigned();
    // SAFETY: the C caller guarantees that `draw` can be called with `opaque` and returns normally.
    let partition = state.on_new_batch(prev, partitions, || unsafe { draw(opaque) });

    // SAFETY: both pointers were checked for NULL, and the C caller guarantees that they are
    // writable and that no other thread uses `assigner`.
    unsafe {
        (*assigner).store_partition(&state);
        out.write(partition.map_or(COP_UNASSIGNED, u32::cast_signed));
    }
    cop_status::Ok
}

/// Converts a partition count and the ids of the available partitions to the core's type. Returns
/// `None` if `count` is less than 1.
///
/// # Safety
///
/// `available` must be NULL or point to `len` ids that do not change while the result is used.
unsafe fn read_partitions<'a>(
    available: *const i32,
    len: usize,
    count: i32,
) -> Option<Partitions<'a>> {
    let count = PartitionCount::new(count.cast_unsigned())?;
    if available.is_null() {
        return Some(Partitions::all(count));
    }
    // SAFETY: `available` was checked for NULL, and the caller guarantees `len` readable ids. `u32`
    // has the size and alignment of `i32`.
    let ids = unsafe { core::slice::from_raw_parts(available.cast::<u32>(), len) };
    Some(Partitions::available(count, ids))
}

impl From<cop_sticky_cache> for StickyCache {
    fn from(assigner: cop_sticky_cache) -> Self {
        let cop_sticky_cache { partition, chosen, kafka_python } = assigner;
        let initial = if kafka_python == 0 { Self::new() } else { Self::kafka_python() };
        let current = (chosen != 0).then_some(partition.cast_unsigned());
        initial.at(current)
    }
}

impl cop_sticky_cache {
    /// Copies the sticky partition from `state`, if one has been chosen.
    fn store_partition(&mut self, state: &StickyCache) {
        if let Some(partition) = state.current() {
            self.partition = partition.cast_signed();
            self.chosen = 1;
        }
    }
}
