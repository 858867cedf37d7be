//! [`JoinedText`], the strings that `node/runtime/pack.cjs` has joined if they are not all ASCII.
//!
//! JavaScript knows only each string's length in UTF-16, so it cannot tell where the keys are in the
//! UTF-8 of the joined text.

use copartition::column::with_nulls;
use copartition::{Error, Keys, Validity};
use napi::sys;

use crate::convert::error::CallError;
use crate::convert::value::Value;

/// The largest number of bytes that one UTF-16 code unit takes in UTF-8.
const MAX_BYTES_PER_UNIT: usize = 3;

/// A column of strings, converted to UTF-8.
pub(crate) struct JoinedText {
    utf8: Vec<u8>,
    /// Key `i` is `utf8[offsets[i]..offsets[i + 1]]`.
    offsets: Vec<i64>,
    /// The bitmap in which 0 marks a null key, if there is such a key.
    validity: Option<Vec<u8>>,
}

impl JoinedText {
    /// Converts `{ text, offsets, validity }`, in which key `i` is
    /// `text.slice(offsets[i], offsets[i + 1])`. Returns `None` if a key has a lone surrogate.
    pub(crate) fn read(packed: Value<'_>) -> Result<Option<Self>, CallError> {
        let invalid = || CallError::NodeApi(sys::Status::napi_invalid_arg);
        let units = packed.get_property(c"text")?.to_utf16()?.ok_or_else(invalid)?;
        let unit_offsets = packed.get_property(c"offsets")?;
        let bitmap = packed.get_property(c"validity")?.as_defined()?;

        // SAFETY: the borrows must be exclusive, and no JavaScript may run during them. `pack` has
        // just created both arrays, and the rest of this function runs no JavaScript.
        let (unit_offsets, bits) = unsafe {
            let bits = bitmap.map(|bitmap| bitmap.borrow_output::<u8>()).transpose()?;
            (&*unit_offsets.borrow_output::<u32>()?, bits)
        };

        let mut utf8 = vec![0; units.len() * MAX_BYTES_PER_UNIT];
        let mut offsets = Vec::with_capacity(unit_offsets.len());
        let mut len = 0;
        offsets.push(0);
        for (&start, &end) in unit_offsets.iter().zip(unit_offsets.iter().skip(1)) {
            let key = units.get(start as usize..end as usize).ok_or_else(invalid)?;
            let Some(written) = write_utf8(key, utf8.get_mut(len..).ok_or_else(invalid)?) else {
                return Ok(None);
            };
            len += written;
            offsets.push(len as i64);
        }
        Ok(Some(Self { utf8, offsets, validity: bits.map(|bits| bits.to_vec()) }))
    }

    /// Borrows the strings as keys.
    pub(crate) fn keys(&self) -> Result<Keys<'_>, Error> {
        let keys = Keys::with_large_offsets(&self.utf8, &self.offsets)?;
        let validity = self.validity.as_ref().map(|bits| Validity::new(bits, 0, keys.len()));
        with_nulls(keys, validity.transpose()?)
    }
}

/// Writes the UTF-8 of `units` to the start of `destination`, and returns its length. Returns `None`
/// for a lone surrogate. `destination` must have [`MAX_BYTES_PER_UNIT`] bytes for each unit.
fn write_utf8(units: &[u16], destination: &mut [u8]) -> Option<usize> {
    // Most keys are ASCII. This loop never stops early, so it is vectorized.
    let mut all_bits = 0;
    for (byte, &unit) in destination.iter_mut().zip(units) {
        *byte = unit as u8;
        all_bits |= unit;
    }
    if all_bits < 0x80 {
        return Some(units.len());
    }

    let mut len = 0;
    for character in char::decode_utf16(units.iter().copied()) {
        let character = character.ok()?;
        if character.is_ascii() {
            *destination.get_mut(len)? = character as u8;
            len += 1;
        } else {
            len += character.encode_utf8(destination.get_mut(len..)?).len();
        }
    }
    Some(len)
}
