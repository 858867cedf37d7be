"""Sends with confluent-kafka's Producer or SerializingProducer, named first, as it reads: see
as_read.py.
"""

import sys
import threading

import confluent_kafka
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

import copartition.confluent

kind, given = sys.argv[1], arguments(sys.argv[2:])
conf = {
    "bootstrap.servers": given.bootstrap,
    "max.in.flight": 1,
    "reconnect.backoff.max.ms": 1000,
    "topic.metadata.refresh.interval.ms": 1000,
    "topic.metadata.propagation.max.ms": GIVE_UP_MS // 4,
    "sticky.partitioning.linger.ms": 0,
}
if TRANSACTIONAL_ID:
    conf["transactional.id"] = TRANSACTIONAL_ID
if kind == "SerializingProducer":
    conf["key.serializer"] = serialize
if given.partitioner == OWN:
    producer = getattr(confluent_kafka, kind)(conf)
else:
    drop_in = getattr(copartition.confluent, kind)
    producer = drop_in(conf, partitioner=given.partitioner, unassigned=given.unassigned)
if TRANSACTIONAL_ID:
    producer.init_transactions()


def report(error, message):
    if error is None:
        delivered(message.value(), message.partition(), message.offset())
    else:
        failed(message.value(), error)


def send(record):
    where = {} if record.partition is None else {"partition": record.partition}
    key = record.key if "key.serializer" in conf else serialize(record.key)
    producer.produce(record.topic, key=key, value=record.value, on_delivery=report, **where)


def poll():
    while not done.is_set():
        producer.poll(0.1)


done = threading.Event()
polling = threading.Thread(target=poll)
polling.start()
follow(given, send, producer)
done.set()
polling.join()
if CLOSES:
    producer.close()
