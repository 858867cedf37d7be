"""In Confluent's real clients, a printed setting works only under its condition, and
`check-config` knows which settings win.
"""

import json
import os
import subprocess
import zlib

import confluent_kafka
import pytest
import staged
from pasted_producers import ROOT, drop_in, runner

import copartition

N = 7
KEYS = [f"user-{number}" for number in range(12)]
LIKE_CRC32 = [zlib.crc32(key.encode()) % N for key in KEYS]
JAVA, CRC32 = {"partitioner": "murmur2_random"}, {"partitioner": "consistent_random"}
NESTED = "default.topic.config"
PROGRAMS = ROOT / "tests/interop/clients"
JAVASCRIPT = "confluent-kafka-javascript"


@pytest.fixture(scope="module")
def topic(new_topic):
    return new_topic(N)


@pytest.fixture(scope="module")
def like_java(new_topic):
    """kafka-python's partitions for the keys."""
    topic = new_topic(N)
    topic.send([key.encode() for key in KEYS])
    partitions = [record.partition for record in topic.read()]
    assert partitions != LIKE_CRC32
    return partitions


def connection(topic):
    return {"bootstrap.servers": topic.bootstrap_servers, "linger.ms": "0"}


def predict(client, settings, folder, exits):
    """Returns the keys' partitions according to `check-config`, or `None` if it cannot tell."""
    file = folder / "settings.json"
    file.write_text(json.dumps(settings))
    name = staged.answer("check-config", client, "-F", file, exits=exits)["partitioner"]
    return name and [copartition.partition(key, N, name) for key in KEYS]


@pytest.mark.parametrize(
    ("settings", "matches_java", "exits"),
    [
        ({NESTED: CRC32} | JAVA, False, 1),
        (JAVA | {NESTED: CRC32}, False, 1),
        ({NESTED: JAVA} | CRC32, True, 1),
        ({NESTED: JAVA} | JAVA, True, 0),
        ({NESTED: {"acks": "all"}} | JAVA, True, 0),
    ],
)
def test_python_prefers_the_nested_setting(
    settings, matches_java, exits, topic, like_java, tmp_path
):
    producer, delivered = confluent_kafka.Producer(connection(topic) | settings), {}

    def store(_, message):
        delivered[message.key().decode()] = message.partition()

    for key in KEYS:
        producer.produce(topic.name, key=key, on_delivery=store)
    assert producer.flush(60) == 0

    expected = like_java if matches_java else LIKE_CRC32
    assert [delivered[key] for key in KEYS] == expected
    assert predict("confluent-kafka", settings, tmp_path, exits) == expected


def send_with_go(topic, settings, partition="any", producers=1):
    """Returns the distinct results of this many producers, in ascending order."""
    go = runner("go")
    arguments = [topic.name, json.dumps(connection(topic) | settings), partition, str(producers)]
    output = subprocess.check_output(
        [*go["command"], PROGRAMS / "go/configured/main.go", *arguments, *KEYS],
        cwd=ROOT / "tests/oracle/go/confluent-kafka-go",
        env=os.environ | go["environment"],
    )
    return sorted(json.loads(line) for line in set(output.splitlines()))


@pytest.mark.slow
@pytest.mark.parametrize(("like", "settings"), [("java", JAVA), ("librdkafka", {})])
def test_go_needs_partition_any(like, settings, topic, like_java):
    assert "kafka.PartitionAny" in copartition.settings("confluent-kafka-go", like).condition
    assert send_with_go(topic, settings, "unset") == [[0] * len(KEYS)]
    assert send_with_go(topic, settings) == [like_java if settings else LIKE_CRC32]


@pytest.mark.slow
def test_go_needs_the_setting_in_the_nested_map(topic, like_java, tmp_path):
    assert NESTED in copartition.settings("confluent-kafka-go", "java").condition
    # About one producer in five matches Java, so 120 of them show both outcomes.
    beside = JAVA | {NESTED: {"acks": "all"}}
    assert send_with_go(topic, beside, producers=120) == sorted([like_java, LIKE_CRC32])
    assert predict("confluent-kafka-go", beside, tmp_path, 3) is None

    inside = {NESTED: {"acks": "all"} | JAVA}
    for settings in (inside, JAVA | inside):
        assert send_with_go(topic, settings, producers=20) == [like_java]
        assert predict("confluent-kafka-go", settings, tmp_path, 0) == like_java


def send_with_javascript(topic, api, settings, *more_settings):
    program = drop_in(JAVASCRIPT)
    arguments = [topic.name, api, json.dumps([connection(topic) | settings, *more_settings])]
    command = [program["command"][0], PROGRAMS / "node/configured_confluent.mjs", *arguments]
    output = subprocess.check_output([*command, *KEYS], cwd=program["folder"])
    return json.loads(output.splitlines()[-1])


def test_a_classic_javascript_producer_needs_the_setting_in_its_topic_configuration(
    topic, like_java
):
    assert "topic configuration" in copartition.settings(JAVASCRIPT, "java").condition
    assert send_with_javascript(topic, "classic", JAVA) == like_java
    assert send_with_javascript(topic, "classic", JAVA, {}) == LIKE_CRC32
    assert send_with_javascript(topic, "classic", JAVA, {"acks": -1}) == LIKE_CRC32
    assert send_with_javascript(topic, "classic", JAVA, {"acks": -1} | JAVA) == like_java


@pytest.mark.parametrize(
    ("client_settings", "producer_settings", "matches_java"),
    [
        ({"kafkaJS": {}}, {}, False),
        ({}, {"kafkaJS": {}}, False),
        ({"kafkaJS": {}}, JAVA, True),
        ({"kafkaJS": {}}, {"kafkaJS": {"acks": -1}}, True),
        ({"kafkaJS": {"clientId": "shop"}}, {"kafkaJS": {}}, True),
    ],
)
def test_an_empty_kafkajs_block_selects_no_partitioner(
    client_settings, producer_settings, matches_java, topic, like_java, tmp_path
):
    expected = like_java if matches_java else LIKE_CRC32
    assert send_with_javascript(topic, "kafkajs", client_settings, producer_settings) == expected
    settings = client_settings | {"producer": producer_settings}
    assert predict(JAVASCRIPT, settings, tmp_path, 0 if matches_java else 1) == expected
