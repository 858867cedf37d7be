//! The crate's integration tests. They share one binary, because each binary takes time to link.

mod assigner_traces;
mod assigners;
mod batches;
mod candidates;
mod generated;
mod kernels;
mod key_bytes;
mod key_format;
mod key_parts;
mod laws;
mod names;
mod tables;
mod vectors;
