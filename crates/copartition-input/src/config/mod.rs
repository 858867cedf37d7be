//! A client's configuration, with the properties of librdkafka or of the Java client.

mod jaas;
mod properties;
mod translation;

pub use properties::{Properties, Property};
