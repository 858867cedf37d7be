//! Decodes keys that have a schema. The command provides this, since it needs a registry or a file.

use std::fmt;
use std::panic::RefUnwindSafe;

/// Decodes keys that start with a schema id.
pub trait KeyDecoder: Sync + RefUnwindSafe {
    /// Returns the key's value as JSON; `None` if its schema is not known or does not fit.
    fn decode(&self, key: &[u8]) -> Option<String>;
}

/// Refers to a [`KeyDecoder`], so that the options for showing keys can still be copied and compared.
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
