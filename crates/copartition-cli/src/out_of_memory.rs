//! Keeps the CLI usable under a memory limit. A failed allocation prints a hint and exits with
//! status 2, where Rust would abort the process.

use std::alloc::{GlobalAlloc, Layout, System};
use std::io::{self, Write};

/// Makes all threads share one malloc arena if the address space is limited, as by `ulimit -v`.
///
/// glibc otherwise reserves 64 MiB of address space for each thread that allocates. Call this
/// before any other thread starts.
pub(crate) fn limit_malloc_arenas() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    {
        let mut limit = libc::rlimit { rlim_cur: libc::RLIM_INFINITY, rlim_max: 0 };
        // SAFETY: `getrlimit` needs a pointer to a writable `rlimit`, and `limit` is such a local.
        // `mallopt` must not race with other threads, and `main` calls this before any exist.
        unsafe {
            libc::getrlimit(libc::RLIMIT_AS, &raw mut limit);
            if limit.rlim_cur != libc::RLIM_INFINITY {
                libc::mallopt(libc::M_ARENA_MAX, 1);
            }
        }
    }
}

/// The system allocator, except that a failed allocation exits the process.
struct ExitOnOomAllocator;

#[global_allocator]
static ALLOCATOR: ExitOnOomAllocator = ExitOnOomAllocator;

// SAFETY: an allocator must return blocks that fit the layout, and must not unwind. Every method
// forwards its arguments to `System`, and then either returns that result or exits the process.
unsafe impl GlobalAlloc for ExitOnOomAllocator {
    #[inline]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        // SAFETY: the caller guarantees that `layout` has a non-zero size.
        exit_if_null(unsafe { System.alloc(layout) })
    }

    #[inline]
    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        // SAFETY: the caller guarantees that `layout` has a non-zero size.
        exit_if_null(unsafe { System.alloc_zeroed(layout) })
    }

    #[inline]
    unsafe fn realloc(&self, block: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        // SAFETY: the caller guarantees that this allocator, and therefore `System`, allocated
        // `block` with `layout`, and that `new_size` is non-zero and does not overflow `isize`.
        exit_if_null(unsafe { System.realloc(block, layout, new_size) })
    }

    #[inline]
    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        // SAFETY: the caller guarantees that this allocator, and therefore `System`, allocated
        // `block` with `layout`.
        unsafe { System.dealloc(block, layout) }
    }
}

#[inline]
fn exit_if_null(block: *mut u8) -> *mut u8 {
    if block.is_null() {
        exit_out_of_memory();
    }
    block
}

/// Prints the error and exits. This function must not allocate.
#[cold]
fn exit_out_of_memory() -> ! {
    let message =
        b"copartition: out of memory: keep fewer keys, for example with --key-memory 64M\n";
    let _ = io::stderr().write_all(message);
    std::process::exit(2)
}
