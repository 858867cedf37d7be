//! The stand-in for `key_schemas.rs` in a build without the `registry` feature.
//!
//! It has the same signatures, and its constructors fail with a hint to enable the feature.

use std::path::Path;

use copartition_analysis::{Error, KeyDecoder, SchemaKey};
use copartition_login::Properties;

use super::selector::SchemaSelector;

/// A type without values, because this build cannot read schemas.
pub enum KeySchemas {}

const MISSING_FEATURE_MESSAGE: &str =
    "this build cannot read schemas: build it with `--features registry`";

impl KeySchemas {
    /// Always fails, with an error that names the missing feature.
    pub fn from_registry(
        _: &str,
        _: &Properties,
        _: Vec<String>,
        _: fn(&str),
    ) -> Result<Self, String> {
        Err(MISSING_FEATURE_MESSAGE.into())
    }

    /// Always fails, with an error that names the missing feature.
    pub fn from_file(_: &Path, _: fn(&str)) -> Result<Self, String> {
        Err(MISSING_FEATURE_MESSAGE.into())
    }

    /// Cannot be called, because no `KeySchemas` exists in this build.
    pub fn check_connection(&self) {
        match *self {}
    }

    /// Cannot be called, because no `KeySchemas` exists in this build.
    pub fn encode_key(
        &self,
        _: &str,
        _: &SchemaSelector,
        _: Option<&str>,
    ) -> Result<Vec<SchemaKey>, Error> {
        match *self {}
    }
}

impl KeyDecoder for KeySchemas {
    fn decode(&self, _: &[u8]) -> Option<String> {
        match *self {}
    }
}
