"""Follows docs/recipes.md on topics that the unmodified kafka-python has written.

This file also runs on the oldest supported Python clients, so it includes their example producers.
"""

import re
import runpy
import subprocess
import sys
import uuid
from collections import Counter
from contextlib import ExitStack, closing
from itertools import count

import pytest
from confluent_kafka import Consumer, ConsumerGroupState, Producer
from confluent_kafka.admin import AdminClient
from kafka_broker import TARGET
from waiting import wait_until

import copartition

EXAMPLES = TARGET.parent / "examples/python"
RECIPES = runpy.run_path(str(EXAMPLES / "recipes.py"))
KEYS = [b"user-%d" % number for number in range(30)]


def test_the_owner_is_the_consumer_that_receives_the_key(new_topic):
    topic = new_topic(6)
    conf = {"bootstrap.servers": topic.bootstrap_servers}
    group = conf | {"group.id": topic.name, "auto.offset.reset": "earliest"}
    admin = AdminClient(conf)
    received = {}

    def poll():
        for name, consumer in consumers.items():
            received.update((message.key(), name) for message in consumer.consume(100, 0.1))
        return [len(consumer.assignment()) for consumer in consumers.values()] == [3, 3]

    def find_owner(key, group=topic.name, name=topic.name):
        return RECIPES["find_owner"](admin, group, name, key)

    def state():
        return admin.describe_consumer_groups([topic.name])[topic.name].result().state

    with ExitStack() as stack:
        names = ("a:8080", "b:8080")
        consumers = {name: Consumer(group | {"client.id": name}) for name in names}
        for consumer in consumers.values():
            stack.enter_context(closing(consumer))
            consumer.subscribe([topic.name])
        wait_until(poll)
        topic.send(KEYS)
        wait_until(lambda: poll() and len(received) == len(KEYS))
        assert {key: find_owner(key) for key in KEYS} == received
        assert set(received.values()) == set(names)

        # On a new broker, only the coordinator of the running group is certain to be ready.
        ready = copartition.group_partition(topic.name)
        unknown = (f"{topic.name}-{number}" for number in count())
        misspelled = next(it for it in unknown if copartition.group_partition(it) == ready)
        with pytest.raises(ValueError, match="does not exist"):
            find_owner(KEYS[0], group=misspelled)
        with pytest.raises(LookupError, match="no member"):
            find_owner(KEYS[0], name=new_topic(1).name)
        # The rebalance cannot finish, because the first two consumers are not polled.
        stack.enter_context(closing(Consumer(group))).subscribe([topic.name])
        wait_until(lambda: state() != ConsumerGroupState.STABLE)
        with pytest.raises(LookupError, match="rebalancing"):
            find_owner(KEYS[0])
        for consumer in consumers.values():
            consumer.close()
    wait_until(lambda: state() == ConsumerGroupState.EMPTY)
    assert find_owner(KEYS[0]) is None


def test_one_partition_has_all_records_of_the_key(new_topic):
    topic = new_topic(6)
    topic.send(KEYS * 3)
    for key, values in (("user-3", [b"3", b"33", b"63"]), (b"absent", [])):
        records = RECIPES["read_key"](topic.bootstrap_servers, topic.name, key)
        assert [record.value() for record in records] == values


def test_generated_keys_reach_their_partition(new_topic):
    topic = new_topic(6)
    made = copartition.keys_for(6, "java", partition=5, each=2, prefix="user-")
    topic.send([entry.key.encode() for entry in made.keys])
    assert [record.partition for record in topic.read()] == [5, 5]


def test_a_salted_key_is_spread_and_finds_its_copies_in_the_joined_topic(new_topic):
    orders, customers = new_topic(12), new_topic(12)
    made = copartition.keys_for(12, "java", partition=range(6), prefix="cust-big#")
    salted = [entry.key.encode() for entry in made.keys]
    orders.send([b"cust-big", *salted * 5])
    records = orders.read()
    assert Counter(record.partition for record in records[1:]) == dict.fromkeys(range(6), 5)

    def count_joined():
        partners = {(record.partition, record.key) for record in customers.read()}
        return sum((record.partition, record.key) in partners for record in records)

    customers.send([b"cust-big"])
    assert count_joined() == 1
    customers.send(salted)
    assert count_joined() == len(records)


def test_only_hot_keys_reach_the_reserved_partitions(new_topic):
    topic, shared = new_topic(6), new_topic(4)
    topic.send([*RECIPES["RESERVED"], *KEYS], lambda key: RECIPES["choose_partition"](key, 6))
    assert RECIPES["choose_partition"]("tenant-huge", 6) == 1
    shared.send(KEYS)
    expected = [0, 1, *(record.partition + 2 for record in shared.read())]
    assert [record.partition for record in topic.read()] == expected


def test_a_misspelled_topic_is_named_in_the_error(broker):
    servers, topic = broker.bootstrap_servers, f"missing-{uuid.uuid4().hex}"
    admin = AdminClient({"bootstrap.servers": servers, "allow.auto.create.topics": False})
    with pytest.raises(ValueError, match=f"'{topic}'.*Unknown topic"):
        RECIPES["find_owner"](admin, "group", topic, "user-3")
    with pytest.raises(ValueError, match=f"'{topic}'.*Unknown topic"):
        list(RECIPES["read_key"](servers, topic, "user-3"))


def placements(topic):
    return {record.key: record.partition for record in topic.read()}


def run_example(client, topic):
    """Runs a client's example producer, and returns the partition that it prints for each key."""
    command = [sys.executable, EXAMPLES / f"{client}_producer.py", topic.bootstrap_servers]
    printed = subprocess.check_output([*command, topic.name])
    reports = re.findall(rb"(user-\d) -> partition (\d)", printed)
    return {key: int(partition) for key, partition in reports}


@pytest.mark.parametrize("client", ["aiokafka", "confluent_kafka"])
def test_an_example_producer_writes_like_kafka_python(new_topic, client):
    plain = new_topic(6)
    plain.send(KEYS[1:7])
    assert run_example(client, new_topic(6)) == placements(plain)


def test_the_example_for_kafka_python_writes_like_librdkafka(new_topic):
    plain = new_topic(6)
    producer = Producer({"bootstrap.servers": plain.bootstrap_servers})
    for number, key in enumerate(KEYS[1:7]):
        producer.produce(plain.name, str(number), key)
    assert producer.flush(60) == 0
    assert run_example("kafka_python", new_topic(6)) == placements(plain)


def test_a_listed_topic_is_written_like_kafka_python(new_topic):
    ours, plain = new_topic(6), new_topic(6)
    conf = {"bootstrap.servers": ours.bootstrap_servers}
    producer = copartition.confluent.Producer(conf, topics={ours.name: "java"})
    for number, key in enumerate(KEYS):
        producer.produce(ours.name, str(number), key)
    assert producer.flush(60) == 0
    plain.send(KEYS)
    assert placements(ours) == placements(plain)
