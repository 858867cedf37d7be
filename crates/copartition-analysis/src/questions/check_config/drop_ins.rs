//! Recognizes the code that installs one of copartition's own partitioners (a **drop-in**) in a
//! client.
//!
//! The `settings` command prints that code, and users paste its lines back into `check-config`. For
//! example, `partitioner=copartition.kafka_python.partitioner("java")` is a drop-in for
//! kafka-python, but not for aiokafka.

use copartition::{PARTITIONER_ROWS, Partitioner, drop_in, drop_in_snippets};

use super::setting::Setting;

/// Returns the partitioner that `setting` installs in `client` as a drop-in, if it does so.
pub(super) fn find_installed(client: &str, setting: &Setting<'_>) -> Option<&'static Partitioner> {
    // The first check is cheap, and avoids generating the code for most partitioners.
    PARTITIONER_ROWS.iter().find(|partitioner| {
        setting.code_contains(partitioner.name()) && installs(client, setting, partitioner)
    })
}

/// Returns whether `setting` is any form of the code that installs `partitioner` in `client`.
fn installs(client: &str, setting: &Setting<'_>, partitioner: &'static Partitioner) -> bool {
    let matches = |code: &str| matches_code(setting, code, partitioner);
    drop_in(client, partitioner).is_some_and(|line| matches(&line))
        || drop_in_snippets(client, partitioner).iter().any(|snippet| matches(&snippet.code))
}

/// Returns whether `setting` installs a drop-in, or is another line (such as an import) of a
/// drop-in. `has_drop_in` says whether any of the producer's settings installs one.
pub(super) fn is_drop_in_line(
    client: &str,
    setting: &Setting<'_>,
    has_drop_in: impl FnOnce() -> bool,
) -> bool {
    // The lines that do not name the partitioner are the same for all partitioners, so the snippets
    // of any one partitioner contain them.
    let Some(any_partitioner) = Partitioner::find(Partitioner::DEFAULT_NAME) else { return false };
    if find_installed(client, setting).is_some() {
        return true;
    }

    let is_snippet_line = drop_in_snippets(client, any_partitioner)
        .iter()
        .flat_map(|snippet| snippet.imports.lines().chain(snippet.code.lines()))
        .any(|line| setting.is_written_as(line));
    is_snippet_line && has_drop_in()
}

/// Returns whether `setting` is all of `code`, or the line of it that names `partitioner` in
/// quotes. If that line is an assignment, its right-hand side also matches.
fn matches_code(setting: &Setting<'_>, code: &str, partitioner: &Partitioner) -> bool {
    let matches_line = |line: &str| {
        let names_partitioner = line.split(['"', '\'']).any(|text| text == partitioner.name());
        let call = line.split_once(" = ").map_or(line, |(_, call)| call);
        names_partitioner && (setting.is_written_as(line) || setting.is_written_as(call))
    };
    setting.is_written_as(code) || code.lines().any(matches_line)
}
