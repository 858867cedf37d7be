//! How a check ended, which is also the exit status of its command.

/// How a check ended, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// A difference was found.
    Failed,
    /// The records say too little.
    Unknown,
    /// Nothing failed.
    Passed,
}

impl Status {
    /// Returns the exit status of a command.
    pub const fn exit_code(self) -> u8 {
        match self {
            Self::Passed => 0,
            Self::Failed => 1,
            Self::Unknown => 3,
        }
    }

    /// Returns whether the check passed; `None` if it cannot tell.
    pub fn passed(self) -> Option<bool> {
        (self != Self::Unknown).then_some(self == Self::Passed)
    }
}
