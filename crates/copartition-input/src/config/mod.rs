//! Lists the settings of a client's configuration file, in any syntax, for `check-config`.
//!
//! The result is a flat list of settings, each with its path in the file. It is built in three
//! steps:
//!
//! 1. `syntax` detects the file's syntax and calls its parser. `tree` flattens nested syntaxes.
//! 2. `kubernetes` decodes Secrets and resolves `valueFrom` references.
//! 3. `embedded` expands values that contain further settings.

mod dotenv;
mod embedded;
mod file;
mod ini;
mod json;
mod kubernetes;
mod limits;
mod line_setting;
mod syntax;
mod toml;
mod tree;
mod yaml;

pub use file::{parse_settings, read_settings};
