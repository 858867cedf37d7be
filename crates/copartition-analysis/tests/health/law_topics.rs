//! Generates the topics on which `laws.rs` compares the commands. Each kind is healthy or faulty by
//! construction, and a seed chooses its size, its partition count and the order of its records.

use std::ops::Range;

use copartition::key::schema_id_prefix;
use fastrand::Rng;

use crate::TestResult;
use crate::history::{START, partition_by_rule};
use crate::key_form::{Entity, KeyForm};

/// What is true of a kind of topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Truth {
    /// No command may report a fault.
    Healthy,
    /// The topic is as its owner intends, but its records can look like those of a faulty one.
    Intended,
    Faulty,
}

/// A record as the commands see it.
#[derive(Clone)]
pub(crate) struct Record {
    pub(crate) key: Option<Vec<u8>>,
    pub(crate) partition: u32,
    pub(crate) is_tombstone: bool,
    /// The partition in a dead letter's header.
    pub(crate) source_partition: Option<u32>,
    /// Whether the record has the headers of Kafka Connect's dead letters.
    pub(crate) is_from_connect: bool,
}

/// A generated topic, and the partitioner that its owner expects.
pub(crate) struct TopicKind {
    pub(crate) label: &'static str,
    pub(crate) truth: Truth,
    pub(crate) records: Vec<Record>,
    pub(crate) partition_count: u32,
    pub(crate) partitioner: &'static str,
}

/// A producer, which sends each of its ids twice.
#[derive(Clone)]
struct Producer {
    form: KeyForm,
    rule: &'static str,
    partition_count: u32,
    family: &'static str,
    ids: Range<u32>,
    /// How many bytes at the end of a key are not hashed.
    unhashed_bytes: usize,
    /// The id of a schema, if the key is sent as an Avro string.
    schema_id: Option<u32>,
}

impl Producer {
    fn send(&self, rng: &mut Rng) -> TestResult<Vec<Record>> {
        const DAY: i64 = 86_400_000;
        let mut records = Vec::new();
        for number in self.ids.clone().chain(self.ids.clone()) {
            let entity = Entity { family: self.family, number };
            let mut key =
                self.form.serialize(entity, START + DAY * rng.i64(0..5)).ok_or("no key")?;
            if let Some(schema_id) = self.schema_id {
                key = schema_id_prefix(schema_id, &[&[2 * key.len() as u8], &key[..]].concat());
            }
            let hashed = key.get(..key.len() - self.unhashed_bytes).ok_or("a short key")?;
            let partition = partition_by_rule(self.rule, hashed, self.partition_count)?;
            records.push(new_record(Some(key), partition));
        }
        rng.shuffle(&mut records);
        Ok(records)
    }
}

const fn new_record(key: Option<Vec<u8>>, partition: u32) -> Record {
    Record { key, partition, is_tombstone: false, source_partition: None, is_from_connect: false }
}

/// Returns the records as dead letters that keep their partitions.
fn with_headers(records: &[Record]) -> Vec<Record> {
    let add_header = |record: Record| Record { source_partition: Some(record.partition), ..record };
    records.iter().cloned().map(add_header).collect()
}

/// Returns the records as dead letters of Kafka Connect.
fn from_connect(records: &[Record]) -> Vec<Record> {
    records.iter().cloned().map(|record| Record { is_from_connect: true, ..record }).collect()
}

fn first(records: &[Record], count: usize) -> Vec<Record> {
    records.iter().take(count).cloned().collect()
}

fn to_tombstones(records: &[Record]) -> Vec<Record> {
    first(records, 30).into_iter().map(|record| Record { is_tombstone: true, ..record }).collect()
}

/// Returns 20 records with the same key for each partition.
fn on_every_partition(key: Option<&[u8]>, count: u32) -> Vec<Record> {
    (0..20 * count).map(|index| new_record(key.map(Vec::from), index % count)).collect()
}

/// Returns the records of a producer that decodes binary keys as UTF-8, and those of a correct one.
fn damaged_and_intact(ids: Range<u32>, count: u32) -> TestResult<[Vec<Record>; 2]> {
    let (mut damaged, mut intact) = (Vec::new(), Vec::new());
    for id in ids {
        let key = (id * 7).to_be_bytes().to_vec();
        let text = String::from_utf8_lossy(&key).into_owned().into_bytes();
        for (records, key) in [(&mut damaged, text), (&mut intact, key)] {
            let partition = partition_by_rule("murmur2", &key, count)?;
            records.push(new_record(Some(key), partition));
        }
    }
    Ok([damaged, intact])
}

/// Returns every kind of topic.
pub(crate) fn generate_kinds(rng: &mut Rng) -> TestResult<Vec<TopicKind>> {
    use KeyForm::{Avro, Digits, Json, Long, Session, Text, Window, WindowStore};

    let count = rng.choice([6, 8, 12, 16]).ok_or("no count")?;
    let ids = 1000..rng.u32(1080..1140);
    let java = Producer {
        form: Text,
        rule: "murmur2",
        partition_count: count,
        family: "customer",
        ids: ids.clone(),
        unhashed_bytes: 0,
        schema_id: None,
    };
    let in_form = |form| Producer { form, ..java.clone() };
    let inner_key = |form, unhashed_bytes| Producer { unhashed_bytes, ..in_form(form) };
    let with_other_ids = |producer: &Producer| Producer { ids: 2000..2100, ..producer.clone() };
    let with_short_ids = |schema_id| Producer { schema_id: Some(schema_id), ..in_form(Digits) };
    let crc32 = Producer { rule: "crc32", ..java.clone() };
    let smaller = Producer { partition_count: count / 2, ..java.clone() };

    let mut order = rng.fork();
    let mut mix = |parts: &[&Vec<Record>]| {
        let mut records = chain(parts);
        order.shuffle(&mut records);
        records
    };
    let mut send = |producer: &Producer| producer.send(rng);
    let (text, json) = (send(&java)?, send(&in_form(Json))?);
    let (digits, long) = (send(&in_form(Digits))?, send(&in_form(Long))?);
    let (schema_1, schema_2) = (send(&in_form(Avro(1)))?, send(&in_form(Avro(2)))?);
    let short_ids = mix(&[&send(&with_short_ids(1))?, &send(&with_short_ids(2))?]);
    let (by_crc32, others_by_crc32) = (send(&crc32)?, send(&with_other_ids(&crc32))?);
    let (old_count, others_by_old_count) = (send(&smaller)?, send(&with_other_ids(&smaller))?);
    let [damaged, intact] = damaged_and_intact(ids, count)?;
    let keyless_letters = from_connect(&vec![new_record(None, 0); 3 * digits.len()]);
    let replayed = with_headers(&first(&text, 1));
    let dead_letters = with_headers(&mix(&[&old_count, &by_crc32]));
    // Spring lets Java's client choose a partition if the topic lacks the one in the header.
    let mut of_larger_source =
        with_headers(&send(&Producer { partition_count: 4 * count, ..java.clone() })?);
    for record in of_larger_source.iter_mut().filter(|record| record.partition >= count) {
        let key = record.key.as_deref().unwrap_or_default();
        record.partition = partition_by_rule("murmur2", key, count)?;
    }
    let ignored_keys = (0..).zip(&text).map(|(at, it)| new_record(it.key.clone(), at % count));

    let healthy = [
        ("text", text.clone()),
        ("long", long.clone()),
        ("one schema", schema_1.clone()),
        ("tombstones", chain(&[&text, &to_tombstones(&text)])),
        ("null keys", mix(&[&text, &on_every_partition(None, count)])),
        ("windows", send(&inner_key(Window, 8))?),
        ("sessions", send(&inner_key(Session, 16))?),
        ("window store", send(&inner_key(WindowStore, 12))?),
        ("two types, other ids", mix(&[&schema_1, &send(&with_other_ids(&in_form(Avro(2))))?])),
        ("one replayed dead letter", chain(&[&text, &replayed])),
        ("dead letters of two sources", dead_letters.clone()),
        (
            "dead letters of a larger source",
            mix(&[&of_larger_source, &first(&with_headers(&by_crc32), 20)]),
        ),
        ("dead letters in two forms", with_headers(&mix(&[&digits, &long]))),
        ("Connect's dead letters in two forms", from_connect(&mix(&[&digits, &long]))),
    ];
    let intended = [
        ("heartbeats", mix(&[&text, &on_every_partition(Some(b"heartbeat"), count)])),
        ("mirror of a smaller topic", old_count.clone()),
        ("two types, short ids", short_ids.clone()),
        ("two types, long ids", mix(&[&schema_1, &schema_2])),
        ("dead letters without headers", mix(&[&text, &others_by_old_count])),
    ];
    let faulty = [
        ("two partitioners", mix(&[&text, &by_crc32])),
        ("two partitioners, no split yet", mix(&[&text, &others_by_crc32])),
        ("another partitioner from some time", chain(&[&text, &by_crc32])),
        ("stale count", chain(&[&old_count, &mix(&[&text, &old_count])])),
        ("growth", chain(&[&old_count, &text])),
        ("ignored keys", ignored_keys.collect()),
        ("tombstones of another client", chain(&[&text, &to_tombstones(&by_crc32)])),
        ("text, then JSON", chain(&[&text, &json])),
        ("text beside JSON", mix(&[&text, &json])),
        ("tombstones in another form", chain(&[&text, &to_tombstones(&json)])),
        ("digits, then long", chain(&[&digits, &long])),
        ("text, then a schema", chain(&[&text, &schema_1])),
        ("new schema", chain(&[&schema_1, &schema_2])),
        ("new schema for ten records", chain(&[&schema_1, &first(&schema_2, 10)])),
        ("schema rollback", chain(&[&schema_1, &schema_2, &schema_1])),
        ("late records of the old schema", chain(&[&schema_1, &schema_2, &first(&schema_1, 30)])),
        ("new schema in one service", chain(&[&schema_1, &mix(&[&schema_1, &schema_2])])),
        ("new schema in one service, short ids", short_ids),
        ("damaged keys", damaged.clone()),
        ("damaged keys of one producer", mix(&[&damaged, &intact])),
        ("copied windows", send(&in_form(Window))?),
        ("copied sessions", send(&in_form(Session))?),
        ("copied window store", send(&in_form(WindowStore))?),
        (
            "a foreign producer, then dead letters",
            chain(&[&first(&by_crc32, 60), &with_headers(&old_count)]),
        ),
        (
            "dead letters, then a foreign producer",
            chain(&[&with_headers(&old_count), &first(&by_crc32, 60)]),
        ),
        ("Connect's dead letters with split keys", from_connect(&mix(&[&text, &by_crc32]))),
        (
            "two forms, and some of Connect's dead letters",
            mix(&[&digits, &long, &first(&from_connect(&long), 20)]),
        ),
        (
            "two forms, and more dead letters without a key",
            mix(&[&digits, &long, &keyless_letters]),
        ),
        ("two forms, and a replayed dead letter", chain(&[&replayed, &text, &json])),
        (
            "two partitioners, and a replayed dead letter",
            chain(&[&by_crc32, &text, &text, &replayed]),
        ),
        (
            "dead letters replayed after growth",
            chain(&[&text, &first(&with_headers(&old_count), 60)]),
        ),
    ];

    let new_kind = |truth, (label, records)| TopicKind {
        label,
        truth,
        records,
        partition_count: count,
        partitioner: "java",
    };
    let mut kinds = Vec::new();
    kinds.extend(healthy.map(|kind| new_kind(Truth::Healthy, kind)));
    kinds.extend(intended.map(|kind| new_kind(Truth::Intended, kind)));
    kinds.extend(faulty.map(|kind| new_kind(Truth::Faulty, kind)));

    let spread = mix(&[&by_crc32, &on_every_partition(Some(b""), count)]);
    let spread = new_kind(Truth::Intended, ("spread empty key", spread));
    kinds.push(TopicKind { partitioner: "librdkafka", ..spread });
    let on_partition_0 = chain(&[&text, &json]).into_iter().map(|record| new_record(record.key, 0));
    let two_forms = new_kind(Truth::Faulty, ("two forms, one partition", on_partition_0.collect()));
    kinds.push(TopicKind { partition_count: 1, ..two_forms });
    Ok(kinds)
}

fn chain(parts: &[&Vec<Record>]) -> Vec<Record> {
    parts.iter().copied().flatten().cloned().collect()
}

/// Adds up to three records before and up to three after the topic's own: replayed dead letters,
/// and records with a null key or with a key of another kind.
pub(crate) fn add_odd_records(kind: &mut TopicKind, rng: &mut Rng) -> TestResult {
    use KeyForm::{Avro, Empty, Long, Null, Text, Uuid, WindowStore};

    for is_before in [true, false] {
        for number in 9000..rng.u32(9000..=9003) {
            let form = rng.choice([Null, Empty, Text, Long, Uuid, Avro(9), WindowStore]);
            let key = form.ok_or("no form")?.serialize(Entity { family: "odd", number }, START);
            let hashed = key.as_deref().unwrap_or_default();
            let partition = partition_by_rule("murmur2", hashed, kind.partition_count)?;
            let mut record = new_record(key, partition);
            if rng.bool() {
                record.source_partition = Some(partition);
            }
            kind.records.insert(if is_before { 0 } else { kind.records.len() }, record);
        }
    }
    Ok(())
}
