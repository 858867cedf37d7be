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

    /// Returns the status if some records were left out. A difference among the others is still true if it
    /// `stands`; nothing else is known.
    pub const fn of_a_part(self, stands: bool) -> Self {
        match self {
            Self::Failed if stands => Self::Failed,
            _ => Self::Unknown,
        }
    }

    /// Returns whether the check passed; `None` if it cannot tell.
    pub fn passed(self) -> Option<bool> {
        (self != Self::Unknown).then_some(self == Self::Passed)
    }
}
