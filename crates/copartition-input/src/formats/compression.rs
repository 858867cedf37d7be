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

    pub(super) fn from_magic_bytes(start: &[u8]) -> Option<Self> {
        match start {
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
/// Several members or frames in a row are one input. An incomplete one is an error, so that counts
/// are never too small.
pub(super) fn decompress(compression: Option<Compression>, input: Box<dyn Read>) -> Box<dyn Read> {
    match compression {
        Some(Compression::Gzip) => Box::new(Whole { input: MultiGzDecoder::new(input) }),
        Some(Compression::Zstd) => Box::new(Whole { input: ZstdFrames::new(input) }),
        None => input,
    }
}

/// Returns the name without the extension of a compression.
pub(crate) fn strip_compression_extension(name: &str) -> &str {
    match (Compression::from_file_name(name), name.rfind('.')) {
        (Some(_), Some(dot)) => name.get(..dot).unwrap_or(name),
        _ => name,
    }
}

/// The frames of a `.zst` file, one after the other: the decoder itself stops after the first.
struct ZstdFrames {
    input: BufReader<Box<dyn Read>>,
    decoder: FrameDecoder,
}

impl ZstdFrames {
    /// The most memory that a frame may need: the default of the `zstd` program.
    const LARGEST_WINDOW: u64 = 1 << 27;

    fn new(input: Box<dyn Read>) -> Self {
        let mut decoder = FrameDecoder::new();
        decoder.set_max_window_size(Self::LARGEST_WINDOW);
        Self { input: BufReader::new(input), decoder }
    }

    /// Compares the checksum of a frame that was read to its end, if it has one.
    fn check(&self) -> io::Result<()> {
        match self.decoder.get_checksum_from_data() {
            Some(written) if Some(written) != self.decoder.get_calculated_checksum() => {
                Err(io::Error::new(ErrorKind::InvalidData, "zstd: the checksum does not match"))
            }
            _ => Ok(()),
        }
    }

    /// Starts the next frame, or skips one without data.
    fn next_frame(&mut self) -> io::Result<()> {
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
            started => started.map_err(|why| of_zstd(&why)),
        }
    }
}

impl Read for ZstdFrames {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.decoder.can_collect() == 0 {
            if !self.decoder.is_finished() {
                let one = BlockDecodingStrategy::UptoBlocks(1);
                self.decoder.decode_blocks(&mut self.input, one).map_err(|why| of_zstd(&why))?;
                continue;
            }
            self.check()?;
            if self.input.fill_buf()?.is_empty() {
                return Ok(0);
            }
            self.next_frame()?;
        }
        self.decoder.read(buffer)
    }
}

/// The read error inside a zstd error, if there is one.
fn of_zstd(why: &FrameDecoderError) -> io::Error {
    let mut cause = why.source();
    while let Some(error) = cause {
        if let Some(error) = error.downcast_ref::<io::Error>() {
            return io::Error::new(error.kind(), error.to_string());
        }
        cause = error.source();
    }
    io::Error::new(ErrorKind::InvalidData, format!("zstd: {why}"))
}

/// Returns this crate's error for compressed data that ends too early.
struct Whole<R> {
    input: R,
}

impl<R: Read> Read for Whole<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.input.read(buffer).map_err(|why| match why.kind() {
            io::ErrorKind::UnexpectedEof => {
                let why = "compressed data is incomplete";
                io::Error::new(io::ErrorKind::UnexpectedEof, why)
            }
            _ => why,
        })
    }
}
