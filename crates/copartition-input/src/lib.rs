//! Reads the input of the `copartition` CLI: topic dumps, live topics, key schemas and client
//! configurations.
//!
//! - `formats/` reads files and streams. [`detect()`] finds an input's format and returns a
//!   [`RecordSource`](copartition_analysis::records::RecordSource), which every topic analysis
//!   function can read. [`ReadOptions`] holds what the user has specified.
//! - `topic/` reads live topics, and needs the feature `librdkafka`. `TopicReader` reads one topic
//!   up to its end, `MultiTopicSampler` samples many topics, and `TopicFollower` follows topics as
//!   they grow. None of them joins a consumer group or writes anything.
//! - `schemas/` has [`KeySchemas`], which encodes and decodes Avro, Protobuf and JSON Schema keys.
//! - `config/` has [`read_settings`], which lists the settings of a configuration file.
//!
//! # How a file is read
//!
//! A file that is misread looks like a broken topic, so the format is never guessed silently.
//! Detection lists the candidate formats of the input's head, and selects one that is declared or
//! confirmed. That candidate's record parser then splits the whole input into rows, and the record
//! builder converts the rows to records. The skip tracker counts all text that is not a record.
//!
//! # Glossary
//!
//! - **Dump**: a file with the records of a topic, written by a *dump tool* such as kcat.
//! - **Head**: the first bytes of an input, decompressed and kept in memory for the detection.
//! - **Candidate format**: one possible way to read an input, which is a record parser together
//!   with a field mapping. It is *declared* if flags, field names or a known dump tool specify it,
//!   and *guessed* otherwise.
//! - **Confirmed**: a known partitioner maps the candidate's keys to their recorded partitions more
//!   often than chance allows. The partition serves as a checksum of the key.
//! - **Record parser**: splits the text of one kind of file, such as CSV or JSON, into rows.
//! - **Row**, **cell** and **slot**: a row holds the raw fields of one record, each in a cell. A
//!   slot is the index of a cell, and is fixed by the field's meaning, such as `PARTITION_SLOT`.
//! - **Field mapping**: says which field of the input fills each slot, and how keys are encoded.
//! - **Key encoding**: how a dump writes a key's bytes as text, such as UTF-8, base64 or `b'...'`.
//! - **Lost key**: a key whose original bytes cannot be recovered from the dump.
//! - **Null token**: a text such as `NULL` that stands for a null key.
//! - **Line format**: a pattern in the syntax of `kcat -f`, such as `%p\t%k`.
//! - **Shape**: a fingerprint of a record's structure. If it changes within a file, dumps of
//!   different formats may have been concatenated.
//! - **Tool message**: a log line that a dump tool has printed among the records.

mod config;
mod formats;
mod schemas;
#[cfg(feature = "librdkafka")]
mod topic;

pub use config::{parse_settings, read_settings};
pub use copartition_login::{Properties, Property, TokenCommand};
pub use formats::{
    DateOrder, DetectedInput, InputFormat, KeyField, PipeReader, ReadOptions, ReadPurpose, detect,
    open, open_parquet,
};
pub use schemas::{KeySchemas, SchemaSelector, split_credentials};
#[cfg(feature = "librdkafka")]
pub use topic::{
    FailedTopic, FollowRequest, FollowedTopic, MultiTopicSampler, OffsetRange, SampleRequest,
    TopicFollower, TopicReader, TopicRequest, TopicSample, find_coordinator,
};

/// The advice if the records have more labels than `--by` can tell apart.
const FEWER_LABELS_HINT: &str = "read a shorter period with --since, or use another --by";
