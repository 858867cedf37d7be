//! The names of files in answers.

use std::ffi::OsString;
use std::path::Path;

use copartition_analysis::escape_invisible;

/// The name of several files in a page.
pub(crate) fn describe_files(files: &[OsString]) -> String {
    const MOST: usize = 3;
    let more = files.len().saturating_sub(MOST);
    let names = files.iter().take(MOST).map(display_file_name);
    let names = names.chain((more > 0).then(|| format!("{more} more"))).collect::<Vec<_>>();
    match names.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}

/// A file by its own name.
pub(super) fn display_file_name(path: &OsString) -> String {
    match Path::new(path).file_name().unwrap_or(path) {
        name if name == "-" => "stdin".into(),
        name => escape_invisible(&name.to_string_lossy()).into_owned(),
    }
}
