//! What the keys of a topic show together, without a partitioner. `key` looks at one key at a time.
//!
//! | question | where |
//! |---|---|
//! | which bytes of the keys are hashed | `internal_layout` |
//! | which keys name the same entity | `duplicate_ids`, and `findings` for the answer |
//! | which printable keys are binary numbers | `number_ranges` |
//! | whether binary keys were decoded as text | `damaged_keys` |
//! | whether the keys gained a prefix | `added_prefix` |

mod added_prefix;
mod damaged_keys;
mod duplicate_ids;
mod findings;
mod internal_layout;
mod number_ranges;

pub(crate) use added_prefix::AddedPrefix;
pub(crate) use damaged_keys::DAMAGED_KEYS_HINT;
pub(crate) use duplicate_ids::{DuplicateIds, find_duplicate_ids};
pub(crate) use findings::KeyFormFindings;
pub use findings::{KeysOfForm, TwoEncodings};
pub(crate) use internal_layout::{HashedFormVotes, InternalKeyLayout};
pub(crate) use number_ranges::NumberRanges;
