//! Checks that every SIMD kernel that this CPU can run gives the same results as one call per key,
//! and stays inside its buffers.
//!
//! Keys, offsets, bitmaps and results are placed next to inaccessible guard pages (see
//! [`guarded`]), so an out-of-bounds access crashes the test.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if a case cannot be built"
)]

mod checker;
mod column;
mod guarded;
mod lines;

use copartition::{Kernel, Keys, PARTITIONERS, PartitionCount, Validity};

use self::checker::{BatchChecker, TestRng, thin_for_miri};
use self::column::{ColumnKind, KeyRows, MemoryLayout, validity_bitmap, with_column};
use self::guarded::{Edge, Guarded};

/// One partitioner for each hash that the kernels implement: murmur2, CRC-32 and FNV-1a.
const KERNEL_PARTITIONERS: [&str; 3] = ["java", "librdkafka:consistent", "sarama:hash"];

#[test]
fn available_kernels_match_the_cpu_features_and_end_with_the_portable_one() {
    let names: Vec<&str> = Kernel::available().map(|kernel| kernel.name()).collect();
    assert_eq!(names.last(), Some(&"portable"));
    #[cfg(target_arch = "x86_64")]
    {
        let has_avx2 = is_x86_feature_detected!("avx2");
        let has_avx512 = is_x86_feature_detected!("avx512bw");
        assert_eq!(names.contains(&"avx2"), has_avx2, "{names:?}");
        assert_eq!(names.contains(&"avx512"), has_avx512, "{names:?}");
    }
    eprintln!("kernels: {}", names.join(", "));
}

#[test]
fn every_key_length_matches_single_calls_at_every_alignment() {
    let mut checker = BatchChecker::new();
    let ascending: KeyRows =
        thin_for_miri(0..=300, 20).map(|length| Some(random_key(length, length))).collect();
    let mut shuffled = ascending.clone();
    TestRng(3).shuffle(&mut shuffled);
    for rows in [&ascending, &shuffled] {
        for bytes_before in thin_for_miri(0..64, 40) {
            let layout = MemoryLayout { bytes_before, ..MemoryLayout::at(Edge::Start) };
            with_column(ColumnKind::Offsets32, rows, layout, |keys| {
                checker.check_all_hashes(&keys, rows)
            });
        }
    }
    checker.assert_check_count(2 * thin_for_miri(0..64, 40).count() * KERNEL_PARTITIONERS.len());
}

#[test]
fn no_kernel_reads_before_the_first_key_or_after_the_last() {
    let mut checker = BatchChecker::new();
    let kinds =
        [ColumnKind::Offsets32, ColumnKind::Separated, ColumnKind::Views, ColumnKind::Slices];
    for length in thin_for_miri(0..=300, 150) {
        for (kind, edge) in combinations(&kinds, &Edge::BOTH) {
            let mut rows: KeyRows =
                [length, 5, length, 11].map(|len| Some(random_key(len, len + 7))).into();
            if edge == Edge::End {
                rows.reverse();
            }
            with_column(kind, &rows, MemoryLayout::at(edge), |keys| {
                checker.check_all_hashes(&keys, &rows)
            });
        }
    }
    checker.assert_check_count(
        thin_for_miri(0..=300, 150).count() * kinds.len() * 2 * KERNEL_PARTITIONERS.len(),
    );
}

/// Keys near the end of the buffer take a different code path, because a kernel cannot read past
/// them.
#[test]
fn no_kernel_reads_after_the_last_key_when_all_keys_have_the_same_length() {
    let mut checker = BatchChecker::new();
    let kinds = [ColumnKind::Offsets32, ColumnKind::Separated];
    for length in thin_for_miri(0..=300, 150) {
        let rows: KeyRows = (0..40).map(|row| Some(random_key(length, row))).collect();
        for kind in kinds {
            with_column(kind, &rows, MemoryLayout::at(Edge::End), |keys| {
                checker.check_all_hashes(&keys, &rows)
            });
        }
    }
    checker.assert_check_count(
        thin_for_miri(0..=300, 150).count() * kinds.len() * KERNEL_PARTITIONERS.len(),
    );
}

#[test]
fn every_batch_size_matches_single_calls() {
    let mut checker = BatchChecker::new();
    let all = TestRng(5).rows(1000, |rng| rng.below(25), 0);
    for size in thin_for_miri(0..=1000, 490) {
        let rows = all[1000 - size..].to_vec();
        let edge = Edge::BOTH[size % 2];
        with_column(ColumnKind::Offsets32, &rows, MemoryLayout::at(edge), |keys| {
            checker.check("java", 12, &keys, &rows);
            if size < 200 {
                checker.check("librdkafka:consistent", 12, &keys, &rows);
                checker.check("sarama:hash", 12, &keys, &rows);
            }
        });
    }
    let small_count = thin_for_miri(0..=1000, 490).filter(|&size| size < 200).count();
    checker.assert_check_count(thin_for_miri(0..=1000, 490).count() + 2 * small_count);
}

#[test]
fn every_column_layout_matches_single_calls_with_nulls_and_offsets() {
    let mut checker = BatchChecker::new();
    let sizes: &[usize] =
        if cfg!(miri) { &[40] } else { &[0, 1, 8, 15, 16, 17, 63, 64, 65, 130, 200] };
    // The percentage of null keys, and whether to use a validity bitmap even without any.
    let null_cases: Vec<(usize, bool)> =
        thin_for_miri([(0, false), (0, true), (7, true), (60, true), (100, true)].into_iter(), 2)
            .collect();
    // The number of unrelated bytes and bits before the column, and the guard page it touches.
    let placements: Vec<(usize, Edge)> = thin_for_miri(
        [(0, Edge::Start), (1, Edge::End), (7, Edge::End), (13, Edge::Start)].into_iter(),
        4,
    )
    .collect();

    let mut column_count = 0;
    for &size in sizes {
        for (null_percent, force_bitmap) in null_cases.iter().copied() {
            let rows = TestRng(size as u64 + 9).rows(size, |rng| rng.below(40), null_percent);
            for (kind, (before, edge)) in combinations(&ColumnKind::ALL, &placements) {
                let layout =
                    MemoryLayout { edge, bytes_before: before, bits_before: before, force_bitmap };
                with_column(kind, &rows, layout, |keys| checker.check_all_hashes(&keys, &rows));
                column_count += 1;
            }
        }
    }
    checker.assert_check_count(column_count * KERNEL_PARTITIONERS.len());
    assert_eq!(
        column_count,
        sizes.len() * null_cases.len() * ColumnKind::ALL.len() * placements.len()
    );
}

#[test]
fn every_fixed_width_matches_single_calls() {
    let mut checker = BatchChecker::new();
    let sizes: Vec<usize> = thin_for_miri([0, 1, 16, 63, 65, 200].into_iter(), 4).collect();
    for width in thin_for_miri((0..=40).chain([100, 256, 1000]), 20) {
        for (size, edge) in combinations(&sizes, &Edge::BOTH) {
            let bytes = TestRng(width as u64).bytes(width * size);
            let rows: KeyRows =
                (0..size).map(|row| Some(bytes[row * width..][..width].to_vec())).collect();
            let guarded = Guarded::new(&bytes, edge);
            let keys = Keys::fixed(&guarded, width, size).unwrap();
            checker.check_all_hashes(&keys, &rows);
            with_nulls(keys, &rows, edge, |keys, rows| checker.check_all_hashes(&keys, rows));
        }
    }
    let widths = thin_for_miri((0..=40).chain([100, 256, 1000]), 20).count();
    checker.assert_check_count(widths * sizes.len() * 2 * 2 * KERNEL_PARTITIONERS.len());
}

#[test]
fn integer_columns_are_hashed_as_big_endian_bytes() {
    let mut checker = BatchChecker::new();
    let sizes: Vec<usize> = thin_for_miri((0..=70).chain([127, 128, 129, 500]), 40).collect();
    for (size, edge) in combinations(&sizes, &Edge::BOTH) {
        let mut rng = TestRng(size as u64);
        let mut longs: Vec<i64> =
            (0..size).map(|_| (rng.next() << 40 ^ rng.next() << 11) as i64).collect();
        for (long, boundary) in longs.iter_mut().zip([0, 1, -1, i64::MIN, i64::MAX]) {
            *long = boundary;
        }
        let ints: Vec<i32> = longs.iter().map(|&long| (long ^ long >> 32) as i32).collect();

        let rows: KeyRows = ints.iter().map(|int| Some(int.to_be_bytes().to_vec())).collect();
        let guarded = Guarded::new(&ints, edge);
        checker.check_all_hashes(&Keys::ints(&guarded), &rows);
        with_nulls(Keys::ints(&guarded), &rows, edge, |keys, rows| {
            checker.check_all_hashes(&keys, rows)
        });

        let rows: KeyRows = longs.iter().map(|long| Some(long.to_be_bytes().to_vec())).collect();
        let guarded = Guarded::new(&longs, edge);
        checker.check_all_hashes(&Keys::longs(&guarded), &rows);
        with_nulls(Keys::longs(&guarded), &rows, edge, |keys, rows| {
            checker.check_all_hashes(&keys, rows)
        });
    }
    checker.assert_check_count(sizes.len() * 2 * 4 * KERNEL_PARTITIONERS.len());
}

#[test]
#[cfg_attr(miri, ignore = "tests/batches.rs covers every partitioner under Miri")]
fn every_partitioner_matches_single_calls_for_every_partition_count() {
    let mut checker = BatchChecker::new();
    let powers = (0..31).map(|power| 1 << power);
    let counts: Vec<u32> = powers
        .chain([3, 6, 7, 12, 100, 1000, 0x4000_0001, PartitionCount::MAX - 1, PartitionCount::MAX])
        .collect();
    let size = 150;
    let keyed = TestRng(17).rows(size, |rng| 1 + rng.below(30), 0);
    let mut with_empty = keyed.clone();
    with_empty[size / 2] = Some(Vec::new());
    let mut with_null = keyed.clone();
    with_null[size / 3] = None;

    let mut check = |partitioner: &str, n, rows| {
        with_column(ColumnKind::Offsets32, rows, MemoryLayout::at(Edge::End), |keys| {
            checker.check(partitioner, n, &keys, rows);
        });
    };
    for partitioner in PARTITIONERS {
        for &n in &counts {
            check(partitioner.name(), n, &keyed);
        }
        check(partitioner.name(), 12, &with_empty);
        check(partitioner.name(), 12, &with_null);
    }
    checker.assert_check_count(PARTITIONERS.len() * (counts.len() + 2));
}

#[test]
fn mixed_short_and_long_keys_match_single_calls() {
    let mut checker = BatchChecker::new();
    let seeds = if cfg!(miri) { 1 } else { 15 };
    let size = if cfg!(miri) { 100 } else { 1000 };
    // About half of the keys have one or two bytes, and a few have several kilobytes.
    let length = |rng: &mut TestRng| match rng.below(400) {
        0 => 1_000 + rng.below(9_000),
        _ => 256 / (1 + rng.below(256)),
    };
    for seed in 0..seeds {
        let rows = TestRng(seed).rows(size, length, [0, 5][seed as usize % 2]);
        let kind = ColumnKind::ALL[seed as usize % ColumnKind::ALL.len()];
        with_column(kind, &rows, MemoryLayout::at(Edge::End), |keys| {
            checker.check_all_hashes(&keys, &rows)
        });
    }
    checker.assert_check_count(seeds as usize * KERNEL_PARTITIONERS.len());
}

#[test]
fn a_long_key_in_any_row_does_not_affect_others() {
    let mut checker = BatchChecker::new();
    for row in thin_for_miri(0..130, 50) {
        for long in thin_for_miri([17, 40, 300, 2_000].into_iter(), 2) {
            for (short, null_percent) in [(0, 0), (6, 0), (15, 20)] {
                let mut rows = TestRng(9).rows(130, |_| short, null_percent);
                rows[row] = Some(random_key(long, row));
                rows[(row * 7 + 3) % 130] = Some(random_key(long + 1, row));
                with_column(ColumnKind::Offsets32, &rows, MemoryLayout::at(Edge::Start), |keys| {
                    checker.check(KERNEL_PARTITIONERS[row % 3], 12, &keys, &rows);
                });
            }
        }
    }
    checker
        .assert_check_count(thin_for_miri(0..130, 50).count() * thin_for_miri(0..4, 2).count() * 3);
}

#[test]
fn a_single_null_or_non_null_key_matches_single_calls_in_any_row() {
    let mut checker = BatchChecker::new();
    let size = if cfg!(miri) { 70 } else { 200 };
    for row in thin_for_miri(0..size, 60) {
        let keyed = TestRng(9).rows(size, |rng| rng.below(20), 0);
        let mut one_null = keyed.clone();
        one_null[row] = None;
        let mut one_non_null = vec![None; size];
        one_non_null[row].clone_from(&keyed[row]);
        for (rows, kind) in
            combinations(&[one_null, one_non_null], &[ColumnKind::Offsets32, ColumnKind::Slices])
        {
            let layout = MemoryLayout { bits_before: row % 9, ..MemoryLayout::at(Edge::End) };
            with_column(kind, &rows, layout, |keys| checker.check_all_hashes(&keys, &rows));
        }
    }
    checker.assert_check_count(thin_for_miri(0..size, 60).count() * 4 * KERNEL_PARTITIONERS.len());
}

/// Makes every fifth key of the column null, and passes the column and its rows to `check`.
fn with_nulls(keys: Keys<'_>, rows: &KeyRows, edge: Edge, check: impl FnOnce(Keys<'_>, &KeyRows)) {
    let mut rows = rows.clone();
    for key in rows.iter_mut().skip(2).step_by(5) {
        *key = None;
    }

    let bits = Guarded::new(&validity_bitmap(&rows, 3), edge);
    let validity = Validity::new(&bits, 3, rows.len()).unwrap();
    check(keys.with_validity(validity).unwrap(), &rows);
}

/// Returns a pseudo-random key, so that neighboring bytes differ and some are negative as signed
/// bytes.
fn random_key(length: usize, seed: usize) -> Vec<u8> {
    TestRng(seed as u64 ^ 0xabcd).bytes(length)
}

/// Returns every combination of an element of `left` with an element of `right`.
fn combinations<A: Clone, B: Clone>(left: &[A], right: &[B]) -> impl Iterator<Item = (A, B)> {
    left.iter().flat_map(move |a| right.iter().map(move |b| (a.clone(), b.clone())))
}
