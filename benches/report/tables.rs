//! A run as Markdown: a table with a row per bar and a column per size.

use indexmap::{IndexMap, IndexSet};

use crate::run::{Host, NotMeasured, Row, Run};

/// Returns the tables of each host. Keys that have the same sizes share a table.
pub fn format_tables(run: &Run) -> String {
    let mut text = String::new();
    for Host { host, bars, .. } in &run.hosts {
        text += &format!("\n### {host}\n");
        let mut tables: IndexMap<Vec<&String>, Vec<&Row>> = IndexMap::new();
        for row in bars {
            let rows = bars.iter().filter(|of| of.keys == row.keys);
            let sizes: IndexSet<_> = rows.flat_map(|row| row.ratios.keys()).collect();
            tables.entry(sizes.into_iter().collect()).or_default().push(row);
        }
        text.extend(tables.iter().map(|(sizes, rows)| format_table(sizes, rows)));
    }
    for NotMeasured { host, why, .. } in &run.not_measured {
        text += &format!("\n### {host}\n\nnot measured: {why}\n");
    }
    text
}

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

/// ` 0.82 (0.75-0.86) |`, with fewer digits for what is many times faster.
fn format_cell([median, p10, p90]: &[f64; 3]) -> String {
    let digits = match median {
        ..3.0 => 2,
        ..30.0 => 1,
        _ => 0,
    };
    format!(" {median:.digits$} ({p10:.digits$}-{p90:.digits$}) |")
}
