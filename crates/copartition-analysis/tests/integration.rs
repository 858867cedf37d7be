//! The integration tests of the analysis crate. They share one binary to save link time.
//!
//! The simulation in `health/` is a separate binary, because it replaces the process's clock.

mod batches;
mod check_config;
mod choose_key;
mod compare;
mod consumer_group;
mod documents;
mod error_vectors;
mod explain;
mod find;
mod forms;
mod generated;
mod hashed_input;
mod identify;
mod key_forms;
mod large_topics;
mod layers;
mod limits;
mod mixtures;
mod options;
mod plan;
mod report;
mod sampling;
mod scale;
mod scenarios;
mod settings;
mod spread;
mod spread_reasons;
mod tools;
mod variants;
mod watch;
