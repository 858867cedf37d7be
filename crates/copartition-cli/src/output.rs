//! Standard output: prints an answer in the chosen format, and returns the exit status.

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

use copartition_analysis::SCHEMA_VERSION;
use copartition_analysis::records::Coverage;
use copartition_analysis::report::{Report, TerminalOptions};
use copartition_analysis::{AnalysisResult, CsvTable, RowSink, Status, is_invisible};
use serde::Serialize;

use crate::args::{BasicReportArgs, OutputFormat, ReportArgs};
use crate::csv_cell::escape_cell;
use crate::error::{CliError, CliResult};
use crate::html_page::PageFile;
use crate::input::{ReadSummary, SkipLog};
use crate::stderr::print_note;

/// A line of `--format ndjson`, with its type.
#[derive(Serialize)]
struct JsonRow<T> {
    schema: u32,
    row: &'static str,
    #[serde(flatten)]
    content: T,
}

/// The width of text if it is not known from a terminal.
const WIDTH: usize = 100;

impl RowSink for Output {
    type Error = CliError;

    fn write_row(&mut self, row: &'static str, part: &impl Serialize) -> CliResult<()> {
        self.write_ndjson(&JsonRow { schema: SCHEMA_VERSION, row, content: part })
    }

    fn write_standalone(&mut self, answer: &impl Serialize) -> CliResult<()> {
        self.write_ndjson(answer)
    }
}

/// Writes JSON with the characters escaped that cannot be seen, or that a terminal executes. serde_json
/// writes the parts of strings as whole characters, and escapes control characters of ASCII itself.
struct VisibleJson<W>(W);

impl<W: Write> Write for VisibleJson<W> {
    fn write(&mut self, json: &[u8]) -> io::Result<usize> {
        let text = if json.is_ascii() { "" } else { str::from_utf8(json).unwrap_or_default() };
        if !text.contains(is_invisible) {
            return self.0.write(json);
        }
        for character in text.chars() {
            if is_invisible(character) {
                for unit in character.encode_utf16(&mut [0; 2]) {
                    write!(self.0, "\\u{unit:04x}")?;
                }
            } else {
                write!(self.0, "{character}")?;
            }
        }
        Ok(json.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// The document of an answer about files of which something was skipped.
#[derive(Serialize)]
struct WithSkipped<'a, A> {
    #[serde(flatten)]
    answer: &'a A,
    skipped: &'a SkipLog,
}

/// Where the answer goes: standard output.
pub(crate) struct Output {
    writer: BufWriter<Box<dyn Write>>,
    has_color: bool,
    /// The command without its secrets, for a page.
    command: String,
}

impl Output {
    pub(crate) fn new(out: Box<dyn Write>, has_color: bool, command: String) -> Self {
        Self { writer: BufWriter::with_capacity(64 * 1024, out), has_color, command }
    }

    pub(crate) fn flush(&mut self) -> CliResult<()> {
        Ok(self.writer.flush()?)
    }

    /// Writes one line.
    pub(crate) fn write_line(&mut self, text: impl std::fmt::Display) -> CliResult<()> {
        Ok(writeln!(self.writer, "{text}")?)
    }

    /// Writes a text that ends its own lines.
    pub(crate) fn write_bytes(&mut self, text: &[u8]) -> CliResult<()> {
        Ok(self.writer.write_all(text)?)
    }

    /// Writes one document over several lines.
    pub(crate) fn write_json(&mut self, value: &impl Serialize) -> CliResult<()> {
        serde_json::to_writer_pretty(VisibleJson(&mut self.writer), value)?;
        self.write_line("")
    }

    /// Writes one object on one line.
    pub(crate) fn write_ndjson(&mut self, value: &impl Serialize) -> CliResult<()> {
        serde_json::to_writer(VisibleJson(&mut self.writer), value)?;
        self.write_line("")
    }

    /// Prints an answer in the chosen format, writes its page, and returns the exit status.
    pub(crate) fn print_input_result(
        &mut self,
        args: &ReportArgs,
        page: Option<PageFile>,
        answer: &impl AnalysisResult,
        read: &ReadSummary<'_>,
    ) -> CliResult {
        let (name, arguments) =
            (read.input.name(), read.input.to_cli_arguments(args.display.redact));
        self.print_result_with(args, page, (answer, &read.skips), &read.coverage, &|most| {
            answer.to_report(&name, most).with_input(&arguments)
        })
        .map(|exit| read.exit(exit))
    }

    /// The same for an input with this name. `arguments` are those with which a command reads it.
    pub(crate) fn print_named_result(
        &mut self,
        args: &ReportArgs,
        page: Option<PageFile>,
        answer: &impl AnalysisResult,
        name: &str,
        arguments: &str,
    ) -> CliResult {
        self.print_result_with(
            args,
            page,
            (answer, &SkipLog::default()),
            &Coverage::default(),
            &|most| answer.to_report(name, most).with_input(arguments),
        )
    }

    /// `report` makes the answer's report with at most so many keys.
    pub(crate) fn print_result_with(
        &mut self,
        args: &ReportArgs,
        page: Option<PageFile>,
        (answer, skips): (&impl AnalysisResult, &SkipLog),
        coverage: &Coverage,
        report: &dyn Fn(usize) -> Report,
    ) -> CliResult {
        let report = |most| report(most).with_coverage(coverage);
        let shown = report(args.top);
        let printed = self.print(args, answer, skips, &shown);
        // After a long input, a full disk must not take both.
        let written = page.map_or(Ok(()), |page| page.write(report(usize::MAX), &self.command));
        printed.and(written)?;
        self.finish(coverage.adjust_status(answer.status()), &shown, args.format.format)
    }

    /// Prints an answer in the chosen format.
    fn print(
        &mut self,
        args: &ReportArgs,
        answer: &impl AnalysisResult,
        skipped: &SkipLog,
        report: &Report,
    ) -> CliResult<()> {
        match args.format.format {
            OutputFormat::Table => {
                self.write_report(report, args.details)?;
            }
            OutputFormat::Json if skipped.is_empty() => self.write_json(answer)?,
            OutputFormat::Json => self.write_json(&WithSkipped { answer, skipped })?,
            OutputFormat::Ndjson => answer.write_rows(self)?,
            OutputFormat::Csv => {
                let CsvTable { header, rows } = answer.to_csv();
                self.write_csv([header])?;
                self.write_csv(rows)?;
            }
        }
        self.flush()
    }

    /// Writes a report as text, and returns how many lines it has.
    pub(crate) fn write_report(&mut self, report: &Report, with_details: bool) -> CliResult<usize> {
        let width = terminal_size::terminal_size().map_or(WIDTH, |(width, _)| width.0.into());
        let text = report.to_text(TerminalOptions {
            width,
            has_color: self.has_color,
            show_details: with_details,
        });
        self.write_bytes(text.as_bytes())?;
        Ok(text.lines().count())
    }

    /// Returns the exit status of an answer. If the output is for programs, the reason for a
    /// missing answer is printed on stderr.
    pub(crate) fn finish(
        &mut self,
        status: Status,
        report: &Report,
        form: OutputFormat,
    ) -> CliResult {
        if status == Status::Unknown && form != OutputFormat::Table {
            self.flush()?;
            print_note(report.headline());
        }
        Ok(ExitCode::from(status.exit_code()))
    }

    /// Prints an answer that is not about a topic.
    pub(crate) fn print_basic_result(
        &mut self,
        args: &BasicReportArgs,
        answer: &impl AnalysisResult,
    ) -> CliResult {
        let args = args.to_report_args();
        self.print_named_result(&args, args.html.open()?, answer, "", "")
    }

    /// Writes CSV rows. All CSV output comes through here, so that each cell is guarded.
    pub(crate) fn write_csv<R: IntoIterator<Item: AsRef<str>>>(
        &mut self,
        rows: impl IntoIterator<Item = R>,
    ) -> CliResult<()> {
        let mut writer = csv::Writer::from_writer(&mut self.writer);
        for row in rows {
            for cell in row {
                writer.write_field(escape_cell(cell.as_ref()).as_bytes())?;
            }
            writer.write_record(None::<&[u8]>)?;
        }
        Ok(writer.flush()?)
    }
}
