//! Kernels against the loops that people write, against memory, and against the portable kernel.

use crate::baselines;
use crate::columns::{Column, ColumnSlice, KeyShape};
use crate::kernels::{self, PARTITIONS};
use crate::rounds::{Candidate, KeyLocation, measure, row_counts};

/// A hash, its partitioner, and the usual code for both.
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
            baselines::place(keys, PARTITIONS, out, baselines::murmur2, baselines::reduce_masked)
        },
    },
    HashBenchmark {
        hash: "crc32",
        partitioner: "librdkafka:consistent",
        naive: |keys, out| {
            baselines::place(keys, PARTITIONS, out, baselines::crc32, baselines::reduce_unsigned)
        },
    },
    HashBenchmark {
        hash: "fnv1a",
        partitioner: "sarama:hash",
        naive: |keys, out| {
            baselines::place(keys, PARTITIONS, out, baselines::fnv1a, baselines::reduce_absolute)
        },
    },
];

/// Every hash against its loop, with the keys in the cache.
pub(crate) fn measure_in_cache() -> Result<(), String> {
    HASH_BENCHMARKS.iter().try_for_each(|peer| measure_hash(peer, "in cache", KeyLocation::Cache))
}

/// murmur2 against its loop, and against only reading and writing, with the keys in memory.
pub(crate) fn measure_from_memory() -> Result<(), String> {
    HASH_BENCHMARKS
        .iter()
        .take(1)
        .try_for_each(|peer| measure_hash(peer, "from memory", KeyLocation::Memory))
}

fn measure_hash(peer: &HashBenchmark, suffix: &str, place: KeyLocation) -> Result<(), String> {
    let group = format!("{}, {suffix}", peer.hash);
    for shape in KeyShape::TYPICAL {
        let column = Column::new(shape, row_counts(place, shape.mean_length()).0);
        let mut candidates = vec![Candidate::new("naive", peer.naive)];
        candidates.extend(kernels::partition_candidates(peer.partitioner)?);
        candidates.push(kernels::validating_candidate(peer.partitioner)?);
        candidates.push(Candidate::new("floor", baselines::floor));
        measure(&group, &column, place, &candidates)?;
    }
    Ok(())
}

/// Every kernel on shapes that may be bad for it.
pub(crate) fn measure_edge_case_shapes() -> Result<(), String> {
    for peer in &HASH_BENCHMARKS {
        let group = format!("{}, any shape", peer.hash);
        for shape in KeyShape::EDGE_CASES {
            let column = Column::new(shape, row_counts(KeyLocation::Cache, shape.mean_length()).0);
            measure(
                &group,
                &column,
                KeyLocation::Cache,
                &kernels::partition_candidates(peer.partitioner)?,
            )?;
        }
    }
    Ok(())
}

/// Columns of numbers against serializing each.
pub(crate) fn measure_integer_keys() -> Result<(), String> {
    for shape in [KeyShape::Int, KeyShape::Long] {
        let column = Column::new(shape, row_counts(KeyLocation::Cache, shape.mean_length()).0);
        let naive = |keys: ColumnSlice<'_>, out: &mut [i32]| {
            baselines::place_integers(keys, PARTITIONS, out)
        };
        let mut candidates = vec![Candidate::new("naive", naive)];
        candidates.extend(kernels::partition_candidates("java")?);
        measure("murmur2 of numbers", &column, KeyLocation::Cache, &candidates)?;
    }
    Ok(())
}

/// Histograms against a loop that counts.
pub(crate) fn measure_counting() -> Result<(), String> {
    for shape in KeyShape::TYPICAL {
        let column = Column::new(shape, row_counts(KeyLocation::Cache, shape.mean_length()).0);
        let naive = |keys: ColumnSlice<'_>, out: &mut [i32]| {
            let mut counts = [0; PARTITIONS as usize];
            baselines::count(keys, PARTITIONS, &mut counts);
            kernels::copy_counts(&counts, out);
        };
        let mut candidates = vec![Candidate::new("naive", naive)];
        candidates.extend(kernels::count_candidates("java")?);
        measure("counts, in cache", &column, KeyLocation::Cache, &candidates)?;
    }
    Ok(())
}
