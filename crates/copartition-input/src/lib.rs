//! Reads records for the `copartition` command: from files in several formats, and from live
//! topics.
//!
//! [`open`] reads a file or a stream, and [`Topic`] a live topic. Both are a
//! [`Source`](copartition_analysis::records::Source) of records, which every question can read.

mod byte_order_mark;
mod client_config;
mod compressed;
mod fields;
mod format;
mod formats;
mod topic;

pub use client_config::{Properties, Property};
pub use fields::{Fields, KeyField};
pub use format::InputFormat;
pub use formats::{open, open_parquet};
pub use topic::{
    FollowRequest, Followed, FollowedTopic, Offsets, Topic, TopicRequest, find_coordinator,
};
