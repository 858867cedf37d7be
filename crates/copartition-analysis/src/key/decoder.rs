//! The interface through which reports decode Avro, Protobuf and JSON Schema keys for display.
//!
//! Decoding needs a schema registry or a schema file, and this crate does no I/O. So the CLI
//! supplies the implementation.

use std::fmt;
use std::panic::RefUnwindSafe;

/// Decodes keys that start with a schema id.
pub trait KeyDecoder: Sync + RefUnwindSafe {
    /// Returns the key's value as JSON, or `None` if its schema is unknown or does not match it.
    fn decode(&self, key: &[u8]) -> Option<String>;
}

/// A reference to a [`KeyDecoder`] that is compared by address. It lets
/// [`KeyDisplay`](super::KeyDisplay) hold a decoder and still be `Copy` and `Eq`.
#[derive(Clone, Copy)]
pub struct KeyDecoderRef(pub &'static dyn KeyDecoder);

impl fmt::Debug for KeyDecoderRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Decoder")
    }
}

impl PartialEq for KeyDecoderRef {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::addr_eq(self.0, other.0)
    }
}

impl Eq for KeyDecoderRef {}
