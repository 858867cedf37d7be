"""Sends with faust as it reads: see as_read.py."""

import asyncio
import sys

import faust
from aiokafka.errors import KafkaConnectionError
from as_read import GIVE_UP_MS, OWN, arguments, follow_in_loop, serialize

import copartition.aiokafka


class Hexadecimal(faust.Codec):
    def _dumps(self, key):
        return serialize(key)


async def produce(given):
    settings = {}
    if given.partitioner != OWN:
        settings["producer_partitioner"] = copartition.aiokafka.partitioner(
            given.partitioner, unassigned=given.unassigned
        )
    while True:
        app = faust.App(
            "interop",
            broker=f"kafka://{given.bootstrap}",
            producer_metadata_max_age_ms=1000,
            producer_request_timeout=GIVE_UP_MS / 1000,
            **settings,
        )
        try:
            producer = await app.maybe_start_producer()
            break
        except KafkaConnectionError:
            await asyncio.sleep(1)

    def send(record):
        topic = app.topic(record.topic, value_serializer="raw")
        return topic.send(
            key=record.key,
            key_serializer=Hexadecimal(),
            value=record.value,
            partition=record.partition,
        )

    await follow_in_loop(given, send, producer)


asyncio.run(produce(arguments(sys.argv[1:])))
