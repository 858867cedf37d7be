//! Compares the batch results of every SIMD kernel with those of one call per key, and generates
//! random keys for those comparisons.

use std::fmt::Debug;

use copartition::{Kernel, Keys, PartitionCount, Partitioner, UNASSIGNED};

use super::KERNEL_PARTITIONERS;
use super::column::KeyRows;
use super::guarded::{Edge, Guarded};

/// Checks batches against single calls with every available kernel, and counts the checks.
pub(crate) struct BatchChecker {
    /// The kernels to check. `None` stands for the batch code that uses no kernel.
    kernels: Vec<Option<Kernel>>,
    /// The number of calls to [`Self::check`] so far.
    check_count: usize,
}

impl BatchChecker {
    pub(crate) fn new() -> Self {
        Self { kernels: Kernel::available().map(Some).chain([None]).collect(), check_count: 0 }
    }

    /// Checks the column once for each hash function that the kernels implement.
    pub(crate) fn check_all_hashes(&mut self, keys: &Keys<'_>, rows: &KeyRows) {
        for partitioner in KERNEL_PARTITIONERS {
            self.check(partitioner, 12, keys, rows);
        }
    }

    /// Checks the partitions, the hashes and the per-partition counts of the column `keys`, which
    /// must contain `rows`. The counts are skipped for a large `n`, to save memory.
    pub(crate) fn check(&mut self, partitioner: &str, n: u32, keys: &Keys<'_>, rows: &KeyRows) {
        let partitioner = Partitioner::named(partitioner).unwrap();
        let expected = Expected::new(partitioner, n, rows);
        for kernel in &self.kernels {
            let describe_case = || {
                let kernel = kernel.map_or("single calls", |kernel| kernel.name());
                format!("{kernel}, {}, {} keys", partitioner.name(), rows.len())
            };
            expected.assert_partitions(*kernel, keys, &describe_case);
            expected.assert_hashes(*kernel, keys, &describe_case);
            if n <= 4096 {
                expected.assert_counts(*kernel, keys, &describe_case);
            }
        }
        self.check_count += 1;
    }

    /// Asserts how many checks were made, so that a test cannot pass by skipping its cases.
    pub(crate) fn assert_check_count(&self, expected: usize) {
        assert!(expected > 0 && !self.kernels.is_empty());
        assert_eq!(self.check_count, expected);
    }
}

/// The results of one call per key, which every batch must match.
struct Expected<'a> {
    partitioner: &'a Partitioner,
    n: PartitionCount,
    /// The partitions, or the error if the partitioner refuses a key.
    partitions: Result<Vec<i32>, copartition::Error>,
    /// The hashes, or `None` if the partitioner has no 32-bit hash.
    hashes: Option<Vec<u32>>,
}

impl<'a> Expected<'a> {
    fn new(partitioner: &'a Partitioner, n: u32, rows: &KeyRows) -> Self {
        let n = PartitionCount::new(n).unwrap();
        let placed = rows.iter().map(|key| {
            let placed = partitioner.partition(key.as_deref(), n)?;
            Ok(placed.map_or(UNASSIGNED, u32::cast_signed))
        });
        let hashed = rows.iter().map(|key| match key {
            Some(key) => partitioner.hash(key).ok(),
            None => Some(0),
        });
        let hashes = if partitioner.hash(b"").is_ok() { hashed.collect() } else { None };
        Self { partitioner, n, partitions: placed.collect(), hashes }
    }

    /// Asserts that `place_batch` writes the expected partitions, or fails without writing
    /// anything.
    fn assert_partitions(
        &self,
        kernel: Option<Kernel>,
        keys: &Keys<'_>,
        describe_case: &dyn Fn() -> String,
    ) {
        let mut out = Guarded::new(&vec![7; keys.len()], Edge::End);
        let placed = self.partitioner.place_batch_with(kernel, keys, self.n, &mut out);
        match &self.partitions {
            Ok(expected) => {
                assert!(placed.is_ok(), "{}", describe_case());
                assert_rows_equal(&out, expected, keys, describe_case);
            }
            Err(refused) => {
                assert_eq!(
                    placed.map_err(|error| error.id()),
                    Err(refused.id()),
                    "{}",
                    describe_case()
                );
                assert!(out.iter().all(|&partition| partition == 7), "{}", describe_case());
            }
        }
    }

    /// Asserts that `hash_batch` writes the expected hashes, or fails if there is no hash.
    fn assert_hashes(
        &self,
        kernel: Option<Kernel>,
        keys: &Keys<'_>,
        describe_case: &dyn Fn() -> String,
    ) {
        let mut out = Guarded::new(&vec![7; keys.len()], Edge::Start);
        let hashed = self.partitioner.hash_batch_with(kernel, keys, &mut out);
        match &self.hashes {
            Some(expected) => {
                assert!(hashed.is_ok(), "{}", describe_case());
                assert_rows_equal(&out, expected, keys, describe_case);
            }
            None => assert!(hashed.is_err(), "{}", describe_case()),
        }
    }

    /// Asserts that `count_batch` adds the expected counts, or fails without adding anything.
    fn assert_counts(
        &self,
        kernel: Option<Kernel>,
        keys: &Keys<'_>,
        describe_case: &dyn Fn() -> String,
    ) {
        // The counts start at 5, to check that the batch adds to them.
        let mut counts = Guarded::new(&vec![5; self.n.get() as usize], Edge::End);
        let counted = self.partitioner.count_batch_with(kernel, keys, self.n, &mut counts);
        let mut expected = vec![5_u64; self.n.get() as usize];
        let Ok(partitions) = &self.partitions else {
            assert!(counted.is_err(), "{}", describe_case());
            assert_eq!(&*counts, &expected, "{}", describe_case());
            return;
        };

        let mut unassigned = 0;
        for &partition in partitions {
            match usize::try_from(partition) {
                Ok(partition) => expected[partition] += 1,
                Err(_) => unassigned += 1,
            }
        }
        assert_eq!(counted.ok(), Some(unassigned), "{}", describe_case());
        assert_eq!(&*counts, &expected, "{}", describe_case());
    }
}

/// Asserts that two results are equal. Only the first differing row is reported, to keep the
/// message short.
fn assert_rows_equal<T: Copy + PartialEq + Debug>(
    actual: &[T],
    expected: &[T],
    keys: &Keys<'_>,
    describe_case: &dyn Fn() -> String,
) {
    assert_eq!(actual.len(), expected.len(), "{}", describe_case());
    if let Some(row) = (0..actual.len()).find(|&row| actual[row] != expected[row]) {
        let (actual, expected, key) = (actual[row], expected[row], keys.get(row));
        assert_eq!(actual, expected, "{}, row {row}: {key:?}", describe_case());
    }
}

/// Returns all items, or only every `miri_step`-th under Miri, which runs about a hundred times
/// slower.
pub(crate) fn thin_for_miri<I: Iterator>(
    items: I,
    miri_step: usize,
) -> impl Iterator<Item = I::Item> {
    items.step_by(if cfg!(miri) { miri_step } else { 1 })
}

/// A deterministic pseudo-random number generator. The field is its seed and state.
pub(crate) struct TestRng(pub(crate) u64);

impl TestRng {
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        self.0 >> 33
    }

    /// Returns a number in `0..end`.
    pub(crate) fn below(&mut self, end: usize) -> usize {
        self.next() as usize % end
    }

    pub(crate) fn shuffle<T>(&mut self, values: &mut [T]) {
        for last in (1..values.len()).rev() {
            values.swap(last, self.below(last + 1));
        }
    }

    pub(crate) fn bytes(&mut self, len: usize) -> Vec<u8> {
        (0..len).map(|_| self.next() as u8).collect()
    }

    /// Returns `len` random keys whose lengths come from `length`. About `null_percent` percent of
    /// them are null.
    pub(crate) fn rows(
        &mut self,
        len: usize,
        length: impl Fn(&mut Self) -> usize,
        null_percent: usize,
    ) -> KeyRows {
        let row = |_| {
            let length = length(self);
            let key = self.bytes(length);
            if self.below(100) < null_percent { None } else { Some(key) }
        };
        (0..len).map(row).collect()
    }
}
