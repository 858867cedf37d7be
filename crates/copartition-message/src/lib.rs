//! The error type and text helpers that copartition's tools share.
//!
//! The topic analysis functions (`copartition-analysis`) and the client configuration reader
//! (`copartition-login`) both put text from the user into their messages. Such text needs care in
//! three ways, and each has a module:
//!
//! - It may be a record key or a password. [`Error`] and [`secret`] keep it apart from the rest of
//!   a message.
//! - It may contain characters that a terminal executes or does not show. [`invisible`] escapes
//!   them.
//! - It may be part of a suggested command that the user pastes into a shell. [`shell_quoting`]
//!   quotes it.
//!
//! # Glossary
//!
//! - **Source**: the name of the file, topic or broker that an error is about.
//! - **Redacted text**: an error's message without any data from the records. The CLI prints it
//!   when it runs with `--redact`.
//! - **Hint**: a suggested fix that is appended to an error's message.
//! - **Invisible character**: a control character, or a character that looks like nothing or like
//!   a space.

pub mod error;
pub mod invisible;
pub mod secret;
pub mod shell_quoting;

pub use error::Error;
pub use invisible::escape_invisible;
pub use secret::may_be_base64_fragment;
pub use shell_quoting::{shell_quote, shell_quote_option, shell_quote_path};

/// The largest number of settings in one configuration file. Kafka clients know about 200, but a
/// large Compose file has thousands.
pub const MAX_SETTINGS: usize = 10_000;
