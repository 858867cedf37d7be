//! The topic copier's native module, `copartition_copier._native`.
//!
//! It is separate from the library's module, so that a producer loads no code that reads keystores
//! or starts a program.

mod login;

#[cfg(feature = "workspace-hack")]
use workspace_hack as _;

/// Kafka authentication for the topic copier.
#[pyo3::pymodule(gil_used = false)]
mod _native {
    #[pymodule_export]
    use crate::login::Login;

    #[pymodule_export]
    #[expect(non_upper_case_globals, reason = "Python's conventional name")]
    const __version__: &str = env!("CARGO_PKG_VERSION");
}
