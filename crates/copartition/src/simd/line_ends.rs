//! Finds the newlines in a byte buffer, so that a file with one key per line can be hashed as a
//! column. This is the portable version of [`Kernel::line_ends`](super::Kernel::line_ends).
//!
//! Each block of 64 bytes is turned into a 64-bit mask with a set bit for each newline. The
//! positions of the set bits are then appended to the result.

use alloc::vec::Vec;

/// The number of bytes that are searched at once: one for each bit of a `u64`.
pub(super) const BLOCK_LEN: usize = 64;

/// For each byte of a block, the value of its bit within its group of eight bytes.
const BIT_VALUES: [[u8; 8]; BLOCK_LEN / 8] = [[1, 2, 4, 8, 16, 32, 64, 128]; BLOCK_LEN / 8];

/// Appends the position of each `\n` to `positions`. `bytes[0]` is at `first_position`.
///
/// Positions are `i32`, as [`Keys::separated`](crate::Keys::separated) takes them. The caller must
/// ensure that the position of the last byte is at most `i32::MAX`.
#[inline(always)]
pub(super) fn find_line_ends(bytes: &[u8], first_position: i32, positions: &mut Vec<i32>) {
    let (blocks, remainder) = bytes.as_chunks();
    let last_block = [pad_to_block(remainder)];

    let mut block_position = first_position;
    for block in blocks.iter().chain(&last_block) {
        let mut mask = newline_mask(block);
        while mask != 0 {
            positions.push(block_position + mask.trailing_zeros() as i32);
            // Clear the lowest set bit.
            mask &= mask - 1;
        }
        // This can exceed `i32::MAX` only past the end of `bytes`, where no newline is found and
        // the position is not used. A plain `+` would panic there in a debug build.
        block_position = block_position.wrapping_add(BLOCK_LEN as i32);
    }
}

/// Returns a block that starts with `remainder` and is filled up with zeros.
#[inline(always)]
pub(super) fn pad_to_block(remainder: &[u8]) -> [u8; BLOCK_LEN] {
    let mut block = [0; BLOCK_LEN];
    block.iter_mut().zip(remainder).for_each(|(target, byte)| *target = *byte);
    block
}

/// Returns a mask in which bit `i` is set if `block[i]` is a `\n`.
#[inline(always)]
fn newline_mask(block: &[u8; BLOCK_LEN]) -> u64 {
    // Replace each newline by its bit value, and any other byte by 0. The compiler vectorizes this.
    let mut bits = [0_u8; BLOCK_LEN];
    for ((bit, byte), bit_value) in bits.iter_mut().zip(block).zip(BIT_VALUES.as_flattened()) {
        *bit = if *byte == b'\n' { *bit_value } else { 0 };
    }

    // The sum of a group of eight bytes is one byte of the mask. Multiplying by 0x0101...01 puts
    // that sum into the product's highest byte.
    let (groups, _) = bits.as_chunks::<8>();
    let sum_bytes =
        |group: &[u8; 8]| u64::from_le_bytes(*group).wrapping_mul(0x0101_0101_0101_0101) >> 56;
    groups.iter().rev().fold(0, |mask, group| mask << 8 | sum_bytes(group))
}
