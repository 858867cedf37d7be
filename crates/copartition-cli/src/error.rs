//! Why a command stops.

use std::io::{self, ErrorKind};

/// Why a command stopped.
pub(crate) enum CliError {
    /// The reader of stdout is gone.
    StdoutClosed,
    /// One line for stderr, with nothing from the records.
    Message(String),
    /// An error of the analysis, whose kind may suggest a flag. It may quote a key.
    Analysis(copartition_analysis::Error),
}

pub(crate) type CliResult<T = std::process::ExitCode> = Result<T, CliError>;

impl From<copartition::Error> for CliError {
    fn from(why: copartition::Error) -> Self {
        Self::Analysis(why.into())
    }
}

impl From<copartition_analysis::Error> for CliError {
    fn from(why: copartition_analysis::Error) -> Self {
        Self::Analysis(why)
    }
}

impl From<io::Error> for CliError {
    fn from(why: io::Error) -> Self {
        match why.kind() {
            ErrorKind::BrokenPipe => Self::StdoutClosed,
            _ => Self::Message(format!("stdout: {why}")),
        }
    }
}

impl From<serde_json::Error> for CliError {
    fn from(why: serde_json::Error) -> Self {
        Self::from(io::Error::from(why))
    }
}

impl From<csv::Error> for CliError {
    fn from(why: csv::Error) -> Self {
        match why.into_kind() {
            csv::ErrorKind::Io(why) => Self::from(why),
            why => Self::Message(format!("stdout: {why:?}")),
        }
    }
}
