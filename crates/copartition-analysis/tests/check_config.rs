//! Tests what a configuration does, and which of its settings have no effect.

use copartition::{CLIENTS, Partitioner, Usage, drop_in_snippets};
use copartition_analysis::{
    AnalysisResult, CheckConfigOptions, CheckedConfig, Effect, find_matching_settings,
};

type Outcome<T = ()> = Result<T, copartition::Error>;

fn asked(client: &str, given: &[&str]) -> Outcome<CheckedConfig> {
    beside(client, given, "java")
}

fn beside(client: &str, given: &[&str], like: &str) -> Outcome<CheckedConfig> {
    let given: Vec<String> = given.iter().map(|text| (*text).into()).collect();
    CheckConfigOptions { settings: given, target_partitioner: Some(like.into()) }.run(client)
}

fn effects(checked: &CheckedConfig) -> Vec<(&str, &'static str)> {
    let settings = checked.settings.iter();
    settings.map(|finding| (finding.setting.as_str(), finding.effect.name())).collect()
}

fn partitioner(checked: &CheckedConfig) -> &'static str {
    checked.partitioner.unwrap_or_default()
}

fn is_wrong(checked: &CheckedConfig) -> bool {
    checked.wrong_settings().next().is_some()
}

#[test]
fn without_a_setting_a_client_does_what_it_does_by_default() -> Outcome {
    let defaults: Vec<_> = CLIENTS.iter().filter(|row| row.default && row.is_current()).collect();
    for row in &defaults {
        let checked = asked(row.name, &[])?;
        // These names stand for hashes that a setting must turn on.
        let expected = match row.name {
            "spring-cloud-stream" => "java",
            "canal" => "canal:no_partition_hash",
            _ => row.partitioner,
        };
        assert_eq!(partitioner(&checked), expected, "{}", row.name);
        assert!(!is_wrong(&checked) && checked.settings.is_empty(), "{}", row.name);
    }
    assert!(defaults.len() > 40, "{}", defaults.len());
    Ok(())
}

#[test]
fn check_config_understands_every_row_of_the_client_table() -> Outcome {
    let (mut asked_about, mut broken) = (0, Vec::new());
    for row in CLIENTS.iter().filter(|row| row.is_current() && row.usage == Usage::Setting) {
        let checked = asked(row.name, &[row.written])?;
        let found = partitioner(&checked);
        let deprecated = row.written.contains("JavaCompatiblePartitioner");
        if found != row.partitioner
            || is_wrong(&checked) != deprecated
            || !checked.not_known.is_empty()
        {
            broken.push(format!(
                "{row}: must be read as {}, is read as {found} ({:?}): another row of the client \
                 or a fact of src/questions/check_config/facts.rs has these words",
                row.partitioner,
                effects(&checked)
            ));
        }
        asked_about += 1;
    }
    assert!(broken.is_empty(), "\n\n{}\n", broken.join("\n"));
    assert!(asked_about > 60, "{asked_about}");
    Ok(())
}

#[test]
fn the_settings_really_make_the_clients_match() -> Outcome {
    let mut possible = 0;
    for name in ["java", "librdkafka:consistent_random", "sarama:hash"] {
        for client in CLIENTS.iter().filter(|row| row.default && row.is_current()) {
            let Some(row) = find_matching_settings(client.name, name)?.client_row else { continue };
            let likeness = beside(client.name, &[row.written], name)?.like;
            let is_alike = likeness.is_some_and(|likeness| likeness.same_keys);
            assert!(is_alike, "{} like {name}: {}", client.name, row.written);
            possible += 1;
        }
    }
    assert!(possible > 40, "{possible}");
    Ok(())
}

/// Old versions have neither today's defaults nor today's settings.
#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn every_old_version_is_given_a_setting_that_it_has() -> Outcome {
    let (mut possible, mut newer) = (0, 0);
    for row in CLIENTS.iter().filter(|row| row.default || row.until.is_some()) {
        // The last version of the row, and the first one.
        let first = row.since.map(|since| format!("{}@{since}", row.name));
        for client in [Some(row.full_name()), first].into_iter().flatten() {
            if copartition::resolve(&client).is_err() {
                continue;
            }
            for like in ["java", "librdkafka:consistent_random", "sarama:hash"] {
                let settings = find_matching_settings(&client, like)?;
                let Some(written) = settings.written else { continue };
                let checked = beside(&client, &[written], like)?;
                let is_alike = checked.like.as_ref().is_some_and(|like| like.same_keys);
                assert_eq!(is_alike, settings.possible, "{client} like {like}: {written}");
                if settings.possible {
                    possible += 1;
                } else {
                    let since = settings.since.unwrap_or_default();
                    let updated = format!("{}@{since}", settings.client);
                    let checked = beside(&updated, &[written], like)?;
                    assert!(
                        checked.like.is_some_and(|like| like.same_keys),
                        "{updated}: {written}"
                    );
                    newer += 1;
                }
            }
        }
    }
    assert!(possible > 60 && newer > 5, "{possible} {newer}");
    Ok(())
}

#[test]
fn a_setting_that_came_later_is_named_with_its_version() -> Outcome {
    for (client, written, since, possible) in [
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
        assert_eq!(settings.written, Some(written), "{client}");
        assert_eq!((settings.since, settings.possible), (Some(since), possible), "{client}");
        let like = asked(client, &[])?.like;
        let remedy = like.map(|like| (like.remedy, like.remedy_since));
        assert_eq!(remedy, Some((Some(written.into()), Some(since))), "{client}");
    }
    let checked = asked("sarama@1.40.0", &["Producer.Partitioner=NewMurmur2Partitioner"])?;
    let finding = checked.settings.first().map(|finding| finding.text.as_str());
    assert_eq!(finding, Some("sarama has this since 1.50.0: update it first"));
    Ok(())
}

#[test]
fn check_config_understands_each_printed_snippet() -> Outcome {
    let mut count = 0;
    for name in ["sarama:hash", "java:round_robin"] {
        for client in CLIENTS.iter().filter(|row| row.default && row.is_current()) {
            for snippet in drop_in_snippets(client.name, Partitioner::named(name)?) {
                let code = snippet.code.replace(".TOPIC=", "=");
                let lines: Vec<_> = snippet.imports.lines().chain(code.lines()).collect();
                let checked = asked(client.name, &lines)?;
                assert_eq!(partitioner(&checked), name, "{lines:?}: {:?}", effects(&checked));
                assert!(!is_wrong(&checked), "{lines:?}");
                count += 1;
            }
        }
    }
    // Four of the 20 clients have two snippets, and Kafka Streams has no round robin.
    assert_eq!(count, 24 + 23);
    Ok(())
}

#[test]
fn a_drop_in_that_ignores_keys_is_not_advised_once_it_is_installed() -> Outcome {
    let line = r#"partitioner=copartition.kafka_python.partitioner("java:round_robin")"#;
    for (settings, is_advised) in [(vec![], true), (vec![line.into()], false)] {
        let options =
            CheckConfigOptions { settings, target_partitioner: Some("java:round_robin".into()) };
        let report = options.run("kafka-python")?.to_report("", 10).to_html_fragment();
        assert_eq!(report.contains("this does it"), is_advised, "{report}");
    }
    Ok(())
}

#[test]
fn check_config_understands_the_drop_in_line() -> Outcome {
    let mut asked_about = 0;
    for name in ["java", "librdkafka:consistent_random", "sarama:hash", "kafkajs@1"] {
        for client in CLIENTS.iter().filter(|row| row.default && row.is_current()) {
            let Some(written) = find_matching_settings(client.name, name)?.drop_in else {
                continue;
            };
            // With a name for one topic, the other topics have another partitioner.
            let written = written.replace(".TOPIC=", "=");
            let checked = asked(client.name, &written.lines().collect::<Vec<_>>())?;
            assert_eq!(partitioner(&checked), name, "{}: {written}", client.name);
            assert!(effects(&checked).iter().all(|(_, effect)| *effect == "used"), "{written}");
            asked_about += 1;
        }
    }
    assert_eq!(asked_about, 80);
    for (client, call) in [
        ("node-rdkafka", "require('copartition/node-rdkafka').partitioned(producer, 'java')"),
        ("rdkafka", r#"copartition_rdkafka::Partitioner::named("java", "client")?"#),
    ] {
        assert_eq!(partitioner(&asked(client, &[call])?), "java", "{call}");
    }
    let of_another = asked("aiokafka", &["copartition.kafka_python.partitioner(\"java\")"])?;
    assert_eq!(effects(&of_another), [("copartition.kafka_python.partitioner", "unknown")]);
    Ok(())
}

#[test]
fn the_class_for_java_decides_only_with_one_known_name_for_all_topics() -> Outcome {
    const CLASS: &str = "partitioner.class=io.github.copartition.ProducerPartitioner";
    const NAME: &str = "copartition.partitioner=sarama";
    let [class, name] = [CLASS, NAME].map(|it| format!("spring.kafka.producer.properties.{it}"));
    assert_eq!(asked("spring-kafka", &[&name, &class])?.partitioner, Some("sarama:hash"));
    let strict = asked("java", &[CLASS, NAME, "copartition.unassigned=error"])?;
    assert_eq!(strict.partitioner, Some("sarama:hash"));
    for settings in [
        &[CLASS][..],
        &[CLASS, "copartition.partitioner=jaba"],
        &[CLASS, NAME, "copartition.partitioner.orders=java"],
        &[CLASS, NAME, "partitioner.class=com.example.Own"],
    ] {
        assert_eq!(asked("java", settings)?.partitioner, None, "{settings:?}");
    }
    Ok(())
}

#[test]
fn settings_without_effect_are_reported() -> Outcome {
    const ROUND_ROBIN: &str =
        "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";
    const DEFAULT: &str =
        "partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner";
    const UNIFORM: &str =
        "partitioner.class=org.apache.kafka.clients.producer.UniformStickyPartitioner";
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
        ("java@4.0.0", &["partitioner.rack.aware=true"], "java", &["ignored"]),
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
        (
            "otel",
            &["record_partitioner=sticky_key", "hasher=murmur2"],
            "otel:murmur2",
            &["used", "used"],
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
    for (client, given, expected, wanted) in cases {
        let checked = asked(client, given)?;
        let got: Vec<_> = checked.settings.iter().map(|finding| finding.effect.name()).collect();
        assert_eq!(got, *wanted, "{client} {given:?}");
        // If the only setting is refused, the client does not start.
        if !expected.is_empty() || got.contains(&"unknown") || got.contains(&"used") {
            assert_eq!(partitioner(&checked), *expected, "{client} {given:?}");
        }
        for finding in &checked.settings {
            let says = !finding.text.is_empty() || finding.effect == Effect::Used;
            assert!(says, "{client} {given:?}: {}", finding.setting);
        }
    }
    Ok(())
}

#[test]
fn a_framework_passes_javas_settings_under_its_own_names() -> Outcome {
    let class = |name| format!("{name}=org.apache.kafka.clients.producer.RoundRobinPartitioner");
    for (client, name, expected) in [
        ("debezium", "config.producer.override.partitioner.class", "java:round_robin"),
        ("kafka-connect", "env.CONNECT_PRODUCER_PARTITIONER_CLASS", "java:round_robin"),
        ("kafka-connect", "consumer.override.partitioner.class", "java"),
        // That of a sink connector for files has this name.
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
        assert_eq!(partitioner(&asked(client, &[&class(name)])?), expected, "{client} {name}");
    }
    Ok(())
}

#[test]
fn several_settings_together_name_one_partitioner_or_none() -> Outcome {
    const OWN: &str = "producer.partitioner.class=a.B";
    const OVERRIDE: &str = "producer.override.partitioner.class=\
                            org.apache.kafka.clients.producer.RoundRobinPartitioner";
    const ROUTING: &str = "transforms.r.type=io.debezium.transforms.partitions.PartitionRouting";
    const MURMUR: &str = "transforms.r.partition.hash.function=murmur";
    const KEY: &str = "out.producer.partition-key-expression=payload.id";
    let cases: &[(&str, &[&str], &str)] = &[
        ("kafka-connect", &[OVERRIDE, OWN], "java:round_robin"),
        ("kafka-connect", &[OWN, OVERRIDE], "java:round_robin"),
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
        ("spring-cloud-stream", &[KEY], "spring-cloud-stream"),
        ("spring-cloud-stream", &["OUT_PRODUCER_PARTITIONKEYEXPRESSION=a"], "spring-cloud-stream"),
        ("spring-cloud-stream", &["out.producer.partitionSelectorName=a", KEY], ""),
        ("java", &[KEY], ""),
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
    for (client, given, expected) in cases {
        assert_eq!(partitioner(&asked(client, given)?), *expected, "{client} {given:?}");
    }
    Ok(())
}

#[test]
fn the_remedy_undoes_the_settings_that_were_given() -> Outcome {
    let class = "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";
    let ignore = "partitioner.ignore.keys=true";
    let cases: &[(&str, &[&str], &str)] = &[
        ("java", &[ignore], "partitioner.ignore.keys=false"),
        ("java", &[class, ignore], "partitioner.class unset\npartitioner.ignore.keys=false"),
        ("debezium", &[&format!("producer.{class}")], "producer.partitioner.class unset"),
        ("spring-cloud-stream", &["partitionKeyExpression=a"], "partitionKeyExpression unset"),
    ];
    for (client, given, expected) in cases {
        let remedy = asked(client, given)?.like.and_then(|like| like.remedy);
        assert_eq!(remedy.as_deref(), Some(*expected), "{client} {given:?}");
    }
    Ok(())
}

#[test]
fn unknown_settings_are_reported_without_values() -> Outcome {
    let given =
        ["sasl.password=hunter2", "acks=all", "partitoner.class=x", "sasl.jaas.config=a b=c;"];
    let checked = asked("java", &given)?;
    assert_eq!(checked.not_known, ["sasl.password", "acks", "sasl.jaas.config"]);
    assert_eq!(effects(&checked), [("partitoner.class", "unknown")]);
    assert_eq!(checked.partitioner, None);
    assert!(!format!("{checked:?}").contains("hunter2"));
    Ok(())
}

#[test]
fn a_binding_has_its_own_words_or_else_librdkafkas() -> Outcome {
    for (client, given, named) in [
        ("confluent-kafka", "partitioner=consistent", "confluent-kafka"),
        ("confluent-kafka-go", "partitioner=consistent", "librdkafka"),
    ] {
        let checked = asked(client, &[given])?;
        let decides = checked.resolved_to.as_deref().and_then(|row| row.split([' ', ',']).next());
        assert_eq!(decides, Some(named), "{client}");
        assert_eq!(checked.client, client);
    }
    Ok(())
}

#[test]
fn of_two_settings_the_last_holds() -> Outcome {
    let checked = asked("librdkafka", &["partitioner=murmur2", "partitioner=fnv1a_random"])?;
    assert_eq!(partitioner(&checked), "librdkafka:fnv1a_random");
    Ok(())
}

#[test]
fn a_client_is_compared_with_the_others() -> Outcome {
    let likeness = |client| Outcome::Ok(asked(client, &[])?.like);
    let librdkafka = likeness("librdkafka")?.map(|like| (like.same_keys, like.remedy));
    assert_eq!(librdkafka, Some((false, Some("partitioner=murmur2_random".into()))));
    assert!(likeness("kafkajs")?.is_some_and(|like| like.same_keys && like.remedy.is_none()));
    assert!(likeness("quixstreams")?.is_some_and(|like| like.same_keys && !like.same_null_key));
    assert!(likeness("kafka-go")?.is_some_and(|like| !like.same_keys));

    let others = |client, given| {
        let checked = asked(client, given)?;
        Outcome::Ok((checked.same_keys_by_default, checked.other_keys_by_default))
    };
    let (same, elsewhere) = others("confluent-kafka-go", &[])?;
    assert!(same.contains(&"kcat") && same.contains(&"ruby-kafka"), "{same:?}");
    assert!(elsewhere.contains(&"java") && elsewhere.contains(&"sarama"), "{elsewhere:?}");
    let (same, elsewhere) = others("java", &["partitioner.class=a.B"])?;
    assert!(same.is_empty() && elsewhere.is_empty());
    Ok(())
}

#[test]
fn an_unknown_client_or_version_is_an_error() {
    let why = |client| asked(client, &[]).err().map(|why| why.to_string()).unwrap_or_default();
    assert!(why("kafkajz").starts_with("unknown client \"kafkajz\""), "{}", why("kafkajz"));
    assert!(why("murmur2").starts_with("unknown client \"murmur2\""), "{}", why("murmur2"));
    assert!(!why("java@0.1").is_empty() && !why("java:nope").is_empty());
}

#[test]
fn the_settings_of_tools_are_read_as_their_users_write_them() -> Outcome {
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
    for (client, given, wanted) in cases {
        assert_eq!(partitioner(&asked(client, given)?), wanted, "{given:?}");
    }
    Ok(())
}

#[test]
fn one_hash_of_two_inputs_is_no_match() -> Outcome {
    let by_table = beside("maxwell", &["producer_partition_by=table"], "maxwell")?;
    let remedy = by_table.like.and_then(|like| like.remedy);
    assert_eq!(remedy.as_deref(), Some("producer_partition_by=database"));
    let by_fields = beside("beats", &["partition.hash.hash=[host]"], "beats")?;
    assert!(by_fields.like.is_some_and(|like| !like.same_keys));
    Ok(())
}
