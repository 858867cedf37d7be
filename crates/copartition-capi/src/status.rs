//! The status codes that the C functions return, and their messages.

use core::ffi::{CStr, c_char};

use copartition::{Error, ErrorId, Partitioner};

use crate::c_string::nul_terminated;

/// The result of a call. The numeric values are stable. New values are added at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(C)]
pub enum cop_status {
    /// The call succeeded and wrote its result.
    Ok = 0,
    /// The partition count is not between 1 and 2147483647.
    PartitionCount = 1,
    /// The client itself rejects such a key.
    Refused = 2,
    /// The partitioner ignores keys, or its hash is wider than 32 bits.
    NoHash = 3,
    /// A column's offsets are not in ascending order, or exceed its data or its validity bitmap.
    Offsets = 4,
    /// The output array of a batch function is too short.
    OutputLength = 5,
    /// A required pointer is NULL.
    NullPointer = 6,
    /// The `unassigned` argument is not a cop_unassigned value.
    UnknownUnassigned = 7,
    /// The partitioner is NULL, because cop_partitioner_find did not find the name.
    /// cop_partitioner_why suggests similar names.
    UnknownPartitioner = 8,
    /// The program already has 256 different callbacks for librdkafka.
    TooManyCallbacks = 9,
    /// The partitioner is that of a tool that never hashes the record's key, such as Maxwell.
    /// cop_partitioner_why names the rule to use with the value that it hashes.
    KeyNotHashed = 10,
}

/// Converts the errors of the core's batch functions. All other errors of these functions mean that
/// the column is malformed, and become `Offsets`.
impl From<Error> for cop_status {
    fn from(error: Error) -> Self {
        match error.id() {
            ErrorId::Refused => Self::Refused,
            ErrorId::KeyNotHashed => Self::KeyNotHashed,
            ErrorId::NoHash => Self::NoHash,
            ErrorId::OutputLength => Self::OutputLength,
            _ => Self::Offsets,
        }
    }
}

/// Like [`Partitioner::check_hashes_key`], but does not allocate a message.
pub(crate) fn check_hashes_key(partitioner: &Partitioner) -> Result<(), cop_status> {
    if partitioner.hashes_other_input() { Err(cop_status::KeyNotHashed) } else { Ok(()) }
}

/// Returns an English message for a status. The message is lowercase and has no final period.
///
/// For a value that is not a cop_status, the message is "unknown status". The result is never NULL,
/// and is valid until the program exits.
#[unsafe(no_mangle)]
pub extern "C" fn cop_status_message(status: u32) -> *const c_char {
    let message = usize::try_from(status).ok().and_then(|status| MESSAGES.get(status));
    message.copied().unwrap_or(c"unknown status").as_ptr()
}

/// The message of each [`cop_status`], indexed by its numeric value.
static MESSAGES: [&CStr; 11] = [
    c"ok",
    error_message!(ErrorId::PartitionCount),
    error_message!(ErrorId::Refused),
    error_message!(ErrorId::NoHash),
    error_message!(ErrorId::Offsets),
    error_message!(ErrorId::OutputLength),
    error_message!(ErrorId::NullPointer),
    error_message!(ErrorId::UnknownUnassigned),
    error_message!(ErrorId::UnknownPartitioner),
    c"a program can have 256 different callbacks: for more, pass each record its cop_partition",
    error_message!(ErrorId::KeyNotHashed),
];

/// Converts the core's message for an [`ErrorId`] to a `&'static CStr` at compile time.
macro_rules! error_message {
    ($id:expr) => {{
        const TEXT: &str = $id.wanted();
        static TERMINATED: [u8; TEXT.len() + 1] = nul_terminated(TEXT);
        match CStr::from_bytes_with_nul(&TERMINATED) {
            Ok(text) => text,
            Err(_) => unreachable!(),
        }
    }};
}
use error_message;
