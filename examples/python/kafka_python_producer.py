"""Writes a few records with kafka-python 2 or 3, placed as librdkafka places them.

`python kafka_python_producer.py BOOTSTRAP TOPIC` prints the partition that each record went to.
"""

import sys

from kafka import KafkaProducer

import copartition

bootstrap, topic = sys.argv[1:3]

producer = KafkaProducer(
    bootstrap_servers=bootstrap,
    partitioner=copartition.kafka_python.partitioner("librdkafka"),
)
keys = [f"user-{number}" for number in range(1, 7)]
sent = {key: producer.send(topic, key=key.encode(), value=b"hello") for key in keys}
sent["no key"] = producer.send(topic, value=b"hello")
sent["empty key"] = producer.send(topic, key=b"", value=b"hello")
for key, future in sent.items():
    print(f"{key} -> partition {future.get(timeout=30).partition}")
producer.close()
