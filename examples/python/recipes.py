"""The functions that docs/recipes.md shows, for confluent-kafka."""

from collections.abc import Iterator
from contextlib import closing

from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    ConsumerGroupState,
    KafkaError,
    KafkaException,
    Message,
    TopicPartition,
)
from confluent_kafka.admin import AdminClient

import copartition


def count_partitions(client: AdminClient | Consumer, topic: str) -> int:
    """Returns the topic's partition count, and raises if it is missing or access is denied."""
    metadata = client.list_topics(topic, timeout=10).topics[topic]
    if metadata.error is not None:
        raise ValueError(f"cannot read the topic {topic!r}: {metadata.error.str()}")
    return len(metadata.partitions)


def find_owner(admin: AdminClient, group: str, topic: str, key: str | bytes) -> str | None:
    """Returns the client.id of the key's consumer, or None if the group is empty."""
    partition = copartition.partition(key, count_partitions(admin, topic), "java")
    description = admin.describe_consumer_groups([group])[group].result()
    if description.state == ConsumerGroupState.EMPTY:
        return None
    if description.state == ConsumerGroupState.DEAD:
        raise ValueError(f"the group {group!r} does not exist, or uses group.protocol=streams")
    if description.state != ConsumerGroupState.STABLE:
        raise LookupError(f"the group {group!r} is rebalancing: try again")
    for member in description.members:
        assigned = member.assignment.topic_partitions
        if any((entry.topic, entry.partition) == (topic, partition) for entry in assigned):
            return str(member.client_id)
    raise LookupError(f"no member of the group {group!r} has partition {partition} of {topic!r}")


def read_key(servers: str, topic: str, key: str | bytes) -> Iterator[Message]:
    """Yields the key's records, oldest first. It joins no group, and commits no offset."""
    key = key.encode() if isinstance(key, str) else key
    conf = {"bootstrap.servers": servers, "group.id": "read-key", "enable.auto.commit": False}
    # By default, the fetch that finds the end of the partition waits 500 ms for more records.
    conf |= {"enable.partition.eof": True, "fetch.wait.max.ms": 10}
    with closing(Consumer(conf)) as consumer:
        count = count_partitions(consumer, topic)
        partition = copartition.partition(key, count, "java")
        if partition is None:
            raise ValueError(f"the key {key!r} can be on any partition")
        consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING)])
        while (message := consumer.poll(30)) is not None:
            if error := message.error():
                if error.code() == KafkaError._PARTITION_EOF:
                    return
                raise KafkaException(error)
            if message.key() == key:
                yield message
        raise TimeoutError(f"partition {partition} of {topic} was not read to its end")


RESERVED = {b"tenant-big": 0, b"tenant-huge": 1}


def choose_partition(key: str | bytes, count: int) -> int:
    """Gives each hot key its own partition, and hashes all other keys over the rest."""
    key = key.encode() if isinstance(key, str) else key
    if key in RESERVED:
        return RESERVED[key]
    index = copartition.partition(key, count - len(RESERVED), "java")
    if index is None:
        raise ValueError("a record without a key could go to a reserved partition")
    return len(RESERVED) + index
