"""Tests `topics`, which gives single topics their own partitioner, against the plain clients."""

import copy
import ctypes
import pickle
import sys
import time
from collections import Counter
from functools import partial
from types import SimpleNamespace
from typing import Any

import confluent_kafka
import kafka.partitioner  # type: ignore[import-untyped]
import pytest

import copartition
from copartition import aiokafka, confluent, kafka_python
from copartition._confluent_conf import read_sticky_linger_ms

MOCK: dict[str, Any] = {"test.mock.num.brokers": 1, "log_level": 0}
# This is the partition count of each topic in librdkafka's mock cluster.
PARTITIONS = 4
KEYS = [b"user-%d" % number for number in range(40)]
CLUSTER = SimpleNamespace(
    topics=lambda: {"orders", "other"},
    partitions_for_topic=lambda _: set(range(PARTITIONS)),
    available_partitions_for_topic=lambda _: set(range(PARTITIONS)),
)
needs_version_3 = pytest.mark.skipif(
    not hasattr(kafka.partitioner, "Partitioner"), reason="needs kafka-python 3"
)
each_drop_in = pytest.mark.parametrize(
    "create",
    [
        partial(confluent.Producer, {"log_level": 0}),
        partial(confluent.SerializingProducer, {"log_level": 0}),
        pytest.param(kafka_python.partitioner, marks=needs_version_3),
    ],
)


def send(producer: Any, topic: str, keys: list[Any], pause: float = 0) -> list[int]:
    """Returns the partition of each key. It first waits until every partition has a leader."""
    for partition in range(PARTITIONS):
        producer.produce(topic, partition=partition)
    assert producer.flush(30) == 0
    placed = {}

    def record(error: Any, message: Any) -> None:
        assert error is None
        placed[int(message.value())] = message.partition()

    for number, key in enumerate(keys):
        producer.produce(topic, key=key, value=str(number), on_delivery=record)
        time.sleep(pause)
    assert producer.flush(30) == 0
    return [placed[number] for number in range(len(keys))]


@pytest.mark.parametrize("create", [confluent.Producer, confluent.SerializingProducer])
def test_only_the_exact_topic_changes(create: Any) -> None:
    # The second producer must not reuse the first one's native state.
    for setting in ("murmur2", "fnv1a"):
        topics = {"orders": f"librdkafka:{setting}"}
        producer = create(MOCK, partitioner="confluent-kafka", topics=topics)
        named = confluent_kafka.Producer(MOCK | {"partitioner": setting})
        keys = [*KEYS, *[b"", None] * 10]
        assert send(producer, "orders", keys) == send(named, "orders", keys)
        for topic in ("orders2", "Orders"):
            expected = [confluent_kafka.consistent(key, PARTITIONS) for key in KEYS]
            assert send(producer, topic, KEYS) == expected
        del producer


@pytest.mark.parametrize("listed", ["java", "librdkafka:murmur2"])
@pytest.mark.parametrize(
    ("settings", "is_sticky"),
    [
        ({"sticky.partitioning.linger.ms": 0}, False),
        ({"sticky.partitioning.linger.ms": 1}, False),
        ({"sticky.partitioning.linger.ms": "900000"}, True),
        ({"sticky.partitioning.linger.ms": 900_000.0}, True),
        ({"sticky.partitioning.linger.ms": 1, "linger.ms": 200_000}, False),
        ({"linger.ms": 200_000}, True),
        ({"linger.ms": 0, "queue.buffering.max.ms": 200_000}, True),
        ({"queue.buffering.max.ms": 200_000, "linger.ms": 0}, False),
    ],
)
def test_other_topics_stay_as_sticky_as_in_the_plain_client(
    listed: str, settings: dict[str, Any], is_sticky: bool
) -> None:
    conf = MOCK | settings
    ours = confluent.Producer(conf, topics={"orders": listed})
    for producer in (confluent_kafka.Producer(conf), ours):
        placed = send(producer, "other", [None, b""] * 25, pause=0.002)
        assert [len(set(placed[start::2])) == 1 for start in (0, 1)] == [is_sticky] * 2
        assert (len(set(placed)) == 1) == is_sticky


@pytest.mark.parametrize("listed", ["java", "librdkafka:murmur2"])
@pytest.mark.parametrize("setting", ["random", "consistent_random", "murmur2_random", "fnv1a"])
def test_topics_alone_keeps_the_configured_partitioner(listed: str, setting: str) -> None:
    conf = MOCK | {"partitioner": setting, "sticky.partitioning.linger.ms": 0}
    ours = confluent.Producer(conf, topics={"orders": listed}, unassigned="error")
    plain = confluent_kafka.Producer(conf)
    for key in (None, b"", *KEYS[:5]):
        assert set(send(ours, "other", [key] * 200)) == set(send(plain, "other", [key] * 200))
    assert send(ours, "orders", KEYS) == [confluent_kafka.murmur2(key, PARTITIONS) for key in KEYS]


@pytest.mark.skipif(sys.platform == "win32", reason="finds librdkafka through the client's module")
@pytest.mark.parametrize("name", ["sticky.partitioning.linger.ms", "linger.ms", "client.id"])
@pytest.mark.parametrize(
    "value", [0, 0.4, 0.5, 20.0, 20.9, " +20 ms", "020", "08", "0X1f", "1E3", 449_999, 450_001]
)
def test_the_sticky_time_is_the_one_that_librdkafka_computes(name: str, value: Any) -> None:
    settings = {name: value, "log_level": 0, "message.timeout.ms": 0}
    library = ctypes.CDLL(confluent_kafka.cimpl.__file__)

    def call(function: str, *arguments: Any) -> ctypes.c_void_p:
        pointer = library[f"rd_kafka_{function}"]
        pointer.restype = ctypes.c_void_p
        return ctypes.c_void_p(pointer(*arguments))

    text, size = ctypes.create_string_buffer(512), ctypes.c_size_t(512)
    conf = call("conf_new")
    for setting, given in settings.items():
        assert not library.rd_kafka_conf_set(
            conf, setting.encode(), f"{given}".encode(), text, size
        )
    producer = call("new", 0, conf, text, size)
    setting_name = b"sticky.partitioning.linger.ms"
    call("conf_get", call("conf", producer), setting_name, text, ctypes.byref(size))
    call("destroy", producer)
    assert read_sticky_linger_ms(settings) == int(text.value)


def test_a_batch_for_an_unlisted_topic_is_placed_as_in_the_plain_client() -> None:
    def place(producer: Any) -> dict[bytes, int]:
        reports: list[Any] = []
        messages = [{"key": key, "value": b"", "partition": 1} for key in KEYS]
        producer.produce_batch("other", messages, on_delivery=lambda _, sent: reports.append(sent))
        assert producer.flush(30) == 0 and len(reports) == len(KEYS)
        return {report.key(): report.partition() for report in reports}

    ours = confluent.Producer(MOCK, topics={"orders": "java"})
    assert place(ours) == place(confluent_kafka.Producer(MOCK))


def test_the_partitioner_of_the_other_topics_must_be_known() -> None:
    with pytest.raises(TypeError, match="pass partitioner='kafka-python'"):
        kafka_python.partitioner(topics={"orders": "java"})
    with pytest.raises(copartition.Error, match="in conf must be one of librdkafka's"):
        confluent.Producer({"partitioner": "java"}, topics={"orders": "java"})
    with pytest.raises(TypeError, match="or topics="):
        confluent.Producer({}, partitioner=None)


def test_a_burst_before_the_first_metadata_is_spread_as_in_the_plain_client() -> None:
    # The round-trip time makes the whole burst wait for the metadata. The sticky time is short,
    # because librdkafka stays on partition 0 until the machine has been up for that long.
    conf = MOCK | {"sticky.partitioning.linger.ms": 1000, "test.mock.broker.rtt": 50}

    def spreads(producer: Any) -> bool:
        used = set()
        for _ in range(200):
            producer.produce("other", key=b"", on_delivery=lambda _, m: used.add(m.partition()))
        assert producer.flush(30) == 0
        return len(used) == PARTITIONS

    ours = partial(confluent.Producer, partitioner="confluent-kafka", topics={"orders": "java"})
    for create in (confluent_kafka.Producer, ours):
        # A partition can become available before the first record is placed, so try repeatedly.
        assert any(spreads(create(conf)) for _ in range(30))


def test_the_advice_for_topic_partitioner_keeps_the_other_topics() -> None:
    conf, topics = MOCK | {"topic.partitioner": "fnv1a"}, {"orders": "java"}
    with pytest.raises(ValueError, match="partitioner='librdkafka:fnv1a'"):
        confluent.Producer(conf, partitioner="confluent-kafka", topics=topics)
    advised = confluent.Producer(MOCK, partitioner="librdkafka:fnv1a", topics=topics)
    assert send(advised, "other", KEYS) == send(confluent_kafka.Producer(conf), "other", KEYS)


def test_a_listed_round_robin_takes_turns() -> None:
    producer = confluent.Producer(MOCK, partitioner="java", topics={"orders": "java:round_robin"})
    assert Counter(send(producer, "orders", [b"same"] * 40)) == dict.fromkeys(range(PARTITIONS), 10)


def test_each_topic_refuses_its_own_keys() -> None:
    producer = confluent.Producer(
        MOCK, partitioner="librdkafka:murmur2", unassigned="error", topics={"orders": "java"}
    )
    assert len(send(producer, "other", [None])) == 1
    with pytest.raises(copartition.Error, match="without a key"):
        producer.produce("orders", b"value")
    with pytest.raises(copartition.Error, match="without a key"):
        producer.produce_batch("orders", [{"value": b"value"}])


@each_drop_in
def test_topics_is_validated_at_construction(create: Any) -> None:
    with pytest.raises(copartition.Error, match=r"topics\['orders'\]: .*jaba") as caught:
        create(partitioner="java", topics={"orders": "jaba"})
    assert caught.value.code == "unknown_partitioner"

    create(partitioner="java", topics=dict.fromkeys(["a", "a" * 249, "...", "A.b_c-1"], "java"))
    for topic in ("", "a" * 250, ".", "..", "orders*", "orders\n", "bücher"):
        with pytest.raises(copartition.Error, match="exact name") as caught:
            create(partitioner="java", topics={topic: "java"})
        assert caught.value.code == "input"
    for topics in ("orders", ["orders"], {b"orders": "java"}, {"orders": None}):
        with pytest.raises(TypeError, match="topics"):
            create(partitioner="java", topics=topics)


@needs_version_3
def test_kafka_python_and_its_copies_choose_by_topic() -> None:
    ours = kafka_python.partitioner("kafka-python", topics={"orders": "librdkafka"})
    plain = kafka.partitioner.DefaultPartitioner()
    for drop_in in (ours, copy.deepcopy(ours), pickle.loads(pickle.dumps(ours))):
        assert (drop_in, hash(drop_in)) == (ours, hash(ours))
        for key in KEYS:
            record = (key, key, None, None, CLUSTER)
            listed = confluent_kafka.consistent(key, PARTITIONS)
            assert drop_in.partition("orders", *record) == listed
            assert drop_in.partition("other", *record) == plain.partition("other", *record)
    assert ours != kafka_python.partitioner("kafka-python", topics={"orders": "sarama"})
    assert kafka_python.partitioner("kafka-python") != ours
    assert "topics={'orders': 'librdkafka:consistent_random'}" in repr(ours)
    with pytest.raises(TypeError, match="second producer"):
        ours(b"key", [0, 1], [0, 1])


@needs_version_3
def test_a_new_batch_reaches_the_topics_partitioner() -> None:
    ours = kafka_python.partitioner("java", topics={"orders": "java:uniform_sticky"})
    sticky = ours.partition("orders", cluster=CLUSTER)
    ours.on_new_batch("orders", CLUSTER, sticky)
    assert ours.partition("orders", cluster=CLUSTER) != sticky


@pytest.mark.parametrize("module", [aiokafka, kafka_python])
def test_a_client_that_hides_the_topic_needs_a_second_producer(
    module: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    # kafka-python 2 lacks this class.
    monkeypatch.delattr(kafka.partitioner, "Partitioner", raising=False)
    with pytest.raises(TypeError, match="create a second producer"):
        module.partitioner("java", topics={"orders": "sarama"})
