//! Calls Python while an assigner chooses.

use std::cell::{Cell, RefCell};

use pyo3::prelude::*;
use pyo3::sync::PyOnceLock;

use crate::convert::integer;

/// The draws of one choice. If a draw raises, the exception is kept, and the choice must be
/// discarded.
pub(crate) struct RandomDraws<'a, 'py> {
    py: Python<'py>,
    draw: Option<&'a Bound<'py, PyAny>>,
    raised: RefCell<Option<PyErr>>,
    ignored: Cell<i32>,
}

impl<'a, 'py> RandomDraws<'a, 'py> {
    /// Draws from a callable, by default `random.getrandbits`.
    pub(crate) fn new(py: Python<'py>, draw: Option<&'a Bound<'py, PyAny>>) -> Self {
        Self { py, draw, raised: RefCell::new(None), ignored: Cell::new(0) }
    }

    /// Returns the next draw.
    pub(crate) fn next(&self) -> i32 {
        self.try_call(|| {
            // Checks for signals here: a callable in C does not, and draws may never end.
            self.py.check_signals()?;
            match self.draw {
                Some(draw) => {
                    integer::extract_in_range(&draw.call0()?, "draw", i32::MIN..=i32::MAX)
                }
                None => drawn(self.py),
            }
        })
        .unwrap_or_else(|| {
            // Never the same twice: an assigner may wait for another one.
            self.ignored.set(self.ignored.get().wrapping_add(1));
            self.ignored.get()
        })
    }

    /// Returns the result of `question`; `None` if it or an earlier one has raised.
    pub(crate) fn try_call<T>(&self, question: impl FnOnce() -> PyResult<T>) -> Option<T> {
        if self.raised.borrow().is_some() {
            return None;
        }
        question().map_err(|why| self.raised.replace(Some(why))).ok()
    }

    /// Returns the choice, unless something has raised.
    pub(crate) fn finish<T>(self, choice: T) -> PyResult<T> {
        self.raised.into_inner().map_or(Ok(choice), Err)
    }
}

fn drawn(py: Python<'_>) -> PyResult<i32> {
    static GETRANDBITS: PyOnceLock<Py<PyAny>> = PyOnceLock::new();
    let bits: u32 = GETRANDBITS.import(py, "random", "getrandbits")?.call1((32,))?.extract()?;
    Ok(bits.cast_signed())
}
