//! Key serialization: the bytes that each client's serializer writes for a value, and the values
//! that given bytes could represent.
//!
//! Two producers with the same partitioner still disagree if their key bytes differ: 42 is text in
//! one language, four bytes in another and eight in a third.
//!
//! ```
//! use copartition::{PartitionCount, Partitioner, Placement, key};
//!
//! let n = PartitionCount::try_from(12)?;
//! let java = Partitioner::named("java")?;
//! assert_eq!(java.place(Some(b"42"), n), Placement::Partition(4));
//! assert_eq!(java.place(Some(&key::int(42)), n), Placement::Partition(0));
//! assert_eq!(java.place(Some(&key::long(42)), n), Placement::Partition(4));
//! # Ok::<(), copartition::Error>(())
//! ```
//!
//! Every serializer turns null into a null key. If a serializer returns bytes, the record has a
//! key, even if its length is 0.

mod arrow_extension;
mod candidate;
mod format;
mod input;
mod java;
mod javascript;
mod schema_id;
mod value;
mod windowed;

#[doc(hidden)]
pub use arrow_extension::ArrowExtension;
pub use candidate::{Candidate, candidates};
pub use format::KeyFormat;
#[doc(hidden)]
pub use input::KeyInput;
pub(crate) use java::UUID_TEXT_LEN;
pub use java::{
    ByteBufferSerializer, boolean, byte_buffer, double, float, float_of, int, long, raw_double,
    short, string, uuid,
};
pub use javascript::{json_string, kafkajs_number, kafkajs_string, kafkajs_uint8_array};
pub use schema_id::{
    schema_id_header, schema_id_header_protobuf, schema_id_prefix, schema_id_prefix_bytes,
    schema_id_prefix_protobuf, schema_id_prefix_protobuf_deprecated,
};
#[doc(hidden)]
pub use value::{KeyValue, ValueBuffer};
pub use windowed::{session_windowed, time_windowed};
