use core::arch::x86_64::__m128i;

/// A vector of 32-bit numbers.
///
/// # Safety
///
/// Each function may only be called if the machine has the type's features. A pointer must point to
/// [`Self::LANES`] numbers.
pub(super) unsafe trait Vector: Copy {
    /// How many numbers it has.
    const LANES: usize;

    /// For which numbers a condition is true.
    type Mask: Copy;

    unsafe fn splat(number: u32) -> Self;
    unsafe fn load(numbers: *const u32) -> Self;
    unsafe fn store(self, numbers: *mut u32);
    unsafe fn xor(self, other: Self) -> Self;
    unsafe fn and(self, other: Self) -> Self;
    /// The bits that `other` does not have.
    unsafe fn and_not(self, other: Self) -> Self;
    unsafe fn add(self, other: Self) -> Self;
    unsafe fn sub(self, other: Self) -> Self;
    unsafe fn mul(self, other: Self) -> Self;
    /// The upper 32 bits of each product.
    unsafe fn mul_high(self, other: Self) -> Self;
    /// The absolute value; that of -2^31 is 2^31.
    unsafe fn abs(self) -> Self;
    unsafe fn shift_left<const BITS: u32>(self) -> Self;
    unsafe fn shift_right<const BITS: u32>(self) -> Self;
    /// Shifts each number by its own number of bits.
    unsafe fn shift_left_by(self, bits: Self) -> Self;
    /// The same to the right.
    unsafe fn shift_right_by(self, bits: Self) -> Self;
    /// Where it is less than `other`; both are below 2^31.
    unsafe fn less_than(self, other: Self) -> Self::Mask;
    unsafe fn equal_to(self, other: Self) -> Self::Mask;
    /// Takes the number from `other` where the mask is set.
    unsafe fn blend(self, mask: Self::Mask, other: Self) -> Self;
    /// True everywhere.
    unsafe fn full_mask() -> Self::Mask;
    unsafe fn is_all_set<const MASKS: usize>(masks: [Self::Mask; MASKS]) -> bool;
    unsafe fn is_any_set<const MASKS: usize>(masks: [Self::Mask; MASKS]) -> bool;
    unsafe fn count_set<const MASKS: usize>(masks: [Self::Mask; MASKS]) -> u32;
    /// One bit for each number, the first in the lowest bit.
    unsafe fn to_bitmask(mask: Self::Mask) -> u32;
    /// Returns the first four bytes of each number and the last four, the highest first, in an order
    /// that [`Self::restore_lane_order`] undoes.
    unsafe fn load_long_halves(longs: *const i64) -> [Self; 2];
    unsafe fn restore_lane_order(self) -> Self;
    /// Returns the first word of each row, then the second, the third, the fourth.
    unsafe fn transpose(row: impl Fn(usize) -> __m128i) -> [Self; 4];
}

/// The same vector as blocks of 16 bytes, four words each.
///
/// # Safety
///
/// As of [`Vector`]; the machine has VPCLMULQDQ too.
pub(super) unsafe trait BlockVector: Vector {
    /// The same block everywhere.
    unsafe fn splat_block(block: __m128i) -> Self;
    unsafe fn from_blocks(block: impl Fn(usize) -> __m128i) -> Self;
    /// The larger number of each pair, as signed numbers.
    unsafe fn max_signed(self, other: Self) -> Self;
    /// The smaller number of each pair, as unsigned numbers.
    unsafe fn min_unsigned(self, other: Self) -> Self;
    /// Numbers above 100 become 100, and those below -100 become -100; they are signed.
    unsafe fn clamp_to_100(self) -> Self;
    unsafe fn sub_bytes(self, other: Self) -> Self;
    /// The lowest byte of a word of each block, everywhere in the block.
    unsafe fn broadcast_low_byte<const WORD: usize>(self) -> Self;
    /// The bytes of each block in another order: 0 where a place is negative.
    unsafe fn shuffle_bytes(self, places: Self) -> Self;
    /// Inverts the bytes whose place is 0 to 3.
    unsafe fn invert_where_index_below_4(self, places: Self) -> Self;
    /// Drops the first bytes of each block; zeros follow its last.
    unsafe fn shift_bytes_right<const BYTES: i32>(self) -> Self;
    /// The carry-less product of one half of each block and one of the other's.
    unsafe fn carryless_mul<const HALVES: i32>(self, other: Self) -> Self;
    /// Takes the second word of each block of another for one of its own.
    unsafe fn insert_word_1<const WORD: usize>(self, other: Self) -> Self;
}
