//! Tests `check-config`, which reads a client's settings and reports which partitioner they select
//! and which settings have no effect.
//!
//! The *target* is the partitioner that the client should match (`like` in the result). Several
//! tests loop over [`CLIENTS`], the *client table*, which has one row for each default or setting
//! of a client. They feed the advice of the `settings` command back into `check-config`.

use copartition::setting::Value;
use copartition::{CLIENTS, Partitioner, Usage, drop_in_snippets};
use copartition_analysis::{
    AnalysisResult, CheckConfigOptions, CheckedConfig, Effect, find_matching_settings,
};

type TestResult<T = ()> = Result<T, copartition::Error>;

/// Checks the `settings` of `client`, with Java's partitioner as the target.
fn check_config(client: &str, settings: &[&str]) -> TestResult<CheckedConfig> {
    check_config_against(client, settings, "java")
}

/// Checks the `settings` of `client`, and compares the client with the `target` partitioner.
fn check_config_against(
    client: &str,
    settings: &[&str],
    target: &str,
) -> TestResult<CheckedConfig> {
    let settings: Vec<String> = settings.iter().map(|text| (*text).into()).collect();
    CheckConfigOptions { settings, target_partitioner: Some(target.into()) }.run(client)
}

/// Returns each reported setting's name and effect, such as `used` or `ignored`.
fn setting_effects(checked: &CheckedConfig) -> Vec<(&str, &'static str)> {
    let settings = checked.settings.iter();
    settings.map(|finding| (finding.setting.as_str(), finding.effect.name())).collect()
}

/// Returns the name of the selected partitioner, or `""` if `check-config` cannot tell.
fn partitioner_name(checked: &CheckedConfig) -> &'static str {
    checked.partitioner.unwrap_or_default()
}

/// Returns whether `check-config` reports any setting as a mistake.
fn has_wrong_setting(checked: &CheckedConfig) -> bool {
    checked.wrong_settings().next().is_some()
}

#[test]
fn a_client_without_settings_uses_its_default_partitioner() -> TestResult {
    let defaults: Vec<_> = CLIENTS.iter().filter(|row| row.default && row.is_current()).collect();
    for row in &defaults {
        let checked = check_config(row.name, &[])?;
        // For these two clients, the name alone stands for a hash that a setting must turn on.
        let expected = match row.name {
            "spring-cloud-stream" => "java",
            "canal" => "canal:no_partition_hash",
            _ => row.partitioner,
        };
        assert_eq!(partitioner_name(&checked), expected, "{}", row.name);
        assert!(!has_wrong_setting(&checked) && checked.settings.is_empty(), "{}", row.name);
    }

    assert!(defaults.len() > 40, "{}", defaults.len());
    Ok(())
}

#[test]
fn check_config_understands_every_row_of_the_client_table() -> TestResult {
    let (mut checked_count, mut failures) = (0, Vec::new());
    for row in CLIENTS.iter().filter(|row| row.is_current() && row.usage == Usage::Setting) {
        let checked = check_config(row.name, &[row.written])?;
        let found = partitioner_name(&checked);
        let is_deprecated = row.written.contains("JavaCompatiblePartitioner");
        if found != row.partitioner
            || has_wrong_setting(&checked) != is_deprecated
            || !checked.unrelated_names.is_empty()
        {
            failures.push(format!(
                "{row}: expected {}, but check-config found {found} ({:?}). Another row of this \
                 client, or a fact in src/questions/check_config/facts.rs, matches the same text",
                row.partitioner,
                setting_effects(&checked)
            ));
        }
        checked_count += 1;
    }

    assert!(failures.is_empty(), "\n\n{}\n", failures.join("\n"));
    assert!(checked_count > 60, "{checked_count}");
    Ok(())
}

#[test]
fn no_row_is_accepted_with_words_after_its_value() -> TestResult {
    let mut checked_count = 0;
    for row in CLIENTS.iter().filter(|row| row.is_current()) {
        let setting = row.typed_setting();
        let (Some(name), Value::Literal(value)) = (setting.name, setting.value) else { continue };
        // These settings take any text: tables, fields or a block of options.
        if ["canal.mq.partitionHash", "partition.hash.hash", "kafkaJS"].contains(&name) {
            continue;
        }
        let line = format!("{name}={value} in production");
        let checked = check_config(row.name, &[&line])?;
        let is_accepted = checked.unrelated_names.is_empty()
            && !checked.cannot_tell
            && !has_wrong_setting(&checked);
        assert!(!is_accepted, "{}: {line}", row.name);
        checked_count += 1;
    }

    assert!(checked_count > 150, "{checked_count}");
    Ok(())
}

#[test]
fn faust_cannot_be_judged_if_its_producer_has_a_confluent_url() -> TestResult {
    for (settings, cannot_tell) in [
        (&["broker=kafka://a:9092"][..], false),
        (&["broker=kafka://confluent:9092"], false),
        (&["broker=confluent://a:9092"], true),
        (&["broker='confluent://a:9092'"], true),
        (&["broker=['confluent://a:9092']"], true),
        (&["broker=kafka://a:9092", "broker_producer=confluent://a:9092"], true),
        (&["broker=confluent://a:9092", "broker_producer=kafka://a:9092"], false),
        (&["broker_consumer=confluent://a:9092"], false),
    ] {
        assert_eq!(check_config("faust", settings)?.cannot_tell, cannot_tell, "{settings:?}");
    }
    Ok(())
}

#[test]
fn words_for_people_are_not_part_of_a_name_or_value() -> TestResult {
    for (client, line, expected) in [
        ("confluent-kafka", "partitioner=murmur2_random in production", Some(Effect::Refused)),
        ("librdkafka", "partitioner=murmur2 or fnv1a", Some(Effect::Refused)),
        ("librdkafka", "partitioner=murmur2 _random", Some(Effect::Refused)),
        ("java", "partitioner.ignore.keys=false in production", Some(Effect::Refused)),
        ("logstash", "partitioner => unset", Some(Effect::Unknown)),
        ("faust", "producer_partitioner=unset", Some(Effect::Unknown)),
        ("faust", "producer_partitioner unset", Some(Effect::Used)),
        ("ruby-kafka", "partition_key: beside", Some(Effect::Unknown)),
        ("ruby-kafka", "Kafka::Partitioner.new(hash_function: :crc32)", Some(Effect::Used)),
        ("kafka-node", "partitionerType: 2", Some(Effect::Used)),
        ("ksqldb", "WINDOW HOPPING", Some(Effect::Used)),
        // The client's row reads "a partition in each call".
        ("brod", "a=1", None),
    ] {
        let effect = check_config(client, &[line])?.settings.first().map(|finding| finding.effect);
        assert_eq!(effect, expected, "{client}: {line}");
    }
    Ok(())
}

#[test]
fn a_location_is_accepted_only_for_a_client_that_has_it() -> TestResult {
    for (client, location, expected) in [
        ("node-rdkafka", "the topic configuration", Effect::Used),
        ("confluent-kafka-javascript", "the topic configuration", Effect::Used),
        ("quixstreams", "producer_extra_config", Effect::Used),
        ("quixstreams", "consumer_extra_config", Effect::Refused),
        ("node-rdkafka", "producer_extra_config", Effect::Refused),
        ("node-rdkafka", "production in the topic configuration", Effect::Unknown),
        ("kcat", "the topic configuration", Effect::Refused),
    ] {
        let line = format!("partitioner=murmur2 in {location}");
        let checked = check_config(client, &[&line])?;
        assert_eq!(
            setting_effects(&checked),
            [("partitioner", expected.name())],
            "{client}: {line}"
        );
    }
    Ok(())
}

#[test]
fn the_recommended_setting_makes_a_client_match_the_target() -> TestResult {
    let mut matched_count = 0;
    for target in ["java", "librdkafka:consistent_random", "sarama:hash"] {
        for client in CLIENTS.iter().filter(|row| row.default && row.is_current()) {
            let Some(row) = find_matching_settings(client.name, target)?.client_row else {
                continue;
            };
            let likeness = check_config_against(client.name, &[row.written], target)?.likeness;
            let matches_target = likeness.is_some_and(|likeness| likeness.same_keys);
            assert!(matches_target, "{} like {target}: {}", client.name, row.written);
            matched_count += 1;
        }
    }

    assert!(matched_count > 40, "{matched_count}");
    Ok(())
}

/// Old versions have other defaults, and lack some of today's settings. The recommended setting
/// must work either in the old version or in the later version that the advice names.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn the_setting_recommended_for_an_old_version_works_there_or_after_an_update() -> TestResult {
    let (mut matched_count, mut needs_update_count) = (0, 0);
    for row in CLIENTS.iter().filter(|row| row.default || row.until.is_some()) {
        // Test the newest and the oldest version that the row covers.
        let first_version = row.since.map(|since| format!("{}@{since}", row.name));
        for client in [Some(row.full_name()), first_version].into_iter().flatten() {
            if copartition::resolve(&client).is_err() {
                continue;
            }
            for target in ["java", "librdkafka:consistent_random", "sarama:hash"] {
                let advice = find_matching_settings(&client, target)?;
                let Some(setting) = advice.text else { continue };

                let checked = check_config_against(&client, &[setting], target)?;
                let matches_target =
                    checked.likeness.as_ref().is_some_and(|likeness| likeness.same_keys);
                assert_eq!(matches_target, advice.possible, "{client} like {target}: {setting}");
                if advice.possible {
                    matched_count += 1;
                } else {
                    let since = advice.since.unwrap_or_default();
                    let updated = format!("{}@{since}", advice.client);
                    let checked = check_config_against(&updated, &[setting], target)?;
                    assert!(
                        checked.likeness.is_some_and(|likeness| likeness.same_keys),
                        "{updated}: {setting}"
                    );
                    needs_update_count += 1;
                }
            }
        }
    }

    assert!(matched_count > 60 && needs_update_count > 5, "{matched_count} {needs_update_count}");
    Ok(())
}

#[test]
fn a_setting_added_in_a_later_version_is_reported_with_that_version() -> TestResult {
    for (client, setting, since, is_available) in [
        ("kafkajs@1", "createPartitioner: Partitioners.JavaCompatiblePartitioner", "1.8.0", true),
        (
            "kafkajs@1.7.0",
            "createPartitioner: Partitioners.JavaCompatiblePartitioner",
            "1.8.0",
            false,
        ),
        (
            "sarama@1.40.0",
            "config.Producer.Partitioner = sarama.NewMurmur2Partitioner",
            "1.50.0",
            false,
        ),
        ("sarama", "config.Producer.Partitioner = sarama.NewMurmur2Partitioner", "1.50.0", true),
        ("kafka-go@0.2.0", "Balancer: &kafka.Murmur2Balancer{}", "0.3.1", false),
    ] {
        let settings = find_matching_settings(client, "java")?;
        assert_eq!(settings.text, Some(setting), "{client}");
        assert_eq!((settings.since, settings.possible), (Some(since), is_available), "{client}");

        let likeness = check_config(client, &[])?.likeness;
        let remedy = likeness.map(|likeness| (likeness.remedy, likeness.remedy_since));
        assert_eq!(remedy, Some((Some(setting.into()), Some(since))), "{client}");
    }

    let checked = check_config("sarama@1.40.0", &["Producer.Partitioner=NewMurmur2Partitioner"])?;
    let finding = checked.settings.first().map(|finding| finding.text.as_str());
    assert_eq!(finding, Some("this needs sarama 1.50.0 or later: update the client first"));
    Ok(())
}

#[test]
fn check_config_understands_each_printed_snippet() -> TestResult {
    let mut count = 0;
    for name in ["sarama:hash", "java:round_robin"] {
        for client in CLIENTS.iter().filter(|row| row.default && row.is_current()) {
            for snippet in drop_in_snippets(client.name, Partitioner::named(name)?) {
                // A setting for a single topic would leave the other topics' partitioner unchanged.
                let code = snippet.code.replace(".TOPIC=", "=");
                let lines: Vec<_> = snippet.imports.lines().chain(code.lines()).collect();
                let checked = check_config(client.name, &lines)?;
                assert_eq!(
                    partitioner_name(&checked),
                    name,
                    "{lines:?}: {:?}",
                    setting_effects(&checked)
                );
                assert!(!has_wrong_setting(&checked), "{lines:?}");
                count += 1;
            }
        }
    }

    // Four of the 20 clients have two snippets, and Kafka Streams has no round robin.
    assert_eq!(count, 24 + 23);
    Ok(())
}

#[test]
fn a_drop_in_that_ignores_keys_is_not_advised_once_it_is_installed() -> TestResult {
    let line = r#"partitioner=copartition.kafka_python.partitioner("java:round_robin")"#;
    for (settings, is_advised) in [(vec![], true), (vec![line.into()], false)] {
        let options =
            CheckConfigOptions { settings, target_partitioner: Some("java:round_robin".into()) };
        let report = options.run("kafka-python")?.to_report("", 10).to_html_fragment();
        assert_eq!(report.contains("you can use its partitioner"), is_advised, "{report}");
    }
    Ok(())
}

#[test]
fn unknown_code_that_loads_copartition_gives_no_verdict() -> TestResult {
    for code in [
        "producer = require('copartition/node-rdkafka').wrap(producer, 'java')",
        r#"p = require("copartition/node-rdkafka").wrap(p, "java")"#,
        "import { wrap } from 'copartition/node-rdkafka'\nproducer = wrap(producer, 'java')",
    ] {
        let checked = check_config("node-rdkafka", &code.lines().collect::<Vec<_>>())?;
        assert_eq!(checked.partitioner, None, "{code}");
    }

    let path = check_config("node-rdkafka", &["ssl.ca.location=/opt/copartition/ca.pem"])?;
    assert_eq!(partitioner_name(&path), "librdkafka:consistent_random");
    Ok(())
}

/// A *drop-in* is this project's replacement for a client's own partitioner.
#[test]
fn check_config_understands_the_drop_in_line() -> TestResult {
    let mut checked_count = 0;
    for name in ["java", "librdkafka:consistent_random", "sarama:hash", "kafkajs@1"] {
        for client in CLIENTS.iter().filter(|row| row.default && row.is_current()) {
            let Some(setting) = find_matching_settings(client.name, name)?.drop_in else {
                continue;
            };
            // A setting for a single topic would leave the other topics' partitioner unchanged.
            let setting = setting.replace(".TOPIC=", "=");
            let checked = check_config(client.name, &setting.lines().collect::<Vec<_>>())?;
            assert_eq!(partitioner_name(&checked), name, "{}: {setting}", client.name);
            assert!(
                setting_effects(&checked).iter().all(|(_, effect)| *effect == "used"),
                "{setting}"
            );
            checked_count += 1;
        }
    }
    assert_eq!(checked_count, 80);

    for (client, call) in [
        ("node-rdkafka", "require('copartition/node-rdkafka').setPartitioner(producer, 'java')"),
        ("rdkafka", r#"copartition_rdkafka::Partitioner::named("java", "client")?"#),
    ] {
        assert_eq!(partitioner_name(&check_config(client, &[call])?), "java", "{call}");
    }

    // The drop-in for kafka-python is not recognized in the settings of aiokafka.
    let wrong_client =
        check_config("aiokafka", &["copartition.kafka_python.partitioner(\"java\")"])?;
    assert_eq!(
        setting_effects(&wrong_client),
        [("copartition.kafka_python.partitioner", "unknown")]
    );
    Ok(())
}

#[test]
fn the_java_drop_in_needs_one_valid_partitioner_name_for_all_topics() -> TestResult {
    const CLASS: &str = "partitioner.class=io.github.copartition.ProducerPartitioner";
    const NAME: &str = "copartition.partitioner=sarama";
    let [class, name] =
        [CLASS, NAME].map(|setting| format!("spring.kafka.producer.properties.{setting}"));
    assert_eq!(check_config("spring-kafka", &[&name, &class])?.partitioner, Some("sarama:hash"));

    let strict = check_config("java", &[CLASS, NAME, "copartition.unassigned=error"])?;
    assert_eq!(strict.partitioner, Some("sarama:hash"));

    for settings in [
        &[CLASS][..],
        &[CLASS, "copartition.partitioner=jaba"],
        &[CLASS, "copartition.partitioner=maxwell"],
        &[CLASS, "copartition.partitioner=redpanda-connect"],
        &[CLASS, NAME, "copartition.partitioner.orders=java"],
        &[CLASS, NAME, "partitioner.class=com.example.Own"],
    ] {
        assert_eq!(check_config("java", settings)?.partitioner, None, "{settings:?}");
    }
    Ok(())
}

#[test]
fn only_the_java_drop_in_refuses_to_ignore_keys() -> TestResult {
    const OURS: &str = "partitioner.class=io.github.copartition.ProducerPartitioner";
    for (client, class, ignore_keys, expected) in [
        ("java", OURS, "partitioner.ignore.keys=true", Effect::Refused),
        ("java@3.2.3", OURS, "partitioner.ignore.keys=true", Effect::Refused),
        ("java", OURS, "partitioner.ignore.keys=false", Effect::Used),
        ("java", "partitioner.class=a.Own", "partitioner.ignore.keys=true", Effect::Ignored),
    ] {
        let checked = check_config(client, &[class, "copartition.partitioner=java", ignore_keys])?;
        let finding = checked.settings.iter().find(|found| found.setting.ends_with(".keys"));
        assert_eq!(finding.map(|found| found.effect), Some(expected), "{class} {ignore_keys}");
    }
    Ok(())
}

#[test]
fn each_setting_is_reported_with_its_effect() -> TestResult {
    const ROUND_ROBIN: &str =
        "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";
    const DEFAULT: &str =
        "partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner";
    const UNIFORM: &str =
        "partitioner.class=org.apache.kafka.clients.producer.UniformStickyPartitioner";
    // Each case has the client, its settings, the selected partitioner ("" if unknown), and the
    // effect of each reported setting.
    let cases: &[(&str, &[&str], &str, &[&str])] = &[
        ("java", &["partitioner.ignore.keys=true"], "java:ignore_keys", &["used"]),
        ("java", &["partitioner.ignore.keys=false"], "java", &["used"]),
        ("java", &["partitioner.ignore.keys=yes"], "java", &["refused"]),
        ("java@3.2.3", &["partitioner.ignore.keys=true"], "java@2.4", &["ignored"]),
        ("java@3.3.0", &["partitioner.ignore.keys=true"], "java:ignore_keys", &["used"]),
        ("java", &[ROUND_ROBIN], "java:round_robin", &["used"]),
        ("java", &["partitioner.class=RoundRobinPartitioner"], "java", &["refused"]),
        ("java", &["partitioner.class=com.example.ByRegion"], "", &["used"]),
        (
            "java",
            &[ROUND_ROBIN, "partitioner.ignore.keys=true"],
            "java:round_robin",
            &["used", "ignored"],
        ),
        (
            "java",
            &[
                "partitioner.adaptive.partitioning.enable=true",
                "partitioner.availability.timeout.ms=100",
                "partitioner.rack.aware=true",
                "client.rack=a",
                "producer.partitioner.class=com.example.ByRegion",
            ],
            "",
            &["ignored", "ignored", "ignored", "used"],
        ),
        (
            "java",
            &[
                "partitioner.adaptive.partitioning.enable=false",
                "partitioner.availability.timeout.ms=100",
            ],
            "java",
            &["used", "ignored"],
        ),
        ("java", &["partitioner.rack.aware=true"], "java", &["refused"]),
        ("java", &["partitioner.rack.aware=true", "client.rack=a"], "java", &["used"]),
        ("java@4.4.0", &["partitioner.rack.aware=true"], "java", &["refused"]),
        ("java@4.3.1", &["partitioner.rack.aware=true"], "java", &["ignored"]),
        ("java@4.2.1", &["partitioner.rack.aware=true", "client.rack=a"], "java", &["ignored"]),
        ("java", &[DEFAULT], "java", &["refused"]),
        ("java@3.9.2", &[DEFAULT], "java@2.4", &["deprecated"]),
        ("java@3.2", &[DEFAULT], "java@2.4", &["used"]),
        ("java", &[UNIFORM], "java", &["refused"]),
        ("java@3.9", &[UNIFORM], "java:uniform_sticky", &["deprecated"]),
        ("java@3.0", &[UNIFORM], "java:uniform_sticky", &["used"]),
        ("java", &["partitioner=murmur2_random"], "java", &["ignored"]),
        ("mirrormaker", &[ROUND_ROBIN], "mirrormaker", &["ignored"]),
        ("flink", &["sink.partitioner=round-robin"], "java", &["ignored"]),
        ("flink", &["sink.partitioner=default"], "java", &["used"]),
        ("flink", &["'sink.partitioner' = 'fixed'"], "flink:fixed", &["used"]),
        (
            "librdkafka",
            &["partitioner=consistent", "sticky.partitioning.linger.ms=5"],
            "librdkafka:consistent",
            &["used", "ignored"],
        ),
        (
            "librdkafka",
            &["sticky.partitioning.linger.ms=5", "partitioner=random"],
            "librdkafka:random",
            &["used", "used"],
        ),
        (
            "librdkafka",
            &["partitioner=murmur2-random"],
            "librdkafka:consistent_random",
            &["refused"],
        ),
        ("librdkafka", &["Partitioner=murmur2"], "", &["unknown"]),
        ("librdkafka", &[ROUND_ROBIN], "librdkafka:consistent_random", &["refused"]),
        ("librdkafka", &["partitioner_cb=mine"], "", &["used"]),
        ("confluent-kafka", &["partitioner_cb=f"], "librdkafka:consistent_random", &["refused"]),
        ("kcat", &["-X partitioner_cb=f"], "librdkafka:consistent_random", &["refused"]),
        ("nestjs", &["options.createPartitioner=mine"], "kafkajs", &["ignored"]),
        ("kafkajs", &["options.createPartitioner=mine"], "", &["used"]),
        ("confluent-kafka-go", &["partitioner=consistent"], "librdkafka:consistent", &["used"]),
        ("confluent-kafka", &["'partitioner': 'murmur2',"], "librdkafka:murmur2", &["used"]),
        (
            "confluent-kafka-dotnet",
            &["Partitioner = Partitioner.Murmur2Random"],
            "librdkafka:murmur2_random",
            &["used"],
        ),
        ("rdkafka", &[".set(\"partitioner\", \"fnv1a\")"], "librdkafka:fnv1a", &["used"]),
        (
            "node-rdkafka",
            &["partitioner=murmur2_random"],
            "librdkafka:consistent_random",
            &["ignored"],
        ),
        (
            "node-rdkafka",
            &["topic.partitioner=murmur2_random"],
            "librdkafka:murmur2_random",
            &["used"],
        ),
        ("rdkafka", &["get_custom_partitioner"], "", &["used"]),
        ("node-rdkafka", &["partitioner_cb=f"], "librdkafka:consistent_random", &["ignored"]),
        (
            "confluent-kafka-javascript",
            &["partitioner=murmur2_random", "topic.acks=1"],
            "librdkafka:consistent_random",
            &["ignored"],
        ),
        (
            "confluent-kafka-javascript",
            &["topic.partitioner=murmur2_random"],
            "librdkafka:murmur2_random",
            &["used"],
        ),
        ("confluent-kafka-javascript", &["partitioner_cb=f"], "", &["refused"]),
        (
            "confluent-kafka-javascript",
            &["kafkaJS.brokers=a:9092"],
            "librdkafka:murmur2_random",
            &["used"],
        ),
        (
            "confluent-kafka-javascript",
            &["partitioner=consistent", "kafkaJS.brokers=a:9092"],
            "librdkafka:consistent",
            &["used", "used"],
        ),
        (
            "confluent-kafka-javascript",
            &["kafkaJS.createPartitioner=mine"],
            "librdkafka:consistent_random",
            &["refused"],
        ),
        (
            "sarama",
            &["Producer.Partitioner=NewReferenceHashPartitioner"],
            "sarama:reference_hash",
            &["used"],
        ),
        ("sarama", &["ProducerMessage.Partition=3"], "sarama:hash", &["ignored"]),
        (
            "sarama",
            &[
                "ProducerMessage.Partition=3",
                "config.Producer.Partitioner = sarama.NewManualPartitioner",
            ],
            "sarama:manual",
            &["used", "used"],
        ),
        ("sarama", &["Producer.Partitioner=mine.New"], "", &["unknown"]),
        ("kafka-go", &["Balancer: &kafka.Hash{}"], "kafka-go:hash", &["used"]),
        ("kafka-go", &["Message.Partition=1"], "kafka-go:round_robin", &["ignored"]),
        ("franz-go", &["RecordPartitioner(StickyKeyPartitioner(nil))"], "franz-go", &["used"]),
        ("kafkajs", &["partitioner=DefaultPartitioner"], "kafkajs", &["ignored"]),
        ("kafkajs", &["createPartitioner: Partitioners.LegacyPartitioner"], "kafkajs@1", &["used"]),
        ("kafkajs", &["createPartitioner=mine"], "", &["used"]),
        ("kafkajs@1.16.0", &["createPartitioner=DefaultPartitioner"], "kafkajs@1", &["used"]),
        (
            "kafkajs@1",
            &["createPartitioner: Partitioners.JavaCompatiblePartitioner"],
            "kafkajs",
            &["used"],
        ),
        ("kafka-python", &["partitioner=Murmur2Partitioner()"], "", &["refused"]),
        ("beats", &["partition.hash.reachable_only=true"], "beats", &["used"]),
        ("beats", &["partition.random"], "beats:random", &["used"]),
        ("otel", &["hasher=murmur2"], "otel:murmur2", &["used"]),
        ("otel", &["record_partitioner=round_robin"], "otel", &["refused"]),
        (
            "streamiz",
            &["DefaultPartitionerReshuffleEveryKey = false", "Partitioner = Partitioner.Murmur2"],
            "streamiz:source_partition",
            &["used", "used"],
        ),
        (
            "streamiz",
            &["DefaultPartitionerReshuffleEveryKey = true"],
            "librdkafka:murmur2_random",
            &["used"],
        ),
        (
            "debezium",
            &["partition.hash.function=murmur"],
            "debezium:partition_routing_murmur",
            &["used"],
        ),
        ("fluentd", &["partitioner_hash_function murmur2"], "ruby-kafka:murmur2", &["used"]),
        (
            "vector",
            &["librdkafka_options.partitioner = \"murmur2_random\""],
            "librdkafka:murmur2_random",
            &["used"],
        ),
        ("quixstreams", &["partitioner=murmur2_random"], "librdkafka:murmur2_random", &["used"]),
    ];

    for (client, settings, expected_partitioner, expected_effects) in cases {
        let checked = check_config(client, settings)?;
        let effects: Vec<_> =
            checked.settings.iter().map(|finding| finding.effect.name()).collect();
        assert_eq!(effects, *expected_effects, "{client} {settings:?}");
        // If the only setting is refused, the client does not start, so a case may leave the
        // partitioner open.
        if !expected_partitioner.is_empty()
            || effects.contains(&"unknown")
            || effects.contains(&"used")
        {
            assert_eq!(partitioner_name(&checked), *expected_partitioner, "{client} {settings:?}");
        }

        for finding in &checked.settings {
            let is_explained = !finding.text.is_empty() || finding.effect == Effect::Used;
            assert!(is_explained, "{client} {settings:?}: {}", finding.setting);
        }
    }
    Ok(())
}

#[test]
fn java_settings_are_recognized_under_each_frameworks_own_names() -> TestResult {
    let class = |name| format!("{name}=org.apache.kafka.clients.producer.RoundRobinPartitioner");
    // Each case has the client, the setting's name, and the partitioner ("" if unknown).
    for (client, name, expected) in [
        ("debezium", "config.producer.override.partitioner.class", "java:round_robin"),
        ("kafka-connect", "env.CONNECT_PRODUCER_PARTITIONER_CLASS", "java:round_robin"),
        ("kafka-connect", "consumer.override.partitioner.class", "java"),
        // Sink connectors that write files have an unrelated setting with this name.
        ("kafka-connect", "partitioner.class", ""),
        ("spring-kafka", "spring.kafka.producer.properties[partitioner.class]", "java:round_robin"),
        ("spring-kafka", "SPRING_KAFKA_PROPERTIES_PARTITIONER_CLASS", "java:round_robin"),
        ("spring-kafka", "spring.kafka.producer.partitioner.class", ""),
        ("spring-kafka", "spring.kafka.producer.partitioner-class", ""),
        ("spring-cloud-stream", "binder.configuration.partitioner.class", "java:round_robin"),
        ("quarkus", "%prod.mp.messaging.outgoing.a.partitioner.class", "java:round_robin"),
        ("spark", "kafka.partitioner.class", "java:round_robin"),
        ("ksqldb", "KSQL_KSQL_STREAMS_PRODUCER_PARTITIONER_CLASS", "java:round_robin"),
        ("kafka-streams", "producer.partitioner.class", "java:round_robin"),
        ("flink", "properties.partitioner.class", "java:round_robin"),
        ("java", "app.partitioner", ""),
        ("java", "JAVA_OPTS", ""),
    ] {
        assert_eq!(
            partitioner_name(&check_config(client, &[&class(name)])?),
            expected,
            "{client} {name}"
        );
    }
    Ok(())
}

#[test]
fn combined_settings_select_one_partitioner_or_leave_it_unknown() -> TestResult {
    const CUSTOM_CLASS: &str = "producer.partitioner.class=a.B";
    const OVERRIDE: &str = "producer.override.partitioner.class=\
                            org.apache.kafka.clients.producer.RoundRobinPartitioner";
    const ROUTING: &str = "transforms.r.type=io.debezium.transforms.partitions.PartitionRouting";
    const MURMUR: &str = "transforms.r.partition.hash.function=murmur";
    const KEY_EXPRESSION: &str = "out.producer.partition-key-expression=payload.id";
    // Each case has the client, its settings, and the selected partitioner ("" if unknown).
    let cases: &[(&str, &[&str], &str)] = &[
        ("kafka-connect", &[OVERRIDE, CUSTOM_CLASS], "java:round_robin"),
        ("kafka-connect", &[CUSTOM_CLASS, OVERRIDE], "java:round_robin"),
        ("kafka-connect", &["transforms.r.type=com.example.SetPartition"], ""),
        ("debezium", &[ROUTING, OVERRIDE], "debezium:partition_routing"),
        ("debezium", &[MURMUR, ROUTING], "debezium:partition_routing_murmur"),
        (
            "maxwell",
            &["producer_partition_by=table", "kafka_partition_hash=default"],
            "maxwell:table",
        ),
        (
            "maxwell",
            &["kafka_partition_hash=murmur3", "producer_partition_by=table"],
            "maxwell:murmur3_table",
        ),
        ("beats", &["output.kafka.partition.hash.hash=[host]"], "beats:fields"),
        (
            "spring-cloud-stream",
            &["out.destination=orders", "out.producer.partitionCount=4"],
            "java",
        ),
        ("spring-cloud-stream", &[KEY_EXPRESSION], ""),
        ("spring-cloud-stream", &["partitionKeyExtractorName=a"], ""),
        (
            "spring-cloud-stream@5.1.0",
            &[KEY_EXPRESSION, "out.producer.partitionCount=4"],
            "spring-cloud-stream@5.1",
        ),
        ("spring-cloud-stream@5.1.0", &[KEY_EXPRESSION, "out.producer.partitionCount=1"], ""),
        ("spring-cloud-stream@5.1.0", &[KEY_EXPRESSION], ""),
        ("spring-cloud-stream@2025.0", &[KEY_EXPRESSION, "out.producer.partitionCount=4"], ""),
        ("spring-cloud-stream@5.0.6", &[KEY_EXPRESSION], "spring-cloud-stream@5.0"),
        (
            "spring-cloud-stream@5.1.0",
            &["partitionKeyExtractorName=a", "partitionCount=4"],
            "spring-cloud-stream@5.1",
        ),
        ("spring-cloud-stream@4", &["partitionKeyExtractorName=a"], "spring-cloud-stream@5.0"),
        (
            "spring-cloud-stream@5.0",
            &["OUT_PRODUCER_PARTITIONKEYEXPRESSION=a"],
            "spring-cloud-stream@5.0",
        ),
        ("spring-cloud-stream", &["out.producer.partitionSelectorName=a", KEY_EXPRESSION], ""),
        ("java", &[KEY_EXPRESSION], ""),
        ("java", &["partitioner.ignore.keys=True"], "java:ignore_keys"),
        ("java", &["a.partitioner.ignore.keys=${A}"], ""),
        ("java", &["partitioner.ignore.keys=false", "partitioner.ignore.keys=${A}"], ""),
        ("debezium", &["publish.via.partition.root=true"], "java"),
        ("java", &["a.partitioner.class=${A}", "partitioner.class unset"], "java"),
        ("java", &["partitioner.ignore.keys=true", "partitioner.ignore.keys=false"], "java"),
        ("java", &["a.partitioner.ignore.keys=true", "b.partitioner.ignore.keys=false"], ""),
        ("java", &["KAFKA_NUM_PARTITIONS=3", "max.partition.fetch.bytes=1"], "java"),
        ("librdkafka", &["a.partitioner=murmur2", "b.partitioner=fnv1a"], ""),
        ("librdkafka", &["APP_PARTITIONER=murmur2"], ""),
        ("confluent-kafka-dotnet", &["KAFKA__PARTITIONER=Murmur2"], "librdkafka:murmur2"),
        ("beats", &["output.kafka.partition.round_robin"], "beats:round_robin"),
        ("xk6-kafka@1", &["balancer: BALANCER_MURMUR2"], "kafka-go:murmur2"),
    ];

    for (client, settings, expected) in cases {
        assert_eq!(
            partitioner_name(&check_config(client, settings)?),
            *expected,
            "{client} {settings:?}"
        );
    }
    Ok(())
}

#[test]
fn a_partition_key_that_can_match_java_keeps_its_own_condition() -> TestResult {
    let checked =
        check_config("spring-cloud-stream@5.1", &["partitionKeyExpression=a", "partitionCount=4"])?;
    let condition = checked.likeness.and_then(|likeness| likeness.condition);
    assert!(condition.is_some_and(|text| text.contains("`partitionCount`")), "{condition:?}");
    Ok(())
}

#[test]
fn the_remedy_undoes_the_settings_that_cause_the_mismatch() -> TestResult {
    let class = "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";
    let ignore = "partitioner.ignore.keys=true";
    let cases: &[(&str, &[&str], &str)] = &[
        ("java", &[ignore], "partitioner.ignore.keys=false"),
        ("java", &[class, ignore], "partitioner.class unset\npartitioner.ignore.keys=false"),
        ("debezium", &[&format!("producer.{class}")], "producer.partitioner.class unset"),
        ("spring-cloud-stream@5.0", &["partitionKeyExpression=a"], "partitionKeyExpression unset"),
    ];

    for (client, settings, expected) in cases {
        let remedy = check_config(client, settings)?.likeness.and_then(|likeness| likeness.remedy);
        assert_eq!(remedy.as_deref(), Some(*expected), "{client} {settings:?}");
    }
    Ok(())
}

#[test]
fn unknown_settings_are_reported_without_values() -> TestResult {
    let settings =
        ["sasl.password=hunter2", "acks=all", "partitoner.class=x", "sasl.jaas.config=a b=c;"];
    let checked = check_config("java", &settings)?;
    assert_eq!(checked.unrelated_names, ["sasl.password", "acks", "sasl.jaas.config"]);
    assert_eq!(setting_effects(&checked), [("partitoner.class", "unknown")]);
    assert_eq!(checked.partitioner, None);
    assert!(!format!("{checked:?}").contains("hunter2"));
    Ok(())
}

#[test]
fn a_librdkafka_binding_resolves_to_its_own_row_or_else_to_librdkafkas() -> TestResult {
    for (client, setting, expected_client) in [
        ("confluent-kafka", "partitioner=consistent", "confluent-kafka"),
        ("confluent-kafka-go", "partitioner=consistent", "librdkafka"),
    ] {
        let checked = check_config(client, &[setting])?;
        let resolved_client =
            checked.resolved_to.as_deref().and_then(|row| row.split([' ', ',']).next());
        assert_eq!(resolved_client, Some(expected_client), "{client}");
        assert_eq!(checked.client, client);
    }
    Ok(())
}

#[test]
fn the_last_value_of_a_repeated_setting_wins() -> TestResult {
    let checked = check_config("librdkafka", &["partitioner=murmur2", "partitioner=fnv1a_random"])?;
    assert_eq!(partitioner_name(&checked), "librdkafka:fnv1a_random");
    Ok(())
}

#[test]
fn a_client_is_compared_with_java_and_with_other_clients_defaults() -> TestResult {
    let compare_with_java = |client| TestResult::Ok(check_config(client, &[])?.likeness);
    let librdkafka =
        compare_with_java("librdkafka")?.map(|likeness| (likeness.same_keys, likeness.remedy));
    assert_eq!(librdkafka, Some((false, Some("partitioner=murmur2_random".into()))));
    assert!(
        compare_with_java("kafkajs")?
            .is_some_and(|likeness| likeness.same_keys && likeness.remedy.is_none())
    );
    assert!(
        compare_with_java("quixstreams")?
            .is_some_and(|likeness| likeness.same_keys && !likeness.same_null_key)
    );
    assert!(compare_with_java("kafka-go")?.is_some_and(|likeness| !likeness.same_keys));

    let compare_with_defaults = |client, settings| {
        let checked = check_config(client, settings)?;
        TestResult::Ok((checked.same_keys_by_default, checked.other_keys_by_default))
    };
    let (matching, differing) = compare_with_defaults("confluent-kafka-go", &[])?;
    assert!(matching.contains(&"kcat") && matching.contains(&"ruby-kafka"), "{matching:?}");
    assert!(differing.contains(&"java") && differing.contains(&"sarama"), "{differing:?}");

    // A custom partitioner cannot be compared with any client.
    let (matching, differing) = compare_with_defaults("java", &["partitioner.class=a.B"])?;
    assert!(matching.is_empty() && differing.is_empty());
    Ok(())
}

#[test]
fn an_unknown_client_or_version_is_an_error() {
    let error_message =
        |client| check_config(client, &[]).err().map(|error| error.to_string()).unwrap_or_default();

    let misspelled = error_message("kafkajz");
    assert!(misspelled.starts_with("unknown client \"kafkajz\""), "{misspelled}");
    let rule_name = error_message("murmur2");
    assert!(rule_name.starts_with("unknown client \"murmur2\""), "{rule_name}");
    assert!(!error_message("java@0.1").is_empty());
    assert!(!error_message("java:nope").is_empty());
}

#[test]
fn filebeat_canal_maxwell_and_flink_settings_select_their_partitioners() -> TestResult {
    let by_column = [
        "producer_partition_by=column",
        "producer_partition_columns=id",
        "producer_partition_by_fallback=database",
    ];
    let without_database = ["canal.mq.partitionHash=shop.users:id", "canal.mq.database.hash=false"];
    let by_list = ["partition.hash.hash.0=message", "partition.hash.reachable_only=false"];
    let cases: [(&str, &[&str], &str); 8] = [
        ("filebeat", &by_list, "beats:fields"),
        ("filebeat@7.6.2", &by_list, "beats@7.12.0:fields"),
        ("canal", &["canal.mq.partitionHash=shop.users:id", "canal.mq.partitionsNum=5"], "canal"),
        ("canal", &["canal.mq.partitionHash=shop.users"], "canal:table"),
        ("canal", &without_database, "canal:no_database_hash"),
        ("canal", &["canal.mq.partition=0"], "canal:no_partition_hash"),
        ("maxwell", &by_column, "maxwell:column"),
        ("flink@1.13", &["sink.partitioner=default"], "java"),
    ];

    for (client, settings, expected) in cases {
        assert_eq!(partitioner_name(&check_config(client, settings)?), expected, "{settings:?}");
    }
    Ok(())
}

#[test]
fn the_same_hash_of_different_inputs_is_not_a_match() -> TestResult {
    let by_table = check_config_against("maxwell", &["producer_partition_by=table"], "maxwell")?;
    let remedy = by_table.likeness.and_then(|likeness| likeness.remedy);
    assert_eq!(remedy.as_deref(), Some("producer_partition_by=database"));

    let by_fields = check_config_against("beats", &["partition.hash.hash=[host]"], "beats")?;
    assert!(by_fields.likeness.is_some_and(|likeness| !likeness.same_keys));
    Ok(())
}

#[test]
fn confluents_rust_client_reads_only_its_own_settings() -> TestResult {
    const CRC32: &str = "confluent-kafka-rust";
    const MURMUR2: &str = "partitioner.type=Murmur2RandomPartitioner";
    const IGNORE_KEYS: &str = "partitioner.ignore.keys=true";
    let default_line =
        r#"props.insert("partitioner.type".into(), "ConsistentRandomPartitioner".into());"#;
    let pair = r#"("partitioner.type".to_string(), String::from("Murmur2RandomPartitioner")),"#;
    let cases: [(&[&str], &str, &[&str]); 17] = [
        (&[r#"props.insert("partitioner.type".into(), kind);"#], "", &["unknown"]),
        (&["partitioner.ignore.keys=TRUE"], "java:ignore_keys", &["used"]),
        (&["partitioner.rack.aware=yes"], CRC32, &["refused"]),
        (&["partitioner.adaptive.partitioning.enable=no"], CRC32, &["refused"]),
        (&["partitioner.type=ConsistentRandomPartitioner"], CRC32, &["used"]),
        (&[MURMUR2], "java", &["used"]),
        (&[pair], "java", &["used"]),
        (&[MURMUR2, "partitioner.ignore.keys=false"], "java", &["used", "used"]),
        (&["partitioner=murmur2_random"], CRC32, &["ignored"]),
        (&[r#"p.insert("partitioner".to_owned(), "murmur2".to_owned());"#], CRC32, &["ignored"]),
        (&["partitioner.class=Murmur2RandomPartitioner"], CRC32, &["ignored"]),
        (&["partitioner.type=murmur2_random"], CRC32, &["refused"]),
        (&[IGNORE_KEYS], "java:ignore_keys", &["used"]),
        (&[IGNORE_KEYS, MURMUR2], "java:ignore_keys", &["used", "ignored"]),
        (&[IGNORE_KEYS, default_line], "java:ignore_keys", &["used", "ignored"]),
        (
            &["partitioner.type=RoundRobinPartitioner", IGNORE_KEYS],
            "java:round_robin",
            &["used", "ignored"],
        ),
        (&[MURMUR2, "config.set_partitioner(Box::new(Ours))"], "", &["used", "used"]),
    ];
    for (settings, partitioner, effects) in cases {
        let checked = check_config("confluent-kafka-rust", settings)?;
        let found: Vec<_> =
            setting_effects(&checked).into_iter().map(|(_, effect)| effect).collect();
        assert_eq!((partitioner_name(&checked), &*found), (partitioner, effects), "{settings:?}");
    }
    Ok(())
}

#[test]
fn the_remedy_makes_confluents_rust_client_hash_keys_again() -> TestResult {
    let mut settings = vec!["partitioner.ignore.keys=true"];
    let likeness = check_config("confluent-kafka-rust", &settings)?.likeness;
    let remedy = likeness.and_then(|likeness| likeness.remedy).unwrap_or_default();
    settings.extend(remedy.lines());
    assert_eq!(check_config("confluent-kafka-rust", &settings)?.passed, Some(true), "{remedy}");
    Ok(())
}

#[test]
fn the_settings_of_confluents_rewrite_are_not_known() -> TestResult {
    for (name, last) in
        [("confluent-kafka", 2), ("confluent-kafka-dotnet", 2), ("confluent-kafka-javascript", 1)]
    {
        for major in [last, last + 1, 4] {
            let client = format!("{name}@{major}.99.0");
            for settings in [&[][..], &["partitioner=murmur2_random"]] {
                let checked = check_config(&client, settings)?;
                assert_eq!(checked.cannot_tell, major > last, "{client} {settings:?}");
                let note = checked.version_note.unwrap_or_default();
                assert_eq!(note.contains("partitioner.type"), major > last, "{client}");
            }
            assert_eq!(find_matching_settings(&client, "java").is_err(), major > last, "{client}");
        }
    }
    Ok(())
}

#[test]
fn a_new_major_version_cannot_be_checked_until_a_known_one_is_named() -> TestResult {
    for client in ["kafkajs@3.0", "kafkajs@9", "aiokafka@1.0.0", "spring-cloud-stream@6.0.0"] {
        let checked = check_config(client, &[])?;
        assert_eq!((checked.passed, checked.partitioner), (None, None), "{client}");

        let note = checked.version_note.unwrap_or_default();
        let advised = note.split(' ').find(|word| word.contains('@')).unwrap_or_default();
        assert_eq!(check_config(advised, &[])?.passed, Some(true), "{note}");
        let elsewhere = find_matching_settings(client, "java")?.version_note.unwrap_or_default();
        assert!(elsewhere.contains("was not checked; the result is that of"), "{elsewhere}");
    }

    let known = "kafkajs@2.99 aiokafka@0.99 filebeat@9.1 nestjs@11.0 karafka@2.5 rpk@26.1 \
                 cockroachdb@27.1 modern-cpp-kafka@2027.01.01 spring-cloud-stream@5.9 fluentd@1.19 \
                 kafka-clients@8.1.0-ccs kafka-streams@8.1.0 kafka-connect@8.1 clickhouse@26.1";
    for client in known.split(' ') {
        assert!(!check_config(client, &[])?.cannot_tell, "{client}");
    }
    Ok(())
}

#[test]
fn the_empty_key_of_a_franz_output_depends_on_the_version_of_redpanda_connect() -> TestResult {
    for output in ["redpanda", "kafka_franz", "redpanda_common"] {
        for (version, is_hashed) in [("@4.118.0", true), ("@4.119.0", false), ("", false)] {
            let setting = format!("output.{output}.topic=orders");
            let checked = check_config(&format!("redpanda-connect{version}"), &[&setting])?;
            let likeness = checked.likeness.expect("a known partitioner");
            assert!(likeness.same_keys, "{output}{version}");
            assert_eq!(likeness.same_empty_key, is_hashed, "{output}{version}");
        }
    }
    Ok(())
}

/// `test_setting_conditions.py` in the broker's tests has these results from the real clients.
#[test]
fn a_nested_map_changes_the_result_only_if_it_changes_the_partitioner() -> TestResult {
    const JAVA: &str = "partitioner=murmur2_random";
    const CRC32: &str = "partitioner=consistent_random";
    const NESTED_JAVA: &str = "default.topic.config.partitioner=murmur2_random";
    const NESTED_CRC32: &str = "default.topic.config={'partitioner': 'consistent_random'}";
    const NESTED_ACKS: &str = "default.topic.config.acks=all";
    let (python, go, javascript) =
        ("confluent-kafka", "confluent-kafka-go", "confluent-kafka-javascript");

    // Each case has a client, its settings, librdkafka's partitioner and the exit status.
    for (client, settings, partitioner, exit_code) in [
        (python, &[NESTED_CRC32, JAVA][..], "consistent_random", 1),
        (python, &[JAVA, NESTED_CRC32], "consistent_random", 1),
        (python, &[NESTED_JAVA, CRC32], "murmur2_random", 1),
        (python, &[NESTED_JAVA, JAVA], "murmur2_random", 0),
        (python, &[NESTED_CRC32, NESTED_JAVA], "murmur2_random", 0),
        (python, &[NESTED_ACKS, JAVA], "murmur2_random", 0),
        (go, &[JAVA, NESTED_ACKS], "", 3),
        (go, &[JAVA, "{topic}.acks=all"], "", 3),
        (go, &[JAVA, "default.topic.config={}"], "", 3),
        (go, &[NESTED_CRC32, JAVA], "", 3),
        (go, &[NESTED_ACKS, NESTED_JAVA], "murmur2_random", 0),
        (go, &[NESTED_JAVA, JAVA], "murmur2_random", 0),
        (go, &[NESTED_ACKS, CRC32], "consistent_random", 1),
        (javascript, &["kafkaJS={}"], "consistent_random", 1),
        (javascript, &["kafkaJS: { }"], "consistent_random", 1),
        (javascript, &["kafkaJS={}", JAVA], "murmur2_random", 0),
        (javascript, &["kafkaJS={}", "kafkaJS={'acks': -1}"], "murmur2_random", 0),
        (javascript, &["kafkaJS.sasl={}"], "murmur2_random", 0),
        (javascript, &["kafkaJS"], "murmur2_random", 0),
    ] {
        let checked = check_config(client, settings)?;
        let name = partitioner_name(&checked).trim_start_matches("librdkafka:");
        let result = (name, checked.status().exit_code());
        assert_eq!(result, (partitioner, exit_code), "{client}: {settings:?}");
    }
    Ok(())
}
