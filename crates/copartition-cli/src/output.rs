//! Prints results on stdout in the format of `--format`, and derives the exit status from them.
//!
//! Most commands end with one of the `print_*` methods of [`Output`]. Commands that print while
//! they read, such as `place`, use the `write_*` methods.

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

use copartition_analysis::report::{Report, TerminalOptions};
use copartition_analysis::{
    AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION, Status, is_invisible,
};
use serde::Serialize;

use crate::args::{BasicReportArgs, OutputFormat, ReportArgs};
use crate::csv_cell::escape_cell;
use crate::error::{CliError, CliResult};
use crate::html_page::PageFile;
use crate::input::{InputArgs, ReadSummary, SkipLog};
use crate::stderr::print_note;

/// The width of reports, in columns, if no terminal reports its own.
const DEFAULT_WIDTH: usize = 100;

/// Buffered stdout, with methods for each output format.
pub(crate) struct Output {
    writer: BufWriter<Box<dyn Write>>,
    has_color: bool,
    /// The command line without its secrets. An HTML page shows it.
    command_line: String,
}

impl Output {
    pub(crate) fn new(stdout: Box<dyn Write>, has_color: bool, command_line: String) -> Self {
        Self { writer: BufWriter::with_capacity(64 * 1024, stdout), has_color, command_line }
    }

    /// Prints a result about the records of `input`, writes `page`, and returns the exit status,
    /// which shows whether Ctrl-C stopped the reading.
    pub(crate) fn print_input_result(
        &mut self,
        args: &ReportArgs,
        page: Option<PageFile>,
        mut result: impl AnalysisResult,
        input: &InputArgs,
        summary: &ReadSummary,
    ) -> CliResult {
        result.set_context(&summary.context);
        let name = input.name();
        let arguments = input.to_cli_arguments(args.display.redact);
        let make_report = |max_rows| {
            result
                .to_report(&name, max_rows)
                .with_input(&arguments)
                .with_whole_input(input.to_whole_input_arguments(args.display.redact))
                .with_live_input(input.is_live())
        };
        let exit_code = self.print_result_with(args, page, &result, summary, &make_report)?;
        Ok(summary.adjust_exit_code(exit_code))
    }

    /// Prints a result that has no [`ReadSummary`], writes `page`, and returns the exit status.
    ///
    /// `name` is what the report calls its subject, and `arguments` name that subject in suggested
    /// commands. Each is empty if the report does not use it.
    pub(crate) fn print_named_result(
        &mut self,
        args: &ReportArgs,
        page: Option<PageFile>,
        result: &impl AnalysisResult,
        name: &str,
        arguments: &str,
    ) -> CliResult {
        let make_report = |max_rows| result.to_report(name, max_rows).with_input(arguments);
        self.print_result_with(args, page, result, &ReadSummary::default(), &make_report)
    }

    /// Prints a result that is not about a topic, writes the page of `--html`, and returns the exit
    /// status.
    pub(crate) fn print_basic_result(
        &mut self,
        args: &BasicReportArgs,
        result: &impl AnalysisResult,
    ) -> CliResult {
        let args = args.to_report_args();
        self.print_named_result(&args, args.html.open()?, result, "", "")
    }

    /// Prints any result, writes `page`, and returns the exit status.
    ///
    /// `make_report` builds the result's report with at most the given number of rows in its list.
    /// The terminal gets `--top` rows, and the page gets a report without that limit.
    pub(crate) fn print_result_with(
        &mut self,
        args: &ReportArgs,
        page: Option<PageFile>,
        result: &impl AnalysisResult,
        summary: &ReadSummary,
        make_report: &dyn Fn(usize) -> Report,
    ) -> CliResult {
        let coverage = &summary.coverage;
        let mut report = make_report(args.max_rows()).with_coverage(coverage);
        if args.top.is_some() {
            report = report.with_full_lists();
        }

        // Both outputs are attempted before an error is returned. Reading may have taken a long
        // time, and a full disk should not lose the result twice.
        let stdout_status = self.write_result(args, result, &summary.skip_log, &report);
        let page_status = match page {
            Some(page) => {
                page.write(make_report(usize::MAX).with_coverage(coverage), &self.command_line)
            }
            None => Ok(()),
        };
        self.ignore_closed_stdout(stdout_status)?;
        page_status?;

        // A check's status already allows for the coverage, but that of `spread`, `plan` or `find`
        // does not.
        self.finish(coverage.adjust_status(result.status()), &report, args.format())
    }

    /// Treats a write to a closed pipe as a success, and discards all further output. The command
    /// then ends with the status of its result, although a reader such as `head` has stopped early.
    pub(crate) fn ignore_closed_stdout(&mut self, written: CliResult<()>) -> CliResult<()> {
        if matches!(written, Err(CliError::StdoutClosed)) {
            self.writer = BufWriter::new(Box::new(io::sink()));
            return Ok(());
        }
        written
    }

    /// Returns the exit status for `status`. If the result is inconclusive and the format is one
    /// for scripts, the report's headline is printed on stderr to give the reason.
    pub(crate) fn finish(
        &mut self,
        status: Status,
        report: &Report,
        format: OutputFormat,
    ) -> CliResult {
        if status == Status::Unknown && format != OutputFormat::Table {
            self.flush()?;
            print_note(report.headline());
        }
        Ok(ExitCode::from(status.exit_code()))
    }

    /// Writes a result in the format of `--format`, and flushes it.
    fn write_result(
        &mut self,
        args: &ReportArgs,
        result: &impl AnalysisResult,
        skipped: &SkipLog,
        report: &Report,
    ) -> CliResult<()> {
        match args.format() {
            OutputFormat::Table => {
                self.write_report(report, args.details)?;
            }
            OutputFormat::Json if skipped.is_empty() => self.write_json(result)?,
            OutputFormat::Json => self.write_json(&ResultWithSkipped { result, skipped })?,
            OutputFormat::Ndjson => result.write_rows(self)?,
            OutputFormat::Csv => {
                let CsvTable { header, rows } = result.to_csv();
                self.write_csv([header])?;
                self.write_csv(rows)?;
            }
        }
        self.flush()
    }

    /// Writes a report as terminal text, and returns the number of lines written.
    pub(crate) fn write_report(&mut self, report: &Report, show_details: bool) -> CliResult<usize> {
        let width =
            terminal_size::terminal_size().map_or(DEFAULT_WIDTH, |(width, _)| width.0.into());
        let text =
            report.to_text(TerminalOptions { width, has_color: self.has_color, show_details });
        self.write_bytes(text.as_bytes())?;
        Ok(text.lines().count())
    }

    /// Writes a value as indented JSON.
    pub(crate) fn write_json(&mut self, value: &impl Serialize) -> CliResult<()> {
        serde_json::to_writer_pretty(EscapingJsonWriter(&mut self.writer), value)?;
        self.write_line("")
    }

    /// Writes a value as JSON on a single line.
    pub(crate) fn write_ndjson(&mut self, value: &impl Serialize) -> CliResult<()> {
        serde_json::to_writer(EscapingJsonWriter(&mut self.writer), value)?;
        self.write_line("")
    }

    /// Writes CSV rows. All CSV output must use this method, so that every cell is escaped.
    pub(crate) fn write_csv<R: IntoIterator<Item: AsRef<str>>>(
        &mut self,
        rows: impl IntoIterator<Item = R>,
    ) -> CliResult<()> {
        let mut writer = csv::Writer::from_writer(&mut self.writer);
        for row in rows {
            for cell in row {
                writer.write_field(escape_cell(cell.as_ref()).as_bytes())?;
            }
            // An empty record only ends the row.
            writer.write_record(None::<&[u8]>)?;
        }
        Ok(writer.flush()?)
    }

    /// Writes `text` and a line feed.
    pub(crate) fn write_line(&mut self, text: impl std::fmt::Display) -> CliResult<()> {
        Ok(writeln!(self.writer, "{text}")?)
    }

    /// Writes `bytes` unchanged.
    pub(crate) fn write_bytes(&mut self, bytes: &[u8]) -> CliResult<()> {
        Ok(self.writer.write_all(bytes)?)
    }

    pub(crate) fn flush(&mut self) -> CliResult<()> {
        Ok(self.writer.flush()?)
    }
}

impl RowSink for Output {
    type Error = CliError;

    fn write_row(&mut self, row: &'static str, content: &impl Serialize) -> CliResult<()> {
        self.write_ndjson(&NdjsonRow { schema: SCHEMA_VERSION, row, content })
    }

    fn write_standalone(&mut self, result: &impl Serialize) -> CliResult<()> {
        self.write_ndjson(result)
    }
}

/// One line of `--format ndjson`.
#[derive(Serialize)]
struct NdjsonRow<T> {
    schema: u32,
    /// The type of the row, which tells a script which fields to expect.
    row: &'static str,
    #[serde(flatten)]
    content: T,
}

/// A result's JSON document with the additional field `skipped`.
#[derive(Serialize)]
struct ResultWithSkipped<'a, R> {
    #[serde(flatten)]
    result: &'a R,
    skipped: &'a SkipLog,
}

/// A writer for serde_json that replaces invisible characters and terminal controls with `\uXXXX`.
///
/// It relies on two things that serde_json does: it never splits a character across two writes, and
/// it escapes ASCII control characters itself.
struct EscapingJsonWriter<W>(W);

impl<W: Write> Write for EscapingJsonWriter<W> {
    fn write(&mut self, json: &[u8]) -> io::Result<usize> {
        if json.is_ascii() {
            return self.0.write(json);
        }
        let text = str::from_utf8(json).unwrap_or_default();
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
