"""The program in examples/ that copies a topic: what two partitioners wrote is on Java's partitions."""

import subprocess
import sys
from pathlib import Path

from kafka import KafkaConsumer, KafkaProducer, TopicPartition
from test_examples import LIES

PROGRAM = Path(__file__).parents[4] / "examples/python/copy_topic.py"
START = 1_700_000_000_000


def test_a_copy_has_each_key_where_java_puts_it_and_its_newest_value_last(new_topic):
    old, new = new_topic(5), new_topic(6)
    # The newest value is on the first partition, which is read first.
    for number, partition in enumerate((4, 0)):
        send(old, {key: b"%d" % number for key in LIES}, partition, START + number)
    send(old, {"user-1": None}, 3, START + 2)
    copy(old, new)
    found = values(new)
    assert {key: {partition for partition, _ in on} for key, on in found.items()} == {
        key: {partition} for key, partition in LIES.items()
    }
    assert [value for _, value in found.pop("user-1")] == [b"0", b"1", None]
    assert all([value for _, value in on] == [b"0", b"1"] for on in found.values())

    # The second time there is only what came since.
    send(old, {"user-2": b"2"}, 1, START + 3)
    copy(old, new)
    assert [value for _, value in values(new)["user-2"]] == [b"0", b"1", b"2"]
    assert len(values(new)["user-3"]) == 2


def copy(old, new):
    command = [sys.executable, PROGRAM, old.bootstrap_servers, old.name, new.name]
    subprocess.run(command, check=True, timeout=120)


def send(topic, records, partition, time):
    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    for key, value in records.items():
        producer.send(
            topic.name,
            value,
            key.encode(),
            [("service", b"test")],
            partition=partition,
            timestamp_ms=time,
        )
    producer.close()


def values(topic):
    """The partition and the value of each record of a key, in the order of its partition."""
    consumer = KafkaConsumer(bootstrap_servers=topic.bootstrap_servers)
    partitions = [TopicPartition(topic.name, number) for number in range(topic.partitions)]
    consumer.assign(partitions)
    consumer.seek_to_beginning(*partitions)
    ends, found = consumer.end_offsets(partitions), {}
    while any(consumer.position(partition) < ends[partition] for partition in partitions):
        for batch in consumer.poll(timeout_ms=500).values():
            for record in batch:
                assert record.headers == [("service", b"test")]
                on = found.setdefault(record.key.decode(), [])
                on.append((record.partition, record.value))
    consumer.close()
    return found
