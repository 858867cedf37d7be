//! A report as HTML: a whole page, a fragment with its style, or one whose details are folded.

use super::escape::escaped;
use super::{CheckItem, Report, ReportBlock, Severity, Table, TableColumn, TableRow, charts};

const STYLE: &str = include_str!("style.css");

/// Even if a text were not escaped, nothing would be loaded and no script would run.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'";

pub(super) fn page(report: &Report) -> String {
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n\
         <meta name=\"generator\" content=\"copartition {}\">\n<title>{}</title>\n\
         <style>\n{STYLE}</style>\n</head>\n<body class=\"copartition-page\">\n<main>\n\
         {}</main>\n</body>\n</html>\n",
        env!("CARGO_PKG_VERSION"),
        escaped(&report.title),
        body(report),
    )
}

pub(super) fn fragment(report: &Report) -> String {
    format!("<style>\n{STYLE}</style>\n{}", body(report))
}

pub(super) fn folded(report: &Report) -> String {
    let (first, details) =
        report.blocks.split_at(report.details_from.unwrap_or(report.blocks.len()));
    let mut folded = format!("<div class=\"copartition\">\n{}", verdict(report));
    folded.extend(first.iter().map(|block| block_html(block, &report.input)));
    if !details.is_empty() {
        folded += "<details>\n<summary>Details</summary>\n";
        folded.extend(details.iter().map(|block| block_html(block, &report.input)));
        folded += "</details>\n";
    }
    folded + "</div>\n"
}

fn verdict(report: &Report) -> String {
    let (class, verdict) = (class(report.mood), escaped(&report.verdict));
    format!("<p class=\"verdict {class}\">{verdict}</p>\n")
}

fn body(report: &Report) -> String {
    let title = escaped(&report.title);
    let mut body = format!("<div class=\"copartition\">\n<h1>{title}</h1>\n{}", verdict(report));
    body.extend(report.blocks.iter().map(|block| block_html(block, &report.input)));
    if !report.next.is_empty() {
        body += "<h2>Next</h2>\n";
        for (what, command) in &report.next {
            body += &format!("<p>{}</p>\n{}", escaped(what), code(&report.command_line(command)));
        }
    }
    if !report.command.is_empty() {
        body += "<h2>To make this report again</h2>\n";
        body += &code(&report.command);
    }
    body += "<footer>";
    for note in &report.notes {
        body += &format!("<p>{}</p>", escaped(note));
    }
    body + &format!("<p>copartition {}</p></footer>\n</div>\n", env!("CARGO_PKG_VERSION"))
}

fn class(mood: Severity) -> &'static str {
    match mood {
        Severity::Ok => "fine",
        Severity::Notice | Severity::Failure => "differs",
        Severity::Unknown => "unsure",
    }
}

fn block_html(block: &ReportBlock, input: &str) -> String {
    match block {
        ReportBlock::Heading(text) => format!("<h2>{}</h2>\n", escaped(text)),
        ReportBlock::Subheading(text) => format!("<h3>{}</h3>\n", escaped(text)),
        ReportBlock::Paragraph(text) => format!("<p>{}</p>\n", escaped(text)),
        ReportBlock::List(items) => {
            let items = items.iter().map(|item| format!("<li>{}</li>\n", escaped(item)));
            format!("<ul>\n{}</ul>\n", items.collect::<String>())
        }
        ReportBlock::Instructions(steps) => {
            let items = steps.iter().map(|step| {
                let lines = step
                    .setting_lines
                    .iter()
                    .cloned()
                    .chain(step.command.iter().map(|it| it.to_command_line(input)));
                let lines = lines.reduce(|one, other| format!("{one}\n{other}"));
                let lines = lines.as_deref().map(code).unwrap_or_default();
                format!("<li>{}{lines}</li>\n", escaped(&step.text))
            });
            format!("<ol>\n{}</ol>\n", items.collect::<String>())
        }
        ReportBlock::Facts(facts) => {
            let facts = facts.iter().map(|(name, value)| {
                format!("<dt>{}</dt><dd>{}</dd>\n", escaped(name), escaped(value))
            });
            format!("<dl>\n{}</dl>\n", facts.collect::<String>())
        }
        ReportBlock::CheckItems(findings) => {
            let items: String = findings.iter().map(finding).collect();
            format!("<ul class=\"findings\">\n{items}</ul>\n")
        }
        ReportBlock::BarChart(bars) => charts::bars(bars),
        ReportBlock::StackedBarChart(stacks) => charts::stacks(stacks),
        ReportBlock::Table(table) => table_html(table),
        ReportBlock::Timeline(timeline) => format!(
            "<h3>{}</h3>\n{}<details>\n<summary>Evidence</summary>\n<p>{}</p>\n{}</details>\n",
            escaped(&timeline.title),
            charts::lanes(&timeline.lanes),
            escaped(&timeline.evidence),
            timeline.command.as_deref().map(code).unwrap_or_default(),
        ),
        ReportBlock::Flows(flows) => charts::flows(flows),
        ReportBlock::Code(text) => code(text),
    }
}

fn code(text: &str) -> String {
    // `escaped` would turn a line break into a visible sign, which cannot be pasted.
    let lines: Vec<_> = text.split_terminator('\n').map(escaped).collect();
    format!("<pre tabindex=\"0\">{}</pre>\n", lines.join("\n"))
}

fn finding(finding: &CheckItem) -> String {
    // Not everybody can see the colors.
    let sign = match finding.severity {
        Severity::Ok => "✓",
        Severity::Notice | Severity::Failure => "!",
        Severity::Unknown => "?",
    };
    let advice = finding.advice.as_deref();
    let advice =
        advice.map(|advice| format!("<br><span class=\"advice\">{}</span>", escaped(advice)));
    format!(
        "<li class=\"{}\"><span class=\"sign\">{sign}</span><div><b>{}</b> {}{}</div></li>\n",
        class(finding.severity),
        escaped(&finding.subject),
        escaped(&finding.outcome),
        advice.unwrap_or_default(),
    )
}

fn table_html(table: &Table) -> String {
    let mut text = String::from("<div class=\"wide\" tabindex=\"0\"><table>\n<thead><tr>");
    for column in &table.columns {
        let class = if matches!(column, TableColumn::Number(_)) { " class=\"number\"" } else { "" };
        text += &format!("<th scope=\"col\"{class}>{}</th>", escaped(column.name()));
    }
    text += "</tr></thead>\n<tbody>\n";
    let columns = table.columns.len();
    for row in &table.rows {
        text += "<tr>";
        match row {
            TableRow::KeyHeading(key) => {
                text += &format!(
                    "<th scope=\"rowgroup\" class=\"key of\" colspan=\"{columns}\">key {}</th>",
                    escaped(key)
                );
            }
            TableRow::Command(command) => {
                text +=
                    &format!("<td class=\"key\" colspan=\"{columns}\">{}</td>", escaped(command));
            }
            TableRow::Cells(cells) => {
                for (cell, column) in cells.iter().zip(&table.columns) {
                    let class = match column {
                        TableColumn::Number(_) => " class=\"number\"",
                        TableColumn::Text(_) if is_time(cell) => " class=\"time\"",
                        TableColumn::Text(_) => "",
                        TableColumn::TopicName(_) => " class=\"topic\"",
                        TableColumn::Key(_) => " class=\"key\"",
                    };
                    text += &format!("<td{class}>{}</td>", escaped(cell));
                }
            }
        }
        text += "</tr>\n";
    }
    text + "</tbody>\n</table></div>\n"
}

/// Whether a cell is a time, with a word or two at most. A browser would break its date after a hyphen.
fn is_time(cell: &str) -> bool {
    let is_date = |word: &str| {
        word.bytes().map(|byte| if byte.is_ascii_digit() { b'0' } else { byte }).eq(*b"0000-00-00")
    };
    let words = || cell.split(' ');
    (2..=4).contains(&words().count()) && words().any(is_date)
}
