//! What `node/runtime/wasm.cjs` needs besides Node-API, where this crate is built as WebAssembly.

use std::alloc::{Layout, alloc, dealloc};
use std::ptr;

use napi::{Callback, sys};

/// Enough for every typed array.
const ALIGNMENT: usize = 8;

#[link(wasm_import_module = "env")]
unsafe extern "C" {
    /// Returns the milliseconds since 1970. WebAssembly has no clock of its own.
    pub(crate) safe fn now() -> f64;
}

/// Calls a function of the module.
///
/// # Safety
///
/// The module registered `function`, and `arguments` is a handle of this call.
#[unsafe(no_mangle)]
unsafe extern "C" fn call(
    function: Callback,
    arguments: sys::napi_callback_info,
) -> sys::napi_value {
    // SAFETY: the caller guarantees it, and does not use the environment.
    unsafe { function(ptr::null_mut(), arguments) }
}

/// Makes room for the copy of a typed array; null if there is none.
#[unsafe(no_mangle)]
extern "C" fn allocate(size: usize) -> *mut u8 {
    match Layout::from_size_align(size, ALIGNMENT) {
        // SAFETY: the size is not 0.
        Ok(layout) if size > 0 => unsafe { alloc(layout) },
        _ => ptr::null_mut(),
    }
}

/// Frees that room.
///
/// # Safety
///
/// [`allocate`] returned `at` for this size, and it is freed once.
#[unsafe(no_mangle)]
unsafe extern "C" fn deallocate(at: *mut u8, size: usize) {
    // SAFETY: the caller guarantees it, so that `allocate` has checked the layout.
    unsafe { dealloc(at, Layout::from_size_align_unchecked(size, ALIGNMENT)) }
}
