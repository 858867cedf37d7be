//! Tests the batch functions and the `cop_keys` columns that they take.
//!
//! Valid columns are compared with the shared test vectors in every memory layout. Invalid columns
//! must return the right status and leave the output unchanged.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::ptr::{from_ref, null, null_mut};

use copartition::Partitioner;
use copartition_capi::{
    COP_UNASSIGNED, cop_count_batch, cop_hash_batch, cop_keys, cop_keys_fixed, cop_keys_i32,
    cop_keys_i64, cop_keys_offsets32, cop_keys_offsets64, cop_keys_pointers, cop_keys_set_validity,
    cop_partition_batch, cop_status,
};

use super::column::GuardedColumn;
use super::guarded::{Edge, Guarded};
use super::partitioner::HASHES;
use super::vectors::{
    Comparison, MIN_PARTITION_CASES, as_array, decode_hex, read_partition_vectors, read_test_file,
    to_integer,
};
use super::{UNTOUCHED, find_partitioner};

#[test]
fn batch_partitions_and_counts_match_the_vectors() {
    let (mut comparison, mut cases) = (Comparison::default(), 0);
    let vectors = read_partition_vectors();

    // Group the keys and their expected partitions by partitioner name and partition count.
    let mut columns = BTreeMap::<_, (Vec<_>, Vec<_>)>::new();
    for vector in &vectors {
        let key = vector.key.as_deref();
        for &(partition_count, result) in &vector.results {
            cases += 1;
            if let Ok(partition) = result {
                let (keys, expected) =
                    columns.entry((vector.partitioner.name(), partition_count)).or_default();
                keys.push(key);
                expected.push(partition);
            } else {
                // One refused key fails the whole column without any output, even if that key comes
                // long after the first block.
                let keys = [&[Some(&b"a"[..]); 599][..], &[key]].concat();
                check_partitions_and_counts(
                    &mut comparison,
                    vector.partitioner,
                    &keys,
                    partition_count,
                    &Err(cop_status::Refused),
                    Edge::End,
                );
            }
        }
    }

    for ((name, partition_count), (keys, expected)) in columns {
        check_partitions_and_counts(
            &mut comparison,
            find_partitioner(name),
            &keys,
            partition_count,
            &Ok(expected),
            Edge::End,
        );
    }
    comparison.finish(0);
    assert!(cases >= MIN_PARTITION_CASES, "only {cases} placements");
}

#[test]
fn batch_hashes_match_the_vectors() {
    let mut comparison = Comparison::default();
    let file = read_test_file("vectors/hashes.json");
    let rows = as_array(&file["rows"]);
    let keys: Vec<_> = rows.iter().map(|row| decode_hex(&row["key"])).chain([None]).collect();
    let keys: Vec<_> = keys.iter().map(Option::as_deref).collect();
    assert!(keys.len() > 165, "only {}", keys.len());
    for (function, _, partitioner) in HASHES {
        let expected = rows.iter().map(|row| to_integer(&row[function])).chain([0]).collect();
        check_hashes(&mut comparison, find_partitioner(partitioner), &keys, &expected);
    }
    comparison.finish(4 * 3);
}

#[test]
fn batches_match_the_cases_that_all_bindings_share() {
    let mut comparison = Comparison::default();
    let (mut batches, mut refused, mut hashed) = (0, 0, 0);
    for case in as_array(&read_test_file("batches/cases.json")["cases"]) {
        let partitioner = find_partitioner(case["partitioner"].as_str().unwrap());
        let keys: Vec<_> = as_array(&case["keys"]).iter().map(decode_hex).collect();
        let keys: Vec<_> = keys.iter().map(Option::as_deref).collect();
        let expected = match case["expected"].as_array() {
            Some(expected) => {
                Ok(expected.iter().map(|value| integer_or(value, COP_UNASSIGNED)).collect())
            }
            None => Err(cop_status::Refused),
        };
        refused += usize::from(expected.is_err());
        for edge in Edge::BOTH {
            check_partitions_and_counts(
                &mut comparison,
                partitioner,
                &keys,
                to_integer(&case["partitions"]),
                &expected,
                edge,
            );
        }
        if let Some(hashes) = case["hashes"].as_array() {
            let expected = hashes.iter().map(|hash| integer_or(hash, 0)).collect();
            check_hashes(&mut comparison, partitioner, &keys, &expected);
            hashed += 1;
        }
        batches += 1;
    }
    // This is a lower bound: 26 cases, each with two edges, two functions and at least three
    // layouts. Columns whose keys have a fixed width have more layouts.
    comparison.finish(2 * 2 * 26 * 3);
    assert!(batches >= 26 && refused >= 1 && hashed >= 15, "{batches} {refused} {hashed}");
}

/// Converts a JSON integer, or returns `default` for JSON null.
fn integer_or<T: TryFrom<i64, Error: Debug>>(value: &serde_json::Value, default: T) -> T {
    if value.is_null() { default } else { to_integer(value) }
}

/// Checks `cop_partition_batch` on `keys` in every layout, and `cop_count_batch` too if there are
/// at most 1000 partitions. `edge` selects the side of each buffer that has a guard page.
fn check_partitions_and_counts(
    comparison: &mut Comparison,
    partitioner: &Partitioner,
    keys: &[Option<&[u8]>],
    partition_count: i32,
    expected: &Result<Vec<i32>, cop_status>,
    edge: Edge,
) {
    let expected_counts = expected.clone().map(|partitions| {
        let count = |target: i32| {
            partitions.iter().filter(|&&partition| partition == target).count() as u64
        };
        let counts = (0..partition_count.min(1000)).map(count).collect::<Vec<_>>();
        (counts, count(COP_UNASSIGNED))
    });
    let column = GuardedColumn::new(keys, edge);
    for (layout, column) in column.layouts() {
        let describe = |call| {
            format!(
                "{call} of {partition_count}, {layout}, {} keys, {}",
                keys.len(),
                partitioner.name()
            )
        };
        comparison.check_equal(
            &partition_batch(partitioner, &column, partition_count, keys.len()),
            expected,
            || describe("place"),
        );
        if partition_count <= 1000 {
            comparison.check_equal(
                &count_batch(partitioner, &column, partition_count, partition_count),
                &expected_counts,
                || describe("count"),
            );
        }
    }
}

/// Checks `cop_hash_batch` on `keys` in every layout.
fn check_hashes(
    comparison: &mut Comparison,
    partitioner: &Partitioner,
    keys: &[Option<&[u8]>],
    expected: &Vec<u32>,
) {
    let column = GuardedColumn::new(keys, Edge::End);
    for (layout, column) in column.layouts() {
        let actual = hash_batch(partitioner, &column, keys.len());
        comparison.check_equal(&actual.as_ref(), &Ok(expected), || {
            format!("hash, {layout}, {}", partitioner.name())
        });
    }
}

/// Calls `cop_partition_batch` with an output array of `out_len` elements.
fn partition_batch(
    partitioner: &Partitioner,
    keys: &cop_keys,
    partition_count: i32,
    out_len: usize,
) -> Result<Vec<i32>, cop_status> {
    // SAFETY: the tests pass columns that are either valid or rejected before they are read, and
    // `out` has `out_len` elements.
    call_with_output_array(UNTOUCHED, out_len, |out| unsafe {
        cop_partition_batch(Some(partitioner), Some(keys), partition_count, out, out_len)
    })
}

/// Calls `cop_hash_batch` with an output array of `out_len` elements.
fn hash_batch(
    partitioner: &Partitioner,
    keys: &cop_keys,
    out_len: usize,
) -> Result<Vec<u32>, cop_status> {
    let initial = UNTOUCHED.cast_unsigned();
    // SAFETY: the tests pass columns that are either valid or rejected before they are read, and
    // `out` has `out_len` elements.
    call_with_output_array(initial, out_len, |out| unsafe {
        cop_hash_batch(Some(partitioner), Some(keys), out, out_len)
    })
}

/// Calls `cop_count_batch` with an array of `out_len` counters. Returns the counters and the number
/// of unassigned keys.
fn count_batch(
    partitioner: &Partitioner,
    keys: &cop_keys,
    partition_count: i32,
    out_len: i32,
) -> Result<(Vec<u64>, u64), cop_status> {
    let (out_len, mut unassigned) = (usize::try_from(out_len).unwrap(), 0);
    let counts = call_with_output_array(0, out_len, |out| {
        // SAFETY: the tests pass columns that are either valid or rejected before they are read,
        // `out` has `out_len` elements, and `unassigned` is a live local variable.
        unsafe {
            cop_count_batch(
                Some(partitioner),
                Some(keys),
                partition_count,
                out,
                out_len,
                &raw mut unassigned,
            )
        }
    });
    assert!(counts.is_ok() || unassigned == 0, "{counts:?}, and {unassigned} were counted");
    Ok((counts?, unassigned))
}

/// Calls `call` with an array of `out_len` copies of `initial` that ends at a guard page. Returns
/// the array on success. On failure, asserts that the array is unchanged and returns the status.
fn call_with_output_array<T: Copy + Debug + PartialEq>(
    initial: T,
    out_len: usize,
    call: impl FnOnce(*mut T) -> cop_status,
) -> Result<Vec<T>, cop_status> {
    let mut out = Guarded::new(&vec![initial; out_len], Edge::End);
    let status = call(out.as_mut_ptr());
    if status == cop_status::Ok {
        return Ok(out.to_vec());
    }
    assert!(out.iter().all(|element| *element == initial), "{status:?}, and results were written");
    Err(status)
}

#[test]
fn integer_and_zero_width_columns_get_the_java_clients_partitions() {
    let (ints, longs) = ([42, -1, 0], [42, -1, 0]);
    let java = find_partitioner("java");
    let [ints, longs] = [cop_keys_i32(ints.as_ptr(), 3), cop_keys_i64(longs.as_ptr(), 3)];
    assert_eq!([&ints, &longs].map(|keys| partition_batch(java, keys, 16, 3).unwrap()[0]), [8, 0]);
    let empty = cop_keys_fixed(null(), 0, 0, 5);
    assert_eq!(partition_batch(java, &empty, 12, 5), Ok(vec![9; 5]));
}

#[test]
fn counts_accumulate_across_calls() {
    let (offsets, bitmap) = ([0, 6, 12, 18], 0b011);
    let mut users =
        cop_keys_offsets32(b"user-1user-2user-3".as_ptr().cast(), 18, offsets.as_ptr(), 4);
    // The seventh element is beyond the six partitions, and must not change.
    let (mut counts, mut unassigned) = ([0_u64, 0, 0, 0, 0, 0, 77], 0);
    let mut add = |users: &cop_keys| {
        // SAFETY: the column borrows live data, `counts` has 7 elements, and `unassigned` is a live
        // local variable.
        let status = unsafe {
            let out = counts.as_mut_ptr();
            cop_count_batch(
                Some(find_partitioner("java")),
                Some(users),
                6,
                out,
                7,
                &raw mut unassigned,
            )
        };
        assert_eq!(status, cop_status::Ok);
        (counts, unassigned)
    };
    assert_eq!(add(&users), ([0, 0, 2, 0, 0, 1, 77], 0));
    // SAFETY: `users` is a live column. The bitmap has a bit for each of its three keys, and
    // outlives the next call.
    unsafe { cop_keys_set_validity(&raw mut users, &raw const bitmap, 1, 0) };
    assert_eq!(add(&users), ([0, 0, 4, 0, 0, 1, 77], 1));
    // SAFETY: `users` is a live column, and NULL with length 0 removes its bitmap.
    unsafe { cop_keys_set_validity(&raw mut users, null(), 0, 0) };
    assert_eq!(add(&users), ([0, 0, 6, 0, 0, 2, 77], 1));
}

/// Calls all three batch functions with outputs that are large enough. Asserts that they return the
/// same status, and returns that status.
fn batch_status(keys: &cop_keys) -> cop_status {
    let java = find_partitioner("java");
    let placed = partition_batch(java, keys, 6, 16).err();
    assert_eq!(
        [hash_batch(java, keys, 16).err(), count_batch(java, keys, 6, 16).err()],
        [placed; 2]
    );
    placed.unwrap_or(cop_status::Ok)
}

/// Returns a column that splits the bytes `abcdef` at the given 32-bit offsets.
fn abcdef_column(offsets: &[i32]) -> cop_keys {
    cop_keys_offsets32(b"abcdef".as_ptr().cast(), 6, offsets.as_ptr(), offsets.len())
}

#[test]
fn offsets_outside_the_bytes_are_refused() {
    use cop_status::{Offsets, Ok};
    for (offsets, expected) in [
        ([0, 3, 6], Ok),
        ([2, 2, 2], Ok),
        ([-1, 3, 6], Offsets),
        ([0, 4, 3], Offsets),
        ([0, 3, 7], Offsets),
        ([0, i32::MAX, 6], Offsets),
        ([i32::MIN, i32::MIN, 0], Offsets),
    ] {
        assert_eq!(batch_status(&abcdef_column(&offsets)), expected, "{offsets:?}");
        let offsets64 = offsets.map(i64::from);
        let keys = cop_keys_offsets64(b"abcdef".as_ptr().cast(), 6, offsets64.as_ptr(), 3);
        assert_eq!(batch_status(&keys), expected, "{offsets64:?}");
    }
    let keys = cop_keys_offsets64(b"abcdef".as_ptr().cast(), 6, [0, i64::MAX, 6].as_ptr(), 3);
    assert_eq!(batch_status(&keys), Offsets);
    for (width, len) in [(4, 2), (usize::MAX / 2, 4)] {
        let keys = cop_keys_fixed(b"abcdef".as_ptr().cast(), 6, width, len);
        assert_eq!(batch_status(&keys), Offsets, "{len} keys of {width}");
    }
}

#[test]
fn a_bitmap_that_is_too_short_is_refused() {
    let offsets = [0, 3, 6];
    let (mut column, bitmap) = (abcdef_column(&offsets), 0xff);
    let mut status_with_bitmap = |len, first| {
        // SAFETY: `column` is a live column. The bitmap has one byte, and outlives the call below.
        unsafe { cop_keys_set_validity(&raw mut column, &raw const bitmap, len, first) };
        batch_status(&column)
    };
    assert_eq!(status_with_bitmap(1, 6), cop_status::Ok);
    assert_eq!(status_with_bitmap(1, 7), cop_status::Offsets);
    assert_eq!(status_with_bitmap(1, usize::MAX), cop_status::Offsets);
    let (key, len) = (b"a".as_ptr().cast(), 1);
    column = cop_keys_pointers(&raw const key, &raw const len, 1);
    // SAFETY: `column` is a live column, and no byte of a bitmap with length 0 is read.
    unsafe { cop_keys_set_validity(&raw mut column, &raw const bitmap, 0, 0) };
    assert_eq!(batch_status(&column), cop_status::Offsets);
}

#[test]
fn unaligned_memory_is_refused() {
    let (java, numbers) = (find_partitioner("java"), [0_i64; 3]);
    let misaligned = (&raw const numbers).cast::<u8>().wrapping_add(1);
    assert_eq!(batch_status(&cop_keys_i32(misaligned.cast(), 1)), cop_status::Offsets);
    assert_eq!(batch_status(&cop_keys_i64(misaligned.cast(), 1)), cop_status::Offsets);
    assert_eq!(
        batch_status(&cop_keys_offsets32(null(), 0, misaligned.cast(), 2)),
        cop_status::Offsets
    );
    let (offsets, mut out, mut unassigned) = ([0, 3, 6], [0_u64; 4], 0);
    let out = (&raw mut out).cast::<u8>().wrapping_add(1);
    // SAFETY: the column is valid, and a misaligned output is rejected before it is written.
    let statuses = unsafe {
        let keys = Some(&abcdef_column(&offsets));
        [
            cop_partition_batch(Some(java), keys, 6, out.cast(), 2),
            cop_hash_batch(Some(java), keys, out.cast(), 2),
            cop_count_batch(Some(java), keys, 2, out.cast(), 2, &raw mut unassigned),
        ]
    };
    assert_eq!(statuses, [cop_status::OutputLength; 3]);
}

#[test]
fn an_unknown_layout_is_refused() {
    let offsets = [0, 3, 6];
    let mut keys = abcdef_column(&offsets);
    // SAFETY: `cop_keys` is `repr(C)`, and its first field is the layout, a `u32`.
    unsafe { (&raw mut keys).cast::<u32>().write(u32::MAX) };
    assert_eq!(batch_status(&keys), cop_status::Offsets);
}

#[test]
fn a_null_argument_returns_its_status_and_writes_nothing() {
    let (java, offsets) = (Some(find_partitioner("java")), [0, 3, 6]);
    let valid_column = abcdef_column(&offsets);
    let keys = Some(&valid_column);
    let (mut out, mut hashes, mut counts, mut unassigned) = ([UNTOUCHED; 2], [7; 2], [0; 6], 0);
    let (placed, hashed, counted) = (out.as_mut_ptr(), hashes.as_mut_ptr(), counts.as_mut_ptr());
    // SAFETY: each call has a NULL argument, which is rejected before anything is read or written.
    let statuses = unsafe {
        [
            cop_partition_batch(java, None, 6, placed, 2),
            cop_partition_batch(java, keys, 6, null_mut(), 2),
            cop_hash_batch(java, None, hashed, 2),
            cop_hash_batch(java, keys, null_mut(), 2),
            cop_count_batch(java, None, 6, counted, 6, &raw mut unassigned),
            cop_count_batch(java, keys, 6, null_mut(), 6, &raw mut unassigned),
            cop_count_batch(java, keys, 6, counted, 6, null_mut()),
        ]
    };
    assert_eq!(statuses, [cop_status::NullPointer; 7]);
    // SAFETY: a NULL partitioner is rejected before anything is read or written.
    let unknown = unsafe {
        [
            cop_partition_batch(None, keys, 6, placed, 2),
            cop_hash_batch(None, keys, hashed, 2),
            cop_count_batch(None, keys, 6, counted, 6, &raw mut unassigned),
        ]
    };
    assert_eq!(unknown, [cop_status::UnknownPartitioner; 3]);
    assert_eq!((out, hashes, counts, unassigned), ([UNTOUCHED; 2], [7; 2], [0; 6], 0));

    let (key, len) = (b"a".as_ptr().cast(), 1);
    let mut without_bits = valid_column;
    // SAFETY: `without_bits` is a live column, and the function ignores a NULL column.
    unsafe {
        cop_keys_set_validity(&raw mut without_bits, null(), 1, 0);
        cop_keys_set_validity(null_mut(), null(), 1, 0);
    }
    for keys in [
        cop_keys_offsets32(null(), 6, offsets.as_ptr(), 3),
        cop_keys_offsets32(b"abcdef".as_ptr().cast(), 6, null(), 3),
        cop_keys_pointers(null(), &raw const len, 1),
        cop_keys_pointers(&raw const key, null(), 1),
        without_bits,
    ] {
        assert_eq!(batch_status(&keys), cop_status::NullPointer);
    }
}

#[test]
fn a_tool_that_never_hashes_the_key_refuses_every_column() {
    let (maxwell, ids) = (Some(find_partitioner("maxwell")), [1, 2]);
    let (mut out, mut hashes, mut counts, mut unassigned) = ([UNTOUCHED; 2], [7; 2], [0; 6], 0);
    for rows in [0, 2] {
        let keys = cop_keys_i32(ids.as_ptr(), rows);
        let keys = Some(&keys);
        // SAFETY: the column borrows `ids`, and each output has the length that is passed.
        let statuses = unsafe {
            [
                cop_partition_batch(maxwell, keys, 6, out.as_mut_ptr(), 2),
                cop_hash_batch(maxwell, keys, hashes.as_mut_ptr(), 2),
                cop_count_batch(maxwell, keys, 6, counts.as_mut_ptr(), 6, &raw mut unassigned),
            ]
        };
        assert_eq!(statuses, [cop_status::KeyNotHashed; 3]);
    }
    assert_eq!((out, hashes, counts, unassigned), ([UNTOUCHED; 2], [7; 2], [0; 6], 0));
}

#[test]
fn a_column_without_keys_needs_no_pointer() {
    // SAFETY: the header documents that a zeroed `cop_keys` is a valid empty column.
    let zeroed: cop_keys = unsafe { std::mem::zeroed() };
    for keys in [zeroed, cop_keys_pointers(null(), null(), 0)] {
        assert_eq!(batch_status(&keys), cop_status::Ok);
        // SAFETY: the column is empty, so nothing is read or written.
        let statuses = unsafe {
            let (java, keys) = (Some(find_partitioner("java")), Some(&keys));
            [
                cop_partition_batch(java, keys, 6, null_mut(), 0),
                cop_hash_batch(java, keys, null_mut(), 0),
            ]
        };
        assert_eq!(statuses, [cop_status::Ok; 2]);
    }
}

#[test]
fn the_pointer_of_a_key_that_the_bitmap_marks_as_null_is_not_dereferenced() {
    for len in [8, 40] {
        let is_missing = |row: usize| row.is_multiple_of(7);
        let user = from_ref(b"user-1").cast();
        let pointer =
            |row| if is_missing(row) { std::ptr::without_provenance(0x1234) } else { user };
        let pointers: Vec<_> = (0..len).map(pointer).collect();
        let mut bitmap = [0xff_u8; 5];
        for row in (0..len).filter(|&row| is_missing(row)) {
            bitmap[row / 8] &= !(1 << (row % 8));
        }
        let lens = vec![6; len];
        let mut keys = cop_keys_pointers(pointers.as_ptr(), lens.as_ptr(), len);
        // SAFETY: `keys` is a live column, and the bitmap outlives the call below.
        unsafe { cop_keys_set_validity(&raw mut keys, bitmap.as_ptr(), bitmap.len(), 0) };
        let expected = (0..len).map(|row| if is_missing(row) { COP_UNASSIGNED } else { 2 });
        assert_eq!(
            partition_batch(find_partitioner("java"), &keys, 6, len),
            Ok(expected.collect())
        );
    }
}

#[test]
fn a_bad_count_a_short_output_and_a_missing_hash_each_have_their_status() {
    let (java, random) = (find_partitioner("java"), find_partitioner("librdkafka:random"));
    let offsets = [0, 3, 6];
    let keys = abcdef_column(&offsets);
    assert_eq!(partition_batch(java, &keys, 0, 2), Err(cop_status::PartitionCount));
    assert_eq!(count_batch(java, &keys, -1, 6), Err(cop_status::PartitionCount));
    assert_eq!(partition_batch(java, &keys, 6, 1), Err(cop_status::OutputLength));
    assert_eq!(hash_batch(java, &keys, 1), Err(cop_status::OutputLength));
    assert_eq!(count_batch(java, &keys, 7, 6), Err(cop_status::OutputLength));
    assert_eq!(hash_batch(random, &keys, 2), Err(cop_status::NoHash));
    assert_eq!(
        hash_batch(random, &cop_keys_pointers(null(), null(), 0), 2),
        Err(cop_status::NoHash)
    );
}
