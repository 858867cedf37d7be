//! Loads shared libraries with `dlopen`, so that the benchmarks can call librdkafka and
//! libcopartition without linking them.

use std::ffi::{CStr, CString, c_char, c_void};

/// A shared library that stays loaded for as long as the program runs.
pub(crate) struct Library(*mut c_void);

impl Library {
    /// Loads a library by its path.
    pub(crate) fn open(path: &str) -> Result<Self, String> {
        let name = CString::new(path).map_err(|_| format!("not a path: {path}"))?;
        // SAFETY: `name` is NUL-terminated. Loading runs the library's initializers, and the
        // benchmarks load only libcopartition and a pinned librdkafka, which are trusted.
        let handle = unsafe { libc::dlopen(name.as_ptr(), libc::RTLD_NOW | libc::RTLD_LOCAL) };
        if handle.is_null() {
            // SAFETY: after a failed `dlopen`, `dlerror` returns a NUL-terminated string.
            let message = unsafe { CStr::from_ptr(libc::dlerror()) };
            return Err(message.to_string_lossy().into_owned());
        }
        Ok(Self(handle))
    }

    /// Looks up an exported function.
    ///
    /// # Safety
    ///
    /// `F` must be the function pointer type of the symbol `name`.
    pub(crate) unsafe fn function<F: Copy>(&self, name: &CStr) -> Result<F, String> {
        const { assert!(size_of::<F>() == size_of::<*mut c_void>()) };
        // SAFETY: the handle is never closed, and `name` is NUL-terminated.
        let symbol = unsafe { libc::dlsym(self.0, name.as_ptr()) };
        if symbol.is_null() {
            return Err(format!("the library does not export {name:?}"));
        }
        // SAFETY: the caller guarantees that the symbol has type `F`. It was checked for NULL, and
        // the assertion above shows that `F` has the size of a pointer.
        Ok(unsafe { std::mem::transmute_copy(&symbol) })
    }
}

/// The type of librdkafka's `rd_kafka_msg_partitioner_*` functions. The arguments are the topic,
/// the key, its length, the partition count and two opaque pointers.
pub(crate) type RdkafkaPartitioner =
    unsafe extern "C" fn(*const c_void, *const c_void, usize, i32, *mut c_void, *mut c_void) -> i32;

/// Returns the version string of a loaded librdkafka.
pub(crate) fn librdkafka_version(library: &Library) -> Result<String, String> {
    // SAFETY: rdkafka.h declares the function as `const char *rd_kafka_version_str(void)`.
    let version_str: unsafe extern "C" fn() -> *const c_char =
        unsafe { library.function(c"rd_kafka_version_str")? };
    // SAFETY: `rd_kafka_version_str` has no preconditions, and returns a static NUL-terminated
    // string.
    let version = unsafe { CStr::from_ptr(version_str()) };
    Ok(version.to_string_lossy().into_owned())
}
