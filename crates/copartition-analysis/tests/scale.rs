//! Chooses between the quick and the full size of a test.
//!
//! The tests of the CLI and of the input crate include this file with `#[path]`.

/// Returns whether `COPARTITION_FULL_TESTS=1` asks for all seeds and the largest inputs.
/// The suite `scale` sets that variable.
pub(crate) fn is_full_run() -> bool {
    std::env::var_os("COPARTITION_FULL_TESTS").is_some_and(|value| value == "1")
}
