//! Replaces the files that call librdkafka in a build without it. The error says how to get support
//! for live topics.

#![allow(dead_code, reason = "nothing comes from a client that cannot be made")]

use std::convert::Infallible;
use std::ffi::CStr;
use std::ops::ControlFlow;
use std::rc::Rc;
use std::time::{Duration, Instant};

use copartition_login::ClientConfig;

use super::connection::OFFSETS;
use super::description::Description;

pub(super) struct Client {
    servers: String,
}

pub(super) struct Consumer(Infallible);

pub(super) struct Message<'a> {
    pub(super) partition: i32,
    pub(super) offset: i64,
    pub(super) key: Option<&'a [u8]>,
    pub(super) value_bytes: Option<usize>,
    never: Infallible,
}

pub(super) enum Event<'a> {
    Message(Message<'a>),
    End { partition: i32, offset: i64 },
    Failed { partition: i32, why: String },
}

pub(super) enum Unanswered {
    InTime(String),
    Ever(String),
}

pub(super) const START: i64 = -2;
pub(super) const END: i64 = -1;

const WHY: &str = "this build cannot connect to a broker: build it with `--features kafka`";

impl Client {
    pub(super) fn new(
        config: &ClientConfig,
        _: &[(&str, &str)],
    ) -> Result<(Rc<Self>, Vec<String>), String> {
        let servers = config.get("bootstrap.servers").unwrap_or("localhost:9092");
        Ok((Rc::new(Self { servers: servers.into() }), Vec::new()))
    }

    pub(super) fn answered<T>(
        &self,
        _: Instant,
        _: impl Fn(Duration) -> Result<T, String>,
    ) -> Result<T, Unanswered> {
        Err(Unanswered::Ever(WHY.into()))
    }

    pub(super) fn describe(
        &self,
        _: &[&str],
        _: Duration,
    ) -> Result<Vec<Result<Description, String>>, String> {
        Err(WHY.into())
    }

    pub(super) fn topics(&self, _: Instant) -> Result<Vec<(String, Option<i32>)>, Unanswered> {
        Err(Unanswered::Ever(WHY.into()))
    }

    pub(super) fn written_ends(
        &self,
        _: &[(&str, i32)],
        _: Duration,
    ) -> Result<Vec<Vec<i64>>, String> {
        Err(WHY.into())
    }

    pub(super) fn cleanup_policies(&self, _: &[&str], _: Duration) -> Option<Vec<Option<String>>> {
        None
    }

    pub(super) fn offsets_of(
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
        if topic == OFFSETS {
            return Err(WHY.into());
        }
        let servers = &client.servers;
        Err(format!(
            "{WHY}, or read a file: kcat -C -J -e -b {servers} -t {topic} > {topic}.ndjson"
        ))
    }

    pub(super) fn partition_count(&self, _: Instant) -> Result<Result<i32, String>, Unanswered> {
        match self.0 {}
    }

    pub(super) fn told(&self, _: &str, _: &str, _: Instant) -> String {
        match self.0 {}
    }

    pub(super) fn leaders(&self, _: Instant) -> Result<Vec<Option<i32>>, String> {
        match self.0 {}
    }

    pub(super) fn coordinator(&self, _: &str, _: Instant) -> Result<(i32, String), String> {
        match self.0 {}
    }

    pub(super) fn offsets(&self, _: i32, _: i64, _: Instant) -> Result<Vec<Option<i64>>, String> {
        match self.0 {}
    }

    pub(super) fn committed(
        &self,
        _: &str,
        _: i32,
        _: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        match self.0 {}
    }

    pub(super) fn written_ends(&self, _: i32, _: Instant) -> Result<Vec<i64>, String> {
        match self.0 {}
    }

    pub(super) fn cleanup_policy(&self, _: Duration) -> Option<String> {
        match self.0 {}
    }

    pub(super) fn last_known_end(&self, _: i32) -> Option<i64> {
        match self.0 {}
    }

    pub(super) fn start(&mut self, _: i32, _: i64) -> Result<(), String> {
        match self.0 {}
    }

    pub(super) fn stop(&mut self, _: i32) {
        match self.0 {}
    }

    pub(super) fn poll(&self, _: Duration, _: impl FnMut(Event<'_>) -> ControlFlow<()>) {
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
