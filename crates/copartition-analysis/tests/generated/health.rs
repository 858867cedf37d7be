//! The table of findings in `docs/health.md`.

use copartition_analysis::{CheckCommand, FindingKind};

use super::page::table;

pub(crate) fn findings() -> String {
    let rows = FindingKind::ALL.iter().map(|&(kind, meaning)| {
        let name = serde_json::to_value(kind).unwrap();
        let in_scan = kind.to_scan_finding();
        let scan = match in_scan.state().name() {
            state if state == in_scan.label() => state.into(),
            state => format!("{state}: {}", in_scan.label()),
        };
        let [identify, split_keys, verify, compare] = [
            CheckCommand::Identify,
            CheckCommand::SplitKeys,
            CheckCommand::Verify,
            CheckCommand::Compare,
        ]
        .map(|command| match kind.status(command).exit_code() {
            0 => String::new(),
            exit => exit.to_string(),
        });
        let name = format!("`{}`", name.as_str().unwrap());
        [name, meaning.trim().into(), scan, identify, split_keys, verify, compare]
    });
    table("| finding | means | `scan` | `identify` | `split-keys` | `verify` | `compare` |", rows)
}
