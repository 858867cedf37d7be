//! The settings of any configuration file, for `check-config`.

use std::ffi::OsStr;

use copartition_analysis::{Error, FileSetting};
use copartition_login::text;

use super::syntax::Syntax;
use super::{embedded, kubernetes};

/// Reads a file, and returns its settings as [`settings_of`] does.
///
/// # Errors
///
/// As for `settings_of`, and a file that cannot be read or is above 4 MiB.
pub fn read_settings(path: &OsStr) -> Result<Vec<FileSetting>, Error> {
    settings_of(&path.to_string_lossy(), &text::read(path)?)
}

/// Returns each setting of the file `name` with its place. The file has properties, JSON, YAML, TOML,
/// INI or environment variables. A value that holds more settings is replaced by these.
///
/// ```
/// let yaml = b"producer:\n  partitioner:\n    ignore.keys: true\n";
/// let settings = copartition_input::settings_of("a.yml", yaml)?;
/// assert_eq!(settings[0].dotted_name(), "producer.partitioner.ignore.keys");
/// assert_eq!(settings[0].value_text(), Some("true"));
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
///
/// # Errors
///
/// Invalid syntax, with the line's number but not its text, and more than
/// [`MOST_SETTINGS`](copartition_analysis::limits::MOST_SETTINGS).
pub fn settings_of(name: &str, bytes: &[u8]) -> Result<Vec<FileSetting>, Error> {
    let text = text::decoded(bytes);
    let settings = Syntax::of(name, &text).parse(name, &text)?;
    let read = kubernetes::with_values(settings).and_then(embedded::expanded);
    read.map_err(|why| Error::of(name, why))
}
