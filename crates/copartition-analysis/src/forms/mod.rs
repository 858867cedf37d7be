//! What the keys of a topic show together, without a partitioner. `key` looks at one key at a time.
//!
//! | question | where |
//! |---|---|
//! | which bytes of the keys are hashed | `layout` |
//! | which keys name the same entity | `twins`, and `encodings` for the answer |
//! | which printable keys are binary numbers | `numbers` |
//! | whether binary keys were decoded as text | `damaged_keys` |
//! | whether the keys gained a prefix | `prefix` |

mod damaged_keys;
mod encodings;
mod layout;
mod numbers;
mod prefix;
mod twins;

pub(crate) use damaged_keys::FIX_OF_DAMAGED_KEYS;
pub(crate) use encodings::KeyForms;
pub use encodings::{KeysOfForm, TwoEncodings};
pub(crate) use layout::{KeyLayout, Votes};
pub(crate) use numbers::NumberRanges;
pub(crate) use prefix::GainedPrefix;
pub(crate) use twins::{Twins, twins};
