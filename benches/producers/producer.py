"""A kafka-python or confluent-kafka producer that compare.py times.

Usage: `producer.py CLIENT BOOTSTRAP TOPIC RECORDS built-in|drop-in`. For each line on stdin,
it sends RECORDS records and prints its CPU time in nanoseconds.
"""

import sys
import time
from collections.abc import Callable
from typing import Any

import confluent_kafka
import kafka

import copartition

VALUE = b"v" * 100


def main(client: str, bootstrap: str, topic: str, records: str, variant: str) -> None:
    keys = [b"%036d" % number for number in range(int(records))]
    config: dict[str, Any]
    if client == "kafka-python":
        config = {"bootstrap_servers": bootstrap}
        if variant == "drop-in":
            config["partitioner"] = copartition.kafka_python.partitioner("java")
        producer = kafka.KafkaProducer(**config)
        run_rounds(producer.send, producer.flush, topic, keys)
        producer.close()
    else:
        config = {"bootstrap.servers": bootstrap}
        if variant == "drop-in":
            # For `java`, the drop-in would only select librdkafka's own partitioner.
            producer = copartition.confluent.Producer(config, partitioner="murmur2-unsigned")
        else:
            producer = confluent_kafka.Producer(config | {"partitioner": "murmur2_random"})
        run_rounds(producer.produce, producer.flush, topic, keys)


def run_rounds(
    send: Callable[[str, bytes, bytes], object],
    flush: Callable[[], object],
    topic: str,
    keys: list[bytes],
) -> None:
    for _ in sys.stdin:
        started = time.process_time_ns()
        for key in keys:
            send(topic, VALUE, key)
        flush()
        print(time.process_time_ns() - started, flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
