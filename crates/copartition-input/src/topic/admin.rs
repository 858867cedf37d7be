//! Requests for a topic's partitions, leaders, offsets and configuration, and for a consumer
//! group's committed offsets.
//!
//! The requests are methods of [`Consumer`] (one topic) and [`Client`] (many topics). All of them
//! block, and none changes the cluster. The file also has the wrappers that own librdkafka's
//! partition lists and admin responses.

use std::collections::BTreeMap;
use std::ffi::{CStr, CString, c_int};
use std::ptr::NonNull;
use std::thread::sleep;
use std::time::{Duration, Instant};

use copartition_analysis::{TopicConfig, TopicSettings};
use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_ConfigSource_t::RD_KAFKA_CONFIG_SOURCE_DYNAMIC_TOPIC_CONFIG;
use rdkafka_sys::rd_kafka_resp_err_t::*;

use super::client::{
    Client, Metadata, error_message, read_error_code, simplify_message, string_from_ptr,
    time_until, to_timeout_ms,
};
use super::connection::{CONSUMER_OFFSETS_TOPIC, RequestError, UNKNOWN_TOPIC_MESSAGE};
use super::consumer::Consumer;
use super::error_buffer::ErrorBuffer;

/// The pause before a request is retried.
pub(super) const RETRY_DELAY: Duration = Duration::from_millis(100);

/// The errors after which a request for offsets is retried. They occur because a new topic's
/// leaders are known later than the topic itself, and because leaders change.
const RETRIABLE_ERRORS: [librdkafka::rd_kafka_resp_err_t; 6] = [
    RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART,
    RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE,
    RD_KAFKA_RESP_ERR_NOT_LEADER_FOR_PARTITION,
    RD_KAFKA_RESP_ERR_FENCED_LEADER_EPOCH,
    RD_KAFKA_RESP_ERR_UNKNOWN_LEADER_EPOCH,
    RD_KAFKA_RESP_ERR_OFFSET_NOT_AVAILABLE,
];

/// A failed request for offsets.
struct OffsetsError {
    /// librdkafka's error code, which decides whether the request is retried.
    code: c_int,
    message: String,
}

impl Consumer {
    /// Returns the topic's partition count. The outer error means that no broker responded. The
    /// inner error is a broker's response about the topic, for example that it does not exist.
    pub(super) fn fetch_partition_count(
        &self,
        deadline: Instant,
    ) -> Result<Result<i32, String>, RequestError> {
        let request = |timeout| self.fetch_metadata(timeout);
        self.client.retry_until(deadline, request).map(|metadata| metadata.partition_count())
    }

    /// Returns the broker id of each partition's leader, or `None` for a partition without one.
    pub(super) fn fetch_leaders(&self, deadline: Instant) -> Result<Vec<Option<i32>>, String> {
        self.fetch_metadata(time_until(deadline)).map(|metadata| metadata.leaders())
    }

    /// Requests the metadata of this consumer's topic.
    fn fetch_metadata(&self, timeout: Duration) -> Result<Metadata, String> {
        // SAFETY: the topic must be a live handle of the client. This consumer created it with
        // `self.client`, and destroys it only when it is dropped.
        unsafe { self.client.fetch_metadata(Some(self.topic), timeout) }
    }

    /// Returns the high watermark of each partition: the offset after its last record, including
    /// the records of open transactions.
    pub(super) fn fetch_high_watermarks(
        &self,
        partition_count: i32,
        deadline: Instant,
    ) -> Result<Vec<i64>, String> {
        let name = self.topic_name.to_string_lossy();
        Ok(self
            .client
            .fetch_high_watermarks(&[(&name, partition_count)], time_until(deadline))?
            .concat())
    }

    /// Returns the topic's `cleanup.policy`, or `None` if the broker does not return it, for
    /// example because the user may not describe configurations.
    pub(super) fn fetch_cleanup_policy(&self, timeout: Duration) -> Option<String> {
        let name = self.topic_name.to_string_lossy();
        self.client.fetch_cleanup_policies(&[&name], timeout)?.pop()?
    }

    /// Returns the topic's replication factor and settings, as far as the broker returns them
    /// within `timeout`.
    pub(super) fn fetch_settings(&self, timeout: Duration) -> TopicSettings {
        let deadline = Instant::now() + timeout;
        let name = self.topic_name.to_string_lossy();
        let metadata = self.fetch_metadata(timeout).ok();
        let response = self.client.describe_configs(&[&name], time_until(deadline));
        TopicSettings {
            replication_factor: metadata.and_then(|metadata| metadata.replication_factor()),
            configs: response
                .and_then(|response| response.topic_configs(&name))
                .unwrap_or_default(),
        }
    }

    /// Returns whether a request about `group` is harmless. It would make the broker create
    /// `__consumer_offsets`. Some clusters hide that topic or have none, so without it the list of
    /// groups decides, which creates nothing.
    ///
    /// Any other error of the topic is ignored: most users may not describe it, and do not need to.
    pub(super) fn may_ask_for_group(&self, group: &str, deadline: Instant) -> Result<bool, String> {
        let offsets_topic = Self::new(&self.client, CONSUMER_OFFSETS_TOPIC)?;
        match offsets_topic.fetch_partition_count(deadline) {
            Ok(Err(error)) if error == UNKNOWN_TOPIC_MESSAGE => {
                self.is_group_listed(group, deadline)
            }
            _ => Ok(true),
        }
    }

    /// Returns the offset that a consumer group has committed for each partition, or `None` for a
    /// partition without a commit. A group without any commit is an error.
    pub(super) fn fetch_committed_offsets(
        &self,
        group: &str,
        partition_count: i32,
        deadline: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        let offsets = self.list_group_offsets(group, partition_count, deadline)?;
        if offsets.iter().all(Option::is_none) {
            return Err(format!("consumer group {group} has no committed offsets for this topic"));
        }
        Ok(offsets)
    }

    /// Returns the offset that a consumer group has committed for each partition, or `None` for a
    /// partition without a commit. The group need not exist.
    pub(super) fn list_group_offsets(
        &self,
        group: &str,
        partition_count: i32,
        deadline: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        let mut offsets = vec![None; usize::try_from(partition_count).unwrap_or(0)];
        if !self.may_ask_for_group(group, deadline)? {
            return Ok(offsets);
        }

        let name = CString::new(group).map_err(|_| "the group name must not contain a NUL byte")?;
        let list = self.partition_list(partition_count, librdkafka::RD_KAFKA_OFFSET_INVALID.into());
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_LISTCONSUMERGROUPOFFSETS;
        let response =
            self.client.send_admin_request(operation, time_until(deadline), |options, queue| {
                // SAFETY: all pointers must be live during the calls. `self` keeps the client
                // alive, `list` and `name` are locals, and `send_admin_request` owns `options` and
                // `queue`. librdkafka copies `request`, so it can be destroyed at once.
                unsafe {
                    let mut request =
                        librdkafka::rd_kafka_ListConsumerGroupOffsets_new(name.as_ptr(), list.0);
                    librdkafka::rd_kafka_ListConsumerGroupOffsets(
                        self.client.as_ptr(),
                        // An array of requests, and its length.
                        &mut request,
                        1,
                        options,
                        queue,
                    );
                    librdkafka::rd_kafka_ListConsumerGroupOffsets_destroy(request);
                }
            })?;

        response.for_each_committed_offset(|partition, offset| {
            store_offset(&mut offsets, partition, offset)
        })?;
        Ok(offsets)
    }

    /// Lists all partitions of the topic, with `offset` as the offset of each.
    fn partition_list(&self, partition_count: i32, offset: i64) -> TopicPartitionList {
        TopicPartitionList::new([(self.topic_name.as_c_str(), partition_count)], offset)
    }

    /// Returns for each partition the offset of the first record at `time` or later, or `None` if
    /// no record is that late. Retries the [`RETRIABLE_ERRORS`] until `deadline`.
    ///
    /// `time` is in milliseconds since 1970. It may also be
    /// [`EARLIEST_OFFSET`](super::consumer::EARLIEST_OFFSET) or
    /// [`LATEST_OFFSET`](super::consumer::LATEST_OFFSET), to get the start or the end offsets.
    pub(super) fn fetch_offsets(
        &self,
        partition_count: i32,
        time: i64,
        deadline: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        loop {
            let error = match self.try_fetch_offsets(partition_count, time, time_until(deadline)) {
                Ok(offsets) => return Ok(offsets),
                Err(error) => error,
            };
            let is_retriable = RETRIABLE_ERRORS.iter().any(|code| *code as c_int == error.code);
            if !is_retriable || time_until(deadline) < RETRY_DELAY {
                return Err(error.message);
            }
            sleep(RETRY_DELAY);
        }
    }

    /// Returns one partition's end offset. Retries until `deadline` while its leader is unavailable.
    pub(super) fn fetch_end_offset(
        &self,
        partition: i32,
        deadline: Instant,
    ) -> Result<i64, RequestError> {
        loop {
            let (mut start, mut end) = (0, 0);
            // SAFETY: the client must be live, and `self` keeps it alive. `topic_name` is a
            // `CString`, and both offsets are locals.
            let code = unsafe {
                librdkafka::rd_kafka_query_watermark_offsets(
                    self.client.as_ptr(),
                    self.topic_name.as_ptr(),
                    partition,
                    &mut start,
                    &mut end,
                    to_timeout_ms(time_until(deadline)),
                )
            } as c_int;
            self.client.poll_callbacks(Duration::ZERO);
            if code == RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
                return Ok(end);
            }

            // librdkafka's own errors, such as a timeout or a lost connection, are negative.
            if code > 0 && !RETRIABLE_ERRORS.iter().any(|retriable| *retriable as c_int == code) {
                return Err(RequestError::Fatal(error_message(code)));
            }
            sleep(RETRY_DELAY);
            if Instant::now() >= deadline {
                let cause = self.client.last_connection_error();
                return Err(RequestError::Timeout(cause.unwrap_or_else(|| error_message(code))));
            }
        }
    }

    /// Makes one attempt of [`fetch_offsets`](Self::fetch_offsets).
    fn try_fetch_offsets(
        &self,
        partition_count: i32,
        time: i64,
        timeout: Duration,
    ) -> Result<Vec<Option<i64>>, OffsetsError> {
        // librdkafka reads each element's offset as a time, and overwrites it with the result.
        let list = self.partition_list(partition_count, time);
        // SAFETY: the client and the list must be live. `self` and `list` own them.
        let error_code = unsafe {
            librdkafka::rd_kafka_offsets_for_times(
                self.client.as_ptr(),
                list.0,
                to_timeout_ms(timeout),
            )
        } as c_int;
        self.client.poll_callbacks(Duration::ZERO);
        if error_code != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
            let message =
                self.client.last_connection_error().unwrap_or_else(|| error_message(error_code));
            return Err(OffsetsError { code: error_code, message });
        }

        let mut offsets = vec![None; usize::try_from(partition_count).unwrap_or(0)];
        for PartitionOffset { partition, offset, error_code } in list.elements() {
            check_partition_error(partition, error_code)
                .map_err(|message| OffsetsError { code: error_code, message })?;
            store_offset(&mut offsets, partition, offset);
        }
        Ok(offsets)
    }
}

/// Stores an offset at its partition's index. A negative offset is librdkafka's way to say that
/// there is none. A partition that is out of range is ignored.
fn store_offset(offsets: &mut [Option<i64>], partition: i32, offset: i64) {
    if let Ok(index) = usize::try_from(partition)
        && let Some(slot) = offsets.get_mut(index)
    {
        *slot = (offset >= 0).then_some(offset);
    }
}

/// Converts the error code of one partition in a response to a `Result`.
fn check_partition_error(partition: i32, error_code: c_int) -> Result<(), String> {
    if error_code != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
        return Err(format!("partition {partition}: {}", error_message(error_code)));
    }
    Ok(())
}

impl Client {
    /// Returns each topic's `cleanup.policy`, or `None` for a topic for which the broker returns
    /// none. The whole result is `None` if the request fails.
    pub(super) fn fetch_cleanup_policies(
        &self,
        topics: &[&str],
        timeout: Duration,
    ) -> Option<Vec<Option<String>>> {
        let response = self.describe_configs(topics, timeout)?;
        let find_policy =
            |topic: &&str| Some(response.topic_configs(topic)?.remove("cleanup.policy")?.value);
        Some(topics.iter().map(find_policy).collect())
    }

    /// Requests the settings of topics. Returns `None` if the request fails.
    fn describe_configs(&self, topics: &[&str], timeout: Duration) -> Option<AdminResponse> {
        let names: Vec<CString> =
            topics.iter().map(|name| CString::new(*name).ok()).collect::<Option<_>>()?;
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_DESCRIBECONFIGS;
        let response = self.send_admin_request(operation, timeout, |options, queue| {
            // SAFETY: all pointers must be live during the calls. `self` owns the client, `names`
            // is a local, and `send_admin_request` owns `options` and `queue`. librdkafka copies
            // the resources, so they can be destroyed at once.
            unsafe {
                let kind = librdkafka::rd_kafka_ResourceType_t::RD_KAFKA_RESOURCE_TOPIC;
                let resource =
                    |name: &CString| librdkafka::rd_kafka_ConfigResource_new(kind, name.as_ptr());
                let mut resources: Vec<_> = names.iter().map(resource).collect();
                let (start, count) = (resources.as_mut_ptr(), resources.len());
                librdkafka::rd_kafka_DescribeConfigs(self.as_ptr(), start, count, options, queue);
                librdkafka::rd_kafka_ConfigResource_destroy_array(start, count);
            }
        });
        response.ok()
    }

    /// Sends a request of the admin API and waits for its response.
    ///
    /// `send` must call the librdkafka function for `operation`. It receives the request options
    /// and the queue for the response, which are live only until it returns.
    pub(super) fn send_admin_request(
        &self,
        operation: librdkafka::rd_kafka_admin_op_t,
        timeout: Duration,
        send: impl FnOnce(*mut librdkafka::rd_kafka_AdminOptions_t, *mut librdkafka::rd_kafka_queue_t),
    ) -> Result<AdminResponse, String> {
        let timeout_ms = to_timeout_ms(timeout).max(1);
        let mut error_buffer = ErrorBuffer::new();
        // SAFETY: each pointer must be live when it is used. `self` owns the client. The options
        // and the queue are created here and destroyed after their last use. The event, which owns
        // its error string, lives as long as `response`. The buffer has `ErrorBuffer::SIZE` bytes.
        unsafe {
            let options = librdkafka::rd_kafka_AdminOptions_new(self.as_ptr(), operation);
            librdkafka::rd_kafka_AdminOptions_set_request_timeout(
                options,
                timeout_ms,
                error_buffer.as_mut_ptr(),
                ErrorBuffer::SIZE,
            );
            let queue = librdkafka::rd_kafka_queue_new(self.as_ptr());
            send(options, queue);
            librdkafka::rd_kafka_AdminOptions_destroy(options);
            let event =
                NonNull::new(librdkafka::rd_kafka_queue_poll(queue, timeout_ms)).map(AdminResponse);
            librdkafka::rd_kafka_queue_destroy(queue);

            let Some(response) = event else {
                return Err(self
                    .last_connection_error()
                    .unwrap_or_else(|| error_message(RD_KAFKA_RESP_ERR__TIMED_OUT as c_int)));
            };
            if librdkafka::rd_kafka_event_error(response.0.as_ptr()) != RD_KAFKA_RESP_ERR_NO_ERROR {
                let error = librdkafka::rd_kafka_event_error_string(response.0.as_ptr());
                return Err(simplify_message(&string_from_ptr(error)));
            }
            Ok(response)
        }
    }
}

/// A copy of one element of a [`TopicPartitionList`].
struct PartitionOffset {
    partition: i32,
    offset: i64,
    error_code: c_int,
}

/// An owned librdkafka list of partitions, each with an offset and an error code.
pub(super) struct TopicPartitionList(pub(super) *mut librdkafka::rd_kafka_topic_partition_list_t);

impl TopicPartitionList {
    /// Lists all partitions of `topics`, which are pairs of a name and a partition count, with
    /// `offset` as the offset of each.
    pub(super) fn new<'a>(topics: impl IntoIterator<Item = (&'a CStr, i32)>, offset: i64) -> Self {
        // SAFETY: an element pointer is valid only until the list changes, and `added` is used
        // before the next addition. The list copies the names, so it may outlive them.
        unsafe {
            let list = librdkafka::rd_kafka_topic_partition_list_new(0);
            for (name, count) in topics {
                for partition in 0..count {
                    let added = librdkafka::rd_kafka_topic_partition_list_add(
                        list,
                        name.as_ptr(),
                        partition,
                    );
                    (*added).offset = offset;
                }
            }
            Self(list)
        }
    }

    /// Iterates over copies of the list's elements.
    fn elements(&self) -> impl Iterator<Item = PartitionOffset> {
        // SAFETY: the list must be live, and `self` owns it.
        let (start, count) = unsafe { ((*self.0).elems, (*self.0).cnt) };
        (0..usize::try_from(count).unwrap_or(0)).map(move |index| {
            // SAFETY: `index` must be within a live list. It is below the list's `cnt`, and the
            // iterator borrows `self`.
            unsafe {
                let element = start.add(index);
                PartitionOffset {
                    partition: (*element).partition,
                    offset: (*element).offset,
                    error_code: read_error_code(&raw const (*element).err),
                }
            }
        })
    }
}

impl Drop for TopicPartitionList {
    fn drop(&mut self) {
        // SAFETY: the list must not be used after this. `self` is its only owner.
        unsafe { librdkafka::rd_kafka_topic_partition_list_destroy(self.0) };
    }
}

/// An owned librdkafka event with the response to an admin request.
///
/// Every pointer that librdkafka returns for the event points into it, and is valid until the
/// event is dropped. A `rd_kafka_event_*_result` function returns null for another request type.
pub(super) struct AdminResponse(pub(super) NonNull<librdkafka::rd_kafka_event_t>);

impl AdminResponse {
    /// Calls `visit` with each partition and its offset in a `ListConsumerGroupOffsets` response
    /// about one group.
    fn for_each_committed_offset(&self, mut visit: impl FnMut(i32, i64)) -> Result<(), String> {
        // SAFETY: each pointer must be live and not null. All point into the event that `self`
        // owns, null is checked before use, and indices are below librdkafka's counts.
        unsafe {
            let result =
                librdkafka::rd_kafka_event_ListConsumerGroupOffsets_result(self.0.as_ptr());
            let mut count = 0;
            if result.is_null() {
                return Err("unexpected response to a ListConsumerGroupOffsets request".into());
            }
            let groups =
                librdkafka::rd_kafka_ListConsumerGroupOffsets_result_groups(result, &mut count);
            if groups.is_null() || count != 1 {
                return Err(format!("expected one group in the broker's response, got {count}"));
            }
            let error = librdkafka::rd_kafka_group_result_error(*groups);
            if !error.is_null() {
                return Err(string_from_ptr(librdkafka::rd_kafka_error_string(error)));
            }

            let partitions = librdkafka::rd_kafka_group_result_partitions(*groups);
            for index in 0..partitions.as_ref().map_or(0, |list| list.cnt.max(0) as usize) {
                let element = (*partitions).elems.add(index);
                check_partition_error(
                    (*element).partition,
                    read_error_code(&raw const (*element).err),
                )?;
                visit((*element).partition, (*element).offset);
            }
            Ok(())
        }
    }

    /// Returns a topic's settings from a `DescribeConfigs` response.
    fn topic_configs(&self, topic: &str) -> Option<BTreeMap<String, TopicConfig>> {
        // SAFETY: each pointer must be live and not null. All point into the event that `self`
        // owns, the result is checked for null, and indices are below librdkafka's counts. The
        // count of entries is 0 for a topic with an error.
        unsafe {
            let result = librdkafka::rd_kafka_event_DescribeConfigs_result(self.0.as_ptr());
            let mut count = 0;
            if result.is_null() {
                return None;
            }
            let topics = librdkafka::rd_kafka_DescribeConfigs_result_resources(result, &mut count);
            let mut topics = (0..count).map(|index| *topics.add(index));
            let topic = topics.find(|resource| {
                string_from_ptr(librdkafka::rd_kafka_ConfigResource_name(*resource)) == topic
            })?;
            let entries = librdkafka::rd_kafka_ConfigResource_configs(topic, &mut count);
            let mut configs = BTreeMap::new();
            for entry in (0..count).map(|index| *entries.add(index)) {
                // The broker omits the value of a sensitive setting.
                let value = librdkafka::rd_kafka_ConfigEntry_value(entry);
                if !value.is_null() {
                    let name = string_from_ptr(librdkafka::rd_kafka_ConfigEntry_name(entry));
                    let is_override = librdkafka::rd_kafka_ConfigEntry_source(entry)
                        == RD_KAFKA_CONFIG_SOURCE_DYNAMIC_TOPIC_CONFIG;
                    configs
                        .insert(name, TopicConfig { value: string_from_ptr(value), is_override });
                }
            }
            Some(configs)
        }
    }

    /// Calls `visit` with each topic, partition and offset in a `ListOffsets` response.
    pub(super) fn for_each_listed_offset(
        &self,
        mut visit: impl FnMut(&str, i32, i64),
    ) -> Result<(), String> {
        // SAFETY: each pointer must be live and not null. All point into the event that `self`
        // owns, the result is checked for null, and indices are below librdkafka's count.
        unsafe {
            let result = librdkafka::rd_kafka_event_ListOffsets_result(self.0.as_ptr());
            let mut count = 0;
            if result.is_null() {
                return Err("unexpected response to a ListOffsets request".into());
            }
            let infos = librdkafka::rd_kafka_ListOffsets_result_infos(result, &mut count);
            for index in 0..count {
                let element =
                    librdkafka::rd_kafka_ListOffsetsResultInfo_topic_partition(*infos.add(index));
                check_partition_error(
                    (*element).partition,
                    read_error_code(&raw const (*element).err),
                )?;
                visit(&string_from_ptr((*element).topic), (*element).partition, (*element).offset);
            }
            Ok(())
        }
    }
}

impl Drop for AdminResponse {
    fn drop(&mut self) {
        // SAFETY: the event must not be used after this. `self` is its only owner.
        unsafe { librdkafka::rd_kafka_event_destroy(self.0.as_ptr()) };
    }
}
