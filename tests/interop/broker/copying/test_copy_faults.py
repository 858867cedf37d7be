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
from confluent_kafka.admin import AdminClient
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
from copy_truth import WEEK
from kafka import KafkaConsumer, TopicPartition
from kafka_broker import cluster_at
from topic import Topic
from waiting import wait_until

from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.login import Login

IS_FULL = os.environ.get("COPARTITION_ALL") == "true"
RECORDS, KILLS = (1_000_000, 20) if IS_FULL else (10_000, 4)
CLEANED_AT_ONCE = COMPACT | {
    "delete.retention.ms": "1",
    "min.cleanable.dirty.ratio": "0",
    "segment.ms": "1",
}
CLEANED_LATER = CLEANED_AT_ONCE | {"min.compaction.lag.ms": str(10**15)}
# With other options, a first copy reads a sample of the old topic before the topic itself.
WITHOUT_SAMPLE = ("-P", "java", "--allow", "whole-key")
# The tombstone is on partition 0, which `clean` compacts, and the value is on another one.
MISSED_DELETE = [Record(b"deleted", b"stale", 1), Record(b"deleted", None, 0, START + 1)]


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
    for name in (old, new):
        lab.configure(name, "min.compaction.lag.ms", 10**15)
    lab.run(old, new)
    found = by_key(lab.read(new))
    assert all(found[key][-1:] == last for key, last in by_key(numbered(20, 30)).items())
    assert "has the last value" in lab.run(old, new, "--check")

    lab.configure(old, "min.compaction.lag.ms", 0)
    expire(lab, old, b"key-0")
    message = lab.refusal(old, new)
    assert "may have expired" in message and "existing ones can still expire" in message
    assert "never there: 1\n  key-0" in lab.run(old, new, "--check", status=1)

    lab.configure(old, "delete.retention.ms", WEEK)
    assert "has deleted: 1\n  key-0" in lab.refusal(old, new)
    lab.send(old, [Record(b"key-0", None, 0, START + 101)])
    lab.run(old, new)
    assert b"key-0" not in live_values(lab, new)
    assert "PASS" in lab.run(old, new, "--check")


def test_the_check_finds_a_delete_that_a_briefly_lowered_setting_has_lost(lab):
    config = CLEANED_AT_ONCE | {"delete.retention.ms": str(WEEK)}
    old, new = lab.topic(1, [Record(b"k", b"v")], config), lab.topic(1, config=COMPACT)
    lab.run(old, new)
    lab.configure(old, "delete.retention.ms", 1)
    expire(lab, old, b"k")
    assert "may have expired" in lab.refusal(old, new)
    lab.configure(old, "delete.retention.ms", WEEK)
    cluster = Cluster(lab.bootstrap, Login(), 60)
    wait_until(lambda: cluster.fetch_topic(old).delete_retention_ms == WEEK)
    lab.run(old, new)
    assert "never there: 1\n  k" in lab.run(old, new, "--check", status=1)


def after_first_read(monkeypatch, topic, action):
    """Runs `action` when a copy has first read a topic. The copy needs `WITHOUT_SAMPLE`."""
    read, actions = reader.read, [action]

    def read_and_act(cluster, name, *arguments, **options):
        yield from read(cluster, name, *arguments, **options)
        if name == topic and actions:
            actions.pop()()

    monkeypatch.setattr(reader, "read", read_and_act)


def start_cleaner(lab, name):
    lab.configure(name, "min.compaction.lag.ms", 0)


def live_values(lab, name):
    """Returns each key's newest value, without deleted keys and the filler of `clean`."""
    last = {it.key: it.value for it in sorted(lab.read(name), key=lambda it: it.timestamp)}
    return {key: value for key, value in last.items() if value}


@pytest.mark.parametrize("retention", [1, WEEK])
def test_a_value_whose_tombstone_expires_during_the_read_is_left_out(lab, monkeypatch, retention):
    old = lab.topic(1, [Record(b"k", b"v"), Record(b"stays", b"v")], CLEANED_AT_ONCE)
    new = lab.topic(1, config=COMPACT)
    expire(lab, old, b"k")
    lab.configure(old, "delete.retention.ms", retention)
    read, early = reader.read, [[(b"k", b"v", None, START, 0, 0)]]

    # A real reader is too fast, so this one gets the value as if from before the cleaning.
    def read_early(cluster, name, *arguments, **options):
        if name == old and early:
            yield early.pop()
        yield from read(cluster, name, *arguments, **options)

    monkeypatch.setattr(reader, "read", read_early)
    # Without -P, the first read would be the sample that checks the default partitioner.
    lab.run(old, new, "-P", "java")
    assert live_values(lab, new) == {b"stays": b"v"}
    assert "PASS" in lab.run(old, new, "--check")


def test_a_first_copy_beside_a_busy_cleaner_keeps_the_tombstones_that_it_read(lab, monkeypatch):
    old, new = lab.topic(2, config=CLEANED_LATER), lab.topic(3, config=CLEANED_LATER)
    # The commit marker leaves an offset without a record, as an earlier cleaning would.
    lab.send(old, [Record(b"busy", b"1")], transaction=old).commit_transaction()
    lab.send(old, MISSED_DELETE)

    def replace_and_clean():
        lab.send(old, [Record(b"busy", b"2", 0, START + 2)])
        start_cleaner(lab, old)
        clean(lab, old, lambda keys: len(keys[b"busy"]) == len(keys[b"deleted"]) == 1)

    after_first_read(monkeypatch, old, replace_and_clean)
    assert "has grown" in lab.run(old, new, *WITHOUT_SAMPLE)
    lab.run(old, new)
    assert live_values(lab, new) == {b"busy": b"2"}
    assert "PASS" in lab.run(old, new, "--check")


def test_records_that_are_deleted_after_they_were_read_are_copied(lab, monkeypatch):
    config = {"cleanup.policy": "compact,delete"}
    old, new = lab.topic(1, config=config), lab.topic(1, config=config)
    lab.send(old, [Record(b"a", b"1")], transaction=old).commit_transaction()
    wait_until(lambda: lab.ends(old) == [2])
    after_first_read(monkeypatch, old, lambda: lab.delete_before(old, 0, 1))
    lab.run(old, new, *WITHOUT_SAMPLE)
    assert lab.starts(old) == [1] and live_values(lab, new) == {b"a": b"1"}


@pytest.mark.parametrize("expires_in_new", [False, True])
def test_a_copied_delete_outlasts_its_tombstone_only_in_the_new_topic(lab, expires_in_new):
    old, new = lab.topic(2, MISSED_DELETE, CLEANED_LATER), lab.topic(1, config=CLEANED_LATER)
    lab.run(old, new)
    start_cleaner(lab, old)
    clean(lab, old, lambda keys: len(keys[b"deleted"]) == 1)
    if expires_in_new:
        start_cleaner(lab, new)

        # Only the copy may write to the new topic, so it must start the new segments.
        def is_expired():
            lab.send(old, [Record(b"filler", b"", 0, int(time.time() * 1000))])
            lab.run(old, new)
            return b"deleted" not in by_key(lab.read(new))

        wait_until(is_expired)
    lab.send(old, [Record(b"later", b"1")])
    lab.run(old, new)
    assert "has expired): 1\n  deleted" in lab.run(old, new, "--check")
    assert live_values(lab, new) == {b"later": b"1"}

    lab.configure(old, "min.compaction.lag.ms", 10**15)
    lab.send(new, [Record(b"newest", b"2")])
    lab.run(new, old, "-P", "java", "--allow", "placement")
    assert "has expired): 1\n  deleted" in lab.run(old, new, "--check")
    assert live_values(lab, old) == {b"deleted": b"stale", b"later": b"1", b"newest": b"2"}


def test_records_that_are_deleted_while_the_topic_is_read_stop_the_copy(lab, monkeypatch):
    old, new, read = lab.topic(2, numbered(0, 30)), lab.topic(1), reader.read

    def read_late(*arguments, **options):
        lab.delete_before(old, 0, 5)
        return read(*arguments, **options)

    monkeypatch.setattr(reader, "read", read_late)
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
    topic = cluster.fetch_topic(name)
    own_broker.stop(1)
    own_broker.start(1)
    wait_until(lambda: cluster_at(own_broker.port))
    Topic(lab.bootstrap, name, 1).wait_until_led()
    assert cluster.fetch_ends(topic) == [1]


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
    command += ["-P", "java"]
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
    # The old client may have seen the partitions without a leader, and librdkafka caches that.
    lab.admin = AdminClient(lab.config)
    assert "copied 0 records" in lab.run(old, new)

    copied = list(read_with_kafka_python(lab, new))
    found, expected = by_key(copied), by_key(records)
    assert len(copied) == RECORDS
    assert Counter(found.pop(None)) == Counter(expected.pop(None))
    assert [key for key in expected if found[key] != expected[key]] == []
    places = {(it.key, it.partition) for it in copied if it.key is not None}
    assert places == {(key, java(key, 6)) for key in expected}
    assert "PASS" in lab.run(old, new, "--check")
