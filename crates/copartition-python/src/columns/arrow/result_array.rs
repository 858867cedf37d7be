use arrow_buffer::{BooleanBuffer, NullBuffer, ScalarBuffer};
use arrow_data::ArrayData;
use arrow_schema::DataType;
use arrow_schema::ffi::Flags;
use copartition::Error;

use super::c_data::{ArrowArray, ArrowSchema};

/// A column of 32-bit numbers and nulls.
pub(crate) struct ResultArray {
    /// Unsigned numbers are stored as the same bits.
    pub(crate) values: ScalarBuffer<i32>,
    /// `None` if there are no nulls.
    nulls: Option<NullBuffer>,
    is_signed: bool,
}

impl ResultArray {
    /// Takes partitions; negative ones are null.
    pub(crate) fn from_partitions(values: Vec<i32>) -> Self {
        let nulls = nulls(&values, |value| *value >= 0);
        Self { values: values.into(), nulls, is_signed: true }
    }

    /// Takes the bits of hashes, and which of them are not null.
    pub(crate) fn from_hashes(values: Vec<i32>, are_there: &[bool]) -> Self {
        let nulls = nulls(are_there, |is_there| *is_there);
        Self { values: values.into(), nulls, is_signed: false }
    }

    /// Returns the number of nulls.
    pub(crate) fn null_count(&self) -> usize {
        self.nulls.as_ref().map_or(0, NullBuffer::null_count)
    }

    /// Returns whether they are signed.
    pub(crate) const fn is_signed(&self) -> bool {
        self.is_signed
    }

    /// Returns each number, or `None` for null.
    pub(crate) fn iter(&self) -> impl ExactSizeIterator<Item = Option<i64>> {
        (0..self.values.len()).map(|row| self.get(row).flatten())
    }

    /// Returns one of them; `None` if there are fewer.
    pub(crate) fn get(&self, row: usize) -> Option<Option<i64>> {
        let value = *self.values.get(row)?;
        let is_there = self.nulls.as_ref().is_none_or(|nulls| nulls.is_valid(row));
        let number = if self.is_signed { value.into() } else { value.cast_unsigned().into() };
        Some(is_there.then_some(number))
    }

    /// Describes the column to Arrow's C data interface.
    pub(crate) fn to_ffi_schema(&self, name: &str) -> Result<ArrowSchema, Error> {
        let schema = ArrowSchema::try_from(&self.data_type());
        schema
            .and_then(|schema| schema.with_name(name)?.with_flags(Flags::NULLABLE))
            .map_err(Error::column)
    }

    /// Shares the numbers with Arrow's C data interface, without a copy.
    pub(crate) fn to_ffi_array(&self) -> Result<ArrowArray, Error> {
        let data = ArrayData::builder(self.data_type())
            .len(self.values.len())
            .add_buffer(self.values.inner().clone())
            .nulls(self.nulls.clone());
        Ok(ArrowArray::new(&data.build().map_err(Error::column)?))
    }

    const fn data_type(&self) -> DataType {
        if self.is_signed { DataType::Int32 } else { DataType::UInt32 }
    }
}

fn nulls<T>(rows: &[T], is_valid: impl Fn(&T) -> bool) -> Option<NullBuffer> {
    // Most columns have no nulls. The compiler vectorizes this check because it never stops early.
    if rows.iter().fold(true, |all, row| all & is_valid(row)) {
        return None;
    }
    Some(BooleanBuffer::collect_bool(rows.len(), |row| rows.get(row).is_some_and(&is_valid)).into())
}
