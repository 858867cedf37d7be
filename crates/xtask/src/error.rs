//! The error type of all tasks, and a collector for tasks that continue after an error.

use std::collections::BTreeSet;
use std::fmt;

/// The result of a task or of one of its steps.
pub type Result<T = ()> = std::result::Result<T, Error>;

/// The reason that a task did not complete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The named tools are not installed. A suite with this error is reported as skipped.
    MissingTool(String),
    /// Something failed. The message includes the output of a failed command.
    Failed(String),
}

impl Error {
    /// Returns the error for a tool that is not installed.
    pub fn missing_tool(description: impl Into<String>) -> Self {
        Self::MissingTool(description.into())
    }

    /// Returns a failure with the message `SUBJECT: CAUSE`.
    pub fn with_context(subject: impl fmt::Display, cause: impl fmt::Display) -> Self {
        Self::Failed(format!("{subject}: {cause}"))
    }

    /// Returns whether the only problem is that tools are not installed.
    pub fn is_missing_tool(&self) -> bool {
        matches!(self, Self::MissingTool(_))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MissingTool(tools) => write!(f, "missing: {tools}"),
            Self::Failed(message) => f.write_str(message),
        }
    }
}

impl From<String> for Error {
    fn from(message: String) -> Self {
        Self::Failed(message)
    }
}

impl From<&str> for Error {
    fn from(message: &str) -> Self {
        Self::Failed(message.to_owned())
    }
}

/// Returns a failure that lists all `errors`, or `Ok` if there are none.
pub fn fail_if_any(errors: &[Error]) -> Result {
    if errors.is_empty() {
        return Ok(());
    }
    let messages: Vec<String> = errors.iter().map(Error::to_string).collect();
    Err(messages.join("\n").into())
}

/// The errors of a task that continues after a failed step and fails at the end.
///
/// Unlike [`fail_if_any`], this keeps missing tools apart from real failures, so that a suite whose
/// only problem is a missing tool can be reported as skipped.
#[derive(Default)]
pub struct Failures {
    missing_tools: BTreeSet<String>,
    messages: Vec<String>,
}

impl Failures {
    /// Returns the value of a successful `result`. Otherwise stores the error and returns `None`.
    pub fn record<T>(&mut self, result: Result<T>) -> Option<T> {
        match result {
            Ok(value) => return Some(value),
            Err(Error::MissingTool(tool)) => {
                self.missing_tools.insert(tool);
            }
            Err(Error::Failed(message)) => self.messages.push(message),
        }
        None
    }

    /// Adds the errors of another collector.
    pub fn extend(&mut self, other: Self) {
        self.missing_tools.extend(other.missing_tools);
        self.messages.extend(other.messages);
    }

    /// Returns the stored errors as one error. Missing tools are only reported if nothing failed.
    pub fn into_result(self) -> Result {
        if !self.messages.is_empty() {
            return Err(self.messages.join("\n").into());
        }
        if !self.missing_tools.is_empty() {
            return Err(Error::missing_tool(Vec::from_iter(self.missing_tools).join(", ")));
        }
        Ok(())
    }
}
