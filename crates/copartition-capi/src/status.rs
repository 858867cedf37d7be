use core::ffi::{CStr, c_char};

use copartition::{Error, ErrorId};

use crate::c_string::nul_terminated;

/// The result of a call. The numbers are stable: new ones are added at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(C)]
pub enum cop_status {
    /// Success: the result is written.
    Ok = 0,
    /// The partition count is not in 1 ..= 2147483647.
    PartitionCount = 1,
    /// The client itself refuses such a key.
    Refused = 2,
    /// The partitioner ignores keys, or its hash is wider than 32 bits.
    NoHash = 3,
    /// The offsets of a column do not ascend, or are outside its bytes or its bitmap.
    Offsets = 4,
    /// The output of a batch is too short.
    OutputLength = 5,
    /// A required pointer is NULL.
    NullPointer = 6,
    /// The choice for unassigned records is not a cop_unassigned.
    UnknownUnassigned = 7,
    /// The partitioner is NULL: cop_partitioner_find did not find its name, and cop_partitioner_why
    /// says which names are near.
    UnknownPartitioner = 8,
    /// The program already has 256 different callbacks for librdkafka.
    TooManyCallbacks = 9,
}

/// Maps the errors that a column can have.
impl From<Error> for cop_status {
    fn from(error: Error) -> Self {
        match error.id() {
            ErrorId::Refused => Self::Refused,
            ErrorId::NoHash => Self::NoHash,
            ErrorId::OutputLength => Self::OutputLength,
            _ => Self::Offsets,
        }
    }
}

/// Returns a status as an English text: lower case, without a period.
///
/// For a number that is not a cop_status the text is "unknown status". The text is valid until the
/// program ends. It is never NULL.
#[unsafe(no_mangle)]
pub extern "C" fn cop_status_message(status: u32) -> *const c_char {
    let message = usize::try_from(status).ok().and_then(|status| MESSAGES.get(status));
    message.copied().unwrap_or(c"unknown status").as_ptr()
}

/// In the order of the numbers.
static MESSAGES: [&CStr; 10] = [
    c"ok",
    wanted!(ErrorId::PartitionCount),
    wanted!(ErrorId::Refused),
    wanted!(ErrorId::NoHash),
    wanted!(ErrorId::Offsets),
    wanted!(ErrorId::OutputLength),
    wanted!(ErrorId::NullPointer),
    wanted!(ErrorId::UnknownUnassigned),
    wanted!(ErrorId::UnknownPartitioner),
    c"a program can have 256 different callbacks: for more, pass each record its cop_partition",
];

/// The core's text as C's, made at compile time.
macro_rules! wanted {
    ($id:expr) => {{
        const TEXT: &str = $id.wanted();
        static COPY: [u8; TEXT.len() + 1] = nul_terminated(TEXT);
        match CStr::from_bytes_with_nul(&COPY) {
            Ok(text) => text,
            Err(_) => unreachable!(),
        }
    }};
}
use wanted;
