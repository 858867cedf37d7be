//! Many keys at once: arrays, packed bytes and the vectors of apache-arrow.

mod arrow;
mod chunk;
pub(crate) mod key_column;
