//! Renders a [`Report`] as HTML: as a complete page, as a fragment with its style sheet, or with
//! its details collapsed.
//!
//! All text goes through [`escape_html`]. The class names are those of `style.css`.

use super::escape::escape_html;
use super::{
    CheckItem, Instruction, Report, ReportBlock, SettingLine, Severity, Table, TableColumn,
    TableRow, charts, flow_chart,
};

const STYLE: &str = include_str!("style.css");

/// A second line of defense: even if some text were not escaped, the browser would load nothing and
/// run no script.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'";

/// Renders a complete HTML document.
pub(super) fn render_page(report: &Report) -> String {
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{CONTENT_SECURITY_POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n\
         <meta name=\"generator\" content=\"copartition {}\">\n<title>{}</title>\n\
         <style>\n{STYLE}</style>\n</head>\n<body class=\"copartition-page\">\n<main>\n\
         {}</main>\n</body>\n</html>\n",
        env!("CARGO_PKG_VERSION"),
        escape_html(&report.title),
        render_body(report),
    )
}

/// Renders the style sheet and the report, for embedding in another page.
pub(super) fn render_fragment(report: &Report) -> String {
    format!("<style>\n{STYLE}</style>\n{}", render_body(report))
}

/// Renders only the headline and the blocks, with the details inside a `<details>` element.
pub(super) fn render_folded(report: &Report) -> String {
    let (summary, details) =
        report.blocks.split_at(report.details_start.unwrap_or(report.blocks.len()));
    let mut folded = format!("<div class=\"copartition\">\n{}", render_headline(report));
    folded += &render_blocks(summary, &report.input);
    if !details.is_empty() {
        folded += "<details>\n<summary>Details</summary>\n";
        folded += &render_blocks(details, &report.input);
        folded += "</details>\n";
    }
    folded + "</div>\n"
}

fn render_headline(report: &Report) -> String {
    let (class, headline) = (severity_class(report.severity), escape_html(&report.headline));
    format!("<p class=\"verdict {class}\">{headline}</p>\n")
}

/// Renders the title, headline, blocks, suggested commands and footer.
fn render_body(report: &Report) -> String {
    let title = escape_html(&report.title);
    let mut body =
        format!("<div class=\"copartition\">\n<h1>{title}</h1>\n{}", render_headline(report));
    body += &render_blocks(&report.blocks, &report.input);
    if !report.next_steps.is_empty() {
        body += "<h2>Next</h2>\n";
        for step in &report.next_steps {
            body += &format!(
                "<p>{}</p>\n{}",
                escape_html(&step.description),
                render_code(&report.command_line(step))
            );
        }
    }
    if !report.command.is_empty() {
        body += "<h2>To reproduce this report</h2>\n";
        body += &render_code(&report.command);
    }
    body += "<footer>";
    for note in &report.notes {
        body += &format!("<p>{}</p>", escape_html(note));
    }
    body + &format!("<p>copartition {}</p></footer>\n</div>\n", env!("CARGO_PKG_VERSION"))
}

/// Returns the CSS class that gives a severity its color.
fn severity_class(severity: Severity) -> &'static str {
    match severity {
        Severity::Ok => "fine",
        Severity::Notice | Severity::Failure => "differs",
        Severity::Unknown => "unsure",
    }
}

/// Renders blocks with the summary first. Only the facts directly below the headline stay above it,
/// because they can limit the result.
fn render_blocks(blocks: &[ReportBlock], input: &str) -> String {
    let leading_facts = blocks.iter().take_while(|block| matches!(block, ReportBlock::Facts(_)));
    let (facts, rest) = blocks.split_at(leading_facts.count());
    let (summary, details): (Vec<_>, Vec<_>) =
        rest.iter().partition(|block| matches!(block, ReportBlock::Summary(_)));
    facts.iter().chain(summary).chain(details).map(|block| render_block(block, input)).collect()
}

/// Renders one block. `input` has the CLI arguments that complete suggested commands.
fn render_block(block: &ReportBlock, input: &str) -> String {
    match block {
        ReportBlock::Heading(text) => format!("<h2>{}</h2>\n", escape_html(text)),
        ReportBlock::Subheading(text) => format!("<h3>{}</h3>\n", escape_html(text)),
        ReportBlock::Paragraph(text) => format!("<p>{}</p>\n", escape_html(text)),
        ReportBlock::List(items) => {
            let items = items.iter().map(|item| format!("<li>{}</li>\n", escape_html(item)));
            format!("<ul>\n{}</ul>\n", items.collect::<String>())
        }
        ReportBlock::Instructions(steps) => {
            let items = steps.iter().map(|step| render_instruction(step, input));
            format!("<ol>\n{}</ol>\n", items.collect::<String>())
        }
        ReportBlock::Facts(facts) => render_facts(facts),
        ReportBlock::Summary(facts) => render_summary(facts),
        ReportBlock::CheckItems(checks) => {
            let items: String = checks.iter().map(render_check_item).collect();
            format!("<ul class=\"findings\">\n{items}</ul>\n")
        }
        ReportBlock::BarChart(bars) => charts::render_bar_chart(bars),
        ReportBlock::StackedBarChart(stacks) => charts::render_stacked_bar_chart(stacks),
        ReportBlock::Table(table) => render_table(table),
        ReportBlock::Timeline(timeline) => format!(
            "<h3>{}</h3>\n{}<details>\n<summary>Evidence</summary>\n<p>{}</p>\n{}</details>\n",
            escape_html(&timeline.title),
            charts::render_timeline(&timeline.lanes),
            escape_html(&timeline.evidence),
            timeline.command.as_deref().map(render_code).unwrap_or_default(),
        ),
        ReportBlock::Flows(flows) => flow_chart::render_flows(flows),
        ReportBlock::Code(text) => render_code(text),
        ReportBlock::Abridged(part) => {
            part.full.iter().map(|block| render_block(block, input)).collect()
        }
    }
}

fn render_facts(facts: &[(impl AsRef<str>, String)]) -> String {
    let facts = facts.iter().map(|(label, text)| {
        format!("<dt>{}</dt><dd>{}</dd>\n", escape_html(label.as_ref()), escape_html(text))
    });
    format!("<dl>\n{}</dl>\n", facts.collect::<String>())
}

/// Renders the summary of a repair. Its indented lines are code, as in the text report.
fn render_summary(facts: &[(impl AsRef<str>, String)]) -> String {
    let as_code = |text: &'_ str| text.strip_prefix("  ").map(|line| format!("{line}\n"));
    let are_code = |texts: [&str; 2]| texts.iter().all(|text| as_code(text).is_some());
    let groups = facts.chunk_by(|(_, one), (_, other)| are_code([one, other]));
    let rows = groups.filter_map(|group| {
        let (label, text) = group.first()?;
        let code: Option<String> = group.iter().map(|(_, text)| as_code(text)).collect();
        let content = code.map_or_else(|| escape_html(text).to_string(), |code| render_code(&code));
        Some(format!("<dt>{}</dt><dd>{content}</dd>\n", escape_html(label.as_ref())))
    });
    format!("<dl>\n{}</dl>\n", rows.collect::<String>())
}

/// Renders a numbered step. Each setting and the command have a code block of their own, which can
/// be pasted as it is.
fn render_instruction(step: &Instruction, input: &str) -> String {
    let mut item = format!("<li>{}", escape_html(&step.text));
    for line in &step.setting_lines {
        item += &match line {
            SettingLine::Setting { code, clients } => {
                format!("<p>In {}:</p>\n{}", escape_html(clients), render_code(code))
            }
            SettingLine::Remark(text) => format!("<p>{}</p>\n", escape_html(text)),
        };
    }
    if let Some(command) = &step.command {
        item += &render_code(&command.to_command_line(input));
    }
    item + "</li>\n"
}

fn render_code(text: &str) -> String {
    // Escape each line separately: `escape_html` would turn a line feed into a visible symbol.
    let lines: Vec<_> = text.split_terminator('\n').map(render_code_line).collect();
    format!("<pre tabindex=\"0\">{}</pre>\n", lines.join("\n"))
}

/// Marks each option, such as `--topic`, so that a browser does not wrap the line at its hyphens.
fn render_code_line(line: &str) -> String {
    let words = line.split(' ').map(|word| {
        let text = escape_html(word);
        if word.starts_with('-') { format!("<span class=\"option\">{text}</span>") } else { text }
    });
    words.collect::<Vec<_>>().join(" ")
}

fn render_check_item(check: &CheckItem) -> String {
    // The symbol repeats what the color says, for readers who cannot tell the colors apart.
    let sign = match check.severity {
        Severity::Ok => "✓",
        Severity::Notice | Severity::Failure => "!",
        Severity::Unknown => "?",
    };
    let advice = check.advice.as_deref();
    let advice =
        advice.map(|advice| format!("<br><span class=\"advice\">{}</span>", escape_html(advice)));
    format!(
        "<li class=\"{}\"><span class=\"sign\">{sign}</span><div><b>{}</b> {}{}</div></li>\n",
        severity_class(check.severity),
        escape_html(&check.subject),
        escape_html(&check.outcome),
        advice.unwrap_or_default(),
    )
}

fn render_table(table: &Table) -> String {
    let mut text = String::from("<div class=\"wide\" tabindex=\"0\"><table>\n<thead><tr>");
    for column in &table.columns {
        let class = if matches!(column, TableColumn::Number(_)) { " class=\"number\"" } else { "" };
        text += &format!("<th scope=\"col\"{class}>{}</th>", escape_html(column.heading()));
    }
    text += "</tr></thead>\n<tbody>\n";
    let column_count = table.columns.len();
    for row in &table.rows {
        text += "<tr>";
        match row {
            TableRow::KeyHeading(key) => {
                text += &format!(
                    "<th scope=\"rowgroup\" class=\"key of\" colspan=\"{column_count}\">key \
                     {}</th>",
                    escape_html(key)
                );
            }
            TableRow::Command(command) => {
                text += &format!(
                    "<td class=\"key\" colspan=\"{column_count}\">{}</td>",
                    escape_html(command)
                );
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
                    text += &format!("<td{class}>{}</td>", escape_html(cell));
                }
            }
        }
        text += "</tr>\n";
    }
    text + "</tbody>\n</table></div>\n"
}

/// Returns whether a cell is a time, so that a browser can be kept from breaking its date at a
/// hyphen. Such a cell has two to four words, one of which is a date: `since 2026-11-30 02:10` is a
/// time, and a longer sentence with a date is not.
fn is_time(cell: &str) -> bool {
    let is_date = |word: &str| {
        word.bytes().map(|byte| if byte.is_ascii_digit() { b'0' } else { byte }).eq(*b"0000-00-00")
    };
    let words = || cell.split(' ');
    (2..=4).contains(&words().count()) && words().any(is_date)
}
