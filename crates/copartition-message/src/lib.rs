//! What the analysis and the login share: their error type, and how a message shows a user's text.
//!
//! Such text may be a password, may have characters that a terminal executes, and may be pasted into a shell.

pub mod error;
pub mod invisible;
pub mod secret;
pub mod shell_quoting;

pub use error::Error;
pub use invisible::escape_invisible;
pub use secret::may_be_base64_fragment;
pub use shell_quoting::{shell_quote, shell_quote_option, shell_quote_path};

/// The most settings that a client's configuration may have. Clients know some 200.
pub const MAX_SETTINGS: usize = 1000;
