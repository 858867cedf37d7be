//! `choose-key`: finds the field, or the pair of fields, that makes the best key for some events.
//!
//! An **event** is a set of named fields, such as a CSV row or a JSON object. A **candidate** is a
//! field or a combination of fields that could be the key. A good candidate has many values that
//! repeat and spread evenly over the partitions. It also rarely or never **splits** an **entity**,
//! which is the thing whose records must stay in order, such as a customer. An entity is split if
//! its records get several keys.
//!
//! `chooser.rs` picks the candidates from the first events (the **sample**), `counters.rs` measures
//! each candidate over all events, and `verdict.rs` rates and ranks them. `selection.rs` decides
//! which of them the result shows.

mod chooser;
mod counters;
mod entity_tracker;
mod events;
mod redaction;
mod report;
mod result;
mod selection;
mod value_shapes;
mod verdict;

pub use chooser::{ChooseKeyAnalysis, ChooseKeyOptions};
pub use result::{KeyChoice, KeyVerdict, PossibleKey};
pub use value_shapes::MadeFrom;
