"""The recipes of the pages about Java's and Go's clients, each with a null key and an empty key.

Kafka Streams and Kafka Connect have their own files. Spring Boot, Flink and the oldest Go clients
only run with `--all`.
"""

import json
import os
import subprocess
from collections import Counter

import pytest
from copy_lab import Lab, Record, java
from drop_in_programs import DROP_INS, SECONDS, run
from drop_in_programs import Record as Line
from frameworks import compiled, shown_settings, versions_of
from installed import listed, parts

N = 6
KEYS = [b"user-%d" % number for number in range(1, 7)]
PROGRAMS = [
    pytest.param(program, id=program["name"])
    for program in DROP_INS
    if parts(program["name"])[0] in ("java", "sarama", "franz-go", "kafka-go")
]
EXAMPLES = [pytest.param(it.values[0]["example"], id=it.id) for it in PROGRAMS]
JAVA_EXAMPLES = [it for it in EXAMPLES if it.id.startswith("java@")]
GO_EXAMPLES = [it for it in EXAMPLES if it not in JAVA_EXAMPLES] + [
    pytest.param([example], id=f"oldest-{os.path.basename(example)}")
    for example in listed("COPARTITION_OLDEST_GO", "oldest_go.ndjson")
]
SPRING_PREFIX = "spring.kafka.producer.properties."


@pytest.fixture(scope="module")
def lab(broker):
    return Lab(broker.bootstrap_servers)


@pytest.fixture(scope="module")
def like_librdkafka(lab):
    unplaced = [Record(key, b"", partition=-1) for key in KEYS]
    return {it.key: it.partition for it in lab.read(lab.topic(N, unplaced))}


def assert_has_each_key_once(records, right):
    """Checks the partitions in `right`. An empty or null key that is not there may have any."""
    assert Counter(it.key for it in records) == Counter([*KEYS, b"", None])
    assert {it.key: it.partition for it in records if it.key in right} == right


@pytest.mark.parametrize("example", GO_EXAMPLES)
def test_a_go_example_places_an_empty_key_like_java_and_sends_a_null_key(lab, example):
    topic = lab.topic(N)
    subprocess.run([*example, lab.bootstrap, topic], check=True, timeout=SECONDS)
    assert_has_each_key_once(lab.read(topic), {key: java(key, N) for key in [*KEYS, b""]})


@pytest.mark.parametrize("example", JAVA_EXAMPLES)
def test_the_java_example_places_keys_like_librdkafka(lab, example, like_librdkafka):
    topic = lab.topic(N)
    subprocess.run([*example, lab.bootstrap, topic], check=True, timeout=SECONDS)
    assert_has_each_key_once(lab.read(topic), like_librdkafka)


@pytest.mark.parametrize("program", PROGRAMS)
def test_round_robin_also_takes_an_empty_key_that_is_unassigned(new_topic, program):
    sent = [Line(key, f"{number}") for number, key in enumerate([b"", None] * N)]
    fates = run(program, new_topic(N), sent, "librdkafka", "round_robin")
    assert Counter(fate["partition"] for fate in fates.values()) == dict.fromkeys(range(N), 2)


@pytest.fixture(scope="module", params=versions_of("spring-boot"))
def spring(request, lab, tmp_path_factory):
    """Returns a function that sends the keys to a topic, with these properties and variables."""
    folder = tmp_path_factory.mktemp("spring")
    command = compiled(request.param, folder, "SpringSend")

    def send(topic, properties, **variables):
        properties = properties | {"spring.kafka.bootstrap-servers": lab.bootstrap}
        lines = [f"{name}={value}\n" for name, value in properties.items()]
        (folder / "application.properties").write_text("".join(lines))
        return subprocess.run(
            [*command, topic, *KEYS, ""],
            cwd=folder,
            env=os.environ | variables,
            capture_output=True,
            text=True,
            check=False,
            timeout=SECONDS,
        )

    return send


def test_spring_boot_takes_the_two_properties(lab, spring, like_librdkafka):
    topic = lab.topic(N)
    done = spring(topic, shown_settings(SPRING_PREFIX))
    assert done.returncode == 0, done.stderr
    assert_has_each_key_once(lab.read(topic), like_librdkafka)


def test_a_topic_that_a_variable_has_respelled_is_refused(lab, spring, like_librdkafka):
    topic = lab.topic(N, name="My-Orders_2")
    properties = {f"{SPRING_PREFIX}partitioner.class": "io.github.copartition.ProducerPartitioner"}
    for spelling in ("MY_ORDERS_2", "MYORDERS2"):
        variable = f"SPRING_KAFKA_PRODUCER_PROPERTIES_COPARTITION_PARTITIONER_{spelling}"
        done = spring(topic, properties, **{variable: "librdkafka"})
        assert f"is meant for the topic {topic}" in done.stderr
    assert lab.read(topic) == []

    exact = json.dumps({f"{SPRING_PREFIX}copartition.partitioner.{topic}": "librdkafka"})
    done = spring(topic, properties, SPRING_APPLICATION_JSON=exact)
    assert done.returncode == 0, done.stderr
    assert_has_each_key_once(lab.read(topic), like_librdkafka)


@pytest.mark.parametrize("class_path", versions_of("flink"))
def test_flink_takes_the_two_properties(lab, class_path, like_librdkafka, tmp_path):
    by_sql, by_sink = lab.topic(N), lab.topic(N)
    options = ", ".join(f"'{name}' = '{it}'" for name, it in shown_settings("properties.").items())
    arguments = [lab.bootstrap, by_sql, options, by_sink, *KEYS, "", "null"]
    command = compiled(class_path, tmp_path, "FlinkSend")
    subprocess.run([*command, *arguments], cwd=tmp_path, check=True, timeout=240)
    assert_has_each_key_once(lab.read(by_sql), like_librdkafka)
    sunk = lab.read(by_sink)
    assert_has_each_key_once(sunk, like_librdkafka)
    assert {it.key: int(it.value) for it in sunk} == like_librdkafka | {b"": -1, None: -1}
