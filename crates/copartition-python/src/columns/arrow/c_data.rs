//! Checked access to `ArrowSchema` and `ArrowArray`, the structs of the Arrow C data interface.
//!
//! arrow-rs defines these structs, and moves, exports and releases them. But their fields are
//! private, and their getters panic on a null pointer or on text that is not UTF-8. So structs from
//! a producer (the exporting library) are read through [`SchemaView`] and [`ArrayView`]. These
//! mirror the leading fields, whose order the interface fixes, and report a defect as an error.

use std::ffi::{CStr, c_char, c_void};
use std::{ptr, slice};

pub(crate) use arrow_data::ffi::FFI_ArrowArray as ArrowArray;
pub(crate) use arrow_schema::ffi::FFI_ArrowSchema as ArrowSchema;
use copartition::Error;

/// A struct of the C data or C stream interface, which its owner must release exactly once.
///
/// # Safety
///
/// The type must have the layout of the struct in a capsule named [`Self::CAPSULE_NAME`].
pub(crate) unsafe trait CData: Sized {
    /// The name of the `PyCapsule` in which Python libraries pass this struct.
    const CAPSULE_NAME: &'static CStr;

    /// The struct's name in error messages.
    const NAME: &'static str;

    /// Returns whether the struct was released, or was moved to another owner.
    fn is_released(&self) -> bool;

    /// Returns an empty struct that is marked as released.
    fn released() -> Self;

    /// Moves a struct out of the producer's memory, and marks the original as released.
    ///
    /// # Errors
    ///
    /// `offsets` if the struct was already released.
    ///
    /// # Safety
    ///
    /// `source` must point to a struct that the producer has filled in, and that nothing else is
    /// using at the same time.
    unsafe fn take(source: *mut Self) -> Result<Self, Error> {
        // SAFETY: `source` must be valid for exclusive reads and writes, which the caller
        // guarantees.
        let taken = unsafe { ptr::replace(source, Self::released()) };
        if taken.is_released() {
            return Err(Error::column(format_args!("the Arrow {} was released", Self::NAME)));
        }
        Ok(taken)
    }
}

// SAFETY: the layout must be that of `struct ArrowSchema`, which is how arrow-rs defines the type.
unsafe impl CData for ArrowSchema {
    const CAPSULE_NAME: &'static CStr = c"arrow_schema";
    const NAME: &'static str = "schema";

    fn is_released(&self) -> bool {
        self.release().is_none()
    }

    fn released() -> Self {
        Self::empty()
    }
}

// SAFETY: the layout must be that of `struct ArrowArray`, which is how arrow-rs defines the type.
unsafe impl CData for ArrowArray {
    const CAPSULE_NAME: &'static CStr = c"arrow_array";
    const NAME: &'static str = "array";

    fn is_released(&self) -> bool {
        self.release().is_none()
    }

    fn released() -> Self {
        Self::empty()
    }
}

/// The leading fields of an [`ArrowSchema`].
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
    /// Reinterprets a schema to expose its fields.
    pub(crate) fn new(schema: &ArrowSchema) -> &Self {
        // SAFETY: `Self` must be a prefix of `ArrowSchema`. Both are `repr(C)`, and the interface
        // starts a schema with these fields.
        unsafe { &*ptr::from_ref(schema).cast() }
    }

    /// Returns the format string, which encodes the data type: `"u"` is UTF-8 text, for example.
    pub(crate) fn format(&self) -> Result<&str, Error> {
        if self.format.is_null() {
            return Err(Error::column("the Arrow schema has no format"));
        }
        // SAFETY: the pointer is not NULL, and the interface requires it to be a NUL-terminated
        // string that lives as long as the schema.
        let format = unsafe { CStr::from_ptr(self.format) };
        format.to_str().map_err(|_| Error::column("the Arrow schema has a format that is not text"))
    }

    /// Returns the column's name, which is empty if the schema has none.
    pub(crate) fn name(&self) -> &[u8] {
        if self.name.is_null() {
            return &[];
        }
        // SAFETY: the pointer is not NULL, and the interface requires it to be a NUL-terminated
        // string that lives as long as the schema.
        unsafe { CStr::from_ptr(self.name) }.to_bytes()
    }

    /// Returns the child schemas. For a table, these are its columns.
    pub(crate) fn children(&self) -> Result<Vec<&ArrowSchema>, Error> {
        // SAFETY: `children` must hold `n_children` pointers that live as long as the schema, which
        // the interface requires of the producer.
        unsafe { borrow_children(self.n_children, self.children) }
    }

    /// Returns the metadata value for `key`, which is empty if the key is absent. Values may hold
    /// arbitrary bytes.
    pub(crate) fn metadata(&self, key: &str) -> Result<&[u8], Error> {
        if self.metadata.is_null() {
            return Ok(&[]);
        }
        let mut cursor = self.metadata;
        // SAFETY: each read must match what is at the cursor. The interface lays metadata out as
        // the number of entries, followed by a length-prefixed key and value for each entry. It
        // lives as long as the schema.
        unsafe {
            let entry_count = read_length(&mut cursor)?;
            for _ in 0..entry_count {
                let entry_key = read_length_prefixed(&mut cursor)?;
                let entry_value = read_length_prefixed(&mut cursor)?;
                if entry_key == key.as_bytes() {
                    return Ok(entry_value);
                }
            }
        }
        Ok(&[])
    }
}

/// Reads a non-negative `i32` from a schema's metadata, and advances the cursor past it.
///
/// # Safety
///
/// `cursor` must point to four readable bytes.
unsafe fn read_length(cursor: &mut *const u8) -> Result<usize, Error> {
    // SAFETY: the read and the advance both need four bytes at the cursor, which the caller
    // guarantees.
    let length = unsafe {
        let length = cursor.cast::<i32>().read_unaligned();
        *cursor = cursor.add(size_of::<i32>());
        length
    };
    usize::try_from(length)
        .map_err(|_| Error::column(format_args!("the Arrow metadata has a length of {length}")))
}

/// Reads a key or value from a schema's metadata, and advances the cursor past it.
///
/// # Safety
///
/// `cursor` must point to an `i32` length followed by that many bytes, which live for `'a`.
unsafe fn read_length_prefixed<'a>(cursor: &mut *const u8) -> Result<&'a [u8], Error> {
    // SAFETY: the length and the bytes after it must be readable, which the caller guarantees.
    unsafe {
        let length = read_length(cursor)?;
        let bytes = slice::from_raw_parts(*cursor, length);
        *cursor = cursor.add(length);
        Ok(bytes)
    }
}

/// The leading fields of an [`ArrowArray`].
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
    /// Reinterprets an array to expose its fields.
    pub(super) fn new(array: &ArrowArray) -> &Self {
        // SAFETY: `Self` must be a prefix of `ArrowArray`. Both are `repr(C)`, and the interface
        // starts an array with these fields.
        unsafe { &*ptr::from_ref(array).cast() }
    }

    /// Returns the child arrays. For a table, these are its columns.
    pub(super) fn children(&self) -> Result<Vec<&ArrowArray>, Error> {
        // SAFETY: `children` must hold `n_children` pointers that live as long as the array, which
        // the interface requires of the producer.
        unsafe { borrow_children(self.n_children, self.children) }
    }
}

/// Borrows the children of a schema or array, and checks that none is NULL or released.
///
/// # Safety
///
/// `pointers` must be NULL, or point to `count` pointers that are each NULL or valid for `'a`.
unsafe fn borrow_children<'a, T: CData>(
    count: i64,
    pointers: *mut *mut T,
) -> Result<Vec<&'a T>, Error> {
    let count = usize::try_from(count)
        .map_err(|_| Error::column(format_args!("the Arrow {} has {count} children", T::NAME)))?;
    if count == 0 {
        return Ok(Vec::new());
    }
    if pointers.is_null() {
        return Err(Error::column(format_args!("the children of the Arrow {} are NULL", T::NAME)));
    }

    let mut children = Vec::new();
    for index in 0..count {
        // SAFETY: the pointer at `index` must exist and be NULL or valid. `pointers` is not NULL
        // and `index < count`, so the caller guarantees both.
        let child = unsafe { (*pointers.add(index)).as_ref() }.ok_or_else(|| {
            Error::column(format_args!("child {index} of the Arrow {} is NULL", T::NAME))
        })?;
        children.push(check_not_released(child)?);
    }
    Ok(children)
}

/// Returns a child or a dictionary unchanged, or an error if it was released.
pub(super) fn check_not_released<T: CData>(nested: &T) -> Result<&T, Error> {
    if nested.is_released() {
        return Err(Error::column(format_args!("a part of the Arrow {} was released", T::NAME)));
    }
    Ok(nested)
}
