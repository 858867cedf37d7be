"""Pickles one object of each kind. Run it with the release whose pickles are to be kept."""

import pickle
from pathlib import Path

import copartition
from copartition import aiokafka, kafka_python

KEYS, OBSERVED = ["user-1", "user-3", "user-3", None], [2, 5, 0, 1]
TOPIC = copartition.Topic("orders", KEYS, OBSERVED, 6)

try:
    copartition.partition("user-3", 0)
except copartition.Error as caught:
    error = caught

OBJECTS = {
    "partitioner": copartition.Partitioner("sarama", 6),
    "partitioner_info": copartition.partitioners()[0],
    "client_info": next(row for row in copartition.clients() if row.client == "kafkajs"),
    "settings": copartition.settings("confluent-kafka", like="java"),
    "aiokafka": aiokafka.partitioner("librdkafka", unassigned="error"),
    "kafka_python": kafka_python.partitioner("librdkafka", unassigned="sticky"),
    "error": error,
    "check_config": copartition.check_config("librdkafka"),
    "compare": copartition.compare(TOPIC, TOPIC),
    "identify": copartition.identify(KEYS, OBSERVED, 6),
    "plan": copartition.plan(6, to=12, keys=KEYS),
    "split_keys": copartition.split_keys(KEYS, OBSERVED, 6),
    "spread": copartition.spread(KEYS, 6),
    "verify": copartition.verify(KEYS, OBSERVED, 6),
}
Path(__file__).with_name(f"{copartition.__version__}.pickle").write_bytes(pickle.dumps(OBJECTS))
