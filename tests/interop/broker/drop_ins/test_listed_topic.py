"""One producer in Node.js, C or Go writes two topics, and only the listed one changes partitioner.

The listed topic is compared with the real librdkafka, and the other one with the plain client.
"""

import itertools
import time
import uuid
from collections import Counter

import pytest
from confluent_kafka import Producer
from drop_in_programs import DROP_INS, SECONDS, Action, Program, Record
from installed import parts
from kafka.admin import NewPartitions
from topic import Topic

# For each client, a partitioner of librdkafka that differs from the client's default.
SETTINGS = {
    "kafkajs": "fnv1a_random",
    "platformatic": "fnv1a_random",
    "confluent-kafka-javascript": "fnv1a_random",
    "node-rdkafka": "fnv1a_random",
    "librdkafka": "fnv1a_random",
    "sarama": "murmur2_random",
    "franz-go": "fnv1a_random",
    "kafka-go": "fnv1a_random",
}
HASHING_EMPTY_KEYS = {"kafkajs", "platformatic", "sarama", "franz-go"}
KEYS = [*(b"user-%d" % number for number in range(40)), b"", None]
BEFORE, AFTER = 6, 11
NUMBERS = itertools.count()

CASES = [
    pytest.param(program, mode, id=f"{program['name']}-{mode}")
    for program in DROP_INS
    for mode in ("no_transaction", "transaction")
    if parts(program["name"])[0] in SETTINGS
    # The Writer of kafka-go has no transactions.
    and (parts(program["name"])[0], mode) != ("kafka-go", "transaction")
]


def send(running, topics, in_transaction=False):
    """Sends each key to each topic in turn. Returns each topic's partitions by key."""
    records = [Record(key, str(next(NUMBERS)), topic=t.name) for key in KEYS for t in topics]
    lines = records
    if in_transaction:
        begin, commit = (Action(action, str(next(NUMBERS))) for action in ("begin", "commit"))
        lines = [begin, *records, commit]
    running.send(lines)
    running.wait_for(lambda fates: all(line.value in fates for line in lines), "no results")

    fates = running.fates
    assert [fates[line.value] for line in lines if "error" in fates[line.value]] == []
    return [
        {r.key: fates[r.value]["partition"] for r in records if r.topic == topic.name}
        for topic in topics
    ]


def wait_for_new_partitions(running, topics, in_transaction=False):
    """Waits until a key reaches a new partition of each topic.

    The null key does not count: librdkafka places it, and can see the growth before the drop-in.
    """
    deadline = time.monotonic() + SECONDS
    while any(
        max(without(sent, None).values()) < BEFORE for sent in send(running, topics, in_transaction)
    ):
        assert time.monotonic() < deadline, f"{running.name} uses no new partition"
        time.sleep(0.2)


def send_with_librdkafka(topic, setting):
    producer = Producer({"bootstrap.servers": topic.bootstrap_servers, "partitioner": setting})
    reports = []
    for key in KEYS:
        producer.produce(topic.name, b"", key, on_delivery=lambda _, report: reports.append(report))
    assert producer.flush(SECONDS) == 0
    assert not any(report.error() for report in reports)
    return {report.key(): report.partition() for report in reports}


def without(partitions, *keys):
    return {key: partition for key, partition in partitions.items() if key not in keys}


@pytest.mark.parametrize(("program", "mode"), CASES)
def test_only_the_listed_topic_changes(program, mode, new_topic, admin):
    client, in_transaction = parts(program["name"])[0], mode == "transaction"
    listed, other = topics = [new_topic(BEFORE), new_topic(BEFORE)]
    environment = program["environment"] | {"LISTED_TOPIC": listed.name}
    if in_transaction:
        environment["TRANSACTIONAL_ID"] = uuid.uuid4().hex
    name = f"librdkafka:{SETTINGS[client]}"

    def compare(count):
        in_listed, in_other = send(ours, topics, in_transaction)
        [in_plain] = send(plain, [other])
        expected = send_with_librdkafka(listed, SETTINGS[client])
        assert without(in_listed, None) == without(expected, None)
        assert without(in_listed, None, b"") != without(in_plain, None, b"")

        if client == "kafka-go":
            # Its default is a round robin, so only the numbers of records can be compared.
            loads = [sorted(Counter(sent.values()).values()) for sent in (in_other, in_plain)]
            assert loads[0] == loads[1] and len(loads[0]) == count
        else:
            unassigned = [None] if client in HASHING_EMPTY_KEYS else [None, b""]
            assert without(in_other, *unassigned) == without(in_plain, *unassigned)

    with (
        Program(program | {"environment": environment}, other, name) as ours,
        Program(program, other) as plain,
    ):
        compare(BEFORE)

        admin.create_partitions({topic.name: NewPartitions(AFTER) for topic in topics})
        for topic in topics:
            Topic(topic.bootstrap_servers, topic.name, AFTER).wait_until_led()
        wait_for_new_partitions(ours, topics, in_transaction)
        wait_for_new_partitions(plain, [other])
        compare(AFTER)
        ours.end()
