//! Fills pyo3's own caches before a process forks, for the reason in [`crate::fork_safety`].
//!
//! The hook imports no module, because a program can have a file with that module's name.

use pyo3::panic::PanicException;
use pyo3::prelude::*;
use pyo3::types::{IntoPyDict, PyInt, PySequence, PyTuple, PyType};

use crate::exports::sticky_cache::StickyCache;
use crate::fork_safety::{OnceValue, find_module, intern};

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
        initialize_pyo3(py)?;
        DONE.get_or_init(py, || ());
    }

    // pyo3 imports `collections.abc` and `operator` for these two. Only the drop-ins and the topic
    // analysis reach them, and their Python modules have imported `collections`, and with it both.
    if !find_module(intern!(py, "collections.abc"))?.is_none() {
        py.import("collections")?;
        py.get_type::<PySequence>();
        let _ = PyTuple::empty(py).try_iter()?.size_hint();
    }
    Ok(())
}

/// Fills each other `PyOnceLock` inside pyo3 that our calls can reach, by using its feature once.
///
/// `python/tests/first_calls.py` has a call for each of them.
fn initialize_pyo3(py: Python<'_>) -> PyResult<()> {
    // Catching an exception needs this type.
    py.get_type::<PanicException>();

    // An argument of the wrong type gets a note.
    let wrong_argument = [("kafka_python", 0)].into_py_dict(py)?;
    let _ = py.get_type::<StickyCache>().call((), Some(&wrong_argument));

    // pyo3 recognizes NumPy's boolean by its name, so this class stands in for it.
    let attributes = [("__module__", "numpy")].into_py_dict(py)?;
    let boolean = py.get_type::<PyType>().call1(("bool", (py.get_type::<PyInt>(),), attributes))?;
    boolean.call0()?.extract::<bool>()?;
    Ok(())
}
