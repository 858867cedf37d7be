"""`StreamsPartitioner` in running Kafka Streams applications, whose inputs librdkafka has written.

The right partition of a key is the one that librdkafka or the plain Kafka Streams gives it.
"""

import subprocess
import time
from typing import NamedTuple

import pytest
from copy_lab import Lab, Record, java
from frameworks import compiled, versions_of
from kafka_broker import TARGET, Broker

N = 6
BY_LIBRDKAFKA = -1
CUSTOMERS = [b"customer-%d" % number for number in range(30)]
WINDOWS = 5
# How many bytes follow the inner key.
WINDOW_BYTES = {"time": 8, "session": 16}
POISONED = [b"before", b"poison", b"after"]
STOPPED = ["stopped", "stopped-with-handler"]
JOINS = ["joined-by-new-key", "joined-after-grouping", "joined-by-foreign-key"]
WINDOWED = [
    f"{kind}-{name}" for kind in WINDOW_BYTES for name in ("plain", "java", "librdkafka", "named")
]


class Run(NamedTuple):
    """The records of each topic, the results of queries, and the errors of `STOPPED`."""

    topics: dict
    queried: dict
    errors: list


def inputs():
    now = int(time.time() * 1000)

    def record(key, value, minutes_ago=0):
        # librdkafka puts an empty key on any partition. A join can only find it on Java's.
        partition = java(key, N) if key == b"" else BY_LIBRDKAFKA
        return Record(key, value, partition, now - minutes_ago * 60_000)

    customers = [*CUSTOMERS, b""]
    orders = [record(b"order-of-" + key, key) for key in customers]
    orders += [record(b"", CUSTOMERS[0]), record(None, CUSTOMERS[1])]
    # The joins must not depend on who wrote an order, so Java writes the first half of them.
    by_java = [Record(it.key, it.value, java(it.key, N), now) for it in orders[:15]]
    return {
        "customers": [record(key, b"name of " + key, minutes_ago=60) for key in customers],
        "orders": by_java + orders[15:],
        "orders-by-librdkafka": orders,
        "clicks": [
            record(key, b"click", minutes_ago=5 * (WINDOWS - window))
            for window in range(WINDOWS)
            for key in [*customers, None]
        ],
        "poisoned": [Record(key, b"", 0, now) for key in POISONED],
        "reference": [record(key, b"") for key in POISONED],
    }


@pytest.fixture(scope="module", params=versions_of("kafka-streams"))
def run(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("streams")
    example = TARGET.parent / "examples/java/ExampleTopology.java"
    command = compiled(request.param, folder, "StreamsDropIn", example)
    # The example has fixed names of topics, so each version needs its own broker.
    with Broker(properties="offsets.topic.num.partitions=1\n") as broker:
        lab, written = Lab(broker.bootstrap_servers), inputs()
        for topic, records in written.items():
            lab.topic(N, records, name=topic)
        # A table drops the order with a null key.
        counts = {"orders-copy": 33, JOINS[0]: 33, JOINS[1]: 31, JOINS[2]: 32}
        counts |= dict.fromkeys(WINDOWED, 31 * WINDOWS)
        counts |= {"filtered": 2} | dict.fromkeys(STOPPED, 1)
        for topic in counts:
            lab.topic(N, name=topic)
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        with subprocess.Popen([*command, lab.bootstrap, folder], cwd=folder, **pipes) as streams:
            try:
                for topic, count in counts.items():
                    wait_for_records(lab, streams, topic, count)
                asked = [*CUSTOMERS, b""]
                printed, _ = streams.communicate(b"".join(key + b"\n" for key in asked), 120)
            finally:
                streams.kill()
        assert streams.returncode == 0
        lines = printed.decode().splitlines()
        errors, partitions = lines[: len(STOPPED)], lines[len(STOPPED) :]
        topics = {topic: lab.read(topic) for topic in [*written, *counts]}
    return Run(topics, dict(zip(asked, map(int, partitions), strict=True)), errors)


def wait_for_records(lab, streams, topic, count):
    """Counts different records, because a task that starts again repeats some."""
    deadline = time.monotonic() + 180
    is_repeated = topic == "joined-after-grouping"

    def found():
        return len(placed(lab.read(topic))) if is_repeated else sum(lab.ends(topic))

    while found() < count:
        assert streams.poll() is None, "Kafka Streams has stopped"
        assert time.monotonic() < deadline, f"{topic} has {found()} of {count} records"
        time.sleep(0.2)


def placed(records, window_bytes=0):
    """Returns the pairs of a key and a partition, without null keys."""
    keyed = [it for it in records if it.key is not None]
    return {(it.key[: len(it.key) - window_bytes], it.partition) for it in keyed}


def test_an_output_has_its_keys_where_librdkafka_puts_them_and_keeps_a_null_key(run):
    copied = run.topics["orders-copy"]
    assert placed(copied) == placed(run.topics["orders-by-librdkafka"])
    assert [it.value for it in copied if it.key is None] == [CUSTOMERS[1]]


@pytest.mark.parametrize("kind", WINDOW_BYTES)
def test_all_windows_of_a_key_are_on_the_partition_of_that_key(run, kind):
    def inner(name):
        return placed(run.topics[f"{kind}-{name}"], WINDOW_BYTES[kind])

    assert len(inner("plain")) == 31
    assert inner("java") == inner("named") == inner("plain")
    assert inner("librdkafka") == placed(run.topics["customers"]) != inner("plain")


@pytest.mark.parametrize("topic", JOINS)
def test_each_join_of_the_docs_finds_every_customer(run, topic):
    assert {it.value for it in run.topics[topic]} == {it.value for it in run.topics["customers"]}


def test_a_query_finds_the_partition_of_each_key_also_of_the_empty_one(run):
    assert run.queried == dict(placed(run.topics["customers"]))


@pytest.mark.parametrize("topic", STOPPED)
def test_a_failing_serializer_stops_the_application_and_repeats_no_record(run, topic):
    assert run.errors[STOPPED.index(topic)].endswith("SerializationException: poison")
    assert [it.key for it in run.topics[topic]] == [b"before"]


def test_a_filter_skips_a_key_that_cannot_be_serialized(run):
    others = {pair for pair in placed(run.topics["reference"]) if pair[0] != b"poison"}
    assert placed(run.topics["filtered"]) == others
    assert len(run.topics["filtered"]) == len(others)
