//! The crate's integration tests. They share one binary, because each binary takes time to link.

mod generated;
mod pins;
mod repository;
