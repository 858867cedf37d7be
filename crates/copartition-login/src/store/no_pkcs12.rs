//! Replaces `pkcs12.rs` in WebAssembly, which opens no file and no connection.

use super::{Store, StoreError};

pub(super) fn parse(_: &[u8], _: &str) -> Result<Store, StoreError> {
    Err(StoreError::OtherPkcs12)
}

pub(crate) fn subject_and_issuer(_: &[u8]) -> Option<(String, String)> {
    None
}
