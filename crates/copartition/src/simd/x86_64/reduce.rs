//! Turns hashes into partitions, one vector of hashes at a time.
//!
//! This is the SIMD version of [`Reduction::partition`]: it drops or keeps the hash's sign, as the
//! client does, and takes the remainder by the partition count.

use super::super::{Divisor, portable};
use super::vector::Vector;
use crate::Reduction;

/// Writes the partition of each hash.
///
/// # Safety
///
/// The CPU must have the features that `V` needs.
#[inline(always)]
pub(super) unsafe fn reduce<V: Vector>(
    reduction: Reduction,
    n: Divisor,
    hashes: &[u32],
    out: &mut [i32],
) {
    // Writes `$dividend % n` for each `$hash`. Each reduction gets its own loop, so that no loop
    // contains the `match`.
    macro_rules! write_remainders {
        (|$hash:ident| $dividend:expr) => {{
            let (hashes, last_hashes) = hashes.split_at(hashes.len() / V::LANES * V::LANES);
            let (out, last_out) = out.split_at_mut(hashes.len());
            for (hashes, out) in hashes.chunks_exact(V::LANES).zip(out.chunks_exact_mut(V::LANES)) {
                // SAFETY: the caller guarantees the CPU features. The load and the store need
                // `V::LANES` elements, which `chunks_exact` and `chunks_exact_mut` provide.
                unsafe {
                    let $hash = V::load(hashes.as_ptr());
                    remainder(n, $dividend).store(out.as_mut_ptr().cast());
                }
            }
            // The last hashes do not fill a vector.
            portable::reduce(reduction, n, last_hashes, last_out);
        }};
    }

    match reduction {
        Reduction::Mask => write_remainders!(|hash| hash.and(V::splat(0x7fff_ffff))),
        Reduction::Unsigned => write_remainders!(|hash| hash),
        Reduction::Abs => write_remainders!(|hash| hash.abs()),
        Reduction::JavaAbs => write_remainders!(|hash| hash.abs().and(V::splat(0x7fff_ffff))),
    }
}

/// Returns the remainder of each lane of `dividends`, by the method of [`Divisor::remainder`].
///
/// # Safety
///
/// The CPU must have the features that `V` needs.
#[inline(always)]
unsafe fn remainder<V: Vector>(divisor: Divisor, dividends: V) -> V {
    // SAFETY: the caller guarantees the CPU features that `V` needs.
    unsafe {
        let high = dividends.mul_high(V::splat(divisor.reciprocal));
        let half_difference = dividends.sub(high).shift_right_by(V::splat(divisor.first_shift));
        let quotient = half_difference.add(high).shift_right_by(V::splat(divisor.second_shift));
        dividends.sub(quotient.mul(V::splat(divisor.n)))
    }
}
