//! Tests the content of the documents, what redaction removes, and that the schemas are right.

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Placement, resolve};
use copartition_analysis::records::{Batch, LabelSource, RecordSource, SourceInfo};
use copartition_analysis::{
    Analysis, CheckConfigOptions, ChooseKeyOptions, CoordinatorInfo, Error, ExplainOptions,
    FindOptions, GroupOptions, Identified, KeyDisplay, KeyOptions, KeysForOptions, MoveCounter,
    ObservedTopic, PartitionCountPeriod, Partitioning, RecordCounter, SimulatedAssigner,
    SpreadCounter, TopicToCompare, TopicWatcher, VerifyOptions, WhereOptions, compare,
    find_matching_settings, find_split_keys, list_clients, make_probe_keys,
};
use copartition_analysis::{
    ReadExtent, SCHEMA_VERSION, SampledSource, ScanOptions, SchemaKey, ShownKey,
};
use copartition_input::{InputFormat, KeyField, ReadOptions, open, parse_settings};
use serde_json::Value;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

const HEADER: &str = "key,partition,offset,timestamp,value,service\n";

const REDACTED: KeyDisplay =
    KeyDisplay { format: copartition_analysis::KeyDisplayFormat::Auto, redact: true };

/// 40 keys that `placed_by` puts on this many partitions, and a record without a key.
fn records(placed_by: &str, n: i64, first_offset: i64) -> Outcome<String> {
    let partitioner = resolve(placed_by)?.partitioner;
    let mut csv = format!("{HEADER},0,{first_offset},1000,v,x\n");
    for i in 1..=40 {
        let key = format!("customer-{i}");
        if let Placement::Partition(partition) =
            partitioner.place(Some(key.as_bytes()), PartitionCount::try_from(n)?)
        {
            let offset = first_offset + i;
            csv += &format!("{key},{partition},{offset},{},v{i},{placed_by}\n", 1000 + offset);
        }
    }
    Ok(csv)
}

fn source(csv: &str) -> Outcome<Box<dyn RecordSource>> {
    let name = |name: &str| Some(name.to_string());
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: name("partition"),
        offset_field: name("offset"),
        timestamp_field: name("timestamp"),
        value_field: name("value"),
        group_by: LabelSource::from_name("field:service"),
        null_token: Some(Vec::new()),
        ..ReadOptions::default()
    };
    let data = std::io::Cursor::new(csv.as_bytes().to_vec());
    Ok(open(InputFormat::Csv, "orders.csv", Box::new(data), &fields)?)
}

/// Records as `scan` gets them from a broker.
struct WholeTopic {
    name: &'static str,
    count: PartitionCount,
    records: Box<dyn RecordSource>,
}

impl RecordSource for WholeTopic {
    fn name(&self) -> &str {
        self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        self.records.read(batch)
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(self.count), ..SourceInfo::default() }
    }
}

impl SampledSource for WholeTopic {
    fn extent(&self) -> ReadExtent {
        ReadExtent { offsets: 41, ..ReadExtent::default() }
    }
}

/// Every document, by the command that prints it: of two topics that differ, of one with both, of
/// one that has grown, and of one with all records on one partition.
fn documents(shown: &KeyDisplay) -> Outcome<Vec<(&'static str, Value)>> {
    let (java, librdkafka) = (records("java", 12, 0)?, records("librdkafka", 12, 0)?);
    let grown = [records("java", 6, 0)?, records("java", 12, 100)?];
    let constant: String = (0..20).map(|i| format!("customer-{i},3,{i},1000,v,x\n")).collect();
    let n = PartitionCount::try_from(12)?;
    let resolved = resolve("java")?;
    let observed = |all: &[&str]| -> Outcome<ObservedTopic> {
        let mut observed = ObservedTopic::new(n, usize::MAX);
        for csv in all {
            observed.read_source(source(csv)?.as_mut())?;
        }
        Ok(observed)
    };
    let both = observed(&[&java, &librdkafka])?;
    let grown = observed(&[&grown[0], &grown[1]])?;
    let upgraded = observed(&[&records("beats@7.6", 12, 0)?, &records("beats", 12, 100)?])?;
    let by_number: String =
        (0..40).map(|i| format!("customer-{i},{},{i},1000,v,x\n", i % 12)).collect();
    let quoted = "\"\"\"customer-1\"\"\",1,40,1000,v,x\n";
    let by_number = observed(&[&format!("{HEADER}{by_number}{quoted}")])?;
    let of_maxwell =
        |i| format!(r#""{{""database"":""shop"",""table"":""t{i}""}}",2,{i},1000,v,x"#) + "\n";
    let by_database =
        observed(&[&format!("{HEADER}{}", (0..20).map(of_maxwell).collect::<String>())])?;
    let mut spread = SpreadCounter::new(&resolved, n, SimulatedAssigner::Apart, 0)?;
    let mut one_partition = SpreadCounter::new(&resolved, n, SimulatedAssigner::Apart, 0)?;
    let mut counts = RecordCounter::new(&resolved, n, SimulatedAssigner::Apart, 0)?;
    counts.read_source(source(&java)?.as_mut())?;
    one_partition.read_source(source(&format!("{HEADER}{constant}"))?.as_mut())?;
    let mut verify =
        VerifyOptions { top: Some(usize::MAX), key_display: *shown, ..Default::default() }
            .start(n)?;
    let to = resolve("librdkafka")?;
    let from = Partitioning { resolved, partition_count: n };
    let mut moves = MoveCounter::new(
        from,
        Partitioning { resolved: to, partition_count: PartitionCount::try_from(18)? },
    );
    let expected = MoveCounter::new(
        from,
        Partitioning { resolved, partition_count: PartitionCount::try_from(20)? },
    );
    for csv in [&java, &librdkafka] {
        spread.read_source(source(csv)?.as_mut())?;
        verify.read_source(source(csv)?.as_mut())?;
        moves.read_source(source(csv)?.as_mut())?;
    }
    let (mut watch, mut batch) =
        (TopicWatcher::new("orders", resolved, n, 1000, shown), Batch::new());
    source(&librdkafka)?.read(&mut batch)?;
    watch.add_batch(&batch);
    let mut choose =
        ChooseKeyOptions { partitions: Some(n), key_display: *shown, ..Default::default() }
            .start()?;
    let busy = (0..40).map(|i| format!("customer-{},{i}\n", i % 2 * i)).collect::<String>();
    let events = ReadOptions { key_field: Some(KeyField::AllFields), ..ReadOptions::default() };
    let busy = Box::new(std::io::Cursor::new(format!("customer,event\n{busy}")));
    choose.read_source(open(InputFormat::Csv, "events.csv", busy, &events)?.as_mut())?;
    let topic = |name: &str, csv: &String| -> Outcome<TopicToCompare> {
        let [name, input, arguments] = [name; 3].map(String::from);
        Ok(TopicToCompare { name, input, cli_arguments: arguments, observed: observed(&[csv])? })
    };
    let topics = [topic("orders", &java)?, topic("payments", &librdkafka)?];
    let made = KeysForOptions {
        partitions: vec![3, 4],
        keys_per_partition: Some(2),
        ..Default::default()
    }
    .run(n)?;
    let given = ["partitioner=consistent".into(), "sticky.partitioning.linger.ms=50".into()];
    let config = CheckConfigOptions { settings: given.into(), target_partitioner: None };
    let services = "services:\n  a: {environment: {Kafka__Partitioner: Murmur2}}\n  b: {environment: {Kafka__Partitioner: Consistent}}\n";
    let services = parse_settings("compose.yml", services.as_bytes())?;
    let services =
        CheckConfigOptions::default().run_with_file("confluent-kafka-dotnet", &services)?;
    let explain = ExplainOptions { all: true, key_display: *shown };
    let (key, sixteen) = (Some(&b"customer-2"[..]), PartitionCount::try_from(16)?);
    let mut find = FindOptions { all_partitions: true, key_display: *shown, ..Default::default() }
        .start(key, n)?;
    find.read_source(source(&librdkafka)?.as_mut(), |_| Ok::<_, Error>(()))?;
    let coordinator = CoordinatorInfo {
        partition_count: n,
        broker: 1,
        address: "broker:9092".into(),
        leaders: Vec::new(),
    };
    let group = GroupOptions { partitions: None, coordinator: Some(coordinator) }.run("my-group");
    let forms = |text: &[u8], key_format| {
        KeyOptions { partitions: Some(n), key_format, key_display: *shown, ..Default::default() }
            .run([text])
    };
    let where_key = WhereOptions {
        history: PartitionCountPeriod::parse_history("6,12")?,
        topic: Some("orders".into()),
        key_display: *shown,
        ..Default::default()
    };
    let mut scan = ScanOptions { key_display: *shown, ..Default::default() }.start(2);
    for (name, csv) in [("orders", &java), ("payments", &librdkafka)] {
        scan.add_topic(&mut WholeTopic { name, count: n, records: source(csv)? });
    }
    let framed = b"\0\0\0\0\x07\x14customer-1".to_vec();
    let versions = [SchemaKey { schema_id: 7, version: Some(1), format: "avro", key: framed }];
    Ok(vec![
        ("where", serde_json::to_value(where_key.run(key, n)?)?),
        ("where", serde_json::to_value(where_key.run_with_versions(&versions, n)?)?),
        ("explain", serde_json::to_value(explain.run(key, sixteen))?),
        ("key", serde_json::to_value(forms(b"customer-1", KeyFormat::Utf8)?)?),
        ("key", serde_json::to_value(forms(b"00ff", KeyFormat::Hex)?)?),
        ("find", serde_json::to_value(find)?),
        ("group", serde_json::to_value(group)?),
        ("spread", serde_json::to_value(spread.to_result(100, shown))?),
        ("spread", serde_json::to_value(one_partition.to_result(100, shown))?),
        ("spread --counts-only", serde_json::to_value(counts.to_result())?),
        ("identify", serde_json::to_value(Identified::new(&both))?),
        ("identify", serde_json::to_value(Identified::new(&grown))?),
        ("identify", serde_json::to_value(Identified::new(&upgraded))?),
        ("identify", serde_json::to_value(Identified::new(&by_number))?),
        ("identify", serde_json::to_value(Identified::new(&by_database))?),
        ("split-keys", serde_json::to_value(find_split_keys(&by_number, shown))?),
        ("split-keys", serde_json::to_value(find_split_keys(&both, shown))?),
        ("verify", serde_json::to_value(verify.finish()?)?),
        ("keys-for", serde_json::to_value(made)?),
        ("probe-keys", serde_json::to_value(make_probe_keys(n))?),
        ("compare", serde_json::to_value(compare(&topics, shown, 100))?),
        ("plan", serde_json::to_value(moves.to_plan(shown))?),
        ("plan", serde_json::to_value(expected.to_plan(shown))?),
        ("choose-key", serde_json::to_value(choose.finish()?)?),
        ("settings", serde_json::to_value(find_matching_settings("librdkafka", "java")?)?),
        ("clients", serde_json::to_value(list_clients())?),
        ("check-config", serde_json::to_value(config.run("confluent-kafka")?)?),
        ("check-config", serde_json::to_value(CheckConfigOptions::default().run("kafkajs")?)?),
        ("check-config", serde_json::to_value(services)?),
        ("scan", serde_json::to_value(scan.finish())?),
        ("watch", serde_json::to_value(watch.evaluate(n, 0).first().ok_or("nothing was found")?)?),
    ])
}

#[test]
fn every_document_starts_with_its_schema() -> Outcome {
    let documents = documents(&KeyDisplay::default())?;
    for (command, document) in &documents {
        assert_eq!(document["schema"], SCHEMA_VERSION, "{command}");
    }
    assert_eq!(documents.len(), 31);
    Ok(())
}

#[test]
fn a_key_is_text_and_hexadecimal_or_a_digest() -> Outcome {
    let cases = [
        (
            Some(&b"user-3"[..]),
            KeyDisplay::default(),
            r#"{"key":"user-3","key_hex":"757365722d33"}"#,
        ),
        (Some(b""), KeyDisplay::default(), r#"{"key":"","key_hex":""}"#),
        (Some(b"\xff"), KeyDisplay::default(), r#"{"key":null,"key_hex":"ff"}"#),
        (None, KeyDisplay::default(), r#"{"key":null,"key_hex":null}"#),
        (Some(b"user-3"), REDACTED, r#"{"key_digest":"92303aa08483"}"#),
        (None, REDACTED, r#"{"key_digest":null}"#),
    ];
    for (key, shown, json) in cases {
        assert_eq!(serde_json::to_string(&ShownKey::new(key, &shown))?, json);
    }
    Ok(())
}

#[test]
fn redacted_documents_hold_no_key() -> Outcome {
    let hex = copartition_analysis::key_hex(b"customer-");
    let has_keys = |shown: &KeyDisplay| -> Outcome<Vec<&'static str>> {
        let holds = |document: &Value| {
            let text = document.to_string();
            text.contains("customer-") || text.contains(&hex)
        };
        let documents = documents(shown)?;
        Ok(documents.iter().filter(|(_, it)| holds(it)).map(|(command, _)| *command).collect())
    };
    assert_eq!(
        has_keys(&KeyDisplay::default())?,
        [
            "where",
            "where",
            "explain",
            "key",
            "find",
            "spread",
            "spread",
            "split-keys",
            "split-keys",
            "verify",
            "compare",
            "plan",
            "choose-key",
            "watch"
        ]
    );
    assert!(has_keys(&REDACTED)?.is_empty());
    Ok(())
}

#[test]
fn a_plan_lists_every_key_that_moves_and_nothing_without_keys() -> Outcome {
    let documents = documents(&KeyDisplay::default())?;
    let plans: Vec<&Value> =
        documents.iter().filter(|it| it.0 == "plan").map(|(_, document)| document).collect();
    let [counted, expected] = plans.as_slice() else { return Err("two are wanted".into()) };
    let moved = counted["moved"].as_array().ok_or("moved is wanted")?;
    assert_eq!(Some(moved.len() as u64), counted["moved_keys"].as_u64());
    assert!(moved.len() > 30);
    for absent in ["keys", "moved_keys", "flows", "moved"] {
        assert!(expected.get(absent).is_none(), "{absent}");
    }
    Ok(())
}

mod schema {
    use std::collections::BTreeMap;

    use copartition_analysis::schemas;
    use serde_json::{Map, Value};

    use super::{KeyDisplay, Outcome, REDACTED, documents};

    /// The schemas leave these members out. Each stands beside the one that replaced it.
    const DEPRECATED: [(&str, &str); 7] = [
        ("checklist", "checklists"),
        ("hash_luck", "hash_chance"),
        ("missing_key", "null_key"),
        ("missing_key_records", "null_key_records"),
        ("same_missing_key", "same_null_key"),
        ("taken_for", "resolved_to"),
        ("unkeyed_records", "unassigned_records"),
    ];

    /// The number of objects that were checked with each part's schema, by the part's name.
    type Held = BTreeMap<String, usize>;

    /// Checks a value with its schema. A field that is not in the schema is an error, like a
    /// missing one.
    fn hold(value: &Value, schema: &Value, root: &Value, held: &mut Held) -> Outcome {
        if let Some(name) = schema["$ref"].as_str().and_then(|it| it.strip_prefix("#/$defs/")) {
            *held.entry(name.into()).or_default() += 1;
            let part = root["$defs"].get(name).ok_or(name)?;
            return hold(value, part, root, held).map_err(|why| format!("{name}: {why}").into());
        }
        if let Some(choices) = schema["anyOf"].as_array() {
            let choice =
                choices.iter().find(|choice| (choice["type"] == "null") == value.is_null());
            return hold(value, choice.ok_or("no choice fits")?, root, held);
        }
        if let Some(choices) = schema["oneOf"].as_array() {
            let is_known = choices.iter().any(|choice| choice["const"] == *value);
            return is_known.then_some(()).ok_or_else(|| format!("{value} is not known").into());
        }
        let is = match value {
            Value::Null => "null",
            Value::Bool(_) => "boolean",
            Value::Number(number) if number.is_f64() => "number",
            Value::Number(_) => "integer",
            Value::String(_) => "string",
            Value::Array(_) => "array",
            Value::Object(_) => "object",
        };
        let types = match &schema["type"] {
            Value::Array(types) => types.clone(),
            one => vec![one.clone()],
        };
        if !types.iter().any(|wanted| wanted == is) {
            return Err(format!("wanted {types:?}, got {value}").into());
        }
        for item in value.as_array().into_iter().flatten() {
            hold(item, &schema["items"], root, held)?;
        }
        let none = Map::new();
        let fields = value.as_object().unwrap_or(&none);
        for (name, field) in fields {
            if DEPRECATED.iter().any(|(old, now)| old == name && fields.contains_key(*now)) {
                continue;
            }
            let of_its_name = schema["properties"].get(name);
            let wanted = of_its_name.unwrap_or(&schema["additionalProperties"]);
            hold(field, wanted, root, held).map_err(|why| format!("{name}: {why}"))?;
        }
        for name in schema["required"].as_array().into_iter().flatten() {
            let name = name.as_str().unwrap_or_default();
            if is == "object" && !fields.contains_key(name) {
                return Err(format!("{name} is missing").into());
            }
        }
        Ok(())
    }

    #[test]
    fn a_schema_describes_its_document() -> Outcome {
        let schemas = schemas();
        let mut held = Held::new();
        for (command, document) in
            [documents(&KeyDisplay::default())?, documents(&REDACTED)?].concat()
        {
            let schema = schemas.iter().find(|it| it.0 == command).ok_or(command)?.1.as_value();
            hold(&document, schema, schema, &mut held)
                .map_err(|why| format!("{command}: {why}"))?;
        }
        let parts = schemas.iter().filter_map(|it| it.1.as_value()["$defs"].as_object());
        for name in parts.flat_map(|parts| parts.keys()) {
            assert!(held.contains_key(name), "no document here has a {name}");
        }
        assert!(held.len() > 30, "{} parts", held.len());
        Ok(())
    }

    #[test]
    fn a_name_is_one_part_and_every_field_is_described() {
        let schemas = schemas();
        let mut shapes: BTreeMap<&str, &Value> = BTreeMap::new();
        let mut fields = 0;
        for (command, schema) in &schemas {
            let schema = schema.as_value();
            let title = schema["title"].as_str().unwrap_or_default();
            assert!(shapes.insert(title, schema).is_none(), "{title}");
            for (name, part) in schema["$defs"].as_object().into_iter().flatten() {
                let known = *shapes.entry(name).or_insert(part);
                assert_eq!(known, part, "{command}: {name}");
            }
        }
        for (name, shape) in &shapes {
            assert!(shape["description"].is_string(), "{name}");
            for (field, described) in shape["properties"].as_object().into_iter().flatten() {
                assert!(described["description"].is_string(), "{name}.{field}");
                fields += 1;
            }
        }
        assert!(shapes.len() > 40 && fields > 200, "{} parts, {fields} fields", shapes.len());
    }
}
