//! Replaces the lazy initialization that would make a forked child process hang.
//!
//! A child has only the thread that called `fork`, so a lock that another thread held then is never
//! released. Python forks only while no other thread is attached to the interpreter. Therefore no
//! thread may detach, or release the GIL, while it holds a process-wide lock. Two common tools do:
//!
//! - pyo3's `PyOnceLock` and `intern!`, which `clippy.toml` forbids. Use [`OnceValue`] and this
//!   module's [`intern!`].
//! - The first import of a module. Use [`find_class`] or [`find_module`].
//!
//! [`fork_hook`](crate::fork_hook) deals with the locks inside pyo3.

use std::sync::OnceLock;

use pyo3::prelude::*;
use pyo3::types::{PyString, PyType};

/// A value that is computed on first use, without holding a lock during the computation. If several
/// threads compute it at the same time, the first result is kept.
pub(crate) struct OnceValue<T>(OnceLock<T>);

impl<T> OnceValue<T> {
    pub(crate) const fn new() -> Self {
        Self(OnceLock::new())
    }

    /// Returns the value if it has been computed.
    #[inline]
    pub(crate) fn get(&self) -> Option<&T> {
        self.0.get()
    }

    /// Returns the value, after computing it if necessary.
    #[inline]
    pub(crate) fn get_or_init(&self, py: Python<'_>, compute: impl FnOnce() -> T) -> &T {
        self.get().unwrap_or_else(|| self.init(py, compute))
    }

    /// Computes and stores the value. `_py` proves that no fork can happen while it is stored.
    #[cold]
    fn init(&self, _py: Python<'_>, compute: impl FnOnce() -> T) -> &T {
        let value = compute();
        self.0.get_or_init(|| value)
    }
}

/// Returns an interned Python string, which is created only once.
macro_rules! intern {
    ($py:expr, $text:literal) => {{
        use pyo3::types::PyString;
        use $crate::fork_safety::OnceValue;

        static INTERNED: OnceValue<pyo3::Py<PyString>> = OnceValue::new();
        let py = $py;
        INTERNED.get_or_init(py, || PyString::intern(py, $text).unbind()).bind(py)
    }};
}
pub(crate) use intern;

/// Returns a module's class, or `None` if the program has not imported that module far enough, or
/// has replaced the class with a mock.
///
/// That is enough for a type check, because a class has no instances before it is defined.
pub(crate) fn find_class<'py>(
    py: Python<'py>,
    module: &str,
    name: &str,
) -> PyResult<Option<Bound<'py, PyType>>> {
    let attribute = find_module(&PyString::new(py, module))?.getattr_opt(name)?;
    Ok(attribute.and_then(|attribute| attribute.cast_into().ok()))
}

/// Returns `sys.modules.get(name)`.
pub(crate) fn find_module<'py>(name: &Bound<'py, PyString>) -> PyResult<Bound<'py, PyAny>> {
    let py = name.py();
    let modules = py.import(intern!(py, "sys"))?.getattr(intern!(py, "modules"))?;
    modules.call_method1(intern!(py, "get"), (name,))
}
