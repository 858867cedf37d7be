//! The portable kernel: batch hashing in safe code, without intrinsics.
//!
//! The murmur2 code keeps the state of [`LANES`] keys in plain arrays, one key per index (*lane*),
//! and applies each step to all lanes in a loop without branches. The compiler turns such loops
//! into the target's SIMD instructions. CRC-32 and FNV-1a are computed one key at a time.
//!
//! murmur2 consumes a key in *words* of four bytes. The 0 to 3 bytes after the last whole word are
//! the key's *tail*.

#![expect(clippy::indexing_slicing, reason = "lane indexes are below LANES")]

use super::{Divisor, KeySpans};
use crate::Reduction;
use crate::hash::{self, murmur2 as scalar};

/// The number of keys that are hashed together. The compiler would unroll shorter loops before it
/// could vectorize them.
const LANES: usize = 64;

/// When at most this many keys of a group are unfinished, scalar code finishes them.
const MAX_SCALAR_KEYS: u32 = LANES as u32 / 8;

/// One value for each key of a group.
type Lanes = [u32; LANES];

/// A mode of [`mix_block`]: every key has at least four whole words left.
const ALL_KEYS_LONG: u8 = 0;
/// A mode of [`mix_block`]: every key has at most two whole words and a tail left.
const ALL_KEYS_SHORT: u8 = 1;
/// A mode of [`mix_block`]: the keys can have any length.
const MIXED_LENGTHS: u8 = 2;

/// Writes the murmur2 hash of each key.
#[inline(always)]
pub(super) fn murmur2(keys: KeySpans<'_>, out: &mut [u32]) {
    let readable_len = keys.readable_len() as u32;
    let (starts, last_starts) = keys.starts.as_chunks();
    let (lengths, last_lengths) = keys.lengths.as_chunks();
    let (hashes, last_hashes) = out.as_chunks_mut();

    let mut first_row = 0;
    for ((starts, lengths), out) in starts.iter().zip(lengths).zip(hashes) {
        murmur2_group(keys, readable_len, first_row, starts, lengths, out);
        first_row += LANES;
    }

    // Pad an incomplete last group with empty keys.
    if !last_starts.is_empty() {
        let (mut starts, mut lengths, mut hashes) = ([0; LANES], [0; LANES], [0; LANES]);
        starts[..last_starts.len()].copy_from_slice(last_starts);
        lengths[..last_lengths.len()].copy_from_slice(last_lengths);
        murmur2_group(keys, readable_len, first_row, &starts, &lengths, &mut hashes);
        last_hashes.copy_from_slice(&hashes[..last_hashes.len()]);
    }
}

/// Writes the murmur2 hashes of the [`LANES`] keys that start at `first_row`.
#[inline(always)]
fn murmur2_group(
    keys: KeySpans<'_>,
    readable_len: u32,
    first_row: usize,
    starts: &Lanes,
    lengths: &Lanes,
    out: &mut Lanes,
) {
    let mut words = [[0; 4]; LANES];
    let mut tails = [0; LANES];
    for lane in 0..LANES {
        out[lane] = scalar::SEED ^ lengths[lane];
    }

    // Keys are counted because the compiler vectorizes sums, but not minimums and maximums.
    let count_at_least = |min_length: u32| {
        lengths.iter().fold(0, |count, &length| count + u32::from(length >= min_length))
    };

    // Hash 16 bytes of every key per iteration, until few keys are unfinished.
    let mut offset = 0;
    while offset < readable_len {
        for lane in 0..LANES {
            words[lane] = load_words(keys.bytes, (starts[lane] + offset) as usize);
        }
        if count_at_least(offset + 16) == LANES as u32 {
            mix_block::<ALL_KEYS_LONG>(&words, lengths, offset, out, &mut tails);
        } else if count_at_least(offset + 12) == 0 {
            mix_block::<ALL_KEYS_SHORT>(&words, lengths, offset, out, &mut tails);
        } else {
            mix_block::<MIXED_LENGTHS>(&words, lengths, offset, out, &mut tails);
        }
        offset += 16;
        if count_at_least(offset + 1) <= MAX_SCALAR_KEYS {
            break;
        }
    }

    // Mix in the tails and finalize all lanes. The results of unfinished keys are replaced below.
    let partial_hashes = *out;
    for lane in 0..LANES {
        let tail_len = lengths[lane] % 4;
        let tail = tails[lane] & ((1 << (8 * tail_len)) - 1);
        let with_tail = (out[lane] ^ tail).wrapping_mul(scalar::MULTIPLIER);
        out[lane] = scalar::finalize(if tail_len > 0 { with_tail } else { out[lane] });
    }

    // Finish the longer keys one at a time.
    for lane in 0..LANES {
        if lengths[lane] > offset {
            // The key can be out of bounds if another thread has changed the column's offsets
            // after their validation.
            let remaining = keys.key(first_row + lane).get(offset as usize..).unwrap_or_default();
            out[lane] = scalar::resume(remaining, partial_hashes[lane]);
        }
    }
}

/// Writes the CRC-32 of each key.
pub(super) fn crc32(keys: KeySpans<'_>, out: &mut [u32]) {
    for (row, out) in out.iter_mut().enumerate() {
        *out = hash::crc32(keys.key(row));
    }
}

/// Writes the FNV-1a hash of each key.
pub(super) fn fnv1a(keys: KeySpans<'_>, out: &mut [u32]) {
    for (row, out) in out.iter_mut().enumerate() {
        *out = hash::fnv1a(keys.key(row));
    }
}

/// Converts a column's offsets to the starts of its keys, relative to the first key, and to their
/// lengths. For example, the offsets `[4, 6, 9]` give the starts `[0, 2]` and the lengths `[2, 3]`.
#[inline(always)]
pub(super) fn split_offsets(offsets: &[i32], starts: &mut [u32], lengths: &mut [u32]) {
    let (Some(&first), Some(ends)) = (offsets.first(), offsets.get(1..)) else { return };
    let spans = starts.iter_mut().zip(lengths);
    for ((start, length), (&begin, &end)) in spans.zip(offsets.iter().zip(ends)) {
        *start = begin.wrapping_sub(first).cast_unsigned();
        *length = end.wrapping_sub(begin).cast_unsigned();
    }
}

/// Writes the murmur2 hash of the four big-endian bytes of each integer.
#[inline(always)]
pub(super) fn murmur2_of_ints(ints: &[i32], out: &mut [u32]) {
    for (int, out) in ints.iter().zip(out) {
        *out = scalar::hash_words([int.swap_bytes().cast_unsigned()]);
    }
}

/// Writes the murmur2 hash of the eight big-endian bytes of each integer.
#[inline(always)]
pub(super) fn murmur2_of_longs(longs: &[i64], out: &mut [u32]) {
    for (long, out) in longs.iter().zip(out) {
        let swapped = long.swap_bytes().cast_unsigned();
        *out = scalar::hash_words([swapped as u32, (swapped >> 32) as u32]);
    }
}

/// Writes the partition of each hash.
#[inline(always)]
pub(super) fn reduce(reduction: Reduction, n: Divisor, hashes: &[u32], out: &mut [i32]) {
    // Each reduction gets its own loop. The compiler would not vectorize a loop with this `match`.
    match reduction {
        Reduction::Mask => write_remainders(n, hashes, out, |hash| Reduction::Mask.dividend(hash)),
        Reduction::Unsigned => write_remainders(n, hashes, out, |hash| hash),
        Reduction::Abs => write_remainders(n, hashes, out, |hash| Reduction::Abs.dividend(hash)),
        Reduction::JavaAbs => {
            write_remainders(n, hashes, out, |hash| Reduction::JavaAbs.dividend(hash));
        }
    }
}

/// Writes `dividend(hash) % n` for each hash.
#[inline(always)]
fn write_remainders(n: Divisor, hashes: &[u32], out: &mut [i32], dividend: impl Fn(u32) -> u32) {
    for (&hash, out) in hashes.iter().zip(out) {
        *out = n.remainder(dividend(hash)).cast_signed();
    }
}

/// Mixes the 16 bytes at `offset` of each key, given as `words`, into that key's hash.
///
/// Only words that are entirely inside their key are mixed in. The word in which a key ends is
/// stored in `tails`. `MODE` says what is known about the lengths, so that the compiler can drop
/// the checks that are not needed.
#[inline(always)]
fn mix_block<const MODE: u8>(
    words: &[[u32; 4]; LANES],
    lengths: &Lanes,
    offset: u32,
    hashes: &mut Lanes,
    tails: &mut Lanes,
) {
    for lane in 0..LANES {
        let length = lengths[lane];
        let [first, second, third, fourth] = words[lane];
        let (mut hash, mut tail) = (hashes[lane], tails[lane]);
        let mut mix = |word: u32, word_offset: u32| {
            let mixed = hash.wrapping_mul(scalar::MULTIPLIER) ^ scalar::scramble(word);
            // The last word that starts at or before the key's end holds the tail.
            tail = if MODE != ALL_KEYS_LONG && word_offset <= length { word } else { tail };
            hash = if MODE == ALL_KEYS_LONG || word_offset + 4 <= length { mixed } else { hash };
        };

        mix(first, offset);
        mix(second, offset + 4);
        if MODE == ALL_KEYS_SHORT {
            tail = if offset + 8 <= length { third } else { tail };
        } else {
            mix(third, offset + 8);
            mix(fourth, offset + 12);
        }
        hashes[lane] = hash;
        tails[lane] = tail;
    }
}

/// Returns the 16 bytes at `offset` as four little-endian words.
#[inline(always)]
fn load_words(bytes: &[u8], offset: usize) -> [u32; 4] {
    let (words, _) = bytes[offset..offset + 16].as_chunks();
    let word = |index: usize| u32::from_le_bytes(words[index]);
    [word(0), word(1), word(2), word(3)]
}
