//! Requests the offsets of many topics at once, with one request to each leader.

use std::ffi::{CStr, CString, c_int};
use std::time::Duration;

use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::RD_KAFKA_RESP_ERR_NO_ERROR;

use super::admin::TopicPartitionList;
use super::client::{Client, read_error_code, to_timeout_ms};
use super::consumer::LATEST_OFFSET;

impl Client {
    /// Returns for each topic and partition the offset of the first record at `time` or later, like
    /// `Consumer::fetch_offsets` does for one topic. `topics` are pairs of a name and a partition
    /// count.
    ///
    /// Returns `None` if any partition fails. The caller must then request each topic separately
    /// to find the cause.
    pub(super) fn fetch_offsets(
        &self,
        topics: &[(&str, i32)],
        time: i64,
        timeout: Duration,
    ) -> Option<Vec<Vec<Option<i64>>>> {
        let topics = to_c_names(topics)?;
        // librdkafka reads each element's offset as a time, and overwrites it with the result.
        let list = to_partition_list(&topics, time);
        // SAFETY: the client and the list must be live. `self` and `list` own them.
        let error_code = unsafe {
            librdkafka::rd_kafka_offsets_for_times(self.as_ptr(), list.0, to_timeout_ms(timeout))
        };
        if error_code as c_int != RD_KAFKA_RESP_ERR_NO_ERROR as c_int {
            return None;
        }

        let mut topic_offsets = Vec::new();
        for (name, partition_count) in &topics {
            let mut offsets = Vec::new();
            for partition in 0..*partition_count {
                let offset = find_offset(&list, name, partition)?;
                // A negative offset means that no record is as late as `time`.
                offsets.push((offset >= 0).then_some(offset));
            }
            topic_offsets.push(offsets);
        }
        Some(topic_offsets)
    }

    /// Returns for each topic and partition the high watermark: the offset after the last record,
    /// including the records of open transactions. `topics` are pairs of a name and a partition
    /// count.
    pub(super) fn fetch_high_watermarks(
        &self,
        topics: &[(&str, i32)],
        timeout: Duration,
    ) -> Result<Vec<Vec<i64>>, String> {
        let list = to_partition_list(
            &to_c_names(topics).ok_or("the topic name must not contain a NUL byte")?,
            LATEST_OFFSET,
        );
        let operation = librdkafka::rd_kafka_admin_op_t::RD_KAFKA_ADMIN_OP_LISTOFFSETS;
        let response = self.send_admin_request(operation, timeout, |options, queue| {
            // `ListOffsets` includes uncommitted records unless an isolation level is set.
            // SAFETY: all pointers must be live during the call. `self` owns the client, `list` is
            // a local, and `send_admin_request` owns `options` and `queue`.
            unsafe { librdkafka::rd_kafka_ListOffsets(self.as_ptr(), list.0, options, queue) };
        })?;

        let zeros = |(_, count): &(&str, i32)| vec![0; usize::try_from(*count).unwrap_or(0)];
        let mut ends: Vec<Vec<i64>> = topics.iter().map(zeros).collect();
        response.for_each_listed_offset(|topic, partition, offset| {
            if let Some(topic_index) = topics.iter().position(|(name, _)| *name == topic)
                && let Some(topic_ends) = ends.get_mut(topic_index)
                && let Ok(partition) = usize::try_from(partition)
                && let Some(end) = topic_ends.get_mut(partition)
            {
                *end = offset;
            }
        })?;
        Ok(ends)
    }
}

/// Returns a partition's offset in `list`, or `None` if the partition is missing or has an error.
fn find_offset(list: &TopicPartitionList, topic: &CStr, partition: i32) -> Option<i64> {
    // SAFETY: the list must be live, and is borrowed. `topic` is a C string. The element points
    // into the list, and is checked for null before it is read.
    unsafe {
        let element =
            librdkafka::rd_kafka_topic_partition_list_find(list.0, topic.as_ptr(), partition);
        if element.is_null()
            || read_error_code(&raw const (*element).err) != RD_KAFKA_RESP_ERR_NO_ERROR as c_int
        {
            return None;
        }
        Some((*element).offset)
    }
}

/// Converts the topics' names to C strings. Returns `None` if a name contains a NUL.
fn to_c_names(topics: &[(&str, i32)]) -> Option<Vec<(CString, i32)>> {
    topics.iter().map(|(name, count)| Some((CString::new(*name).ok()?, *count))).collect()
}

fn to_partition_list(topics: &[(CString, i32)], offset: i64) -> TopicPartitionList {
    TopicPartitionList::new(topics.iter().map(|(name, count)| (name.as_c_str(), *count)), offset)
}
