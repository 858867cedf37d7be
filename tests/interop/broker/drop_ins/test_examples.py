"""The programs in examples/ that send, each with its client's hook: a key lies where the client
that they match put it, and they print that.
"""

import os
import re
import subprocess
from collections import Counter
from pathlib import Path

import confluent_kafka
import pytest
from drop_in_programs import DROP_INS, JAVA, SECONDS, Record, read_by_java, run, went_through

LIES = {"user-1": 2, "user-2": 2, "user-3": 5, "user-4": 1, "user-5": 4, "user-6": 5}
EMPTY = 3
WITHOUT_EMPTY_KEY = {"java", "sarama", "franz-go", "kafka-go"}
# These clients match Java by default, so their examples match librdkafka.
LIKE_LIBRDKAFKA = {"java", "kafka-python", "kafkajs"}


@pytest.fixture(scope="module")
def java_agrees(new_topic):
    wanted = LIES | {"": EMPTY}
    fates = run(JAVA, new_topic(6), [Record(key.encode(), f"to {key}") for key in wanted])
    assert {key: fates[f"to {key}"]["partition"] for key in wanted} == wanted


@pytest.mark.usefixtures("java_agrees")
@pytest.mark.parametrize("program", DROP_INS, ids=lambda program: program["name"])
def test_an_example_sends_and_prints_where_its_records_lie(new_topic, program):
    check(program, new_topic(6))
    went_through("example", program)


@pytest.mark.usefixtures("java_agrees")
def test_the_example_for_aio_producer_sends_each_record_once(new_topic):
    newest = next(it for it in DROP_INS if it["name"].startswith("confluent-kafka@"))
    python, example = newest["example"]
    topic = new_topic(6)
    check(newest | {"example": [python, example.replace("_producer.", "_aio_producer.")]}, topic)
    keys = [it["key"] for it in read_by_java(topic.bootstrap_servers, [topic.name])[topic.name]]
    assert Counter(keys) == Counter([None, "", *(key.encode().hex() for key in LIES)])


@pytest.mark.parametrize(
    ("client", "keys", "wrong_keys"),
    [
        ("confluent-kafka", 'f"user-{number}"', '"user-3"'),
        ("confluent-kafka", 'f"user-{number}"', 'f"USER-{number}"'),
        ("kafkajs", "'user-1', 'user-2'", "'user-3', 'user-3'"),
        ("kafkajs", "'user-3'", "'USER-3'"),
    ],
)
def test_the_check_of_an_example_fails_for_other_keys(new_topic, client, keys, wrong_keys):
    program = next(it for it in DROP_INS if it["name"].startswith(f"{client}@"))
    interpreter, example = program["example"]
    source = Path(program["folder"], example).read_text()
    assert source.count(keys) == 1
    options = ["--input-type=module"] if client == "kafkajs" else []
    topic = new_topic(6)
    done = subprocess.run(
        [interpreter, *options, "-", topic.bootstrap_servers, topic.name],
        input=source.replace(keys, wrong_keys),
        cwd=program["folder"],
        env=os.environ | program["environment"],
        capture_output=True,
        text=True,
        check=False,
        timeout=SECONDS,
    )
    assert (done.returncode, done.stdout.count("-> partition")) == (1, 8), done.stderr
    assert ("AssertionError" if client == "kafkajs" else "8 different keys") in done.stderr


def check(program, topic):
    """Runs an example, and checks the partitions that it prints."""
    done = subprocess.run(
        [*program["example"], topic.bootstrap_servers, topic.name],
        cwd=program["folder"],
        env=os.environ | program["environment"],
        stdout=subprocess.PIPE,
        text=True,
        check=True,
        timeout=SECONDS,
    )
    lines = re.findall(r"^(\S+|no key|empty key) -> partition (\d+)\b", done.stdout, re.MULTILINE)
    printed = {key: int(partition) for key, partition in lines}
    assert len(lines) == len(printed), done.stdout
    assert printed.pop("no key") in range(6)
    client = program["name"].partition("@")[0]
    if client in LIKE_LIBRDKAFKA:
        assert printed.pop("empty key") in range(6)
        assert printed == {key: confluent_kafka.consistent(key.encode(), 6) for key in LIES}
        return
    if "empty key" in printed or client not in WITHOUT_EMPTY_KEY:
        assert printed.pop("empty key") == EMPTY
    assert printed == LIES
