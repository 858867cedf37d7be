//! [`Scope`], which says how many of the tests `cargo xtask test` runs.

/// The extent of a test run. For a given suite, each scope includes the tests of the smaller ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// No flag: the check before each commit. It tests the core and its bindings for Python,
    /// Node.js and C, in the versions on `PATH`.
    Quick,
    /// `--only`: the named suites, including their tests that need Java, Go or librdkafka.
    Named,
    /// `--full`: what CI runs. That is every suite except `oracle`, `scale`, `live` and `web`, with
    /// old and new versions of Python.
    Full,
    /// `--all`: everything, including the checks that take hours.
    All,
}

impl Scope {
    /// Returns the largest scope that the flags `--only`, `--full` and `--all` ask for.
    pub fn new(only: bool, full: bool, all: bool) -> Self {
        if all {
            Self::All
        } else if full {
            Self::Full
        } else if only {
            Self::Named
        } else {
            Self::Quick
        }
    }
}
