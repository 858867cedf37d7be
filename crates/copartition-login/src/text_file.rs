//! Reads a small configuration file, and decodes it from UTF-8, UTF-16 or Latin-1.

use std::ffi::OsStr;
use std::fs::File;
use std::io::Read;

use copartition_message::Error;

/// The size limit of a configuration file or key store. It leaves room for embedded certificates.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// Reads a whole file.
///
/// # Errors
///
/// The file cannot be read, or is larger than [`MAX_FILE_BYTES`]. The error names the file.
pub fn read_bytes(path: &OsStr) -> Result<Vec<u8>, Error> {
    let file_name = path.to_string_lossy();
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(MAX_FILE_BYTES as u64 + 1).read_to_end(&mut bytes))
        .map_err(|error| Error::in_source(&file_name, error))?;

    if bytes.len() > MAX_FILE_BYTES {
        let message = format_args!("the file exceeds the size limit of {MAX_FILE_BYTES} bytes");
        return Err(Error::in_source(&file_name, message));
    }
    Ok(bytes)
}

/// Decodes UTF-16 or UTF-8, removes a byte order mark, and converts all line endings to `\n`.
///
/// UTF-16 is recognized by its byte order mark, or by a first character in ASCII. Bytes that are
/// not valid UTF-8 are decoded as Latin-1, the encoding in which Java reads properties files.
pub fn decode(bytes: &[u8]) -> String {
    let text = match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => decode_utf16(bytes, u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => decode_utf16(bytes, u16::from_be_bytes),
        _ => decode_utf8_or_latin1(bytes),
    };
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// Decodes UTF-16 in the byte order of `to_code_unit`.
fn decode_utf16(bytes: &[u8], to_code_unit: fn([u8; 2]) -> u16) -> String {
    let (byte_pairs, _odd_byte) = bytes.as_chunks();
    let code_units: Vec<u16> = byte_pairs.iter().copied().map(to_code_unit).collect();
    String::from_utf16_lossy(&code_units)
}

fn decode_utf8_or_latin1(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().copied().map(char::from));
    }
    text
}
