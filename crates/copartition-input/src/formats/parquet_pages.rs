//! Rejects Parquet pages that claim more values than they can hold.
//!
//! The Parquet crate (60.3) allocates memory for the claimed number before it reads a value, and a
//! failed allocation aborts the process.

use parquet::basic::Encoding;
use parquet::column::page::{Page, PageMetadata, PageReader};
use parquet::errors::{ParquetError, Result};

use super::parquet_inflation::InflationCheck;
use super::parquet_page_size::take_varint;

/// The most value lengths that a delta-encoded page may claim. Equal lengths take almost no bytes,
/// so a page's size does not limit their number. Writers put up to about a million values into a
/// page.
const MAX_LENGTHS_PER_PAGE: u64 = 1 << 24;

/// Wraps the page reader of a column with one value per row, and checks each page.
pub(super) struct CheckedPageReader {
    pub(super) pages: Box<dyn PageReader>,
    pub(super) inflation: Option<InflationCheck>,
    /// The column's highest definition level.
    pub(super) max_definition_level: i16,
}

impl CheckedPageReader {
    /// Returns `None` for a page that must not be decoded.
    fn check(&self, page: &Page) -> Option<()> {
        let (bytes, count) = (&**page.buffer(), page.num_values() as usize);
        // `DELTA_BYTE_ARRAY` has two lists: the lengths of the shared prefixes and of the suffixes.
        let lists_of_lengths = match page.encoding() {
            _ if page.is_dictionary_page() => return (count <= bytes.len() + 1).then_some(()),
            Encoding::DELTA_LENGTH_BYTE_ARRAY => 1,
            Encoding::DELTA_BYTE_ARRAY => 2,
            _ => return Some(()),
        };

        // The values follow the repetition and definition levels.
        let level_bytes = match page {
            Page::DataPageV2 { def_levels_byte_len, rep_levels_byte_len, .. } => {
                def_levels_byte_len.checked_add(*rep_levels_byte_len)? as usize
            }
            _ if self.max_definition_level == 0 => 0,
            // RLE levels start with their length in four bytes. The other encoding is bit-packed.
            Page::DataPage { def_level_encoding: Encoding::RLE, .. } => {
                u32::from_le_bytes(*bytes.first_chunk()?).checked_add(4)? as usize
            }
            _ => count.checked_mul(self.max_definition_level.ilog2() as usize + 1)?.div_ceil(8),
        };

        let mut values = bytes.get(level_bytes..)?;
        (0..lists_of_lengths).try_for_each(|_| skip_lengths(&mut values))
    }
}

/// Skips a list in the encoding `DELTA_BINARY_PACKED`; `None` if it is too long or malformed.
fn skip_lengths(bytes: &mut &[u8]) -> Option<()> {
    let (per_block, miniblocks) = (take_varint(bytes)?, take_varint(bytes)?);
    let count = take_varint(bytes).filter(|count| *count <= MAX_LENGTHS_PER_PAGE)?;
    let _first_value = take_varint(bytes)?;
    let per_miniblock = per_block.checked_div(miniblocks).filter(|values| *values > 0)?;

    // Each block has a minimum delta, the bit width of each miniblock, and then the miniblocks.
    let mut remaining = count.saturating_sub(1);
    while remaining > 0 {
        let _min_delta = take_varint(bytes)?;
        for bits in bytes.split_off(..usize::try_from(miniblocks).ok()?)? {
            if remaining > 0 {
                let size = per_miniblock.checked_mul((*bits).into())? / 8;
                bytes.split_off(..usize::try_from(size).ok()?)?;
                remaining = remaining.saturating_sub(per_miniblock);
            }
        }
    }
    Some(())
}

impl PageReader for CheckedPageReader {
    fn get_next_page(&mut self) -> Result<Option<Page>> {
        if let Some(inflation) = &mut self.inflation {
            inflation.check_next_page()?;
        }
        match self.pages.get_next_page()? {
            Some(page) if self.check(&page).is_none() => {
                Err(ParquetError::General("a page claims too many values".into()))
            }
            page => Ok(page),
        }
    }

    fn peek_next_page(&mut self) -> Result<Option<PageMetadata>> {
        self.pages.peek_next_page()
    }

    fn skip_next_page(&mut self) -> Result<()> {
        if let Some(inflation) = &mut self.inflation {
            inflation.compressed_pages.skip_next_page()?;
        }
        self.pages.skip_next_page()
    }
}

impl Iterator for CheckedPageReader {
    type Item = Result<Page>;

    fn next(&mut self) -> Option<Self::Item> {
        self.get_next_page().transpose()
    }
}
