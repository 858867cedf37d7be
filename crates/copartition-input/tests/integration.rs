//! The crate's integration tests. They share one binary, because each binary takes time to link.

mod configurations;
mod detection;
mod files;
mod joined;
mod kcat;
mod readings;
#[path = "../../copartition-analysis/tests/scale.rs"]
mod scale;
mod scopes;
mod tools;
mod verdicts;
