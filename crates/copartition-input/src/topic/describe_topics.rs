//! Sends the admin request `DescribeTopics`, with which the topic follower notices that topics were
//! deleted, recreated or given more partitions.

use std::ffi::{CString, c_char, c_int};
use std::time::Duration;

use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::*;

use super::client::{Client, error_message, string_from_ptr};
use super::connection::UNKNOWN_TOPIC_MESSAGE;
use super::topic_description::TopicDescription;

impl Client {
    /// Returns each topic's description or error, in the order of `names`. The outer error means
    /// that the whole request failed.
    pub(super) fn describe_topics(
        &self,
        names: &[&str],
        timeout: Duration,
    ) -> Result<Vec<Result<TopicDescription, String>>, String> {
        let c_names: Result<Vec<CString>, _> =
            names.iter().map(|name| CString::new(*name)).collect();
        let c_names = c_names.map_err(|_| "the topic name must not contain a NUL byte")?;
        let mut name_pointers: Vec<*const c_char> =
            c_names.iter().map(|name| name.as_ptr()).collect();
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_DESCRIBETOPICS;
        let response = self.send_admin_request(operation, timeout, |options, queue| {
            // SAFETY: all pointers must be live during the calls. `self` owns the client, `c_names`
            // owns the names, and `send_admin_request` owns `options` and `queue`. librdkafka
            // copies the collection, so it can be destroyed at once.
            unsafe {
                let topics = librdkafka::rd_kafka_TopicCollection_of_topic_names(
                    name_pointers.as_mut_ptr(),
                    name_pointers.len(),
                );
                librdkafka::rd_kafka_DescribeTopics(self.as_ptr(), topics, options, queue);
                librdkafka::rd_kafka_TopicCollection_destroy(topics);
            }
        })?;

        // SAFETY: each pointer must be live and not null. All point into the event that `response`
        // owns, the result is checked for null, and the array is checked to have one topic per
        // name.
        unsafe {
            let result = librdkafka::rd_kafka_event_DescribeTopics_result(response.0.as_ptr());
            if result.is_null() {
                return Err("unexpected response to a DescribeTopics request".into());
            }
            let mut count = 0;
            let topics = librdkafka::rd_kafka_DescribeTopics_result_topics(result, &mut count);
            if count != names.len() {
                return Err(format!(
                    "expected {} topics in the broker's response, got {count}",
                    names.len()
                ));
            }
            Ok((0..)
                .zip(names)
                .map(|(index, name)| read_description(*topics.add(index), name))
                .collect())
        }
    }
}

/// Converts librdkafka's description of the topic `name`, or returns the topic's error.
///
/// # Safety
///
/// `topic` must be null, or point to a librdkafka description that is live during the call.
unsafe fn read_description(
    topic: *const librdkafka::rd_kafka_TopicDescription_t,
    name: &str,
) -> Result<TopicDescription, String> {
    // SAFETY: each pointer must be live and not null. The caller guarantees that a non-null `topic`
    // is live, all other pointers point into it, and indices are below librdkafka's count.
    unsafe {
        if topic.is_null()
            || string_from_ptr(librdkafka::rd_kafka_TopicDescription_name(topic)) != name
        {
            return Err("the topic is missing from the broker's response".into());
        }
        let error = librdkafka::rd_kafka_TopicDescription_error(topic);
        if !error.is_null() {
            return Err(match librdkafka::rd_kafka_error_code(error) {
                RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART => UNKNOWN_TOPIC_MESSAGE.into(),
                error_code => error_message(error_code as c_int),
            });
        }

        let id = librdkafka::rd_kafka_TopicDescription_topic_id(topic);
        let id = [
            librdkafka::rd_kafka_Uuid_most_significant_bits(id),
            librdkafka::rd_kafka_Uuid_least_significant_bits(id),
        ];
        let mut count = 0;
        let partitions = librdkafka::rd_kafka_TopicDescription_partitions(topic, &mut count);
        let leaderless_partition = (0..count)
            .map(|index| *partitions.add(index))
            .find(|&partition| librdkafka::rd_kafka_TopicPartitionInfo_leader(partition).is_null())
            .map(|partition| librdkafka::rd_kafka_TopicPartitionInfo_partition(partition));
        let partition_count = copartition::PartitionCount::try_from(count as i64)
            .map_err(|error| error.to_string())?;

        // The all-zero UUID means that the broker has no topic ids.
        Ok(TopicDescription {
            id: (id != [0, 0]).then_some(id),
            partition_count,
            leaderless_partition,
        })
    }
}
