//! Finds how a topic's keys are serialized, by looking at all of them together.
//!
//! The `key` module classifies one key at a time, which is often ambiguous: four bytes can be an
//! `int` or text. The other keys of the topic resolve that. This stage needs neither the inference
//! nor a partitioner from the user.
//!
//! | question | module |
//! |---|---|
//! | Is this an internal topic, which hashes only an inner key? | `internal_layout` |
//! | Which different keys name the same entity? | `duplicate_ids` |
//! | Which printable keys are really binary numbers? | `number_ranges` |
//! | Which binary numbers are little-endian? | `byte_order` |
//! | Were binary keys damaged by decoding them as text? | `damaged_keys` |
//! | Did the keys gain a prefix at some time? | `added_prefix` |
//!
//! `findings` runs these checks for one topic, and turns them into result fields and report text.
//! The exception is `added_prefix`, which the `health` module calls itself.

mod added_prefix;
mod byte_order;
mod byte_ranges;
mod counterparts;
mod damaged_keys;
mod duplicate_ids;
mod findings;
mod internal_layout;
mod key_set;
mod number_ranges;

pub(crate) use added_prefix::AddedPrefix;
pub(crate) use damaged_keys::DAMAGED_KEYS_HINT;
pub(crate) use duplicate_ids::{DuplicateIds, UncomparedForms, find_duplicate_ids};
pub(crate) use findings::KeyFormFindings;
pub use findings::{KeysOfForm, TwoEncodings};
pub(crate) use internal_layout::{HashedFormVotes, InternalKeyLayout};
pub(crate) use key_set::KeySet;
pub(crate) use number_ranges::NumberRanges;
