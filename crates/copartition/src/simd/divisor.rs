//! Computes `hash % partition_count` without a division, which is slow and which SIMD instruction
//! sets lack for integers.

use crate::PartitionCount;

/// A partition count, with precomputed values that give exact remainders of 32-bit integers.
///
/// Dividing by `n` is the same as multiplying by `2^k / n` and shifting right by `k` bits. For the
/// result to be exact, that reciprocal needs 33 bits. Its highest bit is always set, so only the
/// low 32 bits are stored, and [`Self::remainder`] adds the highest bit's share separately.
///
/// Source: T. Granlund and P. L. Montgomery, "Division by Invariant Integers using Multiplication"
/// (1994), section 4.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Divisor {
    /// The partition count.
    pub(super) n: u32,
    /// The low 32 bits of `floor(2^(32 + ceil(log2(n))) / n) + 1`.
    pub(super) reciprocal: u32,
    /// The part of the shift that is done before the addition, to avoid an overflow: 1 bit, or 0
    /// if `n` is 1.
    pub(super) first_shift: u32,
    /// The rest of the shift: `ceil(log2(n)) - 1` bits, or 0 if `n` is 1.
    pub(super) second_shift: u32,
}

impl Divisor {
    pub(crate) const fn new(n: PartitionCount) -> Self {
        let n = n.get();
        let ceil_log2 = u32::BITS - (n - 1).leading_zeros();
        let gap_to_power_of_two = (1_u64 << ceil_log2) - n as u64;
        let reciprocal = ((gap_to_power_of_two << 32) / n as u64 + 1) as u32;
        let first_shift = if ceil_log2 > 0 { 1 } else { 0 };
        Self { n, reciprocal, first_shift, second_shift: ceil_log2.saturating_sub(1) }
    }

    /// Returns `dividend % n`.
    #[inline(always)]
    pub(crate) const fn remainder(self, dividend: u32) -> u32 {
        let high = ((dividend as u64 * self.reciprocal as u64) >> 32) as u32;
        // This is `(dividend + high) >> ceil(log2(n))`, rearranged so that it cannot overflow.
        let quotient = (((dividend - high) >> self.first_shift) + high) >> self.second_shift;
        dividend - quotient * self.n
    }
}
