//! Generates `tests/batches/cases.json`, the batches of keys that every language binding is tested
//! with.
//!
//! Each batch is a selection of keys from `tests/vectors/`, together with the partitions and hashes
//! that the real clients gave them there.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::Path;

use serde_json::{Value, json};

const COMMENT: &str = "Batches of keys, with the partitions of the real clients: answers of \
    tests/vectors/, put together. Every host places each batch in every layout that it takes. \
    See tests/README.md.";

/// The length limit for keys in all batches but one. It keeps the file readable.
const MAX_SHORT_KEY_LEN: usize = 67;

/// A key in hex, as in the vectors, or `None` for a null key.
type Key<'a> = Option<&'a str>;
/// The files of `tests/vectors/`, by file name without the extension.
type Vectors = BTreeMap<String, Value>;
/// Chooses the keys of a batch from all keys of a vector file.
type SelectKeys = for<'a> fn(&[Key<'a>]) -> Vec<Key<'a>>;

/// A batch's name, the pairs of partitioner and partition count to generate it for, and the
/// function that chooses its keys.
type Case = (&'static str, &'static [(&'static str, u32)], SelectKeys);

const CASES: &[Case] = &[
    ("no keys at all", &[("java", 12)], |_| Vec::new()),
    ("one key", &[("java", 6)], |keys| keys_with_length(keys, 6..=6, 1)),
    ("one empty key", &[("java", 12)], |_| vec![Some("")]),
    ("one null key", &[("java", 12)], |_| vec![None]),
    (
        "keys of every length",
        &[
            ("java", 12),
            ("java", 16),
            ("java", 2_147_483_647),
            ("librdkafka:consistent_random", 12),
            ("librdkafka:murmur2", 7),
            ("sarama:hash", 12),
            ("platformatic", 12),
            ("kafkajs@1", 12),
            ("murmur2-abs", 10),
        ],
        one_key_per_length,
    ),
    ("keys of every length", &[("brod:hash", 12)], |keys| {
        one_key_per_length(keys).into_iter().filter(Option::is_some).collect()
    }),
    ("the longest keys", &[("java", 1000)], |keys| {
        keys_with_length(keys, MAX_SHORT_KEY_LEN + 1..=usize::MAX, 9)
    }),
    ("null keys alone", &[("java", 12)], |_| vec![None; 9]),
    ("null keys that are hashed", &[("librdkafka:murmur2", 12)], |_| vec![None; 9]),
    ("null keys on partition 0", &[("platformatic:compatibility", 12)], |_| vec![None; 9]),
    ("empty keys that are hashed", &[("java", 12)], |_| vec![Some(""); 9]),
    ("empty keys that are not", &[("librdkafka:consistent_random", 12)], |_| vec![Some(""); 9]),
    ("keys of four bytes, as numbers are", &[("java", 12)], |keys| {
        with_null_key(keys_with_length(keys, 4..=4, 9))
    }),
    ("keys of eight bytes, as numbers are", &[("java", 12)], |keys| {
        with_null_key(keys_with_length(keys, 8..=8, 11))
    }),
    ("keys of one width", &[("sarama:hash", 12)], |keys| keys_with_length(keys, 9..=9, 15)),
    ("a few keys again and again", &[("librdkafka:consistent", 50)], |keys| {
        with_null_key(keys_with_length(keys, 13..=21, 6)).into_iter().cycle().take(40).collect()
    }),
    ("keys that are ignored", &[("java:round_robin", 12)], |keys| keys_with_length(keys, 1..=9, 9)),
    ("a refused key", &[("pykafka:hashing", 12)], |keys| {
        with_null_key(keys_with_length(keys, 3..=7, 5))
    }),
];

/// Returns the content of the file.
pub(crate) fn render_cases() -> String {
    let vectors = read_vectors();
    let cases = CASES.iter().flat_map(|(name, partitioners, select)| {
        partitioners
            .iter()
            .map(|(partitioner, n)| render_case(name, partitioner, *n, *select, &vectors))
    });
    let cases = cases.collect::<Vec<_>>().join(",\n");
    format!("{{\"format\":1,\n\"_comment\":{},\n\"cases\":[\n{cases}\n]}}\n", json!(COMMENT))
}

/// Returns the JSON object for one batch.
fn render_case(
    name: &str,
    partitioner: &str,
    n: u32,
    select: SelectKeys,
    vectors: &Vectors,
) -> String {
    // Find the vector file with this partitioner, and its column for `n` partitions.
    let has_partitioner =
        |file: &&Value| file["partitions"][0].is_u64() && !file["sources"][partitioner].is_null();
    let file = vectors.values().find(has_partitioner).unwrap();
    let column = as_array(&file["partitions"]).iter().position(|count| *count == n).unwrap();

    let keys: Vec<Key<'_>> =
        as_array(&file["rows"]).iter().map(|row| row["key"].as_str()).collect();
    let keys = select(&keys);
    let results = field_by_key(file, partitioner);
    let partitions: Vec<&Value> = keys.iter().map(|key| &results[key][column]).collect();
    let partitions = match partitions.iter().position(|result| **result == "refused") {
        Some(row) => format!("\"refused\":{row}"),
        None => format!("\"expected\":{}", json!(partitions)),
    };

    let hashes = find_hashes(partitioner, &keys, &vectors["hashes"])
        .map_or_else(String::new, |hashes| format!(",\n \"hashes\":{}", json!(hashes)));

    let (name, partitioner, keys) = (json!(name), json!(partitioner), json!(keys));
    format!(
        "{{\"name\":{name},\"partitioner\":{partitioner},\"partitions\":{n},\n \"keys\":{keys},\n \
         {partitions}{hashes}}}"
    )
}

/// Returns each key's recorded hash, with `null` for a null key. Returns `None` unless the vectors
/// have the partitioner's hash for every key.
fn find_hashes<'a>(
    partitioner: &str,
    keys: &[Key<'_>],
    vectors: &'a Value,
) -> Option<Vec<&'a Value>> {
    let function = match partitioner {
        "java" | "librdkafka:murmur2" => "murmur2",
        "librdkafka:consistent_random" | "librdkafka:consistent" => "crc32",
        "sarama:hash" => "fnv1a",
        "kafkajs@1" => "kafkajs_legacy",
        _ => return None,
    };
    let mut hashes = field_by_key(vectors, function);
    hashes.insert(None, &Value::Null);
    keys.iter().map(|key| hashes.get(key).copied()).collect()
}

/// Maps the key of each row that has `field` to that field's value.
fn field_by_key<'a>(file: &'a Value, field: &str) -> BTreeMap<Key<'a>, &'a Value> {
    let rows = as_array(&file["rows"]).iter();
    rows.filter_map(|row| Some((row["key"].as_str(), row.get(field)?))).collect()
}

fn as_array(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

fn read_vectors() -> Vectors {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors");
    let files = std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path());
    files
        .map(|path| {
            let name = path.file_stem().unwrap().to_str().unwrap().to_owned();
            (name, serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap())
        })
        .collect()
}

fn key_length(key: Key<'_>) -> Option<usize> {
    key.map(|hex| hex.len() / 2)
}

/// Returns the null key, the empty key, and the first key of every other length up to
/// [`MAX_SHORT_KEY_LEN`], in a shuffled order.
fn one_key_per_length<'a>(keys: &[Key<'a>]) -> Vec<Key<'a>> {
    let mut by_length = BTreeMap::new();
    for key in keys.iter().filter(|key| key_length(**key) <= Some(MAX_SHORT_KEY_LEN)) {
        by_length.entry(key_length(*key)).or_insert(*key);
    }

    // Shuffle the keys. Stepping by 37 visits each once, because 37 is coprime to their number.
    let by_length: Vec<Key<'a>> = by_length.into_values().collect();
    (0..by_length.len()).map(|index| by_length[index * 37 % by_length.len()]).collect()
}

/// Returns the first `max_count` keys whose length in bytes is in `lengths`.
fn keys_with_length<'a>(
    keys: &[Key<'a>],
    lengths: RangeInclusive<usize>,
    max_count: usize,
) -> Vec<Key<'a>> {
    let has_length =
        |key: &Key<'_>| key_length(*key).is_some_and(|length| lengths.contains(&length));
    keys.iter().copied().filter(has_length).take(max_count).collect()
}

/// Inserts a null key among `keys`.
fn with_null_key(mut keys: Vec<Key<'_>>) -> Vec<Key<'_>> {
    keys.insert(keys.len().min(3), None);
    keys
}
