//! Lets mimalloc serve the executable's small allocations, in builds for glibc.
//!
//! librdkafka allocates each record in one thread and frees it in another, which is slow with
//! glibc. mimalloc's own replacement of `malloc` cannot be switched off, and needs up to 80 MiB
//! more address space under `ulimit -v`. So `build.rs` has the linker call `__wrap_NAME` in place of
//! each function, and `__real_NAME` is then the original.
//!
//! Shared libraries keep the original functions. Neither Rust nor librdkafka asks them to free a
//! block, and a block that they have allocated is recognized by its address.

use std::ffi::{c_long, c_void};
use std::sync::atomic::{AtomicBool, Ordering};

use libmimalloc_sys as mimalloc;

/// Larger blocks stay with glibc, which returns an outgrown table to the system immediately.
const MAX_BLOCK_BYTES: usize = 8 << 10;

/// How much address space mimalloc reserves at a time. Its default is 1 GiB.
const ARENA_KIB: c_long = 32 << 10;

static IS_ENABLED: AtomicBool = AtomicBool::new(false);

unsafe extern "C" {
    fn __real_malloc(size: usize) -> *mut c_void;
    fn __real_calloc(count: usize, size: usize) -> *mut c_void;
    fn __real_realloc(block: *mut c_void, size: usize) -> *mut c_void;
    fn __real_free(block: *mut c_void);
}

/// Uses mimalloc from now on. Call this before any other thread starts.
pub(crate) fn enable() {
    // SAFETY: setting an option must not race with other threads, and none exists yet.
    unsafe {
        mimalloc::mi_option_set(mimalloc::mi_option_arena_reserve, ARENA_KIB);
        mimalloc::mi_option_disable(mimalloc::mi_option_allow_thp);
    }
    IS_ENABLED.store(true, Ordering::Relaxed);
}

fn should_allocate(size: usize) -> bool {
    size <= MAX_BLOCK_BYTES && IS_ENABLED.load(Ordering::Relaxed)
}

fn has_allocated(block: *mut c_void) -> bool {
    // SAFETY: this function accepts any address, and does not read from it.
    IS_ENABLED.load(Ordering::Relaxed) && unsafe { mimalloc::mi_any_heap_contains(block) }
}

#[unsafe(no_mangle)]
extern "C" fn __wrap_malloc(size: usize) -> *mut c_void {
    // SAFETY: both functions accept any size.
    unsafe { if should_allocate(size) { mimalloc::mi_malloc(size) } else { __real_malloc(size) } }
}

#[unsafe(no_mangle)]
extern "C" fn __wrap_calloc(count: usize, size: usize) -> *mut c_void {
    let is_small = should_allocate(count.saturating_mul(size));
    // SAFETY: both functions accept any count and size.
    unsafe { if is_small { mimalloc::mi_calloc(count, size) } else { __real_calloc(count, size) } }
}

/// # Safety
///
/// `block` must be null or a live block of either allocator.
#[unsafe(no_mangle)]
unsafe extern "C" fn __wrap_realloc(block: *mut c_void, size: usize) -> *mut c_void {
    // SAFETY: the caller guarantees a live block, and it goes only to the allocator that owns it.
    // The copy is no longer than either block.
    unsafe {
        if block.is_null() {
            return __wrap_malloc(size);
        }
        if !has_allocated(block) {
            return __real_realloc(block, size);
        }
        if should_allocate(size) {
            return mimalloc::mi_realloc(block, size);
        }

        let large = __real_malloc(size);
        if !large.is_null() {
            large.copy_from_nonoverlapping(block, mimalloc::mi_usable_size(block).min(size));
            mimalloc::mi_free(block);
        }
        large
    }
}

/// # Safety
///
/// `block` must be null or a live block of either allocator.
#[unsafe(no_mangle)]
unsafe extern "C" fn __wrap_free(block: *mut c_void) {
    // SAFETY: the caller guarantees a live block, and it goes only to the allocator that owns it.
    unsafe { if has_allocated(block) { mimalloc::mi_free(block) } else { __real_free(block) } }
}
