//! Rejects Parquet pages that are too large.
//!
//! The Parquet crate (60.3) allocates memory for the claimed size before it reads a value, and a
//! failed allocation aborts the process.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use parquet::errors::Result;
use parquet::file::reader::{ChunkReader, Length};

/// The largest page after decompression. With values of 10 kB, DuckDB's dictionary pages reach
/// 246 MB.
const MAX_PAGE_BYTES: u64 = 256 << 20;

/// In Thrift's compact protocol, this byte starts the next field if that is a 32-bit integer.
const NEXT_INTEGER_FIELD: u8 = 0x15;

/// A file from which the Parquet crate reads pages. The crate has no limit for their size, and does
/// not expose their headers, but it reads each header from a stream of its own.
pub(super) struct PageFile {
    pub(super) file: Arc<File>,
    /// What the user can do about a page that is too large.
    pub(super) hint: Arc<str>,
    /// The size after decompression that the last header declared.
    pub(super) page_size: Arc<AtomicU64>,
}

/// The stream of one page header, which fails if the page is too large.
pub(super) struct PageHeaderReader {
    input: BufReader<File>,
    is_checked: bool,
    hint: Arc<str>,
    page_size: Arc<AtomicU64>,
}

impl Length for PageFile {
    fn len(&self) -> u64 {
        self.file.len()
    }
}

impl ChunkReader for PageFile {
    type T = PageHeaderReader;

    fn get_read(&self, start: u64) -> Result<PageHeaderReader> {
        let input = self.file.get_read(start)?;
        let (hint, page_size) = (Arc::clone(&self.hint), Arc::clone(&self.page_size));
        Ok(PageHeaderReader { input, is_checked: false, hint, page_size })
    }

    fn get_bytes(&self, start: u64, length: usize) -> Result<Bytes> {
        self.file.get_bytes(start, length)
    }
}

impl Read for PageHeaderReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if !std::mem::replace(&mut self.is_checked, true) {
            let size = parse_page_size(self.input.fill_buf()?).unwrap_or(MAX_PAGE_BYTES);
            if size > MAX_PAGE_BYTES {
                return Err(io::Error::other(format!(
                    "a page has {size} bytes, and the limit is {MAX_PAGE_BYTES}: {}",
                    self.hint
                )));
            }
            self.page_size.store(size, Ordering::Relaxed);
        }
        self.input.read(buffer)
    }
}

/// Returns a page's size after decompression. Its header starts with the page's type and that size.
fn parse_page_size(header: &[u8]) -> Option<u64> {
    let [NEXT_INTEGER_FIELD, _page_type, NEXT_INTEGER_FIELD, rest @ ..] = header else {
        return None;
    };
    // Zigzag encoding doubles a number that is not negative.
    Some(take_varint(&mut &*rest)? / 2)
}

/// Removes an unsigned LEB128 integer from the start of `bytes`, and returns it.
pub(super) fn take_varint(bytes: &mut &[u8]) -> Option<u64> {
    let last = bytes.iter().take(10).position(|byte| *byte < 0x80)?;
    let groups = bytes.split_off(..=last)?.iter().rev();
    Some(groups.fold(0, |number, byte| number << 7 | u64::from(byte & 0x7f)))
}
