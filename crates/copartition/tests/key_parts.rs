//! A name such as `java+before=:` places a part of the key as its client places a key. The suite `parity`
//! compares the results with kafka-python.

#![expect(clippy::unwrap_used, reason = "a test must stop if its data is invalid")]

use copartition::{
    Cut, DropIn, KeyPart, Keys, MatchingSetting, PARTITIONERS, PartitionCount, Partitioner, resolve,
};

fn cut(part: KeyPart, key: &[u8]) -> &[u8] {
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
fn every_call_gives_what_the_client_gives_for_the_part() {
    let (n, mut random) = (PartitionCount::new(997).unwrap(), fastrand::Rng::with_seed(1));
    for client in ["java", "librdkafka", "sarama"] {
        for part in KeyPart::all() {
            let (whole, sign) = (Partitioner::named(client).unwrap(), part.separator());
            let name = format!("{client}+{}={}", part.cut().name(), char::from(sign));
            let by = Partitioner::named(&name).unwrap();
            assert!(std::ptr::eq(by, Partitioner::named(by.name()).unwrap()), "{name}");
            // Bytes that differ from the separator in one bit would show a fault in the search.
            let letters = [sign, sign ^ 1, sign ^ 0x80, 0, 0xff, b'a', b'b', b'c', b'd'];
            let mut key = |len| (0..len % 40).map(|_| random.choice(letters).unwrap()).collect();
            let keys: Vec<Vec<u8>> = (0..199).map(&mut key).collect();
            let keys: Vec<_> = keys.iter().map(|key| Some(&key[..])).chain([None]).collect();
            let parts: Vec<_> = keys.iter().map(|key| key.map(|key| cut(part, key))).collect();
            let results = |by: &Partitioner, keys: &[Option<&[u8]>]| {
                let (mut partitions, mut hashes) = ([0; 200], [0; 200]);
                by.place_batch(&Keys::slices(keys), n, &mut partitions).unwrap();
                by.hash_batch(&Keys::slices(keys), &mut hashes).unwrap();
                let singles = keys.iter().map(|&key| (by.place(key, n), by.dividend(key)));
                (partitions, hashes, singles.collect::<Vec<_>>())
            };
            assert_eq!(results(by, &keys), results(whole, &parts), "{name}");
            assert!(!by.rule().unwrap().agrees_with(whole.rule().unwrap(), n));
            assert_eq!(DropIn::named(&name, "client").unwrap().librdkafka_setting(), None);
            assert!(MatchingSetting::find("confluent-kafka", &name).unwrap().row.is_none());
        }
    }
    assert!(PARTITIONERS.iter().all(|listed| !listed.name().contains('+')));
}

#[test]
fn any_name_with_the_same_partitions_can_come_first() {
    for (given, name) in [
        ("kafka-clients@2.8.1+before=@", "java+before=@"),
        ("java@3.9.0+build7+after=:", "java+after=:"),
        ("kafka-python+before= ", "java+before=space"),
        ("librdkafka:murmur2_random+before=:", "java+before=:"),
        ("@confluentinc/kafka-javascript+after=/", "librdkafka:consistent_random+after=/"),
        ("IBM/sarama+after-last=|", "sarama:hash+after-last=|"),
    ] {
        assert_eq!(resolve(given).unwrap().partitioner.name(), name);
    }
}

#[test]
fn any_other_name_gets_the_list_of_what_is_possible() {
    let endings = ["", "before", "before=", "before=::", "first=3", "before=:+after=/"];
    let clients = ["jaba", "kafkajs@1", "librdkafka:murmur2", "kafka-go", "maxwell", ""];
    let names = endings.map(|ending| format!("java+{ending}")).into_iter();
    let names = names.chain(clients.map(|client| format!("{client}+before=:")));
    for name in names.chain(["java@3.9.0+befor=/".into()]) {
        let error = resolve(&name).unwrap_err().to_string();
        assert!(error.contains("before, before-last, after, after-last"), "{error}");
    }
}
