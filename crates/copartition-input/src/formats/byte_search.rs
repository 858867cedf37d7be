//! Searches text eight bytes at a time, with bit operations on a `u64` (SWAR). The CSV and JSON
//! parsers use this because fields are so short that calling `memchr` would cost more than the
//! search.

/// The value 1 in each byte. Multiplying a byte by this repeats it eight times.
const ONES: u64 = u64::from_le_bytes([1; 8]);
/// The highest bit of each byte. The searches set this bit to mark a matching byte.
const HIGH_BITS: u64 = ONES << 7;

/// Returns the index of the first byte at or after `position` that is in `wanted` or is less than
/// `below`. Returns `text.len()` if there is no such byte. A `below` of 0 matches no byte.
#[inline(always)]
pub(super) fn find_byte<const N: usize>(
    text: &[u8],
    mut position: usize,
    wanted: [u8; N],
    below: u8,
) -> usize {
    while let Some(word) = text.get(position..).and_then(<[u8]>::first_chunk) {
        let word = u64::from_le_bytes(*word);
        let mark_less_than =
            |word: u64, bound: u8| word.wrapping_sub(ONES * u64::from(bound)) & !word;
        // The XOR turns equal bytes into zeros, which are less than 1.
        let mark_equal =
            |marks: u64, byte: &u8| marks | mark_less_than(word ^ (ONES * u64::from(*byte)), 1);
        // A borrow can mark a byte wrongly, but only after the first real match.
        let marks = wanted.iter().fold(mark_less_than(word, below), mark_equal) & HIGH_BITS;
        if marks != 0 {
            return position + marks.trailing_zeros() as usize / 8;
        }
        position += 8;
    }

    // Fewer than eight bytes are left.
    let mut rest = text.iter().skip(position);
    let found = rest.position(|byte| *byte < below || wanted.contains(byte));
    found.map_or(text.len(), |index| position + index)
}

/// Skips the ASCII digits at `position`, and returns the index at which it stopped. It also stops
/// when fewer than eight bytes are left, so the caller must check the remaining bytes.
#[inline(always)]
pub(super) fn skip_digits(text: &[u8], mut position: usize) -> usize {
    while let Some(word) = text.get(position..).and_then(<[u8]>::first_chunk) {
        let non_digits = mark_non_digits(u64::from_le_bytes(*word));
        if non_digits != 0 {
            return position + non_digits.trailing_zeros() as usize / 8;
        }
        position += 8;
    }
    position
}

/// Sets the high bit of each byte that is not an ASCII digit. A carry can mark a byte wrongly, but
/// only after the first real non-digit.
#[inline(always)]
const fn mark_non_digits(word: u64) -> u64 {
    let values = word ^ (ONES * b'0' as u64);
    (values.wrapping_add(ONES * (0x80 - 10)) | values) & HIGH_BITS
}
