//! The kernels for x86-64, and the detection of the CPU features that they need.
//!
//! Each algorithm is written once, generic over [`vector::Vector`], and compiled for vectors of 8
//! lanes (AVX2) and of 16 lanes (AVX-512).
//!
//! The generic functions have no `#[target_feature]` attribute. Instead they are
//! `#[inline(always)]`, and are only called from the entry points in this file, which have that
//! attribute. They are thus compiled as part of an entry point, with its features.

mod avx2;
mod avx512;
mod crc32;
mod fnv1a;
mod lanes;
mod line_ends;
mod murmur2;
mod reduce;
mod vector;

use alloc::vec::Vec;

use super::line_ends as portable_line_ends;
use super::{Divisor, Kernel, KeySpans, portable};
use crate::Reduction;
use avx2::Avx2;
use avx512::Avx512;
use fnv1a::Fnv1a;
use murmur2::Murmur2;

/// Defines a module of entry points that are compiled with the CPU features `$features`, and a
/// function `kernel` that returns them as a [`Kernel`].
///
/// The given functions may be unsafe, but must require nothing except `$features`. CRC-32 needs one
/// more feature, so the kernel has the portable version, which its caller may replace.
macro_rules! define_kernel {
    (
        module: $module:ident,
        name: $name:literal,
        features: $features:literal,
        murmur2: $murmur2:expr,
        fnv1a: $fnv1a:expr,
        murmur2_of_longs: $murmur2_of_longs:expr,
        reduce: $reduce:expr,
        line_ends: $line_ends:expr,
    ) => {
        #[allow(unused_unsafe, reason = "the portable functions are safe")]
        mod $module {
            use super::*;

            #[target_feature(enable = $features)]
            fn split_offsets(offsets: &[i32], starts: &mut [u32], lengths: &mut [u32]) {
                portable::split_offsets(offsets, starts, lengths);
            }

            #[target_feature(enable = $features)]
            fn murmur2(keys: KeySpans<'_>, out: &mut [u32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $murmur2(keys, out) };
            }

            #[target_feature(enable = $features)]
            fn fnv1a(keys: KeySpans<'_>, out: &mut [u32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $fnv1a(keys, out) };
            }

            #[target_feature(enable = $features)]
            fn murmur2_of_ints(ints: &[i32], out: &mut [u32]) {
                portable::murmur2_of_ints(ints, out);
            }

            #[target_feature(enable = $features)]
            fn murmur2_of_longs(longs: &[i64], out: &mut [u32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $murmur2_of_longs(longs, out) };
            }

            #[target_feature(enable = $features)]
            fn reduce(reduction: Reduction, n: Divisor, hashes: &[u32], out: &mut [i32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $reduce(reduction, n, hashes, out) };
            }

            #[target_feature(enable = $features)]
            fn line_ends(bytes: &[u8], first_position: i32, positions: &mut Vec<i32>) {
                $line_ends(bytes, first_position, positions);
            }

            /// Returns the kernel, whose functions can then be called from safe code.
            ///
            /// # Safety
            ///
            /// The CPU must have the features that this module is compiled for.
            #[inline]
            pub(super) const unsafe fn kernel() -> Kernel {
                Kernel {
                    name: $name,
                    // SAFETY: the caller of `kernel` guarantees the entry point's CPU features.
                    split_offsets: |offsets, starts, lengths| unsafe {
                        split_offsets(offsets, starts, lengths)
                    },
                    // SAFETY: the caller of `kernel` guarantees the entry point's CPU features.
                    murmur2: |keys, out| unsafe { murmur2(keys, out) },
                    crc32: portable::crc32,
                    // SAFETY: the caller of `kernel` guarantees the entry point's CPU features.
                    fnv1a: |keys, out| unsafe { fnv1a(keys, out) },
                    // SAFETY: the caller of `kernel` guarantees the entry point's CPU features.
                    murmur2_of_ints: |ints, out| unsafe { murmur2_of_ints(ints, out) },
                    // SAFETY: the caller of `kernel` guarantees the entry point's CPU features.
                    murmur2_of_longs: |longs, out| unsafe { murmur2_of_longs(longs, out) },
                    // SAFETY: the caller of `kernel` guarantees the entry point's CPU features.
                    reduce: |reduction, n, hashes, out| unsafe {
                        reduce(reduction, n, hashes, out)
                    },
                    // SAFETY: the caller of `kernel` guarantees the entry point's CPU features.
                    line_ends: |bytes, first_position, positions| unsafe {
                        line_ends(bytes, first_position, positions)
                    },
                }
            }
        }
    };
}

define_kernel! {
    module: avx2_entry_points,
    name: "avx2",
    features: "avx2,bmi1,bmi2,popcnt,lzcnt",
    murmur2: |keys, out| lanes::hash_keys::<Murmur2, Avx2, 2>(keys, out),
    fnv1a: |keys, out| lanes::hash_keys::<Fnv1a, Avx2, 2>(keys, out),
    murmur2_of_longs: murmur2::hash_longs::<Avx2>,
    reduce: reduce::reduce::<Avx2>,
    line_ends: line_ends::find_line_ends,
}

define_kernel! {
    module: avx512_entry_points,
    name: "avx512",
    features: "avx512f,avx512bw,avx512dq,avx512vl,avx2,bmi1,bmi2,popcnt,lzcnt",
    murmur2: |keys, out| lanes::hash_keys::<Murmur2, Avx512, 2>(keys, out),
    fnv1a: |keys, out| lanes::hash_keys::<Fnv1a, Avx512, 2>(keys, out),
    murmur2_of_longs: murmur2::hash_longs::<Avx512>,
    reduce: reduce::reduce::<Avx512>,
    line_ends: line_ends::find_line_ends,
}

define_kernel! {
    module: portable_avx2_entry_points,
    name: "portable-avx2",
    features: "avx2,bmi1,bmi2,popcnt,lzcnt",
    murmur2: portable::murmur2,
    fnv1a: portable::fnv1a,
    murmur2_of_longs: portable::murmur2_of_longs,
    reduce: portable::reduce,
    line_ends: portable_line_ends::find_line_ends,
}

/// Returns the AVX2 kernel, or `None` if the CPU cannot run it.
#[inline]
pub(super) fn avx2() -> Option<Kernel> {
    if !has_avx2() {
        return None;
    }

    // SAFETY: `crc32_avx2` needs AVX2, which was detected above, and VPCLMULQDQ. The closure is
    // only put into the kernel if that is detected too.
    let crc32 = |keys: KeySpans<'_>, out: &mut [u32]| unsafe { crc32_avx2(keys, out) };
    // SAFETY: `has_avx2` detected all features that these entry points need.
    let kernel = unsafe { avx2_entry_points::kernel() };
    Some(Kernel { crc32: if has_vpclmulqdq() { crc32 } else { portable::crc32 }, ..kernel })
}

/// Returns the AVX-512 kernel, or `None` if the CPU cannot run it.
#[inline]
pub(super) fn avx512() -> Option<Kernel> {
    let has_avx512 = std::is_x86_feature_detected!("avx512f")
        && std::is_x86_feature_detected!("avx512bw")
        && std::is_x86_feature_detected!("avx512dq")
        && std::is_x86_feature_detected!("avx512vl");
    if !has_avx512 || !has_avx2() {
        return None;
    }

    // SAFETY: `crc32_avx512` needs AVX-512, which was detected above, and VPCLMULQDQ. The closure
    // is only put into the kernel if that is detected too.
    let crc32 = |keys: KeySpans<'_>, out: &mut [u32]| unsafe { crc32_avx512(keys, out) };
    // SAFETY: the checks above detected all features that these entry points need.
    let kernel = unsafe { avx512_entry_points::kernel() };
    Some(Kernel { crc32: if has_vpclmulqdq() { crc32 } else { portable::crc32 }, ..kernel })
}

/// Returns the portable kernel compiled for AVX2, or `None` if the CPU cannot run it. It exists for
/// comparisons with the hand-written kernels.
pub(super) fn portable_avx2() -> Option<Kernel> {
    if !has_avx2() {
        return None;
    }
    // SAFETY: `has_avx2` detected all features that these entry points need.
    Some(unsafe { portable_avx2_entry_points::kernel() })
}

/// Returns whether the CPU has AVX2 and the bit manipulation instructions that the kernels use.
#[inline]
fn has_avx2() -> bool {
    std::is_x86_feature_detected!("avx2")
        && std::is_x86_feature_detected!("bmi1")
        && std::is_x86_feature_detected!("bmi2")
        && std::is_x86_feature_detected!("popcnt")
        && std::is_x86_feature_detected!("lzcnt")
}

/// Returns whether the CPU has carry-less multiplication of whole vectors, which CRC-32 needs.
#[inline]
fn has_vpclmulqdq() -> bool {
    std::is_x86_feature_detected!("vpclmulqdq")
}

/// The CRC-32 entry point for AVX2.
#[target_feature(enable = "avx2,vpclmulqdq")]
fn crc32_avx2(keys: KeySpans<'_>, out: &mut [u32]) {
    // SAFETY: this function is compiled with the features that the callee needs.
    unsafe { crc32::crc32::<Avx2>(keys, out) };
}

/// The CRC-32 entry point for AVX-512.
#[target_feature(enable = "avx512f,avx512bw,avx512dq,avx512vl,vpclmulqdq")]
fn crc32_avx512(keys: KeySpans<'_>, out: &mut [u32]) {
    // SAFETY: this function is compiled with the features that the callee needs.
    unsafe { crc32::crc32::<Avx512>(keys, out) };
}
