//! Wraps the core's batch kernels as benchmark [`Candidate`]s. A kernel is an implementation of the
//! batch functions for one instruction set, such as AVX2.

use copartition::{Kernel, Keys, PartitionCount, Partitioner};

use crate::columns::ColumnSlice;
use crate::rounds::Candidate;

/// The partition count in all batch benchmarks.
pub(crate) const PARTITIONS: u32 = 12;

/// The names of all kernels, as `bars.toml` spells them.
const KERNEL_NAMES: [&str; 4] = ["avx512", "avx2", "portable-avx2", "portable"];

/// Prints an `absent` line for each kernel that this CPU cannot run, so that its targets in
/// `bars.toml` count as not measured instead of missed.
#[expect(clippy::print_stdout, reason = "the rows are what this program is for")]
pub(crate) fn print_unavailable_kernels() {
    for name in KERNEL_NAMES {
        if !Kernel::available().any(|kernel| kernel.name() == name) {
            println!("absent\t{name}\tthis processor cannot run it");
        }
    }
}

/// Returns the name of each kernel that this CPU can run together with the kernel, and finally
/// `None`, which makes the core handle one key at a time.
fn implementations() -> impl Iterator<Item = (&'static str, Option<Kernel>)> {
    let kernels = Kernel::available().map(|kernel| (kernel.name(), Some(kernel)));
    kernels.chain([("single calls", None)])
}

/// Returns a candidate for each implementation that computes the partitions of an already validated
/// column.
pub(crate) fn partition_candidates(partitioner: &str) -> Result<Vec<Candidate>, String> {
    let (partitioner, partitions) = (find_partitioner(partitioner)?, partition_count()?);
    let candidate = |(name, kernel)| {
        let place = move |column: ColumnSlice<'_>, out: &mut [i32]| {
            expect_success(partitioner.place_batch_with(kernel, &column.keys, partitions, out));
        };
        Candidate::new(name, place)
    };
    Ok(implementations().map(candidate).collect())
}

/// Returns a candidate for each implementation that counts the keys per partition in an already
/// validated column. It writes the counts to the start of its output.
pub(crate) fn count_candidates(partitioner: &str) -> Result<Vec<Candidate>, String> {
    let (partitioner, partitions) = (find_partitioner(partitioner)?, partition_count()?);
    let candidate = |(name, kernel)| {
        let count = move |column: ColumnSlice<'_>, out: &mut [i32]| {
            let mut counts = [0; PARTITIONS as usize];
            let counted =
                partitioner.count_batch_with(kernel, &column.keys, partitions, &mut counts);
            expect_success(counted.map(|_| copy_counts(&counts, out)));
        };
        Candidate::new(name, count)
    };
    Ok(implementations().map(candidate).collect())
}

/// Copies counts to the start of a candidate's output, so that the results of candidates can be
/// compared.
pub(crate) fn copy_counts(counts: &[u64], out: &mut [i32]) {
    for (out, count) in out.iter_mut().zip(counts) {
        *out = *count as i32;
    }
}

/// Returns a candidate that validates the offsets and then computes the partitions, as is necessary
/// for a column from another library.
pub(crate) fn validating_candidate(partitioner: &str) -> Result<Candidate, String> {
    let (partitioner, partitions) = (find_partitioner(partitioner)?, partition_count()?);
    Ok(Candidate::new("check, place_batch", move |column, out| {
        let keys = Keys::with_offsets(column.bytes, column.offsets);
        expect_success(keys.and_then(|keys| partitioner.place_batch(&keys, partitions, out)));
    }))
}

pub(crate) fn partition_count() -> Result<PartitionCount, String> {
    PartitionCount::new(PARTITIONS).ok_or_else(|| "not a partition count".into())
}

pub(crate) fn find_partitioner(partitioner: &str) -> Result<&'static Partitioner, String> {
    Partitioner::named(partitioner).map_err(|error| error.to_string())
}

/// Panics if a batch call failed, so that a benchmark never times an error path.
#[expect(clippy::panic, reason = "timing an error would be worse")]
pub(crate) fn expect_success(result: Result<(), copartition::Error>) {
    if let Err(error) = result {
        panic!("{error}");
    }
}
