//! The stand-in for `consumer.rs` and the other librdkafka wrappers, in a build without the
//! `librdkafka` feature.
//!
//! It has the same signatures as the real wrappers, which document them, so the readers compile
//! unchanged. Creating a [`Client`] succeeds, but every request and [`Consumer::new`] fail. Those
//! that return a `Result` say how to get support for live topics, and the others return `None`.

#![allow(dead_code, reason = "no consumer can be created, so no message or event exists")]

use std::convert::Infallible;
use std::ffi::CStr;
use std::ops::ControlFlow;
use std::rc::Rc;
use std::time::{Duration, Instant};

use copartition_analysis::TopicSettings;
use copartition_login::ClientConfig;

use super::connection::{CONSUMER_OFFSETS_TOPIC, RequestError};
use super::topic_description::TopicDescription;

/// A client that never connects. It keeps the servers for the `kcat` command in the error.
pub(super) struct Client {
    servers: String,
}

/// An uninhabited type. Its methods can never be called, which `match self.0 {}` proves.
pub(super) struct Consumer(Infallible);

/// An uninhabited type, like [`Consumer`], with the fields that the readers use.
pub(super) struct Message<'a> {
    pub(super) partition: i32,
    pub(super) offset: i64,
    pub(super) key: Option<&'a [u8]>,
    pub(super) value_bytes: Option<usize>,
    never: Infallible,
}

pub(super) enum ConsumerEvent<'a> {
    Message(Message<'a>),
    PartitionEnd { partition: i32, offset: i64 },
    Failed { partition: i32, error: String },
}

// These are the values of librdkafka's `RD_KAFKA_OFFSET_BEGINNING` and `RD_KAFKA_OFFSET_END`.
pub(super) const EARLIEST_OFFSET: i64 = -2;
pub(super) const LATEST_OFFSET: i64 = -1;

const UNSUPPORTED_MESSAGE: &str =
    "this build cannot connect to a broker: build it with `--features kafka`";

impl Client {
    pub(super) fn new(
        config: &ClientConfig,
        _: &[(&str, &str)],
    ) -> Result<(Rc<Self>, Vec<String>), String> {
        let servers = config.get("bootstrap.servers").unwrap_or("localhost:9092");
        Ok((Rc::new(Self { servers: servers.into() }), Vec::new()))
    }

    pub(super) fn retry_until<T>(
        &self,
        _: Instant,
        _: impl Fn(Duration) -> Result<T, String>,
    ) -> Result<T, RequestError> {
        Err(RequestError::Fatal(UNSUPPORTED_MESSAGE.into()))
    }

    pub(super) fn describe_topics(
        &self,
        _: &[&str],
        _: Duration,
    ) -> Result<Vec<Result<TopicDescription, String>>, String> {
        Err(UNSUPPORTED_MESSAGE.into())
    }

    pub(super) fn list_topics(
        &self,
        _: Instant,
    ) -> Result<Vec<(String, Option<i32>)>, RequestError> {
        Err(RequestError::Fatal(UNSUPPORTED_MESSAGE.into()))
    }

    pub(super) fn fetch_high_watermarks(
        &self,
        _: &[(&str, i32)],
        _: Duration,
    ) -> Result<Vec<Vec<i64>>, String> {
        Err(UNSUPPORTED_MESSAGE.into())
    }

    pub(super) fn fetch_cleanup_policies(
        &self,
        _: &[&str],
        _: Duration,
    ) -> Option<Vec<Option<String>>> {
        None
    }

    pub(super) fn fetch_offsets(
        &self,
        _: &[(&str, i32)],
        _: i64,
        _: Duration,
    ) -> Option<Vec<Vec<Option<i64>>>> {
        None
    }
}

impl Consumer {
    pub(super) fn new(client: &Rc<Client>, topic: &str) -> Result<Self, String> {
        // `find_coordinator` opens this topic, and a dump of it would not help.
        if topic == CONSUMER_OFFSETS_TOPIC {
            return Err(UNSUPPORTED_MESSAGE.into());
        }
        let servers = &client.servers;
        Err(format!(
            "{UNSUPPORTED_MESSAGE}, or read a file: kcat -C -J -e -b {servers} -t {topic} > {topic}.ndjson"
        ))
    }

    pub(super) fn fetch_partition_count(
        &self,
        _: Instant,
    ) -> Result<Result<i32, String>, RequestError> {
        match self.0 {}
    }

    pub(super) fn error_with_suggestion(&self, _: &str, _: &str, _: Instant) -> String {
        match self.0 {}
    }

    pub(super) fn fetch_leaders(&self, _: Instant) -> Result<Vec<Option<i32>>, String> {
        match self.0 {}
    }

    pub(super) fn fetch_end_offset(&self, _: i32, _: Instant) -> Result<i64, RequestError> {
        match self.0 {}
    }

    pub(super) fn fetch_coordinator(&self, _: &str, _: Instant) -> Result<(i32, String), String> {
        match self.0 {}
    }

    pub(super) fn fetch_offsets(
        &self,
        _: i32,
        _: i64,
        _: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        match self.0 {}
    }

    pub(super) fn fetch_committed_offsets(
        &self,
        _: &str,
        _: i32,
        _: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        match self.0 {}
    }

    pub(super) fn fetch_high_watermarks(&self, _: i32, _: Instant) -> Result<Vec<i64>, String> {
        match self.0 {}
    }

    pub(super) fn fetch_cleanup_policy(&self, _: Duration) -> Option<String> {
        match self.0 {}
    }

    pub(super) fn fetch_settings(&self, _: Duration) -> TopicSettings {
        match self.0 {}
    }

    pub(super) fn cached_end_offset(&self, _: i32) -> Option<i64> {
        match self.0 {}
    }

    pub(super) fn start_partition(&mut self, _: i32, _: i64) -> Result<(), String> {
        match self.0 {}
    }

    pub(super) fn stop_partition(&mut self, _: i32) {
        match self.0 {}
    }

    pub(super) fn poll(&self, _: Duration, _: impl FnMut(ConsumerEvent<'_>) -> ControlFlow<()>) {
        match self.0 {}
    }
}

impl Message<'_> {
    pub(super) fn timestamp(&self) -> Option<i64> {
        match self.never {}
    }

    pub(super) fn value(&self) -> Option<&[u8]> {
        match self.never {}
    }

    pub(super) fn add_header_names(&self, _: &mut Vec<String>) {
        match self.never {}
    }

    pub(super) fn header(&self, _: &CStr) -> Option<&[u8]> {
        match self.never {}
    }
}
