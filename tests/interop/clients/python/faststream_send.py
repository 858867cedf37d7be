"""Sends six keys with FastStream: `faststream_send.py BOOTSTRAP TOPIC [--batch]`."""

import asyncio
import sys

from faststream.kafka import KafkaBroker, KafkaResponse

import copartition


async def main(bootstrap, topic, *options):
    keys = [b"user-%d" % number for number in range(1, 7)]
    async with KafkaBroker(
        bootstrap,
        partitioner=copartition.aiokafka.partitioner("librdkafka"),
    ) as broker:
        if "--batch" in options:
            await broker.publish_batch(
                *(KafkaResponse("paid", key=key) for key in keys), topic=topic
            )
            return
        for key in keys:
            await broker.publish("paid", topic, key=key)


asyncio.run(main(*sys.argv[1:]))
