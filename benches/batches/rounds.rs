//! The timing loop of `bench-batches`.
//!
//! A measurement consists of many rounds. In each round, every [`Candidate`] runs once, and the
//! order rotates from round to round. Each run continues at the next rows of the column, so that it
//! does not benefit from what the previous run left in the caches and the branch predictor.

use std::hint::black_box;
use std::time::Instant;

use crate::columns::{Column, ColumnSlice};

/// The number of keys that are timed in one call for [`KeyLocation::Cache`].
pub(crate) const CHUNK_ROWS: usize = 4096;
/// The number of rounds per measurement.
const ROUNDS: usize = 60;
/// The number of bytes that each candidate accesses per round for [`KeyLocation::Memory`].
const BYTES_PER_ROUND: usize = 24 << 20;

/// A named implementation to time. It reads rows of a column and writes its results, usually one
/// partition per row.
pub(crate) struct Candidate {
    name: &'static str,
    run: CandidateFn,
}

type CandidateFn = Box<dyn Fn(ColumnSlice<'_>, &mut [i32])>;

impl Candidate {
    pub(crate) fn new(
        name: &'static str,
        run: impl Fn(ColumnSlice<'_>, &mut [i32]) + 'static,
    ) -> Self {
        Self { name, run: Box::new(run) }
    }
}

/// Where the keys are when a candidate reads them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyLocation {
    /// In the CPU cache: each chunk of [`CHUNK_ROWS`] keys is loaded just before it is timed.
    Cache,
    /// In main memory: the column is many times larger than the caches.
    Memory,
}

/// The amount of input for one measurement.
pub(crate) struct RowCounts {
    /// The number of rows that the column must have.
    pub(crate) column: usize,
    /// The number of rows that each candidate processes per round.
    per_round: usize,
}

/// Returns the amount of input for keys with a mean length of `key_length` bytes.
pub(crate) fn row_counts(location: KeyLocation, key_length: usize) -> RowCounts {
    match location {
        KeyLocation::Cache => {
            // These are more keys than a branch predictor can memorize.
            let rows = if key_length > 200 { 16 * CHUNK_ROWS } else { 64 * CHUNK_ROWS };
            RowCounts { column: rows, per_round: rows }
        }
        KeyLocation::Memory => {
            // Each row also has a 4-byte offset and a 4-byte result.
            let rows = (BYTES_PER_ROUND / (key_length + 8)).next_multiple_of(CHUNK_ROWS);
            RowCounts { column: 12 * rows, per_round: rows }
        }
    }
}

/// Times the candidates on one column, and prints one line for each. `group` names the benchmark in
/// the output.
///
/// # Errors
///
/// If two candidates give different results.
pub(crate) fn measure(
    group: &str,
    column: &Column,
    location: KeyLocation,
    candidates: &[Candidate],
) -> Result<(), String> {
    let size = column.shape.name();
    check_candidates_agree(group, column, candidates)?;

    let rows = row_counts(location, column.shape.mean_length()).per_round;
    let mut out = vec![0; rows];
    let mut samples = Samples::new(candidates.iter().map(|candidate| candidate.name));
    let mut first_row = 0;
    for round in 0..ROUNDS {
        for turn in 0..candidates.len() {
            let index = (round + turn) % candidates.len();
            let Some(candidate) = candidates.get(index) else { continue };
            if first_row + rows > column.len() {
                first_row = 0;
            }
            let nanoseconds = match location {
                KeyLocation::Memory => {
                    let keys = column.slice(first_row, rows)?;
                    measure_cpu_time(|| (candidate.run)(keys, &mut out)) / rows as f64
                }
                KeyLocation::Cache => time_in_cache(column, first_row, rows, candidate, &mut out)?,
            };
            samples.push(index, nanoseconds);
            first_row += rows;
        }
    }

    samples.print(group, &size);
    Ok(())
}

/// Times one candidate on `rows` rows in chunks. Returns the median of the chunks' nanoseconds per
/// key, because other processes may disturb a few chunks.
fn time_in_cache(
    column: &Column,
    first_row: usize,
    rows: usize,
    candidate: &Candidate,
    out: &mut [i32],
) -> Result<f64, String> {
    let mut chunk_times = Vec::with_capacity(rows / CHUNK_ROWS);
    for first_row in (first_row..first_row + rows).step_by(CHUNK_ROWS) {
        let keys = column.slice(first_row, CHUNK_ROWS)?;
        let out = out.get_mut(..keys.len()).ok_or("a column of too few rows")?;
        warm_cache(keys, out);
        let started = Instant::now();
        (candidate.run)(keys, out);
        chunk_times.push(started.elapsed().as_nanos() as f64 / keys.len() as f64);
    }
    Ok(median(chunk_times))
}

/// Loads the keys into the cache, without training the branch predictor.
pub(crate) fn warm_cache(keys: ColumnSlice<'_>, out: &mut [i32]) {
    let bytes = keys.key_bytes().iter().step_by(64).fold(0, |sum, byte| sum ^ byte);
    let offsets = keys.offsets.iter().step_by(16).fold(0, |sum, offset| sum ^ offset);
    let ints = keys.ints.iter().fold(0, |sum, int| sum ^ int);
    let longs = keys.longs.iter().fold(0, |sum, long| sum ^ long);
    black_box((bytes, offsets, ints, longs));
    black_box(out).fill(0);
}

/// Checks that all candidates give the same results for the first rows. The "floor" baseline is
/// skipped, because it computes no partitions.
fn check_candidates_agree(
    group: &str,
    column: &Column,
    candidates: &[Candidate],
) -> Result<(), String> {
    let keys = column.slice(0, 4 * CHUNK_ROWS)?;
    let mut expected: Option<Vec<i32>> = None;
    for candidate in candidates.iter().filter(|candidate| !candidate.name.starts_with("floor")) {
        let mut out = vec![0; keys.len()];
        (candidate.run)(keys, &mut out);
        let expected = expected.get_or_insert_with(|| out.clone());
        if *expected != out {
            let size = column.shape.name();
            return Err(format!("{group}, {size}: {} is wrong", candidate.name));
        }
    }
    Ok(())
}

/// The nanoseconds per key of each candidate in each round.
pub(crate) struct Samples {
    by_candidate: Vec<(&'static str, Vec<f64>)>,
}

impl Samples {
    pub(crate) fn new(names: impl Iterator<Item = &'static str>) -> Self {
        Self { by_candidate: names.map(|name| (name, Vec::new())).collect() }
    }

    /// Records the time of one round for the candidate at `index`.
    pub(crate) fn push(&mut self, index: usize, nanoseconds: f64) {
        if let Some((_, samples)) = self.by_candidate.get_mut(index) {
            samples.push(nanoseconds);
        }
    }

    /// Prints one tab-separated line per candidate: the group, the size, the name and the samples.
    #[expect(clippy::print_stdout, reason = "the rows are what this program is for")]
    pub(crate) fn print(&self, group: &str, size: &str) {
        for (name, samples) in &self.by_candidate {
            let samples: Vec<String> = samples.iter().map(|ns| format!("{ns:.4}")).collect();
            println!("{group}\t{size}\t{name}\t{}", samples.join(","));
        }
    }
}

pub(crate) fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}

/// Calls `run` and returns the CPU time that this thread spent on it, in nanoseconds. Unlike
/// elapsed time, this excludes other processes.
pub(crate) fn measure_cpu_time(run: impl FnOnce()) -> f64 {
    let started = thread_cpu_nanoseconds();
    run();
    thread_cpu_nanoseconds() - started
}

fn thread_cpu_nanoseconds() -> f64 {
    let mut time = libc::timespec { tv_sec: 0, tv_nsec: 0 };
    // SAFETY: `clock_gettime` needs a writable `timespec`, and `time` is a live local variable.
    unsafe { libc::clock_gettime(libc::CLOCK_THREAD_CPUTIME_ID, &raw mut time) };
    time.tv_sec as f64 * 1e9 + time.tv_nsec as f64
}
