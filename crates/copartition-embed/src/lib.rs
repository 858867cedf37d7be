//! The core as one WebAssembly module without imports, which Java and Go compile ahead of time.
//! `cargo xtask embed` builds it.
//!
//! The host writes its input to the address from [`reserve`], and calls a function. A result of -2
//! means an error: its id, a line feed and its text are then at [`reply_address`].
//!
//! Every call can write to the instance's memory, so only one thread at a time may use an instance.
//! Handles and assigners are valid in every instance, so the host can replace one between calls.
//! Only [`place_by_shortcut`] needs no instance.

mod assigner;
mod memory;
mod partitioner;
mod shortcut;

pub use assigner::{assign, assigner_size, start_assigner};
pub use memory::{reply_address, reply_length, reserve};
pub use partitioner::{hashed_input, leaves_to_client, named, names, place, version_note};
pub use shortcut::{place_by_shortcut, shortcut};
