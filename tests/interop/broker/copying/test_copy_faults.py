"""The copy while it is killed, the broker restarts and the log cleaner runs.

With COPARTITION_ALL=true, which `cargo xtask test --all` sets, it has a million records.
"""

import os
import random
import signal
import subprocess
import sys
import time
from collections import Counter

import pytest
from copy_lab import (
    COMPACT,
    START,
    Lab,
    Record,
    after_first_transaction,
    by_key,
    cleaning_broker,
    java,
    numbered,
)
from kafka import KafkaConsumer, TopicPartition
from kafka_broker import cluster_at
from topic import Topic
from waiting import wait_until

from copartition.copy._cluster import Cluster
from copartition.copy._config import Login

IS_FULL = os.environ.get("COPARTITION_ALL") == "true"
RECORDS, KILLS = (1_000_000, 20) if IS_FULL else (10_000, 4)
CLEANED_AT_ONCE = COMPACT | {
    "delete.retention.ms": "1",
    "min.cleanable.dirty.ratio": "0",
    "segment.ms": "1",
}


@pytest.fixture(scope="module")
def own_broker():
    with cleaning_broker() as broker:
        yield broker


@pytest.fixture
def lab(own_broker):
    return Lab(own_broker.bootstrap_servers)


def odd_record(n, draw):
    number = draw.randrange(RECORDS // 20)
    record = Record(b"key-%d" % number, b"%d" % n, number % 5, START + n)
    if number % 10 == 0:
        record = record._replace(partition=draw.randrange(5))
    elif number % 100 == 1:
        record = record._replace(timestamp=START + n + draw.randint(-RECORDS, RECORDS) // 20)
    if n % (RECORDS // 4) == 7:
        return record._replace(value=draw.randbytes(1_500_000))
    oddities = {
        0: {"value": None},
        1: {"key": None, "value": None},
        2: {"headers": [("null", None), ("n", b"%d" % n)]},
        3: {"key": b"", "value": b"", "partition": 0},
    }
    return record._replace(**oddities.get(draw.randrange(50), {}))


def read_with_kafka_python(lab, name):
    consumer = KafkaConsumer(
        bootstrap_servers=lab.bootstrap, isolation_level="read_committed", check_crcs=False
    )
    ends = {TopicPartition(name, number): end for number, end in enumerate(lab.ends(name))}
    consumer.assign(list(ends))
    consumer.seek_to_beginning()
    while any(consumer.position(partition) < end for partition, end in ends.items()):
        for batch in consumer.poll(timeout_ms=500, max_records=10_000).values():
            for it in batch:
                yield Record(it.key, it.value, it.partition, it.timestamp, it.headers or None)
    consumer.close()


def wait_for_records(lab, name, offsets, copier):
    while sum(lab.ends(name)) < offsets:
        assert copier.poll() is None
        time.sleep(0.05)


def clean(lab, name, is_clean):
    """Starts new segments until the cleaner, which skips the newest one, has done its work."""

    def roll():
        lab.send(name, [Record(b"filler", b"", 0, int(time.time() * 1000))])
        return is_clean(by_key(lab.read(name)))

    wait_until(roll)


def expire(lab, name, key):
    lab.send(name, [Record(key, None, 0, START + 100)])
    clean(lab, name, lambda keys: key not in keys)


def test_compaction_does_not_disturb_a_copy_but_an_expired_tombstone_stops_it(lab):
    old, new = lab.topic(2, numbered(0, 30), CLEANED_AT_ONCE), lab.topic(3, config=COMPACT)
    with after_first_transaction(lambda: signal.raise_signal(signal.SIGINT)):
        lab.run(old, new, "--transaction-records", "5", status=130)
    clean(lab, old, lambda keys: len(keys[b"key-0"]) == 1)
    lab.configure(old, "min.compaction.lag.ms", 10**15)
    lab.run(old, new)
    found = by_key(lab.read(new))
    assert all(found[key][-1:] == last for key, last in by_key(numbered(20, 30)).items())
    assert "has the last value" in lab.run(old, new, "--check")

    lab.configure(old, "min.compaction.lag.ms", 0)
    expire(lab, old, b"key-0")
    assert "may have expired" in lab.refusal(old, new)
    assert "never there: 1\n  key-0" in lab.run(old, new, "--check", status=1)


def test_a_tombstone_that_expires_while_the_topic_is_read_stops_the_copy(lab, monkeypatch):
    old, new = lab.topic(1, [Record(b"k", b"v")], CLEANED_AT_ONCE), lab.topic(1, config=COMPACT)
    expire(lab, old, b"k")
    read, early = Cluster.read, [[(b"k", b"v", None, START, 0, 0)]]

    # A real reader is too fast, so this one gets the value as if from before the cleaning.
    def read_early(cluster, name, *arguments, **options):
        if name == old and early:
            yield early.pop()
        yield from read(cluster, name, *arguments, **options)

    monkeypatch.setattr(Cluster, "read", read_early)
    # Without -P, the first read would be the sample that checks the default partitioner.
    assert "Raise its delete.retention.ms" in lab.refusal(old, new, "-P", "java")


def test_records_that_are_deleted_while_the_topic_is_read_stop_the_copy(lab, monkeypatch):
    old, new, read = lab.topic(2, numbered(0, 30)), lab.topic(1), Cluster.read

    def read_late(*arguments, **options):
        lab.delete_before(old, 0, 5)
        return read(*arguments, **options)

    monkeypatch.setattr(Cluster, "read", read_late)
    assert "while they were read" in lab.refusal(old, new, "-P", "java")


def test_a_copy_in_another_cluster_is_checked(lab, broker):
    other, name = Lab(broker.bootstrap_servers), lab.topic(2, numbered(0, 30))
    other.topic(2, numbered(0, 29), name=name)
    check = (name, name, "--check", "--new-bootstrap")
    assert "key-9" in lab.run(*check, other.bootstrap, status=1)
    other.send(name, numbered(29, 30))
    assert "PASS" in lab.run(*check, other.bootstrap)
    assert "same cluster" in lab.run(*check, lab.bootstrap, status=2)


def test_offsets_are_read_after_their_leader_has_changed(lab, own_broker):
    name = lab.topic(1, [Record(b"key", b"value")])
    cluster = Cluster(lab.bootstrap, Login(), 60)
    topic = cluster.topic(name)
    own_broker.stop(1)
    own_broker.start(1)
    wait_until(lambda: cluster_at(own_broker.port))
    Topic(lab.bootstrap, name, 1).wait_until_led()
    assert cluster.ends(topic) == [1]


@pytest.mark.timeout(3600 if IS_FULL else 600)
def test_nothing_is_lost_doubled_or_reordered_by_kills_and_a_restart(lab, own_broker):
    draw, large = random.Random(32), {"max.message.bytes": "2000000"}
    old, new = lab.topic(5, config=large), lab.topic(6, config=large)
    records = [odd_record(n, draw) for n in range(RECORDS)]
    codecs = ["none", "gzip", "snappy", "lz4", "zstd"] * (4 if IS_FULL else 1)
    size = RECORDS // len(codecs)
    for number, codec in enumerate(codecs):
        part = records[number * size : (number + 1) * size]
        lab.send(old, part, codec, transaction=old).commit_transaction()
        lab.send(old, part[-20:], codec, transaction=old).abort_transaction()

    step = RECORDS // (KILLS + 2)
    command = [sys.executable, "-m", "copartition.copy", lab.bootstrap, old, new, "--timeout=300"]
    for kill in range(KILLS):
        goal = sum(lab.ends(new)) + draw.randint(step // 4, step // 2)
        copier = subprocess.Popen(
            [*command, "--transaction-records", str(step // (10 if IS_FULL else 40))],
            stdout=subprocess.DEVNULL,
        )
        try:
            wait_for_records(lab, new, goal, copier)
            # The kill should come at any moment of a transaction.
            time.sleep(draw.random() / 20)
        finally:
            copier.kill()
        assert copier.wait() == -signal.SIGKILL, f"run {kill} had ended"

    goal = sum(lab.ends(new)) + step // 10
    with subprocess.Popen([*command, "--transaction-records", str(step // 10)]) as copier:
        wait_for_records(lab, new, goal, copier)
        os.kill(own_broker.pid, signal.SIGKILL)
        own_broker.stop(1)
        own_broker.start(1)
        wait_until(lambda: cluster_at(own_broker.port))
    assert copier.returncode == 0
    assert "copied 0 records" in lab.run(old, new)

    copied = list(read_with_kafka_python(lab, new))
    found, expected = by_key(copied), by_key(records)
    assert len(copied) == RECORDS
    assert Counter(found.pop(None)) == Counter(expected.pop(None))
    assert [key for key in expected if found[key] != expected[key]] == []
    places = {(it.key, it.partition) for it in copied if it.key is not None}
    assert places == {(key, java(key, 6)) for key in expected}
    assert "PASS" in lab.run(old, new, "--check")
