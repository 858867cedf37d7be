"""A topic grows between `connect` and its first record. The KafkaJS-style producer must then place
that record with the same partition count as the plain client.
"""

import json
import subprocess
import time

import pytest
from copy_lab import Lab, java
from drop_in_programs import SECONDS
from kafka_broker import TARGET
from pasted_producers import drop_in

SCRIPT = TARGET.parent / "tests/interop/clients/node/first_counts.mjs"
KEY = b"user-3"
OLD_COUNT, NEW_COUNT = 6, 12


@pytest.mark.parametrize(
    ("options", "count"),
    [
        ({}, OLD_COUNT),
        ({"config": {"metadata.max.age.ms": 1000}}, NEW_COUNT),
        ({"config": {"topic.metadata.refresh.interval.ms": 1000}}, NEW_COUNT),
        ({"hasAdmin": True}, NEW_COUNT),
    ],
    ids=["default", "max_age", "refresh_interval", "dependent_admin"],
)
def test_the_first_record_uses_the_count_of_the_plain_client(broker, options, count):
    assert java(KEY, OLD_COUNT) != java(KEY, NEW_COUNT)
    lab, program = Lab(broker.bootstrap_servers), drop_in("confluent-kafka-javascript")
    topic = lab.topic(OLD_COUNT)
    with subprocess.Popen(
        [program["command"][0], SCRIPT, lab.bootstrap, topic, KEY, json.dumps(options)],
        cwd=program["folder"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as node:
        assert node.stdout.readline() == "connected\n"
        lab.grow(topic, NEW_COUNT)
        # librdkafka keeps cached metadata for three refresh intervals.
        time.sleep(4)
        output, _ = node.communicate("send\n", timeout=SECONDS)
    assert json.loads(output) == {"plain": java(KEY, count), "ours": java(KEY, count)}
