//! The steps of murmur2 on vectors, with one key in each lane. [`super::lanes`] runs them for keys
//! of any length, and [`hash_longs`] for 64-bit integers.
//!
//! They mirror the scalar code in [`mod@crate::hash::murmur2`].

use super::super::portable;
use super::lanes::LaneHash;
use super::vector::Vector;
use crate::hash::murmur2::{self as scalar, MULTIPLIER, SEED};

/// Selects murmur2 as the [`LaneHash`].
pub(super) enum Murmur2 {}

/// Writes the murmur2 hash of the eight big-endian bytes of each integer.
///
/// # Safety
///
/// The CPU must have the features that `V` needs.
#[inline(always)]
pub(super) unsafe fn hash_longs<V: Vector>(longs: &[i64], out: &mut [u32]) {
    let (longs, last_longs) = longs.split_at(longs.len() / V::LANES * V::LANES);
    let (out, last_out) = out.split_at_mut(longs.len());

    for (longs, out) in longs.chunks_exact(V::LANES).zip(out.chunks_exact_mut(V::LANES)) {
        // SAFETY: the caller guarantees the CPU features. The load and the store need `V::LANES`
        // elements, which `chunks_exact` and `chunks_exact_mut` provide.
        unsafe {
            let [first_words, second_words] = V::load_long_halves(longs.as_ptr());
            let hash = Murmur2::mix_word(Murmur2::seed(V::splat(8)), first_words);
            let hash = Murmur2::mix_word(hash, second_words);
            let hash = Murmur2::finish(hash, V::splat(0), V::splat(0));
            hash.restore_lane_order().store(out.as_mut_ptr());
        }
    }

    // The last integers do not fill a vector.
    portable::murmur2_of_longs(last_longs, last_out);
}

// SAFETY: the methods must require no CPU features beyond those of `V`. They use no intrinsics
// other than through `V`.
unsafe impl LaneHash for Murmur2 {
    #[inline(always)]
    unsafe fn seed<V: Vector>(length: V) -> V {
        // SAFETY: the caller guarantees the CPU features that `V` needs.
        unsafe { length.xor(V::splat(SEED)) }
    }

    #[inline(always)]
    unsafe fn mix_word<V: Vector>(hash: V, word: V) -> V {
        // SAFETY: the caller guarantees the CPU features that `V` needs.
        unsafe {
            let multiplier = V::splat(MULTIPLIER);
            let scrambled = word.mul(multiplier);
            let scrambled = scrambled.xor(scrambled.shift_right::<24>()).mul(multiplier);
            hash.mul(multiplier).xor(scrambled)
        }
    }

    #[inline(always)]
    unsafe fn finish<V: Vector>(hash: V, tail: V, tail_len: V) -> V {
        // SAFETY: the caller guarantees the CPU features that `V` needs.
        unsafe {
            // Mix in the tail, without the bytes that were read past the key's end. Lanes without
            // a tail keep their hash.
            let multiplier = V::splat(MULTIPLIER);
            let bits_past_end = V::splat(!0).shift_left_by(tail_len.shift_left::<3>());
            let with_tail = hash.xor(tail.and_not(bits_past_end)).mul(multiplier);
            let hash = with_tail.blend(tail_len.equal_to(V::splat(0)), hash);

            let hash = hash.xor(hash.shift_right::<13>()).mul(multiplier);
            hash.xor(hash.shift_right::<15>())
        }
    }

    fn resume_scalar(remaining: &[u8], hash: u32) -> u32 {
        scalar::resume(remaining, hash)
    }

    fn hash_scalar(key: &[u8]) -> u32 {
        scalar::murmur2(key)
    }
}
