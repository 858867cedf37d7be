//! Shortcuts for `partition` and `Partitioner.partition`, which are called for every record.
//!
//! pyo3's call layer takes longer than the hash of a short key. So when the module is loaded, a plain
//! C function takes the place of each. It places the key itself if the arguments are exactly `bytes`,
//! `str` and `int`. Every other call, and every error, is passed on to the function that pyo3 made.

use std::cell::Cell;
use std::ffi::{CString, c_int, c_long};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::OnceLock;
use std::{mem, ptr, slice};

use copartition::{PartitionCount, Placement};
use pyo3::exceptions::PyImportError;
use pyo3::ffi::{self, Py_ssize_t, PyCFunctionFastWithKeywords, PyObject};
use pyo3::intern;
use pyo3::prelude::*;

use crate::convert::key::{ExactKey, borrow_exact_key};
use crate::exports::partitioner::Partitioner;
use crate::raw::name_cache;

/// How Python passes the arguments, both to the shortcuts and to pyo3's functions.
const CONVENTION: c_int = ffi::METH_FASTCALL | ffi::METH_KEYWORDS;

thread_local!(static PASSED_ON: Cell<u64> = const { Cell::new(0) });

/// Returns how many calls of this thread were passed on. A test cannot see that in their results.
#[pyfunction]
fn _calls_passed_on() -> u64 {
    PASSED_ON.get()
}

/// Replaces the function and the method in the module.
///
/// # Safety
///
/// The module must be this extension during its initialization, so that `partition` and
/// `Partitioner.partition` are still the functions that pyo3 made.
pub(crate) unsafe fn install(module: &Bound<'_, PyModule>) -> PyResult<()> {
    let py = module.py();
    module.setattr("_calls_passed_on", wrap_pyfunction!(_calls_passed_on, module)?)?;
    let general = module.getattr("partition")?;
    // SAFETY: the caller guarantees that this is pyo3's `partition`.
    let (definition, name) = (unsafe { define::<Function>(&general) }?, module.name()?);
    // SAFETY: the definition is never freed, `define` has checked that `general` is a C function, and the
    // result is a new reference or NULL with an exception set.
    let function = unsafe {
        let receiver = ffi::PyCFunction_GetSelf(general.as_ptr());
        Bound::from_owned_ptr_or_err(
            py,
            ffi::PyCFunction_NewEx(definition, receiver, name.as_ptr()),
        )?
    };
    module.setattr("partition", function)?;

    // Only a bound method tells its C function. This also stores the default among the used names.
    let class = py.get_type::<Partitioner>();
    let bound = class.call1((copartition::Partitioner::DEFAULT_NAME, 1))?.getattr("partition")?;
    // SAFETY: the caller guarantees that this is pyo3's `Partitioner.partition`.
    let definition = unsafe { define::<Method>(&bound) }?;
    // SAFETY: as above, and the class is a type object.
    let method = unsafe {
        Bound::from_owned_ptr_or_err(py, ffi::PyDescr_NewMethod(class.as_type_ptr(), definition))?
    };
    class.setattr("partition", method)
}

/// The arguments of a call: first the positional ones, then one for each of `keywords`.
struct Call<'a, 'py> {
    py: Python<'py>,
    receiver: *mut PyObject,
    arguments: &'a [*mut PyObject],
    positional: usize,
    /// A tuple of names, or NULL.
    keywords: *mut PyObject,
}

/// A function that has a shortcut.
trait Shortcut {
    /// Where pyo3's function is kept.
    fn general() -> &'static OnceLock<PyCFunctionFastWithKeywords>;

    /// Returns the partition; `None`, with no exception set, if pyo3's function must answer.
    ///
    /// # Safety
    ///
    /// The call must be the one that Python is making.
    unsafe fn place(call: &Call<'_, '_>) -> Option<u32>;
}

/// `Partitioner.partition(key)`.
struct Method;

impl Shortcut for Method {
    fn general() -> &'static OnceLock<PyCFunctionFastWithKeywords> {
        static GENERAL: OnceLock<PyCFunctionFastWithKeywords> = OnceLock::new();
        &GENERAL
    }

    #[inline]
    unsafe fn place(call: &Call<'_, '_>) -> Option<u32> {
        let (&[key], 1) = (call.arguments, call.positional) else { return None };
        // SAFETY: both objects are alive, and the method descriptor has checked the receiver's type.
        unsafe {
            let this = Borrowed::from_ptr(call.py, call.receiver).cast_unchecked::<Partitioner>();
            placed(this.get().partitioner, bytes(call.py, key)?, this.get().n)
        }
    }
}

/// `partition(key, partitions, partitioner)`, with any of them as keywords.
struct Function;

impl Shortcut for Function {
    fn general() -> &'static OnceLock<PyCFunctionFastWithKeywords> {
        static GENERAL: OnceLock<PyCFunctionFastWithKeywords> = OnceLock::new();
        &GENERAL
    }

    #[inline]
    unsafe fn place(call: &Call<'_, '_>) -> Option<u32> {
        let py = call.py;
        let mut parameters = [None; 3];
        for (at, &argument) in call.arguments.iter().enumerate() {
            let parameter = match at.checked_sub(call.positional) {
                None => at,
                // SAFETY: the tuple has a name for each argument after the positional ones.
                Some(at) => parameter(py, unsafe { ffi::PyTuple_GetItem(call.keywords, at as _) })?,
            };
            if parameters.get_mut(parameter)?.replace(argument).is_some() {
                return None;
            }
        }
        let [Some(key), Some(partitions), name] = parameters else { return None };
        // SAFETY: the arguments are alive, and each is read after a check of its type.
        unsafe {
            let name = match name {
                None => copartition::Partitioner::DEFAULT_NAME.as_bytes(),
                Some(name) if ffi::PyUnicode_CheckExact(name) != 0 => bytes(py, name)?,
                Some(_) => return None,
            };
            if ffi::PyLong_CheckExact(partitions) == 0 {
                return None;
            }
            // After an overflow it is -1, and no exception is set.
            let count = ffi::PyLong_AsLongAndOverflow(partitions, &mut 0);
            let n = PartitionCount::new(count.try_into().ok()?)?;
            placed(name_cache::get(name)?, bytes(py, key)?, n)
        }
    }
}

/// Returns the position of a keyword's parameter. Python interns the keywords in source code, so their
/// addresses can be compared.
#[inline]
fn parameter(py: Python<'_>, keyword: *mut PyObject) -> Option<usize> {
    let names = [intern!(py, "key"), intern!(py, "partitions"), intern!(py, "partitioner")];
    names.iter().position(|name| name.as_ptr() == keyword)
}

/// Reads an object that is exactly `bytes` or `str`.
///
/// # Safety
///
/// The object must be alive as long as the result is used.
#[inline]
unsafe fn bytes<'a>(py: Python<'a>, object: *mut PyObject) -> Option<&'a [u8]> {
    // SAFETY: the caller guarantees it.
    match borrow_exact_key(unsafe { Borrowed::from_ptr(py, object) }) {
        ExactKey::Bytes(bytes) => Some(bytes),
        ExactKey::Other => None,
        ExactKey::Raised => {
            // SAFETY: the thread is attached. pyo3's function raises the exception again.
            unsafe { ffi::PyErr_Clear() };
            None
        }
    }
}

#[inline]
fn placed(partitioner: &copartition::Partitioner, key: &[u8], n: PartitionCount) -> Option<u32> {
    match partitioner.place(Some(key), n) {
        Placement::Partition(partition) => Some(partition),
        _ => None,
    }
}

/// Keeps pyo3's function, and returns the definition of its shortcut, with the same docstring.
///
/// # Safety
///
/// `general` must be the function that `T` replaces, because it is later called with the shortcut's
/// receiver.
unsafe fn define<T: Shortcut>(general: &Bound<'_, PyAny>) -> PyResult<*mut ffi::PyMethodDef> {
    // SAFETY: both calls check that the object is a C function, and its flags say what its signature is.
    let function = unsafe {
        let is_usable =
            ffi::PyCFunction_GetFlags(general.as_ptr()) & !ffi::METH_STATIC == CONVENTION;
        ffi::PyCFunction_GetFunction(general.as_ptr())
            .filter(|_| is_usable)
            .map(|it| mem::transmute::<ffi::PyCFunction, PyCFunctionFastWithKeywords>(it))
    };
    let unusable = || PyImportError::new_err("pyo3 passes arguments in an unexpected way");
    let function = function.ok_or_else(unusable)?;
    T::general().get_or_init(|| function);
    let (signature, doc) = (general.getattr("__text_signature__")?, general.getattr("__doc__")?);
    // Python keeps both pointers until the process ends.
    Ok(Box::into_raw(Box::new(ffi::PyMethodDef {
        ml_name: c"partition".as_ptr(),
        ml_meth: ffi::PyMethodDefPointer { PyCFunctionFastWithKeywords: enter::<T> },
        ml_flags: CONVENTION,
        ml_doc: CString::new(format!("partition{signature}\n--\n\n{doc}"))?.into_raw(),
    })))
}

/// # Safety
///
/// Only Python calls it, with its thread attached, by the convention [`CONVENTION`].
unsafe extern "C" fn enter<T: Shortcut>(
    receiver: *mut PyObject,
    arguments: *const *mut PyObject,
    positional: Py_ssize_t,
    keywords: *mut PyObject,
) -> *mut PyObject {
    // SAFETY: the convention says that `keywords` is NULL or a tuple, and how many arguments there are.
    // A partition is below 2^31, which every C long holds.
    unsafe {
        let count = positional + if keywords.is_null() { 0 } else { ffi::PyTuple_Size(keywords) };
        let call = Call {
            py: Python::assume_attached(),
            receiver,
            // Without arguments, the pointer may be NULL.
            arguments: if count > 0 { slice::from_raw_parts(arguments, count as _) } else { &[] },
            positional: positional as _,
            keywords,
        };
        // A panic happens again in pyo3's function, which makes an exception of it.
        if let Ok(Some(partition)) = catch_unwind(AssertUnwindSafe(|| T::place(&call))) {
            return ffi::PyLong_FromLong(partition as c_long);
        }
        PASSED_ON.set(PASSED_ON.get() + 1);
        let general = T::general().get();
        general.map_or(ptr::null_mut(), |it| it(receiver, arguments, positional, keywords))
    }
}
