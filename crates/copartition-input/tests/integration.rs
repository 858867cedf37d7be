//! The crate's integration tests. They share one binary, because each binary takes time to link.

mod candidate_formats;
mod common;
mod concatenated_files;
mod config_files;
mod config_scopes;
mod detection;
mod explicit_formats;
mod kafka_tools;
mod raw_dumps;
#[path = "../../copartition-analysis/tests/scale.rs"]
mod scale;
mod verdicts;
