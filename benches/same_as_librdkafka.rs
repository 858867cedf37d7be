//! Compares partitions of random keys with those of librdkafka's own exported functions.
//!
//! `same-as-librdkafka LIBRDKAFKA KEYS [SEED]`: the library is loaded by its path. Each batch has keys of
//! up to 24 bytes, a few of them longer, and a random partition count. Prints each difference, and at
//! the end what was compared; the exit status is 1 if there was one.
//!
//! Recorded on 2026-12-25: 10,000,003,072 keys, seed 20261225, 0 differences from librdkafka 2.16.0. It took
//! 2804 s with a quarter of one core of an AMD EPYC, with AVX2.

#![expect(clippy::print_stdout, reason = "the result is what this program is for")]

mod library;

use std::process::ExitCode;
use std::ptr::{null, null_mut};
use std::time::Instant;

use copartition::{Kernel, Keys, PartitionCount, Partitioner};

use crate::library::{Library, RdkafkaPartitioner, librdkafka_version};

/// The core's partitioners, and librdkafka's functions.
const EQUIVALENT_PARTITIONERS: [(&str, &std::ffi::CStr); 3] = [
    ("java", c"rd_kafka_msg_partitioner_murmur2"),
    ("librdkafka:consistent", c"rd_kafka_msg_partitioner_consistent"),
    ("librdkafka:fnv1a", c"rd_kafka_msg_partitioner_fnv1a"),
];

/// How many keys are in a batch.
const BATCH_SIZE: usize = 4096;

fn main() -> Result<ExitCode, String> {
    let mut arguments = std::env::args().skip(1);
    let library = Library::open(&arguments.next().ok_or("wanted the path of librdkafka")?)?;
    let mut number = |what| arguments.next().map(|it| it.parse::<u64>().map_err(|_| what));
    let keys = number("KEYS must be a number").ok_or("wanted a number of keys")??;
    let seed = number("SEED must be a number").transpose()?.unwrap_or(1);
    let mut pairs = Vec::new();
    for (name, function) in EQUIVALENT_PARTITIONERS {
        let partitioner = Partitioner::named(name).map_err(|why| why.to_string())?;
        // SAFETY: the exported functions of this name have this type (librdkafka's rdkafka.h).
        let function: RdkafkaPartitioner = unsafe { library.function(function)? };
        pairs.push((partitioner, function));
    }
    let started = Instant::now();
    let mut random = Rng(seed);
    let (mut bytes, mut offsets, mut partitions) = (Vec::new(), Vec::new(), vec![0; BATCH_SIZE]);
    let (mut compared, mut different) = (0, 0_u64);
    while compared < keys {
        random.fill_batch(&mut bytes, &mut offsets);
        let n = PartitionCount::new((random.next_u64() >> 33) as u32 >> (random.next_u64() % 31))
            .or(PartitionCount::new(1));
        let n = n.ok_or("not a partition count")?;
        let column = Keys::with_offsets(&bytes, &offsets).map_err(|why| why.to_string())?;
        for (partitioner, function) in &pairs {
            let placed = partitioner.place_batch(&column, n, &mut partitions);
            placed.map_err(|why| why.to_string())?;
            let ends = offsets.iter().zip(offsets.iter().skip(1));
            for ((&start, &end), &partition) in ends.zip(&partitions) {
                let key = bytes.get(start as usize..end as usize).unwrap_or_default();
                let (key_start, count) = (key.as_ptr().cast(), n.get().cast_signed());
                // SAFETY: the key is readable for its length, and these three functions use neither
                // the topic nor the opaque pointers.
                let wanted = unsafe {
                    function(null(), key_start, key.len(), count, null_mut(), null_mut())
                };
                if wanted != partition {
                    different += 1;
                    println!("{} n={count} {key:02x?}: {partition}, {wanted}", partitioner.name());
                }
            }
        }
        compared += BATCH_SIZE as u64;
    }
    let kernel = Kernel::available().next().map_or("none", |kernel| kernel.name());
    println!(
        "{compared} keys, each with murmur2, crc32 and fnv1a: {different} differences from librdkafka {}; \
         seed {seed}, kernel {kernel}, {} s",
        librdkafka_version(&library)?,
        started.elapsed().as_secs()
    );
    Ok(ExitCode::from(u8::from(different > 0)))
}

/// SplitMix64.
struct Rng(u64);

impl Rng {
    fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// Makes the keys of a batch.
    fn fill_batch(&mut self, bytes: &mut Vec<u8>, offsets: &mut Vec<i32>) {
        offsets.clear();
        offsets.push(0);
        let (mut end, mut length) = (0, 0);
        for at in 0..BATCH_SIZE {
            // Neighbors have the same length: otherwise the processor would mostly wait for branches
            // that it could not foresee.
            if at % 8 != 0 {
                end += length;
                offsets.push(end);
                continue;
            }
            let random = self.next_u64();
            let most =
                if random.is_multiple_of(1024) { 300 } else { 1 + scale_below(25, random >> 32) };
            length = scale_below(most, random & 0xffff_ffff) as i32;
            end += length;
            offsets.push(end);
        }
        bytes.clear();
        while bytes.len() < end as usize {
            bytes.extend_from_slice(&self.next_u64().to_le_bytes());
        }
    }
}

/// Maps 32 random bits to a number below `n`.
fn scale_below(n: u64, random: u64) -> u64 {
    (n * random) >> 32
}
