//! A report in a terminal: aligned columns of text, no wider than the terminal if possible.
//!
//! It uses no library for tables: the code is short, and the docs and tests depend on its exact layout.

use std::fmt::Write;

use unicode_width::UnicodeWidthStr;

use super::{
    BarChart, CheckItem, PartitionFlow, Report, ReportBlock, Severity, StackedBarChart, Table,
    TableColumn, TableRow, format_percent,
};
use crate::invisible::escape_invisible;

/// What a report is printed on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TerminalOptions {
    /// How many columns it has.
    pub width: usize,
    /// Whether it shows bold text.
    pub has_color: bool,
    /// Whether the details are printed too. A page always has them.
    pub show_details: bool,
}

/// Wider bars would not show more.
const WIDEST_BAR: usize = 60;
/// Text in shorter lines is hard to read.
const LEAST_TEXT: usize = 20;
/// Between two columns.
const GAP: usize = 2;

pub(super) fn text(report: &Report, screen: TerminalOptions) -> String {
    let mut text = Text { out: String::new(), screen };
    text.bold(&match report.name.is_empty() {
        true => report.verdict.clone(),
        false => format!("{}: {}", report.name, report.verdict),
    });
    let shown = match report.details_from {
        Some(from) if !screen.show_details => from,
        _ => report.blocks.len(),
    };
    let mut is_behind_heading = false;
    for block in report.blocks.iter().take(shown) {
        // No empty line between a heading and its text.
        let is_heading = matches!(block, ReportBlock::Heading(_) | ReportBlock::Subheading(_));
        if !std::mem::replace(&mut is_behind_heading, is_heading) {
            text.out.push('\n');
        }
        text.block(block, &report.input);
    }
    if !report.next.is_empty() {
        text.out.push('\n');
        text.next(report);
    }
    text.out
}

struct Text {
    out: String,
    screen: TerminalOptions,
}

impl Text {
    fn block(&mut self, block: &ReportBlock, input: &str) {
        match block {
            ReportBlock::Heading(text) | ReportBlock::Subheading(text) => self.bold(text),
            ReportBlock::Paragraph(text) => self.wrapped("", text),
            ReportBlock::List(items) => items.iter().for_each(|item| self.wrapped("- ", item)),
            ReportBlock::Instructions(steps) => {
                for (step, number) in steps.iter().zip(1..) {
                    self.wrapped(&format!("{number}. "), &step.text);
                    step.setting_lines.iter().for_each(|line| self.wrapped("     ", line));
                    // A wrapped command could not be pasted.
                    step.command
                        .iter()
                        .for_each(|it| self.line(&format!("     {}", it.to_command_line(input))));
                }
            }
            ReportBlock::Facts(facts) => self.facts(facts),
            ReportBlock::CheckItems(findings) => self.findings(findings),
            ReportBlock::BarChart(bars) => self.bars(bars),
            ReportBlock::StackedBarChart(stacks) => self.stacks(stacks),
            ReportBlock::Table(table) => self.table(table),
            ReportBlock::Timeline(timeline) => {
                self.bold(&timeline.title);
                self.wrapped("", &timeline.evidence);
                timeline.command.iter().for_each(|command| self.line(&format!("  {command}")));
            }
            ReportBlock::Flows(flows) => self.flows(flows),
            ReportBlock::Code(text) => {
                text.lines().for_each(|line| self.line(&format!("  {line}")))
            }
        }
    }

    fn line(&mut self, line: &str) {
        self.out.push_str(&escape_invisible(line.trim_end()));
        self.out.push('\n');
    }

    fn bold(&mut self, text: &str) {
        let start = self.out.len();
        self.wrapped("", text);
        if self.screen.has_color {
            let lines = self.out.split_off(start);
            for line in lines.lines() {
                // Writing to a String cannot fail.
                let _ = writeln!(self.out, "\x1b[1m{line}\x1b[0m");
            }
        }
    }

    /// Text after a label, wrapped between words. The following lines are indented by the label's
    /// width.
    fn wrapped(&mut self, label: &str, text: &str) {
        let indent = columns(label);
        let mut line = String::from(label);
        for (at, word) in escape_invisible(text).split(' ').enumerate() {
            let width = columns(&line);
            if width > indent && width + 1 + columns(word) > self.screen.width {
                self.line(&line);
                line = " ".repeat(indent);
            } else if at > 0 {
                line.push(' ');
            }
            line.push_str(word);
        }
        self.line(&line);
    }

    fn facts(&mut self, facts: &[(String, String)]) {
        let width = facts.iter().map(|(name, _)| columns(name)).max().unwrap_or(0);
        for (name, value) in facts {
            self.wrapped(&format!("{}{}", left(name, width), " ".repeat(GAP)), value);
        }
    }

    /// Checks that passed are only printed with `--details`.
    fn findings(&mut self, findings: &[CheckItem]) {
        let is_shown =
            |it: &&CheckItem| it.severity == Severity::Failure || self.screen.show_details;
        let facts = findings.iter().filter(is_shown).map(|finding| {
            let advice = finding.advice.iter().map(|advice| format!("; {advice}"));
            (finding.subject.clone(), finding.outcome.clone() + &advice.collect::<String>())
        });
        let facts: Vec<_> = facts.collect();
        self.facts(&facts);
    }

    fn bars(&mut self, bars: &BarChart) {
        let amounts = || bars.bars.iter().map(|bar| bar.value);
        let most = amounts().max().unwrap_or(0);
        let widest = |head: &str, cells: &mut dyn Iterator<Item = usize>| {
            cells.max().unwrap_or(0).max(columns(head))
        };
        let names =
            widest(bars.label_heading, &mut bars.bars.iter().map(|bar| columns(&bar.label)));
        let unit =
            widest(bars.value_heading, &mut amounts().map(|amount| amount.to_string().len()));
        let note = widest(bars.note_heading, &mut bars.bars.iter().map(|bar| columns(&bar.note)));
        if bars.has_long_labels {
            // A long name comes last, in place of the bar.
            let head = format!(
                "{}  {}  {}",
                right(bars.value_heading, unit),
                right(bars.note_heading, note),
                bars.label_heading
            );
            self.bold(&head);
            for bar in &bars.bars {
                let amount = right(&bar.value.to_string(), unit);
                let label = format!("{amount}  {}  ", right(&bar.note, note));
                self.cut(&label, &bar.label);
            }
            return;
        }
        let head =
            [(bars.label_heading, names), (bars.value_heading, unit), (bars.note_heading, note)];
        self.bold(&head.map(|(head, width)| right(head, width)).join("  "));
        let room = self.screen.width.saturating_sub(names + unit + note + 3 * GAP).min(WIDEST_BAR);
        for bar in &bars.bars {
            let amount = right(&bar.value.to_string(), unit);
            let drawn = drawn(bar.value, most, room);
            let (name, note) = (right(&bar.label, names), right(&bar.note, note));
            self.line(&format!("{name}  {amount}  {note}  {drawn}"));
        }
    }

    /// The next questions, with commands to paste.
    fn next(&mut self, report: &Report) {
        for (i, (what, command)) in report.next.iter().enumerate() {
            self.wrapped(if i == 0 { "next  " } else { "      " }, what);
            // Always in one line: a wrapped command could not be pasted.
            self.line(&format!("      {}", report.command_line(command)));
        }
    }

    /// Shares in columns, since a terminal has too few colors for bars with parts.
    fn stacks(&mut self, stacks: &StackedBarChart) {
        let mut columns = vec![TableColumn::number("records")];
        columns.extend(stacks.series.iter().map(TableColumn::number));
        columns.push(TableColumn::text("of"));
        let rows = stacks.rows.iter().map(|(label, amounts)| {
            let all: u64 = amounts.iter().sum();
            let share = |amount: &u64| format_percent(*amount as f64 / all.max(1) as f64);
            let cells = std::iter::once(all.to_string()).chain(amounts.iter().map(share));
            TableRow::Cells(cells.chain([label.clone()]).collect())
        });
        self.table(&Table { columns, rows: rows.collect() });
    }

    fn table(&mut self, table: &Table) {
        let heads = table.columns.iter().map(TableColumn::name);
        let mut widths: Vec<usize> = heads.map(columns).collect();
        let cell_rows = table.rows.iter().filter_map(|row| match row {
            TableRow::Cells(cells) => Some(cells.as_slice()),
            _ => None,
        });
        for cells in cell_rows.clone() {
            for (width, cell) in widths.iter_mut().zip(cells) {
                *width = (*width).max(columns(&escape_invisible(cell)));
            }
        }
        // If the table is too wide for the screen, a first column of topic names gets narrower.
        let excess = (widths.iter().sum::<usize>() + GAP * widths.len())
            .saturating_sub(self.screen.width + GAP);
        if let (Some(TableColumn::TopicName(_)), Some(width)) =
            (table.columns.first(), widths.first_mut())
        {
            *width = width.saturating_sub(excess).max(LEAST_TEXT).min(*width);
        }
        let aligned = |cells: &mut dyn Iterator<Item = String>| {
            let cells = cells.zip(&table.columns).zip(&widths);
            let cells = cells.map(|((cell, column), width)| match column {
                TableColumn::Number(_) => right(&cell, *width),
                TableColumn::TopicName(_) => left(&without_middle(&cell, *width), *width),
                TableColumn::Text(_) | TableColumn::Key(_) => left(&cell, *width),
            });
            cells.collect::<Vec<_>>().join("  ")
        };
        // Two names that would be shortened to the same text get lines of their own.
        let short_name = |cells: &[String]| {
            let is_name = matches!(table.columns.first(), Some(TableColumn::TopicName(_)));
            let (name, width) = cells.first().zip(widths.first()).filter(|_| is_name)?;
            (columns(name) > *width).then(|| without_middle(name, *width))
        };
        let short_names: Vec<String> = cell_rows.filter_map(short_name).collect();
        let is_ambiguous = |cells: &[String]| {
            short_name(cells)
                .is_some_and(|own| short_names.iter().filter(|it| **it == own).count() > 1)
        };
        let head = aligned(&mut table.columns.iter().map(|column| column.name().to_owned()));
        self.bold(head.trim_end());
        for row in &table.rows {
            match row {
                // Without the label, a numeric key would look like a value of the first column.
                TableRow::KeyHeading(key) => self.cut("key ", key),
                // Always in one line: a wrapped command could not be pasted.
                TableRow::Command(command) => self.line(&format!("  {command}")),
                TableRow::Cells(cells) if is_ambiguous(cells) => {
                    cells.iter().take(1).for_each(|name| self.line(name));
                    let others = cells.iter().skip(1).cloned();
                    self.cut("", &aligned(&mut std::iter::once(String::new()).chain(others)));
                }
                TableRow::Cells(cells) => {
                    let line =
                        aligned(&mut cells.iter().map(|cell| escape_invisible(cell).into_owned()));
                    let is_whole = cells.len() == table.columns.len();
                    let before =
                        widths.iter().rev().skip(1).map(|width| width + GAP).sum::<usize>();
                    let has_room = before + LEAST_TEXT <= self.screen.width;
                    let is_too_wide = columns(line.trim_end()) > self.screen.width;
                    match (table.columns.last(), cells.split_last()) {
                        (Some(TableColumn::Text(_)), Some((last, before)))
                            if is_whole && is_too_wide =>
                        {
                            let before = aligned(
                                &mut before.iter().map(|cell| escape_invisible(cell).into_owned()),
                            );
                            if has_room {
                                // A sentence continues below its first line.
                                self.wrapped(&(before + "  "), last);
                            } else {
                                // Long names leave no room beside them, so the sentence is below.
                                self.cut("", &before);
                                self.wrapped("  ", last);
                            }
                        }
                        _ => self.cut("", &line),
                    }
                }
            }
        }
    }

    /// A table of the keys that go from each partition to each other one; if it is too wide, a line
    /// for each pair.
    fn flows(&mut self, flows: &[PartitionFlow]) {
        const HEAD: &str = "keys from → to";
        let from = flows.iter().map(|flow| flow.from + 1).max().unwrap_or(0);
        let to = flows.iter().map(|flow| flow.to + 1).max().unwrap_or(0);
        let most = flows.iter().map(|flow| flow.keys).max().unwrap_or(0).max(to.into());
        let width = GAP + most.to_string().len();
        if columns(HEAD) + to as usize * width <= self.screen.width {
            let cell = |from, to| {
                let flow = flows.iter().find(|flow| (flow.from, flow.to) == (from, to));
                flow.map_or(".".into(), |flow| flow.keys.to_string())
            };
            let row = |from: u32| {
                let cells = (0..to).map(|to| cell(from, to));
                TableRow::Cells(std::iter::once(from.to_string()).chain(cells).collect())
            };
            let heads = std::iter::once(HEAD.into()).chain((0..to).map(|to| to.to_string()));
            let columns = heads.map(TableColumn::Number).collect();
            return self.table(&Table { columns, rows: (0..from).map(row).collect() });
        }
        let row = |flow: &PartitionFlow| {
            let cells = [flow.from.into(), flow.to.into(), flow.keys, flow.records];
            TableRow::Cells(cells.iter().map(u64::to_string).collect())
        };
        let columns = ["from", "to", "keys", "records"].map(TableColumn::number).into();
        self.table(&Table { columns, rows: flows.iter().map(row).collect() });
    }

    /// A line whose last part may be cut at the edge of the screen.
    fn cut(&mut self, label: &str, text: &str) {
        let room = self.screen.width.saturating_sub(columns(label)).max(12);
        let text = escape_invisible(text).into_owned();
        let text = match columns(text.trim_end()) > room {
            true => text.chars().take(room - 1).collect::<String>() + "…",
            false => text,
        };
        self.line(&format!("{label}{text}"));
    }
}

impl TableColumn {
    pub(super) fn name(&self) -> &str {
        match self {
            Self::Number(name) | Self::Text(name) | Self::TopicName(name) | Self::Key(name) => name,
        }
    }
}

/// How many columns of a terminal text takes: a character of Chinese or Japanese takes two.
fn columns(text: &str) -> usize {
    UnicodeWidthStr::width(text)
}

/// Shortens a name in its middle, since related names often differ only at one end.
fn without_middle(name: &str, width: usize) -> String {
    let length = name.chars().count();
    if length <= width {
        return name.into();
    }
    let (start, end) = (width.saturating_sub(1) / 2, width / 2);
    name.chars().take(start).chain(['…']).chain(name.chars().skip(length - end)).collect()
}

fn left(text: &str, width: usize) -> String {
    text.to_owned() + &" ".repeat(width.saturating_sub(columns(text)))
}

fn right(text: &str, width: usize) -> String {
    " ".repeat(width.saturating_sub(columns(text))) + text
}

/// A bar of up to `width` columns, in eighths.
fn drawn(amount: u64, most: u64, width: usize) -> String {
    const EIGHTHS: [&str; 8] = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"];
    let eighths = amount as f64 / most.max(1) as f64 * (width * 8) as f64;
    let eighths = eighths.round() as usize;
    "█".repeat(eighths / 8) + EIGHTHS.get(eighths % 8).copied().unwrap_or_default()
}
