//! Replaces `pkcs12.rs` in WebAssembly, which opens no file and no connection.

use super::{KeyStore, KeyStoreError};

pub(super) fn parse(_: &[u8], _: &str) -> Result<KeyStore, KeyStoreError> {
    Err(KeyStoreError::UnsupportedPkcs12)
}

pub(crate) fn subject_and_issuer(_: &[u8]) -> Option<(String, String)> {
    None
}
