//! Reports: what an analysis found, as one page that needs no network.
//!
//! A [`Report`] is a list of blocks. Each answer makes one, and this module prints it: as text in a
//! terminal, as a page, or in a notebook. Every text is escaped when it is written, since anybody
//! may have chosen the keys.

mod charts;
mod escape;
mod html;
mod instruction;
mod key_versions;
mod text;

pub(crate) use self::instruction::{Instruction, SuggestedCommand};
pub use self::text::TerminalOptions;
use crate::arguments::format_timestamp;
use crate::limits::MAX_COUNTED_PARTITIONS;
use crate::records::Coverage;
use crate::status::Status;
pub use copartition_message::{shell_quote, shell_quote_option, shell_quote_path};

/// The answer to one question about a topic, for a browser or a notebook.
///
/// Long lists are cut, with a line that gives the number of items left out, so that every page
/// stays small.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_analysis::records::RecordMetadata;
/// use copartition_analysis::{AnalysisResult, ObservedTopic, KeyDisplay, find_split_keys};
///
/// let mut observed = ObservedTopic::new(PartitionCount::try_from(6)?, usize::MAX);
/// for partition in [2, 0] {
///     observed.add_key(Some(b"<user-1>"), partition, 1, RecordMetadata::default());
/// }
/// let report = find_split_keys(&observed, &KeyDisplay::default()).to_report("orders", 10);
/// let page = report.with_command("copartition split-keys orders.ndjson -n 6").to_html_page();
/// assert!(page.starts_with("<!doctype html>"));
/// assert!(page.contains("1 of 1 key is on more than one partition"));
/// assert!(page.contains("&lt;user-1&gt;"));
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Debug)]
pub struct Report {
    /// The name of the topic or file. Empty if the verdict has it.
    name: String,
    title: String,
    verdict: String,
    mood: Severity,
    blocks: Vec<ReportBlock>,
    /// The first block that a terminal prints only with `--details`.
    details_from: Option<usize>,
    /// The next questions, each with its command.
    next: Vec<(String, String)>,
    /// The command-line arguments for the input.
    input: String,
    notes: Vec<String>,
    command: String,
}

impl Report {
    /// Returns the whole page, self-contained: no script, no font, no picture from elsewhere. It is
    /// readable on a phone, in the dark and on paper.
    pub fn to_html_page(&self) -> String {
        html::page(self)
    }

    /// Returns the report as text for a terminal: the verdict, what to do, and what to ask next.
    pub fn to_text(&self, screen: TerminalOptions) -> String {
        text::text(self, screen)
    }

    /// Returns whether the answer is good or bad.
    pub fn severity(&self) -> Severity {
        self.mood
    }

    /// Returns the answer in one sentence.
    pub fn headline(&self) -> &str {
        &self.verdict
    }

    /// Returns the report as a part of another page, such as a notebook's cell.
    pub fn to_html_fragment(&self) -> String {
        html::fragment(self)
    }

    /// Returns the answer as a part of a page that has the report's style sheet and its own title. What a
    /// terminal prints only with `--details` is folded, and the next commands are left out.
    pub fn to_folded_html(&self) -> String {
        html::folded(self)
    }

    /// Adds the command that makes the report again. It is shown as it is: secrets must be left
    /// out.
    pub fn with_command(mut self, command: impl Into<String>) -> Self {
        self.command = command.into();
        self
    }

    /// Adds a sentence about how or when the report was made.
    pub fn with_note(mut self, note: impl Into<String>) -> Self {
        self.notes.push(note.into());
        self
    }

    /// Says what was not read of the input. That becomes the headline, unless a fault stands.
    pub fn with_coverage(mut self, coverage: &Coverage) -> Self {
        let Some(gap) = coverage.describe_gap() else { return self };
        let (name, text) = if self.mood == Severity::Failure && coverage.can_prove_fault() {
            ("but", gap)
        } else {
            self.mood = Severity::Unknown;
            let read = std::mem::replace(&mut self.verdict, format!("cannot tell: {gap}"));
            if coverage.lost_keys.is_some() {
                // The keys that a dump has left intact are not typical, so their numbers would mislead.
                self.blocks.clear();
                self.details_from = None;
                return self.without_next_steps();
            }
            ("read", read.trim_start_matches("cannot tell: ").into())
        };
        self.blocks.insert(0, ReportBlock::Facts(vec![(name.into(), text)]));
        self.details_from = self.details_from.map(|from| from + 1);
        self
    }

    /// Adds the command-line arguments for the input, such as `-b localhost:9092 -t orders`, so
    /// that the suggested commands can be pasted.
    pub fn with_input(mut self, input: impl Into<String>) -> Self {
        self.input = input.into();
        self
    }

    /// Leaves out the next questions: their commands cannot read what a program has in memory.
    pub fn without_next_steps(mut self) -> Self {
        self.next.clear();
        self
    }

    pub(crate) fn new(title: String, verdict: String, mood: Severity) -> Self {
        Self {
            name: String::new(),
            title,
            verdict,
            mood,
            blocks: Vec::new(),
            details_from: None,
            next: Vec::new(),
            input: String::new(),
            notes: Vec::new(),
            command: String::new(),
        }
    }

    /// Adds the name of the topic or file.
    pub(crate) fn with_subject(mut self, name: &str) -> Self {
        self.name = name.into();
        self
    }

    /// A terminal prints the following blocks only with `--details`.
    pub(crate) fn start_details(&mut self) {
        self.details_from.get_or_insert(self.blocks.len());
    }

    /// Adds a next question, and the command that answers it.
    pub(crate) fn add_next_step(&mut self, what: impl Into<String>, command: impl Into<String>) {
        let next = (what.into(), command.into());
        if !self.next.contains(&next) {
            self.next.push(next);
        }
    }

    /// `OTHER` in a command stands for another topic, which is given like this one.
    fn command_line(&self, command: &str) -> String {
        let is_live = self.input.split(' ').any(|word| word == "-t" || word.starts_with("-t="));
        let command = &command.replace("OTHER", if is_live { "-t OTHER" } else { "OTHER" });
        let words = ["copartition", command, &self.input];
        words.into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
    }

    pub(crate) fn add_heading(&mut self, text: impl Into<String>) {
        self.blocks.push(ReportBlock::Heading(text.into()));
    }

    pub(crate) fn add_paragraph(&mut self, text: impl Into<String>) {
        self.blocks.push(ReportBlock::Paragraph(text.into()));
    }

    /// A list under a heading; nothing if there are no items.
    pub(crate) fn add_list(&mut self, heading: &str, items: Vec<String>) {
        if !items.is_empty() {
            self.add_heading(heading);
            self.blocks.push(ReportBlock::List(items));
        }
    }

    /// Names and values; nothing if there are none.
    pub(crate) fn add_facts(&mut self, facts: impl IntoIterator<Item = (&'static str, String)>) {
        let facts = facts.into_iter().map(|(name, value)| (name.into(), value));
        let facts: Vec<_> = facts.collect();
        if !facts.is_empty() {
            self.blocks.push(ReportBlock::Facts(facts));
        }
    }

    pub(crate) fn add_table(
        &mut self,
        columns: impl IntoIterator<Item = TableColumn>,
        rows: impl IntoIterator<Item = TableRow>,
    ) {
        let (columns, rows) = (columns.into_iter().collect(), rows.into_iter().collect());
        self.blocks.push(ReportBlock::Table(Table { columns, rows }));
    }

    /// Adds a line with the number of rows left out, if there are any. `what` is their name.
    pub(crate) fn add_omitted_count(&mut self, all: usize, most: usize, what: &str) {
        match all.checked_sub(most) {
            None | Some(0) => {}
            Some(1) => {
                let what = what.strip_suffix('s').unwrap_or(what);
                self.add_paragraph(format!("1 more {what} is left out here."));
            }
            Some(more) => self.add_paragraph(format!("{more} more {what} are left out here.")),
        }
    }

    pub(crate) fn add_block(&mut self, block: ReportBlock) {
        self.blocks.push(block);
    }
}

/// How an answer, or a part of it, looks: good or bad. The exit status is the answer's [`Status`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// All is well.
    Ok,
    /// Nothing failed, but something deserves attention.
    Notice,
    /// Something differs.
    Failure,
    /// The answer is not known.
    Unknown,
}

impl Severity {
    /// Returns how an answer with this status looks.
    pub(crate) const fn from_status(status: Status, is_notable: bool) -> Self {
        match status {
            Status::Failed => Self::Failure,
            Status::Unknown => Self::Unknown,
            Status::Passed if is_notable => Self::Notice,
            Status::Passed => Self::Ok,
        }
    }
}

/// A part of a report.
#[derive(Clone, Debug)]
pub(crate) enum ReportBlock {
    Heading(String),
    /// A heading inside a part.
    Subheading(String),
    Paragraph(String),
    List(Vec<String>),
    /// What to do, in this order.
    Instructions(Vec<Instruction>),
    /// Names and values.
    Facts(Vec<(String, String)>),
    CheckItems(Vec<CheckItem>),
    BarChart(BarChart),
    StackedBarChart(StackedBarChart),
    Table(Table),
    Timeline(Timeline),
    /// How much goes from where to where.
    Flows(Vec<PartitionFlow>),
    /// Commands or settings, ready to be pasted.
    Code(String),
}

/// What was checked, whether it passed, and what was found.
#[derive(Clone, Debug)]
pub(crate) struct CheckItem {
    pub(crate) subject: String,
    pub(crate) severity: Severity,
    pub(crate) outcome: String,
    pub(crate) advice: Option<String>,
}

/// A bar for each of several amounts, in the given order. A page shows the longest
/// [`MAX_SHOWN_PARTITIONS`]; a terminal prints them all.
#[derive(Clone, Debug)]
pub(crate) struct BarChart {
    /// What a bar stands for, such as `partition`.
    pub(crate) label_heading: &'static str,
    /// What is counted, such as `records`.
    pub(crate) value_heading: &'static str,
    /// What the notes are, such as `share`.
    pub(crate) note_heading: &'static str,
    pub(crate) bars: Vec<Bar>,
    /// The range in which amounts are expected, drawn behind the bars.
    pub(crate) expected_range: Option<(f64, f64)>,
    /// The mean, drawn as a line.
    pub(crate) mean: Option<f64>,
    /// Whether names are long, such as keys: they get a line of their own.
    pub(crate) has_long_labels: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Bar {
    pub(crate) label: String,
    pub(crate) value: u64,
    pub(crate) note: String,
}

/// A bar of parts for each of several labels.
#[derive(Clone, Debug)]
pub(crate) struct StackedBarChart {
    pub(crate) series: Vec<String>,
    /// A label and the amount of each part.
    pub(crate) rows: Vec<(String, Vec<u64>)>,
}

/// Who wrote a topic when. A page draws it, and folds the evidence below.
#[derive(Clone, Debug)]
pub(crate) struct Timeline {
    pub(crate) title: String,
    pub(crate) lanes: Vec<TimelineLane>,
    pub(crate) evidence: String,
    /// The command that tells more.
    pub(crate) command: Option<String>,
}

/// A writer, with the times of its first and its last record.
#[derive(Clone, Debug)]
pub(crate) struct TimelineLane {
    pub(crate) name: String,
    pub(crate) first: i64,
    pub(crate) last: i64,
}

/// A table whose columns are as wide as their content.
#[derive(Clone, Debug)]
pub(crate) struct Table {
    pub(crate) columns: Vec<TableColumn>,
    pub(crate) rows: Vec<TableRow>,
}

#[derive(Clone, Debug)]
pub(crate) enum TableColumn {
    /// Aligned to the right.
    Number(String),
    Text(String),
    /// The name of a topic. A terminal shortens it, so that each row stays one line.
    TopicName(String),
    /// Printed as code; may be broken anywhere.
    Key(String),
}

impl TableColumn {
    pub(crate) fn number(name: impl Into<String>) -> Self {
        Self::Number(name.into())
    }

    pub(crate) fn text(name: impl Into<String>) -> Self {
        Self::Text(name.into())
    }

    pub(crate) fn key() -> Self {
        Self::Key("key".into())
    }
}

#[derive(Clone, Debug)]
pub(crate) enum TableRow {
    /// The key that the following rows are about.
    KeyHeading(String),
    Cells(Vec<String>),
    /// A command about the row before, ready to be pasted.
    Command(String),
}

/// One line of a flow.
#[derive(Clone, Debug)]
pub(crate) struct PartitionFlow {
    pub(crate) from: u32,
    pub(crate) to: u32,
    pub(crate) records: u64,
    pub(crate) keys: u64,
}

/// Up to this many partitions each get a bar or a row; if there are more, the most important ones
/// do.
pub(crate) const MAX_SHOWN_PARTITIONS: usize = 64;
/// The most keys on a page: nobody reads more.
pub(crate) const MAX_SHOWN_KEYS: usize = 25;
/// A key may have a megabyte.
pub(crate) const MAX_SHOWN_CHARS: usize = 100;

/// The records of each of `n` partitions, in order.
pub(crate) fn add_partition_chart(report: &mut Report, records: &[u64], n: u64) {
    if n > MAX_COUNTED_PARTITIONS.into() {
        let most = MAX_COUNTED_PARTITIONS;
        return report.add_paragraph(format!("not counted for more than {most} partitions"));
    }
    let all: u64 = records.iter().fold(0, |all, records| all.saturating_add(*records));
    // The partitions after the last one with records are empty.
    let records = records.iter().copied().chain(std::iter::repeat(0));
    let bars = (0..n).zip(records).map(|(partition, records)| Bar {
        label: partition.to_string(),
        value: records,
        note: format_percent(records as f64 / all.max(1) as f64),
    });
    report.add_block(ReportBlock::BarChart(BarChart {
        label_heading: "partition",
        value_heading: "records",
        note_heading: "share",
        bars: bars.collect(),
        expected_range: None,
        mean: Some(all as f64 / n.max(1) as f64),
        has_long_labels: false,
    }));
}

/// Text of a bounded length.
pub(crate) fn truncate_for_display(text: String) -> String {
    truncate_chars(MAX_SHOWN_CHARS, text)
}

pub(crate) fn truncate_chars(most: usize, text: String) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => text.get(..end).unwrap_or_default().to_string() + "…",
        None => text,
    }
}

/// A list of partitions, cut if it is long.
pub(crate) fn format_partitions(partitions: &[u32]) -> String {
    const MOST: usize = 12;
    let first = partitions.iter().take(MOST).map(ToString::to_string);
    let more = partitions.len().saturating_sub(MOST);
    let more = (more > 0).then(|| format!("{more} more"));
    first.chain(more).collect::<Vec<_>>().join(", ")
}

pub(crate) fn format_percent(share: f64) -> String {
    match share {
        // Neither none nor all.
        0.0..0.0005 if share > 0.0 => "under 0.1%".into(),
        0.9995..1.0 => "over 99.9%".into(),
        _ => format!("{:.1}%", share * 100.0),
    }
}

/// A time that may be broken between date and hour.
pub(crate) fn format_time(milliseconds: Option<i64>) -> String {
    milliseconds.map_or_else(|| "-".into(), |time| format_timestamp(time).replacen('T', " ", 1))
}

/// A time without its seconds, for a narrow column.
pub(crate) fn format_time_to_minute(milliseconds: i64) -> String {
    let time = format_time(Some(milliseconds));
    time.rsplit_once(':').map_or(time.as_str(), |(minute, _)| minute).into()
}

/// A length of time in one unit, rounded: `7 hours`.
pub(crate) fn format_duration(milliseconds: i64) -> String {
    let units = [("days", 86_400_000), ("hours", 3_600_000), ("min", 60_000), ("s", 1000)];
    let (name, unit) =
        units.into_iter().find(|(_, unit)| milliseconds >= 2 * unit).unwrap_or(("ms", 1));
    format!("{} {name}", milliseconds.saturating_add(unit / 2) / unit)
}

pub(crate) fn format_optional_number(number: Option<i64>) -> String {
    number.map_or_else(|| "-".into(), |number| number.to_string())
}

/// `1 key` or `3 keys`.
pub(crate) fn format_key_count(keys: usize) -> String {
    format!("{keys} {}", if keys == 1 { "key" } else { "keys" })
}
