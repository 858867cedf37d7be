"""Sends with aiokafka as it reads: see as_read.py."""

import asyncio
import sys

from aiokafka import AIOKafkaProducer
from aiokafka.errors import KafkaConnectionError
from as_read import GIVE_UP_MS, OWN, TRANSACTIONAL_ID, arguments, follow_in_loop, serialize

import copartition.aiokafka


async def produce(given):
    settings = {}
    if given.partitioner != OWN:
        settings["partitioner"] = copartition.aiokafka.partitioner(
            given.partitioner, unassigned=given.unassigned
        )
    producer = AIOKafkaProducer(
        bootstrap_servers=given.bootstrap,
        acks="all",
        key_serializer=serialize,
        metadata_max_age_ms=1000,
        request_timeout_ms=GIVE_UP_MS,
        retry_backoff_ms=500,
        transactional_id=TRANSACTIONAL_ID,
        **settings,
    )
    while True:
        try:
            await producer.start()
            break
        except KafkaConnectionError:
            await asyncio.sleep(1)

    def send(record):
        return producer.send(record.topic, record.value, record.key, record.partition)

    await follow_in_loop(given, send, producer)


asyncio.run(produce(arguments(sys.argv[1:])))
