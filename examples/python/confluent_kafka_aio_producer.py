"""Writes a few records with confluent-kafka's AIOProducer, placed as a Java producer places them.

`python confluent_kafka_aio_producer.py BOOTSTRAP TOPIC` prints the partition of each record.
"""

import asyncio
import sys

from confluent_kafka.aio import AIOProducer

import copartition

KEYS = [*(f"user-{number}" for number in range(1, 7)), None, ""]
NAMES = {None: "no key", "": "empty key"}


async def main(bootstrap: str, topic: str) -> None:
    producer = AIOProducer({"bootstrap.servers": bootstrap})
    metadata = await producer.list_topics(topic, timeout=30)
    java = copartition.Partitioner("java", len(metadata.topics[topic].partitions))

    deliveries = []
    for key in KEYS:
        partition = java.partition(key)
        # With -1 the client chooses. With None it sends some records twice and others never.
        if partition is None:
            partition = -1
        deliveries.append(await producer.produce(topic, "hello", key, partition=partition))
    await producer.flush()
    for key, delivery in zip(KEYS, deliveries, strict=True):
        print(f"{NAMES.get(key, key)} -> partition {(await delivery).partition()}")
    await producer.close()


asyncio.run(main(*sys.argv[1:3]))
