//! What a user can ask. In a question's folder, `mod.rs` has the options and does the asking,
//! `result.rs` has the type that is serialized, and `report.rs` has the wording. A short question is one
//! file.

pub(crate) mod check_config;
pub(crate) mod choose_key;
pub(crate) mod compare;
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
