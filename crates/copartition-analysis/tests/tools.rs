//! Tests tools and frameworks that embed a Kafka client, such as Flink CDC or Redpanda Connect:
//! which partitioner their name resolves to, how their settings are read, and which setting is
//! recommended to match another client.
//!
//! A tool's *back end* is the client library that it uses. Some tools offer several.

#![expect(clippy::unwrap_used, reason = "a test must stop if a name is unknown")]

use std::path::Path;

use copartition::{CLIENTS, PartitionCount, Placement, Usage, resolve};
use copartition_analysis::{CheckConfigOptions, CheckedConfig, find_matching_settings};

/// Runs `check-config` on the `settings` of `client`.
fn check_config(client: &str, settings: &[&str]) -> CheckedConfig {
    let settings = settings.iter().map(|text| (*text).into()).collect();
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
        ("benthos:fnv1a_hash", "redpanda-connect:fnv1a_hash"),
        ("redpanda-connect@4.118:redpanda", "franz-go"),
        ("redpanda-connect:redpanda", "otel:murmur2"),
        ("redpanda-connect:kafka_franz", "otel:murmur2"),
    ] {
        assert_eq!(resolve(name).unwrap().partitioner.name(), partitioner, "{name}");
    }

    // By default, Flink CDC sends every record to partition 0.
    let all_to_zero = resolve("flink-cdc").unwrap().partitioner;
    let twelve = PartitionCount::try_from(12).unwrap();
    assert_eq!(all_to_zero.place(Some(b"customer-2"), twelve), Placement::Partition(0));
}

#[test]
fn an_unspecified_back_end_is_an_error_or_a_stated_assumption() {
    for name in ["faststream", "faststream@0.7.8", "faststream:confluent"] {
        for error in [resolve(name).unwrap_err(), find_matching_settings(name, "java").unwrap_err()]
        {
            let text = error.to_string();
            assert!(text.ends_with("name faststream.confluent or faststream.kafka"), "{text}");
        }
    }

    let assumed = "this assumes the output kafka";
    let note = |client, setting| check_config(client, &[setting]).version_note;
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

    // The warning about an unknown version appears whether or not the back end is known.
    let back_end_assumed = note("redpanda-connect@4.999", "output.label=orders").unwrap();
    assert!(
        back_end_assumed.starts_with("this version of") && back_end_assumed.contains(assumed),
        "{back_end_assumed}"
    );
    let back_end_known = note("redpanda-connect@4.999", "output.kafka.topic=orders").unwrap();
    assert!(
        back_end_known.starts_with("this version of") && !back_end_known.contains(assumed),
        "{back_end_known}"
    );
}

#[test]
fn the_recommended_setting_depends_on_the_tools_version() {
    for (client, expected_setting, is_available) in [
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
        assert!(advice.text.unwrap().contains(expected_setting), "{client}: {:?}", advice.text);
        assert_eq!(advice.possible, is_available, "{client}");
    }

    // RisingWave cannot change its partitioner, so there is nothing to recommend.
    let advice = find_matching_settings("risingwave", "java").unwrap();
    assert_eq!((advice.text, advice.hook, advice.drop_in), (None, None, None));
    let error = resolve("risingwave:murmur2_random").unwrap_err().to_string();
    assert!(!error.contains("librdkafka:"), "{error}");
}

#[test]
fn a_client_that_exposes_librdkafkas_partitioner_can_match_java_librdkafka_and_sarama() {
    let configurable = CLIENTS.iter().filter(|row| row.partitioner == "librdkafka:murmur2_random");
    let configurable: Vec<_> = configurable.filter(|row| row.is_current()).collect();
    for row in &configurable {
        for target in ["java", "librdkafka", "sarama"] {
            assert!(
                find_matching_settings(row.name, target).unwrap().possible,
                "{} like {target}",
                row.name
            );
        }
    }
    assert!(configurable.len() >= 17, "{}", configurable.len());
}

#[test]
fn check_config_reads_each_tool_in_its_own_syntax() {
    const CONNECT: &str = "redpanda-connect";
    const OPTIONS: &str = r#"rdkafka_options {"partitioner": "murmur2_random"}"#;
    const MURMUR2: &str = "librdkafka:murmur2_random";
    const FNV1A: &str = "redpanda-connect:fnv1a_hash";
    const TOPIC: &str = "output.redpanda.topic=orders";
    // Each case has the tool, its settings, and the selected partitioner ("" if unknown).
    let cases: &[(&str, &[&str], &str)] = &[
        (CONNECT, &[TOPIC, "output.redpanda.key=${! json(\"id\") }"], "otel:murmur2"),
        (CONNECT, &["output.redpanda.partitioner=round_robin", TOPIC], "franz-go:round_robin"),
        (CONNECT, &["output.redpanda.partitioner=fnv1a_hash", TOPIC], ""),
        (CONNECT, &["output.redpanda.partitioner=${PARTITIONER}", TOPIC], ""),
        (CONNECT, &["output.fallback.0.redpanda.topic=orders"], "otel:murmur2"),
        (CONNECT, &["output.fallback.0.kafka_franz.topic=orders"], "otel:murmur2"),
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
        ("karapace", &["partitioner=murmur2_random"], "librdkafka:consistent_random"),
        ("rsyslog", &["partitioner=murmur2_random"], "rsyslog"),
        ("rsyslog", &["partitions.auto=on", "partitioner=murmur2_random"], MURMUR2),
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
        ("otel", &["record_partitioner: {round_robin: {}}"], "franz-go:round_robin"),
        (
            "strimzi-kafka-bridge",
            &["kafka.producer.partitioner.ignore.keys=true"],
            "java:ignore_keys",
        ),
        ("kafka-rest", &["producer.partitioner.ignore.keys=true"], "java:ignore_keys"),
    ];

    for (client, settings, expected) in cases {
        let actual = check_config(client, settings).partitioner.unwrap_or_default();
        assert_eq!(actual, *expected, "{client} {settings:?}");
    }
}

#[test]
fn the_settings_for_java_frameworks_match_the_drop_in_documentation() {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/drop-in/kafka-clients.md");
    let page = std::fs::read_to_string(page).unwrap();
    // Every second piece between the fences is a code block, whose first line names the language.
    let code_blocks =
        page.split("```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'));
    let is_recipe = |lines: &&str| lines.contains(".partitioner.class") && !lines.contains("$ ");
    let mut documented: Vec<&str> =
        code_blocks.map(|(_, lines)| lines.trim()).filter(is_recipe).collect();

    let frameworks = CLIENTS.iter().filter(|row| row.usage == Usage::Default);
    let mut printed: Vec<String> = frameworks
        .filter_map(|row| find_matching_settings(row.name, "librdkafka").unwrap().drop_in)
        .filter(|lines| lines.contains(".partitioner.class"))
        .map(|lines| lines.replace(":consistent_random", "").replace("TOPIC", "orders"))
        .collect();

    documented.sort_unstable();
    printed.sort_unstable();
    printed.dedup();
    assert_eq!(printed, documented);
    assert_eq!(documented.len(), 3);
}
