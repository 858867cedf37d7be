//! The sections of `bench-batches` that measure how the time per key depends on the batch size,
//! from one key per call to a hundred million, and on the key length.

use std::hint::black_box;
use std::time::Instant;

use copartition::{Keys, PartitionCount, Partitioner, Placement, UNASSIGNED};

use crate::columns::{Column, ColumnSlice, KeyShape};
use crate::kernels::{expect_success, find_partitioner, partition_count};
use crate::rounds::{CHUNK_ROWS, Samples, measure_cpu_time, median, warm_cache};

/// The batch sizes at which the overhead of a call is significant.
const SMALL_BATCH_SIZES: [usize; 4] = [1, 8, 64, 1000];
const SMALL_BATCH_ROUNDS: usize = 40;

/// Times small batches against a loop of single-key calls, over the same keys in the CPU cache.
pub(crate) fn measure_small_batches() -> Result<(), String> {
    for shape in [KeyShape::User, KeyShape::Uuid, KeyShape::Mixed(1, 32)] {
        let column = Column::new(shape, 64 * CHUNK_ROWS);
        for size in SMALL_BATCH_SIZES {
            measure_batch_size(&column, size)?;
        }
    }
    Ok(())
}

/// A range of keys, prepared both as single keys and as batches, so that the preparation is not
/// timed.
struct Chunk<'a> {
    keys: Vec<&'a [u8]>,
    batches: Vec<Keys<'a>>,
}

type PlaceChunkFn = fn(&Partitioner, PartitionCount, &Chunk<'_>, &mut [i32]);

const CANDIDATES: [(&str, PlaceChunkFn); 2] =
    [("single calls", place_one_by_one), ("place_batch", place_in_batches)];

fn place_one_by_one(
    partitioner: &Partitioner,
    partitions: PartitionCount,
    chunk: &Chunk<'_>,
    out: &mut [i32],
) {
    for (key, out) in chunk.keys.iter().zip(out) {
        *out = match partitioner.place(Some(key), partitions) {
            Placement::Partition(partition) => partition.cast_signed(),
            Placement::Unassigned | Placement::Refused => UNASSIGNED,
        };
    }
}

fn place_in_batches(
    partitioner: &Partitioner,
    partitions: PartitionCount,
    chunk: &Chunk<'_>,
    out: &mut [i32],
) {
    let mut out = out;
    for keys in &chunk.batches {
        expect_success(partitioner.place_batch(keys, partitions, out));
        (_, out) = out.split_at_mut(keys.len());
    }
}

/// Times both [`CANDIDATES`] on `column`, with `size` keys per batch, and prints the results.
fn measure_batch_size(column: &Column, size: usize) -> Result<(), String> {
    let (java, partitions) = (black_box(find_partitioner("java")?), black_box(partition_count()?));
    let mut samples = Samples::new(CANDIDATES.iter().map(|(name, _)| *name));
    let mut out = vec![0; CHUNK_ROWS];
    for round in 0..SMALL_BATCH_ROUNDS {
        for turn in 0..CANDIDATES.len() {
            // Rotate the order in each round, so that no candidate always gains or loses by running
            // first.
            let index = (round + turn) % CANDIDATES.len();
            let Some((_, place_chunk)) = CANDIDATES.get(index) else { continue };
            let mut times = Vec::new();
            for first_row in (0..column.len()).step_by(CHUNK_ROWS) {
                let slice = column.slice(first_row, CHUNK_ROWS)?;
                let chunk = Chunk::new(slice, column, first_row, size)?;
                warm_cache(slice, &mut out);
                let started = Instant::now();
                place_chunk(java, partitions, &chunk, &mut out);
                times.push(started.elapsed().as_nanos() as f64 / CHUNK_ROWS as f64);
            }
            samples.push(index, median(times));
        }
    }
    samples.print(&format!("batches of {}", column.shape.name()), &size.to_string());
    Ok(())
}

impl<'a> Chunk<'a> {
    /// Prepares the keys of `slice`, which starts at row `first_row` of `column`, with `size` keys
    /// per batch.
    fn new(
        slice: ColumnSlice<'a>,
        column: &'a Column,
        first_row: usize,
        size: usize,
    ) -> Result<Self, String> {
        let bounds = slice.offsets.iter().zip(slice.offsets.iter().skip(1));
        let key = |(start, end): (&i32, &i32)| {
            slice.bytes.get(*start as usize..*end as usize).expect("the offsets are validated")
        };
        let starts = (first_row..first_row + slice.len()).step_by(size);
        let batches = starts.map(|start| {
            let len = size.min(first_row + slice.len() - start);
            column.slice(start, len).map(|slice| slice.keys)
        });
        Ok(Self { keys: bounds.map(key).collect(), batches: batches.collect::<Result<_, _>>()? })
    }
}

/// The largest number of keys in one call.
const MAX_BATCH_SIZE: usize = 100_000_000;
/// Smaller batches are repeated until they have processed this many keys in a round.
const MIN_KEYS_PER_ROUND: usize = 10_000_000;
const SCALING_ROUNDS: usize = 12;

/// Times batches of a thousand to a hundred million keys, each against batches of a million keys.
/// All use the same column, which is too large for the CPU cache.
pub(crate) fn measure_scaling_with_batch_size() -> Result<(), String> {
    let column = Column::new(KeyShape::User, MAX_BATCH_SIZE);
    let mut out = vec![0; MAX_BATCH_SIZE];
    let sizes: Vec<usize> = (3..=8).map(|exponent| 10_usize.pow(exponent)).collect();
    let mut samples: Vec<Samples> = sizes
        .iter()
        .map(|_| Samples::new(["calls of this size", "calls of 1e6"].into_iter()))
        .collect();

    let mut first_row = 0;
    for round in 0..SCALING_ROUNDS {
        for (&size, samples) in sizes.iter().zip(&mut samples) {
            for turn in 0..2 {
                let index = (round + turn) % 2;
                // Candidate 0 is the size under test and candidate 1 the reference. They take turns
                // to go first, so that the order favours neither.
                let size = if index == 0 { size } else { 1_000_000 };
                let total_keys = MIN_KEYS_PER_ROUND.max(size);
                // Each measurement continues where the previous one ended, so that its keys are not
                // in the CPU cache. At the end of the column, start again.
                if first_row + total_keys > column.len() {
                    first_row = 0;
                }
                let nanoseconds = time_batches(&column, first_row, total_keys, size, &mut out)?;
                samples.push(index, nanoseconds / total_keys as f64);
                first_row += total_keys;
            }
        }
    }

    for (size, samples) in sizes.iter().zip(&samples) {
        samples.print("growth in keys", &format!("1e{}", size.ilog10()));
    }
    Ok(())
}

/// Computes the partitions of `total_keys` keys, starting at `first_row`, in batches of `size`
/// keys. Returns the CPU time in nanoseconds.
fn time_batches(
    column: &Column,
    first_row: usize,
    total_keys: usize,
    size: usize,
    out: &mut [i32],
) -> Result<f64, String> {
    let (java, partitions) = (find_partitioner("java")?, partition_count()?);
    let mut failure = None;
    let nanoseconds = measure_cpu_time(|| {
        for start in (first_row..first_row + total_keys).step_by(size) {
            match (column.slice(start, size), out.get_mut(start..start + size)) {
                (Ok(slice), Some(out)) => {
                    expect_success(java.place_batch(&slice.keys, partitions, out))
                }
                (Err(error), _) => failure = Some(error),
                (Ok(_), None) => failure = Some("a column of too few rows".into()),
            }
        }
    });
    match failure {
        Some(error) => Err(error),
        None => Ok(nanoseconds),
    }
}

/// The total size of the keys in each column of [`measure_scaling_with_key_length`].
const COLUMN_BYTES: usize = 64 << 20;

/// Times keys of a hundred to a hundred thousand bytes, each against keys of a thousand bytes. The
/// samples are nanoseconds per 1000 bytes.
pub(crate) fn measure_scaling_with_key_length() -> Result<(), String> {
    let sizes: [usize; 4] = [100, 1_000, 10_000, 100_000];
    let columns = sizes.map(|size| Column::new(KeyShape::Bytes(size), COLUMN_BYTES / size));
    // `out` needs one element per key, and the column of the shortest keys (100 bytes) has the
    // most.
    let mut out = vec![0; COLUMN_BYTES / 100];
    let mut samples =
        sizes.map(|_| Samples::new(["keys of this size", "keys of 1e3 bytes"].into_iter()));
    let [_, reference_column, ..] = &columns;
    for round in 0..SCALING_ROUNDS {
        for (column, samples) in columns.iter().zip(&mut samples) {
            for turn in 0..2 {
                let index = (round + turn) % 2;
                // The column under test and the reference take turns to go first.
                let column = if index == 0 { column } else { reference_column };
                let nanoseconds = time_batches(column, 0, column.len(), column.len(), &mut out)?;
                samples.push(index, nanoseconds * 1000.0 / column.bytes.len() as f64);
            }
        }
    }

    for (size, samples) in sizes.iter().zip(&samples) {
        samples.print("growth in bytes", &format!("1e{} B", size.ilog10()));
    }
    Ok(())
}
