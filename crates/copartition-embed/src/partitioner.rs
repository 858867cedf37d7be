//! Exports that look up a partitioner by name and compute partitions with it.
//!
//! A lookup returns a *handle*, which identifies a partitioner together with a mode for unassigned
//! records. The handle is `index * HANDLES_PER_PARTITIONER + mode`, where `index` is a position in
//! [`PARTITIONER_ROWS`] and `mode` a position in [`Unassigned::ALL`]. String results go to the
//! reply buffer in `memory.rs`.

use std::{ptr, slice};

use copartition::{
    DropIn, Error, PARTITIONER_ROWS, PARTITIONERS, PartitionCount, Partitioner, UNASSIGNED,
    Unassigned, VersionNote,
};

use crate::memory::{report_error, set_reply};

/// Each partitioner has one handle for each mode for unassigned records.
const HANDLES_PER_PARTITIONER: usize = Unassigned::ALL.len();

/// Writes the names of all partitioners to the reply buffer, separated by line feeds.
#[unsafe(no_mangle)]
pub extern "C" fn names() {
    set_reply(PARTITIONERS.iter().map(Partitioner::name).collect::<Vec<_>>().join("\n"));
}

/// Looks up a partitioner and a mode for unassigned records. Returns their handle and writes the
/// partitioner's canonical name to the reply buffer, or returns -2 for an error.
///
/// `text` contains the partitioner's name, directly followed by the name of the mode.
///
/// # Safety
///
/// `text` must point to `name_length + mode_length` readable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn named(text: *const u8, name_length: usize, mode_length: usize) -> i32 {
    // SAFETY: the host guarantees that `text` points to this many readable bytes.
    let text = unsafe { slice::from_raw_parts(text, name_length + mode_length) };
    let (name, mode) = text.split_at(name_length);
    match find_drop_in(&String::from_utf8_lossy(name), &String::from_utf8_lossy(mode)) {
        Ok(found) => {
            set_reply(found.partitioner().name().into());
            let is_match = |handle: &usize| {
                let other = drop_in_from_handle(*handle);
                ptr::eq(other.partitioner(), found.partitioner())
                    && other.unassigned() == found.unassigned()
            };
            // `drop_in_from_handle` traps after the last handle, so the default is never used.
            (0..).find(is_match).unwrap_or_default() as i32
        }
        Err(error) => report_error(&error),
    }
}

/// Unlike [`DropIn::named`], this accepts a partitioner that does not hash the key, because the
/// host also reads a handle's properties.
fn find_drop_in(name: &str, mode: &str) -> Result<DropIn, Error> {
    Ok(DropIn::new(Partitioner::named(name)?, Unassigned::named(mode)?))
}

/// Returns 0 if a record's key can determine the partition, and otherwise -2 for an error.
#[unsafe(no_mangle)]
pub extern "C" fn check_hashes_key(handle: usize) -> i32 {
    match drop_in_from_handle(handle).partitioner().check_hashes_key() {
        Ok(()) => 0,
        Err(error) => report_error(&error),
    }
}

/// Writes the [`VersionNote`] for a partitioner name to the reply buffer, or an empty string if
/// there is none. Returns 0, or -2 for an error.
///
/// # Safety
///
/// `name` must point to `length` readable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn version_note(name: *const u8, length: usize) -> i32 {
    // SAFETY: the host guarantees that `name` points to `length` readable bytes.
    let name = unsafe { slice::from_raw_parts(name, length) };
    match find_version_note(&String::from_utf8_lossy(name)) {
        Ok(note) => {
            set_reply(note.map(|note| note.to_string()).unwrap_or_default());
            0
        }
        Err(error) => report_error(&error),
    }
}

/// Resolves a name and returns its version note. If this were inlined, the caller would be too
/// large for HotSpot to compile.
#[inline(never)]
fn find_version_note(name: &str) -> Result<Option<VersionNote>, Error> {
    Ok(copartition::resolve(name)?.version_note)
}

/// Writes two lines to the reply buffer: the input that the partitioner hashes, and the client
/// setting that selects this input. The second line is empty if the key is hashed.
#[unsafe(no_mangle)]
pub extern "C" fn hashed_input(handle: usize) {
    let partitioner = drop_in_from_handle(handle).partitioner();
    set_reply(
        [partitioner.hashed_input().name(), partitioner.input_setting().unwrap_or_default()]
            .join("\n"),
    );
}

/// Returns 1 if the handle leaves unassigned records to the host's own Kafka client, and 0
/// otherwise.
#[unsafe(no_mangle)]
pub extern "C" fn leaves_to_client(handle: usize) -> i32 {
    (drop_in_from_handle(handle).unassigned() == Unassigned::Client).into()
}

/// Returns the partition of a key, -1 if the record is unassigned, or -2 for an error. A null
/// pointer is a null key.
///
/// # Safety
///
/// `key` must be null or point to `length` readable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn place(
    handle: usize,
    key: *const u8,
    length: usize,
    partitions: i64,
) -> i32 {
    // This fast path needs no frame on the module's stack, whose pointer is slow to access in Java.
    // Partitioners that hash a part of the key are not in `PARTITIONERS`. They must take the slow
    // path, because that part can be empty even if the key is not.
    if let Some(partitioner) = PARTITIONERS.get(handle / HANDLES_PER_PARTITIONER)
        && let Some(rule) = partitioner.rule()
        && !partitioner.hashes_other_input()
        && let Some(count) = u32::try_from(partitions).ok().and_then(PartitionCount::new)
        && length > 0
        && !key.is_null()
    {
        // SAFETY: `key` is not null, so the host guarantees that it has `length` readable bytes.
        return rule.partition(unsafe { slice::from_raw_parts(key, length) }, count).cast_signed();
    }

    let key = if key.is_null() {
        None
    } else {
        // SAFETY: `key` is not null, so the host guarantees that it has `length` readable bytes.
        Some(unsafe { slice::from_raw_parts(key, length) })
    };
    place_slow_path(handle, key, partitions)
}

/// Implements [`place`] for every partitioner and key, and reports errors.
#[inline(never)]
fn place_slow_path(handle: usize, key: Option<&[u8]>, partitions: i64) -> i32 {
    match PartitionCount::try_from(partitions)
        .and_then(|count| drop_in_from_handle(handle).partition(key, count))
    {
        Ok(partition) => partition.map_or(UNASSIGNED, u32::cast_signed),
        Err(error) => report_error(&error),
    }
}

/// Returns the partitioner and the mode that a handle identifies. Traps if the handle is invalid.
#[expect(clippy::indexing_slicing, reason = "a handle that `named` did not return must trap")]
pub(crate) fn drop_in_from_handle(handle: usize) -> DropIn {
    DropIn::new(
        &PARTITIONER_ROWS[handle / HANDLES_PER_PARTITIONER],
        Unassigned::ALL[handle % HANDLES_PER_PARTITIONER],
    )
}
