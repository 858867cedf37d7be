"""Writes a few records with confluent-kafka, placed as a Java producer places them.

`python confluent_kafka_producer.py BOOTSTRAP TOPIC` prints the partition that each record went to.
"""

import sys

from confluent_kafka import KafkaError, Message

import copartition

bootstrap, topic = sys.argv[1:3]
failed = []
delivered_keys: set[bytes | None] = set()


def delivered(error: KafkaError | None, message: Message) -> None:
    key = message.key()
    name = "no key" if key is None else key.decode() or "empty key"
    if error is None:
        print(f"{name} -> partition {message.partition()}")
        delivered_keys.add(message.key())
        expected = copartition.partition(message.key(), partitions, "java")
        if expected not in (None, message.partition()):
            failed.append(f"{message.key()!r} is on {message.partition()}, not on {expected}")
    else:
        failed.append(f"{name}: {error}")


conf = {"bootstrap.servers": bootstrap}
producer = copartition.confluent.Producer(conf, partitioner="java")
partitions = len(producer.list_topics(topic, timeout=30).topics[topic].partitions)
for number in range(1, 7):
    producer.produce(topic, value="hello", key=f"user-{number}", on_delivery=delivered)
producer.produce(topic, value="hello", on_delivery=delivered)
producer.produce(topic, value="hello", key="", on_delivery=delivered)
producer.flush(30)
if len(delivered_keys) != 8 or b"user-3" not in delivered_keys:
    failed.append(f"expected 8 different keys, including user-3, got {delivered_keys}")
sys.exit("\n".join(failed) or int(len(producer) > 0))
