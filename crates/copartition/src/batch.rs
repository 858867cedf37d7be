//! Batches: a column of keys at once.

use alloc::vec;
use alloc::vec::Vec;

use crate::keys::KeyLayout;
use crate::simd::{Chunk, Divisor, Kernel, RuleKernel};
use crate::{
    EmptyKey, Error, Keyed, Keys, NullKey, PartitionCount, Partitioner, Placement, Reduction, Rule,
};

/// The value for [`Placement::Unassigned`] in columns of `i32` partitions.
pub const UNASSIGNED: i32 = -1;

/// With fewer keys, starting a kernel takes longer than placing the keys.
const MIN_KERNEL_KEYS: usize = 16;

/// Up to this many keys use the small chunk, which is faster to create.
const SMALL_CHUNK_KEYS: usize = 64;

/// How many keys a large chunk has.
const LARGE_CHUNK_KEYS: usize = 512;

/// How many keys are placed before they are counted: their partitions stay in the first-level
/// cache.
const BLOCK_KEYS: usize = 2048;

impl Partitioner {
    /// Writes the partition of each key; [`UNASSIGNED`], which is -1, where the record is unassigned.
    ///
    /// The same as [`partition`](Self::partition) for each key. Further elements of `out` stay as
    /// they are.
    ///
    /// # Errors
    ///
    /// `output_length` when `out` is shorter than the keys, and `refused` for the first key that
    /// the client refuses; nothing is written then.
    ///
    /// ```
    /// use copartition::{Keys, PartitionCount, Partitioner};
    ///
    /// let keys = [Some(&b"user-1"[..]), None, Some(b"user-3")];
    /// let mut partitions = [0; 3];
    /// let n = PartitionCount::try_from(6)?;
    /// Partitioner::named("java")?.place_batch(&Keys::slices(&keys), n, &mut partitions)?;
    /// assert_eq!(partitions, [2, -1, 5]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[inline]
    pub fn place_batch(
        &self,
        keys: &Keys<'_>,
        n: PartitionCount,
        out: &mut [i32],
    ) -> Result<(), Error> {
        if keys.len() >= MIN_KERNEL_KEYS {
            return self.place_batch_with(Kernel::best(), keys, n, out);
        }
        // Inlined, so that few keys are as fast as single calls.
        let out = output_prefix(out, keys.len())?;
        self.check_refused(keys, n)?;
        PartitionOperation { partitioner: self, n, by_kernel: None }.compute_scalar(keys, 0, out);
        Ok(())
    }

    /// Writes the rule's hash of each key; 0 for a null key.
    ///
    /// # Errors
    ///
    /// `output_length`, and `no_hash` as [`hash`](Self::hash).
    ///
    /// ```
    /// use copartition::{Keys, Partitioner};
    ///
    /// let mut hashes = [0; 2];
    /// let keys = Keys::fixed(b"abab", 2, 2)?;
    /// Partitioner::named("java")?.hash_batch(&keys, &mut hashes)?;
    /// assert_eq!(hashes, [316155434; 2]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn hash_batch(&self, keys: &Keys<'_>, out: &mut [u32]) -> Result<(), Error> {
        self.hash_batch_with(choose_kernel(keys), keys, out)
    }

    /// Adds the number of keys on each partition to `counts`, and returns how many are unassigned.
    ///
    /// # Errors
    ///
    /// `output_length` when `counts` is shorter than the partitions, and `refused`; nothing is
    /// counted then.
    ///
    /// ```
    /// use copartition::{Keys, PartitionCount, Partitioner};
    ///
    /// let keys = Keys::with_offsets(b"user-1user-2user-3", &[0, 6, 12, 18])?;
    /// let mut counts = [0; 6];
    /// let n = PartitionCount::try_from(6)?;
    /// assert_eq!(Partitioner::named("java")?.count_batch(&keys, n, &mut counts)?, 0);
    /// assert_eq!(counts, [0, 0, 2, 0, 0, 1]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn count_batch(
        &self,
        keys: &Keys<'_>,
        n: PartitionCount,
        counts: &mut [u64],
    ) -> Result<u64, Error> {
        self.count_batch_with(choose_kernel(keys), keys, n, counts)
    }

    /// Like [`place_batch`](Self::place_batch), with this kernel, or with single calls.
    #[doc(hidden)]
    pub fn place_batch_with(
        &self,
        kernel: Option<Kernel>,
        keys: &Keys<'_>,
        n: PartitionCount,
        out: &mut [i32],
    ) -> Result<(), Error> {
        let out = output_prefix(out, keys.len())?;
        self.check_refused(keys, n)?;
        Batch::new(self.partition_operation(kernel, n), keys).fill(out);
        Ok(())
    }

    /// Like [`hash_batch`](Self::hash_batch), with this kernel, or with single calls.
    #[doc(hidden)]
    pub fn hash_batch_with(
        &self,
        kernel: Option<Kernel>,
        keys: &Keys<'_>,
        out: &mut [u32],
    ) -> Result<(), Error> {
        let out = output_prefix(out, keys.len())?;
        let rule = self.rule().filter(|rule| rule.reduction().is_some());
        let rule = rule.ok_or_else(|| Error::no_hash(self.name()))?;
        let hashes = kernel.and_then(|kernel| kernel.for_rule(rule));
        Batch::new(HashOperation { rule, hashes }, keys).fill(out);
        Ok(())
    }

    /// Like [`count_batch`](Self::count_batch), with this kernel, or with single calls.
    #[doc(hidden)]
    pub fn count_batch_with(
        &self,
        kernel: Option<Kernel>,
        keys: &Keys<'_>,
        n: PartitionCount,
        counts: &mut [u64],
    ) -> Result<u64, Error> {
        let counts = output_prefix(counts, n.get() as usize)?;
        self.check_refused(keys, n)?;
        let mut unassigned = 0;
        Batch::new(self.partition_operation(kernel, n), keys).for_each_block(|placed| {
            for &partition in placed {
                match usize::try_from(partition).ok().and_then(|at| counts.get_mut(at)) {
                    Some(count) => *count += 1,
                    None => unassigned += 1,
                }
            }
        });
        Ok(unassigned)
    }

    /// Fails when there is a key that the client refuses.
    #[inline]
    fn check_refused(&self, keys: &Keys<'_>, n: PartitionCount) -> Result<(), Error> {
        let missing = self.null_key() == NullKey::Refused && keys.may_be_missing();
        if !missing && self.empty_key() != EmptyKey::Refused {
            return Ok(());
        }
        for row in 0..keys.len() {
            let key = keys.get(row);
            if key.is_none_or(|key| key.is_empty()) {
                self.partition(key.as_deref(), n).map_err(|error| error.at_row(row))?;
            }
        }
        Ok(())
    }

    #[inline]
    fn partition_operation(
        &self,
        kernel: Option<Kernel>,
        n: PartitionCount,
    ) -> PartitionOperation<'_> {
        let by_kernel = match self.keyed() {
            Keyed::Rule(rule) => kernel.and_then(|kernel| {
                Some((kernel.for_rule(rule)?, rule.reduction()?, Divisor::new(n)))
            }),
            _ => None,
        };
        PartitionOperation { partitioner: self, n, by_kernel }
    }
}

/// What is computed for each key of a column: its partition or its hash.
trait BatchOperation: Copy {
    type Output: Copy + Default;

    /// Computes it for one key.
    fn compute(&self, key: Option<&[u8]>) -> Self::Output;

    /// Returns how a kernel hashes the keys, if it has this hash.
    fn kernel_functions(&self) -> Option<RuleKernel>;

    /// Returns whether it is computed from the hash for an empty key too.
    fn is_empty_key_hashed(&self) -> bool;

    /// Computes it from hashes.
    fn compute_from_hashes(&self, hashes: &[u32], made: &mut [Self::Output]);

    /// Computes it for the keys from `row` on, one by one, until `out` is full.
    #[inline]
    fn compute_scalar(&self, keys: &Keys<'_>, row: usize, made: &mut [Self::Output]) {
        keys.map_into(row, made, |key| self.compute(key));
    }
}

/// Partitions.
#[derive(Clone, Copy)]
struct PartitionOperation<'a> {
    partitioner: &'a Partitioner,
    n: PartitionCount,
    by_kernel: Option<(RuleKernel, Reduction, Divisor)>,
}

impl BatchOperation for PartitionOperation<'_> {
    type Output = i32;

    #[inline]
    fn compute(&self, key: Option<&[u8]>) -> i32 {
        match self.partitioner.place(key, self.n) {
            Placement::Partition(partition) => partition.cast_signed(),
            Placement::Unassigned | Placement::Refused => UNASSIGNED,
        }
    }

    #[inline]
    fn kernel_functions(&self) -> Option<RuleKernel> {
        self.by_kernel.map(|(hashes, ..)| hashes)
    }

    #[inline]
    fn is_empty_key_hashed(&self) -> bool {
        self.partitioner.empty_key() == EmptyKey::Hashed
    }

    #[inline]
    fn compute_from_hashes(&self, hashes: &[u32], made: &mut [i32]) {
        if let Some((by, reduction, divisor)) = self.by_kernel {
            (by.reduce)(reduction, divisor, hashes, made);
        }
    }
}

/// The rule's hashes.
#[derive(Clone, Copy)]
struct HashOperation<'a> {
    rule: &'a Rule,
    hashes: Option<RuleKernel>,
}

impl BatchOperation for HashOperation<'_> {
    type Output = u32;

    #[inline]
    fn compute(&self, key: Option<&[u8]>) -> u32 {
        key.and_then(|key| self.rule.hash(key)).unwrap_or_default()
    }

    fn kernel_functions(&self) -> Option<RuleKernel> {
        self.hashes
    }

    fn is_empty_key_hashed(&self) -> bool {
        true
    }

    fn compute_from_hashes(&self, hashes: &[u32], made: &mut [u32]) {
        made.copy_from_slice(hashes);
    }
}

/// A column of keys, and what to compute for them.
struct Batch<'a, M: BatchOperation> {
    making: M,
    keys: &'a Keys<'a>,
    /// The results for the keys of a dictionary.
    made: Option<Vec<M::Output>>,
}

impl<'a, M: BatchOperation> Batch<'a, M> {
    fn new(making: M, keys: &'a Keys<'a>) -> Self {
        let made = match keys.layout() {
            KeyLayout::Dictionary(_, values) if values.len() <= keys.len() => {
                let mut made = vec![M::Output::default(); values.len()];
                Batch::new(making, values).fill(&mut made);
                Some(made)
            }
            _ => None,
        };
        Self { making, keys, made }
    }

    /// Writes the result for all keys.
    #[inline]
    fn fill(&self, out: &mut [M::Output]) {
        if out.len() <= SMALL_CHUNK_KEYS {
            self.fill_rows(
                &mut Chunk::<SMALL_CHUNK_KEYS, { 32 * SMALL_CHUNK_KEYS }>::new(),
                0,
                out,
            );
        } else {
            self.fill_rows(
                &mut Chunk::<LARGE_CHUNK_KEYS, { 32 * LARGE_CHUNK_KEYS }>::new(),
                0,
                out,
            );
        }
    }

    /// Calls `sink` with the results, some keys at a time.
    fn for_each_block(&self, mut sink: impl FnMut(&[M::Output])) {
        let len = self.keys.len();
        if len <= SMALL_CHUNK_KEYS {
            let mut made = [M::Output::default(); SMALL_CHUNK_KEYS];
            let made = made.get_mut(..len).unwrap_or_default();
            self.fill(made);
            return sink(made);
        }
        let mut chunk = Chunk::<LARGE_CHUNK_KEYS, { 32 * LARGE_CHUNK_KEYS }>::new();
        let mut made = [M::Output::default(); BLOCK_KEYS];
        for row in (0..len).step_by(BLOCK_KEYS) {
            let made = made.get_mut(..(len - row).min(BLOCK_KEYS)).unwrap_or_default();
            self.fill_rows(&mut chunk, row, made);
            sink(made);
        }
    }

    /// Writes the results for the keys from `row` on, until `out` is full.
    fn fill_rows<const KEYS: usize, const ROOM: usize>(
        &self,
        chunk: &mut Chunk<KEYS, ROOM>,
        mut row: usize,
        mut out: &mut [M::Output],
    ) {
        if let (KeyLayout::Dictionary(indices, _), Some(made)) = (self.keys.layout(), &self.made) {
            for (out, index) in out.iter_mut().zip(indices.iter().skip(row)) {
                *out = made.get(*index as usize).copied().unwrap_or_default();
            }
            return self.overwrite_null_keys(row, out);
        }
        let Some(hashes) = self.making.kernel_functions() else {
            return self.making.compute_scalar(self.keys, row, out);
        };
        while !out.is_empty() {
            let hashed = chunk.hash(self.keys, row, out.len(), hashes);
            let (front, rest) = out.split_at_mut(hashed.key_count);
            if let Some(hashes) = hashed.hashes {
                self.making.compute_from_hashes(hashes, front);
                if !self.making.is_empty_key_hashed() {
                    self.overwrite_empty_keys(hashed.lengths, front);
                }
                self.overwrite_null_keys(row, front);
            } else {
                self.making.compute_scalar(self.keys, row, front);
            }
            row += hashed.key_count;
            out = rest;
        }
    }

    /// Replaces the results of empty keys.
    fn overwrite_empty_keys(&self, lengths: &[u32], out: &mut [M::Output]) {
        // Reads all lengths, even after a 0, so that the compiler can vectorize the loop.
        if lengths.iter().fold(false, |any, &length| any | (length == 0)) {
            let empty = self.making.compute(Some(b""));
            for (out, &length) in out.iter_mut().zip(lengths) {
                *out = if length == 0 { empty } else { *out };
            }
        }
    }

    /// Replaces the results of null keys.
    fn overwrite_null_keys(&self, row: usize, out: &mut [M::Output]) {
        if !self.keys.may_be_missing() {
            return;
        }
        let missing = self.making.compute(None);
        for (out, row) in out.chunks_mut(64).zip((row..).step_by(64)) {
            let mut left = !self.keys.non_null_mask(row);
            if left == u64::MAX {
                out.fill(missing);
                continue;
            }
            while left != 0 {
                if let Some(out) = out.get_mut(left.trailing_zeros() as usize) {
                    *out = missing;
                }
                left &= left - 1;
            }
        }
    }
}

/// Returns the fastest kernel, if it is faster than single calls for this number of keys.
#[inline]
fn choose_kernel(keys: &Keys<'_>) -> Option<Kernel> {
    if keys.len() < MIN_KERNEL_KEYS { None } else { Kernel::best() }
}

/// Returns the first `wanted` of the output.
#[inline]
fn output_prefix<T>(out: &mut [T], wanted: usize) -> Result<&mut [T], Error> {
    let got = out.len();
    out.get_mut(..wanted).ok_or_else(|| Error::output_length(wanted, got))
}
