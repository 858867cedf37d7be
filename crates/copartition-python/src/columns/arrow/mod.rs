//! Reads and returns Arrow columns with Arrow's C data interface.
//!
//! [`ColumnType`] reads a schema, and then the keys or numbers of each array of it. Arrays are
//! checked before they are read: released parts, null pointers, lengths and offsets, the number of
//! buffers, and in [`copartition::Keys`] each offset and view. The interface does not have the size
//! of buffers, except of those that views point to. [`ResultArray`] is a returned column.

pub(crate) mod c_data;
mod capsule;
mod column_type;
mod result_array;
mod rows;
mod stream;

pub(crate) use capsule::{ArrayReader, into_capsule};
pub(crate) use column_type::{ColumnType, expected_single_column};
pub(crate) use result_array::ResultArray;
pub(crate) use rows::ALL_ROWS;
