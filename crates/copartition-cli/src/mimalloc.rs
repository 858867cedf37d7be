//! Replaces `malloc` with mimalloc in the whole process.
//!
//! librdkafka allocates each record in one thread and frees it in another, which is slow with the
//! allocators of glibc and musl.

use libmimalloc_sys as _;

/// Makes glibc run [`set_options`] before any shared library's constructor can allocate.
#[cfg(target_env = "gnu")]
#[used]
#[unsafe(link_section = ".preinit_array")]
static SET_OPTIONS: extern "C" fn() = set_options;

/// Keeps the memory and the address space close to those with glibc's allocator.
#[cfg(target_env = "gnu")]
extern "C" fn set_options() {
    use std::ffi::c_long;

    use libmimalloc_sys::{
        mi_option_arena_max_object_size, mi_option_arena_reserve, mi_option_set_default,
    };

    /// The smallest arena. The default of 1 GiB could use up the limit of `ulimit -v`.
    const ARENA_KIB: c_long = 32 << 10;
    /// Larger blocks, such as a hash table that was outgrown, return to the system immediately.
    const MAX_ARENA_BLOCK_KIB: c_long = 1 << 10;

    // SAFETY: these calls must not race with other threads, and none exists yet.
    unsafe {
        mi_option_set_default(mi_option_arena_reserve, ARENA_KIB);
        mi_option_set_default(mi_option_arena_max_object_size, MAX_ARENA_BLOCK_KIB);
    }
}
