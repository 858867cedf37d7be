//! Python's own objects from an iterable, read in blocks.

use pyo3::ffi;
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyIterator, PyList, PyString, PyTuple};

use crate::convert::error::{key_type_error, type_name};

/// How many Python keys are read before they are placed: they are then still in the cache.
pub(crate) const BLOCK_LEN: usize = 1024;

/// Python's own objects.
pub(crate) enum ObjectSource<'py> {
    List(Bound<'py, PyList>),
    Tuple(Bound<'py, PyTuple>),
    Others(Bound<'py, PyIterator>),
}

impl<'py> ObjectSource<'py> {
    /// Uses a list or a tuple directly, and iterates over everything else.
    pub(crate) fn new(name: &str, objects: &Bound<'py, PyAny>) -> PyResult<Self> {
        if let Ok(list) = objects.cast_exact::<PyList>() {
            return Ok(Self::List(list.clone()));
        }
        if let Ok(tuple) = objects.cast_exact::<PyTuple>() {
            return Ok(Self::Tuple(tuple.clone()));
        }
        Ok(Self::Others(iterate_argument(name, objects)?))
    }

    /// Returns up to one block of objects from `first` on.
    ///
    /// A generator may change an object to make the next one. So `copy` gets each object of an iterator
    /// at once, with its row, and returns one that cannot change.
    pub(crate) fn block(
        &self,
        py: Python<'py>,
        first: usize,
        copy: impl Fn(usize, Bound<'py, PyAny>) -> PyResult<Bound<'py, PyAny>>,
    ) -> PyResult<ObjectBlock<'py>> {
        let objects = match self {
            Self::List(list) => list.get_slice(first, first + BLOCK_LEN),
            Self::Tuple(tuple) => {
                let len = tuple.len().saturating_sub(first).min(BLOCK_LEN);
                let objects = tuple.clone().into_any();
                return Ok(ObjectBlock { objects, first, len, item: ffi::PyTuple_GetItem });
            }
            Self::Others(iterator) => {
                let rows = (first..first + BLOCK_LEN).zip(iterator.clone());
                let taken: PyResult<Vec<_>> =
                    rows.map(|(row, object)| copy(row, object?)).collect();
                PyList::new(py, taken?)?
            }
        };
        let len = objects.len();
        Ok(ObjectBlock { objects: objects.into_any(), first: 0, len, item: ffi::PyList_GetItem })
    }
}

type Item = unsafe extern "C" fn(*mut ffi::PyObject, isize) -> *mut ffi::PyObject;

/// Some objects of a tuple, or of a copied part of a list: they stay the same and alive even if the
/// original list changes.
pub(crate) struct ObjectBlock<'py> {
    objects: Bound<'py, PyAny>,
    first: usize,
    len: usize,
    item: Item,
}

impl<'py> ObjectBlock<'py> {
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = Borrowed<'_, 'py, PyAny>> {
        (self.first..self.first + self.len).map(|row| {
            // SAFETY: the function is for this type, the row exists and fits in an isize, and the
            // borrowed object stays in the tuple or list.
            unsafe {
                let object = (self.item)(self.objects.as_ptr(), row as isize);
                Borrowed::from_ptr(self.objects.py(), object)
            }
        })
    }
}

/// Iterates over the argument `name`. Text and bytes are refused: their characters would be read as
/// elements.
pub(crate) fn iterate_argument<'py>(
    name: &str,
    values: &Bound<'py, PyAny>,
) -> PyResult<Bound<'py, PyIterator>> {
    let is_text = values.is_instance_of::<PyString>() || values.is_instance_of::<PyBytes>();
    if is_text || !values.hasattr("__iter__")? {
        let got = type_name(values)?;
        let wanted = copartition::Error::argument_type(name, "an iterable", got);
        return Err(key_type_error(values.py(), &wanted));
    }
    values.try_iter()
}
