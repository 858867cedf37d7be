//! Turns the timings that the benchmark programs print into ratios, tables and charts, and checks
//! them against the performance targets in `bars.toml`.
//!
//! The reports and the JSON files use these terms:
//!
//! - A *bar* ([`Bar`]) is a performance target: a limit on the ratio between the times of two
//!   calls.
//! - A *host* ([`Host`]) is the environment that was measured, such as Python or the shell.
//! - A *run* ([`Run`]) is one execution of a benchmark, with the results of all its hosts.
//! - A *round* is one sample of every call. Ratios are always taken within a round.

mod bars;
pub mod chart;
mod machine;
mod regression;
mod run;
mod tables;
mod timings;

pub use bars::{Bar, Limit, load_bars};
pub use machine::Processor;
pub use regression::find_slowdowns;
pub use run::{Host, NotMeasured, Row, Run};
pub use tables::format_tables;

/// A map with string keys that preserves insertion order.
pub type Map<T> = indexmap::IndexMap<String, T>;
/// A result whose error is a one-line message.
pub type Result<T = ()> = std::result::Result<T, String>;
