//! The parts of librdkafka's simple consumer that are needed to read a topic.
//!
//! The `rdkafka` crate needs a consumer group to read. It then looks for the group's coordinator,
//! and the broker creates `__consumer_offsets` for that. librdkafka's simple consumer needs no
//! group, and returns records in batches. All unsafe code for it is here, in `admin.rs` and in
//! `client.rs`.

use std::ffi::{CStr, CString, c_int, c_void};
use std::ops::ControlFlow;
use std::ptr::{self, NonNull};
use std::rc::Rc;
use std::time::Duration;

use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::*;

pub(super) use super::client::{Client, RequestError};
use super::client::{
    error_message, read_error_code, simplify_message, string_from_ptr, to_timeout_ms,
};

/// A topic of a cluster, and the queue for its records.
pub(super) struct Consumer {
    pub(super) client: Rc<Client>,
    pub(super) topic: NonNull<librdkafka::rd_kafka_topic_t>,
    queue: NonNull<librdkafka::rd_kafka_queue_t>,
    pub(super) topic_name: CString,
    started: Vec<i32>,
}

/// One record, borrowed from librdkafka until the callback returns.
pub(super) struct Message<'a> {
    pub(super) partition: i32,
    pub(super) offset: i64,
    pub(super) key: Option<&'a [u8]>,
    pub(super) value_bytes: Option<usize>,
    native: &'a librdkafka::rd_kafka_message_t,
}

/// An event from the queue.
pub(super) enum ConsumerEvent<'a> {
    Message(Message<'a>),
    /// All records before this offset were returned, and the partition currently ends here.
    PartitionEnd {
        partition: i32,
        offset: i64,
    },
    /// The partition cannot be read further, with the reason.
    Failed {
        partition: i32,
        error: String,
    },
}

impl Consumer {
    /// Prepares to read a topic, which may not exist.
    pub(super) fn new(client: &Rc<Client>, topic: &str) -> Result<Self, String> {
        let topic_name = CString::new(topic).map_err(|_| "topic must be text without a NUL")?;
        // SAFETY: the client is live and `topic_name` ends with a NUL. No configuration is given.
        let (native, queue) = unsafe {
            let native = librdkafka::rd_kafka_topic_new(
                client.as_ptr(),
                topic_name.as_ptr(),
                ptr::null_mut(),
            );
            (native, librdkafka::rd_kafka_queue_new(client.as_ptr()))
        };
        let queue = NonNull::new(queue).ok_or("librdkafka made no queue")?;
        let Some(native) = NonNull::new(native) else {
            // SAFETY: the queue is ours and not used again.
            unsafe { librdkafka::rd_kafka_queue_destroy(queue.as_ptr()) };
            return Err(format!("topic must have 1 to 512 bytes, got {}", topic.len()));
        };
        let client = Rc::clone(client);
        Ok(Self { client, topic: native, queue, topic_name, started: Vec::new() })
    }

    /// Returns a partition's end as it was at the last answer of its broker.
    pub(super) fn cached_end_offset(&self, partition: i32) -> Option<i64> {
        let (mut start, mut end) = (0, 0);
        // SAFETY: the client is live and the topic's name ends with a NUL.
        let failed = unsafe {
            librdkafka::rd_kafka_get_watermark_offsets(
                self.client.as_ptr(),
                self.topic_name.as_ptr(),
                partition,
                &mut start,
                &mut end,
            )
        };
        (failed == RD_KAFKA_RESP_ERR_NO_ERROR && end >= 0).then_some(end)
    }

    /// Starts to fetch a partition.
    pub(super) fn start_partition(&mut self, partition: i32, offset: i64) -> Result<(), String> {
        // SAFETY: the topic and the queue are this client's, and live as long as it does.
        let failed = unsafe {
            librdkafka::rd_kafka_consume_start_queue(
                self.topic.as_ptr(),
                partition,
                offset,
                self.queue.as_ptr(),
            )
        };
        if failed != 0 {
            // SAFETY: asks for this thread's last error.
            return Err(error_message(unsafe { librdkafka::rd_kafka_last_error() } as c_int));
        }
        self.started.push(partition);
        Ok(())
    }

    /// Stops fetching a partition, and discards its fetched records.
    pub(super) fn stop_partition(&mut self, partition: i32) {
        if let Some(at) = self.started.iter().position(|started| *started == partition) {
            self.started.swap_remove(at);
            // SAFETY: the partition was started, and no callback is running.
            unsafe { librdkafka::rd_kafka_consume_stop(self.topic.as_ptr(), partition) };
        }
    }

    /// Calls `each` with the events of the queue until it returns `Break`, and then with the few that
    /// were already taken. Waits at most this long for the first one.
    ///
    /// librdkafka's callbacks would take the whole queue at once. It then looks empty, so that more and
    /// more is fetched while records are read.
    pub(super) fn poll(
        &self,
        within: Duration,
        mut each: impl FnMut(ConsumerEvent<'_>) -> ControlFlow<()>,
    ) {
        let mut messages = [ptr::null_mut(); 1000];
        // A call waits until there are as many as it may return.
        let (mut most, mut wait) = (1, within);
        loop {
            // SAFETY: the queue is live, and there is room for `most` messages.
            let taken = unsafe {
                librdkafka::rd_kafka_consume_batch_queue(
                    self.queue.as_ptr(),
                    to_timeout_ms(wait),
                    messages.as_mut_ptr(),
                    most,
                )
            };
            let taken = usize::try_from(taken).unwrap_or(0);
            let mut next = ControlFlow::Continue(());
            for &message in messages.iter().take(taken) {
                // SAFETY: librdkafka wrote so many messages, which are ours to destroy after their last use.
                unsafe {
                    if each(event(message)).is_break() {
                        next = ControlFlow::Break(());
                    }
                    librdkafka::rd_kafka_message_destroy(message);
                }
            }
            if taken > 0 {
                self.client.clear_connection_errors();
            }
            if taken == 0 || next.is_break() {
                break;
            }
            (most, wait) = (messages.len(), Duration::ZERO);
        }
        self.client.poll_callbacks(Duration::ZERO);
    }
}

impl Drop for Consumer {
    fn drop(&mut self) {
        while let Some(partition) = self.started.last() {
            self.stop_partition(*partition);
        }
        // SAFETY: both are live and not used again; the client is destroyed later.
        unsafe {
            librdkafka::rd_kafka_topic_destroy(self.topic.as_ptr());
            librdkafka::rd_kafka_queue_destroy(self.queue.as_ptr());
        }
    }
}

impl Message<'_> {
    /// Returns the record's time in milliseconds since 1970.
    pub(super) fn timestamp(&self) -> Option<i64> {
        let mut kind = librdkafka::rd_kafka_timestamp_type_t::RD_KAFKA_TIMESTAMP_NOT_AVAILABLE;
        // SAFETY: the message is live.
        let time = unsafe { librdkafka::rd_kafka_message_timestamp(self.native, &mut kind) };
        (time >= 0).then_some(time)
    }

    /// Returns the record's value; `None` for a tombstone.
    pub(super) fn value(&self) -> Option<&[u8]> {
        // SAFETY: the message is live, and its payload is null or so long.
        unsafe { bytes(self.native.payload, self.native.len) }
    }

    /// Adds the names of the record's headers that are not there yet.
    pub(super) fn add_header_names(&self, names: &mut Vec<String>) {
        let mut headers = ptr::null_mut();
        // SAFETY: the message is live, and owns its headers.
        unsafe {
            if librdkafka::rd_kafka_message_headers(self.native, &mut headers)
                != RD_KAFKA_RESP_ERR_NO_ERROR
            {
                return;
            }
            for at in 0..librdkafka::rd_kafka_header_cnt(headers) {
                let (mut name, mut value, mut length) = (ptr::null(), ptr::null(), 0);
                librdkafka::rd_kafka_header_get_all(
                    headers,
                    at,
                    &mut name,
                    &mut value,
                    &mut length,
                );
                let name = string_from_ptr(name);
                if !name.is_empty() && !names.contains(&name) {
                    names.push(name);
                }
            }
        }
    }

    /// Returns the value of the last header of this name; an absent value is an empty one.
    pub(super) fn header(&self, name: &CStr) -> Option<&[u8]> {
        let mut headers = ptr::null_mut();
        let (mut value, mut length) = (ptr::null(), 0);
        // SAFETY: the message is live, and owns its headers and their values.
        unsafe {
            if librdkafka::rd_kafka_message_headers(self.native, &mut headers)
                != RD_KAFKA_RESP_ERR_NO_ERROR
                || librdkafka::rd_kafka_header_get_last(
                    headers,
                    name.as_ptr(),
                    &mut value,
                    &mut length,
                ) != RD_KAFKA_RESP_ERR_NO_ERROR
            {
                return None;
            }
            Some(bytes(value, length).unwrap_or_default())
        }
    }
}

/// The value of `time` for a partition's first offset.
pub(super) const EARLIEST_OFFSET: i64 = librdkafka::RD_KAFKA_OFFSET_BEGINNING as i64;
/// The value of `time` for the offset after a partition's last record. If only committed records
/// are read, open transactions do not count.
pub(super) const LATEST_OFFSET: i64 = librdkafka::RD_KAFKA_OFFSET_END as i64;

/// # Safety
///
/// `message` is librdkafka's and lives as long as `'a`.
unsafe fn event<'a>(message: *mut librdkafka::rd_kafka_message_t) -> ConsumerEvent<'a> {
    // SAFETY: as the caller says.
    let (partition, offset, failed) = unsafe {
        ((*message).partition, (*message).offset, read_error_code(&raw const (*message).err))
    };
    if failed == RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
        // SAFETY: as the caller says, and the message's error is one.
        let native = unsafe { &*message };
        // SAFETY: librdkafka's key is null or so long.
        let key = unsafe { bytes(native.key, native.key_len) };
        let value_bytes = (!native.payload.is_null()).then_some(native.len);
        ConsumerEvent::Message(Message { partition, offset, key, value_bytes, native })
    } else if failed == RD_KAFKA_RESP_ERR__PARTITION_EOF as c_int {
        ConsumerEvent::PartitionEnd { partition, offset }
    } else {
        // SAFETY: an error's text is its message's; it ends with a NUL or is null.
        let why = unsafe { string_from_ptr(librdkafka::rd_kafka_message_errstr(message)) };
        ConsumerEvent::Failed { partition, error: simplify_message(&why) }
    }
}

/// # Safety
///
/// `start` is null, or `length` bytes from it live as long as `'a`.
unsafe fn bytes<'a>(start: *const c_void, length: usize) -> Option<&'a [u8]> {
    let start = NonNull::new(start.cast_mut().cast::<u8>())?;
    // SAFETY: as the caller says.
    Some(unsafe { std::slice::from_raw_parts(start.as_ptr(), length) })
}
