//! The kernels of this machine, for each partitioner.

use copartition::{Kernel, Keys, PartitionCount, Partitioner};

use crate::columns::ColumnSlice;
use crate::rounds::Candidate;

pub(crate) const PARTITIONS: u32 = 12;

/// All kernels, with their names in the bars.
const KERNEL_NAMES: [&str; 4] = ["avx512", "avx2", "portable-avx2", "portable"];

/// Prints which kernels this machine does not have, so that their bars count as not measured and
/// not as missed.
#[expect(clippy::print_stdout, reason = "the rows are what this program is for")]
pub(crate) fn print_unavailable_kernels() {
    for name in KERNEL_NAMES {
        if !Kernel::available().any(|kernel| kernel.name() == name) {
            println!("absent\t{name}\tthis processor cannot run it");
        }
    }
}

/// The kernels of this machine, and `None` for single calls.
fn implementations() -> impl Iterator<Item = (&'static str, Option<Kernel>)> {
    let kernels = Kernel::available().map(|kernel| (kernel.name(), Some(kernel)));
    kernels.chain([("single calls", None)])
}

/// Places a column that was checked before, in each way.
pub(crate) fn partition_candidates(partitioner: &str) -> Result<Vec<Candidate>, String> {
    let (partitioner, n) = (find_partitioner(partitioner)?, partition_count()?);
    let candidate = |(name, kernel)| {
        let place = move |column: ColumnSlice<'_>, out: &mut [i32]| {
            expect_success(partitioner.place_batch_with(kernel, &column.keys, n, out));
        };
        Candidate::new(name, place)
    };
    Ok(implementations().map(candidate).collect())
}

/// Counts the keys of such a column on each partition, and writes the counts to the start of `out`.
pub(crate) fn count_candidates(partitioner: &str) -> Result<Vec<Candidate>, String> {
    let (partitioner, n) = (find_partitioner(partitioner)?, partition_count()?);
    let candidate = |(name, kernel)| {
        let count = move |column: ColumnSlice<'_>, out: &mut [i32]| {
            let mut counts = [0; PARTITIONS as usize];
            let counted = partitioner.count_batch_with(kernel, &column.keys, n, &mut counts);
            expect_success(counted.map(|_| copy_counts(&counts, out)));
        };
        Candidate::new(name, count)
    };
    Ok(implementations().map(candidate).collect())
}

/// Writes counts to the output for partitions, so that candidates can be compared.
pub(crate) fn copy_counts(counts: &[u64], out: &mut [i32]) {
    for (out, count) in out.iter_mut().zip(counts) {
        *out = *count as i32;
    }
}

/// Checks a column and places it, as for a column from another library.
pub(crate) fn validating_candidate(partitioner: &str) -> Result<Candidate, String> {
    let (partitioner, n) = (find_partitioner(partitioner)?, partition_count()?);
    Ok(Candidate::new("check, place_batch", move |column, out| {
        let keys = Keys::with_offsets(column.bytes, column.offsets);
        expect_success(keys.and_then(|keys| partitioner.place_batch(&keys, n, out)));
    }))
}

pub(crate) fn partition_count() -> Result<PartitionCount, String> {
    PartitionCount::new(PARTITIONS).ok_or_else(|| "not a partition count".into())
}

pub(crate) fn find_partitioner(partitioner: &str) -> Result<&'static Partitioner, String> {
    Partitioner::named(partitioner).map_err(|why| why.to_string())
}

/// A column that cannot be placed ends the program.
#[expect(clippy::panic, reason = "timing an error would be worse")]
pub(crate) fn expect_success(result: Result<(), copartition::Error>) {
    if let Err(why) = result {
        panic!("{why}");
    }
}
