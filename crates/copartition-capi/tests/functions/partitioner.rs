//! Tests the C functions for single keys: partitioner lookup, partitions, hashes and consumer
//! groups. Most expected values come from the real clients, through `tests/vectors/`.

use std::ffi::{CStr, CString, c_char, c_void};
use std::ptr::null;

use copartition::Partitioner;
use copartition_capi::{
    COP_UNASSIGNED, cop_crc32, cop_fnv1a, cop_group_partition, cop_hash, cop_kafkajs_legacy,
    cop_murmur2, cop_partition, cop_partition_java, cop_partitioner_at, cop_partitioner_count,
    cop_partitioner_hashed_input, cop_partitioner_input_setting, cop_partitioner_name,
    cop_partitioner_version_note, cop_status,
};

use super::guarded::{Edge, Guarded};
use super::vectors::{
    Comparison, MIN_PARTITION_CASES, as_array, decode_hex, read_partition_vectors, read_test_file,
    to_integer,
};
use super::{
    UNTOUCHED, call_with_output, find_partitioner, partition, to_raw_key, try_find_partitioner,
};

/// For each hash: its name in the vectors, its C function, and a partitioner that uses it.
pub(crate) const HASHES: [(&str, HashFunction, &str); 4] = [
    ("murmur2", cop_murmur2, "java"),
    ("crc32", cop_crc32, "librdkafka:consistent"),
    ("fnv1a", cop_fnv1a, "sarama:hash"),
    ("kafkajs_legacy", cop_kafkajs_legacy, "kafkajs@1"),
];

type HashFunction = unsafe extern "C" fn(*const c_void, usize) -> u32;

#[test]
fn partitions_match_the_vectors() {
    let mut comparison = Comparison::default();
    for vector in read_partition_vectors() {
        let key = vector.key.map(|key| Guarded::new(&key, Edge::End));
        for (partitions, expected) in vector.results {
            let actual = partition(vector.partitioner, key.as_deref(), partitions);
            comparison.check_equal(&actual, &expected, || {
                format!("{}, {:02x?} of {partitions}", vector.partitioner.name(), key.as_deref())
            });
        }
    }
    comparison.finish(MIN_PARTITION_CASES);
}

#[test]
fn partition_java_matches_the_vectors_and_refuses_invalid_arguments() {
    let partition_java = |key: Option<&[u8]>, partitions| {
        let (key, len) = to_raw_key(key);
        // SAFETY: the pointer and the length come from a slice or are NULL, and `out` is writable.
        call_with_output(UNTOUCHED, |out| unsafe { cop_partition_java(key, len, partitions, out) })
    };
    let mut comparison = Comparison::default();
    for vector in read_partition_vectors() {
        if vector.partitioner.name() != "java" {
            continue;
        }
        let key = vector.key.map(|key| Guarded::new(&key, Edge::End));
        for (partitions, expected) in vector.results {
            let actual = partition_java(key.as_deref(), partitions);
            comparison.check_equal(&actual, &expected, || format!("{:02x?}", key.as_deref()));
        }
    }
    comparison.finish(500);

    assert_eq!(partition_java(None, 6), Ok(COP_UNASSIGNED));
    for partitions in [0, -1, i32::MIN] {
        for key in [None, Some(&b"user-3"[..])] {
            assert_eq!(partition_java(key, partitions), Err(cop_status::PartitionCount));
        }
    }
    // SAFETY: both pointers may be NULL.
    let status = unsafe { cop_partition_java(null(), 0, 0, std::ptr::null_mut()) };
    assert_eq!(status, cop_status::NullPointer);
}

#[test]
fn hashed_input_and_input_setting_match_the_core() {
    let to_str = |pointer: *const c_char| {
        if pointer.is_null() {
            return None;
        }
        // SAFETY: `pointer` is not NULL, and the library returns static NUL-terminated strings.
        Some(unsafe { CStr::from_ptr(pointer) }.to_str().unwrap())
    };
    for partitioner in copartition::PARTITIONERS {
        assert_eq!(
            to_str(cop_partitioner_hashed_input(Some(partitioner))),
            Some(partitioner.hashed_input().name())
        );
        assert_eq!(
            to_str(cop_partitioner_input_setting(Some(partitioner))),
            partitioner.input_setting()
        );
    }
    assert_eq!(to_str(cop_partitioner_hashed_input(None)), None);
    assert_eq!(to_str(cop_partitioner_input_setting(None)), None);
}

#[test]
fn a_version_that_was_not_checked_has_a_note() {
    let note = |name: &CStr| {
        let mut out = [b'x'; 200];
        // SAFETY: `name` is NUL-terminated, and the size is the length of `out`.
        let length = unsafe {
            cop_partitioner_version_note(name.as_ptr(), out.as_mut_ptr().cast(), out.len())
        };
        let note = CStr::from_bytes_until_nul(&out).unwrap().to_str().unwrap().to_string();
        assert_eq!(length, note.len());
        note
    };
    assert!(note(c"kafkajs@9").ends_with("the result is that of kafkajs 2.0.0 to 2.2.4"));
    assert_eq!([note(c"kafkajs@2.2.4"), note(c"jaba")], ["", ""]);
}

#[test]
fn hashes_match_the_vectors() {
    let mut comparison = Comparison::default();
    for row in as_array(&read_test_file("vectors/hashes.json")["rows"]) {
        let key = Guarded::new(&decode_hex(&row["key"]).unwrap(), Edge::End);
        let (data, len) = to_raw_key(Some(&key));
        for (name, function, partitioner) in HASHES {
            let expected = to_integer(&row[name]);
            // SAFETY: `data` points to the `len` bytes of `key`, which outlives the call.
            let actual = unsafe { function(data, len) };
            comparison.check_equal(&actual, &expected, || format!("{name} of {}", row["key"]));
            let actual = hash_key(find_partitioner(partitioner), &key);
            comparison
                .check_equal(&actual, &Ok(expected), || format!("{partitioner} of {}", row["key"]));
        }
    }
    comparison.finish(2 * 660);
}

#[test]
fn group_partitions_match_the_vectors() {
    let mut comparison = Comparison::default();
    for row in as_array(&read_test_file("vectors/groups.json")["rows"]) {
        let group = CString::new(row["group"].as_str().unwrap()).unwrap();
        let partitions = to_integer(&row["partitions"]);
        let actual = call_with_output(UNTOUCHED, |out| {
            // SAFETY: `group` is NUL-terminated, and `out` points to a live local variable.
            unsafe { cop_group_partition(group.as_ptr(), partitions, out) }
        });
        comparison.check_equal(&actual, &Ok(to_integer(&row["partition"])), || row.to_string());
    }
    comparison.finish(49);
}

#[test]
fn every_partitioner_is_found_by_its_name() {
    let count = cop_partitioner_count();
    for index in 0..count {
        let partitioner = cop_partitioner_at(index).unwrap();
        // SAFETY: for a non-NULL partitioner, the name is a static NUL-terminated string.
        let name = unsafe { CStr::from_ptr(cop_partitioner_name(Some(partitioner))) };
        assert!(std::ptr::eq(find_partitioner(name.to_str().unwrap()), partitioner), "{name:?}");
    }
    assert!(count > 30, "only {count}");
    assert!(cop_partitioner_at(count).is_none() && cop_partitioner_at(usize::MAX).is_none());
    assert!(cop_partitioner_name(None).is_null());
}

#[test]
fn short_names_and_aliases_resolve_to_the_canonical_partitioner() {
    for (name, canonical_name) in [
        ("librdkafka", "librdkafka:consistent_random"),
        ("kafkajs@1.16.0", "kafkajs@1"),
        ("murmur2_random", "librdkafka:murmur2_random"),
    ] {
        assert_eq!(find_partitioner(name).name(), canonical_name);
        assert!(std::ptr::eq(find_partitioner(name), find_partitioner(canonical_name)));
    }
    assert!(
        try_find_partitioner("").is_none()
            && try_find_partitioner("Jaba").is_none()
            && try_find_partitioner("Java").is_some()
    );
}

#[test]
fn well_known_example_keys_get_their_java_partitions() {
    let java = |key: &str, partitions| {
        partition(find_partitioner("java"), Some(key.as_bytes()), partitions).unwrap()
    };
    assert_eq!([1, 2, 3, 4, 5, 6].map(|i| java(&format!("user-{i}"), 6)), [2, 2, 5, 1, 4, 5]);
    assert_eq!([1, 2, 3].map(|i| java(&format!("kunci-{i}"), 3)), [1, 2, 0]);
    assert_eq!([6, 8].map(|partitions| java("sku-1042", partitions)), [5, 1]);
}

#[test]
fn an_empty_key_is_not_a_null_key() {
    for (name, key, expected) in [
        ("java", Some(""), 9),
        ("java", None, COP_UNASSIGNED),
        ("librdkafka:murmur2", None, 9),
        ("librdkafka:consistent_random", Some(""), COP_UNASSIGNED),
        ("platformatic:compatibility", None, 0),
    ] {
        assert_eq!(
            partition(find_partitioner(name), key.map(str::as_bytes), 12),
            Ok(expected),
            "{name} {key:?}"
        );
    }
}

#[test]
fn the_length_of_a_null_key_is_ignored() {
    for (name, len, expected) in
        [("java", 7, COP_UNASSIGNED), ("librdkafka:murmur2", usize::MAX, 9)]
    {
        let actual = call_with_output(UNTOUCHED, |out| {
            // SAFETY: the length of a NULL key is ignored, and `out` points to a live local
            // variable.
            unsafe { cop_partition(Some(find_partitioner(name)), null(), len, 12, out) }
        });
        assert_eq!(actual, Ok(expected), "{name}");
    }
}

#[test]
fn empty_input_has_the_same_hash_with_a_null_or_a_non_null_pointer() {
    let expected = [275_646_681, 0, 2_166_136_261, 275_646_684];
    for ((name, function, _), expected) in HASHES.into_iter().zip(expected) {
        // SAFETY: the length is 0, so no byte is read.
        let actual = unsafe { [function(null(), 0), function(to_raw_key(Some(b"")).0, 0)] };
        assert_eq!(actual, [expected; 2], "{name}");
    }
}

/// Calls `cop_hash` for a key.
fn hash_key(partitioner: &Partitioner, key: &[u8]) -> Result<u32, cop_status> {
    let (key, len) = to_raw_key(Some(key));
    // SAFETY: `key` borrows `len` bytes, and `out` points to a live local variable.
    call_with_output(UNTOUCHED.cast_unsigned(), |out| unsafe {
        cop_hash(Some(partitioner), key, len, out)
    })
}
