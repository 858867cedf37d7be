//! Asks for the offsets of many topics in one request to each broker.

use std::ffi::{CString, c_int};
use std::time::Duration;

use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::RD_KAFKA_RESP_ERR_NO_ERROR;

use super::admin::TopicPartitionList;
use super::client::{Client, read_error_code, to_timeout_ms};
use super::consumer::LATEST_OFFSET;

impl Client {
    /// Returns for each topic, given with its partition count, what `Consumer::fetch_offsets` returns.
    /// `None` if any partition has no answer: then each topic must be asked for its own reason.
    pub(super) fn fetch_offsets(
        &self,
        topics: &[(&str, i32)],
        time: i64,
        within: Duration,
    ) -> Option<Vec<Vec<Option<i64>>>> {
        let topics = with_nul(topics)?;
        let list = list_of(&topics, time);
        // SAFETY: the client and the list are live, and the names end with a NUL.
        unsafe {
            let failed = librdkafka::rd_kafka_offsets_for_times(
                self.as_ptr(),
                list.0,
                to_timeout_ms(within),
            );
            let of_partition = |name: &CString, partition| {
                let found = librdkafka::rd_kafka_topic_partition_list_find(
                    list.0,
                    name.as_ptr(),
                    partition,
                );
                let is_answered = !found.is_null()
                    && read_error_code(&raw const (*found).err)
                        == RD_KAFKA_RESP_ERR_NO_ERROR as c_int;
                is_answered.then(|| Some((*found).offset).filter(|offset| *offset >= 0))
            };
            let of_topic = |(name, count): &(CString, i32)| {
                (0..*count).map(|partition| of_partition(name, partition)).collect()
            };
            let is_answered = failed as c_int == RD_KAFKA_RESP_ERR_NO_ERROR as c_int;
            is_answered.then(|| topics.iter().map(of_topic).collect()).flatten()
        }
    }

    /// Returns for each topic the offset after the last record of each partition, where records of open
    /// transactions count too.
    pub(super) fn fetch_high_watermarks(
        &self,
        topics: &[(&str, i32)],
        within: Duration,
    ) -> Result<Vec<Vec<i64>>, String> {
        let list =
            list_of(&with_nul(topics).ok_or("topic must be text without a NUL")?, LATEST_OFFSET);
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_LISTOFFSETS;
        let answer = self.send_admin_request(operation, within, |options, queue| {
            // SAFETY: the client and the list are live, and so is what `ask` gives. Without an option
            // for the isolation, uncommitted records count.
            unsafe { librdkafka::rd_kafka_ListOffsets(self.as_ptr(), list.0, options, queue) };
        })?;
        let zeros = |(_, count): &(&str, i32)| vec![0; usize::try_from(*count).unwrap_or(0)];
        let mut ends: Vec<Vec<i64>> = topics.iter().map(zeros).collect();
        answer.for_each_listed_offset(|topic, partition, offset| {
            let of_topic = topics.iter().zip(&mut ends).find(|((name, _), _)| *name == topic);
            if let Some(((_, ends), at)) = of_topic.zip(usize::try_from(partition).ok())
                && let Some(end) = ends.get_mut(at)
            {
                *end = offset;
            }
        })?;
        Ok(ends)
    }
}

/// Returns the topics with names for librdkafka; `None` if a name has a NUL.
fn with_nul(topics: &[(&str, i32)]) -> Option<Vec<(CString, i32)>> {
    topics.iter().map(|(name, count)| Some((CString::new(*name).ok()?, *count))).collect()
}

fn list_of(topics: &[(CString, i32)], offset: i64) -> TopicPartitionList {
    TopicPartitionList::new(topics.iter().map(|(name, count)| (name.as_c_str(), *count)), offset)
}
