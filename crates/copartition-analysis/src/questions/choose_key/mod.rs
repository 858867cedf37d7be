//! `choose-key`: which field of some events, or which pair of fields, makes a good key.
//!
//! A good key has many values that repeat and spread evenly. It also never splits an **entity**:
//! the thing whose records must stay in order, such as a customer. `chooser.rs` picks **candidate**
//! keys from the first events and counts the load of each, and `result.rs` judges them.

mod chooser;
mod entities;
mod events;
mod redaction;
mod report;
mod result;
mod value_shapes;

pub use chooser::{ChooseKeyAnalysis, ChooseKeyOptions};
pub use result::{KeyChoice, KeyVerdict, PossibleKey};
pub use value_shapes::MadeFrom;
