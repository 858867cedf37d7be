//! Computes the CRC-32 of one vector of keys at a time, with carry-less multiplication.
//!
//! A CRC treats the bits of a key as a polynomial, and is the remainder of dividing it by a fixed
//! polynomial P. Carry-less multiplication (VPCLMULQDQ) multiplies such polynomials. Each key has a
//! 128-bit accumulator, and is processed in two phases:
//!
//! 1. **Folding.** For each 16-byte block of the key, the accumulator is multiplied by x^128 modulo
//!    P, which makes room for the block without changing the remainder. The block is then XORed in.
//! 2. **Reduction.** The accumulator is reduced to its 32-bit remainder.
//!
//! Leading zeros do not change a polynomial. Shorter keys are therefore padded with zeros at the
//! front, so that all keys of a vector end in the same iteration. The standard CRC-32 also starts
//! from 32 one-bits, which is the same as inverting the first four bytes of the key.
//!
//! An accumulator is four lanes wide, so `V::LANES` keys need four vectors. Key `4 * b + i` uses
//! block `b` of vector `i`, and its result ends up in lane `4 * b + i`.
//!
//! The method and the constants are from V. Gopal and others, "Fast CRC Computation for Generic
//! Polynomials Using PCLMULQDQ Instruction" (Intel, 2009), for the bit-reflected polynomial.

#![expect(clippy::indexing_slicing, reason = "lane and block indexes have constant bounds")]

use core::arch::x86_64::{__m128i, _mm_loadu_si128, _mm_set_epi64x, _mm_setr_epi8};

use super::super::{KeySpans, portable};
use super::vector::BlockVector;

/// x^(128+32) modulo P. It moves the accumulator's low half past the next block.
const FOLD_LOW_HALF: i64 = 0x1_7519_97d0;
/// x^(128-32) modulo P. It moves the accumulator's high half past the next block.
const FOLD_HIGH_HALF: i64 = 0xccaa_009e;
/// x^64 modulo P. It folds 96 bits to 64.
const FOLD_96_TO_64: i64 = 0x1_63cd_6124;
/// The CRC-32 polynomial P.
const POLYNOMIAL: i64 = 0x1_db71_0641;
/// x^64 divided by P. Multiplying by it replaces a division by P (Barrett reduction).
const POLYNOMIAL_RECIPROCAL: i64 = 0x1_f701_1641;

// Arguments of `carryless_mul`: which half of its first and of its second operand are multiplied.
const LOW_BY_LOW: i32 = 0x00;
const LOW_BY_HIGH: i32 = 0x10;
const HIGH_BY_HIGH: i32 = 0x11;

/// The largest key length that is still a positive `i32` when it is rounded up to whole blocks.
const MAX_KEY_LENGTH: u32 = i32::MAX as u32 - 15;

/// Memory for the lanes of one vector, aligned to a cache line. If a store spans two cache lines,
/// reading a single lane back has to wait until both are written.
#[repr(align(64))]
struct AlignedLanes([u32; 16]);

/// Writes the CRC-32 of each key.
///
/// # Safety
///
/// The CPU must have VPCLMULQDQ and the features that `V` needs.
#[inline(always)]
pub(super) unsafe fn crc32<V: BlockVector>(keys: KeySpans<'_>, out: &mut [u32]) {
    assert!(keys.starts.len() == out.len() && keys.lengths.len() == out.len());
    assert!(out.len().is_multiple_of(V::LANES));
    if !is_readable_in_blocks(&keys) {
        return portable::crc32(keys, out);
    }

    for first_row in (0..out.len()).step_by(V::LANES) {
        // SAFETY: the caller guarantees the CPU features. The assertions show that `keys` and `out`
        // have `V::LANES` entries from `first_row` on, and `is_readable_in_blocks` returned true.
        unsafe { crc32_of_vector::<V>(&keys, first_row, out) };
    }
}

/// Returns whether every key is inside `keys.bytes`, and 16 bytes can be read from every start.
#[inline(always)]
fn is_readable_in_blocks(keys: &KeySpans<'_>) -> bool {
    // These are separate loops so that the compiler can vectorize them.
    let max = |values: &[u32]| values.iter().fold(0, |max, &value| value.max(max));
    if max(keys.starts) > i32::MAX as u32 || max(keys.lengths) > MAX_KEY_LENGTH {
        return false;
    }

    let spans = keys.starts.iter().zip(keys.lengths);
    let read_end = spans.fold(0, |end, (&start, &length)| end.max(start + length.max(16)));
    read_end as usize <= keys.bytes.len()
}

/// Returns the 16 bytes of `keys.bytes` at `offset`.
///
/// # Safety
///
/// `keys.bytes` must have at least `offset + 16` bytes.
#[inline(always)]
unsafe fn load_block(keys: &KeySpans<'_>, offset: u32) -> __m128i {
    // SAFETY: the load needs 16 readable bytes, which the caller guarantees, and no alignment.
    unsafe { _mm_loadu_si128(keys.bytes.as_ptr().add(offset as usize).cast()) }
}

/// Writes the CRC-32 of the `V::LANES` keys that start at `first_row`.
///
/// The repeated steps are macros because a closure would be compiled without the CPU features.
///
/// # Safety
///
/// The CPU must have VPCLMULQDQ and the features that `V` needs. [`is_readable_in_blocks`] must be
/// true for `keys`, and both `keys` and `out` must have at least `first_row + V::LANES` entries.
#[inline(always)]
unsafe fn crc32_of_vector<V: BlockVector>(keys: &KeySpans<'_>, first_row: usize, out: &mut [u32]) {
    // SAFETY: the vector operations need CPU features, and the loads and the final store need
    // `V::LANES` entries from `first_row` on. The caller guarantees both. Each `load_block` reads
    // either from a key's start, which `is_readable_in_blocks` allows, or entirely inside a key.
    unsafe {
        let starts = V::load(keys.starts.as_ptr().add(first_row));
        let lengths = V::load(keys.lengths.as_ptr().add(first_row));
        let length_slice = &keys.lengths[first_row..first_row + V::LANES];
        let max_length = length_slice.iter().fold(0, |max, &length| length.max(max));
        if max_length == 0 {
            return out[first_row..first_row + V::LANES].fill(0);
        }

        // Phase 1: fold each key into its accumulator.
        let byte_indices =
            V::splat_block(_mm_setr_epi8(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15));
        let fold_factors = V::splat_block(_mm_set_epi64x(FOLD_HIGH_HALF, FOLD_LOW_HALF));
        let mut accumulators = [V::splat(0); 4];
        if max_length <= 16 {
            // Every key fits into one block, so the accumulator is just the padded key.
            let padding = V::splat(16).sub(lengths);
            let starts = keys.starts.as_ptr().add(first_row);
            macro_rules! load_only_block {
                ($i:literal) => {
                    let block = V::from_blocks(|b| load_block(keys, *starts.add(4 * b + $i)));
                    // The position of each byte in its key, which is negative in the padding.
                    let positions = byte_indices.sub_bytes(padding.broadcast_low_byte::<$i>());
                    accumulators[$i] =
                        block.shuffle_bytes(positions).invert_where_index_below_4(positions);
                };
            }
            load_only_block!(0);
            load_only_block!(1);
            load_only_block!(2);
            load_only_block!(3);
        } else {
            let mut remaining = max_length.next_multiple_of(16);
            while remaining > 0 {
                // The distance from this block's start to the key's start. If it is positive, the
                // block begins with that much padding. If it is negative, that many bytes of the
                // key have already been folded.
                let to_key_start = V::splat(remaining).sub(lengths);
                let padding = to_key_start.max_signed(V::splat(0));
                let mut offsets = AlignedLanes([0; 16]);
                starts.add(padding.sub(to_key_start)).store(offsets.0.as_mut_ptr());
                let (to_key_start, padding) = (to_key_start.clamp_to_100(), padding.clamp_to_100());

                macro_rules! fold_block {
                    ($i:literal) => {
                        // Load the key's next bytes, and move them behind the padding.
                        let block = V::from_blocks(|b| load_block(keys, offsets.0[4 * b + $i]));
                        let indices = byte_indices.sub_bytes(padding.broadcast_low_byte::<$i>());
                        let block = block.shuffle_bytes(indices);

                        // The position of each byte in its key. The first four are inverted.
                        let positions =
                            byte_indices.sub_bytes(to_key_start.broadcast_low_byte::<$i>());
                        let low = accumulators[$i].carryless_mul::<LOW_BY_LOW>(fold_factors);
                        let high = accumulators[$i].carryless_mul::<HIGH_BY_HIGH>(fold_factors);
                        accumulators[$i] =
                            low.xor(high).xor(block.invert_where_index_below_4(positions));
                    };
                }
                fold_block!(0);
                fold_block!(1);
                fold_block!(2);
                fold_block!(3);
                remaining -= 16;
            }
        }

        // Phase 2: reduce each accumulator to 32 bits, and collect the results in one vector.
        let low_32_bits = V::splat_block(_mm_set_epi64x(0xffff_ffff, 0xffff_ffff));
        let fold_96_to_64 = V::splat_block(_mm_set_epi64x(0, FOLD_96_TO_64));
        let barrett = V::splat_block(_mm_set_epi64x(POLYNOMIAL_RECIPROCAL, POLYNOMIAL));
        let mut remainders = V::splat(0);
        macro_rules! reduce {
            ($i:literal) => {
                // From 128 bits to 96.
                let crc = accumulators[$i];
                let high_half = crc.shift_bytes_right::<8>();
                let crc = high_half.xor(crc.carryless_mul::<LOW_BY_HIGH>(fold_factors));

                // From 96 bits to 64.
                let folded = crc.and(low_32_bits).carryless_mul::<LOW_BY_LOW>(fold_96_to_64);
                let crc = crc.shift_bytes_right::<4>().xor(folded);

                // From 64 bits to 32: subtract quotient * P, which leaves the remainder in word 1.
                let quotient = crc.and(low_32_bits).carryless_mul::<LOW_BY_HIGH>(barrett);
                let crc = crc.xor(quotient.and(low_32_bits).carryless_mul::<LOW_BY_LOW>(barrett));
                remainders = remainders.insert_word_1::<$i>(crc);
            };
        }
        reduce!(0);
        reduce!(1);
        reduce!(2);
        reduce!(3);

        // A key shorter than four bytes has not used all 32 initial one-bits, so the others are
        // added here. Finally, the standard CRC-32 inverts its result.
        let used_bits = lengths.min_unsigned(V::splat(4)).shift_left::<3>();
        let unused_ones = V::splat(!0).shift_right_by(used_bits);
        remainders.xor(unused_ones).xor(V::splat(!0)).store(out.as_mut_ptr().add(first_row));
    }
}
