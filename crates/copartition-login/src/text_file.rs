//! The text of a configuration file, whichever editor saved it.

use std::ffi::OsStr;
use std::fs::File;
use std::io::Read;

use copartition_message::Error;

/// The most bytes of a file, whose values may be certificates.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// Returns the bytes of a file of at most [`MAX_FILE_BYTES`].
pub fn read_bytes(path: &OsStr) -> Result<Vec<u8>, Error> {
    let (name, mut bytes) = (path.to_string_lossy(), Vec::new());
    let read = File::open(path)
        .and_then(|file| file.take(MAX_FILE_BYTES as u64 + 1).read_to_end(&mut bytes));
    if read.map_err(|why| Error::in_source(&name, why))? > MAX_FILE_BYTES {
        let why = format_args!("file must have at most {MAX_FILE_BYTES} bytes, got more");
        return Err(Error::in_source(&name, why));
    }
    Ok(bytes)
}

/// Decodes UTF-16 or UTF-8, and ends each line with `\n`. Bytes that are neither are Latin-1, in which
/// Java reads its properties.
pub fn decode(bytes: &[u8]) -> String {
    let utf16 = |unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes.as_chunks().0.iter().copied().map(unit).collect();
        String::from_utf16_lossy(&units)
    };
    let text = match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => utf16(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => utf16(u16::from_be_bytes),
        _ => bytes
            .utf8_chunks()
            .flat_map(|it| it.valid().chars().chain(it.invalid().iter().copied().map(char::from)))
            .collect(),
    };
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}
