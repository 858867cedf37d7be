//! Helpers for the arguments of exported functions: their names in errors, and their defaults.

use std::fmt::{self, Display, Formatter};

use pyo3::prelude::*;

/// The argument in which the caller passed a key.
///
/// It displays as the argument's name in an error message, and decides which
/// [hints](crate::convert::hint) that message gets.
#[derive(Clone, Copy)]
pub(crate) enum Argument<'a> {
    /// The `key` argument of a function that takes a single key.
    Key,
    /// An element of a column of keys, displayed like `keys[3]`.
    Row { column: &'a str, index: u64 },
    /// A named argument of a serializer, such as `payload`. Its errors get no hints.
    Other(&'a str),
}

impl Display for Argument<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Key => f.write_str("key"),
            Self::Row { column, index } => write!(f, "{column}[{index}]"),
            Self::Other(name) => f.write_str(name),
        }
    }
}

/// Wraps every passed argument in `Some`, even Python's `None`. Use it with `from_py_with`.
///
/// pyo3 normally converts both an omitted argument and an explicit `None` to `Option::None`. With
/// this function, only an omitted argument gets the default, and `None` can be rejected.
#[expect(clippy::unnecessary_wraps, reason = "`from_py_with` requires a `PyResult`")]
pub(crate) fn keep_explicit_none<'py>(
    argument: &Bound<'py, PyAny>,
) -> PyResult<Option<Bound<'py, PyAny>>> {
    Ok(Some(argument.clone()))
}
