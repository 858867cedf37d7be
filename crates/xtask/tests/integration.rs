//! The crate's integration tests. They share one binary, because each binary takes time to link.

mod generated;
mod latest_releases;
mod pins;
mod repository;
