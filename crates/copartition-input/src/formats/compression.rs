//! Recognizes gzip and zstd input, and decompresses it while it is read.

use std::error::Error as _;
use std::io::{self, BufRead, BufReader, ErrorKind, Read};
use std::path::Path;

use flate2::read::MultiGzDecoder;
use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder};

/// How an input is compressed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Compression {
    Gzip,
    Zstd,
}

impl Compression {
    pub(super) fn from_file_name(name: &str) -> Option<Self> {
        let extension = Path::new(name).extension()?.to_str()?;
        match extension.to_ascii_lowercase().as_str() {
            "gz" => Some(Self::Gzip),
            "zst" => Some(Self::Zstd),
            _ => None,
        }
    }

    pub(super) fn from_magic_bytes(head: &[u8]) -> Option<Self> {
        match head {
            [0x1f, 0x8b, 0x08, ..] => Some(Self::Gzip),
            [0x28, 0xb5, 0x2f, 0xfd, ..] => Some(Self::Zstd),
            _ => None,
        }
    }

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Gzip => "gzip",
            Self::Zstd => "zstd",
        }
    }
}

/// Decompresses an input, if it is compressed.
///
/// Concatenated gzip members or zstd frames are read as one input. Truncated data is an error, so
/// that record counts are never silently too small.
pub(super) fn decompress(compression: Option<Compression>, input: Box<dyn Read>) -> Box<dyn Read> {
    match compression {
        Some(Compression::Gzip) => {
            Box::new(TruncationReporter { input: MultiGzDecoder::new(input) })
        }
        Some(Compression::Zstd) => Box::new(TruncationReporter { input: ZstdFrames::new(input) }),
        None => input,
    }
}

/// Returns a file name without its `.gz` or `.zst` extension.
pub(crate) fn strip_compression_extension(name: &str) -> &str {
    match (Compression::from_file_name(name), name.rfind('.')) {
        (Some(_), Some(dot)) => name.get(..dot).unwrap_or(name),
        _ => name,
    }
}

/// Reads all frames of a `.zst` file in sequence. The decoder itself stops after the first.
struct ZstdFrames {
    input: BufReader<Box<dyn Read>>,
    decoder: FrameDecoder,
}

impl ZstdFrames {
    /// The most memory that a frame may need: the default of the `zstd` program.
    const MAX_WINDOW_BYTES: u64 = 1 << 27;

    fn new(input: Box<dyn Read>) -> Self {
        let mut decoder = FrameDecoder::new();
        decoder.set_max_window_size(Self::MAX_WINDOW_BYTES);
        Self { input: BufReader::new(input), decoder }
    }

    /// Compares the checksum of a frame that was read to its end, if it has one.
    fn verify_checksum(&self) -> io::Result<()> {
        match self.decoder.get_checksum_from_data() {
            Some(stored) if Some(stored) != self.decoder.get_calculated_checksum() => {
                Err(io::Error::new(ErrorKind::InvalidData, "zstd: the checksum does not match"))
            }
            _ => Ok(()),
        }
    }

    /// Starts the next frame, or skips one without data.
    fn start_next_frame(&mut self) -> io::Result<()> {
        match self.decoder.reset(&mut self.input) {
            Err(FrameDecoderError::ReadFrameHeaderError(ReadFrameHeaderError::SkipFrame {
                length,
                ..
            })) => {
                let length = u64::from(length);
                match io::copy(&mut self.input.by_ref().take(length), &mut io::sink())? {
                    skipped if skipped == length => Ok(()),
                    _ => Err(ErrorKind::UnexpectedEof.into()),
                }
            }
            result => result.map_err(|error| to_io_error(&error)),
        }
    }
}

impl Read for ZstdFrames {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.decoder.can_collect() == 0 {
            if !self.decoder.is_finished() {
                let one_block = BlockDecodingStrategy::UptoBlocks(1);
                self.decoder
                    .decode_blocks(&mut self.input, one_block)
                    .map_err(|error| to_io_error(&error))?;
                continue;
            }
            self.verify_checksum()?;
            if self.input.fill_buf()?.is_empty() {
                return Ok(0);
            }
            self.start_next_frame()?;
        }
        self.decoder.read(buffer)
    }
}

/// Converts a zstd error to an I/O error, preferring the read error that caused it.
fn to_io_error(error: &FrameDecoderError) -> io::Error {
    let mut cause = error.source();
    while let Some(error) = cause {
        if let Some(error) = error.downcast_ref::<io::Error>() {
            return io::Error::new(error.kind(), error.to_string());
        }
        cause = error.source();
    }
    io::Error::new(ErrorKind::InvalidData, format!("zstd: {error}"))
}

/// Wraps a decoder, and replaces its error for truncated data with a clear message.
struct TruncationReporter<R> {
    input: R,
}

impl<R: Read> Read for TruncationReporter<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.input.read(buffer).map_err(|error| match error.kind() {
            io::ErrorKind::UnexpectedEof => {
                io::Error::new(io::ErrorKind::UnexpectedEof, "the compressed data is truncated")
            }
            _ => error,
        })
    }
}
