//! Reads `crates/xtask/platforms.toml`, the list of platforms that `cargo xtask dist` builds for.

use serde::Deserialize;

use crate::error::{Error, Result};

/// A combination of operating system, CPU architecture and C library that releases support.
#[derive(Clone, Deserialize)]
pub struct Platform {
    /// The Rust target triple, such as `x86_64-unknown-linux-gnu`.
    #[serde(rename = "rust")]
    pub triple: String,
    /// The suffix of the platform's npm packages, such as `linux-x64-gnu`.
    #[serde(rename = "npm")]
    pub npm_name: String,
    /// The platform tag of Python wheels, such as `manylinux2014_x86_64`.
    #[serde(rename = "wheel")]
    pub wheel_tag: String,
    /// The native libraries that the CLI links. If empty, the CLI is not built for this triple.
    #[serde(default, rename = "command")]
    pub cli_libraries: Vec<String>,
}

/// The top-level table of `platforms.toml`.
#[derive(Deserialize)]
struct PlatformList {
    platform: Vec<Platform>,
}

impl Platform {
    /// Returns every platform.
    pub fn all() -> Result<Vec<Self>> {
        let list: PlatformList = toml::from_str(include_str!("../platforms.toml"))
            .map_err(|error| Error::with_context("platforms.toml", error))?;
        Ok(list.platform)
    }

    /// Returns the platforms with these target triples, or every platform if `triples` is empty.
    pub fn select(triples: &[String]) -> Result<Vec<Self>> {
        let mut platforms = Self::all()?;
        for triple in triples {
            if !platforms.iter().any(|platform| platform.triple == *triple) {
                return Err(format!("platforms.toml has no platform {triple}").into());
            }
        }
        if !triples.is_empty() {
            platforms.retain(|platform| triples.contains(&platform.triple));
        }
        Ok(platforms)
    }

    /// Returns the CPU architecture, such as `aarch64`.
    pub fn architecture(&self) -> &str {
        self.triple.split('-').next().unwrap_or_default()
    }

    /// Returns the npm name for the CLI's package. It omits `-musl`, because the static executable
    /// runs with any C library.
    pub fn npm_name_without_musl(&self) -> &str {
        self.npm_name.trim_end_matches("-musl")
    }

    pub fn is_linux(&self) -> bool {
        self.triple.contains("-linux-")
    }

    pub fn is_macos(&self) -> bool {
        self.triple.contains("-apple-")
    }

    pub fn is_windows(&self) -> bool {
        self.triple.contains("-windows-")
    }
}
