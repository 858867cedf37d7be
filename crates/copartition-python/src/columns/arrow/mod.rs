//! Imports and exports Arrow columns through the
//! [Arrow C data interface](https://arrow.apache.org/docs/format/CDataInterface.html).
//!
//! As in that specification, the *producer* is the library that exports the data, such as pyarrow,
//! Polars or DuckDB. [`ArrayReader`] gets a schema and its arrays from a Python object.
//! [`ColumnType`] parses the schema, and then reads the keys or integers in each array.
//! [`ResultArray`] is a column that we export.
//!
//! Arrays are checked before they are read: for released structs, null pointers, invalid lengths
//! and offsets, and the number of buffers. [`copartition::Keys`] then checks each offset and view.
//! Buffer sizes cannot be checked, because the interface only has them for the data of views.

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
