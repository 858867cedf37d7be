//! The crate's integration tests. They share one binary, because each binary takes time to link.

mod batches;
mod check_config;
mod choose_key;
mod compare;
mod documents;
mod explain;
mod find;
mod forms;
mod generated;
mod hashed_input;
mod identify;
mod key_forms;
mod layers;
mod mixtures;
mod options;
mod plan;
mod report;
mod scale;
mod scenarios;
mod spread;
mod spread_reasons;
mod tools;
mod watch;
