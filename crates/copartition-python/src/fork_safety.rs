//! Replaces the lazy initialization that would make a forked child process hang.
//!
//! A child has only the thread that called `fork`, so a lock that another thread held then is never
//! released. Python forks only while no other thread is attached to the interpreter. Therefore no
//! thread may detach, or release the GIL, while it holds a process-wide lock. Two common tools do:
//!
//! - pyo3's `PyOnceLock` and `intern!`, which `clippy.toml` forbids. Use [`OnceValue`] and this
//!   module's [`intern!`].
//! - The first import of a module. Use [`find_class`], or import it in [`before_fork`].

use std::sync::OnceLock;

use pyo3::panic::PanicException;
use pyo3::prelude::*;
use pyo3::types::{IntoPyDict, PyInt, PyMapping, PySequence, PyString, PyTuple, PyType};

use crate::convert::draw::import_random;
use crate::exports::sticky_cache::StickyCache;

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

/// Makes Python call [`before_fork`], on the systems that can fork.
pub(crate) fn register_hook(module: &Bound<'_, PyModule>) -> PyResult<()> {
    let py = module.py();
    if let Some(register) = py.import("os")?.getattr_opt("register_at_fork")? {
        let hooks = [("before", wrap_pyfunction!(before_fork, module)?)].into_py_dict(py)?;
        register.call((), Some(&hooks))?;
    }
    Ok(())
}

/// Completes each initialization that does hold a lock, or waits for the thread that has begun it.
/// Doing this when the module is loaded would make the import several times slower.
#[pyfunction]
fn before_fork(py: Python<'_>) -> PyResult<()> {
    static DONE: OnceValue<()> = OnceValue::new();
    if DONE.get().is_none() {
        import_random(py)?;
        initialize_pyo3(py)?;
        DONE.get_or_init(py, || ());
    }
    Ok(())
}

/// Fills each `PyOnceLock` inside pyo3 that our calls can reach, by using its feature once.
///
/// `python/tests/first_calls.py` has a call for each of them.
fn initialize_pyo3(py: Python<'_>) -> PyResult<()> {
    // Catching an exception needs this type.
    py.get_type::<PanicException>();

    // pyo3 would panic if this import failed.
    py.import("collections.abc")?;
    py.get_type::<PyMapping>();
    py.get_type::<PySequence>();
    let _ = PyTuple::empty(py).try_iter()?.size_hint();

    // An argument of the wrong type gets a note.
    let wrong_argument = [("kafka_python", 0)].into_py_dict(py)?;
    let _ = py.get_type::<StickyCache>().call((), Some(&wrong_argument));

    // pyo3 recognizes NumPy's boolean by its name, so this class stands in for it.
    let attributes = [("__module__", "numpy")].into_py_dict(py)?;
    let boolean = py.get_type::<PyType>().call1(("bool", (py.get_type::<PyInt>(),), attributes))?;
    boolean.call0()?.extract::<bool>()?;
    Ok(())
}
