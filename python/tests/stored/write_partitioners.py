"""Pickles every object that names a partitioner, each with what it then answers.

Run it with the release whose pickles are to be kept.
"""

import gzip
import pickle
from contextlib import suppress
from importlib.metadata import version
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import copartition
from copartition import aiokafka, kafka_python

KEYS = [
    b"a key that is longer than a window",
    b"user-3:order-1-of-many",
    "clé-à-molette-ü".encode(),
]
CLUSTER = SimpleNamespace(partitions_for_topic=lambda topic: set(range(1000)))
# kafka-python 2 does not pass the topic to its partitioner.
HAS_TOPICS = not version("kafka-python").startswith("2.")


def describe(value: Any) -> Any:
    """Returns the partitions of a partitioner, or the identity of any other object."""
    if isinstance(value, copartition.Settings):
        return value.client, value.version, value.like, value.written, value.drop_in
    if isinstance(value, copartition.ClientInfo):
        return value.client, value.setting, value.since, value.partitioner
    if isinstance(value, copartition.PartitionerInfo):
        return value.name
    try:
        if isinstance(value, copartition.Partitioner):
            return value.partition_batch(KEYS)
        if isinstance(value, kafka_python.Partitioner):
            return [value.partition("orders", key, key, None, None, CLUSTER) for key in KEYS]
        return [value.partition_of(key, 1000) for key in KEYS]
    except copartition.Error as error:
        return error.code


def create_all() -> list[Any]:
    objects: list[Any] = [*copartition.partitioners(), *copartition.clients()]
    for name in (info.name for info in copartition.partitioners()):
        objects += [copartition.Partitioner(name, 1000), copartition.settings("java", name)]
        with suppress(copartition.Error):
            objects.append(aiokafka.partitioner(name, unassigned="error"))
        with suppress(copartition.Error):
            objects.append(kafka_python.partitioner(name, unassigned="error"))
        if HAS_TOPICS:
            with suppress(copartition.Error):
                topics = {"orders": name}
                objects.append(kafka_python.partitioner("java", unassigned="error", topics=topics))
    for name in ("confluent-kafka@4.4", "Confluent.Kafka@4.4", "confluent-kafka-javascript@2.0"):
        with suppress(copartition.Error):
            objects += [copartition.settings(name, "java"), copartition.settings("java", name)]
    return objects


if __name__ == "__main__":
    rows = [(pickle.dumps(value), describe(value)) for value in create_all()]
    path = Path(__file__).with_name(f"{copartition.__version__}-partitioners.pickle.gz")
    path.write_bytes(gzip.compress(pickle.dumps(rows), mtime=0))
