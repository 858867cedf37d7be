//! Checks that the batch methods of `Partitioner` give the same results as one call per key, for
//! every column layout and key length, and that they reject invalid columns.
//!
//! `kernels/` runs similar comparisons for each SIMD kernel.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if a case cannot be built"
)]

use copartition::{ErrorId, Keys, PARTITIONERS, PartitionCount, Partitioner, UNASSIGNED, Validity};

/// Divides the number of cases under Miri, which runs about a hundred times slower.
const MIRI_DIVISOR: usize = if cfg!(miri) { 20 } else { 1 };
const KEY_COUNT: usize = 1000 / MIRI_DIVISOR;
const PARTITION_COUNTS: [u32; 8] = [1, 2, 3, 6, 7, 12, 1000, PartitionCount::MAX];

#[test]
fn a_batch_matches_single_calls_for_every_partitioner() {
    let keys = random_keys(KEY_COUNT, 40);
    let slices: Vec<_> = keys.iter().map(Option::as_deref).collect();
    let keys = Keys::slices(&slices);
    let mut refusing_count = 0;
    for partitioner in PARTITIONERS {
        // The output has one extra element, which must keep its value.
        let mut out = vec![7; KEY_COUNT + 1];
        let refusal =
            slices.iter().find_map(|key| partitioner.partition(*key, partition_count(12)).err());
        let placed = partitioner.place_batch(&keys, partition_count(12), &mut out);
        if let Some(refusal) = refusal {
            assert_eq!(placed.unwrap_err().id(), refusal.id());
            assert_eq!(out, [7; KEY_COUNT + 1], "{}", partitioner.name());
            refusing_count += 1;
            continue;
        }
        placed.unwrap();
        assert_eq!(out.pop(), Some(7));
        assert_eq!(out, place_one_by_one(partitioner, &slices, 12), "{}", partitioner.name());
    }
    assert!(refusing_count > 0);
}

#[test]
fn a_batch_matches_single_calls_for_every_size_and_key_length() {
    let mut case_count = 0;
    for name in ["java", "librdkafka:consistent", "sarama:hash", "platformatic"] {
        let partitioner = Partitioner::named(name).unwrap();
        let mut place = |keys: &[Option<Vec<u8>>], n| {
            let slices: Vec<_> = keys.iter().map(Option::as_deref).collect();
            let mut out = vec![0; slices.len()];
            partitioner.place_batch(&Keys::slices(&slices), partition_count(n), &mut out).unwrap();
            assert_eq!(
                out,
                place_one_by_one(partitioner, &slices, n),
                "{name}, {} keys",
                keys.len()
            );
            case_count += 1;
        };
        for max_length in [0, 3, 16, 40, 300] {
            let keys = random_keys(KEY_COUNT, max_length);
            for n in PARTITION_COUNTS {
                place(&keys, n);
            }
        }
        for size in batch_sizes().step_by(MIRI_DIVISOR) {
            place(&random_keys(size, 24), 12);
        }
    }
    assert_eq!(
        case_count,
        4 * (5 * PARTITION_COUNTS.len() + batch_sizes().step_by(MIRI_DIVISOR).count())
    );
    assert_eq!(batch_sizes().count(), 204);
}

#[test]
fn batch_hashes_match_single_calls_for_every_key_length_and_alignment() {
    let bytes: Vec<u8> = (0..600_u32).map(|byte| (byte * 167) as u8).collect();
    let mut case_count = 0;
    for name in ["java", "librdkafka", "sarama"] {
        let partitioner = Partitioner::named(name).unwrap();
        for start in 0..8 {
            for length in (0..=300).step_by(MIRI_DIVISOR) {
                let offsets = [start, start, start + length];
                let keys = Keys::with_offsets(&bytes, &offsets).unwrap();
                let mut hashes = [0; 2];
                partitioner.hash_batch(&keys, &mut hashes).unwrap();
                let expected = [0, 1].map(|row| partitioner.hash(&keys.get(row).unwrap()).unwrap());
                assert_eq!(hashes, expected, "{name} of {length} bytes from {start}");
                case_count += 1;
            }
        }
    }
    assert_eq!(case_count, 3 * 8 * (0..=300).step_by(MIRI_DIVISOR).count());
}

#[test]
fn every_layout_gives_the_same_partitions() {
    let keys = random_keys(777, 20);
    let slices: Vec<_> = keys.iter().map(Option::as_deref).collect();
    let java = Partitioner::named("java").unwrap();
    let expected = place_one_by_one(java, &slices, 12);

    // Offsets, views and a validity bitmap that starts at bit 3. Null keys get filler bytes.
    let bytes: Vec<u8> = slices.iter().flat_map(|key| key.unwrap_or(b"gap")).copied().collect();
    let mut ends = vec![0_i64];
    let (mut bits, mut views) = (vec![0_u8; 780_usize.div_ceil(8)], Vec::new());
    for (row, key) in slices.iter().enumerate() {
        let start = *ends.last().unwrap();
        ends.push(start + key.unwrap_or(b"gap").len() as i64);
        *bits.get_mut((row + 3) / 8).unwrap() |= u8::from(key.is_some()) << ((row + 3) % 8);
        views.push(make_view(key.unwrap_or(b"gap"), start as u32));
    }
    let offsets: Vec<i32> = ends.iter().map(|&end| end as i32).collect();

    // Keys separated by newlines.
    let (mut lines, mut separators) = (vec![b'\n'], vec![0]);
    for key in &slices {
        lines.extend_from_slice(key.unwrap_or(b"gap"));
        separators.push(lines.len() as i32);
        lines.push(b'\n');
    }

    let buffers = [&b"no key is here"[..], &bytes];
    let validity = Validity::new(&bits, 3, 777).unwrap();

    // Two dictionaries: one in reverse order, and one with an invalid index for each null key.
    let values = Keys::slices(&slices);
    let reversed_indices: Vec<u32> = (0..777).rev().collect();
    let forward_indices: Vec<u32> = iter_bits(&bits, 3)
        .zip(0..777)
        .map(|(is_valid, row)| if is_valid { row } else { u32::MAX })
        .collect();
    let mut reversed_values = slices.clone();
    reversed_values.reverse();
    let reversed_values = Keys::slices(&reversed_values);

    let columns = [
        Keys::slices(&slices),
        Keys::with_offsets(&bytes, &offsets).unwrap().with_validity(validity).unwrap(),
        Keys::with_large_offsets(&bytes, &ends).unwrap().with_validity(validity).unwrap(),
        Keys::views(&views, &buffers, Some(validity)).unwrap(),
        Keys::dictionary(&reversed_indices, &reversed_values, None).unwrap(),
        Keys::dictionary(&forward_indices, &values, Some(validity)).unwrap(),
        Keys::separated(&lines, &separators).unwrap().with_validity(validity).unwrap(),
    ];
    for keys in columns {
        let mut out = vec![0; 777];
        java.place_batch(&keys, partition_count(12), &mut out).unwrap();
        assert_eq!(out, expected);
        let mut counts = vec![0; 12];
        let unassigned = java.count_batch(&keys, partition_count(12), &mut counts).unwrap();
        assert_eq!(
            unassigned,
            expected.iter().filter(|&&placed| placed == UNASSIGNED).count() as u64
        );
        assert_eq!(counts.iter().sum::<u64>() + unassigned, 777);
    }

    // The same bytes as fixed-width keys, as 64-bit integers and as 32-bit integers.
    let longs: Vec<i64> = bytes.as_chunks().0.iter().copied().map(i64::from_be_bytes).collect();
    let fixed = Keys::fixed(&bytes, 8, bytes.len() / 8).unwrap();
    let chunks: Vec<_> = bytes.as_chunks::<8>().0.iter().map(|key| Some(&key[..])).collect();
    let mut out = vec![0; chunks.len()];
    java.place_batch(&fixed, partition_count(12), &mut out).unwrap();
    let expected = place_one_by_one(java, &chunks, 12);
    assert_eq!(out, expected);
    java.place_batch(&Keys::longs(&longs), partition_count(12), &mut out).unwrap();
    assert_eq!(out, expected);
    let ints: Vec<i32> = bytes.as_chunks().0.iter().copied().map(i32::from_be_bytes).collect();
    let chunks: Vec<_> = bytes.as_chunks::<4>().0.iter().map(|key| Some(&key[..])).collect();
    let mut out = vec![0; ints.len()];
    java.place_batch(&Keys::ints(&ints), partition_count(12), &mut out).unwrap();
    assert_eq!(out, place_one_by_one(java, &chunks, 12));
}

#[test]
fn an_invalid_column_is_rejected() {
    let offsets = |offsets: &[i32]| Keys::with_offsets(b"abcdef", offsets).map(|keys| keys.len());
    for valid in [&[][..], &[3], &[0, 6], &[2, 2, 5], &[6, 6]] {
        assert_eq!(offsets(valid).unwrap(), valid.len().saturating_sub(1), "{valid:?}");
    }
    for invalid in
        [&[-1][..], &[0, 7], &[0, 3, 2], &[7, 7], &[0, i32::MIN], &[0, i32::MAX], &[5, 4]]
    {
        assert_eq!(offsets(invalid).unwrap_err().id(), ErrorId::Offsets, "{invalid:?}");
    }

    let large_offsets = |offsets: &[i64]| Keys::with_large_offsets(b"abcdef", offsets).map(|_| ());
    for invalid in [&[0, i64::MAX][..], &[i64::MIN, 0], &[0, 1 << 32, 6]] {
        assert_eq!(large_offsets(invalid).unwrap_err().id(), ErrorId::Offsets, "{invalid:?}");
    }
    assert_eq!(
        offsets(&[0, 3, 9]).unwrap_err().to_string(),
        "offsets must ascend and stay inside the key bytes: offset 2 must be from 3 to 6, got 9"
    );

    let separators =
        |separators: &[i32]| Keys::separated(b"abcdef", separators).map(|keys| keys.len());
    for valid in [&[][..], &[3], &[0, 6], &[2, 3, 4, 6], &[6]] {
        assert_eq!(separators(valid).unwrap(), valid.len().saturating_sub(1), "{valid:?}");
    }
    for invalid in [&[-1][..], &[0, 0], &[3, 2], &[0, 7], &[6, 6], &[0, i32::MAX], &[i32::MIN, 1]] {
        assert_eq!(separators(invalid).unwrap_err().id(), ErrorId::Offsets, "{invalid:?}");
    }

    assert!(Keys::fixed(b"abcdef", 4, 2).is_err());
    assert!(Keys::fixed(b"abcdef", usize::MAX, 2).is_err());
    assert_eq!(Keys::fixed(b"", 0, 3).unwrap().get(2).as_deref(), Some(&b""[..]));

    let keys = Keys::fixed(b"abcdef", 1, 6).unwrap();
    assert!(Validity::new(&[], 0, 6).is_err());
    assert!(Validity::new(&[0xff], 3, 6).is_err());
    assert!(Validity::new(&[0xff], usize::MAX, 6).is_err());
    let message =
        "offsets must ascend and stay inside the key bytes: validity must be for 6 keys, got 5";
    let short = Validity::new(&[0xff], 0, 5).unwrap();
    assert_eq!(keys.with_validity(short).unwrap_err().to_string(), message);

    // A dictionary index must be in range, unless its key is null.
    let message =
        "offsets must ascend and stay inside the key bytes: index 1 must be below 6, got 6";
    assert_eq!(Keys::dictionary(&[5, 6], &keys, None).unwrap_err().to_string(), message);
    let with_null = Validity::new(&[0b101], 0, 2).unwrap();
    assert!(Keys::dictionary(&[5, 6], &keys, Some(with_null)).is_ok());
    assert!(Keys::dictionary(&[6, 5], &keys, Some(with_null)).is_err());

    // A view must point inside a buffer, unless its key is null.
    let long_view = *b"\x0d\0\0\0abcd\0\0\0\0\0\0\0\0";
    for (buffer, fits) in [(&b"thirteen byte"[..], true), (b"twelve bytes", false)] {
        assert_eq!(Keys::views(&[long_view], &[buffer], None).is_ok(), fits);
    }
    for invalid_view in [
        *b"\xff\xff\xff\xff            ",
        *b"\x0d\0\0\0abcd\x01\0\0\0\0\0\0\0",
        *b"\x0d\0\0\0abcd\0\0\0\0\xff\xff\xff\xff",
        *b"\x0d\0\0\0abcd\xff\xff\xff\xff\0\0\0\0",
    ] {
        assert_eq!(
            Keys::views(&[invalid_view], &[&[0; 99]], None).unwrap_err().id(),
            ErrorId::Offsets
        );
        let with_null = Validity::new(&[0], 7, 1).unwrap();
        assert_eq!(Keys::views(&[invalid_view], &[], Some(with_null)).unwrap().get(0), None);
    }
}

#[test]
fn an_output_that_is_too_short_is_an_error_and_stays_unchanged() {
    let keys = Keys::fixed(b"abcdef", 1, 6).unwrap();
    let java = Partitioner::named("java").unwrap();
    let (mut partitions, mut hashes, mut counts) = ([7; 5], [7; 5], [7; 11]);
    let errors = [
        java.place_batch(&keys, partition_count(12), &mut partitions).unwrap_err(),
        java.hash_batch(&keys, &mut hashes).unwrap_err(),
        java.count_batch(&keys, partition_count(12), &mut counts).unwrap_err(),
    ];
    for error in errors {
        assert_eq!(error.id(), ErrorId::OutputLength);
    }
    assert_eq!((partitions, hashes, counts), ([7; 5], [7; 5], [7; 11]));
}

#[test]
fn the_error_names_the_index_of_the_first_refused_key() {
    let keys = [Some(&b"a"[..]), None, Some(b"b"), None];
    let pykafka = Partitioner::named("pykafka:hashing").unwrap();
    let error =
        pykafka.place_batch(&Keys::slices(&keys), partition_count(3), &mut [0; 4]).unwrap_err();
    let single = pykafka.partition(None, partition_count(3)).unwrap_err();
    assert_eq!(error.id(), ErrorId::Refused);
    assert_eq!(error.to_string(), format!("{single}, key 1 of the batch"));
}

/// Returns pseudo-random keys of up to `max_length` bytes. Some are null, and some are empty.
fn random_keys(key_count: usize, max_length: u64) -> Vec<Option<Vec<u8>>> {
    let mut rng = TestRng(key_count as u64 + 1000 * max_length);
    let key = |rng: &mut TestRng| {
        let length = rng.next() % (max_length + 1);
        (0..length).map(|_| rng.next() as u8).collect()
    };
    (0..key_count)
        .map(|_| match rng.next() % 20 {
            0 => None,
            1 => Some(Vec::new()),
            _ => Some(key(&mut rng)),
        })
        .collect()
}

/// Returns the bits of a bitmap, starting at bit `first`.
fn iter_bits(bits: &[u8], first: usize) -> impl Iterator<Item = bool> {
    (first..).map_while(|bit| bits.get(bit / 8).map(|byte| byte >> (bit % 8) & 1 == 1))
}

/// Returns the Arrow view of a key. A key that is too long to be stored inline is at offset `start`
/// of buffer 1.
fn make_view(key: &[u8], start: u32) -> [u8; 16] {
    let mut view = [0; 16];
    let (length, rest) = view.split_at_mut(4);
    length.copy_from_slice(&(key.len() as u32).to_le_bytes());
    match rest.get_mut(..key.len()) {
        Some(inline) => inline.copy_from_slice(key),
        None => {
            rest.copy_from_slice(
                &[key.get(..4).unwrap(), &1_u32.to_le_bytes(), &start.to_le_bytes()].concat(),
            );
        }
    }
    view
}

/// Returns all small batch sizes, and sizes around the largest chunk that a kernel takes (512).
fn batch_sizes() -> impl Iterator<Item = usize> {
    (0..200).chain([511, 512, 513, 1000])
}

/// Returns the partitions of `keys` from one call per key, which is what a batch must match.
fn place_one_by_one(partitioner: &Partitioner, keys: &[Option<&[u8]>], n: u32) -> Vec<i32> {
    let place = |key: &Option<&[u8]>| {
        let placed = partitioner.partition(*key, partition_count(n)).unwrap();
        placed.map_or(UNASSIGNED, u32::cast_signed)
    };
    keys.iter().map(place).collect()
}

fn partition_count(n: u32) -> PartitionCount {
    PartitionCount::new(n).unwrap()
}

/// A deterministic pseudo-random number generator. The field is its seed and state.
struct TestRng(u64);

impl TestRng {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        self.0 >> 33
    }
}

#[test]
fn a_view_column_matches_single_calls_for_any_buffers_and_key_order() {
    let mut case_count = 0;
    let sizes: &[usize] = if cfg!(miri) { &[33] } else { &[1, 31, 32, 33, 511, 512, 513, 1500] };
    for &size in sizes {
        for (min_length, max_length) in [(0, 12), (13, 13), (13, 90), (12, 13), (0, 40)] {
            let length = |row: usize| min_length + row * 7 % (max_length - min_length + 1);
            let key = |row: usize| vec![(row * 31) as u8; length(row)];
            let keys: Vec<Vec<u8>> = (0..size).map(key).collect();
            for keys_per_buffer in [1, 31, 32, 40, 700, usize::MAX] {
                for is_reversed in [false, true] {
                    check_view_column(&keys, keys_per_buffer, is_reversed);
                    case_count += 1;
                }
            }
        }
    }
    assert_eq!(case_count, sizes.len() * 5 * 6 * 2);
}

/// Stores `keys` as a view column with one null key, and compares its batch with single calls.
fn check_view_column(keys: &[Vec<u8>], keys_per_buffer: usize, is_reversed: bool) {
    let size = keys.len();
    let mut buffers = vec![Vec::new(); size / keys_per_buffer + 1];
    let mut views = vec![[0_u8; 16]; size];
    let order: Vec<usize> =
        if is_reversed { (0..size).rev().collect() } else { (0..size).collect() };
    for row in order {
        let (key, entry) = (&keys[row], &mut views[row]);
        entry[..4].copy_from_slice(&(key.len() as u32).to_le_bytes());
        if key.len() <= 12 {
            entry[4..4 + key.len()].copy_from_slice(key);
            continue;
        }
        let buffer_index = row / keys_per_buffer;
        let offset = buffers[buffer_index].len() as u32;
        entry[8..12].copy_from_slice(&(buffer_index as u32).to_le_bytes());
        entry[12..].copy_from_slice(&offset.to_le_bytes());
        buffers[buffer_index].extend_from_slice(key);
    }

    // The view of a null key may contain anything.
    let null_row = size / 3;
    views[null_row] = [0xee; 16];
    let mut bits = vec![0xff_u8; size.div_ceil(8)];
    bits[null_row / 8] &= !(1 << (null_row % 8));

    let buffers: Vec<&[u8]> = buffers.iter().map(Vec::as_slice).collect();
    let validity = Validity::new(&bits, 0, size).unwrap();
    let column = Keys::views(&views, &buffers, Some(validity)).unwrap();
    let java = Partitioner::named("java").unwrap();
    let mut out = vec![0; size];
    java.place_batch(&column, partition_count(12), &mut out).unwrap();

    let mut slices: Vec<_> = keys.iter().map(|key| Some(key.as_slice())).collect();
    slices[null_row] = None;
    let min_length = keys[0].len();
    assert_eq!(out, place_one_by_one(java, &slices, 12), "{size} {min_length} {keys_per_buffer}");
}
