use std::ffi::{CStr, CString, c_char, c_void};
use std::ptr::null;

use copartition::Partitioner;
use copartition_capi::{
    COP_UNASSIGNED, cop_crc32, cop_fnv1a, cop_group_partition, cop_hash, cop_kafkajs_legacy,
    cop_murmur2, cop_partition, cop_partitioner_at, cop_partitioner_count,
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

/// The hash functions, each with a partitioner that has it.
pub(crate) const HASHES: [(&str, HashFunction, &str); 4] = [
    ("murmur2", cop_murmur2, "java"),
    ("crc32", cop_crc32, "librdkafka:consistent"),
    ("fnv1a", cop_fnv1a, "sarama:hash"),
    ("kafkajs_legacy", cop_kafkajs_legacy, "kafkajs@1"),
];

type HashFunction = unsafe extern "C" fn(*const c_void, usize) -> u32;

#[test]
fn every_key_is_placed_as_its_client_does() {
    let mut compared = Comparison::default();
    for placement in read_partition_vectors() {
        let key = placement.key.map(|key| Guarded::new(&key, Edge::End));
        for (n, wanted) in placement.results {
            let got = partition(placement.partitioner, key.as_deref(), n);
            compared.check_equal(&got, &wanted, || {
                format!("{}, {:02x?} of {n}", placement.partitioner.name(), key.as_deref())
            });
        }
    }
    compared.finish(MIN_PARTITION_CASES);
}

#[test]
fn every_partitioner_says_what_it_hashes() {
    let text = |at: *const c_char| {
        // SAFETY: the library's texts end with a NUL, and live until the program ends.
        (!at.is_null()).then(|| unsafe { CStr::from_ptr(at) }.to_str().unwrap())
    };
    for by in copartition::PARTITIONERS {
        assert_eq!(text(cop_partitioner_hashed_input(Some(by))), Some(by.hashed_input().name()));
        assert_eq!(text(cop_partitioner_input_setting(Some(by))), by.input_setting());
    }
    assert_eq!(text(cop_partitioner_hashed_input(None)), None);
    assert_eq!(text(cop_partitioner_input_setting(None)), None);
}

#[test]
fn a_version_that_was_not_checked_has_a_note() {
    let note = |name: &CStr| {
        let mut out = [b'x'; 200];
        // SAFETY: the name ends with a NUL, and `out` has that many bytes.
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
fn every_hash_is_its_clients() {
    let mut compared = Comparison::default();
    for row in as_array(&read_test_file("vectors/hashes.json")["rows"]) {
        let key = Guarded::new(&decode_hex(&row["key"]).unwrap(), Edge::End);
        let (start, len) = to_raw_key(Some(&key));
        for (name, function, partitioner) in HASHES {
            let wanted = to_integer(&row[name]);
            // SAFETY: the key lives through the call.
            let got = unsafe { function(start, len) };
            compared.check_equal(&got, &wanted, || format!("{name} of {}", row["key"]));
            let got = hash_key(find_partitioner(partitioner), &key);
            compared.check_equal(&got, &Ok(wanted), || format!("{partitioner} of {}", row["key"]));
        }
    }
    compared.finish(2 * 660);
}

#[test]
fn every_group_is_where_the_broker_puts_it() {
    let mut compared = Comparison::default();
    for row in as_array(&read_test_file("vectors/groups.json")["rows"]) {
        let group = CString::new(row["group"].as_str().unwrap()).unwrap();
        let n = to_integer(&row["partitions"]);
        let got = call_with_output(UNTOUCHED, |out| {
            // SAFETY: the group and the result live through the call.
            unsafe { cop_group_partition(group.as_ptr(), n, out) }
        });
        compared.check_equal(&got, &Ok(to_integer(&row["partition"])), || row.to_string());
    }
    compared.finish(49);
}

#[test]
fn every_partitioner_is_found_by_its_name() {
    let count = cop_partitioner_count();
    for index in 0..count {
        let partitioner = cop_partitioner_at(index).unwrap();
        // SAFETY: the name of a partitioner is text that lives as long as the program.
        let name = unsafe { CStr::from_ptr(cop_partitioner_name(Some(partitioner))) };
        assert!(std::ptr::eq(find_partitioner(name.to_str().unwrap()), partitioner), "{name:?}");
    }
    assert!(count > 30, "only {count}");
    assert!(cop_partitioner_at(count).is_none() && cop_partitioner_at(usize::MAX).is_none());
    assert!(cop_partitioner_name(None).is_null());
}

#[test]
fn a_bare_name_is_the_clients_default() {
    for (name, full) in [
        ("librdkafka", "librdkafka:consistent_random"),
        ("kafkajs@1.16.0", "kafkajs@1"),
        ("murmur2_random", "librdkafka:murmur2_random"),
    ] {
        assert_eq!(find_partitioner(name).name(), full);
        assert!(std::ptr::eq(find_partitioner(name), find_partitioner(full)));
    }
    assert!(
        try_find_partitioner("").is_none()
            && try_find_partitioner("Jaba").is_none()
            && try_find_partitioner("Java").is_some()
    );
}

#[test]
fn the_seeds_of_the_project_hold() {
    let java = |key: &str, n| partition(find_partitioner("java"), Some(key.as_bytes()), n).unwrap();
    assert_eq!([1, 2, 3, 4, 5, 6].map(|i| java(&format!("user-{i}"), 6)), [2, 2, 5, 1, 4, 5]);
    assert_eq!([1, 2, 3].map(|i| java(&format!("kunci-{i}"), 3)), [1, 2, 0]);
    assert_eq!([6, 8].map(|n| java("sku-1042", n)), [5, 1]);
}

#[test]
fn an_empty_key_is_not_a_null_key() {
    for (name, key, wanted) in [
        ("java", Some(""), 9),
        ("java", None, COP_UNASSIGNED),
        ("librdkafka:murmur2", None, 9),
        ("librdkafka:consistent_random", Some(""), COP_UNASSIGNED),
        ("platformatic:compatibility", None, 0),
    ] {
        assert_eq!(
            partition(find_partitioner(name), key.map(str::as_bytes), 12),
            Ok(wanted),
            "{name} {key:?}"
        );
    }
}

#[test]
fn the_length_of_no_key_is_not_read() {
    for (name, len, wanted) in [("java", 7, COP_UNASSIGNED), ("librdkafka:murmur2", usize::MAX, 9)]
    {
        let got = call_with_output(UNTOUCHED, |out| {
            // SAFETY: NULL is a null key; the length is ignored.
            unsafe { cop_partition(Some(find_partitioner(name)), null(), len, 12, out) }
        });
        assert_eq!(got, Ok(wanted), "{name}");
    }
}

#[test]
fn no_bytes_are_hashed_with_or_without_a_pointer() {
    let wanted = [275_646_681, 0, 2_166_136_261, 275_646_684];
    for ((name, function, _), wanted) in HASHES.into_iter().zip(wanted) {
        // SAFETY: there is nothing to read.
        let got = unsafe { [function(null(), 0), function(to_raw_key(Some(b"")).0, 0)] };
        assert_eq!(got, [wanted; 2], "{name}");
    }
}

fn hash_key(by: &Partitioner, key: &[u8]) -> Result<u32, cop_status> {
    let (key, len) = to_raw_key(Some(key));
    // SAFETY: the key and the result live through the call.
    call_with_output(UNTOUCHED.cast_unsigned(), |out| unsafe { cop_hash(Some(by), key, len, out) })
}
