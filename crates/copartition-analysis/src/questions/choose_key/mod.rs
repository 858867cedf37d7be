//! `choose-key`: which field of some events, or which pair of fields, makes a good key.
//!
//! A good key has many values that repeat and spread evenly. It also never splits an **entity**:
//! the thing whose records must stay in order, such as a customer. `chooser.rs` picks **candidate**
//! keys from the first events and counts the load of each, and `answer.rs` judges them.

mod answer;
mod chooser;
mod entities;
mod events;
mod looks;
mod redaction;
mod report;

pub use answer::{KeyChoice, KeyVerdict, PossibleKey};
pub use chooser::{ChooseKey, ChooseKeyOptions};
pub use looks::MadeFrom;
