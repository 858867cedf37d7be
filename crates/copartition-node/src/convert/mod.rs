//! Single values, from JavaScript and back.
//!
//! napi's own conversions would change a key or a count silently: `u32` reads 6.5 as 6, `String`
//! takes a lone surrogate, and `&[u8]` a detached array. So arguments are the checked newtypes of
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
pub(crate) mod value;
