//! Reads live topics and their metadata from a Kafka cluster, without changing anything there.
//!
//! There are three readers:
//!
//! - [`TopicReader`] (`reader`) reads an [`OffsetRange`] of one topic.
//! - [`MultiTopicSampler`] (`multi_topic_sampler`) reads a sample of each of many topics. `sample`
//!   reads one of these samples, and `sample_plan` chooses its offsets.
//! - [`TopicFollower`] (`follow`) follows topics as they grow, with a [`FollowedTopic`] for each.
//!
//! The readers contain no unsafe code. They use the wrappers around librdkafka in `client`, `consumer`
//! and `admin`.

mod admin;
mod client;
mod connection;
mod consumer;
mod coordinator;
mod describe_group;
mod describe_topics;
mod error_buffer;
mod fetch_size;
mod follow;
mod followed_topic;
mod leader_monitor;
mod multi_topic_offsets;
mod multi_topic_sampler;
mod name_suggestion;
mod offset_range;
mod reader;
mod sample;
mod sample_plan;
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
