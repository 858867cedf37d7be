//! Conversions of single values between JavaScript and Rust, and of errors into exceptions.
//!
//! napi's own conversions can silently change a key or a partition count: `u32` reads 6.5 as 6,
//! `String` accepts a lone surrogate, and `&[u8]` accepts a detached array. The exported functions
//! therefore take an unconverted [`value::Value`], or one of the validating newtypes of
//! [`argument`].

pub(crate) mod argument;
pub(crate) mod error;
pub(crate) mod handle;
pub(crate) mod hint;
pub(crate) mod integer;
pub(crate) mod key;
pub(crate) mod key_format;
pub(crate) mod list;
pub(crate) mod name;
pub(crate) mod options;
pub(crate) mod partition_count;
pub(crate) mod text;
pub(crate) mod type_error;
pub(crate) mod typed_array;
pub(crate) mod unassigned_topic;
pub(crate) mod value;
