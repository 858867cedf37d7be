//! The vector operations that the x86-64 kernels use, as traits.
//!
//! Each algorithm is written once against these traits, and compiled for both [`Avx2`] and
//! [`Avx512`]. A *lane* is one 32-bit integer (a *word*) of a vector. A *block* is 16 bytes, or
//! four lanes: many x86 instructions move bytes only within each block.
//!
//! [`Avx2`]: super::avx2::Avx2
//! [`Avx512`]: super::avx512::Avx512

use core::arch::x86_64::__m128i;

/// A SIMD vector of 32-bit integers. Operations apply to each lane, and arithmetic wraps.
///
/// # Safety
///
/// Callers must make sure that the CPU has the features that the implementing type names. Pointer
/// arguments must be valid for [`Self::LANES`] elements, and need no alignment.
///
/// Implementations must require no other CPU features, and must access no other memory.
pub(super) unsafe trait Vector: Copy {
    /// The number of 32-bit integers in the vector.
    const LANES: usize;

    /// The result of a comparison: one boolean for each lane.
    type Mask: Copy;

    /// Returns a vector with `value` in every lane.
    unsafe fn splat(value: u32) -> Self;
    /// Reads [`Self::LANES`] integers from `source`.
    unsafe fn load(source: *const u32) -> Self;
    /// Writes [`Self::LANES`] integers to `target`.
    unsafe fn store(self, target: *mut u32);

    /// Returns `self ^ other`.
    unsafe fn xor(self, other: Self) -> Self;
    /// Returns `self & other`.
    unsafe fn and(self, other: Self) -> Self;
    /// Returns `self & !other`.
    unsafe fn and_not(self, other: Self) -> Self;
    /// Returns `self + other`.
    unsafe fn add(self, other: Self) -> Self;
    /// Returns `self - other`.
    unsafe fn sub(self, other: Self) -> Self;
    /// Returns the low 32 bits of `self * other`.
    unsafe fn mul(self, other: Self) -> Self;
    /// Returns the high 32 bits of the unsigned product `self * other`.
    unsafe fn mul_high(self, other: Self) -> Self;
    /// Returns the absolute value of each signed lane, as unsigned: -2^31 gives 2^31.
    unsafe fn abs(self) -> Self;
    /// Returns `self << BITS`.
    unsafe fn shift_left<const BITS: u32>(self) -> Self;
    /// Returns `self >> BITS`, shifting in zeros.
    unsafe fn shift_right<const BITS: u32>(self) -> Self;
    /// Shifts each lane left by the same lane of `bits`. A shift by 32 or more gives 0.
    unsafe fn shift_left_by(self, bits: Self) -> Self;
    /// Shifts each lane right by the same lane of `bits`. A shift by 32 or more gives 0.
    unsafe fn shift_right_by(self, bits: Self) -> Self;

    /// Returns the mask of the lanes where `self < other`. The comparison is signed, so unsigned
    /// values must be below 2^31.
    unsafe fn less_than(self, other: Self) -> Self::Mask;
    /// Returns the mask of the lanes where `self == other`.
    unsafe fn equal_to(self, other: Self) -> Self::Mask;
    /// Takes each lane from `other` where `mask` is set, and from `self` elsewhere.
    unsafe fn blend(self, mask: Self::Mask, other: Self) -> Self;
    /// Returns a mask with every lane set.
    unsafe fn full_mask() -> Self::Mask;
    /// Returns whether every lane of every mask is set.
    unsafe fn is_all_set<const MASKS: usize>(masks: [Self::Mask; MASKS]) -> bool;
    /// Returns whether any lane of any mask is set.
    unsafe fn is_any_set<const MASKS: usize>(masks: [Self::Mask; MASKS]) -> bool;
    /// Returns the total number of set lanes in `masks`.
    unsafe fn count_set<const MASKS: usize>(masks: [Self::Mask; MASKS]) -> u32;
    /// Returns an integer in which bit `i` is set if lane `i` of `mask` is set.
    unsafe fn to_bitmask(mask: Self::Mask) -> u32;

    /// Reads [`Self::LANES`] 64-bit integers and serializes them as big-endian. Returns one vector
    /// with the first four bytes of each, and one with the last four.
    ///
    /// The lanes of both vectors are permuted in the same way. [`Self::restore_lane_order`] undoes
    /// that.
    unsafe fn load_long_halves(longs: *const i64) -> [Self; 2];
    /// Undoes the permutation of lanes that [`Self::load_long_halves`] causes.
    unsafe fn restore_lane_order(self) -> Self;
    /// Loads one block of four words for each lane, by calling `load_block(lane)`. Returns four
    /// vectors, where vector `i` has word `i` of every lane's block.
    unsafe fn transpose(load_block: impl Fn(usize) -> __m128i) -> [Self; 4];
}

/// The additional operations that CRC-32 needs, most of which treat a vector as 16-byte blocks.
///
/// # Safety
///
/// The rules of [`Vector`] apply, and the CPU must also have VPCLMULQDQ.
pub(super) unsafe trait BlockVector: Vector {
    /// Returns a vector in which every block is `block`.
    unsafe fn splat_block(block: __m128i) -> Self;
    /// Returns a vector in which block `i` is `load_block(i)`.
    unsafe fn from_blocks(load_block: impl Fn(usize) -> __m128i) -> Self;
    /// Returns the larger value of each pair of lanes, compared as signed integers.
    unsafe fn max_signed(self, other: Self) -> Self;
    /// Returns the smaller value of each pair of lanes, compared as unsigned integers.
    unsafe fn min_unsigned(self, other: Self) -> Self;
    /// Clamps each signed lane to `-100..=100`, so that it fits into a signed byte even when it
    /// is subtracted from a byte index.
    unsafe fn clamp_to_100(self) -> Self;
    /// Subtracts each byte of `other` from the same byte of `self`.
    unsafe fn sub_bytes(self, other: Self) -> Self;
    /// Fills each block with the lowest byte of that block's word number `WORD`.
    unsafe fn broadcast_low_byte<const WORD: usize>(self) -> Self;
    /// Rearranges each block: byte `i` becomes the block's byte `indices[i] % 16`, or 0 if
    /// `indices[i]` is negative.
    unsafe fn shuffle_bytes(self, indices: Self) -> Self;
    /// Inverts the bits of each byte `i` for which `indices[i]` is 0, 1, 2 or 3.
    unsafe fn invert_where_index_below_4(self, indices: Self) -> Self;
    /// Drops the first `BYTES` bytes of each block, and appends zeros.
    unsafe fn shift_bytes_right<const BYTES: i32>(self) -> Self;
    /// Multiplies a 64-bit half of each block by a half of the same block of `other`, with XOR in
    /// place of addition. Bit 0 of `HALVES` selects the high half of `self`, and bit 4 the high
    /// half of `other`.
    unsafe fn carryless_mul<const HALVES: i32>(self, other: Self) -> Self;
    /// Replaces word number `WORD` of each block with word number 1 of the same block of `other`.
    unsafe fn insert_word_1<const WORD: usize>(self, other: Self) -> Self;
}
