//! Searches eight bytes at a time. Fields are so short that a call of `memchr` for each would take
//! longer than the search.

const ONES: u64 = u64::from_le_bytes([1; 8]);

/// Returns the place of the first byte from `at` on that is one of `wanted` or less than `below`; the
/// length of the text if there is none.
#[inline(always)]
pub(super) fn find_byte<const N: usize>(
    text: &[u8],
    mut at: usize,
    wanted: [u8; N],
    below: u8,
) -> usize {
    while let Some(word) = text.get(at..).and_then(<[u8]>::first_chunk) {
        let word = u64::from_le_bytes(*word);
        let less = |word: u64, than: u8| word.wrapping_sub(ONES * u64::from(than)) & !word;
        let equal = |found: u64, byte: &u8| found | less(word ^ (ONES * u64::from(*byte)), 1);
        // A borrow can mark a wrong byte, but only after the first right one.
        let found = wanted.iter().fold(less(word, below), equal) & (ONES << 7);
        if found != 0 {
            return at + found.trailing_zeros() as usize / 8;
        }
        at += 8;
    }
    let mut rest = text.iter().skip(at);
    rest.position(|byte| *byte < below || wanted.contains(byte)).map_or(text.len(), |it| at + it)
}

/// Skips digits from `at` on, as long as eight more bytes are there. Returns the place where it stopped.
#[inline(always)]
pub(super) fn skip_digits(text: &[u8], mut at: usize) -> usize {
    while let Some(word) = text.get(at..).and_then(<[u8]>::first_chunk) {
        let others = not_digits(u64::from_le_bytes(*word));
        if others != 0 {
            return at + others.trailing_zeros() as usize / 8;
        }
        at += 8;
    }
    at
}

/// Marks the bytes that are no digits. A carry can mark a wrong byte, but only after the first right one.
#[inline(always)]
const fn not_digits(word: u64) -> u64 {
    let values = word ^ (ONES * b'0' as u64);
    (values.wrapping_add(ONES * (0x80 - 10)) | values) & (ONES << 7)
}
