//! Tests partitioners that hash only a part of the key.
//!
//! For example, `java+before=:` places the key `tenant:42` where `java` places `tenant`. The
//! `parity` suite compares such partitioners with kafka-python.

#![expect(clippy::unwrap_used, reason = "a test must stop if its data is invalid")]

use copartition::{
    Cut, DropIn, KeyPart, Keys, MatchingSetting, PARTITIONERS, PartitionCount, Partitioner, resolve,
};

/// Returns the part of `key` that `part` selects. This is a simple reference implementation.
fn extract_part(part: KeyPart, key: &[u8]) -> &[u8] {
    let is_separator = |byte: &u8| *byte == part.separator();
    match part.cut() {
        Cut::Before => key.split(is_separator).next(),
        Cut::BeforeLast => key.rsplitn(2, is_separator).last(),
        Cut::After => key.splitn(2, is_separator).last(),
        Cut::AfterLast => key.rsplit(is_separator).next(),
    }
    .unwrap()
}

#[test]
fn a_key_is_placed_like_its_part_in_single_calls_and_batches() {
    let n = PartitionCount::new(997).unwrap();
    let mut rng = fastrand::Rng::with_seed(1);
    for client in ["java", "librdkafka", "sarama"] {
        for part in KeyPart::all() {
            let separator = part.separator();
            let whole_partitioner = Partitioner::named(client).unwrap();
            let name = format!("{client}+{}={}", part.cut().name(), char::from(separator));
            let part_partitioner = Partitioner::named(&name).unwrap();
            let by_canonical_name = Partitioner::named(part_partitioner.name()).unwrap();
            assert!(std::ptr::eq(part_partitioner, by_canonical_name), "{name}");

            // Bytes that differ from the separator in one bit would expose a bug in the search.
            let alphabet =
                [separator, separator ^ 1, separator ^ 0x80, 0, 0xff, b'a', b'b', b'c', b'd'];
            let mut key = |len| (0..len % 40).map(|_| rng.choice(alphabet).unwrap()).collect();
            let keys: Vec<Vec<u8>> = (0..199).map(&mut key).collect();
            let keys: Vec<_> = keys.iter().map(|key| Some(&key[..])).chain([None]).collect();
            let parts: Vec<_> =
                keys.iter().map(|key| key.map(|key| extract_part(part, key))).collect();

            let results = |partitioner: &Partitioner, keys: &[Option<&[u8]>]| {
                let (mut partitions, mut hashes) = ([0; 200], [0; 200]);
                partitioner.place_batch(&Keys::slices(keys), n, &mut partitions).unwrap();
                partitioner.hash_batch(&Keys::slices(keys), &mut hashes).unwrap();
                let single_results =
                    keys.iter().map(|&key| (partitioner.place(key, n), partitioner.dividend(key)));
                (partitions, hashes, single_results.collect::<Vec<_>>())
            };
            assert_eq!(
                results(part_partitioner, &keys),
                results(whole_partitioner, &parts),
                "{name}"
            );

            // The rule differs from that for the whole key, and no client setting reproduces it.
            assert!(
                !part_partitioner.rule().unwrap().agrees_with(whole_partitioner.rule().unwrap(), n)
            );
            assert_eq!(DropIn::named(&name, "client").unwrap().librdkafka_setting(), None);
            assert!(MatchingSetting::find("confluent-kafka", &name).unwrap().row.is_none());
        }
    }

    assert!(PARTITIONERS.iter().all(|listed| !listed.name().contains('+')));
}

#[test]
fn any_equivalent_client_name_can_precede_the_key_part() {
    for (alias, name) in [
        ("kafka-clients@2.8.1+before=@", "java+before=@"),
        ("java@3.9.0+build7+after=:", "java+after=:"),
        ("kafka-python+before= ", "java+before=space"),
        ("librdkafka:murmur2_random+before=:", "java+before=:"),
        (
            "@confluentinc/kafka-javascript:consistent_random+after=/",
            "librdkafka:consistent_random+after=/",
        ),
        ("IBM/sarama+after-last=|", "sarama:hash+after-last=|"),
    ] {
        assert_eq!(resolve(alias).unwrap().partitioner.name(), name);
    }
}

#[test]
fn the_error_for_an_invalid_key_part_name_lists_the_valid_cuts() {
    let invalid_endings = ["", "before", "before=", "before=::", "first=3", "before=:+after=/"];
    let unsupported_clients =
        ["jaba", "kafkajs@1", "librdkafka:murmur2", "kafka-go", "maxwell", ""];
    let names = invalid_endings.map(|ending| format!("java+{ending}")).into_iter();
    let names = names.chain(unsupported_clients.map(|client| format!("{client}+before=:")));
    for name in names.chain(["java@3.9.0+befor=/".into()]) {
        let error = resolve(&name).unwrap_err().to_string();
        assert!(error.contains("before, before-last, after, after-last"), "{error}");
    }
}
