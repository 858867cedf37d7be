//! Reads records for the `copartition` command: from files in several formats, and from live
//! topics.
//!
//! [`detect()`] reads a file or a stream, and [`TopicReader`] a live topic. Both are a
//! [`Source`](copartition_analysis::records::Source) of records, which every question can read.
//! [`KeySchemas`] encodes and decodes keys that have a schema.

mod config;
mod formats;
mod schemas;
mod topic;

pub use config::{parse_settings, read_settings};
pub use copartition_login::{Properties, TokenCommand};
pub use formats::{
    DateOrder, DetectedInput, InputFormat, KeyField, PipeReader, ReadOptions, ReadPurpose, detect,
    open, open_parquet,
};
pub use schemas::{KeySchemas, SchemaSelector, split_credentials};
pub use topic::{
    FailedTopic, FollowRequest, FollowedTopic, MultiTopicSampler, OffsetRange, SampleRequest,
    TopicFollower, TopicReader, TopicRequest, TopicSample, find_coordinator,
};
