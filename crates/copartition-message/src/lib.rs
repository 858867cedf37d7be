//! What the analysis and the login share: their error type, and how a message shows a user's text.
//!
//! Such text may be a password, may have characters that a terminal executes, and may be pasted into a shell.

pub mod error;
pub mod secret;
pub mod shell_word;
pub mod visible;

pub use error::Error;
pub use secret::may_be_base64;
pub use shell_word::{quoted, quoted_option, quoted_path};
pub use visible::visible;

/// The most settings that a client's configuration may have. Clients know some 200.
pub const MOST_SETTINGS: usize = 1000;
