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
fn every_column_is_placed_as_its_clients_do() {
    let (mut compared, mut cases) = (Comparison::default(), 0);
    let placements = read_partition_vectors();
    let mut columns = BTreeMap::<_, (Vec<_>, Vec<_>)>::new();
    for placement in &placements {
        let key = placement.key.as_deref();
        for &(n, answer) in &placement.results {
            cases += 1;
            if let Ok(partition) = answer {
                let (keys, wanted) = columns.entry((placement.partitioner.name(), n)).or_default();
                keys.push(key);
                wanted.push(partition);
            } else {
                // One refused key makes the whole column fail, also if it is far after the first
                // block.
                let keys = [&[Some(&b"a"[..]); 599][..], &[key]].concat();
                check_partitions_and_counts(
                    &mut compared,
                    placement.partitioner,
                    &keys,
                    n,
                    &Err(cop_status::Refused),
                    Edge::End,
                );
            }
        }
    }
    for ((by, n), (keys, wanted)) in columns {
        check_partitions_and_counts(
            &mut compared,
            find_partitioner(by),
            &keys,
            n,
            &Ok(wanted),
            Edge::End,
        );
    }
    compared.finish(0);
    assert!(cases >= MIN_PARTITION_CASES, "only {cases} placements");
}

#[test]
fn every_column_is_hashed_as_its_clients_do() {
    let mut compared = Comparison::default();
    let file = read_test_file("vectors/hashes.json");
    let rows = as_array(&file["rows"]);
    let keys: Vec<_> = rows.iter().map(|row| decode_hex(&row["key"])).chain([None]).collect();
    let keys: Vec<_> = keys.iter().map(Option::as_deref).collect();
    assert!(keys.len() > 165, "only {}", keys.len());
    for (function, _, by) in HASHES {
        let wanted = rows.iter().map(|row| to_integer(&row[function])).chain([0]).collect();
        check_hashes(&mut compared, find_partitioner(by), &keys, &wanted);
    }
    compared.finish(4 * 3);
}

#[test]
fn every_batch_is_the_same_in_every_language() {
    let mut compared = Comparison::default();
    let (mut batches, mut refused, mut hashed) = (0, 0, 0);
    for case in as_array(&read_test_file("batches/cases.json")["cases"]) {
        let by = find_partitioner(case["partitioner"].as_str().unwrap());
        let keys: Vec<_> = as_array(&case["keys"]).iter().map(decode_hex).collect();
        let keys: Vec<_> = keys.iter().map(Option::as_deref).collect();
        let wanted = match case["expected"].as_array() {
            Some(wanted) => Ok(wanted.iter().map(|it| integer_or(it, COP_UNASSIGNED)).collect()),
            None => Err(cop_status::Refused),
        };
        refused += usize::from(wanted.is_err());
        for edge in Edge::BOTH {
            check_partitions_and_counts(
                &mut compared,
                by,
                &keys,
                to_integer(&case["partitions"]),
                &wanted,
                edge,
            );
        }
        if let Some(hashes) = case["hashes"].as_array() {
            let wanted = hashes.iter().map(|hash| integer_or(hash, 0)).collect();
            check_hashes(&mut compared, by, &keys, &wanted);
            hashed += 1;
        }
        batches += 1;
    }
    // Four columns are numbers too, or have one width.
    compared.finish(2 * 2 * 26 * 3);
    assert!(batches >= 26 && refused >= 1 && hashed >= 15, "{batches} {refused} {hashed}");
}

fn integer_or<T: TryFrom<i64, Error: Debug>>(value: &serde_json::Value, missing: T) -> T {
    if value.is_null() { missing } else { to_integer(value) }
}

/// Places and counts a column in every layout.
fn check_partitions_and_counts(
    compared: &mut Comparison,
    by: &Partitioner,
    keys: &[Option<&[u8]>],
    n: i32,
    wanted: &Result<Vec<i32>, cop_status>,
    edge: Edge,
) {
    let wanted_counts = wanted.clone().map(|partitions| {
        let count = |of: i32| partitions.iter().filter(|it| **it == of).count() as u64;
        let counts = (0..n.min(1000)).map(count).collect::<Vec<_>>();
        (counts, count(COP_UNASSIGNED))
    });
    let column = GuardedColumn::new(keys, edge);
    for (layout, column) in column.layouts() {
        let what = |call| format!("{call} of {n}, {layout}, {} keys, {}", keys.len(), by.name());
        compared
            .check_equal(&partition_batch(by, &column, n, keys.len()), wanted, || what("place"));
        if n <= 1000 {
            compared.check_equal(&count_batch(by, &column, n, n), &wanted_counts, || what("count"));
        }
    }
}

fn check_hashes(
    compared: &mut Comparison,
    by: &Partitioner,
    keys: &[Option<&[u8]>],
    wanted: &Vec<u32>,
) {
    let column = GuardedColumn::new(keys, Edge::End);
    for (layout, column) in column.layouts() {
        let got = hash_batch(by, &column, keys.len());
        compared
            .check_equal(&got.as_ref(), &Ok(wanted), || format!("hash, {layout}, {}", by.name()));
    }
}

fn partition_batch(
    by: &Partitioner,
    keys: &cop_keys,
    n: i32,
    room: usize,
) -> Result<Vec<i32>, cop_status> {
    // SAFETY: the column is valid, or refused before it is read; the output has this size.
    call_with_output_array(UNTOUCHED, room, |out| unsafe {
        cop_partition_batch(Some(by), Some(keys), n, out, room)
    })
}

fn hash_batch(by: &Partitioner, keys: &cop_keys, room: usize) -> Result<Vec<u32>, cop_status> {
    let before = UNTOUCHED.cast_unsigned();
    // SAFETY: as above.
    call_with_output_array(before, room, |out| unsafe {
        cop_hash_batch(Some(by), Some(keys), out, room)
    })
}

/// Returns the counts, and how many keys do not decide their partition.
fn count_batch(
    by: &Partitioner,
    keys: &cop_keys,
    n: i32,
    room: i32,
) -> Result<(Vec<u64>, u64), cop_status> {
    let (room, mut unassigned) = (usize::try_from(room).unwrap(), 0);
    let counts = call_with_output_array(0, room, |out| {
        // SAFETY: as above.
        unsafe { cop_count_batch(Some(by), Some(keys), n, out, room, &raw mut unassigned) }
    });
    assert!(counts.is_ok() || unassigned == 0, "{counts:?}, and {unassigned} were counted");
    Ok((counts?, unassigned))
}

/// What a call wrote to an output of exactly this size, or its status: then nothing must be
/// written.
fn call_with_output_array<T: Copy + Debug + PartialEq>(
    before: T,
    room: usize,
    call: impl FnOnce(*mut T) -> cop_status,
) -> Result<Vec<T>, cop_status> {
    let mut out = Guarded::new(&vec![before; room], Edge::End);
    let status = call(out.as_mut_ptr());
    if status == cop_status::Ok {
        return Ok(out.to_vec());
    }
    assert!(out.iter().all(|it| *it == before), "{status:?}, and results were written");
    Err(status)
}

#[test]
fn numbers_are_the_keys_that_kafka_clients_writes() {
    let (ints, longs) = ([42, -1, 0], [42, -1, 0]);
    let java = find_partitioner("java");
    let [ints, longs] = [cop_keys_i32(ints.as_ptr(), 3), cop_keys_i64(longs.as_ptr(), 3)];
    assert_eq!([&ints, &longs].map(|keys| partition_batch(java, keys, 16, 3).unwrap()[0]), [8, 0]);
    let empty = cop_keys_fixed(null(), 0, 0, 5);
    assert_eq!(partition_batch(java, &empty, 12, 5), Ok(vec![9; 5]));
}

#[test]
fn counts_go_on_over_many_columns() {
    let (offsets, valid) = ([0, 6, 12, 18], 0b011);
    let mut users =
        cop_keys_offsets32(b"user-1user-2user-3".as_ptr().cast(), 18, offsets.as_ptr(), 4);
    let (mut counts, mut unassigned) = ([0_u64, 0, 0, 0, 0, 0, 77], 0);
    let mut add = |users: &cop_keys| {
        // SAFETY: the column is valid, and so are the counts during the call.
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
    // SAFETY: the bitmap has a bit for each of the three keys, and outlives the next call.
    unsafe { cop_keys_set_validity(&raw mut users, &raw const valid, 1, 0) };
    assert_eq!(add(&users), ([0, 0, 4, 0, 0, 1, 77], 1));
    // SAFETY: no bitmap.
    unsafe { cop_keys_set_validity(&raw mut users, null(), 0, 0) };
    assert_eq!(add(&users), ([0, 0, 6, 0, 0, 2, 77], 1));
}

/// Calls all three functions with a large output; they must return the same status.
fn batch_status(keys: &cop_keys) -> cop_status {
    let java = find_partitioner("java");
    let placed = partition_batch(java, keys, 6, 16).err();
    assert_eq!(
        [hash_batch(java, keys, 16).err(), count_batch(java, keys, 6, 16).err()],
        [placed; 2]
    );
    placed.unwrap_or(cop_status::Ok)
}

/// Keys of `abcdef` by offsets of 32 bits.
fn abcdef_column(offsets: &[i32]) -> cop_keys {
    cop_keys_offsets32(b"abcdef".as_ptr().cast(), 6, offsets.as_ptr(), offsets.len())
}

#[test]
fn offsets_outside_the_bytes_are_refused() {
    use cop_status::{Offsets, Ok};
    for (offsets, wanted) in [
        ([0, 3, 6], Ok),
        ([2, 2, 2], Ok),
        ([-1, 3, 6], Offsets),
        ([0, 4, 3], Offsets),
        ([0, 3, 7], Offsets),
        ([0, i32::MAX, 6], Offsets),
        ([i32::MIN, i32::MIN, 0], Offsets),
    ] {
        assert_eq!(batch_status(&abcdef_column(&offsets)), wanted, "{offsets:?}");
        let wide = offsets.map(i64::from);
        let keys = cop_keys_offsets64(b"abcdef".as_ptr().cast(), 6, wide.as_ptr(), 3);
        assert_eq!(batch_status(&keys), wanted, "{wide:?}");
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
    let (mut column, valid) = (abcdef_column(&offsets), 0xff);
    let mut answer_from = |len, first| {
        // SAFETY: the bitmap has one byte, and outlives the call below.
        unsafe { cop_keys_set_validity(&raw mut column, &raw const valid, len, first) };
        batch_status(&column)
    };
    assert_eq!(answer_from(1, 6), cop_status::Ok);
    assert_eq!(answer_from(1, 7), cop_status::Offsets);
    assert_eq!(answer_from(1, usize::MAX), cop_status::Offsets);
    let (key, len) = (b"a".as_ptr().cast(), 1);
    column = cop_keys_pointers(&raw const key, &raw const len, 1);
    // SAFETY: as above.
    unsafe { cop_keys_set_validity(&raw mut column, &raw const valid, 0, 0) };
    assert_eq!(batch_status(&column), cop_status::Offsets);
}

#[test]
fn unaligned_memory_is_refused() {
    let (java, numbers) = (find_partitioner("java"), [0_i64; 3]);
    let askew = (&raw const numbers).cast::<u8>().wrapping_add(1);
    assert_eq!(batch_status(&cop_keys_i32(askew.cast(), 1)), cop_status::Offsets);
    assert_eq!(batch_status(&cop_keys_i64(askew.cast(), 1)), cop_status::Offsets);
    assert_eq!(batch_status(&cop_keys_offsets32(null(), 0, askew.cast(), 2)), cop_status::Offsets);
    let (offsets, mut out, mut unassigned) = ([0, 3, 6], [0_u64; 4], 0);
    let out = (&raw mut out).cast::<u8>().wrapping_add(1);
    // SAFETY: an output that is not aligned is refused before it is written.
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
fn a_layout_that_is_unknown_is_refused() {
    let offsets = [0, 3, 6];
    let mut keys = abcdef_column(&offsets);
    // SAFETY: the first field is the layout, a uint32_t.
    unsafe { (&raw mut keys).cast::<u32>().write(u32::MAX) };
    assert_eq!(batch_status(&keys), cop_status::Offsets);
}

#[test]
fn a_missing_pointer_is_named() {
    let (java, offsets) = (Some(find_partitioner("java")), [0, 3, 6]);
    let good = abcdef_column(&offsets);
    let keys = Some(&good);
    let (mut out, mut hashes, mut counts, mut unassigned) = ([UNTOUCHED; 2], [7; 2], [0; 6], 0);
    let (placed, hashed, counted) = (out.as_mut_ptr(), hashes.as_mut_ptr(), counts.as_mut_ptr());
    // SAFETY: NULL is refused before anything is read or written.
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
    // SAFETY: as above.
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
    let mut without_bits = good;
    // SAFETY: the struct is borrowed; NULL is ignored.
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
fn a_column_without_keys_needs_no_pointer() {
    // SAFETY: a struct of zeros is promised to be a column without keys.
    let zeroed: cop_keys = unsafe { std::mem::zeroed() };
    for keys in [zeroed, cop_keys_pointers(null(), null(), 0)] {
        assert_eq!(batch_status(&keys), cop_status::Ok);
        // SAFETY: there is nothing to write.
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
fn the_pointer_of_a_null_key_may_be_any() {
    for len in [8, 40] {
        let is_missing = |row: usize| row.is_multiple_of(7);
        let user = from_ref(b"user-1").cast();
        let pointer =
            |row| if is_missing(row) { std::ptr::without_provenance(0x1234) } else { user };
        let pointers: Vec<_> = (0..len).map(pointer).collect();
        let mut valid = [0xff_u8; 5];
        (0..len).filter(|row| is_missing(*row)).for_each(|row| valid[row / 8] &= !(1 << (row % 8)));
        let lens = vec![6; len];
        let mut keys = cop_keys_pointers(pointers.as_ptr(), lens.as_ptr(), len);
        // SAFETY: the bitmap outlives the call below.
        unsafe { cop_keys_set_validity(&raw mut keys, valid.as_ptr(), valid.len(), 0) };
        let wanted = (0..len).map(|row| if is_missing(row) { COP_UNASSIGNED } else { 2 });
        assert_eq!(partition_batch(find_partitioner("java"), &keys, 6, len), Ok(wanted.collect()));
    }
}

#[test]
fn a_bad_count_a_short_output_and_a_missing_hash_are_named() {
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
