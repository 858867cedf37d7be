"""The installed kafka-python, unmodified. Every expected hash and partition comes from it."""

import kafka
from ask_kafka_python import partitioner, place_2, place_3
from kafka.partitioner.default import murmur2

__all__ = ["LARGEST_COUNT", "VERSION", "murmur2", "partition"]

VERSION = kafka.__version__

# Version 3 makes a list of the topic's partitions for each key.
partition, LARGEST_COUNT = (
    (place_3, 1000) if hasattr(partitioner, "partition") else (place_2, 2**31 - 1)
)
