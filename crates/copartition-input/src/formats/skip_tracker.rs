//! Counts what is skipped, and refuses to skip what looks like records.
//!
//! Every reader skips text through here. So a part of a joined file in another format cannot pass as
//! a title, a comment or the rest of a value, whichever format the first part has.

use std::mem;

use memchr::memmem;

use copartition::PartitionCount;
use copartition_analysis::records::{SkippedKind, SkippedLines};
use copartition_analysis::{Error, Secret};

use super::parser::{LineError, excerpt, inconsistent_records_message};
use super::row::{KEY_SLOT, parse_digits};
use super::{console_consumer, field_names};

/// What was skipped of an input.
pub(super) struct SkipTracker {
    skipped: Vec<SkippedLines>,
    /// A number below this may be a partition.
    partitions: u64,
    run: Run,
    lower_case: Vec<u8>,
}

/// The signs of records in skipped lines that follow each other.
#[derive(Default)]
struct Run {
    next_line: u64,
    /// The first line with a sign, and its start.
    first: Option<(u64, Vec<u8>)>,
    names_key: bool,
    names_partition: bool,
    /// How many lines were like the rows of one table. A header counts twice.
    rows: u8,
    last_row: Option<TableRow>,
}

/// A line with fields.
struct TableRow {
    separator: u8,
    /// The first field that may be a partition.
    number: Option<usize>,
    other_fields: Vec<u8>,
}

/// One or two lines of a title or a value may look like rows by chance.
const ROWS_OF_A_TABLE: u8 = 3;

/// Fields are looked for in this many bytes of a line.
const ROW_START: usize = 200;

impl SkipTracker {
    pub(super) fn new(partitions: Option<PartitionCount>) -> Self {
        let partitions = partitions.map_or(1 << 12, |count| count.get().into());
        Self { skipped: Vec::new(), partitions, run: Run::default(), lower_case: Vec::new() }
    }

    pub(super) fn skipped(&self) -> &[SkippedLines] {
        &self.skipped
    }

    pub(super) const fn may_be_partition(&self, number: u64) -> bool {
        number < self.partitions
    }

    /// Counts a text that starts in this line, unless it looks like records.
    #[cold]
    pub(super) fn check_and_count(
        &mut self,
        kind: SkippedKind,
        text: &[u8],
        line: u64,
    ) -> Result<(), LineError> {
        use SkippedKind::{Comment, Continuation, Message, PossibleRecord, Title, Unknown};
        let text = text.trim_ascii_end();
        if line != mem::replace(&mut self.run.next_line, line + 1) {
            self.run = Run { next_line: line + 1, ..Run::default() };
        }
        let refused = match kind {
            Title | PossibleRecord | Continuation | Unknown => self.first_of_records(text, line),
            Comment | Message => (self.labels(text) == (true, true)).then(|| (line, excerpt(text))),
            _ => None,
        };
        if let Some((line, got)) = refused {
            return Err((
                line,
                Error::invalid_value(inconsistent_records_message("the same format"), got),
            ));
        }
        self.count(kind, line);
        Ok(())
    }

    /// Counts something that is known to be what its kind says.
    pub(super) fn count(&mut self, kind: SkippedKind, line: u64) {
        self.add(SkippedLines { kind, count: 1, first_line: line });
    }

    /// Takes the counts of a ledger for later lines.
    pub(super) fn merge(&mut self, later: &mut Self) {
        later.skipped.drain(..).for_each(|skipped| self.add(skipped));
    }

    fn add(&mut self, more: SkippedLines) {
        match self.skipped.iter_mut().find(|skipped| skipped.kind == more.kind) {
            Some(skipped) => skipped.count += more.count,
            None => self.skipped.push(more),
        }
    }

    /// Adds a line to the run, and returns the run's first suspect line if the run looks like records.
    fn first_of_records(&mut self, text: &[u8], line: u64) -> Option<(u64, Secret)> {
        let (names_key, names_partition) = self.labels(text);
        let start = text.get(..ROW_START).unwrap_or(text);
        let (is_header, row) = (is_header(start), TableRow::of(start, self.partitions));
        let run = &mut self.run;
        if names_key || names_partition || is_header || row.is_some() {
            run.first.get_or_insert_with(|| (line, start.into()));
        }
        run.names_key |= names_key;
        run.names_partition |= names_partition;
        if is_header {
            (run.rows, run.last_row) = (2, None);
        } else if let Some(row) = row {
            match &run.last_row {
                Some(last) if (last.separator, last.number) != (row.separator, row.number) => {
                    run.rows = 1;
                }
                // Lines such as `line 1` and `line 2` have no keys.
                Some(last) if last.other_fields == row.other_fields => {}
                _ => run.rows += 1,
            }
            run.last_row = Some(row);
        }
        let is_records = run.rows >= ROWS_OF_A_TABLE
            || run.names_key && run.names_partition
            || names_partition && start.contains(&b'\t')
            || text.starts_with(b"baseOffset: ")
            || console_consumer::is_record_line(text);
        let (line, start) = is_records.then(|| run.first.take().unwrap_or((line, start.into())))?;
        Some((line, excerpt(&start)))
    }

    /// Returns whether a text names a key, and whether it names a partition with its number.
    fn labels(&mut self, text: &[u8]) -> (bool, bool) {
        self.lower_case.clear();
        self.lower_case.extend(text.iter().map(u8::to_ascii_lowercase));
        let text = self.lower_case.as_slice();
        let has = |name: &str, is_value: fn(Option<&u8>) -> bool| {
            memmem::find_iter(text, name).any(|at| {
                let after = text.iter().skip(at + name.len());
                let mut after = after.filter(|byte| !b"\"'\\ ".contains(byte));
                matches!(after.next(), Some(b':' | b'=')) && is_value(after.next())
            })
        };
        let is_number: fn(Option<&u8>) -> bool = |first| first.is_some_and(u8::is_ascii_digit);
        let partitions = ["partition", "partitionid", "partition_id"];
        (has("key", |_| true), partitions.iter().any(|name| has(name, is_number)))
    }
}

impl TableRow {
    fn of(line: &[u8], partitions: u64) -> Option<Self> {
        b"\t,;| :".iter().find_map(|&separator| {
            // Only tables that were printed for people have spaces around their fields.
            let bare =
                |field| if separator == b'|' { <[u8]>::trim_ascii(field) } else { unquoted(field) };
            let fields: Vec<_> = line.split(|byte| *byte == separator).map(bare).collect();
            let [first, second, rest @ ..] = fields.as_slice() else { return None };
            let is_partition =
                |field: &&[u8]| parse_digits(field).is_some_and(|it| it < partitions);
            let number = fields.iter().position(is_partition);
            let is_row = match separator {
                _ if first.iter().chain(*second).any(u8::is_ascii_control) => false,
                b'\t' => !first.is_empty(),
                // Sentences, times and YAML have these too.
                b' ' | b':' if rest.is_empty() => number.is_some() && !first.ends_with(b":"),
                b' ' => number == Some(0) && parse_digits(second).is_some(),
                b':' => false,
                _ => number.is_some(),
            };
            let others = fields.iter().enumerate().filter(|(at, _)| Some(*at) != number);
            let other_fields = others.flat_map(|(_, field)| field.iter().copied());
            is_row.then(|| Self { separator, number, other_fields: other_fields.collect() })
        })
    }
}

/// Whether a line has several fields, and one of them has a usual name for the key.
fn is_header(line: &[u8]) -> bool {
    let fields = || line.split(|byte| b"\t,;|".contains(byte));
    let is_key =
        |field: &[u8]| field_names::is_conventional(&String::from_utf8_lossy(field), KEY_SLOT);
    !line.contains(&b':') && fields().nth(1).is_some() && fields().any(is_key)
}

fn unquoted(field: &[u8]) -> &[u8] {
    field.strip_prefix(b"\"").and_then(|field| field.strip_suffix(b"\"")).unwrap_or(field)
}
