//! Formats the results of a benchmark run as Markdown tables, with a row for each performance
//! target and a column for each input size.

use indexmap::{IndexMap, IndexSet};

use crate::run::{Host, NotMeasured, Row, Run};

/// Returns a section of tables for each measured environment. Workloads that have the same input
/// sizes share a table. A call that was not measured gets one note instead of empty rows.
pub fn format_tables(run: &Run) -> String {
    let mut text = String::new();
    for Host { host, bars, .. } in &run.hosts {
        text += &format!("\n### {host}\n");
        let mut tables: IndexMap<Vec<&String>, Vec<&Row>> = IndexMap::new();
        let mut notes = IndexSet::new();
        for row in bars {
            if row.ratios.is_empty() {
                notes.insert(format!("\n`{}` was {}.\n", row.call, row.verdict));
                continue;
            }
            let same_workload = bars.iter().filter(|other| other.keys == row.keys);
            let sizes: IndexSet<_> = same_workload.flat_map(|other| other.ratios.keys()).collect();
            tables.entry(sizes.into_iter().collect()).or_default().push(row);
        }
        text.extend(tables.iter().map(|(sizes, rows)| format_table(sizes, rows)));
        text.extend(notes);
    }
    for NotMeasured { host, why: reason, .. } in &run.not_measured {
        text += &format!("\n### {host}\n\nnot measured: {reason}\n");
    }
    text
}

/// Formats one table. A cell is empty if its row has no ratio for that size.
fn format_table(sizes: &[&String], rows: &[&Row]) -> String {
    let mut text = "\n| keys | call | against | bar |".to_owned();
    text.extend(sizes.iter().map(|size| format!(" {size} |")));
    text += " verdict |\n|---|---|---|---|";
    text += &"---:|".repeat(sizes.len());
    text += "---|\n";
    for Row { keys, call, against, bar, ratios, verdict } in rows {
        text += &format!("| {keys} | {call} | {against} | {bar} |");
        let cells = sizes.iter().map(|size| ratios.get(*size).map_or(" |".into(), format_cell));
        text.extend(cells);
        text += &format!(" {verdict} |\n");
    }
    text
}

/// Formats a median and its percentile range as a table cell, such as ` 0.82 (0.75-0.86) |`. Larger
/// ratios get fewer decimal places.
fn format_cell([median, p10, p90]: &[f64; 3]) -> String {
    let digits = match median {
        ..3.0 => 2,
        ..30.0 => 1,
        _ => 0,
    };
    format!(" {median:.digits$} ({p10:.digits$}-{p90:.digits$}) |")
}
