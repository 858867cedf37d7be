//! Reads live topics, and asks their cluster.

#[cfg(feature = "librdkafka")]
mod admin;
#[cfg(feature = "librdkafka")]
mod client;
mod connection;
#[cfg_attr(not(feature = "librdkafka"), path = "no_consumer.rs")]
mod consumer;
mod coordinator;
#[cfg(feature = "librdkafka")]
mod describe;
mod description;
mod follow;
mod followed_topic;
mod many;
#[cfg(feature = "librdkafka")]
mod many_offsets;
mod names;
mod offsets;
mod reader;
mod sample;
mod sample_plan;
#[cfg(feature = "librdkafka")]
mod suggestion;
#[cfg(feature = "librdkafka")]
mod token;
mod transactions;
mod value_field;

pub use self::coordinator::find_coordinator;
pub use self::follow::{FollowRequest, Followed};
pub use self::followed_topic::FollowedTopic;
pub use self::many::{SampleRequest, TopicSamples, UnreadTopic};
pub use self::offsets::Offsets;
pub use self::reader::{Topic, TopicRequest};
pub use self::sample::TopicSample;
