//! A client's configuration in any syntax, for `check-config`.

mod bounds;
mod dotenv;
mod embedded;
mod file;
mod ini;
mod json;
mod kubernetes;
mod line_setting;
mod syntax;
mod toml;
mod tree;
mod yaml;

pub use file::{read_settings, settings_of};
