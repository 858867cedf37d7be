//! The outcome of a check, which determines the CLI's exit status.

/// The outcome of a check. The variants are ordered from worst to best, so `min` returns the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// A difference was found.
    Failed,
    /// The records are not enough to decide.
    Unknown,
    /// Nothing failed.
    Passed,
}

impl Status {
    /// Returns the CLI's exit status for this outcome.
    pub const fn exit_code(self) -> u8 {
        match self {
            Self::Passed => 0,
            Self::Failed => 1,
            Self::Unknown => 3,
        }
    }

    /// Returns whether the check passed, or `None` if the outcome is unknown.
    pub fn passed(self) -> Option<bool> {
        match self {
            Self::Passed => Some(true),
            Self::Failed => Some(false),
            Self::Unknown => None,
        }
    }
}
