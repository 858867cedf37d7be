//! Tools that hash something else than the record's key. `tests/vectors/` proves where each puts given
//! bytes, and these tests check which bytes are given.

#![expect(clippy::unwrap_used, reason = "a test stops at what it does not expect")]

use copartition::{PartitionCount, Partitioner, Placement, resolve};
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::report::Severity;
use copartition_analysis::{
    Analysis, AnalysisResult, Error, ErrorKind, ExplainOptions, FindOptions, Identified,
    IdentifyOptions, KeyDisplay, PlanOptions, SpreadOptions, TopicWatcher, Verified, VerifyOptions,
    place_record,
};
use copartition_input::{InputFormat, ReadOptions, open};
use serde_json::{Value, json};

/// A record's key, its partition if it is known, and its value.
type Record = (Option<String>, Option<u32>, Value);

/// Maxwell puts the database shop on this partition of 20.
const SHOP: u32 = 2;

fn count(n: u32) -> PartitionCount {
    PartitionCount::new(n).unwrap()
}

fn source(records: &[Record]) -> Box<dyn RecordSource> {
    let line = |(key, partition, value): &Record| {
        json!({"key": key, "partition": partition, "value": value.to_string()}).to_string() + "\n"
    };
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: records.iter().any(|it| it.1.is_some()).then(|| "partition".into()),
        value_field: Some("value".into()),
        ..ReadOptions::default()
    };
    let text = std::io::Cursor::new(records.iter().map(line).collect::<String>());
    open(InputFormat::Ndjson, "topic", Box::new(text), &fields).unwrap()
}

fn answer<A: Analysis>(started: Result<A, Error>, records: &[Record]) -> Result<A::Output, Error> {
    let mut analysis = started?;
    analysis.read_source(source(records).as_mut())?;
    analysis.finish()
}

fn verify(name: &str, n: u32, records: &[Record]) -> Verified {
    let options = VerifyOptions { partitioner: resolve(name).ok(), ..VerifyOptions::default() };
    answer(options.start(count(n)), records).unwrap()
}

fn identify(n: u32, records: &[Record]) -> Identified {
    answer(IdentifyOptions::default().start(count(n)), records).unwrap()
}

fn placed(name: &str, key: &[u8], n: u32) -> Result<Placement, ErrorKind> {
    place_record(Partitioner::named(name).unwrap(), Some(key), count(n)).map_err(|why| why.kind())
}

/// Where the core puts these bytes. `tests/vectors/` proves that for each partitioner.
fn of_bytes(name: &str, bytes: &str, n: u32) -> u32 {
    let by = Partitioner::named(name).unwrap();
    by.partition(Some(bytes.as_bytes()), count(n)).unwrap().unwrap()
}

fn maxwell_key(id: u32) -> String {
    format!(r#"{{"database":"shop","table":"users","pk.id":{id}}}"#)
}

fn maxwell_topic(partition: impl Fn(u32) -> Option<u32>) -> Vec<Record> {
    (0..60).map(|id| (Some(maxwell_key(id)), partition(id), json!({}))).collect()
}

fn without_keys(value: &Value) -> Vec<Record> {
    (0..60).map(|id| (None, Some(id * id % 5), value.clone())).collect()
}

fn open_protocol(event: &str) -> Vec<u8> {
    [&1_u64.to_be_bytes(), &(event.len() as u64).to_be_bytes(), event.as_bytes()].concat()
}

#[test]
fn the_input_is_taken_from_a_key_that_contains_it() {
    let row = open_protocol(r#"{"ts":1,"scm":"shop","tbl":"users","t":1}"#);
    let two_columns = br#"{"database":"shop","table":"users","pk.z":"eu","pk.a":7}"#;
    let cases: [(&str, &[u8], &str); 11] = [
        ("maxwell", two_columns, "shop"),
        ("maxwell", b"shop", "shop"),
        ("maxwell:murmur3_table", two_columns, "users"),
        ("maxwell:primary_key", two_columns, "eu7"),
        ("maxwell:primary_key", br#"["shop","users",[{"z":"eu"},{"a":7}]]"#, "eu7"),
        ("maxwell:primary_key", br#"{"database":"a","table":"b","_uuid":"c"}"#, "ab"),
        ("maxwell:primary_key", br#"{"database":"a","table":"b","pk.id":null}"#, "None"),
        ("ticdc", &row, "shop\tusers"),
        ("ticdc", b"shop.users", "shop\tusers"),
        ("materialize", b"\0\0\0\0\x07payload", "payload"),
        ("materialize", b"\0\0\0\0\0\0\0\x07", "\0\0\0\0\0\0\0\x07"),
    ];
    for (name, key, input) in cases {
        let wanted = Placement::Partition(of_bytes(name, input, 1000));
        assert_eq!(placed(name, key, 1000), Ok(wanted), "{name}: {input}");
    }
    let progress = open_protocol(r#"{"ts":1,"t":3}"#);
    assert_eq!(placed("ticdc", &progress, 6), Ok(Placement::Unassigned));
}

#[test]
fn a_key_without_the_input_gets_no_partition() {
    let row = open_protocol(r#"{"ts":1,"scm":"shop","tbl":"users","t":1}"#);
    let cases: [(&str, &[u8]); 8] = [
        ("maxwell", br#"{"id":1}"#),
        ("maxwell:column", br#"{"database":"a","table":"b","pk.id":1}"#),
        ("maxwell:primary_key", br#"{"database":"a","table":"b","pk.id":1.50}"#),
        ("debezium:partition_routing", br#"{"id":1}"#),
        ("canal", b"42"),
        ("ticdc", b"42"),
        ("ticdc:columns", &row),
        ("materialize:partition_by", b"42"),
    ];
    for (name, key) in cases {
        assert_eq!(placed(name, key, 6), Err(ErrorKind::CannotTell), "{name}");
    }
}

#[test]
fn verify_judges_maxwell_by_the_database() {
    assert_eq!(verify("maxwell", 20, &maxwell_topic(|_| Some(SHOP))).totals.passed, Some(true));
    let stray = verify("maxwell", 20, &maxwell_topic(|id| Some(SHOP + u32::from(id == 9))));
    assert_eq!((stray.totals.passed, stray.totals.wrong_records), (Some(false), 1));
    assert_eq!(stray.mismatches.first().unwrap().wanted, [SHOP]);
}

#[test]
fn verify_cannot_tell_without_the_input() {
    for name in ["canal", "ticdc", "beats:fields", "spring-cloud-stream", "event-hubs"] {
        let verified = verify(name, 5, &without_keys(&json!({})));
        assert_eq!((verified.totals.passed, verified.totals.wrong_records), (None, 0), "{name}");
    }
}

#[test]
fn a_key_counts_as_the_partition_key_only_if_it_fits() {
    let name = "spring-cloud-stream";
    let topic = |hashed: fn(u32) -> String| -> Vec<Record> {
        let record = |id| (Some(format!("k{id}")), Some(of_bytes(name, &hashed(id), 6)), json!(0));
        (0..60).map(record).collect()
    };
    assert_eq!(verify(name, 6, &topic(|id| format!("k{id}"))).totals.passed, Some(true));
    let stray = verify(name, 6, &topic(|id| format!("k{}", id.max(1))));
    assert_eq!((stray.totals.passed, stray.totals.wrong_records), (Some(false), 1));
    let other = verify(name, 6, &topic(|id| format!("tenant-{}", id / 7)));
    assert_eq!((other.totals.passed, other.mismatches.len()), (None, 0));
}

#[test]
fn spread_and_plan_take_the_input_or_cannot_tell() {
    let by = |name| resolve(name).ok();
    let spread = |name| SpreadOptions { partitioner: by(name), ..SpreadOptions::default() };
    let plan = |name| PlanOptions {
        partitioner: by(name),
        to_partitions: Some(count(40)),
        ..PlanOptions::default()
    };
    let keys = maxwell_topic(|_| None);

    let loads = answer(spread("maxwell").start(count(20)), &keys).unwrap().per_partition;
    assert_eq!(loads.get(SHOP as usize).unwrap().records, 60);
    let counts = answer(spread("maxwell").start_counts_only(count(20)), &keys).unwrap();
    assert_eq!(counts.per_partition.get(SHOP as usize).unwrap().records, 60);
    let flows = answer(plan("maxwell").start(count(20)), &keys).unwrap().flows.unwrap();
    assert_eq!(flows.iter().map(|it| (it.from, it.keys)).collect::<Vec<_>>(), [(SHOP, 60)]);

    let errors = [
        answer(spread("maxwell:column").start(count(20)), &keys).err(),
        answer(spread("maxwell:column").start_counts_only(count(20)), &keys).err(),
        answer(plan("maxwell:column").start(count(20)), &keys).err(),
    ];
    assert_eq!(errors.map(|why| why.unwrap().kind()), [ErrorKind::CannotTell; 3]);
}

#[test]
fn find_reads_the_partition_of_the_database() {
    let start = |key: &str| {
        let options = FindOptions { partitioner: resolve("maxwell").ok(), ..Default::default() };
        let started = options.start(Some(key.as_bytes()), count(20));
        started.map(|find| find.placed_on).map_err(|why| why.kind())
    };
    assert_eq!(start(&maxwell_key(1)), Ok(Some(SHOP)));
    assert_eq!(start("42"), Err(ErrorKind::CannotTell));
}

#[test]
fn watch_finds_no_fault_in_what_it_cannot_judge() {
    let watched = |name| {
        let mut watch =
            TopicWatcher::new("t", resolve(name).unwrap(), count(20), 100, &KeyDisplay::default());
        let mut batch = Batch::new();
        source(&maxwell_topic(|_| Some(SHOP))).read(&mut batch).unwrap();
        watch.add_batch(&batch);
        for now in [0, 60_000] {
            watch.evaluate(count(20), now);
        }
        (watch.totals().wrong_records() > 0, watch.inconclusive_reason().is_some())
    };
    assert_eq!(watched("maxwell"), (false, false));
    assert_eq!(watched("maxwell:column"), (false, true));
    assert_eq!(watched("spring-cloud-stream"), (false, true));
    assert_eq!(watched("java"), (true, false));
}

#[test]
fn explain_says_which_partitions_are_not_by_the_key() {
    let explained = ExplainOptions::default().run(Some(maxwell_key(1).as_bytes()), count(20));
    let of = |name| explained.answers.iter().find(|it| it.partitioner.name() == name).unwrap();
    assert_eq!((of("maxwell").partition, of("maxwell").is_assumed), (Some(SHOP), false));
    assert_eq!((of("canal").partition, of("canal").placement), (None, "unknown"));
    assert!(of("event-hubs").is_assumed);
}

#[test]
fn identify_finds_maxwells_setting_in_its_keys() {
    let by_database = identify(20, &maxwell_topic(|_| Some(SHOP)));
    assert_eq!(by_database.partitioner, Some("maxwell"));
    assert_eq!(by_database.to_report("t", 0).severity(), Severity::Ok);
    let by_id = maxwell_topic(|id| Some(of_bytes("maxwell", &id.to_string(), 20)));
    assert_eq!(identify(20, &by_id).partitioner, Some("maxwell:primary_key"));
    let by_column = identify(20, &maxwell_topic(|id| Some(id * id % 19)));
    assert_eq!(by_column.to_report("t", 0).severity(), Severity::Unknown);
    let tool = by_column.identification.tool.unwrap();
    assert_eq!((tool.client, tool.partitioner), ("maxwell", None));
}

#[test]
fn identify_names_the_tool_by_its_values() {
    let cases = [
        (json!({"data": [{"id": "1"}], "database": "a", "table": "b"}), Some("canal")),
        (json!({"data": [{}], "database": "a", "table": "b", "_tidb": {}}), Some("ticdc")),
        (json!({"version": 1, "commitTs": 1, "buildTs": 2}), Some("ticdc")),
        (json!({"data": {}, "database": "a", "table": "b", "type": "insert"}), Some("maxwell")),
        (json!({"payload": {"op": "c", "source": {"connector": "mysql"}}}), Some("debezium")),
        (json!({"@timestamp": "", "@metadata": {"beat": "filebeat"}}), Some("beats")),
        (json!({"database": "a", "table": "b"}), None),
    ];
    for (value, client) in cases {
        let found = identify(5, &without_keys(&value)).identification;
        assert_eq!(found.tool.as_ref().map(|tool| tool.client), client, "{value}");
        let setting = found.tool.and_then(|tool| tool.input_setting);
        assert!(setting.is_none_or(|setting| found.sentence.contains(setting)), "{value}");
    }
}

#[test]
fn identify_names_no_tool_if_a_rule_explains_the_keys() {
    let by_java = maxwell_topic(|id| Some(of_bytes("java", &maxwell_key(id), 20)));
    let found = identify(20, &by_java);
    assert_eq!((found.partitioner, found.identification.tool.is_none()), (Some("java"), true));
}

#[test]
fn identify_names_materialize_and_event_hubs() {
    for name in ["materialize", "event-hubs"] {
        let keys = (0..60).map(|id| format!(r#"{{"id":{id}}}"#));
        let record = |key: String| (Some(key.clone()), Some(of_bytes(name, &key, 6)), json!({}));
        assert_eq!(identify(6, &keys.map(record).collect::<Vec<_>>()).partitioner, Some(name));
    }
}
