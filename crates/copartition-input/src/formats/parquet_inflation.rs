//! Rejects a Parquet page that inflates beyond the size in its header.
//!
//! The Parquet crate (60.3) inflates gzip, Brotli and LZ4's frame format to their end, and compares
//! the size only afterwards. So such a page is first inflated here, without storing the result.

use std::io::{self, Read};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use flate2::bufread::MultiGzDecoder;
use lz4_flex::frame::FrameDecoder;
use parquet::basic::Compression;
use parquet::column::page::{Page, PageReader};
use parquet::errors::{ParquetError, Result};
use parquet::file::metadata::ColumnChunkMetaData;
use parquet::file::reader::SerializedPageReader;

use super::parquet_page_size::PageFile;

/// The first seven bits of a Brotli stream with a window of up to 1 GiB, which the decoder fills
/// before it returns anything. The standard format, which Parquet uses, does not allow them.
const BROTLI_LARGE_WINDOW: u8 = 0x11;

const BROTLI_BUFFER_BYTES: usize = 32 << 10;

/// Reads the compressed pages of a column chunk, one step before the Parquet crate does.
pub(super) struct InflationCheck {
    compression: Compression,
    file: Arc<PageFile>,
    pub(super) compressed_pages: SerializedPageReader<PageFile>,
}

impl InflationCheck {
    /// Returns `None` if the crate itself stops at a page's size with the chunk's codec.
    pub(super) fn new(
        file: &Arc<PageFile>,
        chunk: &ColumnChunkMetaData,
        rows: usize,
    ) -> Result<Option<Self>> {
        let compression = chunk.compression();
        if !matches!(compression, Compression::GZIP(_) | Compression::BROTLI(_) | Compression::LZ4)
        {
            return Ok(None);
        }
        let raw =
            chunk.clone().into_builder().set_compression(Compression::UNCOMPRESSED).build()?;
        let compressed_pages = SerializedPageReader::new(Arc::clone(file), &raw, rows, None)?;
        Ok(Some(Self { compression, file: Arc::clone(file), compressed_pages }))
    }

    /// Fails if the next page inflates too far. The crate reports any other damage.
    pub(super) fn check_next_page(&mut self) -> Result<()> {
        let Some(page) = self.compressed_pages.get_next_page()? else { return Ok(()) };
        let level_bytes = match page {
            Page::DataPageV2 { is_compressed: false, .. } => return Ok(()),
            Page::DataPageV2 { def_levels_byte_len, rep_levels_byte_len, .. } => {
                def_levels_byte_len.saturating_add(rep_levels_byte_len) as usize
            }
            _ => 0,
        };

        let bytes = page.buffer().get(level_bytes..).unwrap_or_default();
        let decoder: Box<dyn Read> = match self.compression {
            Compression::GZIP(_) => Box::new(MultiGzDecoder::new(bytes)),
            Compression::LZ4 => Box::new(FrameDecoder::new(bytes)),
            _ if bytes.first().is_some_and(|byte| byte & 0x7f == BROTLI_LARGE_WINDOW) => {
                return Err(ParquetError::General(
                    "a page is not in Brotli's standard format".into(),
                ));
            }
            _ => Box::new(brotli::Decompressor::new(bytes, BROTLI_BUFFER_BYTES)),
        };

        let size = self.file.page_size.load(Ordering::Relaxed);
        if io::copy(&mut decoder.take(size + 1), &mut io::sink()).is_ok_and(|read| read > size) {
            return Err(ParquetError::General(format!(
                "a page inflates to more than the {size} bytes that its header declares, so the \
                 file is damaged: copy or write it again"
            )));
        }
        Ok(())
    }
}
