//! The error type of all commands, and the exit statuses that do not come from a result.

use std::io::{self, ErrorKind};

/// The exit status after an error.
pub(crate) const EXIT_ERROR: u8 = 2;
/// The exit status when the input is not enough to reach a conclusion.
pub(crate) const EXIT_INCONCLUSIVE: u8 = 3;
/// The exit status after Ctrl-C. By the shells' convention, it is 128 plus the number of `SIGINT`.
pub(crate) const EXIT_INTERRUPTED: u8 = 130;

/// An error that stops a command. [`crate::run`] prints it and chooses the exit status.
pub(crate) enum CliError {
    /// The reader of stdout has closed the pipe, as `head` does. A command that prints while it
    /// reads then stops, and exits successfully.
    StdoutClosed,
    /// A one-line message for stderr. It must not contain data from records, because it is printed
    /// unchanged under `--redact`.
    Message(String),
    /// An error of the library crates. It may quote a key, so it is redacted under `--redact`. A
    /// command can check its kind to add a hint about a flag.
    Analysis(copartition_analysis::Error),
}

/// The result of a command, which is by default its exit status.
pub(crate) type CliResult<T = std::process::ExitCode> = Result<T, CliError>;

impl From<copartition::Error> for CliError {
    fn from(error: copartition::Error) -> Self {
        Self::Analysis(error.into())
    }
}

impl From<copartition_analysis::Error> for CliError {
    fn from(error: copartition_analysis::Error) -> Self {
        Self::Analysis(error)
    }
}

/// Converts an error from writing to stdout. Other I/O errors must be converted explicitly, so that
/// the message names the right file.
impl From<io::Error> for CliError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::BrokenPipe => Self::StdoutClosed,
            _ => Self::Message(format!("cannot write to stdout: {error}")),
        }
    }
}

impl From<serde_json::Error> for CliError {
    fn from(error: serde_json::Error) -> Self {
        Self::from(io::Error::from(error))
    }
}

impl From<csv::Error> for CliError {
    fn from(error: csv::Error) -> Self {
        match error.into_kind() {
            csv::ErrorKind::Io(error) => Self::from(error),
            kind => Self::Message(format!("cannot write to stdout: {kind:?}")),
        }
    }
}
