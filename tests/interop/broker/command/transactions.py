"""Opens transactions with the real librdkafka."""

import uuid

from confluent_kafka import Producer
from shop import JAVA, SECONDS


def transactional(shop, topic):
    settings = {"transactional.id": uuid.uuid4().hex, "transaction.timeout.ms": 600_000}
    producer = Producer({"bootstrap.servers": shop.servers, "partitioner": JAVA} | settings)
    producer.init_transactions(SECONDS)
    producer.list_topics(topic, SECONDS)
    return producer


def begin(producer, topic, keys, **record):
    producer.begin_transaction()
    for key in keys:
        producer.produce(topic, "x", key, **record)
    assert producer.flush(SECONDS) == 0
