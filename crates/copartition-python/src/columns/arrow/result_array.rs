//! Stores the partitions or hashes of a batch of keys, and exports them as an Arrow array.

use arrow_buffer::{BooleanBuffer, NullBuffer, ScalarBuffer};
use arrow_data::ArrayData;
use arrow_schema::DataType;
use arrow_schema::ffi::Flags;
use copartition::Error;

use super::c_data::{ArrowArray, ArrowSchema};

/// A nullable column of partitions (`int32`) or hashes (`uint32`), with one row per key.
pub(crate) struct ResultArray {
    /// The value in each row. A hash is stored as the `i32` with the same bits.
    pub(crate) values: ScalarBuffer<i32>,
    /// The validity bitmap, or `None` if no row is null.
    nulls: Option<NullBuffer>,
    is_signed: bool,
}

impl ResultArray {
    /// Creates a column of partitions, in which each negative value is null.
    pub(crate) fn from_partitions(partitions: Vec<i32>) -> Self {
        let nulls = build_null_buffer(&partitions, |partition| *partition >= 0);
        Self { values: partitions.into(), nulls, is_signed: true }
    }

    /// Creates a column of hashes from their bits. A row is null if its `validity` is false.
    pub(crate) fn from_hashes(hash_bits: Vec<i32>, validity: &[bool]) -> Self {
        let nulls = build_null_buffer(validity, |is_valid| *is_valid);
        Self { values: hash_bits.into(), nulls, is_signed: false }
    }

    pub(crate) fn null_count(&self) -> usize {
        self.nulls.as_ref().map_or(0, NullBuffer::null_count)
    }

    /// Returns true for partitions, which are signed, and false for hashes.
    pub(crate) const fn is_signed(&self) -> bool {
        self.is_signed
    }

    /// Iterates over the values, with `None` for each null.
    pub(crate) fn iter(&self) -> impl ExactSizeIterator<Item = Option<i64>> {
        (0..self.values.len()).map(|row| self.get(row).flatten())
    }

    /// Returns a row's value: `Some(None)` if it is null, and `None` if the row does not exist.
    pub(crate) fn get(&self, row: usize) -> Option<Option<i64>> {
        let bits = *self.values.get(row)?;
        let is_valid = self.nulls.as_ref().is_none_or(|nulls| nulls.is_valid(row));
        let value = if self.is_signed { bits.into() } else { bits.cast_unsigned().into() };
        Some(is_valid.then_some(value))
    }

    /// Returns the schema of a nullable column with this type and the given name.
    pub(crate) fn to_ffi_schema(&self, name: &str) -> Result<ArrowSchema, Error> {
        ArrowSchema::try_from(&self.data_type())
            .and_then(|schema| schema.with_name(name)?.with_flags(Flags::NULLABLE))
            .map_err(Error::column)
    }

    /// Returns an array of the C data interface that shares these values, without copying them.
    pub(crate) fn to_ffi_array(&self) -> Result<ArrowArray, Error> {
        let data = ArrayData::builder(self.data_type())
            .len(self.values.len())
            .add_buffer(self.values.inner().clone())
            .nulls(self.nulls.clone())
            .build()
            .map_err(Error::column)?;
        Ok(ArrowArray::new(&data))
    }

    const fn data_type(&self) -> DataType {
        if self.is_signed { DataType::Int32 } else { DataType::UInt32 }
    }
}

/// Builds a validity bitmap for `rows`, or returns `None` if every row is valid.
fn build_null_buffer<T>(rows: &[T], is_valid: impl Fn(&T) -> bool) -> Option<NullBuffer> {
    // Most columns have no nulls. Unlike `all`, this fold never stops early, so it is vectorized.
    let are_all_valid = rows.iter().fold(true, |all, row| all & is_valid(row));
    if are_all_valid {
        return None;
    }
    Some(BooleanBuffer::collect_bool(rows.len(), |row| rows.get(row).is_some_and(&is_valid)).into())
}
