//! Adjusts the system allocator. Large blocks get huge pages. A failed allocation prints a hint and
//! exits with status 2, where Rust would abort the process.

use std::alloc::{GlobalAlloc, Layout, System};
use std::io::{self, Write};

/// Makes all threads share one malloc arena if the address space is limited, as by `ulimit -v`.
/// Without such a limit, a build that has mimalloc switches to it.
///
/// glibc otherwise reserves 64 MiB of address space for each thread that allocates. Call this
/// before any other thread starts.
pub(crate) fn configure_malloc() {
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
        #[cfg(wraps_malloc)]
        if limit.rlim_cur == libc::RLIM_INFINITY {
            crate::mimalloc::enable();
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
        prepare(unsafe { System.alloc(layout) }, layout.size())
    }

    #[inline]
    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        // SAFETY: the caller guarantees that `layout` has a non-zero size.
        prepare(unsafe { System.alloc_zeroed(layout) }, layout.size())
    }

    #[inline]
    unsafe fn realloc(&self, block: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        // SAFETY: the caller guarantees that this allocator, and therefore `System`, allocated
        // `block` with `layout`, and that `new_size` is non-zero and does not overflow `isize`.
        prepare(unsafe { System.realloc(block, layout, new_size) }, new_size)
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

/// The smallest block, in bytes, for which huge pages are requested. One such page has 2 MiB.
const MIN_BYTES_FOR_HUGE_PAGES: usize = 4 << 20;

/// Handles the system allocator's result for a block of `size` bytes, and returns the block.
#[inline]
fn prepare(block: *mut u8, size: usize) -> *mut u8 {
    let block = exit_if_null(block);
    if size >= MIN_BYTES_FOR_HUGE_PAGES {
        request_huge_pages(block, size);
    }
    block
}

/// Asks Linux for transparent huge pages, which save most page faults and TLB misses in the large
/// hash tables. It is only a hint, so a failure is ignored.
#[cfg(all(target_os = "linux", target_env = "gnu"))]
#[cold]
fn request_huge_pages(block: *mut u8, size: usize) {
    // SAFETY: `sysconf` has no preconditions.
    let page_size = unsafe { libc::sysconf(libc::_SC_PAGESIZE) };
    let offset = block.addr() % page_size.max(1) as usize;
    // SAFETY: this advice changes neither the contents nor the protection of any memory.
    unsafe { libc::madvise(block.wrapping_sub(offset).cast(), offset + size, libc::MADV_HUGEPAGE) };
}

#[cfg(not(all(target_os = "linux", target_env = "gnu")))]
fn request_huge_pages(_block: *mut u8, _size: usize) {}
