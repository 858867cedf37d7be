//! What the keys of a topic show together, without a partitioner. `key` looks at one key at a time.
//!
//! | question | where |
//! |---|---|
//! | which bytes of the keys are hashed | `layout` |
//! | which keys name the same entity | `twins`, and `encodings` for the answer |
//! | whether the keys gained a prefix | `prefix` |

mod encodings;
mod layout;
mod prefix;
mod twins;

pub(crate) use encodings::KeyForms;
pub use encodings::{KeysOfForm, TwoEncodings};
pub(crate) use layout::{KeyLayout, Votes};
pub(crate) use prefix::GainedPrefix;
pub(crate) use twins::{Twins, twins};
