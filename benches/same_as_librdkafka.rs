//! A differential test that compares the core's partitions for random keys with those of
//! librdkafka's exported partitioner functions.
//!
//! Usage: `same-as-librdkafka LIBRDKAFKA KEYS [SEED]`, where LIBRDKAFKA is the path of the shared
//! library and KEYS is the number of keys to compare.
//!
//! Each batch has a random partition count. Most keys have up to 24 bytes, and a few are longer.
//! The program prints each difference and then a summary, and exits with status 1 if there was a
//! difference.
//!
//! The last run is recorded in `results/same_as_librdkafka.md`.

#![expect(clippy::print_stdout, reason = "the result is what this program is for")]

mod library;

use std::process::ExitCode;
use std::ptr::{null, null_mut};
use std::time::Instant;

use copartition::{Kernel, Keys, PartitionCount, Partitioner};

use crate::library::{Library, RdkafkaPartitioner, librdkafka_version};

/// The names of the core's partitioners, each with the librdkafka function that must agree with it.
const EQUIVALENT_PARTITIONERS: [(&str, &std::ffi::CStr); 3] = [
    ("java", c"rd_kafka_msg_partitioner_murmur2"),
    ("librdkafka:consistent", c"rd_kafka_msg_partitioner_consistent"),
    ("librdkafka:fnv1a", c"rd_kafka_msg_partitioner_fnv1a"),
];

/// The number of keys in a batch.
const BATCH_SIZE: usize = 4096;

fn main() -> Result<ExitCode, String> {
    let mut arguments = std::env::args().skip(1);
    let library = Library::open(&arguments.next().ok_or("wanted the path of librdkafka")?)?;
    let key_count = arguments.next().ok_or("wanted a number of keys")?;
    let key_count: u64 = key_count.parse().map_err(|_| "KEYS must be a number")?;
    let seed: u64 = match arguments.next() {
        Some(seed) => seed.parse().map_err(|_| "SEED must be a number")?,
        None => 1,
    };

    let mut pairs = Vec::new();
    for (name, symbol) in EQUIVALENT_PARTITIONERS {
        let partitioner = Partitioner::named(name).map_err(|error| error.to_string())?;
        // SAFETY: rdkafka.h declares each of these functions with the type `RdkafkaPartitioner`.
        let function: RdkafkaPartitioner = unsafe { library.function(symbol)? };
        pairs.push((partitioner, function));
    }

    let started = Instant::now();
    let mut rng = Rng(seed);
    let mut bytes = Vec::new();
    let mut offsets = Vec::new();
    let mut partitions = vec![0; BATCH_SIZE];
    let mut compared = 0;
    let mut differences = 0;
    while compared < key_count {
        rng.fill_batch(&mut bytes, &mut offsets);
        let count = rng.partition_count().ok_or("not a partition count")?;
        let column = Keys::with_offsets(&bytes, &offsets).map_err(|error| error.to_string())?;
        for &(partitioner, function) in &pairs {
            partitioner
                .place_batch(&column, count, &mut partitions)
                .map_err(|error| error.to_string())?;
            let bounds = offsets.iter().zip(offsets.iter().skip(1));
            for ((&start, &end), &partition) in bounds.zip(&partitions) {
                let key = bytes.get(start as usize..end as usize).ok_or("invalid offsets")?;
                let (data, count) = (key.as_ptr().cast(), count.get().cast_signed());
                // SAFETY: `data` points to `key.len()` readable bytes. These three functions use
                // neither the topic nor the opaque pointers, so those may be NULL.
                let expected =
                    unsafe { function(null(), data, key.len(), count, null_mut(), null_mut()) };
                if expected != partition {
                    differences += 1_u64;
                    println!(
                        "{} n={count} {key:02x?}: {partition}, {expected}",
                        partitioner.name()
                    );
                }
            }
        }
        compared += BATCH_SIZE as u64;
    }

    let kernel = Kernel::available().next().map_or("none", |kernel| kernel.name());
    println!(
        "{compared} keys, each with murmur2, crc32 and fnv1a: {differences} differences from \
         librdkafka {}; seed {seed}, kernel {kernel}, {} s",
        librdkafka_version(&library)?,
        started.elapsed().as_secs()
    );
    Ok(if differences == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// The SplitMix64 pseudorandom number generator.
struct Rng(u64);

impl Rng {
    fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// Returns a random partition count. A random shift makes all orders of magnitude about equally
    /// likely, and 0 is replaced by 1.
    fn partition_count(&mut self) -> Option<PartitionCount> {
        let random_31_bits = (self.next_u64() >> 33) as u32;
        let shift = self.next_u64() % 31;
        PartitionCount::new((random_31_bits >> shift).max(1))
    }

    /// Returns a random key length, which is usually at most 24 and rarely up to 299.
    fn key_length(&mut self) -> i32 {
        let random = self.next_u64();
        let bound =
            if random.is_multiple_of(1024) { 300 } else { 1 + scale_below(25, random >> 32) };
        scale_below(bound, random & 0xffff_ffff) as i32
    }

    /// Replaces the contents of `bytes` and `offsets` with [`BATCH_SIZE`] random keys.
    fn fill_batch(&mut self, bytes: &mut Vec<u8>, offsets: &mut Vec<i32>) {
        offsets.clear();
        offsets.push(0);
        let (mut end, mut length) = (0, 0);
        for row in 0..BATCH_SIZE {
            // Eight consecutive keys share a length. Otherwise branch mispredictions would take
            // most of the time.
            if row % 8 == 0 {
                length = self.key_length();
            }
            end += length;
            offsets.push(end);
        }

        bytes.clear();
        while bytes.len() < end as usize {
            bytes.extend_from_slice(&self.next_u64().to_le_bytes());
        }
    }
}

/// Maps 32 random bits to an integer in `0..bound`.
fn scale_below(bound: u64, random: u64) -> u64 {
    (bound * random) >> 32
}
