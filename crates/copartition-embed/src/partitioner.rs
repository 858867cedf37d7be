//! Finds a partitioner by its name, and places keys with it.

use std::{ptr, slice};

use copartition::{
    DropIn, Error, PARTITIONER_ROWS, PARTITIONERS, PartitionCount, Partitioner, UNASSIGNED,
    Unassigned, VersionNote,
};

use crate::memory::{report_error, set_reply};

const HANDLES_PER_PARTITIONER: usize = Unassigned::ALL.len();

/// Puts the name of every partitioner into the reply, with line feeds between them.
#[unsafe(no_mangle)]
pub extern "C" fn names() {
    set_reply(PARTITIONERS.iter().map(Partitioner::name).collect::<Vec<_>>().join("\n"));
}

/// Returns the handle for a partitioner and a choice for unassigned records, and puts the
/// partitioner's own name into the reply. `text` is the name, and directly after it the choice.
///
/// # Safety
///
/// `text` points to `name_length + choice_length` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn named(text: *const u8, name_length: usize, choice_length: usize) -> i32 {
    // SAFETY: the caller guarantees the length.
    let text = unsafe { slice::from_raw_parts(text, name_length + choice_length) };
    let (name, choice) = text.split_at(name_length);
    match DropIn::named(&String::from_utf8_lossy(name), &String::from_utf8_lossy(choice)) {
        Ok(found) => {
            set_reply(found.partitioner().name().into());
            let is_found = |handle: &usize| {
                let other = drop_in_from_handle(*handle);
                ptr::eq(other.partitioner(), found.partitioner())
                    && other.unassigned() == found.unassigned()
            };
            // Past the last handle `drop_in_from_handle` traps, so this cannot return a wrong one.
            (0..).find(is_found).unwrap_or_default() as i32
        }
        Err(error) => report_error(&error),
    }
}

/// Puts the note about a name into the reply, which is empty if there is none. Returns 0.
///
/// # Safety
///
/// `name` points to `length` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn version_note(name: *const u8, length: usize) -> i32 {
    // SAFETY: the caller guarantees the length.
    let name = unsafe { slice::from_raw_parts(name, length) };
    match find_version_note(&String::from_utf8_lossy(name)) {
        Ok(note) => {
            set_reply(note.map(|note| note.to_string()).unwrap_or_default());
            0
        }
        Err(error) => report_error(&error),
    }
}

/// Inlined, it would make its caller too long for HotSpot to compile.
#[inline(never)]
fn find_version_note(name: &str) -> Result<Option<VersionNote>, Error> {
    Ok(copartition::resolve(name)?.version_note)
}

/// Puts what the partitioner hashes into the reply, then a line feed and the setting that chooses it.
/// The setting is empty if the key is hashed.
#[unsafe(no_mangle)]
pub extern "C" fn hashed_input(handle: usize) {
    let by = drop_in_from_handle(handle).partitioner();
    set_reply([by.hashed_input().name(), by.input_setting().unwrap_or_default()].join("\n"));
}

/// Returns 1 if the host's own client chooses the partition of an unassigned record, else 0.
#[unsafe(no_mangle)]
pub extern "C" fn leaves_to_client(handle: usize) -> i32 {
    (drop_in_from_handle(handle).unassigned() == Unassigned::Client).into()
}

/// Returns the partition of a key, or -1 if it is unassigned. A null `key` is no key.
///
/// # Safety
///
/// `key` is null or points to `length` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn place(
    handle: usize,
    key: *const u8,
    length: usize,
    partitions: i64,
) -> i32 {
    // The usual case needs no frame on the module's stack, whose pointer is slow to reach in Java.
    // The rows for a part of the key are not in this table, which is right: their part may be empty.
    if let Some(rule) =
        PARTITIONERS.get(handle / HANDLES_PER_PARTITIONER).and_then(Partitioner::rule)
        && let Some(n) = u32::try_from(partitions).ok().and_then(PartitionCount::new)
        && length > 0
        && !key.is_null()
    {
        // SAFETY: the caller guarantees the length.
        return rule.partition(unsafe { slice::from_raw_parts(key, length) }, n).cast_signed();
    }
    // SAFETY: the caller guarantees the length of a key that is not null.
    let key = (!key.is_null()).then(|| unsafe { slice::from_raw_parts(key, length) });
    place_slow_path(handle, key, partitions)
}

#[inline(never)]
fn place_slow_path(handle: usize, key: Option<&[u8]>, partitions: i64) -> i32 {
    match PartitionCount::try_from(partitions)
        .and_then(|n| drop_in_from_handle(handle).partition(key, n))
    {
        Ok(partition) => partition.map_or(UNASSIGNED, u32::cast_signed),
        Err(error) => report_error(&error),
    }
}

#[expect(clippy::indexing_slicing, reason = "a handle that `named` did not return is to trap")]
pub(crate) fn drop_in_from_handle(handle: usize) -> DropIn {
    DropIn::new(
        &PARTITIONER_ROWS[handle / HANDLES_PER_PARTITIONER],
        Unassigned::ALL[handle % HANDLES_PER_PARTITIONER],
    )
}
