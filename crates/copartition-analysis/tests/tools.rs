//! Tests the names of tools that are built on a client, and the advice for them.

#![expect(clippy::unwrap_used, reason = "a test must stop if a name is unknown")]

use std::path::Path;

use copartition::{CLIENTS, PartitionCount, Placement, Usage, resolve};
use copartition_analysis::{CheckConfigOptions, CheckedConfig, find_matching_settings};

fn checked(client: &str, given: &[&str]) -> CheckedConfig {
    let settings = given.iter().map(|text| (*text).into()).collect();
    CheckConfigOptions { settings, target_partitioner: None }.run(client).unwrap()
}

#[test]
fn a_tool_has_the_partitioner_of_its_version_and_back_end() {
    for (name, partitioner) in [
        ("faststream.kafka", "aiokafka"),
        ("faststream[confluent]@0.7.8", "librdkafka:consistent_random"),
        ("bytewax@0.21.1", "librdkafka:consistent_random"),
        ("goka", "sarama:hash"),
        ("flink-cdc@3.1.1", "flink:fixed"),
        ("flink-cdc:hash_by_key", "java"),
        ("apache-beam", "java"),
        ("nifi@1.28.1", "java@2.4"),
        ("nifi", "java"),
        ("kafka-rest", "java"),
        ("strimzi-kafka-bridge", "java"),
        ("redpanda-connect", "redpanda-connect:fnv1a_hash"),
        ("redpanda-connect:redpanda", "franz-go"),
        ("redpanda-connect:kafka_franz", "franz-go"),
    ] {
        assert_eq!(resolve(name).unwrap().partitioner.name(), partitioner, "{name}");
    }
    let all_to_zero = resolve("flink-cdc").unwrap().partitioner;
    let twelve = PartitionCount::try_from(12).unwrap();
    assert_eq!(all_to_zero.place(Some(b"customer-2"), twelve), Placement::Partition(0));
}

#[test]
fn a_back_end_is_never_guessed_in_silence() {
    for name in ["faststream", "faststream@0.7.8", "faststream:confluent"] {
        for error in [resolve(name).unwrap_err(), find_matching_settings(name, "java").unwrap_err()]
        {
            let text = error.to_string();
            assert!(text.ends_with("name faststream.confluent or faststream.kafka"), "{text}");
        }
    }
    let assumed = "this assumes the output kafka";
    let note = |client, setting| checked(client, &[setting]).version_note;
    assert!(note("redpanda-connect", "output.label=orders").unwrap().starts_with(assumed));
    assert_eq!(note("redpanda-connect", "output.kafka.topic=orders"), None);
    assert!(
        find_matching_settings("benthos", "java")
            .unwrap()
            .version_note
            .unwrap()
            .starts_with(assumed)
    );
    assert!(resolve("redpanda-connect:redpanda").unwrap().version_note.is_none());
    // A doubt about the version stays, whether or not the back end is known.
    let both = note("redpanda-connect@99", "output.label=orders").unwrap();
    assert!(both.starts_with("this version of") && both.contains(assumed), "{both}");
    let one = note("redpanda-connect@99", "output.kafka.topic=orders").unwrap();
    assert!(one.starts_with("this version of") && !one.contains(assumed), "{one}");
}

#[test]
fn the_advice_is_a_setting_that_this_version_of_the_tool_has() {
    for (client, part, possible) in [
        (
            "cockroachdb",
            "partition_alg.enabled=true; CREATE CHANGEFEED ... WITH partition_alg",
            true,
        ),
        ("cockroachdb@25.2.12", "partition_alg='murmur2'", true),
        ("cockroachdb@25.3.2", "partition_alg='murmur2'", false),
        ("fluentd", r#"rdkafka_options {"partitioner": "murmur2_random"}"#, true),
        ("redpanda-connect", "output: {redpanda: ", true),
        ("redpanda-connect@4.27.0", "output kafka, partitioner: murmur2_hash", true),
        ("flink-cdc", "partition.strategy: hash-by-key", true),
        ("flink-cdc@3.1.0", "partition.strategy: hash-by-key", false),
    ] {
        let advice = find_matching_settings(client, "java").unwrap();
        assert!(advice.written.unwrap().contains(part), "{client}: {:?}", advice.written);
        assert_eq!(advice.possible, possible, "{client}");
    }
    let advice = find_matching_settings("risingwave", "java").unwrap();
    assert_eq!((advice.written, advice.hook, advice.drop_in), (None, None, None));
    let error = resolve("risingwave:murmur2_random").unwrap_err().to_string();
    assert!(!error.contains("librdkafka:"), "{error}");
}

#[test]
fn a_client_that_passes_a_partitioner_to_librdkafka_can_match_all_three_families() {
    let passing = CLIENTS.iter().filter(|row| row.partitioner == "librdkafka:murmur2_random");
    let passing: Vec<_> = passing.filter(|row| row.is_current()).collect();
    for row in &passing {
        for like in ["java", "librdkafka", "sarama"] {
            assert!(
                find_matching_settings(row.name, like).unwrap().possible,
                "{} like {like}",
                row.name
            );
        }
    }
    assert!(passing.len() >= 17, "{}", passing.len());
}

#[test]
fn check_config_reads_each_tool_in_its_own_syntax() {
    const CONNECT: &str = "redpanda-connect";
    const OPTIONS: &str = r#"rdkafka_options {"partitioner": "murmur2_random"}"#;
    const MURMUR2: &str = "librdkafka:murmur2_random";
    const FNV1A: &str = "redpanda-connect:fnv1a_hash";
    const TOPIC: &str = "output.redpanda.topic=orders";
    let cases: &[(&str, &[&str], &str)] = &[
        (CONNECT, &[TOPIC, "output.redpanda.key=${! json(\"id\") }"], "franz-go"),
        (CONNECT, &["output.redpanda.partitioner=round_robin", TOPIC], "franz-go:round_robin"),
        (CONNECT, &["output.redpanda.partitioner=fnv1a_hash", TOPIC], ""),
        (CONNECT, &["output.redpanda.partitioner=${PARTITIONER}", TOPIC], ""),
        (CONNECT, &["output.fallback.0.redpanda.topic=orders"], "franz-go"),
        (CONNECT, &["output.fallback.0.kafka_franz.topic=orders"], "franz-go"),
        (
            CONNECT,
            &["output.broker.outputs.0.redpanda.topic=a", "output.broker.outputs.1.kafka.topic=a"],
            "",
        ),
        (CONNECT, &["input.redpanda.topics.0=a", "output.kafka.topic=b"], FNV1A),
        (
            CONNECT,
            &["output.kafka.partitioner=murmur2_hash", "output.kafka.topic=a"],
            "redpanda-connect:murmur2_hash",
        ),
        ("cockroachdb", &["WITH partition_alg='murmur2'"], "cockroachdb:murmur2"),
        ("cockroachdb", &["partition_alg='fnv-1a'"], "cockroachdb"),
        (
            "cockroachdb",
            &["SET CLUSTER SETTING changefeed.partition_alg.enabled=true"],
            "cockroachdb",
        ),
        ("cockroachdb@24.3", &["partition_alg=murmur2"], ""),
        ("fluentd", &["@type rdkafka2"], "librdkafka:consistent_random"),
        ("fluentd", &[OPTIONS, "@type rdkafka2"], MURMUR2),
        ("fluentd", &["@type kafka2", OPTIONS], "ruby-kafka"),
        (
            "fluentd",
            &["@type rdkafka2", "partitioner_hash_function murmur2"],
            "librdkafka:consistent_random",
        ),
        ("fluentd", &["partitioner murmur2_random"], "ruby-kafka"),
        ("risingwave", &["properties.partitioner = 'murmur2_random'"], "risingwave"),
        ("flink-cdc", &["sink.partition.strategy=hash-by-key"], "java"),
        ("bytewax", &["add_config={'partitioner': 'murmur2_random'}"], MURMUR2),
        ("bytewax", &["add_config={'acks': 'all', 'partitioner': 'murmur2_random'}"], ""),
        ("php-rdkafka", &["$config->set(\"partitioner\", \"murmur2_random\");"], MURMUR2),
        ("cppkafka", &["config.set(\"partitioner\", \"murmur2_random\");"], MURMUR2),
        ("modern-cpp-kafka@2021.02.26", &[], MURMUR2),
        (
            "modern-cpp-kafka",
            &["p.put(\"partitioner\", \"fnv1a\")", "p.put(\"acks\", \"all\")"],
            "librdkafka:fnv1a",
        ),
        (
            "nestjs",
            &["options.producer.createPartitioner=Partitioners.LegacyPartitioner"],
            "kafkajs@1",
        ),
        ("nestjs", &["options.client.createPartitioner=Partitioners.LegacyPartitioner"], "kafkajs"),
        ("otel", &["record_partitioner: sticky_key, hasher: murmur2"], "otel:murmur2"),
        ("otel", &["record_partitioner: {round_robin: {}}"], ""),
        (
            "strimzi-kafka-bridge",
            &["kafka.producer.partitioner.ignore.keys=true"],
            "java:ignore_keys",
        ),
        ("kafka-rest", &["producer.partitioner.ignore.keys=true"], "java:ignore_keys"),
    ];
    for (client, given, expected) in cases {
        let found = checked(client, given).partitioner.unwrap_or_default();
        assert_eq!(found, *expected, "{client} {given:?}");
    }
}

#[test]
fn settings_prints_the_lines_that_the_page_for_java_frameworks_shows() {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/drop-in/kafka-clients.md");
    let page = std::fs::read_to_string(page).unwrap();
    let blocks = page.split("```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'));
    let is_recipe = |lines: &&str| lines.contains(".partitioner.class") && !lines.contains("$ ");
    let mut shown: Vec<&str> = blocks.map(|(_, lines)| lines.trim()).filter(is_recipe).collect();
    let frameworks = CLIENTS.iter().filter(|row| row.usage == Usage::Default);
    let mut printed: Vec<String> = frameworks
        .filter_map(|row| find_matching_settings(row.name, "librdkafka").unwrap().drop_in)
        .filter(|lines| lines.contains(".partitioner.class"))
        .map(|lines| lines.replace(":consistent_random", "").replace("TOPIC", "orders"))
        .collect();
    shown.sort_unstable();
    printed.sort_unstable();
    printed.dedup();
    assert_eq!(printed, shown);
    assert_eq!(shown.len(), 3);
}
