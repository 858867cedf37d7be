//! Generates the table of findings in `docs/health.md`.

use copartition_analysis::{CheckCommand, FindingKind};

use super::page::table;

/// The findings that `scan` does not look for.
const NOT_SCANNED: [FindingKind; 3] =
    [FindingKind::WrongPartition, FindingKind::NotCopartitioned, FindingKind::NotChecked];

/// Returns a Markdown table with a row for each finding: its meaning, how `scan` labels it, and the
/// exit code that it causes in each other command. An exit code of 0 is left blank.
pub(crate) fn findings_table() -> String {
    let rows = FindingKind::ALL.iter().map(|&(kind, meaning)| {
        let name = serde_json::to_value(kind).unwrap();
        let scan_finding = kind.to_scan_finding();
        let scan = match scan_finding.state().name() {
            _ if NOT_SCANNED.contains(&kind) => "does not check".into(),
            state if state == scan_finding.label() => state.into(),
            state => format!("{state}: {}", scan_finding.label()),
        };
        let [identify, split_keys, verify, compare] = [
            CheckCommand::Identify,
            CheckCommand::SplitKeys,
            CheckCommand::Verify,
            CheckCommand::Compare,
        ]
        .map(|command| match kind.status(command).exit_code() {
            0 => String::new(),
            exit_code => exit_code.to_string(),
        });
        let name = format!("`{}`", name.as_str().unwrap());
        [name, meaning.trim().into(), scan, identify, split_keys, verify, compare]
    });
    table("| finding | means | `scan` | `identify` | `split-keys` | `verify` | `compare` |", rows)
}
