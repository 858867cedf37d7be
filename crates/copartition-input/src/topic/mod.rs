//! Reads live topics, and asks their cluster.

#[cfg(feature = "librdkafka")]
mod admin;
#[cfg(feature = "librdkafka")]
mod client;
mod connection;
#[cfg_attr(not(feature = "librdkafka"), path = "no_consumer.rs")]
mod consumer;
mod coordinator;
mod follow;
mod offsets;
mod reader;
#[cfg(feature = "librdkafka")]
mod suggestion;

pub use self::coordinator::find_coordinator;
pub use self::follow::{FollowRequest, Followed, FollowedTopic};
pub use self::offsets::Offsets;
pub use self::reader::{Topic, TopicRequest};
