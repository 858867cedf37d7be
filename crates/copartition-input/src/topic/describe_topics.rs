//! Asks what a cluster knows about many topics, in one request.

use std::ffi::{CString, c_char, c_int};
use std::time::Duration;

use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::*;

use super::client::{Client, error_message, string_from_ptr};
use super::connection::UNKNOWN_TOPIC_MESSAGE;
use super::topic_description::TopicDescription;

impl Client {
    /// Returns each topic's description, or its problem, in the order of `names`.
    pub(super) fn describe_topics(
        &self,
        names: &[&str],
        within: Duration,
    ) -> Result<Vec<Result<TopicDescription, String>>, String> {
        let texts: Result<Vec<CString>, _> = names.iter().map(|name| CString::new(*name)).collect();
        let texts = texts.map_err(|_| "topic must be text without a NUL")?;
        let mut texts: Vec<*const c_char> = texts.iter().map(|name| name.as_ptr()).collect();
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_DESCRIBETOPICS;
        let answer = self.send_admin_request(operation, within, |options, queue| {
            // SAFETY: the client and the names are live, and so is what `ask` gives. The collection is
            // copied, and ours to destroy.
            unsafe {
                let topics = librdkafka::rd_kafka_TopicCollection_of_topic_names(
                    texts.as_mut_ptr(),
                    texts.len(),
                );
                librdkafka::rd_kafka_DescribeTopics(self.as_ptr(), topics, options, queue);
                librdkafka::rd_kafka_TopicCollection_destroy(topics);
            }
        })?;
        // SAFETY: the event is live, and owns all that is read of it. The result is null in an event of
        // another type, and holds as many topics as it says.
        unsafe {
            let result = librdkafka::rd_kafka_event_DescribeTopics_result(answer.0.as_ptr());
            if result.is_null() {
                return Err("broker must tell of the topics, got another answer".into());
            }
            let mut count = 0;
            let topics = librdkafka::rd_kafka_DescribeTopics_result_topics(result, &mut count);
            if count != names.len() {
                return Err(format!("broker must tell of {} topics, got {count}", names.len()));
            }
            Ok((0..).zip(names).map(|(at, name)| description(*topics.add(at), name)).collect())
        }
    }
}

/// # Safety
///
/// `topic` is null, or librdkafka's and lives during the call.
unsafe fn description(
    topic: *const librdkafka::rd_kafka_TopicDescription_t,
    name: &str,
) -> Result<TopicDescription, String> {
    // SAFETY: as the caller says; the description holds as many partitions as it says.
    unsafe {
        if topic.is_null()
            || string_from_ptr(librdkafka::rd_kafka_TopicDescription_name(topic)) != name
        {
            return Err("broker must tell of the topic, got nothing".into());
        }
        let failed = librdkafka::rd_kafka_TopicDescription_error(topic);
        if !failed.is_null() {
            return Err(match librdkafka::rd_kafka_error_code(failed) {
                RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART => UNKNOWN_TOPIC_MESSAGE.into(),
                failed => error_message(failed as c_int),
            });
        }
        let id = librdkafka::rd_kafka_TopicDescription_topic_id(topic);
        let id = [
            librdkafka::rd_kafka_Uuid_most_significant_bits(id),
            librdkafka::rd_kafka_Uuid_least_significant_bits(id),
        ];
        let mut count = 0;
        let partitions = librdkafka::rd_kafka_TopicDescription_partitions(topic, &mut count);
        let without_leader = (0..count).map(|at| *partitions.add(at)).find_map(|partition| {
            let is_led = !librdkafka::rd_kafka_TopicPartitionInfo_leader(partition).is_null();
            (!is_led).then(|| librdkafka::rd_kafka_TopicPartitionInfo_partition(partition))
        });
        let count = copartition::PartitionCount::try_from(count as i64);
        let count = count.map_err(|why| why.to_string())?;
        Ok(TopicDescription {
            id: (id != [0, 0]).then_some(id),
            partition_count: count,
            leaderless_partition: without_leader,
        })
    }
}
