"""Follows docs/recipes.md on topics that the unmodified kafka-python has written."""

import runpy
from contextlib import ExitStack

from confluent_kafka import Consumer
from confluent_kafka.admin import AdminClient
from kafka_broker import TARGET
from waiting import wait_until

import copartition

RECIPES = runpy.run_path(str(TARGET.parent / "examples/python/recipes.py"))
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

    def find_owner(key):
        return RECIPES["find_owner"](admin, topic.name, topic.name, key)

    with ExitStack() as stack:
        names = ("a:8080", "b:8080")
        consumers = {n: stack.enter_context(Consumer(group | {"client.id": n})) for n in names}
        for consumer in consumers.values():
            consumer.subscribe([topic.name])
        wait_until(poll)
        topic.send(KEYS)
        wait_until(lambda: poll() and len(received) == len(KEYS))
        assert {key: find_owner(key) for key in KEYS} == received
        assert set(received.values()) == set(names)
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


def test_only_hot_keys_reach_the_reserved_partitions(new_topic):
    topic, shared = new_topic(6), new_topic(4)
    topic.send([*RECIPES["RESERVED"], *KEYS], lambda key: RECIPES["choose_partition"](key, 6))
    assert RECIPES["choose_partition"]("tenant-huge", 6) == 1
    shared.send(KEYS)
    expected = [0, 1, *(record.partition + 2 for record in shared.read())]
    assert [record.partition for record in topic.read()] == expected
