//! A client's configuration in any syntax, for `check-config`.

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
