//! The output of `copartition watch`: a scrolling log of findings, and below it a status table of
//! all topics that is redrawn in place on a terminal.

use std::io::{self, IsTerminal};

use copartition_analysis::report::Report;
use copartition_analysis::{WatchFinding, WatchedTopic, watch_status_report};

use super::WatchFormat;
use super::topic::TopicState;
use crate::error::CliResult;
use crate::input::ConnectionArgs;
use crate::output::Output;

/// Prints findings, and keeps the status table below them.
pub(super) struct Screen<'a> {
    output: &'a mut Output,
    format: WatchFormat,
    show_details: bool,
    /// The connection flags, for the commands that a finding suggests.
    connection: &'a ConnectionArgs,
    is_terminal: bool,
    /// The height of the status table that is on the terminal now, or 0 if there is none.
    status_lines: usize,
}

impl<'a> Screen<'a> {
    pub(super) fn new(
        output: &'a mut Output,
        format: WatchFormat,
        show_details: bool,
        connection: &'a ConnectionArgs,
    ) -> Self {
        let is_terminal = io::stdout().is_terminal();
        Self { output, format, show_details, connection, is_terminal, status_lines: 0 }
    }

    /// Prints a finding in place of the status table, which returns at the next redraw.
    pub(super) fn print_finding(&mut self, finding: &WatchFinding) -> CliResult<()> {
        self.erase_status()?;
        match self.format {
            WatchFormat::Ndjson => self.output.write_ndjson(finding)?,
            WatchFormat::Table => {
                let arguments = self.connection.to_cli_arguments(Some(&finding.topic), None);
                let report = finding.to_report().with_input(arguments.join(" "));
                self.output.write_report(&report, self.show_details)?;
                self.output.write_line("")?;
            }
        }
        self.output.flush()
    }

    /// Replaces the status table, if the format is a table and stdout is a terminal.
    pub(super) fn redraw_status(&mut self, states: &[TopicState]) -> CliResult<()> {
        if self.format == WatchFormat::Table && self.is_terminal {
            self.erase_status()?;
            self.status_lines = self.output.write_report(&status_report(states), false)?;
        }
        self.output.flush()
    }

    /// Prints the last status table if the format is a table, even if stdout is not a terminal.
    pub(super) fn print_final_status(&mut self, states: &[TopicState]) -> CliResult<()> {
        self.erase_status()?;
        if self.format == WatchFormat::Table {
            self.output.write_report(&status_report(states), false)?;
        }
        self.output.flush()
    }

    fn erase_status(&mut self) -> CliResult<()> {
        let lines = std::mem::take(&mut self.status_lines);
        if lines == 0 {
            return Ok(());
        }
        // These ANSI sequences move the cursor up by `lines`, and erase everything below it.
        self.output.write_bytes(format!("\x1b[{lines}A\x1b[J").as_bytes())
    }
}

fn status_report(states: &[TopicState]) -> Report {
    let topics = states.iter().map(|state| WatchedTopic {
        watch: &state.watcher,
        records_per_second: state.records_per_second,
        lag: state.lag,
        read_error: state.read_error.as_deref(),
    });
    watch_status_report(&topics.collect::<Vec<_>>())
}
