//! The batch methods of [`Partitioner`], which place, hash or count a whole column of [`Keys`].
//!
//! A [`Kernel`] is a set of SIMD functions that hash many keys at once. If there is a kernel for
//! the rule's hash, keys are hashed in fixed-size [`Chunk`]s, and the results for empty and null
//! keys are corrected afterwards. Otherwise each key takes the scalar path, which is the same code
//! as [`Partitioner::place`].

use alloc::vec;
use alloc::vec::Vec;

#[cfg(doc)]
use crate::ErrorId;
use crate::keys::KeyLayout;
use crate::simd::{Chunk, Divisor, Kernel, RuleKernel};
use crate::{
    EmptyKey, Error, Keyed, Keys, NullKey, PartitionCount, Partitioner, Placement, Reduction, Rule,
};

/// The value for [`Placement::Unassigned`] in columns of `i32` partitions.
pub const UNASSIGNED: i32 = -1;

/// The smallest batch that uses a kernel. For fewer keys, the setup costs more than it saves.
const MIN_KERNEL_KEYS: usize = 16;

/// The capacity of a [`SmallChunk`], in keys.
const SMALL_CHUNK_KEYS: usize = 64;

/// The capacity of a [`LargeChunk`], in keys.
const LARGE_CHUNK_KEYS: usize = 512;

/// The number of keys that are placed before their partitions are counted. It is small enough for
/// the partitions to stay in the L1 cache.
const BLOCK_KEYS: usize = 2048;

/// The scratch space that a chunk has per key, in bytes, for keys that must be copied.
const SCRATCH_BYTES_PER_KEY: usize = 32;

/// The chunk for batches of up to [`SMALL_CHUNK_KEYS`] keys, which is faster to initialize.
type SmallChunk = Chunk<SMALL_CHUNK_KEYS, { SCRATCH_BYTES_PER_KEY * SMALL_CHUNK_KEYS }>;

/// The chunk for batches that do not fit into a [`SmallChunk`].
type LargeChunk = Chunk<LARGE_CHUNK_KEYS, { SCRATCH_BYTES_PER_KEY * LARGE_CHUNK_KEYS }>;

impl Partitioner {
    /// Writes the partition of each key to `out`, or [`UNASSIGNED`] (-1) for an unassigned record.
    ///
    /// The results equal those of calling [`partition`](Self::partition) for each key. If `out` is
    /// longer than `keys`, its remaining elements are left unchanged.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::OutputLength`] if `out` is shorter than `keys`, and
    /// [`ErrorId::Refused`] for the first key that the client refuses. Nothing is written on error.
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

        // This path is inlined, so that a small batch is as fast as one call per key.
        let out = output_prefix(out, keys.len())?;
        self.check_refused(keys, n)?;
        PartitionOperation { partitioner: self, n, kernel_plan: None }.compute_scalar(keys, 0, out);
        Ok(())
    }

    /// Writes the rule's hash of each key to `out`, or 0 for a null key.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::OutputLength`] if `out` is shorter than `keys`, and
    /// [`ErrorId::NoHash`] in the same cases as [`hash`](Self::hash).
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
    /// Fails with [`ErrorId::OutputLength`] if `counts` has fewer than `n` elements, and
    /// [`ErrorId::Refused`] for the first key that the client refuses. Nothing is counted on error.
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

    /// Like [`place_batch`](Self::place_batch), but uses `kernel`, or scalar code if `kernel` is
    /// `None`.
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

    /// Like [`hash_batch`](Self::hash_batch), but uses `kernel`, or scalar code if `kernel` is
    /// `None`.
    #[doc(hidden)]
    pub fn hash_batch_with(
        &self,
        kernel: Option<Kernel>,
        keys: &Keys<'_>,
        out: &mut [u32],
    ) -> Result<(), Error> {
        let out = output_prefix(out, keys.len())?;
        self.check_hashes_key()?;
        // A rule has a reduction exactly if it has a 32-bit hash.
        let rule = self.rule().filter(|rule| rule.reduction().is_some());
        let rule = rule.ok_or_else(|| Error::no_hash(self.name()))?;
        let functions = kernel.and_then(|kernel| kernel.for_rule(rule));
        Batch::new(HashOperation { rule, functions }, keys).fill(out);
        Ok(())
    }

    /// Like [`count_batch`](Self::count_batch), but uses `kernel`, or scalar code if `kernel` is
    /// `None`.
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
        // `UNASSIGNED` is negative, so it is not a valid index into `counts`.
        let mut unassigned = 0;
        Batch::new(self.partition_operation(kernel, n), keys).for_each_block(|partitions| {
            for &partition in partitions {
                match usize::try_from(partition).ok().and_then(|index| counts.get_mut(index)) {
                    Some(count) => *count += 1,
                    None => unassigned += 1,
                }
            }
        });
        Ok(unassigned)
    }

    /// Returns a `refused` error for the first null or empty key that the client refuses.
    #[inline]
    fn check_refused(&self, keys: &Keys<'_>, n: PartitionCount) -> Result<(), Error> {
        self.check_hashes_key()?;

        let may_refuse_null = self.null_key() == NullKey::Refused && keys.may_be_missing();
        if !may_refuse_null && self.empty_key() != EmptyKey::Refused {
            return Ok(());
        }

        for row in 0..keys.len() {
            let key = keys.get(row);
            // Only null and empty keys can be refused. `partition` is called just for its error.
            if key.is_none_or(|key| key.is_empty()) {
                self.partition(key.as_deref(), n).map_err(|error| error.at_row(row))?;
            }
        }
        Ok(())
    }

    /// Returns the operation that computes partitions, with `kernel` if that supports the rule.
    #[inline]
    fn partition_operation(
        &self,
        kernel: Option<Kernel>,
        n: PartitionCount,
    ) -> PartitionOperation<'_> {
        let kernel_plan = match self.keyed() {
            Keyed::Rule(rule) => kernel.and_then(|kernel| KernelPlan::new(kernel, rule, n)),
            _ => None,
        };
        PartitionOperation { partitioner: self, n, kernel_plan }
    }
}

/// The value that a batch method computes for each key: a partition or a hash.
trait BatchOperation: Copy {
    /// The result for one key.
    type Output: Copy + Default;

    /// Computes the result for one key with scalar code. `None` is a null key.
    fn compute(&self, key: Option<&[u8]>) -> Self::Output;

    /// Returns the kernel functions for the rule's hash, or `None` if scalar code must be used.
    fn kernel_functions(&self) -> Option<RuleKernel>;

    /// Returns whether an empty key's result is derived from its hash, like that of any other key.
    fn is_empty_key_hashed(&self) -> bool;

    /// Converts each hash that a kernel has computed to a result in `out`.
    fn compute_from_hashes(&self, hashes: &[u32], out: &mut [Self::Output]);

    /// Fills `out` with the results for the keys starting at `row`, one key at a time.
    #[inline]
    fn compute_scalar(&self, keys: &Keys<'_>, row: usize, out: &mut [Self::Output]) {
        keys.map_into(row, out, |key| self.compute(key));
    }
}

/// Computes each key's partition, or [`UNASSIGNED`].
#[derive(Clone, Copy)]
struct PartitionOperation<'a> {
    partitioner: &'a Partitioner,
    n: PartitionCount,
    /// `None` if scalar code must be used.
    kernel_plan: Option<KernelPlan>,
}

/// Everything that a kernel needs to compute partitions for one rule and partition count.
#[derive(Clone, Copy)]
struct KernelPlan {
    functions: RuleKernel,
    reduction: Reduction,
    /// The partition count, prepared for computing many remainders quickly.
    divisor: Divisor,
}

impl KernelPlan {
    /// Returns `None` if `kernel` does not support `rule`.
    #[inline]
    fn new(kernel: Kernel, rule: &Rule, n: PartitionCount) -> Option<Self> {
        let functions = kernel.for_rule(rule)?;
        let reduction = rule.reduction()?;
        Some(Self { functions, reduction, divisor: Divisor::new(n) })
    }
}

impl BatchOperation for PartitionOperation<'_> {
    type Output = i32;

    #[inline]
    fn compute(&self, key: Option<&[u8]>) -> i32 {
        match self.partitioner.place_input(key, self.n) {
            Placement::Partition(partition) => partition.cast_signed(),
            // A refused key is not reported here. Each batch method calls `check_refused` first,
            // and fails if the batch has such a key.
            Placement::Unassigned | Placement::Refused => UNASSIGNED,
        }
    }

    #[inline]
    fn kernel_functions(&self) -> Option<RuleKernel> {
        self.kernel_plan.map(|plan| plan.functions)
    }

    #[inline]
    fn is_empty_key_hashed(&self) -> bool {
        self.partitioner.empty_key() == EmptyKey::Hashed
    }

    #[inline]
    fn compute_from_hashes(&self, hashes: &[u32], out: &mut [i32]) {
        // Hashes exist only if `kernel_functions` returned `Some`, so there is always a plan.
        if let Some(KernelPlan { functions, reduction, divisor }) = self.kernel_plan {
            (functions.reduce)(reduction, divisor, hashes, out);
        }
    }
}

/// Computes each key's 32-bit hash, or 0 for a null key.
#[derive(Clone, Copy)]
struct HashOperation<'a> {
    rule: &'a Rule,
    /// `None` if scalar code must be used.
    functions: Option<RuleKernel>,
}

impl BatchOperation for HashOperation<'_> {
    type Output = u32;

    #[inline]
    fn compute(&self, key: Option<&[u8]>) -> u32 {
        key.and_then(|key| self.rule.hash(key)).unwrap_or_default()
    }

    fn kernel_functions(&self) -> Option<RuleKernel> {
        self.functions
    }

    fn is_empty_key_hashed(&self) -> bool {
        true
    }

    fn compute_from_hashes(&self, hashes: &[u32], out: &mut [u32]) {
        out.copy_from_slice(hashes);
    }
}

/// A column of keys together with the operation to apply to each key.
struct Batch<'a, Op: BatchOperation> {
    operation: Op,
    keys: &'a Keys<'a>,
    /// For a dictionary-encoded column, the precomputed result for each value of the dictionary.
    dictionary_results: Option<Vec<Op::Output>>,
}

impl<'a, Op: BatchOperation> Batch<'a, Op> {
    /// Prepares the batch. A dictionary's values are computed once here, unless there are more
    /// values than rows.
    fn new(operation: Op, keys: &'a Keys<'a>) -> Self {
        let dictionary_results = match keys.layout() {
            KeyLayout::Dictionary(_, values) if values.len() <= keys.len() => {
                let mut results = vec![Op::Output::default(); values.len()];
                Batch::new(operation, values).fill(&mut results);
                Some(results)
            }
            _ => None,
        };
        Self { operation, keys, dictionary_results }
    }

    /// Writes the result for each key to `out`, which must have one element per key.
    #[inline]
    fn fill(&self, out: &mut [Op::Output]) {
        if out.len() <= SMALL_CHUNK_KEYS {
            self.fill_rows(&mut SmallChunk::new(), 0, out);
        } else {
            self.fill_rows(&mut LargeChunk::new(), 0, out);
        }
    }

    /// Calls `consume` with the results in row order, at most [`BLOCK_KEYS`] at a time.
    fn for_each_block(&self, mut consume: impl FnMut(&[Op::Output])) {
        let len = self.keys.len();
        if len <= SMALL_CHUNK_KEYS {
            let mut buffer = [Op::Output::default(); SMALL_CHUNK_KEYS];
            let (results, _) = buffer.split_at_mut(len);
            self.fill(results);
            consume(results);
            return;
        }

        let mut chunk = LargeChunk::new();
        let mut buffer = [Op::Output::default(); BLOCK_KEYS];
        for row in (0..len).step_by(BLOCK_KEYS) {
            let block_len = (len - row).min(BLOCK_KEYS);
            let (results, _) = buffer.split_at_mut(block_len);
            self.fill_rows(&mut chunk, row, results);
            consume(results);
        }
    }

    /// Fills `out` with the results for the keys starting at `row`.
    fn fill_rows<const KEYS: usize, const SCRATCH_BYTES: usize>(
        &self,
        chunk: &mut Chunk<KEYS, SCRATCH_BYTES>,
        mut row: usize,
        mut out: &mut [Op::Output],
    ) {
        if let KeyLayout::Dictionary(indices, _) = self.keys.layout()
            && let Some(results) = &self.dictionary_results
        {
            for (slot, index) in out.iter_mut().zip(indices.iter().skip(row)) {
                *slot = results.get(*index as usize).copied().unwrap_or_default();
            }
            self.overwrite_null_keys(row, out);
            return;
        }

        let Some(functions) = self.operation.kernel_functions() else {
            self.operation.compute_scalar(self.keys, row, out);
            return;
        };

        // Each iteration hashes as many of the remaining keys as fit into the chunk.
        while !out.is_empty() {
            let hashed = chunk.hash(self.keys, row, out.len(), functions);
            let (chunk_out, rest) = out.split_at_mut(hashed.key_count);
            if let Some(hashes) = hashed.hashes {
                self.operation.compute_from_hashes(hashes, chunk_out);
                if !self.operation.is_empty_key_hashed() {
                    self.overwrite_empty_keys(hashed.lengths, chunk_out);
                }
                self.overwrite_null_keys(row, chunk_out);
            } else {
                // The kernel cannot read these keys, for example because one is too long to copy.
                self.operation.compute_scalar(self.keys, row, chunk_out);
            }
            row += hashed.key_count;
            out = rest;
        }
    }

    /// Overwrites the kernel's result for each key of length 0 with the result for an empty key.
    fn overwrite_empty_keys(&self, lengths: &[u32], out: &mut [Op::Output]) {
        // Unlike `any`, this fold does not short-circuit, so the compiler can vectorize it.
        let has_empty_key = lengths.iter().fold(false, |found, &length| found | (length == 0));
        if has_empty_key {
            let empty_result = self.operation.compute(Some(b""));
            for (slot, &length) in out.iter_mut().zip(lengths) {
                *slot = if length == 0 { empty_result } else { *slot };
            }
        }
    }

    /// Overwrites the result for each null key, whose hash is undefined. The first element of `out`
    /// belongs to row `first_row`.
    fn overwrite_null_keys(&self, first_row: usize, out: &mut [Op::Output]) {
        if !self.keys.may_be_missing() {
            return;
        }

        // Handle 64 rows at a time, with one bit of a mask for each row.
        let null_result = self.operation.compute(None);
        for (slots, row) in out.chunks_mut(64).zip((first_row..).step_by(64)) {
            let mut null_mask = !self.keys.non_null_mask(row);
            if null_mask == u64::MAX {
                slots.fill(null_result);
                continue;
            }
            while null_mask != 0 {
                if let Some(slot) = slots.get_mut(null_mask.trailing_zeros() as usize) {
                    *slot = null_result;
                }
                // Clear the lowest set bit.
                null_mask &= null_mask - 1;
            }
        }
    }
}

/// Returns the fastest kernel, or `None` if scalar code is as fast for this CPU or batch size.
#[inline]
fn choose_kernel(keys: &Keys<'_>) -> Option<Kernel> {
    if keys.len() < MIN_KERNEL_KEYS { None } else { Kernel::best() }
}

/// Returns the first `len` elements of `out`, or an `output_length` error if `out` is shorter.
#[inline]
fn output_prefix<T>(out: &mut [T], len: usize) -> Result<&mut [T], Error> {
    let actual_len = out.len();
    out.get_mut(..len).ok_or_else(|| Error::output_length(len, actual_len))
}
