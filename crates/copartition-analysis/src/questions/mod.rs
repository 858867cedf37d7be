//! The questions: one module for the analysis behind each CLI command.
//!
//! In a question's directory, `mod.rs` usually has the options and runs the analysis, `result.rs`
//! has the types that are serialized, and `report.rs` presents them. A short question is a single
//! file. Questions that only the CLI uses need the `command` feature.

pub(crate) mod check_config;
pub(crate) mod choose_key;
pub(crate) mod compare;
#[cfg(feature = "command")]
pub(crate) mod consumer_group;
mod doubtful_lines;
pub(crate) mod explain;
#[cfg(feature = "command")]
pub(crate) mod find;
#[cfg(feature = "command")]
pub(crate) mod group;
pub(crate) mod identify;
#[cfg(feature = "command")]
pub(crate) mod key_forms;
pub(crate) mod keys_for;
pub(crate) mod plan;
pub(crate) mod probe_keys;
#[cfg(feature = "command")]
pub(crate) mod scan;
pub(crate) mod split_keys;
pub(crate) mod spread;
pub(crate) mod verify;
#[cfg(feature = "command")]
pub(crate) mod watch;
#[cfg(feature = "command")]
pub(crate) mod where_key;
