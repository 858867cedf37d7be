//! Asks for the offsets of many topics in one request to each broker.

use std::ffi::{CString, c_int};
use std::time::Duration;

use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::RD_KAFKA_RESP_ERR_NO_ERROR;

use super::client::{Client, code, milliseconds};

impl Client {
    /// Returns for each topic, given with its partition count, what `Consumer::offsets` returns.
    /// `None` if any partition has no answer: then each topic must be asked for its own reason.
    pub(super) fn offsets_of(
        &self,
        topics: &[(&str, i32)],
        time: i64,
        within: Duration,
    ) -> Option<Vec<Vec<Option<i64>>>> {
        let named = |(name, count): &(&str, i32)| Some((CString::new(*name).ok()?, *count));
        let topics: Vec<(CString, i32)> = topics.iter().map(named).collect::<Option<_>>()?;
        // SAFETY: the client is live, and the list is ours until we destroy it, after its last use. It
        // copies the names, and an element is used only until the list changes.
        unsafe {
            let list = librdkafka::rd_kafka_topic_partition_list_new(0);
            for (name, count) in &topics {
                for partition in 0..*count {
                    let added = librdkafka::rd_kafka_topic_partition_list_add(
                        list,
                        name.as_ptr(),
                        partition,
                    );
                    (*added).offset = time;
                }
            }
            let failed =
                librdkafka::rd_kafka_offsets_for_times(self.as_ptr(), list, milliseconds(within));
            let of_partition = |name: &CString, partition| {
                let found =
                    librdkafka::rd_kafka_topic_partition_list_find(list, name.as_ptr(), partition);
                let is_answered = !found.is_null()
                    && code(&raw const (*found).err) == RD_KAFKA_RESP_ERR_NO_ERROR as c_int;
                is_answered.then(|| Some((*found).offset).filter(|offset| *offset >= 0))
            };
            let of_topic = |(name, count): &(CString, i32)| {
                (0..*count).map(|partition| of_partition(name, partition)).collect()
            };
            let is_answered = failed as c_int == RD_KAFKA_RESP_ERR_NO_ERROR as c_int;
            let offsets = is_answered.then(|| topics.iter().map(of_topic).collect()).flatten();
            librdkafka::rd_kafka_topic_partition_list_destroy(list);
            offsets
        }
    }
}
