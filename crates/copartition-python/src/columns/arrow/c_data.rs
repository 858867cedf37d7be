//! arrow-rs' structs of the C data interface, behind checks.
//!
//! arrow-rs moves, exports and releases them. Its getters panic on a null pointer and on text that is
//! not UTF-8, and its fields are private. So a producer's struct is read through a view of its first
//! fields, whose order the interface fixes, and a fault in it becomes an error.

use std::ffi::{CStr, c_char, c_void};
use std::{ptr, slice};

pub(crate) use arrow_data::ffi::FFI_ArrowArray as ArrowArray;
pub(crate) use arrow_schema::ffi::FFI_ArrowSchema as ArrowSchema;
use copartition::Error;

/// A struct of the interface, which its owner must release once.
///
/// # Safety
///
/// The type must have the layout of the struct that a capsule with the name [`Self::CAPSULE`] holds.
pub(crate) unsafe trait CData: Sized {
    /// The name of its Python capsule.
    const CAPSULE: &'static CStr;

    /// Its name in messages.
    const NAME: &'static str;

    /// Returns whether it was released, or moved to another owner.
    fn is_released(&self) -> bool;

    /// Returns one with nothing to release.
    fn released() -> Self;

    /// Moves a struct out of a producer.
    ///
    /// # Errors
    ///
    /// `offsets` if it was already released.
    ///
    /// # Safety
    ///
    /// `given` points to one that the producer has filled, and that nothing else uses at the same
    /// time.
    unsafe fn take(given: *mut Self) -> Result<Self, Error> {
        // SAFETY: the caller guarantees it; after this only the copy is valid.
        let taken = unsafe { ptr::replace(given, Self::released()) };
        if taken.is_released() {
            return Err(Error::column(format_args!("the Arrow {} was released", Self::NAME)));
        }
        Ok(taken)
    }
}

// SAFETY: arrow-rs defines this type as the interface's `struct ArrowSchema`.
unsafe impl CData for ArrowSchema {
    const CAPSULE: &'static CStr = c"arrow_schema";
    const NAME: &'static str = "schema";

    fn is_released(&self) -> bool {
        self.release().is_none()
    }

    fn released() -> Self {
        Self::empty()
    }
}

// SAFETY: arrow-rs defines this type as the interface's `struct ArrowArray`.
unsafe impl CData for ArrowArray {
    const CAPSULE: &'static CStr = c"arrow_array";
    const NAME: &'static str = "array";

    fn is_released(&self) -> bool {
        self.release().is_none()
    }

    fn released() -> Self {
        Self::empty()
    }
}

/// The first fields of an [`ArrowSchema`].
#[repr(C)]
pub(crate) struct SchemaView {
    format: *const c_char,
    name: *const c_char,
    metadata: *const u8,
    flags: i64,
    n_children: i64,
    children: *mut *mut ArrowSchema,
}

impl SchemaView {
    pub(crate) fn new(schema: &ArrowSchema) -> &Self {
        // SAFETY: both have the layout of C, and the interface starts a schema with these fields.
        unsafe { &*ptr::from_ref(schema).cast() }
    }

    /// Returns the format's text.
    pub(crate) fn format(&self) -> Result<&str, Error> {
        if self.format.is_null() {
            return Err(Error::column("the Arrow schema has no format"));
        }
        // SAFETY: the producer's text, which is valid as long as the schema, and ends with a NUL.
        let format = unsafe { CStr::from_ptr(self.format) };
        format.to_str().map_err(|_| Error::column("the Arrow schema has a format that is not text"))
    }

    /// Returns the column's name; empty if it has none.
    pub(crate) fn name(&self) -> &[u8] {
        if self.name.is_null() {
            return &[];
        }
        // SAFETY: as for the format.
        unsafe { CStr::from_ptr(self.name) }.to_bytes()
    }

    /// Returns the children.
    pub(crate) fn children(&self) -> Result<Vec<&ArrowSchema>, Error> {
        // SAFETY: the producer guarantees this many.
        unsafe { children(self.n_children, self.children) }
    }

    /// Returns an entry of the metadata; empty if there is none. Entries may hold any bytes.
    pub(crate) fn metadata(&self, key: &str) -> Result<&[u8], Error> {
        let mut next = self.metadata;
        if next.is_null() {
            return Ok(&[]);
        }
        // SAFETY: the producer wrote the number of entries, then each key and each value after its
        // length. They are valid as long as the schema.
        unsafe {
            let length = |next: &mut *const u8| {
                let length = next.cast::<i32>().read_unaligned();
                *next = next.add(size_of::<i32>());
                usize::try_from(length).map_err(|_| {
                    Error::column(format_args!("the Arrow metadata has a length of {length}"))
                })
            };
            let bytes = |next: &mut *const u8| {
                let length = length(next)?;
                let bytes = slice::from_raw_parts(*next, length);
                *next = next.add(length);
                Ok::<_, Error>(bytes)
            };
            for _ in 0..length(&mut next)? {
                let (found, value) = (bytes(&mut next)?, bytes(&mut next)?);
                if found == key.as_bytes() {
                    return Ok(value);
                }
            }
        }
        Ok(&[])
    }
}

/// The first fields of an [`ArrowArray`].
#[repr(C)]
pub(super) struct ArrayView {
    pub(super) length: i64,
    pub(super) null_count: i64,
    pub(super) offset: i64,
    pub(super) n_buffers: i64,
    pub(super) n_children: i64,
    pub(super) buffers: *const *const c_void,
    children: *mut *mut ArrowArray,
}

impl ArrayView {
    pub(super) fn new(array: &ArrowArray) -> &Self {
        // SAFETY: both have the layout of C, and the interface starts an array with these fields.
        unsafe { &*ptr::from_ref(array).cast() }
    }

    /// Returns the children.
    pub(super) fn children(&self) -> Result<Vec<&ArrowArray>, Error> {
        // SAFETY: the producer guarantees this many.
        unsafe { children(self.n_children, self.children) }
    }
}

/// # Safety
///
/// `pointers` is NULL, or points to `count` pointers that are NULL or valid while the parent is.
unsafe fn children<'a, T: CData>(count: i64, pointers: *mut *mut T) -> Result<Vec<&'a T>, Error> {
    let count = usize::try_from(count)
        .map_err(|_| Error::column(format_args!("the Arrow {} has {count} children", T::NAME)))?;
    if count == 0 {
        return Ok(Vec::new());
    }
    if pointers.is_null() {
        return Err(Error::column(format_args!("the children of the Arrow {} are NULL", T::NAME)));
    }
    (0..count)
        .map(|index| {
            // SAFETY: the caller guarantees it.
            let child = unsafe { (*pointers.add(index)).as_ref() };
            check_not_released(child.ok_or_else(|| {
                Error::column(format_args!("child {index} of the Arrow {} is NULL", T::NAME))
            })?)
        })
        .collect()
}

/// Checks that a child or a dictionary was not released.
pub(super) fn check_not_released<T: CData>(part: &T) -> Result<&T, Error> {
    if part.is_released() {
        return Err(Error::column(format_args!("a part of the Arrow {} was released", T::NAME)));
    }
    Ok(part)
}
