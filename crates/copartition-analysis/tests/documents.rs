//! Tests the JSON documents that the commands print: their common fields, key redaction, and that
//! each document matches its JSON schema.
//!
//! [`all_documents`] builds at least one document per command. Together they must contain every
//! type that the schemas define, so a new result type needs a document there.

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Placement, resolve};
use copartition_analysis::records::{Batch, LabelSource, RecordSource, SourceInfo};
use copartition_analysis::{
    Analysis, CheckConfigOptions, ChooseKeyOptions, CoordinatorInfo, Error, ExplainOptions,
    FindOptions, GroupOptions, GroupProgress, Identified, KeyDisplay, KeyOptions, KeysForOptions,
    MoveCounter, ObservedTopic, PartitionCountPeriod, Partitioning, RecordCounter,
    SimulatedAssigner, SpreadCounter, TopicToCompare, TopicWatcher, VerifyOptions, WhereOptions,
    compare, find_matching_settings, find_split_keys, list_clients, make_probe_keys,
};
use copartition_analysis::{
    ReadExtent, SCHEMA_VERSION, SampledSource, ScanOptions, SchemaKey, SchemaLanguage, ShownKey,
};
use copartition_input::{InputFormat, KeyField, ReadOptions, open, parse_settings};
use serde_json::{Value, to_value};

use crate::consumer_group::stable_group;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// The header of the CSV dumps in this file.
const HEADER: &str = "key,partition,offset,timestamp,value,service\n";

/// Displays each key as a digest instead of its bytes.
const REDACTED: KeyDisplay =
    KeyDisplay { format: copartition_analysis::KeyDisplayFormat::Auto, redact: true };

/// Returns a CSV with one null key, and 40 keys on the partitions that `client` chooses.
fn records_csv(client: &str, partition_count: i64, first_offset: i64) -> TestResult<String> {
    let partitioner = resolve(client)?.partitioner;
    let mut csv = format!("{HEADER},0,{first_offset},1000,v,x\n");
    for i in 1..=40 {
        let key = format!("customer-{i}");
        if let Placement::Partition(partition) =
            partitioner.place(Some(key.as_bytes()), PartitionCount::try_from(partition_count)?)
        {
            let offset = first_offset + i;
            csv += &format!("{key},{partition},{offset},{},v{i},{client}\n", 1000 + offset);
        }
    }
    Ok(csv)
}

/// Opens a CSV that starts with [`HEADER`]. The `service` column labels the records.
fn open_csv(csv: &str) -> TestResult<Box<dyn RecordSource>> {
    let name = |name: &str| Some(name.to_string());
    let options = ReadOptions {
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
    Ok(open(InputFormat::Csv, "orders.csv", Box::new(data), &options)?)
}

/// A source of 41 records that knows its partition count, like a topic that `scan` reads from a
/// broker.
struct FakeTopic {
    name: &'static str,
    count: PartitionCount,
    records: Box<dyn RecordSource>,
}

impl RecordSource for FakeTopic {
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

impl SampledSource for FakeTopic {
    fn extent(&self) -> ReadExtent {
        ReadExtent { offsets: 41, ..ReadExtent::default() }
    }
}

/// A command's name, and a JSON document that the command prints.
type Document = (&'static str, Value);

/// The partition count of the test topics, unless stated otherwise.
const PARTITION_COUNT: PartitionCount = PartitionCount::new(12).expect("12 is a partition count");

/// The key that `where`, `explain` and `find` look up.
const KEY: Option<&[u8]> = Some(b"customer-2");

/// Reads all `csvs` into one topic.
fn observe(csvs: &[&str]) -> TestResult<ObservedTopic> {
    let mut observed = ObservedTopic::new(PARTITION_COUNT, usize::MAX);
    for csv in csvs {
        observed.read_source(open_csv(csv)?.as_mut())?;
    }
    Ok(observed)
}

/// The inputs that several commands share: the same 40 keys as two clients partition them.
struct Inputs {
    java: String,
    librdkafka: String,
}

/// Returns the documents of all commands, with keys displayed according to `key_display`.
fn all_documents(key_display: &KeyDisplay) -> TestResult<Vec<Document>> {
    let inputs =
        Inputs { java: records_csv("java", 12, 0)?, librdkafka: records_csv("librdkafka", 12, 0)? };

    let mut documents = single_key_documents(&inputs, key_display)?;
    documents.push(group_document()?);
    documents.extend(spread_documents(&inputs, key_display)?);
    documents.extend(identify_and_split_keys_documents(&inputs, key_display)?);
    documents.push(verify_document(&inputs, key_display)?);
    documents.extend(generated_key_documents()?);
    documents.extend(compare_documents(&inputs, key_display)?);
    documents.extend(plan_documents(&inputs, key_display)?);
    documents.push(choose_key_document(key_display)?);
    documents.extend(client_documents()?);
    documents.push(scan_document(&inputs, key_display)?);
    documents.push(watch_document(&inputs, key_display)?);
    Ok(documents)
}

/// Returns the documents of the commands that examine one key.
fn single_key_documents(inputs: &Inputs, key_display: &KeyDisplay) -> TestResult<Vec<Document>> {
    let where_options = WhereOptions {
        history: PartitionCountPeriod::parse_history("6,12")?,
        topic: Some("orders".into()),
        key_display: *key_display,
        ..Default::default()
    };
    let avro_key = b"\0\0\0\0\x07\x14customer-1".to_vec();
    let versions =
        [SchemaKey { schema_id: 7, version: Some(1), format: SchemaLanguage::Avro, key: avro_key }];

    let explain = ExplainOptions { all: true, key_display: *key_display, ..Default::default() };
    let key_forms = |text: &[u8], key_format| {
        KeyOptions {
            partitions: Some(PARTITION_COUNT),
            key_format,
            key_display: *key_display,
            ..Default::default()
        }
        .run([text])
    };

    let find_options = FindOptions {
        topic: "orders".into(),
        all_partitions: true,
        key_display: *key_display,
        ..Default::default()
    };
    let find = |key| -> TestResult<Value> {
        let mut find = find_options.clone().start(key, PARTITION_COUNT)?;
        find.read_source(open_csv(&inputs.librdkafka)?.as_mut(), |_| Ok::<_, Error>(()))?;
        find.add_group(
            &stable_group("range", &["aaaaaabbbbbb"]),
            &[GroupProgress { committed_offset: Some(1), end_offset: 2 }; 12],
        );
        Ok(to_value(find)?)
    };

    Ok(vec![
        ("where", to_value(where_options.run(KEY, PARTITION_COUNT)?)?),
        ("where", to_value(where_options.run_with_versions(&versions, PARTITION_COUNT)?)?),
        // With 16 partitions, some rules are equivalent, which adds a type to the document.
        ("explain", to_value(explain.run(KEY, PartitionCount::try_from(16)?))?),
        ("key", to_value(key_forms(b"customer-1", KeyFormat::Utf8)?)?),
        ("key", to_value(key_forms(b"00ff", KeyFormat::Hex)?)?),
        ("find", find(KEY)?),
        // This document has a key of the topic as an example.
        ("find", find(Some(b"absent"))?),
    ])
}

/// Returns the document of `group` for a consumer group whose coordinator is known.
fn group_document() -> TestResult<Document> {
    let coordinator = CoordinatorInfo {
        partition_count: PARTITION_COUNT,
        broker: 1,
        address: "broker:9092".into(),
        leaders: Vec::new(),
    };
    let group = GroupOptions { partitions: None, coordinator: Some(coordinator) }.run("my-group");
    Ok(("group", to_value(group)?))
}

/// Returns the documents of `spread` for a topic with two producers, for a topic with all records
/// on one partition, and with `--counts-only`.
fn spread_documents(inputs: &Inputs, key_display: &KeyDisplay) -> TestResult<Vec<Document>> {
    let java = resolve("java")?;
    let spread = |csvs: &[&str]| -> TestResult<Value> {
        let mut counter = SpreadCounter::new(&java, PARTITION_COUNT, SimulatedAssigner::Apart, 0)?;
        for csv in csvs {
            counter.read_source(open_csv(csv)?.as_mut())?;
        }
        Ok(to_value(counter.to_result(100, key_display))?)
    };
    let one_partition: String = (0..20).map(|i| format!("customer-{i},3,{i},1000,v,x\n")).collect();

    let mut record_counter =
        RecordCounter::new(&java, PARTITION_COUNT, SimulatedAssigner::Apart, 0)?;
    record_counter.read_source(open_csv(&inputs.java)?.as_mut())?;

    Ok(vec![
        ("spread", spread(&[&inputs.java, &inputs.librdkafka])?),
        ("spread", spread(&[&format!("{HEADER}{one_partition}")])?),
        ("spread --counts-only", to_value(record_counter.to_result())?),
    ])
}

/// Returns the documents of `identify` and `split-keys` for topics with different histories.
fn identify_and_split_keys_documents(
    inputs: &Inputs,
    key_display: &KeyDisplay,
) -> TestResult<Vec<Document>> {
    let two_producers = observe(&[&inputs.java, &inputs.librdkafka])?;
    let grown = observe(&[&records_csv("java", 6, 0)?, &records_csv("java", 12, 100)?])?;
    let upgraded = observe(&[&records_csv("beats@7.6", 12, 0)?, &records_csv("beats", 12, 100)?])?;

    // The partition is the customer's number modulo 12, and one id also occurs in quotes.
    let rows: String = (0..40).map(|i| format!("customer-{i},{},{i},1000,v,x\n", i % 12)).collect();
    let quoted_row = "\"\"\"customer-1\"\"\",1,40,1000,v,x\n";
    let custom_formula = observe(&[&format!("{HEADER}{rows}{quoted_row}")])?;

    // Maxwell hashes only the database name, so all tables share a partition.
    let maxwell_row =
        |i| format!(r#""{{""database"":""shop"",""table"":""t{i}""}}",2,{i},1000,v,x"#) + "\n";
    let rows: String = (0..20).map(maxwell_row).collect();
    let maxwell = observe(&[&format!("{HEADER}{rows}")])?;

    let mut documents = Vec::new();
    for topic in [&two_producers, &grown, &upgraded, &custom_formula, &maxwell] {
        documents.push(("identify", to_value(Identified::new(topic))?));
    }
    for topic in [&custom_formula, &two_producers] {
        documents.push(("split-keys", to_value(find_split_keys(topic, key_display))?));
    }
    Ok(documents)
}

/// Returns the document of `verify` for a topic with two producers, listing every mismatch.
fn verify_document(inputs: &Inputs, key_display: &KeyDisplay) -> TestResult<Document> {
    let options =
        VerifyOptions { top: Some(usize::MAX), key_display: *key_display, ..Default::default() };
    let mut verify = options.start(PARTITION_COUNT)?;
    for csv in [&inputs.java, &inputs.librdkafka] {
        verify.read_source(open_csv(csv)?.as_mut())?;
    }
    Ok(("verify", to_value(verify.finish()?)?))
}

/// Returns the documents of the commands that generate keys.
fn generated_key_documents() -> TestResult<Vec<Document>> {
    let keys_for = KeysForOptions {
        partitions: vec![3, 4],
        keys_per_partition: Some(2),
        ..Default::default()
    };
    Ok(vec![
        ("keys-for", to_value(keys_for.run(PARTITION_COUNT)?)?),
        ("probe-keys", to_value(make_probe_keys(PARTITION_COUNT))?),
    ])
}

/// Returns the documents of `compare` for two topics that are not co-partitioned, without and with
/// a group whose members differ.
fn compare_documents(inputs: &Inputs, key_display: &KeyDisplay) -> TestResult<Vec<Document>> {
    let topic = |name: &str, csv: &str| -> TestResult<TopicToCompare> {
        let [name, input, cli_arguments] = [name; 3].map(String::from);
        Ok(TopicToCompare { name, input, cli_arguments, observed: observe(&[csv])? })
    };
    let topics = [topic("orders", &inputs.java)?, topic("payments", &inputs.librdkafka)?];
    let compared = compare(&topics, key_display, 100);
    let group = stable_group("sticky", &["aaaaaaaaaaaa", "bbbbbbbbbbbb"]);
    Ok(vec![
        ("compare", to_value(&compared)?),
        ("compare --group", to_value(compared.with_group(&group, &["orders", "payments"]))?),
    ])
}

/// Returns two documents of `plan`: the first with records, and the second without any.
fn plan_documents(inputs: &Inputs, key_display: &KeyDisplay) -> TestResult<Vec<Document>> {
    let partitioning = |client: &str, partition_count: i64| -> TestResult<Partitioning> {
        Ok(Partitioning {
            resolved: resolve(client)?,
            partition_count: PartitionCount::try_from(partition_count)?,
        })
    };
    let current = partitioning("java", 12)?;

    let mut with_records = MoveCounter::new(current, partitioning("librdkafka", 18)?);
    for csv in [&inputs.java, &inputs.librdkafka] {
        with_records.read_source(open_csv(csv)?.as_mut())?;
    }
    let without_records = MoveCounter::new(current, partitioning("java", 20)?);

    Ok(vec![
        ("plan", to_value(with_records.to_plan(key_display))?),
        ("plan", to_value(without_records.to_plan(key_display))?),
    ])
}

/// Returns the document of `choose-key` for events of which one customer has half.
fn choose_key_document(key_display: &KeyDisplay) -> TestResult<Document> {
    let rows: String = (0..40).map(|i| format!("customer-{},{i}\n", i % 2 * i)).collect();
    let csv = Box::new(std::io::Cursor::new(format!("customer,event\n{rows}")));
    let read_options =
        ReadOptions { key_field: Some(KeyField::AllFields), ..ReadOptions::default() };

    let options = ChooseKeyOptions {
        partitions: Some(PARTITION_COUNT),
        key_display: *key_display,
        ..Default::default()
    };
    let mut analysis = options.start()?;
    analysis.read_source(open(InputFormat::Csv, "events.csv", csv, &read_options)?.as_mut())?;
    Ok(("choose-key", to_value(analysis.finish()?)?))
}

/// Returns the documents of the commands that describe clients and their settings.
fn client_documents() -> TestResult<Vec<Document>> {
    let settings = vec!["partitioner=consistent".into(), "sticky.partitioning.linger.ms=50".into()];
    let with_settings = CheckConfigOptions { settings, target_partitioner: None };

    let compose_file = "services:\n  a: {environment: {Kafka__Partitioner: Murmur2}}\n  \
                        b: {environment: {Kafka__Partitioner: Consistent}}\n";
    let file_settings = parse_settings("compose.yml", compose_file.as_bytes())?;
    let two_services =
        CheckConfigOptions::default().run_with_file("confluent-kafka-dotnet", &file_settings)?;

    Ok(vec![
        ("settings", to_value(find_matching_settings("librdkafka", "java")?)?),
        ("clients", to_value(list_clients())?),
        ("check-config", to_value(with_settings.run("confluent-kafka")?)?),
        ("check-config", to_value(CheckConfigOptions::default().run("kafkajs")?)?),
        ("check-config", to_value(two_services)?),
    ])
}

/// Returns the document of `scan` for two topics with different partitioners.
fn scan_document(inputs: &Inputs, key_display: &KeyDisplay) -> TestResult<Document> {
    let mut scan = ScanOptions { key_display: *key_display, ..Default::default() }.start(2);
    for (name, csv) in [("orders", &inputs.java), ("payments", &inputs.librdkafka)] {
        scan.add_topic(&mut FakeTopic { name, count: PARTITION_COUNT, records: open_csv(csv)? });
    }
    Ok(("scan", to_value(scan.finish())?))
}

/// Returns the first finding of `watch` when it expects Java's partitions and sees librdkafka's.
fn watch_document(inputs: &Inputs, key_display: &KeyDisplay) -> TestResult<Document> {
    let mut batch = Batch::new();
    open_csv(&inputs.librdkafka)?.read(&mut batch)?;

    let mut watcher =
        TopicWatcher::new("orders", resolve("java")?, PARTITION_COUNT, 1000, key_display);
    watcher.add_batch(&batch);
    let findings = watcher.evaluate(PARTITION_COUNT, 0);
    Ok(("watch", to_value(findings.first().ok_or("expected a finding")?)?))
}

#[test]
fn every_document_has_the_schema_version() -> TestResult {
    let documents = all_documents(&KeyDisplay::default())?;
    for (command, document) in &documents {
        assert_eq!(document["schema"], SCHEMA_VERSION, "{command}");
    }
    assert_eq!(documents.len(), 33);
    Ok(())
}

#[test]
fn a_key_serializes_as_text_and_hex_or_as_a_digest_if_redacted() -> TestResult {
    let digest = copartition_analysis::redacted_digest(b"user-3");
    let redacted = format!(r#"{{"key_digest":"{digest}"}}"#);
    let cases = [
        (
            Some(&b"user-3"[..]),
            KeyDisplay::default(),
            r#"{"key":"user-3","key_hex":"757365722d33"}"#,
        ),
        (Some(b""), KeyDisplay::default(), r#"{"key":"","key_hex":""}"#),
        (Some(b"\xff"), KeyDisplay::default(), r#"{"key":null,"key_hex":"ff"}"#),
        (None, KeyDisplay::default(), r#"{"key":null,"key_hex":null}"#),
        (Some(b"user-3"), REDACTED, redacted.as_str()),
        (None, REDACTED, r#"{"key_digest":null}"#),
    ];
    for (key, key_display, json) in cases {
        assert_eq!(serde_json::to_string(&ShownKey::new(key, &key_display))?, json);
    }
    Ok(())
}

#[test]
fn redacted_documents_contain_no_key() -> TestResult {
    let hex_prefix = copartition_analysis::key_hex(b"customer-");
    let commands_with_keys = |key_display: &KeyDisplay| -> TestResult<Vec<&'static str>> {
        let contains_key = |document: &Value| {
            let text = document.to_string();
            text.contains("customer-") || text.contains(&hex_prefix)
        };
        let documents = all_documents(key_display)?;
        Ok(documents
            .iter()
            .filter(|(_, document)| contains_key(document))
            .map(|(command, _)| *command)
            .collect())
    };

    assert_eq!(
        commands_with_keys(&KeyDisplay::default())?,
        [
            "where",
            "where",
            "explain",
            "key",
            "find",
            "find",
            "spread",
            "spread",
            "split-keys",
            "split-keys",
            "verify",
            "compare",
            "compare --group",
            "plan",
            "choose-key",
            "watch"
        ]
    );
    assert!(commands_with_keys(&REDACTED)?.is_empty());
    Ok(())
}

#[test]
fn a_plan_lists_every_moved_key_and_omits_key_fields_without_records() -> TestResult {
    let documents = all_documents(&KeyDisplay::default())?;
    let plans: Vec<&Value> = documents
        .iter()
        .filter(|(command, _)| *command == "plan")
        .map(|(_, document)| document)
        .collect();
    let [with_records, without_records] = plans.as_slice() else {
        return Err("expected two plans".into());
    };

    let moved = with_records["moved"].as_array().ok_or("expected a list of moved keys")?;
    assert_eq!(Some(moved.len() as u64), with_records["moved_keys"].as_u64());
    assert!(moved.len() > 30);

    for field in ["keys", "moved_keys", "flows", "moved"] {
        assert!(without_records.get(field).is_none(), "{field}");
    }
    Ok(())
}

/// Validates the documents against the JSON schemas, with a small validator for the keywords that
/// the schemas use.
mod schema {
    use std::collections::BTreeMap;

    use copartition_analysis::schemas;
    use serde_json::{Map, Value};

    use super::{KeyDisplay, REDACTED, TestResult, all_documents};

    /// How many values were validated against each definition in `$defs`, by the definition's name.
    type DefinitionUses = BTreeMap<String, usize>;

    /// Validates `value` against `schema`, resolving references in `root` and counting them in
    /// `uses`. A missing required field is an error. So is an unlisted one, unless it matches
    /// `additionalProperties`.
    fn validate(
        value: &Value,
        schema: &Value,
        root: &Value,
        uses: &mut DefinitionUses,
    ) -> TestResult {
        if let Some(name) =
            schema["$ref"].as_str().and_then(|reference| reference.strip_prefix("#/$defs/"))
        {
            *uses.entry(name.into()).or_default() += 1;
            let definition = root["$defs"].get(name).ok_or(name)?;
            return validate(value, definition, root, uses)
                .map_err(|error| format!("{name}: {error}").into());
        }

        // The schemas use `anyOf` only for optional values: one choice is null, the other is not.
        if let Some(choices) = schema["anyOf"].as_array() {
            let choice =
                choices.iter().find(|choice| (choice["type"] == "null") == value.is_null());
            return validate(value, choice.ok_or("no choice fits")?, root, uses);
        }

        // The schemas use `oneOf` only for enums of constants.
        if let Some(choices) = schema["oneOf"].as_array() {
            let is_known = choices.iter().any(|choice| choice["const"] == *value);
            if !is_known {
                return Err(format!("{value} is not a known variant").into());
            }
            return Ok(());
        }

        let value_type = match value {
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
            single_type => vec![single_type.clone()],
        };
        if !types.iter().any(|expected| expected == value_type) {
            return Err(format!("expected {types:?}, got {value}").into());
        }

        for item in value.as_array().into_iter().flatten() {
            validate(item, &schema["items"], root, uses)?;
        }

        let no_fields = Map::new();
        let fields = value.as_object().unwrap_or(&no_fields);
        for (name, field) in fields {
            let property = schema["properties"].get(name);
            let expected = property.unwrap_or(&schema["additionalProperties"]);
            validate(field, expected, root, uses).map_err(|error| format!("{name}: {error}"))?;
        }

        for name in schema["required"].as_array().into_iter().flatten() {
            let name = name.as_str().unwrap_or_default();
            if value_type == "object" && !fields.contains_key(name) {
                return Err(format!("{name} is missing").into());
            }
        }
        Ok(())
    }

    #[test]
    fn every_document_matches_its_schema_and_every_definition_is_used() -> TestResult {
        let schemas = schemas();
        let mut uses = DefinitionUses::new();
        for (command, document) in
            [all_documents(&KeyDisplay::default())?, all_documents(&REDACTED)?].concat()
        {
            let (_, schema) = schemas.iter().find(|(name, _)| *name == command).ok_or(command)?;
            let schema = schema.as_value();
            validate(&document, schema, schema, &mut uses)
                .map_err(|error| format!("{command}: {error}"))?;
        }

        let definitions =
            schemas.iter().filter_map(|(_, schema)| schema.as_value()["$defs"].as_object());
        for name in definitions.flat_map(|definitions| definitions.keys()) {
            assert!(uses.contains_key(name), "no document here has a {name}");
        }
        assert!(uses.len() > 30, "{} definitions", uses.len());
        Ok(())
    }

    #[test]
    fn each_type_name_has_one_definition_and_every_field_has_a_description() {
        let schemas = schemas();
        let mut types_by_name: BTreeMap<&str, &Value> = BTreeMap::new();
        let mut field_count = 0;
        for (command, schema) in &schemas {
            let schema = schema.as_value();
            let title = schema["title"].as_str().unwrap_or_default();
            assert!(types_by_name.insert(title, schema).is_none(), "{title}");
            for (name, definition) in schema["$defs"].as_object().into_iter().flatten() {
                let first_definition = *types_by_name.entry(name).or_insert(definition);
                assert_eq!(first_definition, definition, "{command}: {name}");
            }
        }

        for (name, type_schema) in &types_by_name {
            assert!(type_schema["description"].is_string(), "{name}");
            for (field, field_schema) in type_schema["properties"].as_object().into_iter().flatten()
            {
                assert!(field_schema["description"].is_string(), "{name}.{field}");
                field_count += 1;
            }
        }

        assert!(types_by_name.len() > 40, "{} types", types_by_name.len());
        assert!(field_count > 200, "{field_count} fields");
    }
}
