//! Implements the vector traits with AVX-512 intrinsics. [`Vector`] and [`BlockVector`] document
//! what each operation does.

#![expect(
    unsafe_op_in_unsafe_fn,
    reason = "each method is one operation, covered by the trait's safety contract"
)]

use core::arch::x86_64::*;

use super::vector::{BlockVector, Vector};

/// A 512-bit vector of sixteen 32-bit lanes. Its methods require AVX-512 F, BW, DQ and VL.
#[derive(Clone, Copy)]
pub(super) struct Avx512(__m512i);

// SAFETY: the methods must need no more than the documented CPU features, and must access only
// `LANES` elements behind a pointer. They use only intrinsics that AVX-512 F, BW, DQ and VL
// provide, with unaligned loads and stores of that size.
unsafe impl Vector for Avx512 {
    const LANES: usize = 16;
    /// Bit `i` belongs to lane `i`.
    type Mask = __mmask16;

    #[inline(always)]
    unsafe fn splat(value: u32) -> Self {
        Self(_mm512_set1_epi32(value.cast_signed()))
    }

    #[inline(always)]
    unsafe fn load(source: *const u32) -> Self {
        Self(_mm512_loadu_si512(source.cast()))
    }

    #[inline(always)]
    unsafe fn store(self, target: *mut u32) {
        _mm512_storeu_si512(target.cast(), self.0);
    }

    #[inline(always)]
    unsafe fn xor(self, other: Self) -> Self {
        Self(_mm512_xor_si512(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn and(self, other: Self) -> Self {
        Self(_mm512_and_si512(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn and_not(self, other: Self) -> Self {
        Self(_mm512_andnot_si512(other.0, self.0))
    }

    #[inline(always)]
    unsafe fn add(self, other: Self) -> Self {
        Self(_mm512_add_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn sub(self, other: Self) -> Self {
        Self(_mm512_sub_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn mul(self, other: Self) -> Self {
        Self(_mm512_mullo_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn mul_high(self, other: Self) -> Self {
        // The instruction multiplies only the even lanes, giving 64-bit products. The odd lanes are
        // shifted into those positions for a second multiplication.
        let even = _mm512_srli_epi64::<32>(_mm512_mul_epu32(self.0, other.0));
        let odd =
            _mm512_mul_epu32(_mm512_srli_epi64::<32>(self.0), _mm512_srli_epi64::<32>(other.0));
        Self(_mm512_mask_mov_epi32(even, 0b1010_1010_1010_1010, odd))
    }

    #[inline(always)]
    unsafe fn abs(self) -> Self {
        Self(_mm512_abs_epi32(self.0))
    }

    #[inline(always)]
    unsafe fn shift_left<const BITS: u32>(self) -> Self {
        Self(_mm512_slli_epi32::<BITS>(self.0))
    }

    #[inline(always)]
    unsafe fn shift_right<const BITS: u32>(self) -> Self {
        Self(_mm512_srli_epi32::<BITS>(self.0))
    }

    #[inline(always)]
    unsafe fn shift_left_by(self, bits: Self) -> Self {
        Self(_mm512_sllv_epi32(self.0, bits.0))
    }

    #[inline(always)]
    unsafe fn shift_right_by(self, bits: Self) -> Self {
        Self(_mm512_srlv_epi32(self.0, bits.0))
    }

    #[inline(always)]
    unsafe fn less_than(self, other: Self) -> __mmask16 {
        _mm512_cmplt_epi32_mask(self.0, other.0)
    }

    #[inline(always)]
    unsafe fn equal_to(self, other: Self) -> __mmask16 {
        _mm512_cmpeq_epi32_mask(self.0, other.0)
    }

    #[inline(always)]
    unsafe fn blend(self, mask: __mmask16, other: Self) -> Self {
        Self(_mm512_mask_mov_epi32(self.0, mask, other.0))
    }

    #[inline(always)]
    unsafe fn full_mask() -> __mmask16 {
        !0
    }

    #[inline(always)]
    unsafe fn is_all_set<const MASKS: usize>(masks: [__mmask16; MASKS]) -> bool {
        masks.into_iter().fold(!0, |every, mask| every & mask) == !0
    }

    #[inline(always)]
    unsafe fn is_any_set<const MASKS: usize>(masks: [__mmask16; MASKS]) -> bool {
        masks.into_iter().fold(0, |any, mask| any | mask) != 0
    }

    #[inline(always)]
    unsafe fn count_set<const MASKS: usize>(masks: [__mmask16; MASKS]) -> u32 {
        masks.into_iter().fold(0, |count, mask| count + mask.count_ones())
    }

    #[inline(always)]
    unsafe fn to_bitmask(mask: __mmask16) -> u32 {
        mask.into()
    }

    #[inline(always)]
    unsafe fn load_long_halves(longs: *const i64) -> [Self; 2] {
        // Reverse the bytes of each integer.
        let byte_order = _mm_set_epi8(8, 9, 10, 11, 12, 13, 14, 15, 0, 1, 2, 3, 4, 5, 6, 7);
        let byte_order = _mm512_broadcast_i32x4(byte_order);
        let longs: *const __m512i = longs.cast();
        let low = _mm512_shuffle_epi8(_mm512_loadu_si512(longs), byte_order);
        let high = _mm512_shuffle_epi8(_mm512_loadu_si512(longs.add(1)), byte_order);

        // Collect the even and the odd words. The instruction for that only exists for floats, and
        // works within each block, which is what permutes the lanes.
        let (low, high) = (_mm512_castsi512_ps(low), _mm512_castsi512_ps(high));
        [
            Self(_mm512_castps_si512(_mm512_shuffle_ps::<0b10_00_10_00>(low, high))),
            Self(_mm512_castps_si512(_mm512_shuffle_ps::<0b11_01_11_01>(low, high))),
        ]
    }

    #[inline(always)]
    unsafe fn restore_lane_order(self) -> Self {
        Self(_mm512_permutexvar_epi64(_mm512_setr_epi64(0, 2, 4, 6, 1, 3, 5, 7), self.0))
    }

    #[inline(always)]
    unsafe fn transpose(load_block: impl Fn(usize) -> __m128i) -> [Self; 4] {
        // Put the blocks of every fourth lane into one vector. The unpack instructions below then
        // transpose four words by four within each 128-bit part, which leaves the lanes in order.
        let gather = |first_lane: usize| {
            let blocks = _mm512_castsi128_si512(load_block(first_lane));
            let blocks = _mm512_inserti32x4::<1>(blocks, load_block(first_lane + 4));
            let blocks = _mm512_inserti32x4::<2>(blocks, load_block(first_lane + 8));
            _mm512_inserti32x4::<3>(blocks, load_block(first_lane + 12))
        };
        let (a, b, c, d) = (gather(0), gather(1), gather(2), gather(3));

        let (ab_low, ab_high) = (_mm512_unpacklo_epi32(a, b), _mm512_unpackhi_epi32(a, b));
        let (cd_low, cd_high) = (_mm512_unpacklo_epi32(c, d), _mm512_unpackhi_epi32(c, d));
        [
            Self(_mm512_unpacklo_epi64(ab_low, cd_low)),
            Self(_mm512_unpackhi_epi64(ab_low, cd_low)),
            Self(_mm512_unpacklo_epi64(ab_high, cd_high)),
            Self(_mm512_unpackhi_epi64(ab_high, cd_high)),
        ]
    }
}

// SAFETY: the methods must need no more than the type's CPU features and VPCLMULQDQ. Only
// `carryless_mul` uses an intrinsic of the latter, and no method accesses memory.
unsafe impl BlockVector for Avx512 {
    #[inline(always)]
    unsafe fn splat_block(block: __m128i) -> Self {
        Self(_mm512_broadcast_i32x4(block))
    }

    #[inline(always)]
    unsafe fn from_blocks(load_block: impl Fn(usize) -> __m128i) -> Self {
        let blocks = _mm512_castsi128_si512(load_block(0));
        let blocks = _mm512_inserti32x4::<1>(blocks, load_block(1));
        let blocks = _mm512_inserti32x4::<2>(blocks, load_block(2));
        Self(_mm512_inserti32x4::<3>(blocks, load_block(3)))
    }

    #[inline(always)]
    unsafe fn max_signed(self, other: Self) -> Self {
        Self(_mm512_max_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn min_unsigned(self, other: Self) -> Self {
        Self(_mm512_min_epu32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn clamp_to_100(self) -> Self {
        let low = _mm512_max_epi32(self.0, _mm512_set1_epi32(-100));
        Self(_mm512_min_epi32(low, _mm512_set1_epi32(100)))
    }

    #[inline(always)]
    unsafe fn sub_bytes(self, other: Self) -> Self {
        Self(_mm512_sub_epi8(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn broadcast_low_byte<const WORD: usize>(self) -> Self {
        Self(_mm512_shuffle_epi8(self.0, _mm512_set1_epi8(4 * WORD as i8)))
    }

    #[inline(always)]
    unsafe fn shuffle_bytes(self, indices: Self) -> Self {
        Self(_mm512_shuffle_epi8(self.0, indices.0))
    }

    #[inline(always)]
    unsafe fn invert_where_index_below_4(self, indices: Self) -> Self {
        // Subtracting a byte from -1 inverts its bits.
        let is_below_4 = _mm512_cmplt_epu8_mask(indices.0, _mm512_set1_epi8(4));
        Self(_mm512_mask_sub_epi8(self.0, is_below_4, _mm512_set1_epi8(-1), self.0))
    }

    #[inline(always)]
    unsafe fn shift_bytes_right<const BYTES: i32>(self) -> Self {
        Self(_mm512_bsrli_epi128::<BYTES>(self.0))
    }

    #[inline(always)]
    unsafe fn carryless_mul<const HALVES: i32>(self, other: Self) -> Self {
        Self(_mm512_clmulepi64_epi128::<HALVES>(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn insert_word_1<const WORD: usize>(self, other: Self) -> Self {
        let target_lanes = 0b0001_0001_0001_0001 << WORD;
        Self(_mm512_mask_shuffle_epi32::<0b01_01_01_01>(self.0, target_lanes, other.0))
    }
}
