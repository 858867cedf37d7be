//! The blocks that a [`Report`](super::Report) consists of. They hold plain, unescaped data, which
//! the `text` and `html` modules render.

use super::abridged::AbridgedPart;
use super::{Instruction, Severity};

/// Lines of a report, each a label and a text.
pub(crate) type Facts = Vec<(&'static str, String)>;

/// One element of a report's body.
#[derive(Clone, Debug)]
pub(crate) enum ReportBlock {
    Heading(String),
    /// A heading one level below [`Self::Heading`].
    Subheading(String),
    Paragraph(String),
    List(Vec<String>),
    /// Numbered steps.
    Instructions(Vec<Instruction>),
    /// Pairs of a label and a text, shown as two aligned columns.
    Facts(Vec<(String, String)>),
    /// The facts that state a topic's faults and their fix. Every form of a report shows them, and
    /// HTML puts them before all tables and charts.
    Summary(Facts),
    CheckItems(Vec<CheckItem>),
    BarChart(BarChart),
    StackedBarChart(StackedBarChart),
    Table(Table),
    Timeline(Timeline),
    /// How many records and keys go from each old partition to each new partition.
    Flows(Vec<PartitionFlow>),
    /// Commands or settings, ready to be pasted.
    Code(String),
    Abridged(AbridgedPart),
}

/// One line of a checklist: what was checked, whether it passed, and what was found.
#[derive(Clone, Debug)]
pub(crate) struct CheckItem {
    pub(crate) subject: String,
    pub(crate) severity: Severity,
    pub(crate) outcome: String,
    pub(crate) advice: Option<String>,
}

/// A horizontal bar chart. A terminal prints all bars in the given order. An HTML page shows only
/// the longest ones if there are more than [`MAX_SHOWN_PARTITIONS`](super::MAX_SHOWN_PARTITIONS).
#[derive(Clone, Debug)]
pub(crate) struct BarChart {
    /// What a bar stands for, such as `partition`.
    pub(crate) label_heading: &'static str,
    /// What is counted, such as `records`.
    pub(crate) value_heading: &'static str,
    /// What the notes are, such as `share`.
    pub(crate) note_heading: &'static str,
    pub(crate) bars: Vec<Bar>,
    /// The lowest and highest expected value, drawn as a band behind the bars.
    pub(crate) expected_range: Option<(f64, f64)>,
    /// The mean, drawn as a line.
    pub(crate) mean: Option<f64>,
    /// Whether the labels can be long, as keys are, and need a layout with more room for them.
    pub(crate) has_long_labels: bool,
}

/// One bar of a [`BarChart`].
#[derive(Clone, Debug)]
pub(crate) struct Bar {
    pub(crate) label: String,
    pub(crate) value: u64,
    pub(crate) note: String,
}

/// A chart with one full-width bar per row, divided in proportion to the row's values.
#[derive(Clone, Debug)]
pub(crate) struct StackedBarChart {
    /// The names of the segments. The last segment is the remainder, and is drawn in a neutral
    /// color.
    pub(crate) series: Vec<String>,
    /// Each row's label, and its value for each of the `series`.
    pub(crate) rows: Vec<(String, Vec<u64>)>,
}

/// When each producer wrote to a topic. An HTML page draws the lanes, with the evidence collapsed
/// below them. A terminal prints no lanes.
#[derive(Clone, Debug)]
pub(crate) struct Timeline {
    pub(crate) title: String,
    pub(crate) lanes: Vec<TimelineLane>,
    pub(crate) evidence: String,
    /// A command line that shows more detail.
    pub(crate) command: Option<String>,
}

/// One producer, with the timestamps of its first and last record in milliseconds since 1970.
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

impl Table {
    /// Returns a copy with only the columns whose index is selected.
    pub(super) fn select_columns(&self, is_selected: impl Fn(usize) -> bool) -> Self {
        let indexes = || (0..self.columns.len()).filter(|index| is_selected(*index));
        let mut rows = self.rows.clone();
        for row in &mut rows {
            if let TableRow::Cells(cells) = row {
                *cells = indexes().filter_map(|index| cells.get(index).cloned()).collect();
            }
        }
        let columns = indexes().filter_map(|index| self.columns.get(index).cloned()).collect();
        Self { columns, rows }
    }
}

/// A column's heading. The variant determines how its cells are laid out.
#[derive(Clone, Debug)]
pub(crate) enum TableColumn {
    /// Right-aligned numbers.
    Number(String),
    /// Left-aligned text. In the last column, a terminal wraps it.
    Text(String),
    /// The name of a topic. A terminal shortens it, so that the row stays one line. Names that
    /// would then look the same are printed in full, each on its own line.
    TopicName(String),
    /// Keys, which HTML shows in a monospace font and may break anywhere.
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

    pub(super) fn heading(&self) -> &str {
        match self {
            Self::Number(name) | Self::Text(name) | Self::TopicName(name) | Self::Key(name) => name,
        }
    }
}

/// One row of a [`Table`].
#[derive(Clone, Debug)]
pub(crate) enum TableRow {
    /// The key that the following rows are about.
    KeyHeading(String),
    Cells(Vec<String>),
    /// A command line about the previous row, ready to be pasted.
    Command(String),
}

/// The records and keys that go from partition `from` before a change to partition `to` after it.
#[derive(Clone, Debug)]
pub(crate) struct PartitionFlow {
    pub(crate) from: u32,
    pub(crate) to: u32,
    pub(crate) records: u64,
    pub(crate) keys: u64,
}
