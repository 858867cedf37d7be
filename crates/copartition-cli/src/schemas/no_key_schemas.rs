//! Replaces the schemas in a build without them. The error says how to get them.

use std::path::Path;

use copartition_analysis::{Decode, SchemaKey};
use copartition_input::Properties;

use super::wanted::Wanted;

pub(super) enum KeySchemas {}

const WHY: &str = "this build cannot read schemas: build it with `--features registry`";

impl KeySchemas {
    pub(super) fn of_registry(_: &str, _: &Properties) -> Result<Self, String> {
        Err(WHY.into())
    }

    pub(super) fn of_file(_: &Path) -> Result<Self, String> {
        Err(WHY.into())
    }

    pub(super) fn check(&self) {
        match *self {}
    }

    pub(super) fn keys(
        &self,
        _: &str,
        _: &Wanted,
        _: Option<&str>,
    ) -> Result<Vec<SchemaKey>, String> {
        match *self {}
    }
}

impl Decode for KeySchemas {
    fn decode(&self, _: &[u8]) -> Option<String> {
        match *self {}
    }
}
