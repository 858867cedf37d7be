//! Runs a word-by-word hash (murmur2 or FNV-1a) on many keys at once, one key per SIMD lane.
//!
//! Such a hash consumes a key in *words* of four bytes, and then its *tail*: the 0 to 3 bytes after
//! the last whole word. [`LaneHash`] supplies those steps, and this module feeds the keys to them:
//!
//! 1. [`hash_keys`] takes the keys in *groups*, with as many keys as `VECTORS` vectors have lanes.
//! 2. [`hash_blocks`] loads a *block* of 16 bytes from each key of the group, and transposes the
//!    blocks so that one vector has every key's first word, the next has every key's second word,
//!    and so on. It mixes these into the hashes, except in lanes whose key has ended.
//! 3. Keys differ in length, and most lanes would be idle while the longest key is finished. So
//!    [`hash_blocks`] stops when few keys are unfinished. Those are collected in [`PendingKeys`],
//!    and are resumed together once they fill a group.
//!
//! A block is loaded even if the key ends inside or before it. The extra bytes are ignored, but
//! they must be inside the buffer, which is what most of the safety comments are about.

#![expect(clippy::indexing_slicing, reason = "lane and vector indexes have constant bounds")]

use core::arch::asm;
use core::arch::x86_64::{_MM_HINT_T0, _mm_loadu_si128, _mm_prefetch};

use super::super::KeySpans;
use super::vector::Vector;

/// How many bytes ahead keys are prefetched. The CPU's own prefetcher does not recognize the
/// pattern in which a group's keys are read.
const PREFETCH_DISTANCE: usize = 8192;

/// The largest number of keys in a group.
const MAX_GROUP_SIZE: usize = KeySpans::LEN_MULTIPLE;

/// The capacity of [`PendingKeys`]. It holds less than one group before at most one more is added.
const MAX_PENDING_KEYS: usize = 2 * MAX_GROUP_SIZE;

/// The steps of a hash that consumes a key's whole words in order, and then its tail.
///
/// # Safety
///
/// Callers of the `unsafe` methods must make sure that the CPU has the features that `V` needs.
/// Implementations must require nothing else.
pub(super) unsafe trait LaneHash {
    /// Returns the initial hash for keys of `length` bytes.
    unsafe fn seed<V: Vector>(length: V) -> V;
    /// Mixes four more bytes into each hash.
    unsafe fn mix_word<V: Vector>(hash: V, word: V) -> V;
    /// Mixes in the lowest `tail_len` (0 to 3) bytes of `tail`, and returns the final hashes.
    unsafe fn finish<V: Vector>(hash: V, tail: V, tail_len: V) -> V;
    /// Continues one key's partial `hash` with its `remaining` bytes, and returns the final hash.
    fn resume_scalar(remaining: &[u8], hash: u32) -> u32;
    /// Returns the hash of one whole key.
    fn hash_scalar(key: &[u8]) -> u32;
}

/// Writes the hash of each key, working on `VECTORS` vectors of keys at a time.
///
/// # Safety
///
/// The CPU must have the features that `V` needs.
#[inline(always)]
pub(super) unsafe fn hash_keys<H: LaneHash, V: Vector, const VECTORS: usize>(
    keys: KeySpans<'_>,
    out: &mut [u32],
) {
    const { assert!(KeySpans::LEN_MULTIPLE.is_multiple_of(VECTORS * V::LANES)) };
    let group_size = VECTORS * V::LANES;
    assert!(keys.starts.len() == out.len() && keys.lengths.len() == out.len());
    assert!(out.len().is_multiple_of(group_size));

    let readable_len = keys.readable_len();
    if readable_len == 0 {
        // Some key is too close to the buffer's end to load even one block.
        for (row, out) in out.iter_mut().enumerate() {
            *out = H::hash_scalar(keys.key(row));
        }
        return;
    }

    let mut prefetcher = Prefetcher::new(&keys);
    let mut pending = PendingKeys::new();
    for first_row in (0..out.len()).step_by(group_size) {
        // SAFETY: the caller guarantees the CPU features. The assertions show that `keys` and `out`
        // have a whole group from `first_row` on. `hash_blocks` reads at most `readable_len` bytes
        // from each key's start, which is inside the buffer and is at least 16. `pending` only
        // holds keys from `keys`.
        unsafe {
            prefetcher.set_target(&keys, first_row + group_size - 1);

            // Load the lengths, and start the hashes.
            let starts = keys.starts.as_ptr().add(first_row);
            let mut lengths = [V::splat(0); VECTORS];
            let mut seeds = lengths;
            let mut is_nonempty = [V::full_mask(); VECTORS];
            for vector in 0..VECTORS {
                lengths[vector] = V::load(keys.lengths.as_ptr().add(first_row + vector * V::LANES));
                seeds[vector] = H::seed(lengths[vector]);
                is_nonempty[vector] = V::splat(0).less_than(lengths[vector]);
            }
            if !V::is_any_set(is_nonempty) {
                out[first_row..first_row + group_size].fill(H::hash_scalar(b""));
                continue;
            }

            // Hash until at most a quarter of the keys are unfinished.
            let max_unfinished = group_size as u32 / 4;
            let key_start = |starts: *const u32, lane, _offset| *starts.add(lane) as usize;
            let partial = hash_blocks::<H, V, VECTORS>(
                &keys,
                &mut prefetcher,
                starts,
                key_start,
                (lengths, seeds),
                readable_len,
                max_unfinished,
            );

            // Finish all lanes. The results of unfinished keys are overwritten later.
            for vector in 0..VECTORS {
                let tail_lens = lengths[vector].and(V::splat(3));
                let hashes = H::finish(partial.hashes[vector], partial.tails[vector], tail_lens);
                hashes.store(out.as_mut_ptr().add(first_row + vector * V::LANES));
            }

            // Set the unfinished keys aside, and resume them once they fill a group.
            if V::is_any_set(partial.is_unfinished) {
                for vector in 0..VECTORS {
                    let mut hashes = [0; 16];
                    partial.hashes[vector].store(hashes.as_mut_ptr());
                    let mut unfinished_lanes = V::to_bitmask(partial.is_unfinished[vector]);
                    while unfinished_lanes != 0 {
                        let lane = unfinished_lanes.trailing_zeros() as usize;
                        unfinished_lanes &= unfinished_lanes - 1;
                        let row = first_row + vector * V::LANES + lane;
                        pending.push::<H>(&keys, row, partial.hashed_len, hashes[lane], out);
                    }
                }
                while pending.len >= group_size {
                    pending.resume_group::<H, V, VECTORS>(&keys, out);
                }
            }
        }
    }

    while pending.len > 0 {
        // SAFETY: the caller guarantees the CPU features, `pending` only holds keys from `keys`,
        // and `readable_len` is at least 16.
        unsafe { pending.resume_group::<H, V, VECTORS>(&keys, out) };
    }
}

/// The state of a group of keys when [`hash_blocks`] stops.
struct PartialHashes<V: Vector, const VECTORS: usize> {
    /// The hashes after the whole words that were read.
    hashes: [V; VECTORS],
    /// For each key that has ended, the word that starts with its tail.
    tails: [V; VECTORS],
    /// The number of bytes that were read from each key.
    hashed_len: usize,
    /// Which keys are longer than `hashed_len`.
    is_unfinished: [V::Mask; VECTORS],
}

/// Mixes one 16-byte block of each key into `hashes` per iteration. Stops when at most
/// `max_unfinished` keys have bytes left, or when `max_len` bytes of each key have been read.
///
/// The block at `offset` of the key in `lane` is read from position
/// `key_start(starts, lane, offset) + offset` of `keys.bytes`, with wrapping addition.
///
/// # Safety
///
/// The CPU must have the features that `V` needs. For every lane, 16 bytes must be readable at that
/// position for offset 0 and for every other multiple of 16 below `max_len`.
#[inline(always)]
unsafe fn hash_blocks<H: LaneHash, V: Vector, const VECTORS: usize>(
    keys: &KeySpans<'_>,
    prefetcher: &mut Prefetcher,
    mut starts: *const u32,
    key_start: impl Fn(*const u32, usize, usize) -> usize,
    (lengths, mut hashes): ([V; VECTORS], [V; VECTORS]),
    max_len: usize,
    max_unfinished: u32,
) -> PartialHashes<V, VECTORS> {
    // SAFETY: the vector operations need CPU features, and each block load needs 16 readable bytes.
    // The caller guarantees both, and the loop ends before `offset` reaches `max_len`. The `asm!`
    // block is only a comment, so it leaves its operands unchanged.
    unsafe {
        let mut tails = [V::splat(0); VECTORS];
        // The lanes in which every word so far was whole, that is, entirely inside the key. In
        // those lanes, the next word is either whole too or holds the tail.
        let mut is_whole = [V::full_mask(); VECTORS];
        let mut offset = 0;
        loop {
            prefetcher.advance(keys);

            // The empty `asm!` tells the compiler that both pointers may have changed. Otherwise it
            // computes all addresses before the loop, which costs one more store and load per key.
            let mut words = [[V::splat(0); 4]; VECTORS];
            let mut bytes = keys.bytes.as_ptr().wrapping_add(offset);
            asm!(
                "/* {0} {1} */",
                inout(reg) starts,
                inout(reg) bytes,
                options(nostack, preserves_flags),
            );

            // `words[vector][i]` gets word `i` of the current block of each of the vector's keys.
            for (vector, words) in words.iter_mut().enumerate() {
                *words = V::transpose(|lane| {
                    let start = key_start(starts, vector * V::LANES + lane, offset);
                    _mm_loadu_si128(bytes.wrapping_add(start).cast())
                });
            }
            let mut has_whole_block = [V::full_mask(); VECTORS];
            for vector in 0..VECTORS {
                has_whole_block[vector] = V::splat(offset as u32 + 15).less_than(lengths[vector]);
            }

            // These steps are macros because a closure would be compiled without the CPU features.

            // Mixes word `$i` into the hash of every lane.
            macro_rules! mix_all_lanes {
                ($i:literal) => {
                    for vector in 0..VECTORS {
                        hashes[vector] = H::mix_word(hashes[vector], words[vector][$i]);
                    }
                };
            }
            // Saves word `$i` as the tail of each key that has not ended before it, and then
            // updates `is_whole` for that word.
            macro_rules! check_key_ends {
                ($i:literal) => {
                    for vector in 0..VECTORS {
                        tails[vector] = tails[vector].blend(is_whole[vector], words[vector][$i]);
                        let last_byte = V::splat(offset as u32 + 4 * $i + 3);
                        is_whole[vector] = last_byte.less_than(lengths[vector]);
                    }
                };
            }
            // Mixes word `$i` into the hash of each lane in which that word is whole.
            macro_rules! mix_whole_lanes {
                ($i:literal) => {
                    for vector in 0..VECTORS {
                        let mixed = H::mix_word(hashes[vector], words[vector][$i]);
                        hashes[vector] = hashes[vector].blend(is_whole[vector], mixed);
                    }
                };
            }

            if V::is_all_set(has_whole_block) {
                mix_all_lanes!(0);
                mix_all_lanes!(1);
                mix_all_lanes!(2);
                mix_all_lanes!(3);
            } else {
                check_key_ends!(0);
                mix_whole_lanes!(0);
                check_key_ends!(1);
                mix_whole_lanes!(1);
                check_key_ends!(2);
                // Skip the rest of the block if all keys have ended.
                if V::is_any_set(is_whole) {
                    mix_whole_lanes!(2);
                    check_key_ends!(3);
                    mix_whole_lanes!(3);
                }
            }

            offset += 16;
            let mut is_unfinished = [V::full_mask(); VECTORS];
            for vector in 0..VECTORS {
                is_unfinished[vector] = V::splat(offset as u32).less_than(lengths[vector]);
            }
            if V::count_set(is_unfinished) <= max_unfinished || offset >= max_len {
                return PartialHashes { hashes, tails, hashed_len: offset, is_unfinished };
            }
        }
    }
}

/// A stack of partly hashed keys, which were longer than most others in their group.
///
/// Invariant: each key's remaining bytes, rounded up to whole blocks, are inside the buffer.
struct PendingKeys {
    /// The number of keys on the stack.
    len: usize,
    /// The index of each key in the input and the output.
    rows: [u32; MAX_PENDING_KEYS],
    /// The offset in the buffer of each key's remaining bytes.
    starts: [u32; MAX_PENDING_KEYS],
    /// The number of each key's remaining bytes.
    lengths: [u32; MAX_PENDING_KEYS],
    /// The hash of the bytes before those.
    hashes: [u32; MAX_PENDING_KEYS],
}

impl PendingKeys {
    #[inline(always)]
    fn new() -> Self {
        let zeros = [0; MAX_PENDING_KEYS];
        Self { len: 0, rows: zeros, starts: zeros, lengths: zeros, hashes: zeros }
    }

    /// Adds the key at `row`, whose first `hashed_len` bytes have the partial hash `hash`.
    ///
    /// If the key's last block would extend past the buffer's end, the key is instead finished with
    /// scalar code, and its hash is written to `out`.
    #[inline(always)]
    fn push<H: LaneHash>(
        &mut self,
        keys: &KeySpans<'_>,
        row: usize,
        hashed_len: usize,
        hash: u32,
        out: &mut [u32],
    ) {
        let key = keys.key(row);
        let start = keys.starts[row] as usize + hashed_len;
        let Some(remaining_len) = key.len().checked_sub(hashed_len) else {
            // The key is out of bounds, because another thread has changed the column's offsets
            // after their validation. Any result will do.
            out[row] = hash;
            return;
        };
        if start + remaining_len.next_multiple_of(16) > keys.bytes.len() {
            out[row] = H::resume_scalar(&key[hashed_len..], hash);
            return;
        }

        self.rows[self.len] = row as u32;
        self.starts[self.len] = start as u32;
        self.lengths[self.len] = remaining_len as u32;
        self.hashes[self.len] = hash;
        self.len += 1;
    }

    /// Pops up to one group of keys, and continues to hash them until few are unfinished. Writes
    /// the finished hashes to `out`, and pushes the other keys back.
    ///
    /// # Safety
    ///
    /// The CPU must have the features that `V` needs. All pending keys must have been pushed with
    /// these `keys`, and 16 bytes must be readable from the start of the first key in `keys`.
    #[inline(always)]
    unsafe fn resume_group<H: LaneHash, V: Vector, const VECTORS: usize>(
        &mut self,
        keys: &KeySpans<'_>,
        out: &mut [u32],
    ) {
        let group_size = VECTORS * V::LANES;
        let popped_count = self.len.min(group_size);
        self.len -= popped_count;
        let popped = self.len..self.len + popped_count;

        // With so few keys that most lanes would be idle, use scalar code.
        let max_unfinished = if self.len == 0 { group_size / 8 } else { group_size / 4 };
        if popped_count <= max_unfinished {
            for index in popped {
                let start = self.starts[index] as usize;
                let remaining = &keys.bytes[start..start + self.lengths[index] as usize];
                out[self.rows[index] as usize] = H::resume_scalar(remaining, self.hashes[index]);
            }
            return;
        }

        // Copy the keys into lanes. A lane without a key has length 0, and reads the first key.
        let mut starts = [keys.starts[0]; MAX_GROUP_SIZE];
        let mut lengths = [0; MAX_GROUP_SIZE];
        let mut hashes = [0; MAX_GROUP_SIZE];
        let mut rows = [0; MAX_GROUP_SIZE];
        let mut last_block_offsets = [0; MAX_GROUP_SIZE];
        starts[..popped_count].copy_from_slice(&self.starts[popped.clone()]);
        lengths[..popped_count].copy_from_slice(&self.lengths[popped.clone()]);
        hashes[..popped_count].copy_from_slice(&self.hashes[popped.clone()]);
        rows[..popped_count].copy_from_slice(&self.rows[popped]);
        for lane in 0..MAX_GROUP_SIZE {
            last_block_offsets[lane] = lengths[lane].saturating_sub(1) as usize / 16 * 16;
        }

        // SAFETY: the caller guarantees the CPU features, and the local arrays have an element for
        // every lane. `key_start` keeps each lane's reads within the blocks of its key, which
        // `push` has checked to be inside the buffer. A lane without a key reads the first block of
        // the first key, which the caller guarantees to be readable.
        unsafe {
            let mut length_vectors = [V::splat(0); VECTORS];
            let mut hash_vectors = length_vectors;
            for vector in 0..VECTORS {
                length_vectors[vector] = V::load(lengths.as_ptr().add(vector * V::LANES));
                hash_vectors[vector] = V::load(hashes.as_ptr().add(vector * V::LANES));
            }

            // A lane whose key has ended keeps reading its last block. `offset` is subtracted
            // because `hash_blocks` adds it again.
            let key_start = |starts: *const u32, lane: usize, offset: usize| {
                let start = *starts.add(lane) as usize;
                let block_start = start + offset.min(*last_block_offsets.get_unchecked(lane));
                block_start.wrapping_sub(offset)
            };
            let mut no_prefetching = Prefetcher { next: 0, target: 0 };
            let partial = hash_blocks::<H, V, VECTORS>(
                keys,
                &mut no_prefetching,
                starts.as_ptr(),
                key_start,
                (length_vectors, hash_vectors),
                usize::MAX,
                max_unfinished as u32,
            );

            // Store both the partial and the final hash of every lane.
            let mut final_hashes = [0; MAX_GROUP_SIZE];
            let mut unfinished_lanes = 0_u64;
            for vector in 0..VECTORS {
                let first_lane = vector * V::LANES;
                partial.hashes[vector].store(hashes.as_mut_ptr().add(first_lane));
                let tail_lens = length_vectors[vector].and(V::splat(3));
                let finished = H::finish(partial.hashes[vector], partial.tails[vector], tail_lens);
                finished.store(final_hashes.as_mut_ptr().add(first_lane));
                unfinished_lanes |=
                    u64::from(V::to_bitmask(partial.is_unfinished[vector])) << first_lane;
            }

            // Write the finished keys' hashes, and push the other keys back.
            for lane in 0..popped_count {
                let row = rows[lane] as usize;
                if (unfinished_lanes >> lane) & 1 == 0 {
                    out[row] = final_hashes[lane];
                } else {
                    self.rows[self.len] = row as u32;
                    self.starts[self.len] = starts[lane] + partial.hashed_len as u32;
                    self.lengths[self.len] = lengths[lane] - partial.hashed_len as u32;
                    self.hashes[self.len] = hashes[lane];
                    self.len += 1;
                }
            }
        }
    }
}

/// Asks the CPU to load the bytes of upcoming keys into its cache.
struct Prefetcher {
    /// The offset in the buffer of the next byte to prefetch.
    next: usize,
    /// The offset up to which bytes should be prefetched.
    target: usize,
}

impl Prefetcher {
    #[inline(always)]
    fn new(keys: &KeySpans<'_>) -> Self {
        // The first `PREFETCH_DISTANCE` bytes were prefetched with the column's previous chunk.
        // `usize::MAX` is never below the target, so it turns prefetching off.
        Self { next: if keys.should_prefetch { PREFETCH_DISTANCE } else { usize::MAX }, target: 0 }
    }

    /// Sets the target to [`PREFETCH_DISTANCE`] bytes after the start of the key at `row`.
    #[inline(always)]
    fn set_target(&mut self, keys: &KeySpans<'_>, row: usize) {
        self.target = keys.starts[row] as usize + PREFETCH_DISTANCE;
    }

    /// Prefetches a few more cache lines, unless the target is reached. Prefetching all of them at
    /// once would delay the loads that are needed now.
    #[inline(always)]
    fn advance(&mut self, keys: &KeySpans<'_>) {
        const CACHE_LINE_SIZE: usize = 64;
        const LINES_PER_CALL: usize = 8;

        if self.next < self.target {
            for line in 0..LINES_PER_CALL {
                let address = keys.bytes.as_ptr().wrapping_add(self.next + CACHE_LINE_SIZE * line);
                // SAFETY: the instruction needs SSE, which every x86-64 CPU has. A prefetch never
                // faults, so the address may be invalid.
                unsafe { _mm_prefetch::<_MM_HINT_T0>(address.cast()) };
            }
            self.next += CACHE_LINE_SIZE * LINES_PER_CALL;
        }
    }
}
