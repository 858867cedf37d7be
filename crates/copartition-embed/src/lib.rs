//! The core as a WebAssembly module without imports, which the Java and Go bindings compile ahead
//! of time. `cargo xtask embed` builds it.
//!
//! # Calling convention
//!
//! The host, which is the Java or Go code that runs the module, writes its input to the address
//! that [`reserve`] returns and then calls a function. String results go to the reply buffer, at
//! [`reply_address`]. A result of -2 means an error, and the reply then contains the error's id, a
//! line feed and its message.
//!
//! [`named`] returns a *handle*: an integer that identifies a partitioner together with a mode for
//! unassigned records, whose key does not determine the partition.
//!
//! # Threads
//!
//! Every call can write to the instance's memory, so only one thread at a time may use an instance.
//! Handles and assigners are valid in every instance, so the host can switch instances between
//! calls. Only [`place_by_shortcut`] needs no instance.

mod assigner;
mod memory;
mod partitioner;
mod shortcut;

pub use assigner::{assign, assigner_size, start_assigner};
pub use memory::{reply_address, reply_length, reserve};
pub use partitioner::{hashed_input, leaves_to_client, named, names, place, version_note};
pub use shortcut::{place_by_shortcut, shortcut};
