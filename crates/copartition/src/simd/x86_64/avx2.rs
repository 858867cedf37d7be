//! Implements the vector traits with AVX2 intrinsics. [`Vector`] and [`BlockVector`] document what
//! each operation does.

#![expect(
    unsafe_op_in_unsafe_fn,
    reason = "each method is one operation, covered by the trait's safety contract"
)]

use core::arch::x86_64::*;

use super::vector::{BlockVector, Vector};

/// A 256-bit vector of eight 32-bit lanes. Its methods require AVX2.
#[derive(Clone, Copy)]
pub(super) struct Avx2(__m256i);

// SAFETY: the methods must need no more than the documented CPU features, and must access only
// `LANES` elements behind a pointer. They use only intrinsics that AVX2 provides, with unaligned
// loads and stores of that size.
unsafe impl Vector for Avx2 {
    const LANES: usize = 8;
    /// A set lane has all its bits set, and any other lane is 0.
    type Mask = __m256i;

    #[inline(always)]
    unsafe fn splat(value: u32) -> Self {
        Self(_mm256_set1_epi32(value.cast_signed()))
    }

    #[inline(always)]
    unsafe fn load(source: *const u32) -> Self {
        Self(_mm256_loadu_si256(source.cast()))
    }

    #[inline(always)]
    unsafe fn store(self, target: *mut u32) {
        _mm256_storeu_si256(target.cast(), self.0);
    }

    #[inline(always)]
    unsafe fn xor(self, other: Self) -> Self {
        Self(_mm256_xor_si256(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn and(self, other: Self) -> Self {
        Self(_mm256_and_si256(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn and_not(self, other: Self) -> Self {
        Self(_mm256_andnot_si256(other.0, self.0))
    }

    #[inline(always)]
    unsafe fn add(self, other: Self) -> Self {
        Self(_mm256_add_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn sub(self, other: Self) -> Self {
        Self(_mm256_sub_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn mul(self, other: Self) -> Self {
        Self(_mm256_mullo_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn mul_high(self, other: Self) -> Self {
        // The instruction multiplies only the even lanes, giving 64-bit products. The odd lanes are
        // shifted into those positions for a second multiplication.
        let even = _mm256_srli_epi64::<32>(_mm256_mul_epu32(self.0, other.0));
        let odd =
            _mm256_mul_epu32(_mm256_srli_epi64::<32>(self.0), _mm256_srli_epi64::<32>(other.0));
        Self(_mm256_blend_epi32::<0b1010_1010>(even, odd))
    }

    #[inline(always)]
    unsafe fn abs(self) -> Self {
        Self(_mm256_abs_epi32(self.0))
    }

    #[inline(always)]
    unsafe fn shift_left<const BITS: u32>(self) -> Self {
        Self(_mm256_sll_epi32(self.0, _mm_cvtsi32_si128(BITS as i32)))
    }

    #[inline(always)]
    unsafe fn shift_right<const BITS: u32>(self) -> Self {
        Self(_mm256_srl_epi32(self.0, _mm_cvtsi32_si128(BITS as i32)))
    }

    #[inline(always)]
    unsafe fn shift_left_by(self, bits: Self) -> Self {
        Self(_mm256_sllv_epi32(self.0, bits.0))
    }

    #[inline(always)]
    unsafe fn shift_right_by(self, bits: Self) -> Self {
        Self(_mm256_srlv_epi32(self.0, bits.0))
    }

    #[inline(always)]
    unsafe fn less_than(self, other: Self) -> __m256i {
        _mm256_cmpgt_epi32(other.0, self.0)
    }

    #[inline(always)]
    unsafe fn equal_to(self, other: Self) -> __m256i {
        _mm256_cmpeq_epi32(self.0, other.0)
    }

    #[inline(always)]
    unsafe fn blend(self, mask: __m256i, other: Self) -> Self {
        Self(_mm256_blendv_epi8(self.0, other.0, mask))
    }

    #[inline(always)]
    unsafe fn full_mask() -> __m256i {
        _mm256_set1_epi32(-1)
    }

    #[inline(always)]
    unsafe fn is_all_set<const MASKS: usize>(masks: [__m256i; MASKS]) -> bool {
        let mut every = Self::full_mask();
        for mask in masks {
            every = _mm256_and_si256(every, mask);
        }
        _mm256_testc_si256(every, Self::full_mask()) == 1
    }

    #[inline(always)]
    unsafe fn is_any_set<const MASKS: usize>(masks: [__m256i; MASKS]) -> bool {
        let mut any = _mm256_setzero_si256();
        for mask in masks {
            any = _mm256_or_si256(any, mask);
        }
        _mm256_testz_si256(any, any) == 0
    }

    #[inline(always)]
    unsafe fn count_set<const MASKS: usize>(masks: [__m256i; MASKS]) -> u32 {
        let mut count = 0;
        for mask in masks {
            count += Self::to_bitmask(mask).count_ones();
        }
        count
    }

    #[inline(always)]
    unsafe fn to_bitmask(mask: __m256i) -> u32 {
        _mm256_movemask_ps(_mm256_castsi256_ps(mask)).cast_unsigned()
    }

    #[inline(always)]
    unsafe fn load_long_halves(longs: *const i64) -> [Self; 2] {
        // Reverse the bytes of each integer.
        let byte_order = _mm_set_epi8(8, 9, 10, 11, 12, 13, 14, 15, 0, 1, 2, 3, 4, 5, 6, 7);
        let byte_order = _mm256_broadcastsi128_si256(byte_order);
        let longs: *const __m256i = longs.cast();
        let low = _mm256_shuffle_epi8(_mm256_loadu_si256(longs), byte_order);
        let high = _mm256_shuffle_epi8(_mm256_loadu_si256(longs.add(1)), byte_order);

        // Collect the even and the odd words. The instruction for that only exists for floats, and
        // works within each block, which is what permutes the lanes.
        let (low, high) = (_mm256_castsi256_ps(low), _mm256_castsi256_ps(high));
        [
            Self(_mm256_castps_si256(_mm256_shuffle_ps::<0b10_00_10_00>(low, high))),
            Self(_mm256_castps_si256(_mm256_shuffle_ps::<0b11_01_11_01>(low, high))),
        ]
    }

    #[inline(always)]
    unsafe fn restore_lane_order(self) -> Self {
        Self(_mm256_permute4x64_epi64::<0b11_01_10_00>(self.0))
    }

    #[inline(always)]
    unsafe fn transpose(load_block: impl Fn(usize) -> __m128i) -> [Self; 4] {
        // Put the blocks of every fourth lane into one vector. The unpack instructions below then
        // transpose four words by four within each 128-bit part, which leaves the lanes in order.
        let gather = |first_lane: usize| {
            let blocks = _mm256_castsi128_si256(load_block(first_lane));
            _mm256_inserti128_si256::<1>(blocks, load_block(first_lane + 4))
        };
        let (a, b, c, d) = (gather(0), gather(1), gather(2), gather(3));

        let (ab_low, ab_high) = (_mm256_unpacklo_epi32(a, b), _mm256_unpackhi_epi32(a, b));
        let (cd_low, cd_high) = (_mm256_unpacklo_epi32(c, d), _mm256_unpackhi_epi32(c, d));
        [
            Self(_mm256_unpacklo_epi64(ab_low, cd_low)),
            Self(_mm256_unpackhi_epi64(ab_low, cd_low)),
            Self(_mm256_unpacklo_epi64(ab_high, cd_high)),
            Self(_mm256_unpackhi_epi64(ab_high, cd_high)),
        ]
    }
}

// SAFETY: the methods must need no more than the type's CPU features and VPCLMULQDQ. Only
// `carryless_mul` uses an intrinsic of the latter, and no method accesses memory.
unsafe impl BlockVector for Avx2 {
    #[inline(always)]
    unsafe fn splat_block(block: __m128i) -> Self {
        Self(_mm256_broadcastsi128_si256(block))
    }

    #[inline(always)]
    unsafe fn from_blocks(load_block: impl Fn(usize) -> __m128i) -> Self {
        Self(_mm256_inserti128_si256::<1>(_mm256_castsi128_si256(load_block(0)), load_block(1)))
    }

    #[inline(always)]
    unsafe fn max_signed(self, other: Self) -> Self {
        Self(_mm256_max_epi32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn min_unsigned(self, other: Self) -> Self {
        Self(_mm256_min_epu32(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn clamp_to_100(self) -> Self {
        let low = _mm256_max_epi32(self.0, _mm256_set1_epi32(-100));
        Self(_mm256_min_epi32(low, _mm256_set1_epi32(100)))
    }

    #[inline(always)]
    unsafe fn sub_bytes(self, other: Self) -> Self {
        Self(_mm256_sub_epi8(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn broadcast_low_byte<const WORD: usize>(self) -> Self {
        Self(_mm256_shuffle_epi8(self.0, _mm256_set1_epi8(4 * WORD as i8)))
    }

    #[inline(always)]
    unsafe fn shuffle_bytes(self, indices: Self) -> Self {
        Self(_mm256_shuffle_epi8(self.0, indices.0))
    }

    #[inline(always)]
    unsafe fn invert_where_index_below_4(self, indices: Self) -> Self {
        // AVX2 has no unsigned comparison, so test `min(index, 3) == index`.
        let is_below_4 = _mm256_min_epu8(indices.0, _mm256_set1_epi8(3));
        Self(_mm256_xor_si256(self.0, _mm256_cmpeq_epi8(is_below_4, indices.0)))
    }

    #[inline(always)]
    unsafe fn shift_bytes_right<const BYTES: i32>(self) -> Self {
        Self(_mm256_bsrli_epi128::<BYTES>(self.0))
    }

    #[inline(always)]
    unsafe fn carryless_mul<const HALVES: i32>(self, other: Self) -> Self {
        Self(_mm256_clmulepi64_epi128::<HALVES>(self.0, other.0))
    }

    #[inline(always)]
    unsafe fn insert_word_1<const WORD: usize>(self, other: Self) -> Self {
        let word_1 = _mm256_shuffle_epi32::<0b01_01_01_01>(other.0);
        Self(match WORD {
            0 => _mm256_blend_epi32::<0b0001_0001>(self.0, word_1),
            1 => _mm256_blend_epi32::<0b0010_0010>(self.0, word_1),
            2 => _mm256_blend_epi32::<0b0100_0100>(self.0, word_1),
            _ => _mm256_blend_epi32::<0b1000_1000>(self.0, word_1),
        })
    }
}
