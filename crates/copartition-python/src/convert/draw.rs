//! Supplies random numbers from Python to the assigners, which place records that have no key.
//!
//! The core's assigners take callbacks that cannot fail, but a Python callable can raise.
//! [`RandomDraws`] stores the exception, lets the assigner finish, and returns the exception then.

use std::cell::{Cell, RefCell};

use pyo3::prelude::*;

use crate::convert::integer;
use crate::fork_safety::{OnceValue, find_module, intern};

/// The source of random numbers for one call of an assigner.
///
/// Pass the assigner's result through [`finish`](Self::finish), because the result is meaningless
/// if a callback raised.
pub(crate) struct RandomDraws<'a, 'py> {
    py: Python<'py>,
    /// The user's `draw` callable, or `None` to use `random.getrandbits`.
    draw: Option<&'a Bound<'py, PyAny>>,
    /// The first exception that a callback raised.
    error: RefCell<Option<PyErr>>,
    /// The last placeholder that was returned instead of a random number after an exception.
    placeholder: Cell<i32>,
}

impl<'a, 'py> RandomDraws<'a, 'py> {
    /// Creates a source that calls `draw`, or `random.getrandbits` if `draw` is `None`.
    pub(crate) fn new(py: Python<'py>, draw: Option<&'a Bound<'py, PyAny>>) -> Self {
        Self { py, draw, error: RefCell::new(None), placeholder: Cell::new(0) }
    }

    /// Returns the next random number, or a placeholder once a callback has raised.
    pub(crate) fn next(&self) -> i32 {
        if let Some(number) = self.try_call(|| self.draw_from_python()) {
            return number;
        }
        // Each placeholder is different, because an assigner may draw until it gets a new number.
        self.placeholder.set(self.placeholder.get().wrapping_add(1));
        self.placeholder.get()
    }

    /// Runs a callback and stores its exception. Returns `None` if the callback raises, or if it
    /// was skipped because an earlier callback raised.
    pub(crate) fn try_call<T>(&self, callback: impl FnOnce() -> PyResult<T>) -> Option<T> {
        if self.error.borrow().is_some() {
            return None;
        }
        match callback() {
            Ok(value) => Some(value),
            Err(error) => {
                self.error.replace(Some(error));
                None
            }
        }
    }

    /// Returns the assigner's result, or the stored exception if a callback raised.
    pub(crate) fn finish<T>(self, result: T) -> PyResult<T> {
        match self.error.into_inner() {
            Some(error) => Err(error),
            None => Ok(result),
        }
    }

    fn draw_from_python(&self) -> PyResult<i32> {
        // An assigner may draw forever, and a callable written in C does not check for Ctrl-C.
        self.py.check_signals()?;
        match self.draw {
            Some(draw) => integer::extract_in_range(&draw.call0()?, "draw", i32::MIN..=i32::MAX),
            None => draw_from_random_module(self.py),
        }
    }
}

/// Returns `random.getrandbits(32)` as a signed integer, so that `random.seed` makes it repeatable.
///
/// A program that has not imported `random` cannot have seeded it, and gets `os.urandom` instead. An
/// import here could make a forked child hang, or run the program's own `random.py`.
fn draw_from_random_module(py: Python<'_>) -> PyResult<i32> {
    static GETRANDBITS: OnceValue<Py<PyAny>> = OnceValue::new();
    if GETRANDBITS.get().is_none()
        && let Some(function) = find_module(intern!(py, "random"))?.getattr_opt("getrandbits")?
    {
        GETRANDBITS.get_or_init(py, || function.unbind());
    }

    let Some(getrandbits) = GETRANDBITS.get() else {
        let bytes = py.import("os")?.call_method1("urandom", (4,))?.extract()?;
        return Ok(i32::from_le_bytes(bytes));
    };
    Ok(getrandbits.bind(py).call1((32,))?.extract::<u32>()?.cast_signed())
}
