//! The sections of `bench-batches` that compare the core's batch kernels with baselines: a naive
//! loop, the cost of the memory accesses alone ("floor"), and the portable kernel.

use crate::columns::{Column, ColumnSlice, KeyShape};
use crate::kernels::{self, PARTITIONS};
use crate::peers;
use crate::rounds::{Candidate, KeyLocation, measure, row_counts};

/// A hash function, a partitioner that uses it, and a naive loop that gives the same partitions.
struct HashBenchmark {
    hash: &'static str,
    partitioner: &'static str,
    naive: fn(ColumnSlice<'_>, &mut [i32]),
}

const HASH_BENCHMARKS: [HashBenchmark; 3] = [
    HashBenchmark {
        hash: "murmur2",
        partitioner: "java",
        naive: |keys, out| {
            peers::place(keys, PARTITIONS, out, peers::murmur2, peers::reduce_masked)
        },
    },
    HashBenchmark {
        hash: "crc32",
        partitioner: "librdkafka:consistent",
        naive: |keys, out| {
            peers::place(keys, PARTITIONS, out, peers::crc32, peers::reduce_unsigned)
        },
    },
    HashBenchmark {
        hash: "fnv1a",
        partitioner: "sarama:hash",
        naive: |keys, out| {
            peers::place(keys, PARTITIONS, out, peers::fnv1a, peers::reduce_absolute)
        },
    },
];

/// Times every hash function against its naive loop, with the keys in the CPU cache.
pub(crate) fn measure_in_cache() -> Result<(), String> {
    HASH_BENCHMARKS
        .iter()
        .try_for_each(|benchmark| measure_hash(benchmark, "in cache", KeyLocation::Cache))
}

/// Times murmur2 against its naive loop and against the memory accesses alone, with the keys in
/// main memory.
pub(crate) fn measure_from_memory() -> Result<(), String> {
    let [murmur2, ..] = &HASH_BENCHMARKS;
    measure_hash(murmur2, "from memory", KeyLocation::Memory)
}

/// Times all implementations of one hash function on each typical key shape.
fn measure_hash(
    benchmark: &HashBenchmark,
    suffix: &str,
    location: KeyLocation,
) -> Result<(), String> {
    let group = format!("{}, {suffix}", benchmark.hash);
    for shape in KeyShape::TYPICAL {
        let column = Column::new(shape, row_counts(location, shape.mean_length()).column);
        let mut candidates = vec![Candidate::new("naive", benchmark.naive)];
        candidates.extend(kernels::partition_candidates(benchmark.partitioner)?);
        candidates.push(kernels::validating_candidate(benchmark.partitioner)?);
        candidates.push(Candidate::new("floor", peers::floor));
        measure(&group, &column, location, &candidates)?;
    }
    Ok(())
}

/// Times every kernel on key shapes that could make it slower than the portable kernel.
pub(crate) fn measure_edge_case_shapes() -> Result<(), String> {
    for benchmark in &HASH_BENCHMARKS {
        let group = format!("{}, any shape", benchmark.hash);
        for shape in KeyShape::EDGE_CASES {
            let column =
                Column::new(shape, row_counts(KeyLocation::Cache, shape.mean_length()).column);
            measure(
                &group,
                &column,
                KeyLocation::Cache,
                &kernels::partition_candidates(benchmark.partitioner)?,
            )?;
        }
    }
    Ok(())
}

/// Times columns of integers against a loop that serializes and hashes each integer.
pub(crate) fn measure_integer_keys() -> Result<(), String> {
    for shape in [KeyShape::Int, KeyShape::Long] {
        let column = Column::new(shape, row_counts(KeyLocation::Cache, shape.mean_length()).column);
        let naive =
            |keys: ColumnSlice<'_>, out: &mut [i32]| peers::place_integers(keys, PARTITIONS, out);
        let mut candidates = vec![Candidate::new("naive", naive)];
        candidates.extend(kernels::partition_candidates("java")?);
        measure("murmur2 of numbers", &column, KeyLocation::Cache, &candidates)?;
    }
    Ok(())
}

/// Times counting the keys per partition against a naive loop.
pub(crate) fn measure_counting() -> Result<(), String> {
    for shape in KeyShape::TYPICAL {
        let column = Column::new(shape, row_counts(KeyLocation::Cache, shape.mean_length()).column);
        let naive = |keys: ColumnSlice<'_>, out: &mut [i32]| {
            let mut counts = [0; PARTITIONS as usize];
            peers::count(keys, PARTITIONS, &mut counts);
            kernels::copy_counts(&counts, out);
        };
        let mut candidates = vec![Candidate::new("naive", naive)];
        candidates.extend(kernels::count_candidates("java")?);
        measure("counts, in cache", &column, KeyLocation::Cache, &candidates)?;
    }
    Ok(())
}
