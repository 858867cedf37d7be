//! Fast paths for the calls that are made for every record: `partition`, `Partitioner.partition`,
//! `Partitioner.hash` and the hash functions.
//!
//! pyo3's argument handling takes longer than hashing a short key. So when the module is loaded,
//! [`install`] replaces each of them with a plain C function, [`trampoline`]. That function
//! computes the result itself if the arguments have the usual types, such as `bytes`, `str`, `int`,
//! `uuid.UUID` and `None`. For every other call, and for every error, it calls the *fallback*: the
//! function that pyo3 generated from [`crate::exports::partitioner`] or [`crate::exports::hash`].
//!
//! The benchmark is `benches/single.py` (`cargo xtask bench single`), which compares the calls
//! with a hand-written C extension and with other libraries. See "one key in Python" in
//! `docs/benchmarks.md`, and the section "Python" of `benches/results/single.md`.

use std::cell::Cell;
use std::ffi::{CString, c_int};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{LazyLock, OnceLock};
use std::{mem, ptr, slice};

use copartition::key::{KeyFormat, ValueBuffer};
use copartition::{PartitionCount, Placement, hash};
use pyo3::exceptions::PyImportError;
use pyo3::ffi::{self, Py_ssize_t, PyCFunctionFastWithKeywords, PyObject};
use pyo3::prelude::*;
use pyo3::types::PyString;

use crate::convert::buffer::copy_builtin_buffer;
use crate::convert::key::{ExactKey, borrow_exact_key};
use crate::convert::key_format::read_plain_value;
use crate::exports::partitioner::Partitioner;
use crate::fork_safety::{OnceValue, intern};
use crate::raw::name_cache;

/// The CPython calling convention of both the trampolines and their fallbacks.
const CALLING_CONVENTION: c_int = ffi::METH_FASTCALL | ffi::METH_KEYWORDS;

/// The partitioner of a call that names none.
static DEFAULT_PARTITIONER: LazyLock<Option<&copartition::Partitioner>> =
    LazyLock::new(|| copartition::Partitioner::named(copartition::Partitioner::DEFAULT_NAME).ok());

thread_local!(static FALLBACK_CALLS: Cell<u64> = const { Cell::new(0) });

/// Returns how many calls on this thread used the fallback instead of the fast path. Tests need
/// this counter, because both paths return the same results.
#[pyfunction]
fn _calls_passed_on() -> u64 {
    FALLBACK_CALLS.get()
}

/// Replaces each function and method that has a fast path.
///
/// # Safety
///
/// `module` must be this extension module during its initialization, so that they are still the
/// functions that pyo3 generated.
pub(crate) unsafe fn install(module: &Bound<'_, PyModule>) -> PyResult<()> {
    module.setattr("_calls_passed_on", wrap_pyfunction!(_calls_passed_on, module)?)?;
    // SAFETY: each call needs the attribute that it replaces to be pyo3's, which the caller
    // guarantees.
    unsafe {
        replace_function::<PartitionFunction>(module)?;
        replace_function::<Murmur2Function>(module)?;
        replace_function::<Crc32Function>(module)?;
        replace_function::<Fnv1aFunction>(module)?;
        replace_function::<KafkajsLegacyFunction>(module)?;
        replace_method::<PartitionMethod>(module.py())?;
        replace_method::<HashMethod>(module.py())
    }
}

/// Replaces the module-level function that `T` names.
///
/// # Safety
///
/// The module's attribute must still be the function that pyo3 generated.
unsafe fn replace_function<T: FastPath>(module: &Bound<'_, PyModule>) -> PyResult<()> {
    let fallback = module.getattr(T::NAME)?;
    // SAFETY: `fallback` must be pyo3's function, which the caller guarantees.
    let definition = unsafe { define_trampoline::<T>(&fallback) }?;
    let module_name = module.name()?;

    // SAFETY: `PyCFunction_GetSelf` needs a C function, which `define_trampoline` has checked. The
    // definition must outlive the new function, and is never freed. `PyCFunction_NewEx` returns a
    // new reference, or NULL with an exception set, as `from_owned_ptr_or_err` requires.
    let function = unsafe {
        let receiver = ffi::PyCFunction_GetSelf(fallback.as_ptr());
        let function = ffi::PyCFunction_NewEx(definition, receiver, module_name.as_ptr());
        Bound::from_owned_ptr_or_err(module.py(), function)?
    };
    module.setattr(T::NAME, function)
}

/// Replaces the method of `Partitioner` that `T` names.
///
/// # Safety
///
/// The class's attribute must still be the method that pyo3 generated.
unsafe fn replace_method<T: FastPath>(py: Python<'_>) -> PyResult<()> {
    // The C API only reveals the C function of a bound method, so an instance is needed.
    let class = py.get_type::<Partitioner>();
    let instance = class.call1((copartition::Partitioner::DEFAULT_NAME, 1))?;
    let fallback = instance.getattr(T::NAME)?;
    // SAFETY: `fallback` must be pyo3's method, which the caller guarantees.
    let definition = unsafe { define_trampoline::<T>(&fallback) }?;

    // SAFETY: `PyDescr_NewMethod` needs a type object, which `class` is, and a definition that
    // outlives the method; the definition is never freed. It returns a new reference, or NULL with
    // an exception set, as `from_owned_ptr_or_err` requires.
    let method = unsafe {
        Bound::from_owned_ptr_or_err(py, ffi::PyDescr_NewMethod(class.as_type_ptr(), definition))?
    };
    class.setattr(T::NAME, method)
}

/// The arguments of a call, as [`CALLING_CONVENTION`] passes them.
struct CallArguments<'a, 'py> {
    py: Python<'py>,
    /// The `self` argument of the C function.
    receiver: *mut PyObject,
    /// The positional arguments, followed by one value for each of `keyword_names`.
    values: &'a [*mut PyObject],
    positional_count: usize,
    /// A tuple with the names of the keyword arguments, or NULL if there are none.
    keyword_names: *mut PyObject,
}

impl CallArguments<'_, '_> {
    /// Returns the key and the `key_format` of a call that has one positional argument and no other
    /// keyword.
    ///
    /// # Safety
    ///
    /// These must be the arguments of the current call.
    #[inline]
    unsafe fn key_and_format(&self) -> Option<(*mut PyObject, Option<*mut PyObject>)> {
        match (self.values, self.positional_count) {
            (&[key], 1) => Some((key, None)),
            (&[key, format], 1) => {
                // SAFETY: `keyword_names` must be a tuple with this index. The calling convention
                // gives it a name for each value after the positional ones.
                let keyword = unsafe { ffi::PyTuple_GetItem(self.keyword_names, 0) };
                (keyword == intern!(self.py, "key_format").as_ptr()).then_some((key, Some(format)))
            }
            _ => None,
        }
    }
}

/// The value that a fast path returns to Python.
#[derive(Clone, Copy)]
enum ReturnValue {
    /// A partition or a hash.
    Integer(u32),
    /// Python's `None`, for a key that does not determine a partition.
    Unassigned,
}

/// A Python function or method that has a fast path.
trait FastPath {
    /// The name of the function in Python.
    const NAME: &str;

    /// Returns the static that stores the fallback, the function that pyo3 generated.
    fn fallback() -> &'static OnceLock<PyCFunctionFastWithKeywords>;

    /// Returns the call's result, or `None` if the fallback must handle the call. It never leaves
    /// a Python exception set.
    ///
    /// # Safety
    ///
    /// `call` must hold the arguments with which Python is currently calling this function.
    unsafe fn try_call(call: &CallArguments<'_, '_>) -> Option<ReturnValue>;
}

/// The fast path of `Partitioner.partition(key, key_format=...)`.
struct PartitionMethod;

impl FastPath for PartitionMethod {
    const NAME: &str = "partition";

    fn fallback() -> &'static OnceLock<PyCFunctionFastWithKeywords> {
        static FALLBACK: OnceLock<PyCFunctionFastWithKeywords> = OnceLock::new();
        &FALLBACK
    }

    #[inline]
    unsafe fn try_call(call: &CallArguments<'_, '_>) -> Option<ReturnValue> {
        // SAFETY: the caller guarantees that these are the arguments of the current call, during
        // which Python keeps them and the receiver alive. The receiver must be a `Partitioner`,
        // which the method descriptor has checked.
        unsafe {
            let (key, format) = call.key_and_format()?;
            let this = Borrowed::from_ptr(call.py, call.receiver).cast_unchecked::<Partitioner>();
            let this = this.get();
            place_key(call.py, this.partitioner, key, format, this.partition_count)
        }
    }
}

/// The fast path of `Partitioner.hash(key, key_format=...)`.
struct HashMethod;

impl FastPath for HashMethod {
    const NAME: &str = "hash";

    fn fallback() -> &'static OnceLock<PyCFunctionFastWithKeywords> {
        static FALLBACK: OnceLock<PyCFunctionFastWithKeywords> = OnceLock::new();
        &FALLBACK
    }

    #[inline]
    unsafe fn try_call(call: &CallArguments<'_, '_>) -> Option<ReturnValue> {
        // SAFETY: the caller guarantees that these are the arguments of the current call, during
        // which Python keeps them and the receiver alive. The receiver must be a `Partitioner`,
        // which the method descriptor has checked.
        unsafe {
            let (key, format) = call.key_and_format()?;
            let this = Borrowed::from_ptr(call.py, call.receiver).cast_unchecked::<Partitioner>();
            let partitioner = this.get().partitioner;
            let format = match format {
                Some(name) => Some(find_key_format(call.py, name)?),
                None => None,
            };
            partitioner.check_key_format(format.unwrap_or_default()).ok()?;
            with_key_bytes(call.py, key, format, |bytes| {
                partitioner.hash(bytes?).ok().map(ReturnValue::Integer)
            })
        }
    }
}

/// The fast path of `partition(key, partitions, partitioner, key_format=...)`. Each argument may be
/// a keyword.
struct PartitionFunction;

impl FastPath for PartitionFunction {
    const NAME: &str = "partition";

    fn fallback() -> &'static OnceLock<PyCFunctionFastWithKeywords> {
        static FALLBACK: OnceLock<PyCFunctionFastWithKeywords> = OnceLock::new();
        &FALLBACK
    }

    #[inline]
    unsafe fn try_call(call: &CallArguments<'_, '_>) -> Option<ReturnValue> {
        let py = call.py;

        // Match the arguments to the parameters. The fourth, `key_format`, must be a keyword.
        let (positional, keyword_values) = call.values.split_at_checked(call.positional_count)?;
        let mut parameters = match *positional {
            [] => [None; 4],
            [key] => [Some(key), None, None, None],
            [key, partitions] => [Some(key), Some(partitions), None, None],
            [key, partitions, name] => [Some(key), Some(partitions), Some(name), None],
            _ => return None,
        };
        for (index, &value) in keyword_values.iter().enumerate() {
            // SAFETY: `keyword_names` must be a tuple with this index. The calling convention
            // gives it a name for each value after the positional ones.
            let keyword = unsafe { ffi::PyTuple_GetItem(call.keyword_names, index as _) };
            let position = parameter_position(py, keyword)?;
            let is_duplicate = parameters.get_mut(position)?.replace(value).is_some();
            if is_duplicate {
                return None;
            }
        }
        let [Some(key), Some(partitions), name, format] = parameters else { return None };

        // SAFETY: the arguments must be alive, which Python guarantees during the call. Each one is
        // read only after its type has been checked, here or in `borrow_bytes`.
        unsafe {
            let partitioner = match name {
                None => (*DEFAULT_PARTITIONER)?,
                Some(name) if ffi::PyUnicode_CheckExact(name) != 0 => {
                    name_cache::get(borrow_bytes(py, name)?)?
                }
                Some(_) => return None,
            };

            if ffi::PyLong_CheckExact(partitions) == 0 {
                return None;
            }
            // On overflow, this returns -1 without setting an exception, and -1 is rejected below.
            let count = ffi::PyLong_AsLongAndOverflow(partitions, &mut 0);
            let count = PartitionCount::new(count.try_into().ok()?)?;

            place_key(py, partitioner, key, format, count)
        }
    }
}

/// Defines the fast path of a hash function, which has the same name in Python and in the core.
macro_rules! hash_fast_path {
    ($type:ident, $function:ident) => {
        struct $type;

        impl FastPath for $type {
            const NAME: &str = stringify!($function);

            fn fallback() -> &'static OnceLock<PyCFunctionFastWithKeywords> {
                static FALLBACK: OnceLock<PyCFunctionFastWithKeywords> = OnceLock::new();
                &FALLBACK
            }

            #[inline]
            unsafe fn try_call(call: &CallArguments<'_, '_>) -> Option<ReturnValue> {
                // SAFETY: the caller guarantees that these are the arguments of the current call,
                // during which Python keeps them alive.
                unsafe {
                    let (data, format) = call.key_and_format()?;
                    let format = match format {
                        Some(name) => Some(find_key_format(call.py, name)?),
                        None => None,
                    };
                    with_key_bytes(call.py, data, format, |bytes| {
                        Some(ReturnValue::Integer(hash::$function(bytes?)))
                    })
                }
            }
        }
    };
}

hash_fast_path!(Murmur2Function, murmur2);
hash_fast_path!(Crc32Function, crc32);
hash_fast_path!(Fnv1aFunction, fnv1a);
hash_fast_path!(KafkajsLegacyFunction, kafkajs_legacy);

/// Returns the position of the parameter of `partition` that a keyword names.
///
/// Python interns the keywords in source code, so comparing addresses is enough. A keyword that was
/// built at run time may not be found, and its call then uses the fallback.
#[inline]
fn parameter_position(py: Python<'_>, keyword: *mut PyObject) -> Option<usize> {
    static NAMES: OnceValue<[Py<PyString>; 4]> = OnceValue::new();

    let names = NAMES.get_or_init(py, || {
        ["key", "partitions", "partitioner", "key_format"]
            .map(|name| PyString::intern(py, name).unbind())
    });
    names.iter().position(|name| name.as_ptr() == keyword)
}

/// Borrows the bytes of an object whose type is exactly `bytes` or `str`. Returns `None` for any
/// other type, and for a `str` that is not valid UTF-8.
///
/// # Safety
///
/// `object` must stay alive as long as the result is used.
#[inline]
unsafe fn borrow_bytes<'a>(py: Python<'a>, object: *mut PyObject) -> Option<&'a [u8]> {
    // SAFETY: the object must outlive the borrow, which the caller guarantees.
    let object = unsafe { Borrowed::from_ptr(py, object) };
    match borrow_exact_key(object) {
        ExactKey::Bytes(bytes) => Some(bytes),
        ExactKey::OtherType => None,
        ExactKey::ExceptionSet => {
            // The fallback will raise the same exception again.
            // SAFETY: the thread must be attached to the interpreter, which `py` proves.
            unsafe { ffi::PyErr_Clear() };
            None
        }
    }
}

/// Returns a key's partition, or `None` if the fallback must handle the key. That includes a key
/// that the partitioner refuses. `format` is the argument `key_format`.
///
/// # Safety
///
/// `key` and `format` must be alive.
#[inline(always)]
unsafe fn place_key(
    py: Python<'_>,
    partitioner: &copartition::Partitioner,
    key: *mut PyObject,
    format: Option<*mut PyObject>,
    partition_count: PartitionCount,
) -> Option<ReturnValue> {
    let place = move |bytes: Option<&[u8]>| match partitioner.place(bytes, partition_count) {
        Placement::Partition(partition) => Some(ReturnValue::Integer(partition)),
        Placement::Unassigned => Some(ReturnValue::Unassigned),
        _ => None,
    };
    // SAFETY: both objects must be alive, which the caller guarantees.
    unsafe {
        let Some(name) = format else { return with_key_bytes(py, key, None, place) };
        let format = find_key_format(py, name)?;
        partitioner.check_key_format(format).ok()?;
        with_key_bytes(py, key, Some(format), place)
    }
}

/// Returns the key format that an object names, if its type is exactly `str`.
///
/// Python interns the string literals that look like identifiers, so comparing addresses usually
/// finds the format. Other names, such as one from a configuration file, are compared as text.
///
/// # Safety
///
/// `name` must be alive.
#[inline(always)]
unsafe fn find_key_format(py: Python<'_>, name: *mut PyObject) -> Option<KeyFormat> {
    static NAMES: OnceValue<[(Py<PyString>, KeyFormat); KeyFormat::ALL.len()]> = OnceValue::new();

    let names = NAMES.get_or_init(py, || {
        KeyFormat::ALL.map(|format| (PyString::intern(py, format.name()).unbind(), format))
    });
    if let Some(&(_, format)) = names.iter().find(|(interned, _)| interned.as_ptr() == name) {
        return Some(format);
    }

    // SAFETY: both calls need a live object, which the caller guarantees.
    let name = unsafe {
        if ffi::PyUnicode_CheckExact(name) == 0 {
            return None;
        }
        borrow_bytes(py, name)?
    };
    KeyFormat::ALL.into_iter().find(|format| format.name().as_bytes() == name)
}

/// Calls `consume` with a key's bytes in `format`, or with `None` for a null key. Returns `None`
/// for a key of an unusual type, and for an invalid one.
///
/// # Safety
///
/// `key` must be alive.
#[inline(always)]
unsafe fn with_key_bytes(
    py: Python<'_>,
    key: *mut PyObject,
    format: Option<KeyFormat>,
    consume: impl FnOnce(Option<&[u8]>) -> Option<ReturnValue>,
) -> Option<ReturnValue> {
    // SAFETY: the object must outlive the borrow, which the caller guarantees.
    let object = unsafe { Borrowed::from_ptr(py, key) };
    match format {
        None => {
            // SAFETY: the object must outlive the borrow, which the caller guarantees.
            if let Some(bytes) = unsafe { borrow_bytes(py, key) } {
                return consume(Some(bytes));
            }
        }
        Some(format) => {
            if let Some(value) = read_plain_value(object, format) {
                return consume(Some(format.encode_value(value, &mut ValueBuffer::default())?));
            }
        }
    }

    if object.is_none() {
        return consume(None);
    }
    consume(Some(&copy_key(object, format)?))
}

/// Returns the bytes of a mutable buffer without a format, or of a `str` in `format`. It is not
/// inlined, so that it does not slow down the keys that need no allocation.
#[inline(never)]
fn copy_key(key: Borrowed<'_, '_, PyAny>, format: Option<KeyFormat>) -> Option<Vec<u8>> {
    let Some(format) = format else { return copy_builtin_buffer(&key) };
    if !key.is_exact_instance_of::<PyString>() {
        return None;
    }

    // SAFETY: the object must outlive the borrow, and `key` keeps it alive.
    let text = unsafe { borrow_bytes(key.py(), key.as_ptr()) }?;
    let mut encoded = Vec::new();
    format.encode(text, &mut encoded).ok()?;
    Some(encoded)
}

/// Stores `fallback` for `T`, and returns a method definition for `T`'s [`trampoline`] that has the
/// fallback's signature and docstring.
///
/// # Safety
///
/// `fallback` must be the function that `T` replaces, because it is later called with the
/// trampoline's receiver.
unsafe fn define_trampoline<T: FastPath>(
    fallback: &Bound<'_, PyAny>,
) -> PyResult<*mut ffi::PyMethodDef> {
    // SAFETY: both calls need a live object, which `Bound` guarantees. They check themselves that
    // it is a C function.
    let (flags, function) = unsafe {
        (
            ffi::PyCFunction_GetFlags(fallback.as_ptr()),
            ffi::PyCFunction_GetFunction(fallback.as_ptr()),
        )
    };
    let has_expected_convention = flags & !ffi::METH_STATIC == CALLING_CONVENTION;
    let function = match function {
        // SAFETY: the function must really have this signature, which its flags declare.
        Some(function) if has_expected_convention => unsafe {
            mem::transmute::<ffi::PyCFunction, PyCFunctionFastWithKeywords>(function)
        },
        _ => return Err(PyImportError::new_err("pyo3 passes arguments in an unexpected way")),
    };
    T::fallback().get_or_init(|| function);

    // CPython takes a C function's signature from the start of its docstring.
    let signature = fallback.getattr("__text_signature__")?;
    let docstring = fallback.getattr("__doc__")?;
    let docstring = CString::new(format!("{}{signature}\n--\n\n{docstring}", T::NAME))?;

    // The definition and its strings are leaked, because Python uses them until the process ends.
    Ok(Box::into_raw(Box::new(ffi::PyMethodDef {
        ml_name: CString::new(T::NAME)?.into_raw(),
        ml_meth: ffi::PyMethodDefPointer { PyCFunctionFastWithKeywords: trampoline::<T> },
        ml_flags: CALLING_CONVENTION,
        ml_doc: docstring.into_raw(),
    })))
}

/// The C function that Python calls: tries the fast path of `T`, and then its fallback.
///
/// # Safety
///
/// The thread must be attached to the interpreter, and the arguments must follow
/// [`CALLING_CONVENTION`]. Both hold when Python is the caller.
unsafe extern "C" fn trampoline<T: FastPath>(
    receiver: *mut PyObject,
    values: *const *mut PyObject,
    positional_count: Py_ssize_t,
    keyword_names: *mut PyObject,
) -> *mut PyObject {
    // SAFETY: the caller guarantees an attached thread and the calling convention. By that
    // convention, `keyword_names` is NULL or a tuple, and `values` holds the positional arguments
    // and one value per keyword.
    let call = unsafe {
        let keyword_count =
            if keyword_names.is_null() { 0 } else { ffi::PyTuple_Size(keyword_names) };
        let count = positional_count + keyword_count;
        CallArguments {
            py: Python::assume_attached(),
            receiver,
            // If there are no arguments, the pointer may be NULL, which a slice does not allow.
            values: if count > 0 { slice::from_raw_parts(values, count as _) } else { &[] },
            positional_count: positional_count as _,
            keyword_names,
        }
    };

    // A panic is ignored here. It happens again in the fallback, where pyo3 makes it an exception.
    // SAFETY: `call` must describe the current call, and was built from its arguments above.
    let result = catch_unwind(AssertUnwindSafe(|| unsafe { T::try_call(&call) }));
    if let Ok(Some(value)) = result {
        // SAFETY: the thread must be attached, which the caller guarantees.
        return unsafe {
            match value {
                ReturnValue::Integer(number) => ffi::PyLong_FromLongLong(number.into()),
                ReturnValue::Unassigned => ffi::Py_GetConstant(ffi::Py_CONSTANT_NONE),
            }
        };
    }

    FALLBACK_CALLS.set(FALLBACK_CALLS.get() + 1);
    match T::fallback().get() {
        // SAFETY: the fallback needs this receiver and this calling convention, as
        // `define_trampoline` requires and checks. The arguments are passed on unchanged.
        Some(fallback) => unsafe { fallback(receiver, values, positional_count, keyword_names) },
        // This cannot happen: `define_trampoline` stores the fallback before it returns.
        None => ptr::null_mut(),
    }
}
