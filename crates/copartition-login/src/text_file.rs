//! Reads a small file, such as a configuration, a schema or a certificate, and decodes its text.

use std::ffi::OsStr;
use std::fs::File;
use std::io::Read;

use copartition_message::Error;

/// The size limit of a configuration file or key store. It leaves room for embedded certificates.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// What a comment line starts with, in any syntax of configuration files.
const COMMENT_STARTS: [&str; 4] = ["#", "!", ";", "//"];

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

/// Decodes UTF-8, or UTF-16 with a byte order mark, and converts all line endings to `\n`. Invalid
/// bytes become U+FFFD.
pub fn decode(bytes: &[u8]) -> String {
    let (text, _encoding, _has_errors) = encoding_rs::UTF_8.decode(bytes);
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Decodes a file like [`decode`], and checks that it is text.
///
/// # Errors
///
/// The text has a NUL, as UTF-32 and UTF-16 without a byte order mark have.
pub fn decode_file(file_name: &str, bytes: &[u8]) -> Result<String, Error> {
    let text = decode(bytes);
    if text.contains('\0') {
        let message = "the file has NUL bytes, as in UTF-16 without a byte order mark or in \
            UTF-32: save it as UTF-8";
        return Err(Error::in_source(file_name, message));
    }
    Ok(text)
}

/// Checks that only comment lines have lost characters in [`decode`].
///
/// # Errors
///
/// Another line has invalid bytes. The error has its number but not its text, which may be a
/// password.
pub fn require_decoded_lines(file_name: &str, bytes: &[u8]) -> Result<(), Error> {
    let (_text, _encoding, has_errors) = encoding_rs::UTF_8.decode(bytes);
    if !has_errors {
        return Ok(());
    }
    for (number, line) in (1..).zip(decode(bytes).lines()) {
        let is_comment = COMMENT_STARTS.iter().any(|start| line.trim_start().starts_with(start));
        if !is_comment && line.contains(char::REPLACEMENT_CHARACTER) {
            let message = "the line is not UTF-8 text: save the file as UTF-8";
            return Err(Error::at_line(file_name, number, message));
        }
    }
    Ok(())
}

/// Decodes a file whose comments are whole lines, such as Java's properties or JSON.
///
/// # Errors
///
/// Fails in the cases of [`decode_file`] and [`require_decoded_lines`].
pub fn decode_strictly(file_name: &str, bytes: &[u8]) -> Result<String, Error> {
    let text = decode_file(file_name, bytes)?;
    require_decoded_lines(file_name, bytes)?;
    Ok(text)
}
