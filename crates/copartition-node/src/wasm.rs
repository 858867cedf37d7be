//! The extra imports and exports of this crate's WebAssembly build.
//!
//! In that build, `node/runtime/wasm.cjs` implements Node-API in JavaScript. It uses the exports
//! below to call the module's functions and to copy typed arrays into the module's memory.

use std::alloc::{Layout, alloc, dealloc};
use std::ptr;

use napi::{Callback, sys};

/// The alignment of every allocation. It is sufficient for the elements of any typed array.
const ALIGNMENT: usize = 8;

#[link(wasm_import_module = "env")]
unsafe extern "C" {
    /// Returns the milliseconds since 1970. WebAssembly has no clock of its own.
    pub(crate) safe fn now() -> f64;
}

/// Calls a callback that the module has registered through Node-API.
///
/// # Safety
///
/// `function` must be a callback that this module registered, and `arguments` must be the handle
/// under which `wasm.cjs` stores the arguments of the current call.
#[unsafe(no_mangle)]
unsafe extern "C" fn call(
    function: Callback,
    arguments: sys::napi_callback_info,
) -> sys::napi_value {
    // SAFETY: a callback needs valid call information, which the caller guarantees. The
    // environment may be null, because the Node-API functions in `wasm.cjs` ignore it.
    unsafe { function(ptr::null_mut(), arguments) }
}

/// Allocates `size` bytes for the copy of a typed array. Returns null if `size` is 0 or the
/// allocation fails.
#[unsafe(no_mangle)]
extern "C" fn allocate(size: usize) -> *mut u8 {
    match Layout::from_size_align(size, ALIGNMENT) {
        // SAFETY: `alloc` requires a non-zero size, which the guard checks.
        Ok(layout) if size > 0 => unsafe { alloc(layout) },
        _ => ptr::null_mut(),
    }
}

/// Frees memory that [`allocate`] returned.
///
/// # Safety
///
/// `address` must be a non-null result of `allocate(size)` that has not been freed yet.
#[unsafe(no_mangle)]
unsafe extern "C" fn deallocate(address: *mut u8, size: usize) {
    // SAFETY: the layout must be valid and match the allocation. The caller guarantees that
    // `allocate` returned `address` for this size, so `allocate` has checked this layout.
    unsafe { dealloc(address, Layout::from_size_align_unchecked(size, ALIGNMENT)) }
}
