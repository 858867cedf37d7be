//! Tests how `resolve` finds a partitioner from a name that a user types, such as `filebeat@7.6`.
//!
//! The tests cover versions, alternative spellings, suggestions for unknown names, and the notes
//! that warn about a version that was not checked.

#![expect(clippy::unwrap_used, reason = "a test must stop if a name is not found")]

use copartition::{CLIENTS, MatchingSetting, PartitionCount, Partitioner, client_rows, resolve};

/// Real tools of the Kafka ecosystem. None of them may be treated as a misspelling of another tool.
const REAL_TOOLS: &str = "
    afkak airbyte akhq alloy alpakka apisix arroyo beam benthos-lambda bento broadway bruce burrow
    bytewax camel canal conduit conduktor confluent-kafka-js cppkafka cribl dapr delivery_boy
    dory druid ekaf elsa emqx erlkaf estuary flume fluvio franz fs2-kafka gobblin
    go-kafka goka hazelcast heka hw-kafka-client ignite jaeger kaf kafdrop kafe kafka-cli kafka-net
    kafka-rest kafka-rs kafka-sharp kafka-ui kafka4net kafka4s kafkactl kafkaesque kafkaflow
    kafka-proxy kafkit kafkian kafunk karapace kcctl kcl kfk klaw kminion kong kowl kpow kroxylicious
    kt laravel-kafka lenses librdkafka-sys masstransit micronaut modern-cpp-kafka mulesoft nestjs
    nifi node-kafka parallel-consumer pathway pekko phobos pinot poseidon pulsar pyflink racecar
    rdkafka-dotnet reactor-kafka redpanda-console risingwave rskafka rsyslog samsa samza
    sarama-cluster seatunnel siesta silverback sinek spring-integration storm streamsets strimzi
    swift-kafka-client syslog-ng ticdc trino vertx-kafka-client watermill wolff zilla zio-kafka";

#[test]
fn an_unknown_real_tool_gets_no_spelling_suggestion() {
    // Tools that have since been added to the client table are skipped.
    let errors: Vec<_> = REAL_TOOLS
        .split_whitespace()
        .flat_map(|tool| [tool.into(), format!("{tool}@1.2"), format!("{tool}:default")])
        .filter(|name: &String| client_rows(name.split(['@', ':']).next().unwrap()).is_err())
        .flat_map(|name| [resolve(&name).err(), client_rows(&name).err()])
        .map(|error| error.unwrap().to_string())
        .collect();

    // An error without a suggestion points to `probe-keys` instead.
    let with_suggestion: Vec<_> =
        errors.iter().filter(|text| !text.contains("probe-keys")).collect();
    assert!(with_suggestion.is_empty(), "{with_suggestion:#?}");
    assert!(errors.len() >= 6 * 90, "only {} errors", errors.len());
}

#[test]
fn a_specific_prefix_gets_suggestions_but_a_vague_one_does_not() {
    for (typed, expected) in [
        ("confluent", "confluent-kafka"),
        ("Confluent", "confluent-kafka-go"),
        ("librd", "librdkafka"),
        ("librd@2.3", "librdkafka@2.3"),
        ("kafka_py", "kafka-python"),
        ("spring", "spring-kafka"),
    ] {
        for error in [resolve(typed).err(), client_rows(typed).err()] {
            let message = error.unwrap().to_string();
            let (_, names) = message.split_once("did you mean ").unwrap();
            let names = names.trim_end_matches('?').replace(" or ", ", ");
            assert!(names.split(", ").any(|name| name == expected), "{message}");
            // The error for a name that stands for two partitioners gives the choices.
            for error in names.split(", ").filter_map(|name| resolve(name).err()) {
                assert!(error.to_string().contains("two partitioners: name "), "{message}");
            }
        }
    }

    for vague in ["kafka", "lib", "apache", "node", "ruby", "rust", "scala"] {
        let message = resolve(vague).err().unwrap().to_string();
        assert!(!message.contains("did you mean"), "{message}");
    }
}

#[test]
fn a_version_before_the_first_row_is_refused_with_the_known_versions() {
    for (too_old, first, known) in [
        ("java@0.7", "java@0.8", "java is known at: "),
        ("kafka-ts@1.3", "kafka-ts@1.4.0", "kafka-ts is known at: 1.4.0 and later"),
        (
            "sarama@1.40:custom_hash_unsigned",
            "sarama@1.41.0:custom_hash_unsigned",
            "sarama:custom_hash_unsigned is known at: 1.41.0 and later",
        ),
    ] {
        let message = resolve(too_old).err().unwrap().to_string();
        assert!(message.contains(known), "{message}");
        assert!(Partitioner::find(too_old).is_none() && Partitioner::find(first).is_some());
    }
}

#[test]
fn a_name_that_stands_for_two_partitioners_is_refused_with_both() {
    let javascript = ["librdkafka:murmur2_random", "librdkafka:consistent_random"];
    let redpanda = ["redpanda-connect:fnv1a_hash", "otel:murmur2"];
    for (name, partitioners) in [
        ("confluent-kafka-javascript", javascript),
        ("@confluentinc/kafka-javascript@1.11.1", javascript),
        ("confluent-kafka-javascript+before=:", javascript),
        ("redpanda-connect", redpanda),
        ("Redpanda_Connect@4", redpanda),
        ("benthos", redpanda),
    ] {
        assert!(Partitioner::find(name).is_none(), "{name}");
        let message = resolve(name).unwrap_err().to_string();
        assert_eq!(Partitioner::named(name).unwrap_err().to_string(), message);

        let (_, choices) = message.split_once("two partitioners: ").unwrap();
        let choices = choices.split(' ').filter(|word| word.contains(':'));
        assert_eq!(choices.map(|choice| lookup(choice).0).collect::<Vec<_>>(), partitioners);
    }

    for client in ["confluent-kafka-javascript", "redpanda-connect"] {
        assert!(MatchingSetting::find(client, "java").unwrap().possible);
        assert!(MatchingSetting::find("java", client).is_err());
    }
}

/// The copier stores a partitioner's own name, and reports print it in their commands.
#[test]
fn each_partitioner_is_found_by_its_own_name() {
    for partitioner in copartition::PARTITIONER_ROWS {
        assert_eq!(lookup(partitioner.name()).0, partitioner.name());
    }
}

#[test]
fn a_client_is_found_in_any_letter_case_and_with_underscores() {
    let rows = copartition::CLIENTS.iter().map(copartition::Client::full_name);
    let partitioners =
        copartition::PARTITIONERS.iter().map(|partitioner| partitioner.name().to_owned());
    let others = ["IBM/sarama", "nestjs@10", "kafka-python+before=_", "java+after-last=-"];
    let mut checked_count = 0;
    for name in rows.chain(partitioners).chain(others.map(Into::into)) {
        let (client, suffix) = name.split_at(name.find(['@', ':', '+']).unwrap_or(name.len()));
        if client_rows(client).is_ok() && resolve(&name).is_ok() {
            let respelled = client.to_uppercase().replace('-', "_");
            assert_eq!(lookup(&format!("{respelled}{suffix}")), lookup(&name));
            checked_count += 1;
        }
    }
    assert!(checked_count >= 300, "only {checked_count} names");
    assert_eq!(lookup("Kafka_Python+before=_").0, "java+before=_");
    assert_eq!(MatchingSetting::find("KafkaJS", "Java").unwrap().client, "kafkajs");
}

#[test]
fn a_matching_setting_has_the_conditions_of_both_clients() {
    let find = |client, like| MatchingSetting::find(client, like).unwrap();
    let note = find("kafkajs", "materialize").like_version_note.unwrap().to_string();
    // The note ends with a name that resolves without a note.
    assert!(find("kafkajs", note.rsplit(' ').next().unwrap()).like_version_note.is_none());

    assert!(find("kafkajs", "faststream.kafka").like_condition.unwrap().contains("publish_batch"));
    for like in ["java", "librdkafka"] {
        assert!(find("faststream.kafka", like).condition().unwrap().contains("publish_batch"));
    }
}

#[test]
fn a_condition_is_given_only_where_the_client_can_ignore_the_advice() {
    // Each case has a client, the partitioner to match, and a part of the condition.
    for (client, like, expected) in [
        ("confluent-kafka-go", "java", Some("PartitionAny`, and any `default.topic.config`")),
        ("confluent-kafka-go", "librdkafka", Some("PartitionAny")),
        ("confluent-kafka-javascript", "java", Some("topic configuration")),
        ("confluent-kafka-javascript", "librdkafka", None),
        ("spark", "java", Some("column named `partition`")),
        ("clickhouse", "java", Some("named collection")),
        ("clickhouse", "librdkafka", None),
        ("rdkafka-ruby", "java", Some("topic_config:")),
        ("rdkafka-ruby", "rdkafka-ruby:partition_key_murmur2_random", None),
        ("spring-cloud-stream", "java", Some("partition by, with `messageKeyExpression`")),
        ("spring-cloud-stream", "spring-cloud-stream@5.1", Some("`partitionCount`")),
        ("fluentd", "java", Some("field named `partition`")),
        ("fluentd", "ruby-kafka", Some("`partition` or `partition_key`")),
        ("fluentd", "ruby-kafka:murmur2", Some("`partition` or `partition_key`")),
        ("faust", "java", Some("`confluent://`")),
        ("faust", "librdkafka", Some("`confluent://`")),
        ("kafka-ts", "java", Some("`partition` field")),
        ("kafka_ex", "java", Some("same key")),
        ("kafka_ex", "kafka_ex:legacy", Some("same key")),
        ("kafka_ex", "librdkafka", Some("same key")),
        ("lua-resty-kafka", "java", Some("`producer:new`")),
        ("lua-resty-kafka", "lua-resty-kafka", None),
        ("materialize", "java", Some("text of the column")),
        ("materialize", "materialize", None),
        ("goka", "java", Some("`murmur2(key) & 0x7fffffff`")),
        ("goka", "beats", Some("`hash & 0x7fffffff`")),
        ("goka", "librdkafka", Some("the partition itself")),
        ("goka", "sarama", None),
        ("confluent-kafka", "java", None),
    ] {
        let condition = MatchingSetting::find(client, like).unwrap().condition();
        assert_eq!(condition.is_some(), expected.is_some(), "{client} like {like}");
        assert!(condition.unwrap_or_default().contains(expected.unwrap_or_default()), "{client}");
    }

    let with_block = MatchingSetting::find("java", "confluent-kafka-javascript:kafkajs").unwrap();
    assert_eq!(with_block.like_condition, Some("the `kafkaJS` block is not empty"));
}

#[test]
fn common_version_formats_are_accepted_and_malformed_ones_rejected() {
    for version in
        ["7.6.2", "v7.6.2", "V7.6", "7.6", "6", "6.x", "7.6.*", "7.6.2-SNAPSHOT", "7.0.0rc1"]
    {
        assert_eq!(lookup(&format!("filebeat@{version}")), ("beats@7.12.0", None), "{version}");
    }
    assert_eq!(lookup("flink@3.4.0-1.20"), ("java", None));
    assert_eq!(lookup("debezium@2.7.4.Final"), ("java", None));
    assert_eq!(lookup("IBM/sarama@v1.38.1+incompatible"), ("sarama:hash", None));
    for not_a_version in
        ["", "v", "x", "+7", "7.", "7..6", ".7", "41f1d0d", "7.6 2", "7.4294967296"]
    {
        assert!(resolve(&format!("beats@{not_a_version}")).is_err(), "{not_a_version}");
    }
}

/// The key and its partition in version 7.6.2 come from a bug report to the Beats maintainers.
#[test]
fn every_beat_uses_the_old_partitioner_up_to_7_12_0() {
    let n = PartitionCount::try_from(3).unwrap();
    for beat in ["beats", "filebeat", "metricbeat", "winlogbeat", "auditbeat", "packetbeat"] {
        let old = Partitioner::named(&format!("{beat}@7.6.2")).unwrap();
        assert_eq!(old.partition(Some(b"2304669686"), n).unwrap(), Some(0));
        assert_eq!(lookup(&format!("{beat}@7.12.0:hash")), ("beats@7.12.0", None));
        assert_eq!(lookup(&format!("{beat}@7.12.1")), ("beats", None));
    }
}

#[test]
fn an_old_version_resolves_to_the_partitioner_that_it_used() {
    for (name, partitioner) in [
        ("flink@1.5", "flink:fixed"),
        ("flink@1.13.6:by_key", "java"),
        ("flink@1.14", "java"),
        ("logstash@8.15:round_robin", "java:round_robin"),
        ("mirrormaker@2.3", "java@0.8"),
        ("librdkafka@0.11.4:murmur2", "librdkafka@0.11.4:murmur2"),
        ("rpk@21.9.6", "librdkafka:fnv1a"),
        ("quixstreams@0.5", "librdkafka:consistent_random"),
        ("spring-cloud-stream@5.0.6", "spring-cloud-stream@5.0"),
        ("spring-cloud-stream@5.1.0", "spring-cloud-stream@5.1"),
    ] {
        assert_eq!(lookup(name), (partitioner, None), "{name}");
    }
}

#[test]
fn a_version_that_was_not_checked_gets_the_nearest_row_and_a_note() {
    for (name, partitioner) in [("beats@0.1", "beats@7.12.0"), ("beats@99", "beats")] {
        let (oldest, newest) = resolve(name).unwrap().client.unwrap().checked.unwrap();
        let note = format!(
            "this version of beats was not checked; the result is that of beats {oldest} to {newest}"
        );
        assert_eq!(lookup(name), (partitioner, Some(note)));
    }
    assert_eq!(lookup("beats"), ("beats", None));
    assert_eq!(lookup("java@4"), ("java", None));
}

#[test]
fn a_doubtful_version_gets_a_note() {
    for (name, partitioner, expected_text) in [
        ("karafka@0.14", "librdkafka:consistent_random", "has other version numbers"),
        ("kafka-clients@7.6.0-ccs", "java", "not Confluent Platform's"),
        ("port@1:crc32_abs", "crc32-abs", "no version of port"),
    ] {
        let (actual, note) = lookup(name);
        assert_eq!(actual, partitioner);
        assert!(note.as_ref().is_some_and(|note| note.contains(expected_text)), "{name}: {note:?}");
    }
    // All 2.x versions of Java's client put a key on the same partition, so no note is needed.
    assert_eq!(lookup("java@2"), ("java@2.4", None));
}

#[test]
fn a_short_version_with_two_partitioners_is_refused() {
    for (short, older, newer) in [
        ("filebeat@7", "filebeat@7.11", "filebeat@7.13"),
        ("filebeat@7.x", "filebeat@6.x", "filebeat@8.x"),
        ("beats@7.12:hash", "beats@7.12.0:hash", "beats@7.12.1:hash"),
        ("mirrormaker@2", "mirrormaker@2.3", "mirrormaker"),
    ] {
        let error = resolve(short).unwrap_err().to_string();
        assert!(error.starts_with(&format!("ambiguous partitioner {short:?}")), "{error}");
        assert!(Partitioner::named(short).is_err(), "{short}");
        assert_ne!(lookup(older).0, lookup(newer).0);
    }

    let with_key_part = resolve("librdkafka@0+before=:").unwrap_err().to_string();
    assert!(with_key_part.contains("write the full version"), "{with_key_part}");
}

#[test]
fn a_client_with_two_partitioners_has_a_condition_for_each_name_that_its_error_suggests() {
    let mut ambiguous_clients = 0;
    for client in CLIENTS.iter().filter(|row| row.default && row.is_current()) {
        let rows = CLIENTS.iter().filter(|row| row.name == client.name);
        let back_ends: Vec<_> = rows.filter(|row| row.back_end_condition().is_some()).collect();
        let Err(error) = resolve(client.name) else {
            assert!(back_ends.is_empty(), "{}", client.name);
            continue;
        };

        ambiguous_clients += 1;
        // Without back ends, the condition is the version, which each name shows.
        let choices = if back_ends.is_empty() {
            vec![client.earlier_default().unwrap(), client]
        } else {
            back_ends
        };
        assert_eq!(choices.len(), 2, "{error}");
        for row in choices {
            assert!(error.to_string().contains(&row.full_name()), "{error}");
        }
    }
    assert!(ambiguous_clients > 0);
}

#[test]
fn a_suggested_partitioner_is_not_refused() {
    for typo in ["confluent", "redpanda", "redpanda-conect", "confluent-kafka-javascrip@1.11.1"] {
        let error = resolve(typo).unwrap_err().to_string();
        let (_, names) = error.trim_end_matches('?').split_once("did you mean ").unwrap();
        for name in names.split(", ").flat_map(|names| names.split(" or ")) {
            assert!(resolve(name).is_ok(), "{error}");
        }
    }
}

#[test]
fn the_clients_that_a_language_suggests_have_different_partitioners() {
    for language in ["python", "Go", "golang", "node", "Node.js", "javascript", "rust"] {
        let error = resolve(language).unwrap_err().to_string();
        let (_, clients) = error.split_once("such as ").unwrap();
        let rules: Vec<_> = clients
            .split([',', ' '])
            .filter(|word| !matches!(*word, "" | "or"))
            .map(|client| resolve(client).unwrap().partitioner.keyed().to_string())
            .collect();
        assert!(rules.iter().any(|rule| Some(rule) != rules.first()), "{error}");
    }
}

#[test]
fn a_setting_has_a_note_where_only_the_default_was_checked() {
    let note = |client| MatchingSetting::find(client, "java").unwrap().version_note;
    assert_eq!(lookup("confluent-kafka@0.11.5").1, None);
    assert!(note("confluent-kafka@0.11.5").unwrap().to_string().contains("0.11.6 to"));
    assert!(note("confluent-kafka@0.11.6").is_none());
}

/// Returns the name of the partitioner that `name` resolves to, and the note about its version.
/// Also asserts that `resolve` and `Partitioner::named` agree.
fn lookup(name: &str) -> (&'static str, Option<String>) {
    let resolved = resolve(name).unwrap();
    assert_eq!(Partitioner::named(name).unwrap().name(), resolved.partitioner.name());
    (resolved.partitioner.name(), resolved.version_note.map(|note| note.to_string()))
}

#[test]
fn the_setting_for_dotnet_is_not_taken_for_a_name_of_rdkafka_ruby() {
    let message = resolve("Partitioner.Murmur2Random").err().unwrap().to_string();
    assert!(!message.contains("did you mean"), "{message}");
    let message = resolve("partition_key_murmur2_random").err().unwrap().to_string();
    assert!(message.ends_with("rdkafka-ruby:partition_key_murmur2_random?"), "{message}");
}

#[test]
fn another_hash_is_not_taken_for_a_typing_mistake() {
    let hashes =
        ["murmur3", "Murmur3_random", "librdkafka:murmur3", "crc32c", "fnv1", "md4", "sha2"];
    for name in hashes {
        let message = resolve(name).err().unwrap().to_string();
        let hint = message.split_once("did you mean ").map(|(_, hint)| hint);
        assert!(hint.is_none_or(|hint| hint.contains("murmur3")), "{message}");
    }
    for typo in ["murmur", "murmer2"] {
        let message = resolve(typo).err().unwrap().to_string();
        assert!(message.ends_with("did you mean murmur2?"), "{message}");
    }
}

#[test]
fn spring_cloud_stream_needs_a_version_as_a_partitioner() {
    let names = ["spring-cloud-stream@5.0", "spring-cloud-stream@5.1"];
    for name in [
        "spring-cloud-stream",
        "Spring_Cloud_Stream",
        "spring-cloud-strem",
        "spring-cloud-stream@2025.0",
        "spring-cloud-stream@latest",
    ] {
        for error in [resolve(name).unwrap_err(), Partitioner::named(name).unwrap_err()] {
            let message = error.to_string();
            assert!(names.iter().all(|name| message.contains(name)), "{message}");
        }
    }
    let error = MatchingSetting::find("spring-cloud-stream@2023.0.3", "java").unwrap_err();
    assert!(names.iter().all(|name| error.to_string().contains(name)), "{error}");
    let message = resolve("spring-cloud-stream@5").unwrap_err().to_string();
    assert!(message.ends_with("write the full version"), "{message}");

    for name in names {
        assert_eq!(Partitioner::named(name).unwrap().name(), name);
    }
    assert_eq!(Partitioner::named("spring-cloud-stream:no_key_expression").unwrap().name(), "java");
}

#[test]
fn confluents_rewrite_is_refused_from_its_first_version() {
    for (package, last, first) in [
        ("confluent-kafka", "2.99", "3.0.0"),
        ("Confluent.Kafka", "2", "4.4.0-beta.1"),
        ("@confluentinc/kafka-javascript", "1.99", "2"),
    ] {
        let known = format!("{package}@{last}:murmur2_random");
        assert_eq!(lookup(&known).0, "librdkafka:murmur2_random");
        assert!(MatchingSetting::find(&format!("{package}@{last}"), "java").unwrap().possible);

        for suffix in ["", ":murmur2_random", "+before=:"] {
            let name = format!("{package}@{first}{suffix}");
            let errors = [
                resolve(&name).unwrap_err(),
                Partitioner::named(&name).unwrap_err(),
                MatchingSetting::find(&name, "java").unwrap_err(),
                MatchingSetting::find("java", &name).unwrap_err(),
            ];
            for error in errors {
                assert!(error.to_string().contains("name confluent-kafka-rust"), "{error}");
            }
        }
    }
    assert_eq!(lookup("confluent-kafka-go@3").0, "librdkafka:consistent_random");
}

#[test]
fn redpanda_connect_stops_hashing_the_empty_key_in_4_119() {
    let count = copartition::PartitionCount::new(12).unwrap();
    for output in ["redpanda", "kafka_franz"] {
        let place = |version: &str| {
            let partitioner = Partitioner::named(&format!("redpanda-connect{version}:{output}"));
            partitioner.unwrap().partition(Some(b""), count).unwrap()
        };
        assert_eq!([place("@4.118.0"), place("@4.119.0"), place("")], [Some(9), None, None]);
    }
    assert_eq!(MatchingSetting::find("redpanda-connect", "java").unwrap().since, Some("4.39.0"));
}
