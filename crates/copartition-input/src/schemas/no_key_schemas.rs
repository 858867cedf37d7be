//! Replaces the schemas in a build without them. The error says how to get them.

use std::path::Path;

use copartition_analysis::{Error, KeyDecoder, SchemaKey};
use copartition_login::Properties;

use super::selector::SchemaSelector;

/// Has no value, since this build cannot read schemas.
pub enum KeySchemas {}

const WHY: &str = "this build cannot read schemas: build it with `--features registry`";

impl KeySchemas {
    /// Returns an error that says how to get a build with schemas.
    pub fn from_registry(
        _: &str,
        _: &Properties,
        _: Vec<String>,
        _: fn(&str),
    ) -> Result<Self, String> {
        Err(WHY.into())
    }

    /// Returns an error that says how to get a build with schemas.
    pub fn from_file(_: &Path, _: fn(&str)) -> Result<Self, String> {
        Err(WHY.into())
    }

    /// Cannot be called.
    pub fn check_connection(&self) {
        match *self {}
    }

    /// Cannot be called.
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
