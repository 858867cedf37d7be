//! Asks brokers about a topic and about consumer groups: partitions, leaders, offsets, coordinators.

use std::ffi::{CStr, CString, c_int};
use std::ptr::NonNull;
use std::thread::sleep;
use std::time::{Duration, Instant};

use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::*;

use super::client::{
    Client, RequestError, error_message, read_error_code, simplify_message, string_from_ptr,
    time_until, to_timeout_ms,
};
use super::connection::{CONSUMER_OFFSETS_TOPIC, UNKNOWN_TOPIC_MESSAGE};
use super::consumer::Consumer;
use super::error_buffer::ErrorBuffer;

impl Consumer {
    /// Returns the topic's partition count. The outer error means that no broker answers, the inner
    /// one that the topic has a problem.
    pub(super) fn fetch_partition_count(
        &self,
        deadline: Instant,
    ) -> Result<Result<i32, String>, RequestError> {
        let ask = |within| self.client.fetch_metadata(Some(self.topic), within);
        self.client.retry_until(deadline, ask).map(|metadata| metadata.partition_count())
    }

    /// Returns the leader of each partition of the topic; `None` if it has none.
    pub(super) fn fetch_leaders(&self, deadline: Instant) -> Result<Vec<Option<i32>>, String> {
        self.client
            .fetch_metadata(Some(self.topic), time_until(deadline))
            .map(|metadata| metadata.leaders())
    }

    /// Returns a group's coordinator: its id and its address.
    ///
    /// librdkafka only finds the coordinator for another request, so that this one describes the
    /// group, which changes nothing.
    pub(super) fn fetch_coordinator(
        &self,
        group: &str,
        deadline: Instant,
    ) -> Result<(i32, String), String> {
        let group = CString::new(group).map_err(|_| "group must be text without a NUL")?;
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_DESCRIBECONSUMERGROUPS;
        let answer =
            self.client.send_admin_request(operation, time_until(deadline), |options, queue| {
                // SAFETY: the client and `group` are live, and so is what `ask` gives.
                unsafe {
                    librdkafka::rd_kafka_DescribeConsumerGroups(
                        self.client.as_ptr(),
                        [group.as_ptr()].as_mut_ptr(),
                        1,
                        options,
                        queue,
                    );
                }
            })?;
        answer.coordinator()
    }

    /// Returns the offset after the last record of each of the partitions `0 .. count`, where records
    /// of open transactions count too.
    pub(super) fn fetch_high_watermarks(
        &self,
        count: i32,
        deadline: Instant,
    ) -> Result<Vec<i64>, String> {
        let name = self.topic_name.to_string_lossy();
        Ok(self.client.fetch_high_watermarks(&[(&name, count)], time_until(deadline))?.concat())
    }

    /// Returns the topic's `cleanup.policy`; `None` if the broker does not tell it, such as to a user
    /// who may not describe configurations.
    pub(super) fn fetch_cleanup_policy(&self, within: Duration) -> Option<String> {
        let name = self.topic_name.to_string_lossy();
        self.client.fetch_cleanup_policies(&[&name], within)?.pop()?
    }

    /// Returns the offsets that a consumer group has committed for the partitions `0 .. count`; `None`
    /// where it has committed none.
    pub(super) fn fetch_committed_offsets(
        &self,
        group: &str,
        count: i32,
        deadline: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        let nothing = || format!("consumer group {group} must have committed offsets, got none");
        // The broker would create the topic of groups when it is asked for one. Most users may not
        // describe that topic, and need not: only its certain absence is an answer.
        let of_groups = Self::new(&self.client, CONSUMER_OFFSETS_TOPIC)?;
        if matches!(of_groups.fetch_partition_count(deadline), Ok(Err(why)) if why == UNKNOWN_TOPIC_MESSAGE)
        {
            return Err(nothing());
        }
        let name = CString::new(group).map_err(|_| "group must be text without a NUL")?;
        let list = self.partitions(count, librdkafka::RD_KAFKA_OFFSET_INVALID.into());
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_LISTCONSUMERGROUPOFFSETS;
        let answer =
            self.client.send_admin_request(operation, time_until(deadline), |options, queue| {
                // SAFETY: the client, the list and `name` are live, and so is what `ask` gives. The request is
                // copied, and ours to destroy.
                unsafe {
                    let mut asked =
                        librdkafka::rd_kafka_ListConsumerGroupOffsets_new(name.as_ptr(), list.0);
                    librdkafka::rd_kafka_ListConsumerGroupOffsets(
                        self.client.as_ptr(),
                        &mut asked,
                        1,
                        options,
                        queue,
                    );
                    librdkafka::rd_kafka_ListConsumerGroupOffsets_destroy(asked);
                }
            })?;
        let mut offsets = vec![None; usize::try_from(count).unwrap_or(0)];
        answer.committed(|partition, offset| {
            let at = usize::try_from(partition).ok().and_then(|at| offsets.get_mut(at));
            at.into_iter().for_each(|at| *at = (offset >= 0).then_some(offset));
        })?;
        if offsets.iter().all(Option::is_none) { Err(nothing()) } else { Ok(offsets) }
    }

    /// The partitions `0 .. count` of the topic, each with this offset.
    fn partitions(&self, count: i32, offset: i64) -> TopicPartitionList {
        TopicPartitionList::new([(self.topic_name.as_c_str(), count)], offset)
    }

    /// Returns for each of the partitions `0 .. count` the offset of the first record at `time` or
    /// later, in milliseconds since 1970, or its [`EARLIEST_OFFSET`] or [`LATEST_OFFSET`]; `None` if there is none.
    pub(super) fn fetch_offsets(
        &self,
        count: i32,
        time: i64,
        deadline: Instant,
    ) -> Result<Vec<Option<i64>>, String> {
        const PAUSE: Duration = Duration::from_millis(100);
        loop {
            let (failed, why) = match self.ask_offsets(count, time, time_until(deadline)) {
                Ok(offsets) => return Ok(offsets),
                Err(failed) => failed,
            };
            // Retried, since a new topic's leaders are known later than the topic, and leaders may
            // change.
            let is_passing = [
                RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART,
                RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE,
                RD_KAFKA_RESP_ERR_NOT_LEADER_FOR_PARTITION,
                RD_KAFKA_RESP_ERR_FENCED_LEADER_EPOCH,
                RD_KAFKA_RESP_ERR_UNKNOWN_LEADER_EPOCH,
                RD_KAFKA_RESP_ERR_OFFSET_NOT_AVAILABLE,
            ];
            if !is_passing.iter().any(|passing| *passing as c_int == failed)
                || time_until(deadline) < PAUSE
            {
                return Err(why);
            }
            sleep(PAUSE);
        }
    }

    fn ask_offsets(
        &self,
        count: i32,
        time: i64,
        within: Duration,
    ) -> Result<Vec<Option<i64>>, (c_int, String)> {
        let list = self.partitions(count, time);
        // SAFETY: the client and the list are live.
        let failed = unsafe {
            librdkafka::rd_kafka_offsets_for_times(
                self.client.as_ptr(),
                list.0,
                to_timeout_ms(within),
            )
        } as c_int;
        self.client.poll_callbacks(Duration::ZERO);
        if failed != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
            return Err((
                failed,
                self.client.last_connection_error().unwrap_or_else(|| error_message(failed)),
            ));
        }
        let mut offsets = vec![None; usize::try_from(count).unwrap_or(0)];
        for (partition, offset, failed) in list.elements() {
            if failed != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
                return Err((failed, format!("partition {partition}: {}", error_message(failed))));
            }
            let at = usize::try_from(partition).ok().and_then(|at| offsets.get_mut(at));
            if let Some(at) = at {
                *at = (offset >= 0).then_some(offset);
            }
        }
        Ok(offsets)
    }
}

impl Client {
    /// Returns for each topic what [`Consumer::fetch_cleanup_policy`] returns; `None` if no broker answers.
    pub(super) fn fetch_cleanup_policies(
        &self,
        topics: &[&str],
        within: Duration,
    ) -> Option<Vec<Option<String>>> {
        let names: Vec<CString> =
            topics.iter().map(|name| CString::new(*name).ok()).collect::<Option<_>>()?;
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_DESCRIBECONFIGS;
        let answer = self.send_admin_request(operation, within, |options, queue| {
            // SAFETY: the client and the names are live, and so is what `ask` gives. The resources are
            // copied, and ours to destroy.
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
        let answer = answer.ok()?;
        Some(topics.iter().map(|topic| answer.setting(topic, "cleanup.policy")).collect())
    }

    /// Sends a request of the admin API, which `send` makes with these options for this queue, and
    /// waits for its answer.
    pub(super) fn send_admin_request(
        &self,
        operation: librdkafka::rd_kafka_admin_op_t,
        within: Duration,
        send: impl FnOnce(*mut librdkafka::rd_kafka_AdminOptions_t, *mut librdkafka::rd_kafka_queue_t),
    ) -> Result<AdminResponse, String> {
        let within = to_timeout_ms(within).max(1);
        let mut why = ErrorBuffer::new();
        // SAFETY: the client is live; options and queue are ours until we destroy them, after their last
        // use.
        unsafe {
            let options = librdkafka::rd_kafka_AdminOptions_new(self.as_ptr(), operation);
            librdkafka::rd_kafka_AdminOptions_set_request_timeout(
                options,
                within,
                why.as_mut_ptr(),
                ErrorBuffer::SIZE,
            );
            let queue = librdkafka::rd_kafka_queue_new(self.as_ptr());
            send(options, queue);
            librdkafka::rd_kafka_AdminOptions_destroy(options);
            let event =
                NonNull::new(librdkafka::rd_kafka_queue_poll(queue, within)).map(AdminResponse);
            librdkafka::rd_kafka_queue_destroy(queue);
            let Some(answer) = event else {
                return Err(self
                    .last_connection_error()
                    .unwrap_or_else(|| error_message(RD_KAFKA_RESP_ERR__TIMED_OUT as c_int)));
            };
            if librdkafka::rd_kafka_event_error(answer.0.as_ptr()) != RD_KAFKA_RESP_ERR_NO_ERROR {
                let why = librdkafka::rd_kafka_event_error_string(answer.0.as_ptr());
                return Err(simplify_message(&string_from_ptr(why)));
            }
            Ok(answer)
        }
    }
}

/// Partitions of topics, each with an offset.
pub(super) struct TopicPartitionList(pub(super) *mut librdkafka::rd_kafka_topic_partition_list_t);

impl TopicPartitionList {
    /// Lists all partitions of these topics, which are given with their partition counts.
    pub(super) fn new<'a>(topics: impl IntoIterator<Item = (&'a CStr, i32)>, offset: i64) -> Self {
        // SAFETY: the list is ours until it is destroyed. It copies the names, and an element is used
        // only until the list changes.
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

    /// Each partition, its offset, and its error.
    fn elements(&self) -> impl Iterator<Item = (i32, i64, c_int)> {
        // SAFETY: librdkafka's list is live.
        let (start, count) = unsafe { ((*self.0).elems, (*self.0).cnt) };
        (0..usize::try_from(count).unwrap_or(0)).map(move |at| {
            // SAFETY: the list holds `count` elements, and lives as long as `self` is borrowed.
            unsafe {
                let element = start.add(at);
                (
                    (*element).partition,
                    (*element).offset,
                    read_error_code(&raw const (*element).err),
                )
            }
        })
    }
}

impl Drop for TopicPartitionList {
    fn drop(&mut self) {
        // SAFETY: it is ours and not used again.
        unsafe { librdkafka::rd_kafka_topic_partition_list_destroy(self.0) };
    }
}

/// The answer to a request of the admin API.
pub(super) struct AdminResponse(pub(super) NonNull<librdkafka::rd_kafka_event_t>);

impl AdminResponse {
    /// Reads the coordinator out of the answer to `DescribeConsumerGroups` about one group.
    fn coordinator(&self) -> Result<(i32, String), String> {
        // SAFETY: the event is live, and owns all that is read of it. The answer is null in an event of
        // another type, and holds as many groups as it says.
        unsafe {
            let answer = librdkafka::rd_kafka_event_DescribeConsumerGroups_result(self.0.as_ptr());
            let mut count = 0;
            if answer.is_null() {
                return Err("broker must tell of the group, got another answer".into());
            }
            let groups =
                librdkafka::rd_kafka_DescribeConsumerGroups_result_groups(answer, &mut count);
            if groups.is_null() || count != 1 {
                return Err(format!("broker must tell of one group, got {count}"));
            }
            let group = *groups;
            let failed = librdkafka::rd_kafka_ConsumerGroupDescription_error(group);
            if !failed.is_null() {
                return Err(string_from_ptr(librdkafka::rd_kafka_error_string(failed)));
            }
            let node = librdkafka::rd_kafka_ConsumerGroupDescription_coordinator(group);
            if node.is_null() {
                return Err("broker must tell the group's coordinator, got none".into());
            }
            let host = string_from_ptr(librdkafka::rd_kafka_Node_host(node));
            let port = librdkafka::rd_kafka_Node_port(node);
            Ok((librdkafka::rd_kafka_Node_id(node), format!("{host}:{port}")))
        }
    }

    /// Calls `each` with each partition and its offset out of the answer to `ListConsumerGroupOffsets` about
    /// one group.
    fn committed(&self, mut each: impl FnMut(i32, i64)) -> Result<(), String> {
        // SAFETY: as above.
        unsafe {
            let answer =
                librdkafka::rd_kafka_event_ListConsumerGroupOffsets_result(self.0.as_ptr());
            let mut count = 0;
            if answer.is_null() {
                return Err("broker must tell the group's offsets, got another answer".into());
            }
            let groups =
                librdkafka::rd_kafka_ListConsumerGroupOffsets_result_groups(answer, &mut count);
            if groups.is_null() || count != 1 {
                return Err(format!("broker must tell of one group, got {count}"));
            }
            let failed = librdkafka::rd_kafka_group_result_error(*groups);
            if !failed.is_null() {
                return Err(string_from_ptr(librdkafka::rd_kafka_error_string(failed)));
            }
            let partitions = librdkafka::rd_kafka_group_result_partitions(*groups);
            for at in 0..partitions.as_ref().map_or(0, |list| list.cnt.max(0) as usize) {
                let one = (*partitions).elems.add(at);
                let failed = read_error_code(&raw const (*one).err);
                if failed != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
                    return Err(format!(
                        "partition {}: {}",
                        (*one).partition,
                        error_message(failed)
                    ));
                }
                each((*one).partition, (*one).offset);
            }
            Ok(())
        }
    }

    /// Reads a topic's setting out of the answer to `DescribeConfigs`.
    fn setting(&self, topic: &str, name: &str) -> Option<String> {
        // SAFETY: as above. A topic with an error has no entries.
        unsafe {
            let answer = librdkafka::rd_kafka_event_DescribeConfigs_result(self.0.as_ptr());
            let mut count = 0;
            if answer.is_null() {
                return None;
            }
            let topics = librdkafka::rd_kafka_DescribeConfigs_result_resources(answer, &mut count);
            let mut topics = (0..count).map(|at| *topics.add(at));
            let topic = topics.find(|it| {
                string_from_ptr(librdkafka::rd_kafka_ConfigResource_name(*it)) == topic
            })?;
            let entries = librdkafka::rd_kafka_ConfigResource_configs(topic, &mut count);
            let mut entries = (0..count).map(|at| *entries.add(at));
            let entry = entries
                .find(|it| string_from_ptr(librdkafka::rd_kafka_ConfigEntry_name(*it)) == name)?;
            Some(string_from_ptr(librdkafka::rd_kafka_ConfigEntry_value(entry)))
        }
    }

    /// Calls `each` with each topic, partition and offset out of the answer to `ListOffsets`.
    pub(super) fn for_each_listed_offset(
        &self,
        mut each: impl FnMut(&str, i32, i64),
    ) -> Result<(), String> {
        // SAFETY: as above.
        unsafe {
            let answer = librdkafka::rd_kafka_event_ListOffsets_result(self.0.as_ptr());
            let mut count = 0;
            if answer.is_null() {
                return Err("broker must tell the offsets, got another answer".into());
            }
            let found = librdkafka::rd_kafka_ListOffsets_result_infos(answer, &mut count);
            for at in 0..count {
                let one =
                    librdkafka::rd_kafka_ListOffsetsResultInfo_topic_partition(*found.add(at));
                let failed = read_error_code(&raw const (*one).err);
                if failed != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
                    return Err(format!(
                        "partition {}: {}",
                        (*one).partition,
                        error_message(failed)
                    ));
                }
                each(&string_from_ptr((*one).topic), (*one).partition, (*one).offset);
            }
            Ok(())
        }
    }
}

impl Drop for AdminResponse {
    fn drop(&mut self) {
        // SAFETY: it is ours and not used again.
        unsafe { librdkafka::rd_kafka_event_destroy(self.0.as_ptr()) };
    }
}
