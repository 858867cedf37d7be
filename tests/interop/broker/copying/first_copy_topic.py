"""Copies a topic into a new one: each key goes to the partition where a Java producer puts it.

`python copy_topic.py BOOTSTRAP OLD NEW` needs kafka-python. Run it again, and it copies what came since.
"""

import heapq
import sys

from kafka import KafkaConsumer, KafkaProducer, TopicPartition

bootstrap, old, new = sys.argv[1:4]
consumers, failed = [], []


def records(partition):
    group = f"copy-{old}-to-{new}"
    consumer = KafkaConsumer(
        bootstrap_servers=bootstrap,
        group_id=group,
        enable_auto_commit=False,
        auto_offset_reset="earliest",
    )
    consumers.append(consumer)
    consumer.assign([partition])
    end = consumer.end_offsets([partition])[partition]
    while consumer.position(partition) < end:
        for batch in consumer.poll(timeout_ms=1000).values():
            yield from batch


# kafka-python matches Java by default. One request at a time keeps the order if one is repeated.
producer = KafkaProducer(
    bootstrap_servers=bootstrap, acks="all", max_in_flight_requests_per_connection=1
)
partitions = [TopicPartition(old, number) for number in producer.partitions_for(old)]
# By time, so that the newest value of a key comes last, even if it was on two partitions.
for record in heapq.merge(*map(records, partitions), key=lambda record: record.timestamp):
    sent = producer.send(
        new, record.value, record.key, record.headers, timestamp_ms=record.timestamp
    )
    sent.add_errback(failed.append)
producer.flush()
if failed:
    sys.exit(f"{len(failed)} records failed, such as: {failed[0]}")
for consumer in consumers:
    consumer.commit()
    consumer.close()
