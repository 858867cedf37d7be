//! Reads the pinned versions of development tools from `crates/xtask/tools/versions.toml`. The
//! comments in that file explain the fields.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::error::{Error, Result};

/// The versions of the tools that neither pip nor npm locks.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct ToolVersions {
    pub cargo_bundle_licenses: String,
    pub cargo_cyclonedx: String,
    pub python: PythonPackages,
    pub go: GoModules,
    pub maven: MavenArtifacts,
}

/// The Python packages (`name==version`) that conflict with the locked versions.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct PythonPackages {
    pub oldest_clients: Vec<String>,
}

/// The modules (`path@version`) that `go` downloads.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct GoModules {
    pub staticcheck: String,
    pub wasm2go: String,
    pub librdkafka: String,
    pub librdkafka_checksum: String,
}

/// The jars (`group:artifact:version`) that Maven downloads.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct MavenArtifacts {
    pub google_java_format: String,
    pub jmh: String,
    pub frameworks: BTreeMap<String, Vec<String>>,
}

impl ToolVersions {
    /// Parses the file, which is compiled into the task runner.
    pub fn load() -> Result<Self> {
        toml::from_str(include_str!("../tools/versions.toml"))
            .map_err(|error| Error::with_context("crates/xtask/tools/versions.toml", error))
    }
}
