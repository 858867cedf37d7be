"""The CLI and the copier with their default timeouts, while one of two brokers fails."""

import gc
import json
import re
import signal
import subprocess
import sys
import uuid

import pytest
from confluent_kafka import Producer
from confluent_kafka.admin import NewTopic
from copy_lab import Lab, Record, after_first_transaction, java
from kafka_broker import Broker, cluster_at
from staged import CLI
from waiting import wait_until

# Kafka notices a crash later than the CLI's timeout for connecting, and than any note is due.
PROPERTIES = """\
broker.session.timeout.ms=25000
offsets.topic.num.partitions=2
offsets.topic.replication.factor=2
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=2
"""
RECORDS = 2000


@pytest.fixture(scope="module")
def cluster():
    with Broker(racks=("a", "b"), properties=PROPERTIES, start_within=180) as cluster:
        yield cluster


def create_topic(lab, replicas, config=None):
    """Creates a topic whose partitions have these replicas. The first of each is its leader."""
    name = uuid.uuid4().hex
    topic = NewTopic(name, len(replicas), replica_assignment=replicas, config=config or {})
    lab.admin.create_topics([topic])[name].result()
    lab._wait_for(name, len(replicas))
    return name


def are_all_in_sync(cluster):
    topics = Lab(cluster.bootstrap_servers).admin.list_topics(timeout=60).topics.values()
    partitions = [partition for topic in topics for partition in topic.partitions.values()]
    return all(len(partition.isrs) == len(partition.replicas) for partition in partitions)


def restart_second_broker(cluster):
    cluster.start(2)
    wait_until(lambda: cluster_at(cluster.port, 2) and are_all_in_sync(cluster))


# This test is first, because a restarted broker coordinates no group for five minutes.
def test_a_copy_finds_the_new_coordinator_of_its_group(cluster, capfd):
    lab = Lab(cluster.bootstrap_servers)
    old = create_topic(lab, [[1]])
    lab.send(old, [Record(b"a", b"1"), Record(b"b", b"1")])
    # The first copy makes Kafka create the topic that stores the groups.
    lab.run(old, create_topic(lab, [[1]]), "-P", "java")
    partitions = lab.admin.list_topics(timeout=60).topics["__consumer_offsets"].partitions

    def coordinator(group):
        # Kafka uses Java's String.hashCode, which has the parity of the sum of the characters.
        return partitions[sum(group.encode()) % 2].leader

    topics = (create_topic(lab, [[1]]) for _ in range(40))
    new = next(name for name in topics if coordinator(f"copy-{old}-to-{name}") == 2)

    def stop_coordinator():
        cluster.stop(2)
        capfd.readouterr()

    flags = ["-P", "java", "--transaction-records=1", "-Xdebug=broker,protocol"]
    with after_first_transaction(stop_coordinator):
        assert "copied 2 records" in lab.run(old, new, *flags)
    log = capfd.readouterr().err
    restart_second_broker(cluster)
    lab.run(old, new, "--check")
    # The copy's clients keep logging until they are collected.
    gc.collect()

    # librdkafka asks for the coordinator on the ordinary connection to broker 1. If that closes
    # during the wait, random jitter decides whether the copy succeeds.
    wait_log = re.search("Sent AddOffsetsToTxn.*?Sent TxnOffsetCommit", log, re.DOTALL)[0]
    closed = [line for line in wait_log.splitlines() if "max idle time exceeded" in line]
    assert [line for line in closed if "TxnCoordinator" not in line] == []


def test_the_check_cannot_tell_below_min_isr(cluster):
    lab, config = Lab(cluster.bootstrap_servers), {"min.insync.replicas": "2"}
    # The new topic is healthy with one replica, although that is fewer than the setting.
    old, new = create_topic(lab, [[1, 2]] * 2, config), create_topic(lab, [[1]], config)
    unwritten, empty = create_topic(lab, [[1]]), create_topic(lab, [[1, 2]] * 2, config)
    lab.send(old, [Record(b"a", b"1", 0), Record(b"b", b"1", 1)])
    assert "in-sync" not in lab.run(old, new, "-P", "java")
    lab.run(old, new, "--check")

    cluster.stop(2)
    wait_until(lambda: not are_all_in_sync(cluster))
    producer = Producer(lab.config | {"acks": 1})
    producer.produce(old, b"hidden", b"b", 1)
    assert producer.flush(60) == 0
    problem = "fewer in-sync replicas than min.insync.replicas on partitions 0, 1."
    printed = lab.run(old, new)
    assert "copied 0 records" in printed and problem in printed
    for flags in (["--check"], ["--check", "--dry-run"]):
        assert f"cannot tell: {old} has {problem}" in lab.run(old, new, *flags, status=3)
    assert f"{problem} A copy has to wait" in lab.run(unwritten, empty, "--dry-run")

    restart_second_broker(cluster)
    assert "copied 1 record" in lab.run(old, new)
    lab.run(old, new, "--check")


# This test is last, because it leaves only one broker.
def test_reads_wait_for_the_new_leader_and_name_the_old_one(cluster):
    lab = Lab(cluster.bootstrap_servers)
    old = create_topic(lab, [[1, 2], [2, 1]])
    new_topics = [create_topic(lab, [[1]]) for _ in range(6)]
    producer = Producer(lab.config | {"batch.num.messages": 1, "enable.idempotence": True})
    for key in (b"user-%d" % number for number in range(RECORDS)):
        producer.produce(old, b"v", key, java(key, 2))
    assert producer.flush(120) == 0

    def start(*command):
        return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)

    # The pause between these small fetches stands in for a large topic.
    slowly = ["fetch.min.bytes=1000000", "fetch.wait.max.ms=200", "max.partition.fetch.bytes=2000"]
    verify = [CLI, "verify", "-b", lab.bootstrap, "-t", old, "--format=json"]
    reading = start(*verify, *(f"-X{setting}" for setting in slowly))
    assert "2 partitions now" in reading.stderr.readline()
    reading.send_signal(signal.SIGSTOP)
    cluster._nodes[1].kill()
    reading.send_signal(signal.SIGCONT)
    opening, impatient = start(*verify), start(*verify, "--timeout=4")
    # librdkafka sends admin requests to a random broker, so some copiers ask the failed one.
    copy = [sys.executable, "-m", "copartition.copy", lab.bootstrap, old]
    copiers = [start(*copy, new, "-P", "java") for new in new_topics]

    for process in (reading, opening):
        stdout, stderr = process.communicate(timeout=200)
        assert process.returncode == 0, stderr
        assert json.loads(stdout)["records"] == RECORDS
        assert "waiting for partition 1 (last leader: broker 2)" in stderr
    _, stderr = impatient.communicate(timeout=200)
    assert impatient.returncode == 2
    assert "partition 1: " in stderr and "broker 2). To wait longer, raise --timeout" in stderr
    for copier in copiers:
        stdout, stderr = copier.communicate(timeout=200)
        assert f"copied {RECORDS:,} records" in stdout, stderr
        assert f"waiting for partition 1 of {old} (last leader: broker 2)" in stderr
        assert "Check the address" not in stderr
