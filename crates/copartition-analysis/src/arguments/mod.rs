//! Reads arguments from text: numbers, times, a topic's partition counts.

mod allowed;
mod history;
mod number;
mod time;

pub use allowed::Allowed;
pub use history::Era;
pub use number::whole_number;
pub(crate) use time::now;
pub use time::{check_period, moment_of, set_clock, time_of, time_text};
