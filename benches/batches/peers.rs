//! The baselines for the batch kernels: naive loops as a user would write them, and [`floor`],
//! which only accesses the memory.

#![expect(clippy::indexing_slicing, reason = "the bounds checks are a part of what is timed")]

use std::hint::black_box;

use crate::columns::ColumnSlice;

/// A line-by-line port of Apache Kafka's `Utils.murmur2`. It assembles each word from single bytes,
/// with a bounds check for each.
#[inline]
pub(crate) fn murmur2(data: &[u8]) -> u32 {
    const M: u32 = 0x5bd1_e995;
    let length = data.len();
    let mut h = 0x9747_b28c ^ length as u32;
    for i in 0..length / 4 {
        let offset = 4 * i;
        let mut k = u32::from(data[offset])
            | u32::from(data[offset + 1]) << 8
            | u32::from(data[offset + 2]) << 16
            | u32::from(data[offset + 3]) << 24;
        k = k.wrapping_mul(M);
        k ^= k >> 24;
        k = k.wrapping_mul(M);
        h = h.wrapping_mul(M) ^ k;
    }
    let tail_start = length & !3;
    let tail_length = length % 4;
    if tail_length == 3 {
        h ^= u32::from(data[tail_start + 2]) << 16;
    }
    if tail_length >= 2 {
        h ^= u32::from(data[tail_start + 1]) << 8;
    }
    if tail_length >= 1 {
        h = (h ^ u32::from(data[tail_start])).wrapping_mul(M);
    }
    h ^= h >> 13;
    h = h.wrapping_mul(M);
    h ^ (h >> 15)
}

/// Computes CRC-32 one byte at a time, with a single lookup table.
#[inline]
pub(crate) fn crc32(data: &[u8]) -> u32 {
    static TABLE: [u32; 256] = crc32_table();
    let mut crc = !0_u32;
    for &byte in data {
        crc = (crc >> 8) ^ TABLE[usize::from(crc as u8 ^ byte)];
    }
    !crc
}

const fn crc32_table() -> [u32; 256] {
    let mut table = [0; 256];
    let mut byte = 0;
    while byte < 256 {
        let mut crc = byte as u32;
        let mut bit = 0;
        while bit < 8 {
            crc = (crc >> 1) ^ (0xedb8_8320 * (crc & 1));
            bit += 1;
        }
        table[byte] = crc;
        byte += 1;
    }
    table
}

/// Computes 32-bit FNV-1a one byte at a time.
#[inline]
pub(crate) fn fnv1a(data: &[u8]) -> u32 {
    data.iter().fold(0x811c_9dc5, |hash, &byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

/// Maps a hash to a partition like the Java client, which clears the sign bit.
#[inline]
pub(crate) fn reduce_masked(hash: u32, partitions: u32) -> i32 {
    ((hash & 0x7fff_ffff) % partitions).cast_signed()
}

/// Maps a hash to a partition like librdkafka's `consistent` partitioner, which treats it as
/// unsigned.
#[inline]
pub(crate) fn reduce_unsigned(hash: u32, partitions: u32) -> i32 {
    (hash % partitions).cast_signed()
}

/// Maps a hash to a partition like Sarama, which takes the absolute value of the signed remainder.
#[inline]
pub(crate) fn reduce_absolute(hash: u32, partitions: u32) -> i32 {
    (hash.cast_signed() % partitions.cast_signed()).abs()
}

/// Computes the partition of each key with the simplest loop: slice the key, hash it and reduce the
/// hash.
#[inline]
pub(crate) fn place(
    keys: ColumnSlice<'_>,
    partitions: u32,
    out: &mut [i32],
    hash: impl Fn(&[u8]) -> u32,
    reduce: impl Fn(u32, u32) -> i32,
) {
    let partitions = black_box(partitions);
    for i in 0..keys.len() {
        let key = &keys.bytes[keys.offsets[i] as usize..keys.offsets[i + 1] as usize];
        out[i] = reduce(hash(key), partitions);
    }
}

/// Counts the keys per partition with the simplest loop, using the Java client's rule.
pub(crate) fn count(keys: ColumnSlice<'_>, partitions: u32, counts: &mut [u64]) {
    let partitions = black_box(partitions);
    for i in 0..keys.len() {
        let key = &keys.bytes[keys.offsets[i] as usize..keys.offsets[i + 1] as usize];
        counts[reduce_masked(murmur2(key), partitions) as usize] += 1;
    }
}

/// Computes the partition of each integer key by serializing it as Kafka does and hashing the
/// bytes.
pub(crate) fn place_integers(keys: ColumnSlice<'_>, partitions: u32, out: &mut [i32]) {
    let partitions = black_box(partitions);
    for i in 0..keys.ints.len() {
        out[i] = reduce_masked(murmur2(&keys.ints[i].to_be_bytes()), partitions);
    }
    for i in 0..keys.longs.len() {
        out[i] = reduce_masked(murmur2(&keys.longs[i].to_be_bytes()), partitions);
    }
}

/// Reads the keys and offsets and writes four bytes per key, without hashing. Its time is a lower
/// bound for any kernel.
pub(crate) fn floor(keys: ColumnSlice<'_>, out: &mut [i32]) {
    #[cfg(target_arch = "x86_64")]
    {
        if is_x86_feature_detected!("avx512f") {
            // SAFETY: `floor_avx512` requires AVX-512F, which the check above detected.
            return unsafe { floor_avx512(keys, out) };
        }
        if is_x86_feature_detected!("avx2") {
            // SAFETY: `floor_avx2` requires AVX2, which the check above detected.
            return unsafe { floor_avx2(keys, out) };
        }
    }
    read_and_write(keys, out);
}

#[cfg(target_arch = "x86_64")]
#[target_feature(enable = "avx512f")]
fn floor_avx512(keys: ColumnSlice<'_>, out: &mut [i32]) {
    read_and_write(keys, out);
}

#[cfg(target_arch = "x86_64")]
#[target_feature(enable = "avx2")]
fn floor_avx2(keys: ColumnSlice<'_>, out: &mut [i32]) {
    read_and_write(keys, out);
}

/// Implements [`floor`]. It handles 256 keys at a time so that reads and writes overlap, and is
/// inlined so that each caller compiles it for its own instruction set.
#[inline(always)]
fn read_and_write(keys: ColumnSlice<'_>, out: &mut [i32]) {
    const ROWS: usize = 256;
    let mut sum = 0_u64;
    for (ends, out) in keys.offsets.chunks(ROWS).zip(out.chunks_mut(ROWS)) {
        let (Some(&first), Some(&last)) = (ends.first(), ends.last()) else { continue };
        let bytes = &keys.bytes[first as usize..last as usize];
        let words = bytes.as_chunks::<8>().0.iter().map(|word| u64::from_le_bytes(*word));
        sum = sum.wrapping_add(words.fold(0, u64::wrapping_add));
        for (out, end) in out.iter_mut().zip(ends) {
            *out = *end;
        }
    }
    black_box(sum);
}
