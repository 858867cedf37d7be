"""The option `unassigned` of each drop-in, which the plain clients do not have.

Where a key belongs is what the unmodified kafka-clients does with it.
"""

import re
from collections import Counter

import pytest
from drop_in_programs import JAVA, Program, Record, each_drop_in, lies_of, run, went_through
from mock_cluster import mock_cluster

import copartition.confluent

N = 6
KEYS = [b"user-%d" % n for n in range(50)]
UNASSIGNED = "java assigns no partition to a record without a key"
# Their callback cannot return a text.
NO_TEXT = {
    "librdkafka": "^_UNKNOWN_PARTITION$",
    "rdkafka": ": UnknownPartition ",
    "franz-go": "^invalid record partitioning choice of -1 ",
    "kafka-go": "topic partition not found",
}


@pytest.fixture(scope="module")
def belongs(new_topic):
    """Where kafka-clients puts each key."""
    records = [Record(key, f"{n}") for n, key in enumerate(KEYS)]
    fates = run(JAVA, new_topic(N), records)
    return {key: fates[f"{n}"]["partition"] for n, key in enumerate(KEYS)}


@each_drop_in
def test_round_robin_from_many_threads_gives_each_partition_the_same(new_topic, program, belongs):
    topic = new_topic(N)
    sent = [Record(None, f"missing-{n}") for n in range(600)]
    sent += [Record(key, f"{n}-{m}") for n in range(10) for m, key in enumerate(KEYS)]
    threads = 8 if program["threads"] else None
    with Program(program, topic, "java", "round_robin", threads=threads) as running:
        # librdkafka discovers one partition after the other, and the round robin uses those that it
        # has.
        running.send([Record(None, f"named-{n}", n) for n in range(N)])
        running.wait_for(lambda fates: len(fates) == N, f"{N} answers")
        running.send(sent)
        fates = running.end()
    assert len(lies_of(fates)) == N + len(sent) == 1106
    missing = Counter(
        fate["partition"] for value, fate in fates.items() if value.startswith("missing")
    )
    assert missing == dict.fromkeys(range(N), 100)
    for record in sent[600:]:
        assert fates[record.value]["partition"] == belongs[record.key]
    went_through("round robin", program)


@each_drop_in
def test_a_partitioner_that_is_a_round_robin_needs_no_option(new_topic, program):
    sent = [Record(b"key" if n % 3 else None, f"{n}") for n in range(10 * N)]
    with Program(program, new_topic(N), "java:round_robin") as running:
        running.send([Record(None, f"named-{n}", n) for n in range(N)])
        running.wait_for(lambda fates: len(fates) == N, f"{N} answers")
        running.send(sent)
        fates = running.end()
    assert Counter(fates[it.value]["partition"] for it in sent) == dict.fromkeys(range(N), 10)


@each_drop_in
def test_a_record_that_may_not_be_unassigned_is_an_error_and_holds_no_other_up(
    new_topic, program, belongs
):
    topic = new_topic(N)
    sent = [Record(key, f"{n}") for n, key in enumerate([*KEYS, *[None] * 10])]
    fates = run(program, topic, sent, "java", "error")
    for record in sent:
        fate = fates[record.value]
        if record.key is None:
            wanted = NO_TEXT.get(program["name"].partition("@")[0], UNASSIGNED)
            assert re.search(wanted, fate["error"]), fate
        else:
            assert fate["partition"] == belongs[record.key]
    went_through("error", program)


def test_confluent_kafka_skips_a_partition_without_a_leader():
    with mock_cluster({"orders": 0}, without_leader=[1]) as address:
        conf = {"bootstrap.servers": address}
        producer = copartition.confluent.Producer(
            conf, partitioner="java", unassigned="round_robin"
        )
        for partition in (0, 2):
            producer.produce("orders", partition=partition)
        assert producer.flush(30) == 0
        counts = Counter()
        for _ in range(60):
            producer.produce("orders", on_delivery=lambda _, it: counts.update([it.partition()]))
        producer.flush(30)
        assert counts == {0: 30, 2: 30}
