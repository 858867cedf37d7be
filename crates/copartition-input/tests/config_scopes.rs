//! Tests `check-config` on parsed files that configure several producers, such as the services of a
//! Compose file or Spring profiles. Each producer is a *scope*, and a setting must count only for
//! the scopes that it applies to.
//!
//! The cases compare a [`summary`] such as `0 murmur2` or `3 a=murmur2; b=?`. Its number judges
//! the settings, whatever partitioner they select: 0 if all work, 1 if one has no effect, and 3 for
//! "cannot tell".

#![expect(clippy::unwrap_used, reason = "a test must stop if its file cannot be read")]

use copartition_analysis::{
    AnalysisResult, CheckConfigOptions, CheckedConfig, Effect, without_references,
};
use copartition_input::parse_settings;

/// The class name for which `RR` stands in files and arguments.
const ROUND_ROBIN: &str = "org.apache.kafka.clients.producer.RoundRobinPartitioner";
const DOTNET: &str = "confluent-kafka-dotnet";

/// Checks the file `name` with the content `text` for a client. `arguments` are further settings
/// from the command line.
fn check(client: &str, name: &str, text: &str, arguments: &[&str]) -> CheckedConfig {
    let file = parse_settings(name, text.replace("RR", ROUND_ROBIN).as_bytes()).unwrap();
    let settings = arguments.iter().map(|text| text.replace("RR", ROUND_ROBIN)).collect();
    CheckConfigOptions { settings, target_partitioner: None }.run_with_file(client, &file).unwrap()
}

/// Returns the judgement and the partitioner, or each scope's partitioner if the result is "cannot
/// tell" and lists scopes. A partitioner is shown without its client prefix, and as `?` if it is
/// unknown.
fn summary(checked: &CheckedConfig) -> String {
    let short_name =
        |name: Option<&'static str>| name.map_or("?", |name| name.rsplit(':').next().unwrap());
    let partitioners = if checked.cannot_tell && !checked.producers.is_empty() {
        let scopes = checked
            .producers
            .iter()
            .map(|scope| format!("{}={}", scope.name, short_name(scope.partitioner)));
        scopes.collect::<Vec<_>>().join("; ")
    } else {
        short_name(checked.partitioner).into()
    };
    let mut without_target = checked.clone();
    without_target.likeness = None;
    format!("{} {partitioners}", without_target.status().exit_code())
}

/// Checks all cases, and reports every mismatch. A case is a client, a file name, the file's text
/// and the expected [`summary`].
fn assert_summaries(cases: &[(&str, &str, &str, &str)]) {
    let mut mismatches = Vec::new();
    for (client, name, text, expected) in cases {
        let actual = summary(&check(client, name, text, &[]));
        if actual != *expected {
            mismatches.push(format!(
                "{client} {name}:\n{text}\nexpected {expected}\n     got {actual}\n"
            ));
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn each_service_of_compose_has_its_own_settings() {
    let compose_with = |service_b: &str| {
        format!(
            "services:\n  a:\n    environment:\n    - Kafka__Partitioner=Murmur2Random\n  b:\n    {service_b}\n"
        )
    };
    let differing_summary = "3 service a=murmur2_random; service b=consistent_random";
    let shared = "x-all: &all {Kafka__Partitioner: Murmur2Random}\nx-unused: {Kafka__Partitioner: Random}\n\
                  services:\n  a: {environment: *all}\n  consumer: {environment: {<<: *all}}\n";
    assert_summaries(&[
        (DOTNET, "a.yml", &compose_with("environment: {KAFKA_BROKERS: k}"), differing_summary),
        (
            DOTNET,
            "a.yml",
            &compose_with("{image: billing, depends_on: [kafka]}"),
            differing_summary,
        ),
        (
            DOTNET,
            "a.yml",
            &compose_with("image: shop").replace("a:\n", "a:\n    image: shop\n"),
            differing_summary,
        ),
        (
            DOTNET,
            "a.yml",
            &compose_with("{image: web, networks: [kafka], environment: {PORT: 80}}"),
            "0 murmur2_random",
        ),
        (
            DOTNET,
            "a.yml",
            &compose_with("environment: {Kafka__Partitioner: Murmur2Random}"),
            "0 murmur2_random",
        ),
        (
            DOTNET,
            "a.yml",
            &compose_with("environment: {Kafka__Consumer__BootstrapServers: k}"),
            "0 murmur2_random",
        ),
        (
            DOTNET,
            "a.yml",
            &compose_with("{image: apache/kafka:4, environment: {KAFKA_NODE_ID: 1}}"),
            "0 murmur2_random",
        ),
        (
            DOTNET,
            "a.yml",
            &compose_with("env_file: b.env"),
            "3 service a=murmur2_random; service b=?",
        ),
        (DOTNET, "a.yml", shared, "0 murmur2_random"),
    ]);
    let with_database = check(DOTNET, "a.yml", &compose_with("image: postgres"), &[]);
    assert_eq!(with_database.other_services, ["service b"]);
    let two_producers = compose_with("environment: {KAFKA_BROKERS: k}");
    assert_eq!(
        summary(&check(DOTNET, "a.yml", &two_producers, &["Partitioner=Murmur2"])),
        "0 murmur2"
    );
    let for_service_a = check(
        DOTNET,
        "a.yml",
        &two_producers,
        &["services.a.environment.Kafka__Partitioner=Random"],
    );
    assert_eq!(summary(&for_service_a), "3 service a=random; service b=consistent_random");
}

#[test]
fn the_source_of_debezium_server_is_no_producer() {
    let properties = "debezium.sink.kafka.producer.partitioner.class=RR\n\
                      debezium.source.connector.class=a.PostgresConnector\n\
                      debezium.source.bootstrap.servers=k\n";
    let variables = "DEBEZIUM_SINK_KAFKA_PRODUCER_PARTITIONER_CLASS=RR\n\
                     DEBEZIUM_SOURCE_CONNECTOR_CLASS=a.PostgresConnector\n";
    let routed = "debezium.sink.kafka.producer.bootstrap.servers=k\n\
                  debezium.transforms=r\n\
                  debezium.transforms.r.type=io.debezium.transforms.partitions.PartitionRouting\n\
                  debezium.transforms.r.partition.payload.fields=change.name\n\
                  debezium.transforms.r.partition.topic.num=2\n";
    assert_summaries(&[
        ("debezium", "a.properties", routed, "0 partition_routing"),
        ("debezium", "a.properties", properties, "0 round_robin"),
        ("debezium", "a.env", variables, "0 round_robin"),
    ]);
}

#[test]
fn a_container_gets_the_settings_of_the_config_maps_and_secrets_that_it_references() {
    let pod = |name: &str, container: &str| {
        format!(
            "---\nkind: Pod\nmetadata: {{name: {name}}}\nspec:\n  containers:\n  - name: c\n    image: app\n    {container}\n"
        )
    };
    let config_map = "kind: ConfigMap\nmetadata: {name: m}\ndata: {Kafka__Partitioner: Murmur2}\n";
    // The value is `Murmur2` in base64.
    let secret = "kind: Secret\nmetadata: {name: m}\ndata: {Kafka__Partitioner: TXVybXVyMg==}\n";
    let pod_importing = |kind: &str| pod("a", &format!("envFrom: [{{{kind}: {{name: m}}}}]"));
    let by_key = "env: [{name: Kafka__Partitioner, valueFrom: {secretKeyRef: {name: m, key: Kafka__Partitioner}}}]";
    let own_value = "envFrom: [{configMapRef: {name: m}}]\n    env: [{name: Kafka__Partitioner, value: Random}]";
    let other_pod = pod("b", "env: [{name: Kafka__BootstrapServers, value: k}]");
    assert_summaries(&[
        (DOTNET, "a.yml", &(config_map.to_owned() + &pod_importing("configMapRef")), "0 murmur2"),
        (DOTNET, "a.yml", &(secret.to_owned() + &pod_importing("secretRef")), "0 murmur2"),
        (DOTNET, "a.yml", &(secret.to_owned() + &pod("a", by_key)), "0 murmur2"),
        (DOTNET, "a.yml", &(pod("a", own_value) + "---\n" + config_map), "0 random"),
        (DOTNET, "a.yml", &pod("a", by_key), "3 ?"),
        (DOTNET, "a.yml", &pod_importing("secretRef"), "3 ?"),
        (
            DOTNET,
            "a.yml",
            &(config_map.to_owned() + &pod_importing("configMapRef") + &other_pod),
            "3 Pod a, container c=murmur2; Pod b, container c=consistent_random",
        ),
    ]);
}

#[test]
fn a_profiles_settings_count_only_when_it_is_active() {
    const CLASS: &str = "spring.kafka.producer.properties.partitioner.class";
    let differing_summary = "3 default=java; profile p=round_robin";
    let with_second_document =
        |condition: &str| format!("spring.application.name: a\n---\n{condition}\n{CLASS}: RR\n");
    let active =
        format!("spring.profiles.active: p\n{}", with_second_document("spring.profiles: p"));
    let files = format!(
        "data:\n  application.yml: 'spring: {{a: 1}}'\n  application-p.properties: {CLASS}=RR\n"
    );
    let properties = format!("spring.a=1\n#---\nspring.config.activate.on-profile=p\n{CLASS}=RR\n");
    assert_summaries(&[
        (
            "spring-kafka",
            "a.yml",
            &with_second_document("spring.config.activate.on-profile: p"),
            differing_summary,
        ),
        (
            "spring-kafka",
            "a.yml",
            &with_second_document("spring: {profiles: [p]}"),
            differing_summary,
        ),
        ("spring-kafka", "a.yml", &with_second_document(""), "0 round_robin"),
        ("spring-kafka", "a.yml", &active, "0 round_robin"),
        ("spring-kafka", "a.yml", &files, differing_summary),
        ("spring-kafka", "a.properties", &properties, differing_summary),
        ("quarkus", "a.properties", "%p.kafka.partitioner.class=RR\n", differing_summary),
        (
            "kcat",
            "a.yml",
            "brokers: a\n---\npartitioner: random\n",
            "3 document1=consistent_random; document2=random",
        ),
    ]);
}

#[test]
fn each_binding_section_and_connector_is_a_producer() {
    let stream = "spring-cloud-stream@5.0";
    let bindings = |other_lines: &str| {
        let lines = format!("a.producer.partitionKeyExpression=id\n{other_lines}");
        lines
            .lines()
            .map(|line| format!("spring.cloud.stream.bindings.{line}\n"))
            .collect::<String>()
    };
    let channels = "kafka.bootstrap.servers=k\nmp.messaging.outgoing.a.partitioner.class=RR\n\
                    mp.messaging.outgoing.a-b.topic=t\nmp.messaging.incoming.c.topic=t\n";
    let connectors = |class: &str| {
        format!(
            r#"[{{"config": {{"producer.override.partitioner.class": "RR"}}}}, {{"config": {{"connector.class": "{class}"}}}}]"#
        )
    };
    let sinks = "[sinks.a]\nbootstrap_servers = 'k'\nlibrdkafka_options.partitioner = 'murmur2_random'\n\
                 [sinks.b]\nbootstrap_servers = 'k'\n[sources.c]\nbootstrap_servers = 'k'\n";
    let outputs =
        "[OUTPUT]\n  Brokers k:1\n  rdkafka.partitioner murmur2_random\n[OUTPUT]\n  Brokers k:1\n";
    let broker = "output:\n  broker:\n    outputs:\n    - kafka: {topic: a}\n    - kafka: {topic: b, partitioner: murmur2_hash}\n";
    let nested = r#"{"Kafka": {"BootstrapServers": "k", "Partitioner": "Murmur2", "Audit": {"BootstrapServers": "l"}}}"#;
    let python = "confluent-kafka";
    assert_summaries(&[
        (
            stream,
            "a.properties",
            &bindings("b.destination=t"),
            "3 spring.cloud.stream.bindings.a=spring-cloud-stream@5.0; spring.cloud.stream.bindings.b=java",
        ),
        (
            stream,
            "a.properties",
            &bindings("f-in-0.destination=t\nb.destination=t\nb.group=g"),
            "0 spring-cloud-stream@5.0",
        ),
        (
            "quarkus",
            "a.properties",
            channels,
            "3 mp.messaging.outgoing.a=round_robin; mp.messaging.outgoing.a-b=java",
        ),
        ("kafka-connect", "a.json", &connectors("a.SourceConnector"), "3 0=round_robin; 1=java"),
        ("kafka-connect", "a.json", &connectors("a.SinkConnector"), "0 round_robin"),
        ("vector", "a.toml", sinks, "3 sinks.a=murmur2_random; sinks.b=consistent_random"),
        ("fluent-bit", "a.conf", outputs, "3 OUTPUT.0=murmur2_random; OUTPUT.1=consistent_random"),
        (
            "redpanda-connect",
            "a.yml",
            broker,
            "3 output.broker.outputs.0=fnv1a_hash; output.broker.outputs.1=murmur2_hash",
        ),
        (
            "kcat",
            "a.yml",
            "a: {kafka: {partitioner: murmur2}}\nb: {kafka: {debug: all}}",
            "3 a=murmur2; b=consistent_random",
        ),
        (
            DOTNET,
            ".env",
            "A__PARTITIONER=Murmur2\nB__BOOTSTRAPSERVERS=k",
            "3 A=murmur2; B=consistent_random",
        ),
        (DOTNET, "a.json", nested, "3 default=murmur2; Kafka.Audit=consistent_random"),
        (
            python,
            "a.ini",
            "[a]\npartitioner=murmur2\ntopic=a\n[b]\ntopic=b\n",
            "3 a=murmur2; b=consistent_random",
        ),
        (
            python,
            "a.ini",
            "[DEFAULT]\nbrokers=k\npartitioner=murmur2\n[a]\nbrokers=l\n[b]\nacks=1\n",
            "0 murmur2",
        ),
        (
            python,
            "a.ini",
            "[kafka]\nbrokers=k\n[a]\npartitioner=murmur2\n[db]\nhost=h\n",
            "3 default=consistent_random; a=murmur2",
        ),
        (python, "a.ini", "[a]\npartitioner=murmur2\n[b]\nbrokers=k\ngroup.id=g\n", "0 murmur2"),
    ]);
}

#[test]
fn admin_is_a_name_only_directly_below_the_section_for_producers() {
    assert_summaries(&[
        (DOTNET, "a.json", r#"{"Producer": {"Admin": {"Partitioner": "Murmur2"}}}"#, "0 murmur2"),
        (
            DOTNET,
            "a.json",
            r#"{"KafkaProducer": {"UserAdmin": {"Partitioner": "Murmur2"}}}"#,
            "0 murmur2",
        ),
        (
            DOTNET,
            "a.json",
            r#"{"Producer": {"AdminClient": {"Partitioner": "Murmur2"}}}"#,
            "1 consistent_random",
        ),
        (
            DOTNET,
            "a.json",
            r#"{"OrderProducer": {"Admin": {"Partitioner": "Murmur2"}}}"#,
            "1 consistent_random",
        ),
    ]);
}

#[test]
fn a_setting_for_a_consumer_or_another_client_does_not_apply_to_the_producer() {
    let node = "node-rdkafka";
    assert_summaries(&[
        (
            DOTNET,
            "a.json",
            r#"{"ConsumerConfig": {"Partitioner": "Murmur2"}}"#,
            "1 consistent_random",
        ),
        (
            DOTNET,
            "a.json",
            r#"{"Kafka": {"Admin": {"Partitioner": "Murmur2"}}}"#,
            "1 consistent_random",
        ),
        (
            DOTNET,
            "a.json",
            r#"{"DeadLetter": {"Producer": {"Partitioner": "Murmur2"}}}"#,
            "0 consistent_random",
        ),
        (
            DOTNET,
            "a.json",
            r#"{"OrderConsumer": {"Producer": {"Partitioner": "Murmur2"}}}"#,
            "0 murmur2",
        ),
        (
            "kcat",
            "a.ini",
            "[producer]\nacks=1\n[consumer]\npartitioner=murmur2\n",
            "1 consistent_random",
        ),
        (
            "debezium",
            "a.properties",
            "schema.history.internal.producer.partitioner.class=RR",
            "0 java",
        ),
        ("debezium", "a.properties", "database.history.producer.partitioner.class=RR", "0 java"),
        (node, "a.json", r#"{"topicConf": {"partitioner": "murmur2_random"}}"#, "0 murmur2_random"),
        (
            node,
            "a.yml",
            "kafka: {default_topic_config: {partitioner: murmur2_random}}",
            "0 murmur2_random",
        ),
        (
            node,
            "a.json",
            r#"{"globalConf": {"partitioner": "murmur2_random"}}"#,
            "1 consistent_random",
        ),
    ]);
}

#[test]
fn settings_inside_a_value_are_read_or_make_the_result_unknown() {
    const CLASS: &str = "spring.kafka.properties.partitioner.class";
    let spring = "spring-kafka";
    let service = |line: &str| format!("services:\n  a:\n    {}\n", line.replace("CLASS", CLASS));
    let variable =
        |name: &str, value: &str| service(&format!("environment:\n      {name}: '{value}'"));
    let secret = |value| {
        format!("kind: Secret\nmetadata: {{name: s}}\ndata:\n  producer.properties: {value}\n")
    };
    assert_summaries(&[
        (
            spring,
            "a.yml",
            &variable("SPRING_APPLICATION_JSON", r#"{"CLASS": "RR"}"#),
            "0 round_robin",
        ),
        (spring, "a.yml", &variable("SPRING_APPLICATION_JSON", r#"{"CLASS": "#), "3 ?"),
        (spring, "a.yml", &variable("SPRING_APPLICATION_JSON", "${ALL}"), "3 ?"),
        (spring, "a.yml", &variable("JAVA_TOOL_OPTIONS", "-Xmx1g -DCLASS=RR"), "0 round_robin"),
        (spring, "a.yml", &variable("JAVA_OPTS", "-Xmx1g"), "0 java"),
        (spring, "a.yml", &service("command: [java, -jar, a.jar, --CLASS=RR]"), "0 round_robin"),
        (spring, "a.yml", &service("command: sh -c 'java -DCLASS=RR -jar a.jar'"), "0 round_robin"),
        ("kcat", "a.yml", &service("command: [-b, k, -X, partitioner=murmur2]"), "0 murmur2"),
        ("kcat", "a.yml", &service("command: run --partitioner murmur2"), "3 ?"),
        ("java", "a.yml", &service("command: run --partitioner=mine"), "3 ?"),
        // The value is `partitioner.ignore.keys=true` in base64.
        ("java", "a.yml", &secret("cGFydGl0aW9uZXIuaWdub3JlLmtleXM9dHJ1ZQ=="), "0 ignore_keys"),
        ("java", "a.yml", &secret("ENC[AES256_GCM,data:a]"), "3 ?"),
        (
            "java",
            "a.yml",
            "data:\n  config: |\n    acks=1\n    partitioner.class=RR\n",
            "0 round_robin",
        ),
        ("java", "a.yml", "data:\n  consumer.properties: |\n    partitioner.class=RR\n", "1 java"),
        ("java", "a.yml", "data:\n  a.yml: |\n    partitioner.class: [\n", "3 ?"),
    ]);
}

/// The results for kcat are those of kcat 1.7.1.
#[test]
fn quotes_are_kept_or_removed_as_the_clients_own_parser_does() {
    let section = "[a]\npartitioner = \"murmur2\"\n";
    assert_summaries(&[
        ("kcat", "a.conf", "partitioner=\"murmur2\"\n", "1 consistent_random"),
        ("kcat", "a.conf", "partitioner=murmur2;\n", "1 consistent_random"),
        ("java", "a.properties", "partitioner.class=\"RR\"\n", "1 java"),
        ("java", "a.properties", "partitioner.ignore.keys='true'\n", "1 java"),
        ("confluent-kafka", "a.ini", section, "1 consistent_random"),
        ("confluent-kafka", "a.toml", section, "0 murmur2"),
        ("confluent-kafka", "a.txt", "'partitioner': 'murmur2',\n", "0 murmur2"),
        ("php-rdkafka", "a.ini", section, "0 murmur2"),
        ("php-rdkafka", "a.ini", "[a]\npartitioner = 'murmur2'\n", "0 murmur2"),
        (DOTNET, "a.ini", "[Kafka]\nPartitioner = \"Murmur2\"\n", "0 murmur2"),
        (DOTNET, "a.ini", "[Kafka]\nPartitioner = 'Murmur2'\n", "3 ?"),
        ("confluent-kafka-go", "a.ini", section, "3 ?"),
        ("logstash", "a.conf", "partitioner => \"round_robin\"\n", "0 round_robin"),
        (DOTNET, ".env", "Kafka__Partitioner=\"Murmur2\"\n", "0 murmur2"),
        (DOTNET, "a.yml", "environment:\n- Kafka__Partitioner=\"Murmur2\"\n", "3 ?"),
    ]);
}

#[test]
fn the_most_specific_setting_wins() {
    let both = "spring.kafka.producer.properties.partitioner.class=RR\nspring.kafka.properties.partitioner.class=a.B\n";
    assert_summaries(&[
        ("spring-kafka", "a.properties", both, "0 round_robin"),
        ("java", "a.properties", "partitioner.class=a.B\npartitioner.ignore.keys=true\n", "3 ?"),
    ]);
    let overridden =
        check("java", "a.yml", "a:\n  partitioner.class: ${CLASS}\n", &["partitioner.class=RR"]);
    assert_eq!(summary(&overridden), "0 round_robin");
}

#[test]
fn a_spring_producer_block_and_a_streams_block_are_separate_scopes() {
    let plain = "spring.kafka.producer.acks=all\n";
    let streams = "spring.kafka.streams.properties.partitioner.class=RR\n";
    let both = format!("{plain}{streams}");
    let only_plain = "spring.kafka.producer.properties.partitioner.class=RR\n\
                      spring.kafka.streams.properties.acks=all\n";
    for text in [&both, only_plain] {
        let checked = check("spring-kafka", "a.properties", text, &[]);
        assert_eq!((checked.status().exit_code(), checked.producers.len()), (3, 2), "{text}");
    }
}

#[test]
fn a_partitioner_in_a_block_unrelated_to_kafka_does_not_replace_the_default_producer() {
    let client = "librdkafka";
    let with_cache = |other: &str| format!("{other}\ncache: {{partitioner: murmur2}}\n");
    let differing_summary = "3 default=consistent_random; cache=murmur2";
    let cassandra = "bootstrap.servers=b\ncassandra.partitioner=a.Murmur3Partitioner\n";
    assert_summaries(&[
        (client, "a.yml", &with_cache("bootstrap.servers: b"), differing_summary),
        (client, "a.yml", &with_cache("kafka: {host: b}"), differing_summary),
        (client, "a.yml", &with_cache("kafka: {debug: all}"), differing_summary),
        (
            client,
            "a.yml",
            &with_cache("a: {kafka: {debug: all}}"),
            "3 a=consistent_random; cache=murmur2",
        ),
        (client, "a.yml", &with_cache("partitioner: random"), "3 default=random; cache=murmur2"),
        (client, "a.yml", &with_cache(""), "0 murmur2"),
        (client, "a.yml", "brokers: b\na: {topic: t, partitioner: murmur2}", "0 murmur2"),
        (client, "a.yml", "brokers: b\na: {producer: {partitioner: murmur2}}", "0 murmur2"),
        (client, "a.properties", cassandra, "3 default=consistent_random; cassandra=?"),
        (client, "a.properties", "brokers=b\nkafka.partitioner=a\n", "1 consistent_random"),
        (
            "java",
            "a.yml",
            "brokers: b\ns3: {partitioner.class: RR}",
            "3 default=java; s3=round_robin",
        ),
    ]);
    for text in [cassandra, "bootstrap.servers=b\ncache.partitioner=random\n"] {
        let with_argument = check(client, "a.properties", text, &["partitioner=murmur2"]);
        assert_eq!(summary(&with_argument), "0 murmur2", "{text}");
    }
}

#[test]
fn a_block_that_only_contains_producers_is_not_a_producer_itself() {
    let client = "librdkafka";
    let one_producer = "[[producer]]\nbrokers='b'\npartitioner='murmur2'\n";
    assert_summaries(&[
        (client, "a.toml", one_producer, "0 murmur2"),
        (client, "a.toml", &one_producer.repeat(2), "0 murmur2"),
        (
            client,
            "a.toml",
            &format!("{one_producer}[[producer]]\nname='a'\n"),
            "3 producer.0=murmur2; producer.1=consistent_random",
        ),
        (client, "a.yml", "producer:\n- {brokers: b, partitioner: murmur2}\n", "0 murmur2"),
        (client, "a.yml", "producer:\n  a: {brokers: b, partitioner: murmur2}\n", "0 murmur2"),
    ]);
}

#[test]
fn an_argument_resolves_an_environment_variable_of_unknown_meaning() {
    const ARGUMENT: &str = "partitioner=murmur2_random";
    for name in ["KAFKA_PARTITIONER", "KAFKA_PRODUCER_PARTITIONER", "PARTITIONER"] {
        let text = format!("KAFKA_BROKERS=b\n{name}=murmur2_random\n");
        let undecided = check("librdkafka", "a.env", &text, &[]);
        let suggests_argument =
            undecided.settings.iter().any(|setting| setting.text.ends_with(ARGUMENT));
        assert!(undecided.cannot_tell && suggests_argument, "{undecided:?}");
        let with_argument = check("librdkafka", "a.env", &text, &[ARGUMENT]);
        assert_eq!(summary(&with_argument), "0 murmur2_random", "{name}");
    }
}

#[test]
fn a_known_kafka_tool_with_a_broker_address_is_not_a_producer() {
    let compose = "services:
  ui: {image: provectuslabs/kafka-ui, environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: 'k:9092'}}
  init: {image: confluentinc/cp-kafka, command: 'kafka-topics --create --bootstrap-server k:9092'}
  metrics: {image: danielqsj/kafka-exporter, command: ['--kafka.server=k:9092']}
  orders: {build: ., environment: {KAFKA_BROKERS: 'k:9092'}}
";
    let others = check("java", "compose.yml", compose, &[]).other_services;
    assert_eq!(others, ["service ui", "service init", "service metrics"]);
}

/// The expected results are those of the exporter's own loader, in version 0.165.1.
#[test]
fn the_opentelemetry_exporters_settings_are_known_as_its_files_write_them() {
    const MURMUR2: &str = "record_partitioner: {sticky_key: {hasher: murmur2}}";
    let cases: &[(&[&str], &str)] = &[
        (&["partition_traces_by_id: true", MURMUR2], "0 murmur2"),
        (&["partition_metrics_by_resource_attributes: true"], "0 otel"),
        (&["partition_logs_by_resource_attributes: true"], "0 otel"),
        (&["partition_logs_by_trace_id: true"], "0 otel"),
        (
            &["partition_logs_by_trace_id: true", "partition_logs_by_resource_attributes: true"],
            "1 otel",
        ),
        (&["sending_queue: {batch: {partition: {metadata_keys: [tenant]}}}"], "0 otel"),
        (&["record_partitioner: {}"], "0 otel"),
        (&["record_partitioner: {round_robin: {}}"], "0 round_robin"),
        (&["record_partitioner: {least_backup: {}}"], "0 least_backup"),
        (&["record_partitioner: {extension: mine}"], "3 ?"),
        (&["record_partitioner: ${env:PARTITIONER}"], "3 ?"),
        (&["record_partitioner: round_robin"], "1 otel"),
        (&["record_partitioner: {sticky_key: {}}"], "1 otel"),
        (&["record_partitioner: {round_robin: {}, sticky_key: {hasher: murmur2}}"], "1 murmur2"),
    ];
    for (lines, expected) in cases {
        let exporter = lines.join("\n    ");
        let text = format!("exporters:\n  kafka:\n    brokers: [a:9092]\n    {exporter}\n");
        assert_summaries(&[("otel", "a.yaml", &text, expected)]);
    }

    // An exporter is a producer even with the default broker address.
    let two_exporters = format!(
        "exporters:\n  kafka/a:\n    {MURMUR2}\n  kafka/b:\n    partition_traces_by_id: true\n"
    );
    assert!(check("otel", "a.yaml", &two_exporters, &[]).cannot_tell);

    let round_robin = "record_partitioner: {round_robin: {}}";
    assert_summaries(&[
        ("otel@0.150.0", "a.yaml", round_robin, "0 round_robin"),
        ("otel@0.149.0", "a.yaml", round_robin, "3 ?"),
        ("otel@0.167.0", "a.yaml", "partition_aware_batching: {enabled: true}", "0 otel"),
        ("otel@0.166.0", "a.yaml", "partition_aware_batching: {enabled: true}", "3 ?"),
    ]);
}

/// Files in which a Spring producer gets settings from a source that is not read.
const FILES_WITH_REFERENCES: [(&str, &str); 19] = [
    ("a.yml", "spring.config.import: kafka.yml"),
    ("a.yml", "spring: {config: {import: [a.yml, b.yml]}, kafka.consumer.group-id: g}"),
    ("a.yml", "spring: {config.import: a.yml, kafka.producer: {bootstrap-servers: k, acks: 1}}"),
    ("a.yml", "spring: {cloud: {config: {uri: 'http://config:8888'}}}"),
    ("a.properties", "spring.config.import[0]=configserver:\nspring.config.import[1]=a.yml"),
    ("a.properties", "quarkus.config.locations=kafka.properties"),
    ("a.env", "SPRING_CONFIG_ADDITIONALLOCATION=/config/"),
    ("a.yml", "services: {a: {environment: [SPRING_CONFIG_ADDITIONAL_LOCATION=/config/]}}"),
    ("a.yml", "services: {spring: {environment: {JAVA_OPTS: -Dspring.config.location=/a.yml}}}"),
    ("a.yml", "services: {a: {command: [java, -jar, a.jar, --spring.config.location=/a.yml]}}"),
    ("a.yml", "services: {a: {extends: {file: common.yml, service: base}}}"),
    ("a.yml", "services: {a: {env_file: [a.env, b.env]}}"),
    ("a.yml", "services: {a: {environment: [JAVA_TOOL_OPTIONS]}}"),
    ("a.yml", "services: {a: {environment: ['JAVA_OPTS=${JAVA_OPTS} -Xmx1g']}}"),
    ("a.yml", "services: {a: {environment: {SPRING_APPLICATION_JSON: $SETTINGS}}}"),
    ("a.yml", "include: [orders/compose.yml, {path: billing/compose.yaml, env_file: a.env}]"),
    ("a.yml", "{name: shop, include: ['oci://example.org/shop:1']}"),
    ("a.yml", "{include: [base], services: {db: {image: postgres}}}"),
    ("a.yml", "containers: [{envFrom: [{configMapRef: {name: a}}, {secretRef: {name: b}}]}]"),
];

/// Checks a file as `--ignore-references` does.
fn check_own_settings(client: &str, name: &str, text: &str) -> CheckedConfig {
    let file = parse_settings(name, text.replace("RR", ROUND_ROBIN).as_bytes()).unwrap();
    CheckConfigOptions::default().run_with_file(client, &without_references(&file)).unwrap()
}

#[test]
fn a_reference_is_reported_once_and_does_not_pass_until_it_is_ignored() {
    for (name, text) in FILES_WITH_REFERENCES {
        for client in ["spring-kafka", "java", "java@2.4"] {
            let checked = check(client, name, text, &[]);
            assert_eq!(checked.passed, None, "{text}");
            assert_eq!(checked.settings.len(), 1, "{text}: {checked:?}");
            let finding = checked.settings.first().unwrap();
            assert!(finding.effect == Effect::Unknown && finding.text.ends_with("-references"));

            // A file that has nothing but references is empty without them.
            let own = check_own_settings(client, name, text);
            let expected = (!own.unrelated_names.is_empty()).then_some(true);
            assert_eq!((own.passed, own.settings.len()), (expected, 0), "{text}");
        }
    }
}

#[test]
fn ignoring_references_gives_the_result_of_the_file_without_them() {
    const SPRING: &str = "SPRING_KAFKA_PRODUCER_PROPERTIES_PARTITIONER";
    let mut rng = fastrand::Rng::with_seed(1);
    let mut statuses = std::collections::BTreeSet::new();
    for _ in 0..100 {
        let (mut whole, mut own) = (String::from("services:\n"), String::from("services:\n"));
        for service in 0..rng.usize(1..4) {
            let image = rng.choice(["postgres", "shop", "billing"]).unwrap();
            let variable = match rng.usize(..5) {
                0 => format!("{SPRING}_CLASS=RR"),
                1 => format!("{SPRING}_IGNORE_KEYS=maybe"),
                2 => "SPRING_KAFKA_BOOTSTRAP_SERVERS=kafka".into(),
                _ => "PORT=80".into(),
            };
            let settings =
                format!("  s{service}:\n    image: {image}\n    environment:\n    - {variable}\n");
            let references = [
                "",
                "    extends: {file: common.yml, service: base}\n",
                "    env_file: [a.env, b.env]\n",
                "    - JAVA_OPTS=${JAVA_OPTS}\n",
                "    - SPRING_CONFIG_IMPORT=a.yml\n",
            ];
            own += &settings;
            whole += &(settings + rng.choice(references).unwrap());
        }

        let expected = check("spring-kafka", "a.yml", &own, &[]);
        let ignored = check_own_settings("spring-kafka", "a.yml", &whole);
        assert_eq!(format!("{ignored:?}"), format!("{expected:?}"), "{whole}");

        // A reference hides no faulty setting, and can only add a doubt.
        let passed = check("spring-kafka", "a.yml", &whole, &[]).passed;
        assert!(passed == expected.passed || (passed.is_none() && expected.passed != Some(false)));
        statuses.insert(expected.passed);
    }
    assert_eq!(statuses.len(), 3);
}

#[test]
fn a_reference_may_correct_a_default_but_not_a_setting() {
    let service =
        |variable| format!("services: {{a: {{env_file: a.env, environment: [{variable}]}}}}");
    assert_eq!(check(DOTNET, "a.yml", &service("Kafka__Acks=1"), &[]).passed, None);
    assert_eq!(check_own_settings(DOTNET, "a.yml", &service("Kafka__Acks=1")).passed, Some(false));

    let text = "{spring.config.import: a.yml, partitioner: consistent}";
    assert_eq!(check("librdkafka", "a.yml", text, &[]).passed, Some(false));
}

#[test]
fn passed_on_options_that_name_a_partitioner_are_not_ignored() {
    for (options, passed, own) in [
        ("${JAVA_OPTS} -Dpartitioner.class=RR", Some(false), Some(false)),
        ("${JAVA_OPTS} -Dapp.topic.partitions=12", None, Some(true)),
        ("${JAVA_OPTS:--Dpartitioner.class=RR}", None, None),
    ] {
        let text = format!("services: {{a: {{environment: ['JAVA_OPTS={options}']}}}}");
        assert_eq!(check("java", "a.yml", &text, &[]).passed, passed, "{options}");
        assert_eq!(check_own_settings("java", "a.yml", &text).passed, own, "{options}");
    }
}

#[test]
fn producers_times_their_relevant_settings_are_limited() {
    let check_with = |shared_settings: usize| {
        let producers = (0..40).map(|id| format!("p{id}.acks=1\n"));
        let shared = (0..shared_settings).map(|id| format!("partition{id}=1\n"));
        let text: String = producers.chain(shared).collect();
        let file = parse_settings("a.properties", text.as_bytes()).unwrap();
        CheckConfigOptions::default().run_with_file("java", &file)
    };
    assert_eq!(check_with(50).unwrap().producers.len(), 40);
    let error = check_with(51).unwrap_err().to_string();
    assert!(error.contains("2000") && error.ends_with("got 2040"), "{error}");
}

#[test]
fn an_import_keeps_a_fault_but_overrides_a_matching_setting() {
    let with_import = |setting: &str| {
        let text = format!("spring.config.import: a.yml\nspring.kafka.properties.{setting}");
        check("spring-kafka", "a.yml", &text, &[]).passed
    };
    assert_eq!(with_import("partitioner.class: RR"), Some(false));
    assert_eq!(with_import("partitioner.ignore.keys: maybe"), Some(false));
    assert_eq!(with_import("partitioner.ignore.keys: false"), None);

    for text in ["spring.config.import: ''", "spring.config.name: a", "spring.profiles.active: a"] {
        assert_eq!(check("spring-kafka", "a.yml", text, &[]).passed, Some(true), "{text}");
    }
}

#[test]
fn a_file_without_settings_cannot_tell() {
    for name in ["a.yml", "a.properties", "a.env", "a.toml", "stdin"] {
        for text in ["", "\n", "# nothing\n"] {
            assert_eq!(check("java", name, text, &[]).passed, None, "{name}");
            assert_eq!(check("librdkafka", name, text, &[]).passed, None, "{name}");
        }
    }
    assert_eq!(check("java", "a.yml", "port: 80", &[]).passed, Some(true));
    let with_argument = check("librdkafka", "a.yml", "", &["partitioner=murmur2_random"]);
    assert_eq!(with_argument.passed, Some(true));
}
