//! Formats the names of input files for reports.

use std::ffi::OsString;
use std::path::Path;

use copartition_analysis::escape_invisible;

/// The number of files that a report names. Any further files are only counted.
const MAX_LISTED_FILES: usize = 3;

/// Lists files for a report, such as `a.csv and b.csv` or `a.csv, b.csv, c.csv and 2 more`.
pub(crate) fn describe_files(files: &[OsString]) -> String {
    let mut names: Vec<_> = files.iter().take(MAX_LISTED_FILES).map(display_file_name).collect();
    if files.len() > MAX_LISTED_FILES {
        names.push(format!("{} more", files.len() - MAX_LISTED_FILES));
    }
    match names.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}

/// Returns a file's name without its directory and with invisible characters escaped, or `stdin`
/// for `-`.
pub(super) fn display_file_name(path: &OsString) -> String {
    let name = Path::new(path).file_name().unwrap_or(path);
    if name == "-" {
        return "stdin".into();
    }
    escape_invisible(&name.to_string_lossy()).into_owned()
}
