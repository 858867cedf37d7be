//! Tests error reporting: the values and messages of `cop_status`, the status for each kind of
//! invalid argument, and the messages of `cop_partitioner_why`.

use std::ffi::{CStr, c_char};
use std::ptr::{null, null_mut};

use copartition_capi::{
    COP_UNASSIGNED, cop_group_partition, cop_hash, cop_partition, cop_partitioner_find,
    cop_partitioner_why, cop_status, cop_status_message, cop_unassigned,
};

use super::vectors::{Comparison, as_array, decode_hex, read_test_file};
use super::{
    UNTOUCHED, call_with_output, find_partitioner, partition, to_raw_key, try_find_partitioner,
};

/// Each status with its numeric value, its error id in the vectors, and its message. The values
/// must never change, because compiled programs depend on them.
const STATUSES: [(cop_status, u32, &str, &str); 11] = [
    (cop_status::Ok, 0, "", "ok"),
    (
        cop_status::PartitionCount,
        1,
        "partition_count",
        "partition count must be an integer from 1 to 2147483647",
    ),
    (cop_status::Refused, 2, "refused", "this client refuses such a key"),
    (cop_status::NoHash, 3, "no_hash", "this partitioner has no 32-bit hash"),
    (cop_status::Offsets, 4, "offsets", "offsets must ascend and stay inside the key bytes"),
    (
        cop_status::OutputLength,
        5,
        "output_length",
        "output must have room for one partition per key",
    ),
    (cop_status::NullPointer, 6, "null_pointer", "a required pointer is NULL"),
    (
        cop_status::UnknownUnassigned,
        7,
        "unknown_unassigned",
        "unassigned must be client, round_robin, sticky or error",
    ),
    (cop_status::UnknownPartitioner, 8, "unknown_partitioner", "unknown partitioner"),
    (
        cop_status::TooManyCallbacks,
        9,
        "too_many_callbacks",
        "a program can have 256 different callbacks: for more, pass each record its cop_partition",
    ),
    (
        cop_status::KeyNotHashed,
        10,
        "key_not_hashed",
        "this tool does not hash the record's key: pass the value that it hashes, with the name of \
         its rule",
    ),
];

#[test]
fn every_status_keeps_its_number_and_text() {
    for (status, number, _, text) in STATUSES {
        assert_eq!((status as u32, status_message(number)), (number, text));
    }
    assert_eq!([status_message(11), status_message(u32::MAX)], ["unknown status"; 2]);
    let modes = [
        cop_unassigned::Client,
        cop_unassigned::RoundRobin,
        cop_unassigned::Sticky,
        cop_unassigned::Error,
    ];
    assert_eq!(modes.map(|mode| mode as u32), [0, 1, 2, 3]);
}

fn status_message(status: u32) -> &'static str {
    // SAFETY: `cop_status_message` returns a static NUL-terminated string, and never NULL.
    unsafe { CStr::from_ptr(cop_status_message(status)) }.to_str().unwrap()
}

#[test]
fn every_error_of_the_vectors_is_returned() {
    let mut comparison = Comparison::default();
    for row in as_array(&read_test_file("vectors/errors.json")["rows"]) {
        let key = decode_hex(&row["key"]);
        let partitioner = row["partitioner"].as_str().unwrap_or("java");
        let status = match row["call"].as_str().unwrap() {
            "unknown_partitioner" => {
                let found = try_find_partitioner(row["name"].as_str().unwrap());
                comparison.check_equal(&found.is_none(), &true, || row.to_string());
                continue;
            }
            "no_hash" => {
                let (key, len) = to_raw_key(key.as_deref());
                // SAFETY: `key` is NULL or borrows `len` bytes, and `out` points to a live local
                // variable.
                call_with_output(0, |out| unsafe {
                    cop_hash(Some(find_partitioner(partitioner)), key, len, out)
                })
                .err()
            }
            "partition_count" | "refused" => {
                // C cannot pass a number that does not fit in an int32_t.
                let Ok(partitions) = i32::try_from(row["partitions"].as_i64().unwrap()) else {
                    continue;
                };
                partition(find_partitioner(partitioner), key.as_deref(), partitions).err()
            }
            // The C library has no function for these cases.
            "unknown_client" | "key_range" | "unknown_unassigned" | "unassigned" => continue,
            call => unreachable!("{call} is no call"),
        };
        let expected = STATUSES.iter().find(|(_, _, id, _)| row["id"] == *id);
        comparison.check_equal(&status, &expected.map(|(status, ..)| *status), || row.to_string());
    }
    comparison.finish(52);
}

#[test]
fn a_count_below_one_is_refused_even_when_no_key_is_hashed() {
    let ignores_keys = find_partitioner("librdkafka:random");
    for partitions in [0, -1, i32::MIN] {
        assert_eq!(partition(ignores_keys, None, partitions), Err(cop_status::PartitionCount));
        assert_eq!(
            partition(ignores_keys, Some(b"a"), partitions),
            Err(cop_status::PartitionCount)
        );
        assert_eq!(
            group_partition(c"my-group".as_ptr(), partitions),
            Err(cop_status::PartitionCount)
        );
    }
    assert_eq!(partition(ignores_keys, Some(b"a"), i32::MAX), Ok(COP_UNASSIGNED));
}

#[test]
fn text_that_is_not_utf8_is_refused() {
    // SAFETY: a C string literal is NUL-terminated.
    assert!(unsafe { cop_partitioner_find(c"java\xff".as_ptr()) }.is_none());
    assert_eq!(group_partition(c"group\xff".as_ptr(), 50), Err(cop_status::Refused));
    assert_eq!(group_partition(c"\xed\xa0\x80".as_ptr(), 50), Err(cop_status::Refused));
}

#[test]
fn a_null_argument_returns_its_status() {
    let java = Some(find_partitioner("java"));
    let (key, len) = to_raw_key(Some(b"a"));
    let (null_pointer_error, unknown) =
        (Err(cop_status::NullPointer), cop_status::UnknownPartitioner);
    // SAFETY: each call has a NULL argument, which is rejected before anything is read or written.
    unsafe {
        assert_eq!(
            call_with_output(UNTOUCHED, |out| cop_partition(None, key, len, 6, out)),
            Err(unknown)
        );
        assert_eq!(cop_partition(java, key, len, 6, null_mut()), cop_status::NullPointer);
        assert_eq!(call_with_output(0, |out| cop_hash(None, key, len, out)), Err(unknown));
        assert_eq!(
            call_with_output(0, |out| cop_hash(java, null(), 0, out)),
            Err(cop_status::NullPointer)
        );
        assert_eq!(cop_hash(java, key, len, null_mut()), cop_status::NullPointer);
        let status = cop_group_partition(c"my-group".as_ptr(), 50, null_mut());
        assert_eq!(status, cop_status::NullPointer);
        assert!(cop_partitioner_find(null()).is_none());
    }
    assert_eq!(group_partition(null(), 50), null_pointer_error);
}

#[test]
fn the_message_for_an_unknown_name_has_a_suggestion_and_is_truncated_to_fit() {
    let explain = |name: *const c_char, size: usize| {
        let mut out = [b'x'; 100];
        // SAFETY: `name` is NULL or a C string literal, and `size` is at most the length of `out`.
        let len = unsafe { cop_partitioner_why(name, out.as_mut_ptr().cast(), size) };
        assert!(out[size..].iter().all(|byte| *byte == b'x'));
        (len, CStr::from_bytes_until_nul(&out).unwrap().to_str().unwrap().to_owned())
    };
    let full_message = "unknown partitioner \"jaba\", did you mean java?";
    assert_eq!(explain(c"jaba".as_ptr(), 100), (full_message.len(), full_message.into()));
    assert_eq!(explain(c"jaba".as_ptr(), 8), (full_message.len(), "unknown".into()));
    assert_eq!(explain(c"java".as_ptr(), 1), (0, String::new()));
    // Truncation does not split a UTF-8 character.
    assert_eq!(explain(c"jabä".as_ptr(), 26).1, "unknown partitioner \"jab");
    assert!(explain(null(), 100).1.starts_with("partitioner must be"));
    // SAFETY: the name is a C string literal, and nothing is written with a size of 0.
    assert_eq!(unsafe { cop_partitioner_why(c"jaba".as_ptr(), null_mut(), 0) }, full_message.len());
}

/// Calls `cop_group_partition`. `id` must be NULL or NUL-terminated.
fn group_partition(id: *const c_char, partitions: i32) -> Result<i32, cop_status> {
    // SAFETY: all callers pass NULL or a C string literal, and `out` points to a live local
    // variable.
    call_with_output(UNTOUCHED, |out| unsafe { cop_group_partition(id, partitions, out) })
}
