//! The settings of any configuration file, for `check-config`.

use std::ffi::OsStr;

use copartition_analysis::{Error, FileSetting};
use copartition_login::text_file;

use super::syntax::ConfigSyntax;
use super::{embedded, kubernetes};

/// Reads a file, and returns its settings as [`parse_settings`] does.
///
/// # Errors
///
/// As for `parse_settings`, and a file that cannot be read or is above 4 MiB.
pub fn read_settings(path: &OsStr) -> Result<Vec<FileSetting>, Error> {
    parse_settings(&path.to_string_lossy(), &text_file::read_bytes(path)?)
}

/// Returns each setting of the file `name` with its place. The file has properties, JSON, YAML, TOML,
/// INI or environment variables. A value that holds more settings is replaced by these.
///
/// ```
/// let yaml = b"producer:\n  partitioner:\n    ignore.keys: true\n";
/// let settings = copartition_input::parse_settings("a.yml", yaml)?;
/// assert_eq!(settings[0].dotted_name(), "producer.partitioner.ignore.keys");
/// assert_eq!(settings[0].value_text(), Some("true"));
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
///
/// # Errors
///
/// Invalid syntax, with the line's number but not its text, and more than
/// [`MAX_SETTINGS`](copartition_analysis::limits::MAX_SETTINGS).
pub fn parse_settings(name: &str, bytes: &[u8]) -> Result<Vec<FileSetting>, Error> {
    let text = text_file::decode(bytes);
    let settings = ConfigSyntax::detect(name, &text).parse(name, &text)?;
    let read = kubernetes::resolve_values(settings).and_then(embedded::expand_embedded_settings);
    read.map_err(|why| Error::in_source(name, why))
}
