//! From one key a call to a hundred million.

use std::hint::black_box;
use std::time::Instant;

use copartition::{Keys, PartitionCount, Partitioner, Placement, UNASSIGNED};

use crate::columns::{Column, ColumnSlice, KeyShape};
use crate::kernels::{expect_success, find_partitioner, partition_count};
use crate::rounds::{CHUNK_ROWS, Samples, measure_cpu_time, median, warm_cache};

/// Keys per call, for sizes at which the call itself matters.
const SMALL_BATCH_SIZES: [usize; 4] = [1, 8, 64, 1000];
const SMALL_BATCH_ROUNDS: usize = 40;

/// Small batches against the single call in a loop, over the same keys in the cache.
pub(crate) fn measure_small_batches() -> Result<(), String> {
    for shape in [KeyShape::User, KeyShape::Uuid, KeyShape::Mixed(1, 32)] {
        let column = Column::new(shape, 64 * CHUNK_ROWS);
        for size in SMALL_BATCH_SIZES {
            measure_batch_size(&column, size)?;
        }
    }
    Ok(())
}

/// The arguments of both ways.
struct Chunk<'a> {
    keys: Vec<&'a [u8]>,
    batches: Vec<Keys<'a>>,
}

type PlaceChunkFn = fn(&Partitioner, PartitionCount, &Chunk<'_>, &mut [i32]);

const CANDIDATES: [(&str, PlaceChunkFn); 2] =
    [("single calls", place_one_by_one), ("place_batch", place_in_batches)];

fn place_one_by_one(
    partitioner: &Partitioner,
    n: PartitionCount,
    chunk: &Chunk<'_>,
    out: &mut [i32],
) {
    for (key, out) in chunk.keys.iter().zip(out) {
        *out = match partitioner.place(Some(key), n) {
            Placement::Partition(partition) => partition.cast_signed(),
            Placement::Unassigned | Placement::Refused => UNASSIGNED,
        };
    }
}

fn place_in_batches(
    partitioner: &Partitioner,
    n: PartitionCount,
    chunk: &Chunk<'_>,
    out: &mut [i32],
) {
    let mut out = out;
    for keys in &chunk.batches {
        expect_success(partitioner.place_batch(keys, n, out));
        out = out.get_mut(keys.len()..).unwrap_or_default();
    }
}

fn measure_batch_size(column: &Column, size: usize) -> Result<(), String> {
    let (java, n) = (black_box(find_partitioner("java")?), black_box(partition_count()?));
    let mut samples = Samples::new(CANDIDATES.iter().map(|(name, _)| *name));
    let mut out = vec![0; CHUNK_ROWS];
    for round in 0..SMALL_BATCH_ROUNDS {
        for turn in 0..CANDIDATES.len() {
            let index = (round + turn) % CANDIDATES.len();
            let Some((_, way)) = CANDIDATES.get(index) else { continue };
            let mut times = Vec::new();
            for first in (0..column.len()).step_by(CHUNK_ROWS) {
                let window = column.slice(first, CHUNK_ROWS)?;
                let chunk = Chunk::new(window, column, first, size)?;
                warm_cache(window, &mut out);
                let started = Instant::now();
                way(java, n, &chunk, &mut out);
                times.push(started.elapsed().as_nanos() as f64 / CHUNK_ROWS as f64);
            }
            samples.push(index, median(times));
        }
    }
    samples.print(&format!("batches of {}", column.shape.name()), &size.to_string());
    Ok(())
}

impl<'a> Chunk<'a> {
    fn new(
        window: ColumnSlice<'a>,
        column: &'a Column,
        first: usize,
        size: usize,
    ) -> Result<Self, String> {
        let pairs = window.offsets.iter().zip(window.offsets.iter().skip(1));
        let key = |(start, end): (&i32, &i32)| {
            window.bytes.get(*start as usize..*end as usize).unwrap_or_default()
        };
        let starts = (first..first + window.len()).step_by(size);
        let batches = starts.map(|start| {
            let len = size.min(first + window.len() - start);
            column.slice(start, len).map(|window| window.keys)
        });
        Ok(Self { keys: pairs.map(key).collect(), batches: batches.collect::<Result<_, _>>()? })
    }
}

/// The keys of the largest column that is placed in one call.
const MAX_BATCH_SIZE: usize = 100_000_000;
/// How many keys smaller calls place in total per round.
const MIN_KEYS_PER_ROUND: usize = 10_000_000;
const GROWTH_ROUNDS: usize = 12;

/// Calls with a thousand to a hundred million keys, each against calls with a million. All use the
/// same column, which is always read from memory.
pub(crate) fn measure_scaling_with_batch_size() -> Result<(), String> {
    let column = Column::new(KeyShape::User, MAX_BATCH_SIZE);
    let mut out = vec![0; MAX_BATCH_SIZE];
    let sizes: Vec<usize> = (3..=8).map(|zeros| 10_usize.pow(zeros)).collect();
    let mut samples: Vec<Samples> = sizes
        .iter()
        .map(|_| Samples::new(["calls of this size", "calls of 1e6"].into_iter()))
        .collect();
    let mut first = 0;
    for round in 0..GROWTH_ROUNDS {
        for (&size, samples) in sizes.iter().zip(&mut samples) {
            for turn in 0..2 {
                let index = (round + turn) % 2;
                let size = if index == 0 { size } else { 1_000_000 };
                let together = MIN_KEYS_PER_ROUND.max(size);
                if first + together > column.len() {
                    first = 0;
                }
                let nanoseconds = time_batches(&column, first, together, size, &mut out)?;
                samples.push(index, nanoseconds / together as f64);
                first += together;
            }
        }
    }
    for (size, samples) in sizes.iter().zip(&samples) {
        samples.print("growth in keys", &format!("1e{}", size.ilog10()));
    }
    Ok(())
}

fn time_batches(
    column: &Column,
    first: usize,
    together: usize,
    size: usize,
    out: &mut [i32],
) -> Result<f64, String> {
    let (java, n) = (find_partitioner("java")?, partition_count()?);
    let mut why = None;
    let nanoseconds = measure_cpu_time(|| {
        for start in (first..first + together).step_by(size) {
            match (column.slice(start, size), out.get_mut(start..start + size)) {
                (Ok(window), Some(out)) => expect_success(java.place_batch(&window.keys, n, out)),
                (Err(error), _) => why = Some(error),
                (Ok(_), None) => why = Some("a column of too few rows".into()),
            }
        }
    });
    why.map_or(Ok(nanoseconds), Err)
}

/// Bytes of a column of long keys.
const COLUMN_BYTES: usize = 64 << 20;

/// Keys of a hundred to a hundred thousand bytes, each against keys of a thousand, per byte.
pub(crate) fn measure_scaling_with_key_length() -> Result<(), String> {
    let sizes: [usize; 4] = [100, 1_000, 10_000, 100_000];
    let columns = sizes.map(|size| Column::new(KeyShape::Bytes(size), COLUMN_BYTES / size));
    let mut out = vec![0; COLUMN_BYTES / 100];
    let mut samples =
        sizes.map(|_| Samples::new(["keys of this size", "keys of 1e3 bytes"].into_iter()));
    let [_, thousand, ..] = &columns;
    for round in 0..GROWTH_ROUNDS {
        for (column, samples) in columns.iter().zip(&mut samples) {
            for turn in 0..2 {
                let index = (round + turn) % 2;
                let column = if index == 0 { column } else { thousand };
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
