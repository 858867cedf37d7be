//! How much `cargo xtask test` runs.

/// Each scope runs all that the scopes before it run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// Before each commit: Rust, Python, Node.js and C, in the versions on `PATH`.
    Quick,
    /// The suites of `--only`, with their tests that need Java, Go or librdkafka.
    Named,
    /// What CI runs: every suite but `oracle`, in old and new versions.
    Full,
    /// Also the checks that take hours.
    All,
}

impl Scope {
    /// Returns the largest scope that the flags ask for.
    pub fn new(named: bool, full: bool, all: bool) -> Self {
        match (all, full, named) {
            (true, ..) => Self::All,
            (_, true, _) => Self::Full,
            (.., true) => Self::Named,
            _ => Self::Quick,
        }
    }
}
