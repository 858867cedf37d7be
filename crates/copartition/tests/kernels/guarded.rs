//! Test buffers that make out-of-bounds accesses crash the test. The tests of the C library also
//! use this module.
//!
//! [`Guarded`] copies a slice to memory between two inaccessible *guard pages*, so that the slice
//! touches one of them. Reading or writing even one byte beyond that end is a segmentation fault.

#[cfg(all(unix, not(miri)))]
pub(crate) use pages::Guarded;
#[cfg(not(all(unix, not(miri))))]
pub(crate) use plain::Guarded;

/// Which of the two guard pages a slice touches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Edge {
    /// The slice starts directly after the first guard page.
    Start,
    /// The slice ends directly before the second guard page.
    End,
}

impl Edge {
    pub(crate) const BOTH: [Self; 2] = [Self::Start, Self::End];
}

#[cfg(all(unix, not(miri)))]
mod pages {
    use std::ops::{Deref, DerefMut};
    use std::ptr::{self, NonNull};

    use super::Edge;

    /// A copy of a slice that touches an inaccessible guard page at one end.
    pub(crate) struct Guarded<T> {
        /// The start of the mapping, which is the first guard page.
        mapping: NonNull<u8>,
        /// The size of the mapping in bytes, including both guard pages.
        mapping_size: usize,
        /// The slice's first element.
        data: NonNull<T>,
        len: usize,
    }

    impl<T: Copy> Guarded<T> {
        pub(crate) fn new(values: &[T], edge: Edge) -> Self {
            // SAFETY: `sysconf` has no preconditions.
            let page_size = unsafe { libc::sysconf(libc::_SC_PAGESIZE) };
            let page_size = usize::try_from(page_size).expect("a page has a size");
            let data_size = size_of_val(values);
            let accessible_size = data_size.max(1).next_multiple_of(page_size);
            let mapping_size = accessible_size + 2 * page_size;

            // SAFETY: the mapping must not replace existing memory. It is anonymous, and the
            // system chooses its address.
            let mapping = unsafe {
                let flags = libc::MAP_PRIVATE | libc::MAP_ANONYMOUS;
                libc::mmap(ptr::null_mut(), mapping_size, libc::PROT_NONE, flags, -1, 0)
            };
            assert_ne!(mapping, libc::MAP_FAILED, "mmap failed");
            let mapping = NonNull::new(mapping.cast::<u8>()).expect("mmap does not return null");

            let offset = match edge {
                Edge::Start => page_size,
                Edge::End => page_size + accessible_size - data_size,
            };
            // SAFETY: the copy needs writable, aligned memory. `mprotect` makes the pages between
            // the guards, which belong to this mapping, writable, and `offset` leaves room for all
            // values in them. Page boundaries are aligned for `T`, and so is an address that is a
            // multiple of `T`'s size away from one.
            let data = unsafe {
                let inner = mapping.add(page_size).as_ptr().cast();
                let status =
                    libc::mprotect(inner, accessible_size, libc::PROT_READ | libc::PROT_WRITE);
                assert_eq!(status, 0, "mprotect failed");
                let data = mapping.add(offset).cast::<T>();
                data.copy_from_nonoverlapping(NonNull::from_ref(values).cast(), values.len());
                data
            };
            Self { mapping, mapping_size, data, len: values.len() }
        }
    }

    impl<T> Deref for Guarded<T> {
        type Target = [T];

        fn deref(&self) -> &[T] {
            // SAFETY: the slice must be initialized and outlive the borrow. `new` wrote `len`
            // values at `data`, and they stay mapped until `self` is dropped.
            unsafe { NonNull::slice_from_raw_parts(self.data, self.len).as_ref() }
        }
    }

    impl<T> DerefMut for Guarded<T> {
        fn deref_mut(&mut self) -> &mut [T] {
            // SAFETY: the slice must be initialized and not aliased. `new` wrote `len` values at
            // `data`, and `&mut self` excludes any other reference to them.
            unsafe { NonNull::slice_from_raw_parts(self.data, self.len).as_mut() }
        }
    }

    impl<T> Drop for Guarded<T> {
        fn drop(&mut self) {
            // SAFETY: nothing may use the pages afterwards. They were mapped only for `self`, and
            // no borrow of `self` outlives it.
            unsafe { libc::munmap(self.mapping.as_ptr().cast(), self.mapping_size) };
        }
    }
}

/// The fallback for Miri and for systems without `mmap`. The allocation has exactly the slice's
/// size, so Miri detects any access outside it.
#[cfg(not(all(unix, not(miri))))]
mod plain {
    use std::ops::{Deref, DerefMut};

    use super::Edge;

    pub(crate) struct Guarded<T>(Box<[T]>);

    impl<T: Copy> Guarded<T> {
        pub(crate) fn new(values: &[T], _: Edge) -> Self {
            Self(values.into())
        }
    }

    impl<T> Deref for Guarded<T> {
        type Target = [T];

        fn deref(&self) -> &[T] {
            &self.0
        }
    }

    impl<T> DerefMut for Guarded<T> {
        fn deref_mut(&mut self) -> &mut [T] {
            &mut self.0
        }
    }
}
