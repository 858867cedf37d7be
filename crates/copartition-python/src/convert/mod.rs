//! A single Python value in, and a value or an exception out.

pub(crate) mod buffer;
pub(crate) mod draw;
pub(crate) mod error;
pub(crate) mod hint;
pub(crate) mod integer;
pub(crate) mod key;
pub(crate) mod key_format;
pub(crate) mod partition_count;
pub(crate) mod pickle;
pub(crate) mod text;
pub(crate) mod topic_partitions;
