//! Consumes an `ArrowArrayStream`, the struct of the Arrow C stream interface.
//!
//! arrow-rs defines this struct in `arrow-array`, but its reader only accepts streams of tables. We
//! also need streams of plain arrays, which is how pyarrow and Polars export a chunked column.

use std::ffi::{CStr, c_char, c_int, c_void};
use std::mem::ManuallyDrop;

use copartition::Error;

use super::c_data::{ArrowArray, ArrowSchema, CData};

/// A sequence of arrays with the same schema. The producer (the exporting library) sets all fields.
#[repr(C)]
pub(crate) struct ArrowArrayStream {
    get_schema: Option<unsafe extern "C" fn(*mut ArrowArrayStream, *mut ArrowSchema) -> c_int>,
    get_next: Option<unsafe extern "C" fn(*mut ArrowArrayStream, *mut ArrowArray) -> c_int>,
    get_last_error: Option<unsafe extern "C" fn(*mut ArrowArrayStream) -> *const c_char>,
    release: Option<unsafe extern "C" fn(*mut ArrowArrayStream)>,
    private_data: *mut c_void,
}

impl ArrowArrayStream {
    /// Returns the schema that all arrays of the stream have.
    pub(crate) fn schema(&mut self) -> Result<ArrowSchema, Error> {
        let get_schema =
            self.get_schema.ok_or_else(|| Error::column("the Arrow stream has no schema"))?;
        // SAFETY: the callback must belong to this stream, and was just read from it.
        let schema = unsafe { self.call_producer(get_schema) }?;
        schema.ok_or_else(|| Error::column("the Arrow schema was released"))
    }

    /// Returns the next array, or `None` at the end of the stream.
    pub(crate) fn next_array(&mut self) -> Result<Option<ArrowArray>, Error> {
        let get_next =
            self.get_next.ok_or_else(|| Error::column("the Arrow stream has no arrays"))?;
        // SAFETY: the callback must belong to this stream, and was just read from it.
        unsafe { self.call_producer(get_next) }
    }

    /// Calls a callback that fills in a struct. Returns `None` if that struct is marked as
    /// released, which is how `get_next` signals the end of the stream.
    ///
    /// # Safety
    ///
    /// `callback` must be this stream's own `get_schema` or `get_next`.
    unsafe fn call_producer<T: CData>(
        &mut self,
        callback: unsafe extern "C" fn(*mut Self, *mut T) -> c_int,
    ) -> Result<Option<T>, Error> {
        // The output starts as released, in case the producer writes nothing. It is `ManuallyDrop`
        // because the output of a failed call must not be released.
        let mut output = ManuallyDrop::new(T::released());
        // SAFETY: the callback needs its own stream, which the caller guarantees, and a writable
        // output, which is the local above.
        let status = unsafe { callback(self, &raw mut *output) };

        if status != 0 {
            // SAFETY: the stream's last call must have failed, which the status shows.
            let detail = unsafe { self.last_error_suffix() };
            return Err(Error::column(format_args!(
                "the Arrow stream failed with {status}{detail}"
            )));
        }

        let output = ManuallyDrop::into_inner(output);
        if output.is_released() {
            return Ok(None);
        }
        Ok(Some(output))
    }

    /// Returns `": "` followed by the producer's error message, or an empty string if it has none.
    ///
    /// # Safety
    ///
    /// The stream's last call must have failed. The interface allows `get_last_error` only then.
    unsafe fn last_error_suffix(&mut self) -> String {
        let Some(get_last_error) = self.get_last_error else {
            return String::new();
        };
        // SAFETY: the callback may only follow a failure of its stream, which the caller
        // guarantees. It returns NULL or a C string that is valid until the stream's next call.
        unsafe {
            let message = get_last_error(self);
            if message.is_null() {
                return String::new();
            }
            format!(": {}", CStr::from_ptr(message).to_string_lossy())
        }
    }
}

// SAFETY: the layout must be that of the interface's `struct ArrowArrayStream`. The type is
// `repr(C)` and has the same fields in the same order.
unsafe impl CData for ArrowArrayStream {
    const CAPSULE_NAME: &'static CStr = c"arrow_array_stream";
    const NAME: &'static str = "stream";

    fn is_released(&self) -> bool {
        self.release.is_none()
    }

    fn released() -> Self {
        Self {
            get_schema: None,
            get_next: None,
            get_last_error: None,
            release: None,
            private_data: std::ptr::null_mut(),
        }
    }
}

impl Drop for ArrowArrayStream {
    fn drop(&mut self) {
        if let Some(release) = self.release {
            // SAFETY: the callback must be called at most once, with its own stream. This value
            // owns the stream, and is dropped once.
            unsafe { release(self) };
        }
    }
}

// SAFETY: the stream must be usable and releasable from any thread, which the interface allows.
unsafe impl Send for ArrowArrayStream {}
