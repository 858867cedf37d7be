//! The crate's integration tests. They share one binary, because each binary takes time to link.

mod configurations;
mod detection;
mod files;
mod joined;
mod readings;
mod scopes;
mod tools;
mod verdicts;
