//! Chooses partitions for the unassigned records of one topic.
//!
//! The host keeps an assigner as bytes, and copies them in and out for each record. So a topic
//! needs no instance of its own.

use copartition::assign::{BuiltIn, UnassignedTopic};
use copartition::{PartitionCount, Unassigned};

use crate::memory::report_error;
use crate::partitioner::drop_in_from_handle;

/// It has no pointers: a `BuiltIn` only allocates for load statistics, and never gets any here.
enum Assigner {
    StickyByBytes(BuiltIn),
    Configured(Unassigned, UnassignedTopic),
}

/// Returns the size of an assigner in bytes.
#[unsafe(no_mangle)]
pub extern "C" fn assigner_size() -> usize {
    size_of::<Assigner>()
}

/// Writes a new assigner to `state`. Without a choice of its own for unassigned records, it is
/// sticky for `batch_size` bytes, like Java's client. `draw` is a random number.
///
/// # Safety
///
/// `state` points to [`assigner_size`] bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn start_assigner(state: *mut u8, handle: usize, batch_size: i32, draw: i32) {
    let assigner = match drop_in_from_handle(handle).unassigned() {
        Unassigned::Client | Unassigned::Error => Assigner::StickyByBytes(BuiltIn::new(batch_size)),
        choice => Assigner::Configured(choice, UnassignedTopic::starting_at(choice, draw)),
    };
    // SAFETY: the caller guarantees the size.
    unsafe { state.cast::<Assigner>().write_unaligned(assigner) };
}

/// Returns the index of the next record's partition among `candidates` partitions, and updates
/// `state`. The record has `bytes` bytes, `now_ms` is from any clock, and `draws` is random.
///
/// # Safety
///
/// `state` points to the bytes that [`start_assigner`] or this function has written.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn assign(
    state: *mut u8,
    candidates: i64,
    bytes: i32,
    now_ms: u64,
    mut draws: u64,
) -> i32 {
    let n = match PartitionCount::try_from(candidates) {
        Ok(n) => n,
        Err(error) => return report_error(&error),
    };
    // One record takes two draws at most.
    let mut draw = || {
        draws = draws.rotate_left(32);
        draws as i32
    };
    // SAFETY: the caller guarantees that these bytes are an assigner.
    let mut assigner = unsafe { state.cast::<Assigner>().read_unaligned() };
    let index = match &mut assigner {
        Assigner::StickyByBytes(built_in) => {
            let sticky = built_in.peek(n, &mut draw);
            built_in.update(sticky, bytes, true, n, draw);
            // There may be fewer candidates now than when it chose.
            sticky.partition() % n.get()
        }
        Assigner::Configured(choice, topic) => {
            topic.partition(*choice, n, now_ms, draw).unwrap_or_default()
        }
    };
    // SAFETY: the same bytes were just read.
    unsafe { state.cast::<Assigner>().write_unaligned(assigner) };
    index.cast_signed()
}
