"""Makes each call on stdin in every way that Python can write it. See test_calls.py."""

import json
import sys
from uuid import UUID

import copartition

VALUES = {
    "null": lambda _: None,
    "text": str,
    "bytes": bytes.fromhex,
    "integer": int,
    "float": float,
    "boolean": json.loads,
    "uuid": UUID,
}


def answers(key, n, **options):
    java = copartition.Partitioner("java", n)
    spellings = {
        "partition": lambda: copartition.partition(key, n, **options),
        "partition, named": lambda: copartition.partition(key, n, "kafka-python", **options),
        "partition, keywords": lambda: copartition.partition(
            partitioner="kafkajs@2.2.4", partitions=n, key=key, **options
        ),
        "Partitioner": lambda: java.partition(key, **options),
        "batch": lambda: java.partition_batch([key], **options)[0],
    }
    hashes = {
        "hash": lambda: java.hash(key, **options),
        "hash, murmur2": lambda: copartition.murmur2(key, **options),
        "hash, batch": lambda: java.hash_batch([key], **options)[0],
    }
    for name, call in (spellings if key is None else spellings | hashes).items():
        try:
            yield name, call()
        except (copartition.Error, copartition.KeyTypeError) as error:
            yield name, error.code


for call in map(json.loads, sys.stdin):
    key = VALUES[call["type"]](call["key"])
    options = {"key_format": call["key_format"]} if "key_format" in call else {}
    print(json.dumps(dict(answers(key, call["partitions"], **options))))
