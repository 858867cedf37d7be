//! Reads the elements of a Python list, tuple or other iterable, one block at a time.
//!
//! An [`ObjectBlock`] keeps its elements alive, so that [`super::object_keys`] can borrow their
//! bytes instead of copying them.

use copartition::Error;
use pyo3::ffi;
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyIterator, PyList, PyString, PyTuple};

use crate::convert::error::{key_type_error, type_name};
use crate::fork_safety::intern;

/// The number of objects in a full block. It is small enough that the keys are still in the CPU
/// cache when they are hashed.
pub(crate) const BLOCK_LEN: usize = 1024;

/// The advice for a mapping that was passed as keys, to a function without `weights`.
pub(crate) const SELECT_KEYS_HINT: &str =
    "pass one column, such as mapping[\"id\"], or mapping.keys() for each key once";

/// An iterable of Python objects. Lists and tuples are indexed, which is faster than iterating.
pub(crate) enum ObjectSource<'py> {
    List(Bound<'py, PyList>),
    Tuple(Bound<'py, PyTuple>),
    Iterator(Bound<'py, PyIterator>),
}

impl<'py> ObjectSource<'py> {
    /// Prepares to read the keys in `iterable`. `name` is the name of the Python argument, for
    /// error messages.
    ///
    /// # Errors
    ///
    /// The errors of [`iterate_keys`].
    pub(crate) fn new(name: &str, iterable: &Bound<'py, PyAny>) -> PyResult<Self> {
        // Only the exact types are indexed, because a subclass may override `__iter__`.
        if let Ok(list) = iterable.cast_exact::<PyList>() {
            return Ok(Self::List(list.clone()));
        }
        if let Ok(tuple) = iterable.cast_exact::<PyTuple>() {
            return Ok(Self::Tuple(tuple.clone()));
        }
        Ok(Self::Iterator(iterate_keys(name, iterable, SELECT_KEYS_HINT)?))
    }

    /// Returns the next block, whose first object has the index `first_row`. A block with fewer
    /// than [`BLOCK_LEN`] objects is the last.
    ///
    /// A generator may yield the same mutable object repeatedly, with different contents. So each
    /// object from an iterator is immediately passed to `freeze`, along with its row, and is
    /// replaced with the immutable object that `freeze` returns.
    pub(crate) fn read_block(
        &self,
        py: Python<'py>,
        first_row: usize,
        freeze: impl Fn(usize, Bound<'py, PyAny>) -> PyResult<Bound<'py, PyAny>>,
    ) -> PyResult<ObjectBlock<'py>> {
        match self {
            Self::List(list) => {
                Ok(ObjectBlock::from_private_list(list.get_slice(first_row, first_row + BLOCK_LEN)))
            }
            Self::Tuple(tuple) => Ok(ObjectBlock {
                container: tuple.clone().into_any(),
                start: first_row,
                len: tuple.len().saturating_sub(first_row).min(BLOCK_LEN),
                get_item: ffi::PyTuple_GetItem,
            }),
            Self::Iterator(iterator) => {
                // With `collect`, pyo3 would import `operator` for the iterator's length.
                let mut objects = Vec::new();
                for (row, object) in (first_row..first_row + BLOCK_LEN).zip(iterator.clone()) {
                    objects.push(freeze(row, object?)?);
                }
                Ok(ObjectBlock::from_private_list(PyList::new(py, objects)?))
            }
        }
    }
}

/// The signature of `PyList_GetItem` and `PyTuple_GetItem`, which return a borrowed reference.
type GetItemFn = unsafe extern "C" fn(*mut ffi::PyObject, isize) -> *mut ffi::PyObject;

/// A range of elements of a tuple, or of a list that no Python code has a reference to.
///
/// The elements therefore stay alive and in place even if the caller's list changes meanwhile.
pub(crate) struct ObjectBlock<'py> {
    container: Bound<'py, PyAny>,
    /// The index in `container` of the block's first element.
    start: usize,
    len: usize,
    /// The C function for the type of `container`.
    get_item: GetItemFn,
}

impl<'py> ObjectBlock<'py> {
    /// Wraps all elements of a newly created list.
    fn from_private_list(list: Bound<'py, PyList>) -> Self {
        let len = list.len();
        Self { container: list.into_any(), start: 0, len, get_item: ffi::PyList_GetItem }
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Iterates over borrowed references to the elements.
    ///
    /// This calls the C API, because pyo3's list iterator would update the reference count of every
    /// key. The benchmark is `benches/batches.py` (`cargo xtask bench columns`): see "a list of
    /// keys in Python" in `docs/benchmarks.md`.
    pub(crate) fn iter(&self) -> impl Iterator<Item = Borrowed<'_, 'py, PyAny>> {
        (self.start..self.start + self.len).map(|index| {
            // SAFETY: `get_item` must match the container's type, and the index must exist (so it
            // fits in an `isize`); `read_block` ensures both. The element must outlive the borrow,
            // which holds because the block owns the container and nothing changes it.
            unsafe {
                let object = (self.get_item)(self.container.as_ptr(), index as isize);
                Borrowed::from_ptr(self.container.py(), object)
            }
        })
    }
}

/// Returns an iterator over the argument `name`, which holds keys.
///
/// # Errors
///
/// The errors of [`iterate_column`], and `KeyTypeError` for an open file, because each line would
/// be hashed with its line break.
pub(crate) fn iterate_keys<'py>(
    name: &str,
    keys: &Bound<'py, PyAny>,
    mapping_hint: &str,
) -> PyResult<Bound<'py, PyIterator>> {
    let py = keys.py();
    // Some files, such as that of `tempfile.NamedTemporaryFile`, do not inherit from `io.IOBase`.
    if keys.hasattr(intern!(py, "readline"))? {
        let actual = format!(
            "an open file ({}), whose lines end with a line break: pass file.read().splitlines()",
            type_name(keys)?
        );
        return Err(key_type_error(py, &Error::argument_type(name, "an iterable of keys", actual)));
    }
    iterate_column(name, keys, mapping_hint)
}

/// Returns an iterator over the argument `name`, which has one value for each record.
///
/// # Errors
///
/// The errors of [`iterate_argument`], and `KeyTypeError` with `mapping_hint` for a mapping,
/// because its values would be ignored.
pub(crate) fn iterate_column<'py>(
    name: &str,
    column: &Bound<'py, PyAny>,
    mapping_hint: &str,
) -> PyResult<Bound<'py, PyIterator>> {
    // pyo3's `PyMapping` would import `collections.abc`. Its classes are defined in this module,
    // which `os` has already imported.
    let py = column.py();
    let mapping = py.import(intern!(py, "_collections_abc"))?.getattr(intern!(py, "Mapping"))?;
    if column.is_instance(&mapping)? {
        let actual = format!("a mapping ({}): {mapping_hint}", type_name(column)?);
        let error = Error::argument_type(name, "a list or another column", actual);
        return Err(key_type_error(py, &error));
    }
    iterate_argument(name, column)
}

/// Returns an iterator over the argument `name`.
///
/// # Errors
///
/// `KeyTypeError` if the argument is not iterable. A `str` or `bytes` is rejected too, because each
/// of its characters would be read as an element.
pub(crate) fn iterate_argument<'py>(
    name: &str,
    iterable: &Bound<'py, PyAny>,
) -> PyResult<Bound<'py, PyIterator>> {
    let is_string = iterable.is_instance_of::<PyString>() || iterable.is_instance_of::<PyBytes>();
    if is_string || !iterable.hasattr("__iter__")? {
        let error = Error::argument_type(name, "an iterable", type_name(iterable)?);
        return Err(key_type_error(iterable.py(), &error));
    }
    iterable.try_iter()
}
