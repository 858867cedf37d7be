use core::ffi::{c_char, c_void};
use core::ptr;

use copartition::{PARTITIONER_ROWS, PARTITIONERS, Partitioner};

use crate::c_string::{borrow_str, nul_terminated};
use crate::cop_status;
use crate::partition::borrow_bytes;

/// Says why there is no partitioner of this name, and which names are near.
///
/// ```c
/// char why[200];
/// cop_partitioner_why("jaba", why, sizeof why);
/// puts(why); // unknown partitioner "jaba", did you mean java?
/// ```
///
/// Writes at most `size` bytes to `out`, always with a NUL at the end, like snprintf; `out` may be NULL
/// if `size` is 0. Returns the length of the whole text without the NUL; 0 if the name is known. It
/// allocates memory, and frees it at once.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partitioner_why(
    name: *const c_char,
    out: *mut c_char,
    size: usize,
) -> usize {
    // SAFETY: the caller passes NULL or NUL-terminated text.
    let why = match unsafe { borrow_str(name) }.map(Partitioner::named) {
        Some(Ok(_)) => String::new(),
        Some(Err(why)) => why.to_string(),
        None => "partitioner must be UTF-8 text, got NULL or other bytes".into(),
    };
    // SAFETY: the caller passes NULL or `size` writable bytes.
    unsafe { write_truncated(&why, out, size) }
}

/// Says why the partitioner of a name may be wrong: its version was not checked, and which were, or the
/// name stands for only one of the tool's back ends.
///
/// Writes to `out` and allocates as cop_partitioner_why does. Returns the length of the whole text
/// without the NUL; 0 if there is no such doubt, and if the name is not known.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partitioner_version_note(
    name: *const c_char,
    out: *mut c_char,
    size: usize,
) -> usize {
    // SAFETY: the caller passes NULL or NUL-terminated text.
    let note =
        unsafe { borrow_str(name) }.and_then(|name| copartition::resolve(name).ok()?.version_note);
    let note = note.map(|note| note.to_string()).unwrap_or_default();
    // SAFETY: the caller passes NULL or `size` writable bytes.
    unsafe { write_truncated(&note, out, size) }
}

/// Writes like snprintf, and returns the whole length.
///
/// # Safety
///
/// `out` is NULL or has `size` writable bytes.
unsafe fn write_truncated(sentence: &str, out: *mut c_char, size: usize) -> usize {
    if let Some(room) = size.checked_sub(1).filter(|_| !out.is_null()) {
        let mut end = room.min(sentence.len());
        while !sentence.is_char_boundary(end) {
            end -= 1;
        }
        // SAFETY: the caller passes `size` writable bytes, and `end` is less than that.
        unsafe {
            ptr::copy_nonoverlapping(sentence.as_ptr().cast(), out, end);
            out.add(end).write(0);
        }
    }
    sentence.len()
}

/// Returns the partitioner's full name, such as "librdkafka:consistent_random" if it was found as
/// "librdkafka". It always means this partitioner.
///
/// The text is valid until the program ends. Returns NULL for NULL.
#[unsafe(no_mangle)]
pub extern "C" fn cop_partitioner_name(partitioner: Option<&Partitioner>) -> *const c_char {
    find_strings(partitioner).map_or(ptr::null(), |texts| texts.name.as_ptr().cast())
}

/// Returns what the client hashes: "key", or another input such as "database" or "partition_key".
/// cop_partition hashes the bytes that it gets, so pass it this input.
///
/// The text is valid until the program ends. Returns NULL for NULL.
#[unsafe(no_mangle)]
pub extern "C" fn cop_partitioner_hashed_input(partitioner: Option<&Partitioner>) -> *const c_char {
    find_strings(partitioner).map_or(ptr::null(), |texts| texts.hashed_input.as_ptr().cast())
}

/// Returns the client's setting that chooses the hashed input, such as "producer_partition_by".
///
/// The text is valid until the program ends. Returns NULL if the key is hashed, and for NULL.
#[unsafe(no_mangle)]
pub extern "C" fn cop_partitioner_input_setting(
    partitioner: Option<&Partitioner>,
) -> *const c_char {
    let setting = find_strings(partitioner).and_then(|texts| texts.input_setting.as_ref());
    setting.map_or(ptr::null(), |setting| setting.as_ptr().cast())
}

/// Returns how many partitioners there are.
#[unsafe(no_mangle)]
pub extern "C" fn cop_partitioner_count() -> usize {
    PARTITIONERS.len()
}

/// Returns the partitioner at `index`, from 0; NULL when `index` is not below
/// cop_partitioner_count().
///
/// The order may change between versions: store names, not indexes.
#[unsafe(no_mangle)]
pub extern "C" fn cop_partitioner_at(index: usize) -> Option<&'static Partitioner> {
    PARTITIONERS.get(index)
}

/// Hashes a key with the partitioner's own 32-bit hash.
///
/// `key` is the serialized key of `len` bytes; a pointer with `len` 0 is an empty key. NULL is a
/// null key, which has no hash.
///
/// Returns COP_STATUS_OK and writes the hash, unsigned, to `*out`. Otherwise `*out` stays as it
/// was: COP_STATUS_UNKNOWN_PARTITIONER when `partitioner` is NULL, COP_STATUS_NULL_POINTER when `key`
/// or `out` is, or COP_STATUS_NO_HASH when the partitioner ignores keys or its hash is wider than 32
/// bits.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_hash(
    partitioner: Option<&Partitioner>,
    key: *const c_void,
    len: usize,
    out: *mut u32,
) -> cop_status {
    // SAFETY: the caller passes NULL or `len` readable bytes.
    let key = unsafe { borrow_bytes(key, len) };
    let Some(partitioner) = partitioner else {
        return cop_status::UnknownPartitioner;
    };
    let (Some(key), false) = (key, out.is_null()) else {
        return cop_status::NullPointer;
    };
    let Some(hash) = partitioner.rule().and_then(|rule| rule.hash(key)) else {
        return cop_status::NoHash;
    };
    // SAFETY: `out` is not NULL, and the caller passes a writable uint32_t.
    unsafe { out.write(hash) };
    cop_status::Ok
}

/// A partitioner's words as C's text. Longer ones would not compile.
#[derive(Clone, Copy)]
struct PartitionerStrings {
    name: [u8; 48],
    hashed_input: [u8; 24],
    input_setting: Option<[u8; 32]>,
}

fn find_strings(partitioner: Option<&Partitioner>) -> Option<&'static PartitionerStrings> {
    let given = partitioner?;
    PARTITIONER_STRINGS.get(PARTITIONER_ROWS.iter().position(|row| ptr::eq(row, given))?)
}

/// In the order of PARTITIONER_ROWS.
#[expect(clippy::indexing_slicing, reason = "runs at compile time, where a bad index is an error")]
static PARTITIONER_STRINGS: [PartitionerStrings; PARTITIONER_ROWS.len()] = {
    let mut texts = [PartitionerStrings::new(&PARTITIONER_ROWS[0]); PARTITIONER_ROWS.len()];
    let mut at = 0;
    while at < PARTITIONER_ROWS.len() {
        texts[at] = PartitionerStrings::new(&PARTITIONER_ROWS[at]);
        at += 1;
    }
    texts
};

impl PartitionerStrings {
    const fn new(partitioner: &Partitioner) -> Self {
        Self {
            name: nul_terminated(partitioner.name()),
            hashed_input: nul_terminated(partitioner.hashed_input().name()),
            input_setting: match partitioner.input_setting() {
                Some(setting) => Some(nul_terminated(setting)),
                None => None,
            },
        }
    }
}
