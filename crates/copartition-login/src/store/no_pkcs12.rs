//! Stands in for `pkcs12.rs` in WebAssembly, where the tools open no files and no connections.

use super::{KeyStore, KeyStoreError};

/// Always fails, because this build cannot read PKCS12.
pub(super) fn parse(_bytes: &[u8], _password: &str) -> Result<KeyStore, KeyStoreError> {
    Err(KeyStoreError::UnsupportedPkcs12)
}

/// Always returns `None`, because this build cannot parse certificates.
pub(crate) fn subject_and_issuer(_der: &[u8]) -> Option<(String, String)> {
    None
}
