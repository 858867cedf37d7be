//! What the headers of a dead letter, a failed record that was copied to another topic, say about it.

use std::ffi::CStr;

/// The kind of a dead letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeadLetter {
    /// Spring's header names the partition that the record is on.
    OnSourcePartition,
    /// Spring's header names another partition.
    OnOtherPartition,
    /// Kafka Connect wrote the record, and let its key choose the partition.
    FromConnect,
}

impl DeadLetter {
    /// The headers in which Spring for Apache Kafka stores a record's partition in its source topic,
    /// as four bytes. The first is for dead-letter topics, and the second for retry topics.
    pub const SOURCE_PARTITION_HEADERS: [&CStr; 2] =
        [c"kafka_dlt-original-partition", c"kafka_original-partition"];

    /// The header in which Kafka Connect stores a record's source topic.
    pub const CONNECT_HEADER: &CStr = c"__connect.errors.topic";

    /// Returns the kind of a record with one of the [`Self::SOURCE_PARTITION_HEADERS`].
    pub const fn from_spring(is_on_source_partition: bool) -> Self {
        if is_on_source_partition { Self::OnSourcePartition } else { Self::OnOtherPartition }
    }
}
