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
mod describe_topics;
#[cfg(feature = "librdkafka")]
mod error_buffer;
mod follow;
mod followed_topic;
#[cfg(feature = "librdkafka")]
mod multi_topic_offsets;
mod multi_topic_sampler;
#[cfg(feature = "librdkafka")]
mod name_suggestion;
mod offset_range;
mod reader;
mod sample;
mod sample_plan;
#[cfg(feature = "librdkafka")]
mod token;
mod topic_description;
mod topic_filter;
mod transactions;
mod value_field;

pub use self::coordinator::find_coordinator;
pub use self::follow::{FollowRequest, TopicFollower};
pub use self::followed_topic::FollowedTopic;
pub use self::multi_topic_sampler::{FailedTopic, MultiTopicSampler, SampleRequest};
pub use self::offset_range::OffsetRange;
pub use self::reader::{TopicReader, TopicRequest};
pub use self::sample::TopicSample;
