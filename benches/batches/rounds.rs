//! Rounds in which the candidates take turns, each with keys that are no longer in its caches.

use std::hint::black_box;
use std::time::Instant;

use crate::columns::{Column, ColumnSlice};

/// How many keys are timed at once if they are in the cache.
pub(crate) const CHUNK_ROWS: usize = 4096;
/// Rounds per cell.
const ROUNDS: usize = 60;
/// Bytes that a round reads from memory, for each candidate.
const BYTES_PER_ROUND: usize = 24 << 20;

/// A function that fills the numbers from the rows of a column.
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

/// Where the keys are when they are read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyLocation {
    /// 4096 fresh keys at a time, whose cache lines were touched just before.
    Cache,
    /// In a column that is many times as large as the caches.
    Memory,
}

/// How many rows a column needs for this place, and how many a round uses.
pub(crate) fn row_counts(place: KeyLocation, bytes_a_row: usize) -> (usize, usize) {
    match place {
        // Enough that a branch predictor does not remember them.
        KeyLocation::Cache => {
            let rows = if bytes_a_row > 200 { 16 * CHUNK_ROWS } else { 64 * CHUNK_ROWS };
            (rows, rows)
        }
        KeyLocation::Memory => {
            let rows = (BYTES_PER_ROUND / (bytes_a_row + 8)).next_multiple_of(CHUNK_ROWS);
            (12 * rows, rows)
        }
    }
}

/// Times the candidates on one column, and prints one line for each.
///
/// # Errors
///
/// If the answers of two candidates differ.
pub(crate) fn measure(
    group: &str,
    column: &Column,
    place: KeyLocation,
    candidates: &[Candidate],
) -> Result<(), String> {
    let size = column.shape.name();
    check_candidates_agree(group, column, candidates)?;
    let (_, rows) = row_counts(place, column.shape.mean_length());
    let mut out = vec![0; rows];
    let mut samples = Samples::new(candidates.iter().map(|candidate| candidate.name));
    let mut first = 0;
    for round in 0..ROUNDS {
        for turn in 0..candidates.len() {
            let index = (round + turn) % candidates.len();
            let Some(candidate) = candidates.get(index) else { continue };
            if first + rows > column.len() {
                first = 0;
            }
            let nanoseconds = match place {
                KeyLocation::Memory => {
                    let keys = column.slice(first, rows)?;
                    measure_cpu_time(|| (candidate.run)(keys, &mut out)) / rows as f64
                }
                KeyLocation::Cache => time_in_cache(column, first, rows, candidate, &mut out)?,
            };
            samples.push(index, nanoseconds);
            first += rows;
        }
    }
    samples.print(group, &size);
    Ok(())
}

/// The median of the chunks of a round, since other processes may disturb a few.
fn time_in_cache(
    column: &Column,
    first: usize,
    rows: usize,
    candidate: &Candidate,
    out: &mut [i32],
) -> Result<f64, String> {
    let mut chunks = Vec::with_capacity(rows / CHUNK_ROWS);
    for first in (first..first + rows).step_by(CHUNK_ROWS) {
        let keys = column.slice(first, CHUNK_ROWS)?;
        let out = out.get_mut(..keys.len()).ok_or("a column of too few rows")?;
        warm_cache(keys, out);
        let started = Instant::now();
        (candidate.run)(keys, out);
        chunks.push(started.elapsed().as_nanos() as f64 / keys.len() as f64);
    }
    Ok(median(chunks))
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

fn check_candidates_agree(
    group: &str,
    column: &Column,
    candidates: &[Candidate],
) -> Result<(), String> {
    let keys = column.slice(0, 4 * CHUNK_ROWS)?;
    let mut wanted: Option<Vec<i32>> = None;
    for candidate in candidates.iter().filter(|candidate| !candidate.name.starts_with("floor")) {
        let mut out = vec![0; keys.len()];
        (candidate.run)(keys, &mut out);
        let wanted = wanted.get_or_insert_with(|| out.clone());
        if *wanted != out {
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

    pub(crate) fn push(&mut self, index: usize, nanoseconds: f64) {
        if let Some((_, samples)) = self.by_candidate.get_mut(index) {
            samples.push(nanoseconds);
        }
    }

    /// Prints the group, the size, the candidate and its samples, tabs between.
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

/// The CPU time of this thread in nanoseconds, so that other processes do not count.
pub(crate) fn measure_cpu_time(run: impl FnOnce()) -> f64 {
    let started = thread_cpu_nanoseconds();
    run();
    thread_cpu_nanoseconds() - started
}

fn thread_cpu_nanoseconds() -> f64 {
    let mut time = libc::timespec { tv_sec: 0, tv_nsec: 0 };
    // SAFETY: `time` is valid for a write.
    unsafe { libc::clock_gettime(libc::CLOCK_THREAD_CPUTIME_ID, &raw mut time) };
    time.tv_sec as f64 * 1e9 + time.tv_nsec as f64
}
