//! The steps of FNV-1a on vectors, with one key in each lane. [`super::lanes`] runs them.
//!
//! They mirror the scalar code in [`mod@crate::hash::fnv1a`].

use super::lanes::LaneHash;
use super::vector::Vector;
use crate::hash::fnv1a as scalar;

/// Selects FNV-1a as the [`LaneHash`].
pub(super) enum Fnv1a {}

// SAFETY: the methods must require no CPU features beyond those of `V`. They use no intrinsics
// other than through `V`.
unsafe impl LaneHash for Fnv1a {
    #[inline(always)]
    unsafe fn seed<V: Vector>(_length: V) -> V {
        // SAFETY: the caller guarantees the CPU features that `V` needs.
        unsafe { V::splat(scalar::OFFSET_BASIS) }
    }

    #[inline(always)]
    unsafe fn mix_word<V: Vector>(hash: V, word: V) -> V {
        // SAFETY: the caller guarantees the CPU features that `V` needs.
        unsafe {
            let hash = mix_low_byte(hash, word);
            let hash = mix_low_byte(hash, word.shift_right::<8>());
            let hash = mix_low_byte(hash, word.shift_right::<16>());
            mix_low_byte(hash, word.shift_right::<24>())
        }
    }

    #[inline(always)]
    unsafe fn finish<V: Vector>(hash: V, tail: V, tail_len: V) -> V {
        // SAFETY: the caller guarantees the CPU features that `V` needs.
        unsafe {
            // Compute the result for every tail length, and then select one for each lane.
            let after_one = mix_low_byte(hash, tail);
            let after_two = mix_low_byte(after_one, tail.shift_right::<8>());
            let after_three = mix_low_byte(after_two, tail.shift_right::<16>());
            let hash = hash.blend(tail_len.equal_to(V::splat(1)), after_one);
            let hash = hash.blend(tail_len.equal_to(V::splat(2)), after_two);
            hash.blend(tail_len.equal_to(V::splat(3)), after_three)
        }
    }

    fn resume_scalar(remaining: &[u8], hash: u32) -> u32 {
        scalar::resume(remaining, hash)
    }

    fn hash_scalar(key: &[u8]) -> u32 {
        scalar::fnv1a(key)
    }
}

/// Mixes the lowest byte of each lane of `bytes` into `hash`.
///
/// # Safety
///
/// The CPU must have the features that `V` needs.
#[inline(always)]
unsafe fn mix_low_byte<V: Vector>(hash: V, bytes: V) -> V {
    // SAFETY: the caller guarantees the CPU features that `V` needs.
    unsafe { hash.xor(bytes.and(V::splat(0xff))).mul(V::splat(scalar::PRIME)) }
}
