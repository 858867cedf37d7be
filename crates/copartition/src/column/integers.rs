//! Columns of whole numbers, which a key format converts to key bytes.

use alloc::borrow::Cow;
use alloc::vec::Vec;

use super::is_valid;
use crate::{Error, Validity};

/// Whole numbers in memory, in their owner's type.
pub enum Integers<'a> {
    Int8(Cow<'a, [i8]>),
    UInt8(Cow<'a, [u8]>),
    Int16(Cow<'a, [i16]>),
    UInt16(Cow<'a, [u16]>),
    Int32(Cow<'a, [i32]>),
    UInt32(Cow<'a, [u32]>),
    Int64(Cow<'a, [i64]>),
    UInt64(Cow<'a, [u64]>),
}

/// Calls a function with the values of any type.
macro_rules! each_type {
    ($integers:expr, $values:ident => $result:expr) => {
        match $integers {
            Integers::Int8($values) => $result,
            Integers::UInt8($values) => $result,
            Integers::Int16($values) => $result,
            Integers::UInt16($values) => $result,
            Integers::Int32($values) => $result,
            Integers::UInt32($values) => $result,
            Integers::Int64($values) => $result,
            Integers::UInt64($values) => $result,
        }
    };
}

impl<'a> Integers<'a> {
    /// Returns how many there are.
    #[expect(clippy::len_without_is_empty, reason = "no wrapper needs it")]
    pub fn len(&self) -> usize {
        each_type!(self, values => values.len())
    }

    /// Returns one of them; `None` if there are fewer.
    #[inline]
    pub fn get(&self, row: usize) -> Option<i128> {
        each_type!(self, values => values.get(row).copied().map(i128::from))
    }

    /// Returns the number at each index; 0 for an index that is too large.
    pub fn take(mut self, indices: &[u32]) -> Self {
        each_type!(&mut self, values => {
            let number = |&index: &u32| values.get(index as usize).copied().unwrap_or_default();
            *values = indices.iter().map(number).collect();
        });
        self
    }

    /// Returns the numbers as the indices of a dictionary. Fails for one that cannot be an index.
    pub fn into_indices(self, validity: Option<Validity<'_>>) -> Result<Cow<'a, [u32]>, Error> {
        if let Self::UInt32(indices) = self {
            return Ok(indices);
        }
        self.convert(validity).map(Cow::Owned).map_err(|(row, got)| {
            Error::column(format_args!("row {row} has value {got} of the dictionary"))
        })
    }

    /// Converts each number to another type, or returns the first row and number that do not fit. A null
    /// row may hold any number, so it never fails.
    pub(super) fn convert<N: TryFrom<i128> + Default>(
        &self,
        validity: Option<Validity<'_>>,
    ) -> Result<Vec<N>, (usize, i128)> {
        let convert = |row| {
            let number = self.get(row).unwrap_or_default();
            match N::try_from(number) {
                Err(_) if is_valid(validity, row) => Err((row, number)),
                converted => Ok(converted.unwrap_or_default()),
            }
        };
        (0..self.len()).map(convert).collect()
    }
}
