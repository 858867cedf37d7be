//! Searches eight bytes at a time. Fields are so short that a call of `memchr` for each would take
//! longer than the search.

const ONES: u64 = u64::from_le_bytes([1; 8]);

/// Returns the place of the first byte from `at` on that is one of `wanted` or less than `below`; the
/// length of the text if there is none.
#[inline(always)]
pub(super) fn find<const N: usize>(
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
