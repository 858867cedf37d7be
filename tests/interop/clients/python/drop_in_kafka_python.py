"""Sends with kafka-python, 2.x or 3.x, as it reads: see as_read.py."""

import sys
import time

from as_read import (
    CLOSES,
    GIVE_UP_MS,
    OWN,
    TRANSACTIONAL_ID,
    arguments,
    delivered,
    failed,
    follow,
    serialize,
)
from kafka import KafkaProducer, __version__
from kafka.errors import KafkaError

import copartition.kafka_python


class Producer(KafkaProducer):
    def abort_transaction(self):
        # With any partitioner, version 2 never returns from an abort while a batch is in flight.
        if __version__.startswith("2."):
            self.flush()
        super().abort_transaction()


given = arguments(sys.argv[1:])
settings = {}
if given.partitioner != OWN:
    settings["partitioner"] = copartition.kafka_python.partitioner(
        given.partitioner, unassigned=given.unassigned
    )
while True:
    try:
        producer = Producer(
            bootstrap_servers=given.bootstrap,
            acks="all",
            key_serializer=serialize,
            metadata_max_age_ms=1000,
            delivery_timeout_ms=300_000,
            max_block_ms=GIVE_UP_MS,
            max_in_flight_requests_per_connection=1,
            reconnect_backoff_max_ms=1000,
            retry_backoff_ms=500,
            enable_idempotence=bool(TRANSACTIONAL_ID),
            transactional_id=TRANSACTIONAL_ID,
            **settings,
        )
        break
    except KafkaError as why:
        print(repr(why), file=sys.stderr)
        time.sleep(1)
if TRANSACTIONAL_ID:
    producer.init_transactions()


def send(record):
    future = producer.send(record.topic, record.value, record.key, partition=record.partition)
    future.add_callback(lambda lies: delivered(record.value, lies.partition, lies.offset))
    future.add_errback(lambda why: failed(record.value, why))


follow(given, send, producer)
if CLOSES:
    producer.flush()
    producer.close()
