//! Finds the newlines in a byte buffer with AVX2.
//!
//! As in the [portable version](super::super::line_ends), each block of 64 bytes is turned into a
//! 64-bit mask with a set bit for each newline, and the positions of those bits are appended.

use alloc::vec::Vec;
use core::arch::x86_64::*;

use super::super::line_ends::{BLOCK_LEN, pad_to_block};

/// Appends the position of each `\n` to `positions`. `bytes[0]` is at `first_position`.
#[target_feature(enable = "avx2,bmi1,bmi2,popcnt,lzcnt")]
pub(super) fn find_line_ends(bytes: &[u8], first_position: i32, positions: &mut Vec<i32>) {
    let (blocks, remainder) = bytes.as_chunks();
    let mut block_position = first_position;
    for block in blocks {
        push_set_bits(newline_mask(block), block_position, positions);
        block_position = block_position.wrapping_add(BLOCK_LEN as i32);
    }
    push_set_bits(newline_mask(&pad_to_block(remainder)), block_position, positions);
}

/// Returns a mask in which bit `i` is set if `block[i]` is a `\n`.
#[target_feature(enable = "avx2")]
#[inline]
fn newline_mask(block: &[u8; BLOCK_LEN]) -> u64 {
    let newlines = _mm256_set1_epi8(b'\n'.cast_signed());
    // SAFETY: the two loads need 32 readable bytes each, and no alignment. `block` has 64 bytes.
    let [low, high] = unsafe {
        let halves: *const __m256i = block.as_ptr().cast();
        [_mm256_loadu_si256(halves), _mm256_loadu_si256(halves.add(1))]
    };
    let to_mask = |half| _mm256_movemask_epi8(_mm256_cmpeq_epi8(half, newlines)).cast_unsigned();
    u64::from(to_mask(high)) << 32 | u64::from(to_mask(low))
}

/// Appends `block_position + i` to `positions` for each set bit `i` of `mask`.
///
/// Positions are written in groups of eight, and the surplus ones are left outside the vector's
/// length. Lines are short, so the CPU would often mispredict a loop that ends at the last bit.
#[inline(always)]
fn push_set_bits(mut mask: u64, block_position: i32, positions: &mut Vec<i32>) {
    let (old_len, bit_count) = (positions.len(), mask.count_ones() as usize);
    positions.reserve(BLOCK_LEN);

    for group in 0..BLOCK_LEN / 8 {
        for index in 8 * group..8 * group + 8 {
            let position = block_position.wrapping_add(mask.trailing_zeros().cast_signed());
            // SAFETY: the write must be within the vector's capacity. `index` is below
            // `BLOCK_LEN`, and that many additional elements were reserved above.
            unsafe { positions.as_mut_ptr().add(old_len + index).write(position) };
            // Clear the lowest set bit.
            mask &= mask.wrapping_sub(1);
        }
        if bit_count <= 8 * group + 8 {
            break;
        }
    }

    // SAFETY: the new elements must be initialized. The loop wrote at least `bit_count` of them.
    unsafe { positions.set_len(old_len + bit_count) };
}
