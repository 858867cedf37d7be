//! Reads records for the `copartition` command: from files in several formats, and from live
//! topics.
//!
//! [`detect()`] reads a file or a stream, and [`Topic`] a live topic. Both are a
//! [`Source`](copartition_analysis::records::Source) of records, which every question can read.
//! [`KeySchemas`] encodes and decodes keys that have a schema.

mod config;
mod formats;
mod schemas;
mod topic;

pub use config::{read_settings, settings_of};
pub use copartition_login::{Properties, TokenCommand};
pub use formats::{
    DateOrder, Detected, Fields, InputFormat, KeyField, Pipe, Purpose, detect, open, open_parquet,
};
pub use schemas::{KeySchemas, Wanted, split_login};
pub use topic::{
    FollowRequest, Followed, FollowedTopic, Offsets, SampleRequest, Topic, TopicRequest,
    TopicSample, TopicSamples, UnreadTopic, find_coordinator,
};
