//! CRC-32 by carry-less multiplication. It hashes as many keys at once as a vector has 32-bit
//! lanes.
//!
//! Leading zeros do not change this CRC, so that shorter keys get zeros before them and all keys
//! end together. The method and the constants are those of V. Gopal and others, "Fast CRC
//! Computation for Generic Polynomials Using PCLMULQDQ Instruction" (Intel, 2009), for the
//! reflected polynomial.

#![expect(clippy::indexing_slicing, reason = "lanes and blocks are constants")]

use core::arch::x86_64::{__m128i, _mm_loadu_si128, _mm_set_epi64x, _mm_setr_epi8};

use super::super::{KeySpans, portable};
use super::vector::BlockVector;

/// x^(128+32) and x^(128-32), which move a block past the next one.
const PAST_ONE: (i64, i64) = (0x1_7519_97d0, 0xccaa_009e);
/// x^64, which folds 96 bits to 64.
const TO_64: i64 = 0x1_63cd_6124;
/// The polynomial, and the quotient of x^64 by it.
const POLYNOMIAL: (i64, i64) = (0x1_db71_0641, 0x1_f701_1641);

/// The largest key length that is still a positive `i32` when it is rounded up to whole blocks.
const MAX_KEY_LENGTH: u32 = i32::MAX as u32 - 15;

/// Aligned to one cache line: if a vector is stored across two, a single number can only be read
/// after both are written.
#[repr(align(64))]
struct Aligned([u32; 16]);

/// The CRC-32 of each key.
///
/// # Safety
///
/// The CPU must have VPCLMULQDQ and the features that `V` needs.
#[inline(always)]
pub(super) unsafe fn crc32<V: BlockVector>(rows: KeySpans<'_>, out: &mut [u32]) {
    assert!(rows.starts.len() == out.len() && rows.lengths.len() == out.len());
    assert!(out.len().is_multiple_of(V::LANES));
    if !are_inside(&rows) {
        return portable::crc32(rows, out);
    }
    for first in (0..out.len()).step_by(V::LANES) {
        // SAFETY: the caller has the features; the lanes are in the slices; all keys are inside the
        // bytes, and 16 bytes may be read from where each starts.
        unsafe { side_by_side::<V>(&rows, first, out) };
    }
}

/// Tells whether all keys are inside the bytes, and 16 bytes may be read from where each starts.
#[inline(always)]
fn are_inside(rows: &KeySpans<'_>) -> bool {
    // Separate loops, which the compiler vectorizes.
    let highest = |numbers: &[u32]| numbers.iter().fold(0, |most, &number| number.max(most));
    if highest(rows.starts) > i32::MAX as u32 || highest(rows.lengths) > MAX_KEY_LENGTH {
        return false;
    }
    let ends = rows.starts.iter().zip(rows.lengths);
    let last = ends.fold(0, |last, (&start, &length)| last.max(start + length.max(16)));
    last as usize <= rows.bytes.len()
}

/// The 16 bytes from `start` on.
///
/// # Safety
///
/// `rows.bytes` must have at least `start + 16` bytes.
#[inline(always)]
unsafe fn row(rows: &KeySpans<'_>, start: u32) -> __m128i {
    // SAFETY: as for this function.
    unsafe { _mm_loadu_si128(rows.bytes.as_ptr().add(start as usize).cast()) }
}

/// Hashes one vector of keys, from row `first` on.
///
/// # Safety
///
/// The CPU must have VPCLMULQDQ and the features that `V` needs. [`are_inside`] must be true for
/// `rows`, and both `rows` and `out` must have at least `first + V::LANES` entries.
#[inline(always)]
unsafe fn side_by_side<V: BlockVector>(rows: &KeySpans<'_>, first: usize, out: &mut [u32]) {
    // SAFETY: as for this function; the same in all of it.
    unsafe {
        let starts = V::load(rows.starts.as_ptr().add(first));
        let lengths = V::load(rows.lengths.as_ptr().add(first));
        let longest = &rows.lengths[first..first + V::LANES];
        let longest = longest.iter().fold(0, |most, &length| length.max(most));

        if longest == 0 {
            return out[first..first + V::LANES].fill(0);
        }
        let count =
            V::splat_block(_mm_setr_epi8(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15));
        let past_one = V::splat_block(_mm_set_epi64x(PAST_ONE.1, PAST_ONE.0));
        let mut crc = [V::splat(0); 4];
        if longest <= 16 {
            let before = V::splat(16).sub(lengths);
            let starts = rows.starts.as_ptr().add(first);
            // No closure here: it would be compiled without the features.
            macro_rules! take {
                ($index:literal) => {
                    let block =
                        V::from_blocks(|number| row(rows, *starts.add(4 * number + $index)));
                    let place = count.sub_bytes(before.broadcast_low_byte::<$index>());
                    crc[$index] = block.shuffle_bytes(place).invert_where_index_below_4(place);
                };
            }
            take!(0);
            take!(1);
            take!(2);
            take!(3);
        } else {
            let mut left = longest.next_multiple_of(16);
            while left > 0 {
                // This many bytes before the key must be zero; if it is negative, this many bytes
                // of the key are hashed already.
                let before = V::splat(left).sub(lengths);
                let zeros = before.max_signed(V::splat(0));
                let mut at = Aligned([0; 16]);
                starts.add(zeros.sub(before)).store(at.0.as_mut_ptr());
                let (before, zeros) = (before.clamp_to_100(), zeros.clamp_to_100());
                macro_rules! fold {
                    ($index:literal) => {
                        let block = V::from_blocks(|number| row(rows, at.0[4 * number + $index]));
                        let place = count.sub_bytes(zeros.broadcast_low_byte::<$index>());
                        let block = block.shuffle_bytes(place);
                        // A CRC starts with 32 ones, which are added to the key's first four bytes.
                        let place = count.sub_bytes(before.broadcast_low_byte::<$index>());
                        let low = crc[$index].carryless_mul::<0x00>(past_one);
                        let high = crc[$index].carryless_mul::<0x11>(past_one);
                        crc[$index] = low.xor(high).xor(block.invert_where_index_below_4(place));
                    };
                }
                fold!(0);
                fold!(1);
                fold!(2);
                fold!(3);
                left -= 16;
            }
        }

        let low = V::splat_block(_mm_set_epi64x(0xffff_ffff, 0xffff_ffff));
        let to_64 = V::splat_block(_mm_set_epi64x(0, TO_64));
        let polynomial = V::splat_block(_mm_set_epi64x(POLYNOMIAL.1, POLYNOMIAL.0));
        let mut reduced = V::splat(0);
        macro_rules! reduce {
            ($index:literal) => {
                let crc = crc[$index];
                let crc = crc.shift_bytes_right::<8>().xor(crc.carryless_mul::<0x10>(past_one));
                let folded = crc.and(low).carryless_mul::<0x00>(to_64);
                let crc = crc.shift_bytes_right::<4>().xor(folded);
                let quotient = crc.and(low).carryless_mul::<0x10>(polynomial);
                let crc = crc.xor(quotient.and(low).carryless_mul::<0x00>(polynomial));
                reduced = reduced.insert_word_1::<$index>(crc);
            };
        }
        reduce!(0);
        reduce!(1);
        reduce!(2);
        reduce!(3);
        // If the key has less than four bytes, the other ones are added here.
        let bits = lengths.min_unsigned(V::splat(4)).shift_left::<3>();
        let ones = V::splat(!0).shift_right_by(bits);
        reduced.xor(ones).xor(V::splat(!0)).store(out.as_mut_ptr().add(first));
    }
}
