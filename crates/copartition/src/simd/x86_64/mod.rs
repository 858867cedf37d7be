//! Kernels for x86-64: one algorithm over vectors of 8 lanes (AVX2) or 16 (AVX-512).
//!
//! Functions with `#[inline(always)]` have no `target_feature` here. They are only called from the
//! entries below, which do, and become part of them.

mod avx2;
mod avx512;
mod crc32;
mod fnv1a;
mod lanes;
mod lines;
mod murmur2;
mod reduce;
mod vector;

use alloc::vec::Vec;

use super::line_ends as safe_lines;
use super::{Divisor, Kernel, KeySpans, portable};
use crate::Reduction;
use avx2::Avx2;
use avx512::Avx512;
use fnv1a::Fnv1a;
use murmur2::Murmur2;

/// Defines a module of entries that are compiled for some features, and their kernel.
///
/// The given functions may be unsafe, but must require nothing except `$features`.
macro_rules! kernel {
    (
        $module:ident, $name:literal, $features:literal,
        $murmur2:expr, $fnv1a:expr, $of_longs:expr, $reduce:expr, $line_ends:expr
    ) => {
        #[allow(unused_unsafe, reason = "the portable functions are safe")]
        mod $module {
            use super::*;

            #[target_feature(enable = $features)]
            fn spread(offsets: &[i32], starts: &mut [u32], lengths: &mut [u32]) {
                portable::spread(offsets, starts, lengths);
            }

            #[target_feature(enable = $features)]
            fn murmur2(rows: KeySpans<'_>, out: &mut [u32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $murmur2(rows, out) };
            }

            #[target_feature(enable = $features)]
            fn fnv1a(rows: KeySpans<'_>, out: &mut [u32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $fnv1a(rows, out) };
            }

            #[target_feature(enable = $features)]
            fn murmur2_of_ints(ints: &[i32], out: &mut [u32]) {
                portable::murmur2_of_ints(ints, out);
            }

            #[target_feature(enable = $features)]
            fn murmur2_of_longs(longs: &[i64], out: &mut [u32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $of_longs(longs, out) };
            }

            #[target_feature(enable = $features)]
            fn reduce(by: Reduction, n: Divisor, hashes: &[u32], out: &mut [i32]) {
                // SAFETY: this function is compiled with the features that the callee needs.
                unsafe { $reduce(by, n, hashes, out) };
            }

            #[target_feature(enable = $features)]
            fn line_ends(bytes: &[u8], first: i32, found: &mut Vec<i32>) {
                $line_ends(bytes, first, found);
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
                    // SAFETY: the caller of `kernel` has checked the features.
                    spread: |offsets, starts, lengths| unsafe { spread(offsets, starts, lengths) },
                    // SAFETY: the caller of `kernel` has checked the features.
                    murmur2: |rows, out| unsafe { murmur2(rows, out) },
                    crc32: portable::crc32,
                    // SAFETY: the caller of `kernel` has checked the features.
                    fnv1a: |rows, out| unsafe { fnv1a(rows, out) },
                    // SAFETY: the caller of `kernel` has checked the features.
                    murmur2_of_ints: |ints, out| unsafe { murmur2_of_ints(ints, out) },
                    // SAFETY: the caller of `kernel` has checked the features.
                    murmur2_of_longs: |longs, out| unsafe { murmur2_of_longs(longs, out) },
                    // SAFETY: the caller of `kernel` has checked the features.
                    reduce: |by, n, hashes, out| unsafe { reduce(by, n, hashes, out) },
                    // SAFETY: the caller of `kernel` has checked the features.
                    line_ends: |bytes, first, found| unsafe { line_ends(bytes, first, found) },
                }
            }
        }
    };
}

kernel!(
    for_avx2,
    "avx2",
    "avx2,bmi1,bmi2,popcnt,lzcnt",
    |rows, out| lanes::hash::<Murmur2, Avx2, 2>(rows, out),
    |rows, out| lanes::hash::<Fnv1a, Avx2, 2>(rows, out),
    murmur2::of_longs::<Avx2>,
    reduce::reduce::<Avx2>,
    lines::line_ends
);
kernel!(
    for_avx512,
    "avx512",
    "avx512f,avx512bw,avx512dq,avx512vl,avx2,bmi1,bmi2,popcnt,lzcnt",
    |rows, out| lanes::hash::<Murmur2, Avx512, 2>(rows, out),
    |rows, out| lanes::hash::<Fnv1a, Avx512, 2>(rows, out),
    murmur2::of_longs::<Avx512>,
    reduce::reduce::<Avx512>,
    lines::line_ends
);
kernel!(
    safe_for_avx2,
    "portable-avx2",
    "avx2,bmi1,bmi2,popcnt,lzcnt",
    portable::murmur2,
    portable::fnv1a,
    portable::murmur2_of_longs,
    portable::reduce,
    safe_lines::line_ends
);

/// Returns the kernel for AVX2, if the machine has it.
#[inline]
pub(super) fn avx2() -> Option<Kernel> {
    has_avx2().then(|| {
        // SAFETY: the machine has the features.
        let crc32 = |rows: KeySpans<'_>, out: &mut [u32]| unsafe { crc32_avx2(rows, out) };
        // SAFETY: the kernel's features were detected above.
        let kernel = unsafe { for_avx2::kernel() };
        Kernel { crc32: if has_products() { crc32 } else { portable::crc32 }, ..kernel }
    })
}

/// Returns the kernel for AVX-512, if the machine has it.
#[inline]
pub(super) fn avx512() -> Option<Kernel> {
    let has = std::is_x86_feature_detected!("avx512f")
        && std::is_x86_feature_detected!("avx512bw")
        && std::is_x86_feature_detected!("avx512dq")
        && std::is_x86_feature_detected!("avx512vl");
    (has && has_avx2()).then(|| {
        // SAFETY: the machine has the features.
        let crc32 = |rows: KeySpans<'_>, out: &mut [u32]| unsafe { crc32_avx512(rows, out) };
        // SAFETY: the kernel's features were detected above.
        let kernel = unsafe { for_avx512::kernel() };
        Kernel { crc32: if has_products() { crc32 } else { portable::crc32 }, ..kernel }
    })
}

/// Returns the safe code compiled for AVX2, if the machine has it. For comparisons.
pub(super) fn portable_avx2() -> Option<Kernel> {
    // SAFETY: `has_avx2` detects all features of this kernel.
    has_avx2().then(|| unsafe { safe_for_avx2::kernel() })
}

#[inline]
fn has_avx2() -> bool {
    std::is_x86_feature_detected!("avx2")
        && std::is_x86_feature_detected!("bmi1")
        && std::is_x86_feature_detected!("bmi2")
        && std::is_x86_feature_detected!("popcnt")
        && std::is_x86_feature_detected!("lzcnt")
}

/// Returns whether the machine has carry-less multiplication of whole vectors.
#[inline]
fn has_products() -> bool {
    std::is_x86_feature_detected!("vpclmulqdq")
}

#[target_feature(enable = "avx2,vpclmulqdq")]
fn crc32_avx2(rows: KeySpans<'_>, out: &mut [u32]) {
    // SAFETY: this function is compiled with the features that the callee needs.
    unsafe { crc32::crc32::<Avx2>(rows, out) };
}

#[target_feature(enable = "avx512f,avx512bw,avx512dq,avx512vl,vpclmulqdq")]
fn crc32_avx512(rows: KeySpans<'_>, out: &mut [u32]) {
    // SAFETY: this function is compiled with the features that the callee needs.
    unsafe { crc32::crc32::<Avx512>(rows, out) };
}
