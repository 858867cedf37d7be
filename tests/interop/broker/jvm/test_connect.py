"""The recipes of the docs for Kafka Connect, on a real worker. Only `--all` runs them.

MirrorMaker 2 copies a topic with copartition's transformation and the connector of `examples/`.
"""

import random

import pytest
import staged
from connect_worker import CONNECTOR, Worker, example_connector, source_connector
from copy_lab import START, Lab, Record, by_key, java
from frameworks import JAR, shown_settings, versions_of
from kafka_broker import Broker

OLD, NEW = 5, 12
KEYS = [b"key-%d" % number for number in range(1000)]
LARGE_RECORDS = {"max.message.bytes": "3000000"}

pytestmark = pytest.mark.timeout(900)


@pytest.fixture(params=versions_of("connect"))
def class_path(request):
    return request.param


@pytest.fixture
def broker():
    """Each test has its own broker, because the example has fixed names of topics."""
    with Broker(properties="transaction.state.log.num.partitions=1\n") as broker:
        yield broker


@pytest.fixture
def lab(broker):
    """The cluster has the topics of another MirrorMaker, which every MirrorMaker wants to copy."""
    lab = Lab(broker.bootstrap_servers)
    for topic in ("heartbeats", "east.heartbeats"):
        lab.topic(1, [Record(b"beat-%d" % number, b"") for number in range(20)], name=topic)
    return lab


@pytest.fixture
def worker(lab, tmp_path, class_path):
    return Worker(lab.bootstrap, tmp_path, class_path)


def example(lab, **of_transformation):
    settings = example_connector(lab.bootstrap)
    return settings | {f"transforms.place.{name}": it for name, it in of_transformation.items()}


def records(start, end):
    """Returns records where Java puts them, with headers, tombstones, and empty and null keys."""
    keys = [*KEYS, b"", None]
    made = []
    for number in range(start, end):
        key = keys[number % len(keys)]
        value = None if number % 97 == 0 else b"\xff%d" % number
        partition = number % OLD if key is None else java(key, OLD)
        headers = [("bytes", b"\x00\xfe%d" % number), ("none", None)] if number % 2 else None
        made.append(Record(key, value, partition, START + number, headers))
    return made


def like_librdkafka(lab):
    """Returns the partition of each key in a new topic. An empty key is where Java puts it."""
    unplaced = [Record(key, b"", partition=-1) for key in KEYS]
    right = {it.key: it.partition for it in lab.read(lab.topic(NEW, unplaced))}
    return right | {b"": java(b"", NEW)}


def misplaced(copied, right):
    return [it for it in copied if it.key is not None and it.partition != right[it.key]]


def test_the_copy_has_each_record_once_where_the_named_client_puts_it(lab, worker):
    lab.topic(OLD, records(0, 60_000), name="orders")
    lab.send("orders", [Record(b"aborted", b"")], transaction="aborts").abort_transaction(120)
    lab.topic(NEW, name="orders-2")
    with worker.running():
        worker.start_connector(example(lab, partitioner="librdkafka"))
        worker.wait_until(lambda: sum(lab.ends("orders-2")) > 1000)
    lab.send("orders", records(60_000, 70_000))
    with worker.running():
        worker.wait_until(lambda: len(lab.read("orders-2")) >= 70_000)
        assert "PASS" in lab.run("orders", "orders-2", "--check")
        worker.remove_connector()

    copied, wanted = lab.read("orders-2"), by_key(records(0, 70_000))
    got = by_key(copied)
    assert sorted(got.pop(None), key=str) == sorted(wanted.pop(None), key=str)
    assert got == wanted
    assert misplaced(copied, like_librdkafka(lab)) == []
    assert all(it.partition == (it.timestamp - START) % OLD for it in copied if it.key is None)
    # Kafka 3.9 creates a topic for each topic of heartbeats too.
    created = {name for name in lab.admin.list_topics(timeout=60).topics if name.startswith("old.")}
    assert created - {"old.heartbeats", "old.east.heartbeats"} == {"old.orders"}
    for topic in created:
        lab.partitions[topic] = OLD if topic == "old.orders" else 1
        assert lab.read(topic) == []


def test_a_compressed_topic_with_a_large_record_is_copied_also_a_second_time(broker, lab, worker):
    order = b'{"customer":"%s","number":%d,"text":"' + b"the usual words of an order, " * 10 + b'"}'
    written = [
        it._replace(value=order % (it.key or b"", n)) for n, it in enumerate(records(0, 30_000))
    ]
    lab.topic(OLD, config=LARGE_RECORDS, name="orders")
    lab.send("orders", written, codec="zstd")
    large = random.Random(1).randbytes(1_600_000)
    lab.send("orders", [Record(b"large", large, java(b"large", OLD))])
    lab.topic(NEW, config=LARGE_RECORDS, name="orders-2")

    def copy_and_check():
        worker.start_connector(example(lab))
        worker.wait_until(lambda: len(lab.read("orders-2")) > len(written))
        assert "PASS" in lab.run("orders", "orders-2", "--check")
        worker.remove_connector()
        assert "PASS" in staged.run("verify", "-b", lab.bootstrap, "-t", "orders-2").stdout

    def size_of_the_small_records(topic):
        files = broker.folder.glob(f"data-1/{topic}-*/*.log")
        logs = [file for file in files if file.parent.name.rpartition("-")[0] == topic]
        return sum(log.stat().st_size for log in logs) - len(large)

    with worker.running():
        copy_and_check()
        assert 0 < size_of_the_small_records("orders-2") < 2 * size_of_the_small_records("orders")
        lab.recreate("orders-2")
        lab.configure("orders-2", "max.message.bytes", LARGE_RECORDS["max.message.bytes"])
        copy_and_check()


def test_a_topic_with_the_name_of_heartbeats_is_copied(lab, worker):
    lab.topic(OLD, records(0, 100), name="device.heartbeats")
    lab.topic(NEW, name="orders-2")
    named = {"topics": "device.heartbeats", "transforms.rename.regex": "old[.]device[.]heartbeats"}
    with worker.running():
        worker.start_connector(example(lab) | named)
        worker.wait_until(lambda: len(lab.read("orders-2")) >= 100)
        assert "PASS" in lab.run("device.heartbeats", "orders-2", "--check")


def test_a_wrong_configuration_fails_before_anything_is_written(lab, worker):
    # With the same count in both topics, the producer itself would accept each record.
    lab.topic(NEW, records(0, 100), name="orders")
    lab.topic(NEW, name="orders-2")
    wrong = {
        "partitions is 13, but the topic orders-2 has 12": example(lab, partitions="13"),
        "partitions is 11, but the topic orders-2 has 12": example(lab, partitions="11"),
        "cannot count the partitions of the topic orders-3": example(lab, topic="orders-3"),
        "a record is for the topic old.orders, not for orders-2": example(lab)
        | {"transforms.rename.regex": "old[.]order"},
    }
    with worker.running():
        status, text = worker.ask("PUT", f"{CONNECTOR}/config", example(lab, partitioner="jaba"))
        assert status == 400 and "did you mean java?" in text, text
        for error, settings in wrong.items():
            worker.start_connector(settings)
            assert error in worker.failure()
            worker.remove_connector()
        assert sum(lab.ends("orders-2")) == 0

        # Without the admin client, only the producer's time limit shows a missing partition.
        unchecked = example(lab, partitions="100") | {"producer.override.max.block.ms": "10000"}
        del unchecked["transforms.place.admin.bootstrap.servers"]
        worker.start_connector(unchecked)
        assert "with partition count 12 is not present in metadata" in worker.failure()


def test_a_source_connector_takes_the_partitioner_of_the_producer(lab, worker):
    written = records(0, len(KEYS) + 2)
    lab.topic(OLD, written, name="input")
    lab.topic(NEW, name="orders")
    classes, settings = source_connector(worker, "input", "orders")
    with worker.running(JAR, classes):
        worker.start_connector(settings | shown_settings("producer.override."))
        worker.wait_until(lambda: len(lab.read("orders")) >= len(written))
    copied = lab.read("orders")
    assert by_key(copied) == by_key(written)
    # librdkafka assigns no partition to an empty key, so any is right.
    assert misplaced([it for it in copied if it.key], like_librdkafka(lab)) == []
