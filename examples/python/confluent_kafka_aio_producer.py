"""Writes a few records with confluent-kafka's AIOProducer, placed as a Java producer places them.

`python confluent_kafka_aio_producer.py BOOTSTRAP TOPIC` prints the partition of each record.
"""

import asyncio
import sys

import copartition

KEYS = [*(f"user-{number}" for number in range(1, 7)), None, ""]
NAMES = {None: "no key", "": "empty key"}


async def main(bootstrap: str, topic: str) -> None:
    conf = {"bootstrap.servers": bootstrap}
    producer = copartition.confluent.AIOProducer(conf, partitioner="java")
    deliveries = [await producer.produce(topic, key=key, value="hello") for key in KEYS]
    await producer.flush()
    for key, delivery in zip(KEYS, deliveries, strict=True):
        print(f"{NAMES.get(key, key)} -> partition {(await delivery).partition()}")
    await producer.close()


asyncio.run(main(*sys.argv[1:3]))
