//! Reads a *column*: many keys that are passed to one call.
//!
//! [`key_column`] is the entry point, and lists the forms that a column can have. [`arrow`] reads
//! the objects of the npm package apache-arrow, and [`chunk`] borrows keys from typed arrays.

pub(crate) mod arrow;
mod chunk;
mod joined_text;
pub(crate) mod key_column;
