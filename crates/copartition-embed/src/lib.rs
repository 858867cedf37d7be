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
//! [`place`] returns a key's partition, or -1 for an unassigned record. The host then either leaves
//! the choice to the Kafka client, or calls [`assign`] with the topic's *assigner*. An assigner is
//! the state, such as a round-robin counter, with which such records are spread. The host stores it
//! as opaque bytes.
//!
//! # The shortcut
//!
//! The *shortcut*, [`place_by_shortcut`], is a fast path for the hash functions of the Java client
//! and Sarama. It reads only the key, and uses no statics and no stack. So the host can run it on a
//! memory that holds just the key, without borrowing an instance of the module. Its result -1 means
//! that the host must call [`place`] instead.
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
pub use partitioner::{
    check_hashes_key, hashed_input, leaves_to_client, named, names, place, version_note,
};
pub use shortcut::{place_by_shortcut, shortcut};
