//! Helpers that several test modules share.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test must stop at a mistake")]

use std::io::{self, Cursor, Read};

use copartition::PartitionCount;
use copartition_input::{ReadOptions, ReadPurpose};

/// A stream that returns at most `chunk_size` bytes per read, so that lines are split between
/// reads.
pub(crate) struct ChunkedReader {
    bytes: Cursor<Vec<u8>>,
    chunk_size: usize,
}

impl ChunkedReader {
    pub(crate) fn new(bytes: &[u8], chunk_size: usize) -> Self {
        Self { bytes: Cursor::new(bytes.to_vec()), chunk_size }
    }
}

impl Read for ChunkedReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.chunk_size.min(buffer.len());
        self.bytes.read(&mut buffer[..length])
    }
}

/// Returns the read options for a topic with 12 partitions, with no format specified.
pub(crate) fn options_for(purpose: ReadPurpose) -> ReadOptions {
    ReadOptions { partition_count: PartitionCount::new(12), purpose, ..ReadOptions::default() }
}

/// Returns the key and the partition of each line of a JSON dump, without using the code under
/// test.
pub(crate) fn parse_records(dump: &str) -> Vec<(String, u32)> {
    let parse_line = |line| {
        let record: serde_json::Value = serde_json::from_str(line).unwrap();
        (record["key"].as_str().unwrap().into(), record["partition"].as_u64().unwrap() as u32)
    };
    dump.lines().map(parse_line).collect()
}

/// Returns the 40 records of `examples/data/orders.ndjson`, which Java's client wrote to a topic
/// with 12 partitions.
pub(crate) fn orders() -> Vec<(String, u32)> {
    parse_records(include_str!("../../../examples/data/orders.ndjson"))
}

/// Encodes bytes as standard base64 with padding.
pub(crate) fn base64(bytes: &[u8]) -> String {
    const DIGITS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let mut text = String::new();
    for chunk in bytes.chunks(3) {
        // Three bytes, filled up with zeros, make four digits of six bits.
        let byte = |index: usize| usize::from(chunk.get(index).copied().unwrap_or(0));
        let bits = (byte(0) << 16) | (byte(1) << 8) | byte(2);
        for index in 0..4 {
            let is_padding = index > chunk.len();
            let digit = if is_padding { b'=' } else { DIGITS[(bits >> (18 - 6 * index)) & 63] };
            text.push(char::from(digit));
        }
    }
    text
}
