//! Converts the timings of `benches/` to ratios, and checks the bars of `bars.toml`.

mod bars;
pub mod chart;
mod machine;
mod run;
mod tables;
mod timings;

pub use bars::{Bar, Limit, load_bars};
pub use machine::Processor;
pub use run::{Host, NotMeasured, Row, Run};
pub use tables::format_tables;

/// A map that keeps the order of its names.
pub type Map<T> = indexmap::IndexMap<String, T>;
/// Fails with one line that says why.
pub type Result<T = ()> = std::result::Result<T, String>;
