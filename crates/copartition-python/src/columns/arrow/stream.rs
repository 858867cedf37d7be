//! The struct of Arrow's C stream interface.
//!
//! arrow-rs has it in `arrow-array`, whose reader takes only streams of tables. A chunked column of
//! pyarrow or Polars is a stream too.

use std::ffi::{CStr, c_char, c_int, c_void};
use std::mem::ManuallyDrop;

use copartition::Error;

use super::c_data::{ArrowArray, ArrowSchema, CData};

/// A series of columns with one schema.
#[repr(C)]
pub(crate) struct ArrowArrayStream {
    get_schema: Option<unsafe extern "C" fn(*mut ArrowArrayStream, *mut ArrowSchema) -> c_int>,
    get_next: Option<unsafe extern "C" fn(*mut ArrowArrayStream, *mut ArrowArray) -> c_int>,
    get_last_error: Option<unsafe extern "C" fn(*mut ArrowArrayStream) -> *const c_char>,
    release: Option<unsafe extern "C" fn(*mut ArrowArrayStream)>,
    private_data: *mut c_void,
}

impl ArrowArrayStream {
    /// Returns the schema of all arrays.
    pub(crate) fn schema(&mut self) -> Result<ArrowSchema, Error> {
        let get = self.get_schema.ok_or_else(|| Error::column("the Arrow stream has no schema"))?;
        // SAFETY: `get` is this stream's own callback.
        unsafe { self.call_producer(get) }?
            .ok_or_else(|| Error::column("the Arrow schema was released"))
    }

    /// Returns the next array; `None` after the last one.
    pub(crate) fn next_array(&mut self) -> Result<Option<ArrowArray>, Error> {
        let get = self.get_next.ok_or_else(|| Error::column("the Arrow stream has no arrays"))?;
        // SAFETY: `get` is this stream's own callback.
        unsafe { self.call_producer(get) }
    }

    /// Calls the producer for a struct; `None` if it returns a released one.
    ///
    /// # Safety
    ///
    /// `get` must be this stream's own `get_schema` or `get_next`.
    unsafe fn call_producer<T: CData>(
        &mut self,
        get: unsafe extern "C" fn(*mut Self, *mut T) -> c_int,
    ) -> Result<Option<T>, Error> {
        // If the producer writes nothing, this counts as released.
        let mut asked = ManuallyDrop::new(T::released());
        // SAFETY: the producer's own function, on its stream.
        let failed = unsafe { get(self, &raw mut *asked) };
        if failed != 0 {
            // SAFETY: the call above has failed.
            let reason = unsafe { self.last_error() };
            // The output of a failed call must not be released.
            return Err(Error::column(format_args!(
                "the Arrow stream failed with {failed}{reason}"
            )));
        }
        let asked = ManuallyDrop::into_inner(asked);
        Ok((!asked.is_released()).then_some(asked))
    }

    /// Returns the producer's error text after a colon; empty if it has none.
    ///
    /// # Safety
    ///
    /// The stream's last call must have failed: the interface allows the question only then.
    unsafe fn last_error(&mut self) -> String {
        let Some(get) = self.get_last_error else {
            return String::new();
        };
        // SAFETY: the producer's own function, on its stream, right after it failed; the text lives
        // until the stream's next call.
        unsafe {
            let text = get(self);
            if text.is_null() {
                return String::new();
            }
            format!(": {}", CStr::from_ptr(text).to_string_lossy())
        }
    }
}

// SAFETY: the type has the fields of the interface's `struct ArrowArrayStream`, in C's layout.
unsafe impl CData for ArrowArrayStream {
    const CAPSULE: &'static CStr = c"arrow_array_stream";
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
            // SAFETY: the producer's own callback is called once: this value does not exist after it.
            unsafe { release(self) };
        }
    }
}

// SAFETY: the interface allows use and release from any thread.
unsafe impl Send for ArrowArrayStream {}
