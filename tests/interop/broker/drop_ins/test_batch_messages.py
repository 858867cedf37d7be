"""kafkajs delivers every message that a program builds from the result of `partitionBatch`."""

import json
import subprocess

import pytest
from drop_in_programs import SECONDS
from kafka_broker import TARGET
from pasted_producers import drop_in

SCRIPT = TARGET.parent / "tests/interop/clients/node/batch_messages.mjs"
PARTITIONS = 6
TEXTS = [None if number % 10 == 0 else f"user-{number}" for number in range(100)]
KEYS = [text and text.encode() for text in TEXTS]


def keyed_partitions(records):
    return [record.partition for record in records if record.key is not None]


@pytest.fixture(scope="module")
def like_java(new_topic):
    """kafka-python's partitions for the keys that are not null."""
    topic = new_topic(PARTITIONS)
    topic.send(KEYS)
    return keyed_partitions(topic.read())


@pytest.mark.parametrize("way", ["map", "index", "group"])
def test_no_record_is_lost(way, new_topic, like_java):
    program, topic = drop_in("kafkajs"), new_topic(PARTITIONS)
    arguments = [topic.bootstrap_servers, topic.name, str(PARTITIONS), way, json.dumps(TEXTS)]
    subprocess.check_call(
        [program["command"][0], SCRIPT, *arguments], cwd=program["folder"], timeout=SECONDS
    )

    records = topic.read()
    assert len(records) == 100
    assert [record.key for record in records] == KEYS
    assert keyed_partitions(records) == like_java
