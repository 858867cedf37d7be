"""Reads a range of a topic's records, in fetches that fit in memory.

Consumers are assigned their partitions directly, and join no group.
"""

import time
from collections.abc import Generator, Iterator, Sequence
from contextlib import closing, contextmanager
from typing import Any

from confluent_kafka import (
    Consumer,
    KafkaError,
    KafkaException,
    TopicPartition,
)

from copartition_copier._kafka.cluster import DEFAULT_FETCH_BYTES, Cluster
from copartition_copier._kafka.codecs import UNCOMPRESSED, CodecLog, choose_sample_offsets
from copartition_copier._kafka.kafka_errors import (
    explain_denial,
)
from copartition_copier._shared.console import CopyError, ProgressMeter
from copartition_copier._shared.signals import defer_signals
from copartition_copier._shared.topic import Record, Topic

_MAX_MESSAGES_PER_BATCH = 1000
_BYTES_PER_BATCH = 4 << 20
# All leaders of an uncompressed topic together send this much per round trip.
_UNCOMPRESSED_FETCH_BYTES = 3 << 20
# The responses of all leaders of a compressed topic together should expand to at most this size.
_DECOMPRESSED_FETCH_BYTES = 32 << 20
# A read of fewer offsets gains less from another fetch size than sampling costs.
_MIN_OFFSETS_FOR_SAMPLING = 1000
# librdkafka accepts no smaller fetch. A broker sends at least one batch anyway.
_MIN_FETCH_BYTES = 1000
_SAMPLE_FETCH_BYTES = 32 << 10


def read(
    cluster: Cluster,
    topic: str,
    starts: list[int],
    ends: list[int],
    *,
    uncommitted: bool = False,
    log: CodecLog | None = None,
) -> Generator[list[Record]]:
    """Yields all records from `starts` to `ends` in batches, or raises.

    It waits for open transactions unless `uncommitted` is set, which also yields aborted
    records. A batch can be empty. `log` gets the codec of each record before it is yielded.
    """
    unread = {partition for partition, end in enumerate(ends) if starts[partition] < end}
    if not unread:
        return
    positions, start_total = list(starts), sum(starts)
    consumer = cluster.create_consumer(
        f"copy-{topic}",
        uncommitted=uncommitted,
        fetch_bytes=_choose_fetch_bytes(cluster, topic, starts, ends),
        overrides=log.to_settings() if log else None,
    )
    with (
        _closing_uninterrupted(consumer),
        ProgressMeter(f"reading {topic}", sum(ends) - start_total) as meter,
        explain_denial("Read", "topic", topic),
    ):
        consumer.assign(
            [TopicPartition(topic, partition, starts[partition]) for partition in unread]
        )
        while unread:
            with defer_signals("SIGINT") as signals:
                messages = _fetch(cluster, consumer, topic, signals)
            if not messages:
                cluster.require_login()
                raise CopyError(
                    f"{cluster.leaders.format_partition(topic, min(unread))} gave no record at "
                    f"offset {positions[min(unread)]} for {cluster.timeout} s. A transaction is "
                    "open there (see kafka-transactions.sh), or its broker is down. "
                    "Run this again when that has ended, or raise --timeout"
                )
            yield _take_records(topic, messages, positions, ends)
            finished = {
                partition for partition in unread if positions[partition] >= ends[partition]
            }
            if finished:
                consumer.pause([TopicPartition(topic, partition) for partition in finished])
                unread -= finished
            meter.show(sum(positions) - start_total)


def has_records(
    cluster: Cluster, topic: Topic, starts: list[int], *, uncommitted: bool = False
) -> bool:
    """Returns whether a topic has a record between `starts` and the ends of its snapshot."""
    return any(read(cluster, topic.name, starts, topic.ends, uncommitted=uncommitted))


def sample_codecs(cluster: Cluster, topic: str, starts: list[int], ends: list[int]) -> CodecLog:
    """Returns the codecs of some batches between these offsets, or none if they are unknown."""
    unread, log = choose_sample_offsets(starts, ends), CodecLog(cluster.login)
    settings = log.to_settings() | {
        "auto.offset.reset": "earliest",
        "max.partition.fetch.bytes": _SAMPLE_FETCH_BYTES,
        "queued.min.messages": 1,
        "fetch.wait.max.ms": 1,
    }
    consumer = cluster.create_consumer(f"copy-{topic}", uncommitted=True, overrides=settings)
    with defer_signals("SIGINT") as signals, closing(consumer):
        while step := {partition: left.pop() for partition, left in unread.items() if left}:
            consumer.assign([TopicPartition(topic, *position) for position in step.items()])
            while step:
                messages = _fetch(cluster, consumer, topic, signals)
                if signals or not messages or any(map(_is_failure, messages)):
                    # Reading the topic will report the problem, if it lasts.
                    return CodecLog(cluster.login)
                for partition in {message.partition() for message in messages} & step.keys():
                    consumer.incremental_unassign([TopicPartition(topic, partition)])
                    del step[partition]
    return log


def _choose_fetch_bytes(cluster: Cluster, topic: str, starts: list[int], ends: list[int]) -> int:
    """Returns how much each leader may send at once, so that the records fit in memory."""
    if sum(ends) - sum(starts) < _MIN_OFFSETS_FOR_SAMPLING:
        return DEFAULT_FETCH_BYTES
    sample, leaders = sample_codecs(cluster, topic, starts, ends), cluster.leaders.count(topic)
    if sample.codecs == {UNCOMPRESSED}:
        return max(_UNCOMPRESSED_FETCH_BYTES // leaders, DEFAULT_FETCH_BYTES)
    expansion = sample.max_fetch_bytes / _SAMPLE_FETCH_BYTES
    fitting = int(_DECOMPRESSED_FETCH_BYTES / leaders / expansion)
    return min(max(fitting, _MIN_FETCH_BYTES), DEFAULT_FETCH_BYTES)


def _fetch(
    cluster: Cluster, consumer: Consumer, topic: str, signals: Sequence[int] = ()
) -> list[Any]:
    """Returns the next messages, or none if the consumer has not advanced for the timeout.

    The wait also ends when `defer_signals` adds to `signals`.
    """
    if first := consumer.consume(1, 0.5):
        count = min(_BYTES_PER_BATCH // (len(first[0]) + 1) + 1, _MAX_MESSAGES_PER_BATCH)
        # With a timeout of 0 this takes only what is queued, so large records cannot pile up.
        return first + consumer.consume(count, 0)
    deadline, positions = time.monotonic() + cluster.timeout, None
    with cluster.leaders.watch(topic):
        while not signals and time.monotonic() < deadline:
            if (message := consumer.poll(0.5)) is not None:
                return [message]
            # Aborted transactions move the position without giving a record.
            current = [partition.offset for partition in consumer.position(consumer.assignment())]
            if current != positions:
                deadline, positions = time.monotonic() + cluster.timeout, current
    return []


@contextmanager
def _closing_uninterrupted(consumer: Consumer) -> Iterator[None]:
    """Closes a consumer after the block. Closing calls its logger, so Ctrl-C has to wait."""
    try:
        yield
    finally:
        with defer_signals("SIGINT"):
            consumer.close()


def _is_failure(message: Any) -> bool:
    """Returns whether a consumer's message is an error that prevents reading."""
    # confluent-kafka requires a group's name, but reading does not use the group.
    harmless = (KafkaError._PARTITION_EOF, KafkaError.GROUP_AUTHORIZATION_FAILED)
    return message.error() is not None and message.error().code() not in harmless


def _take_records(
    topic: str, messages: list[Any], positions: list[int], ends: list[int]
) -> list[Record]:
    """Returns the records among `messages` that are before `ends`, and raises for errors.

    It updates `positions`, which has the next offset to read on each partition.
    """
    records = []
    for message in messages:
        partition, offset, error = message.partition(), message.offset(), message.error()
        if error is None and offset < ends[partition]:
            positions[partition] = offset + 1
            try:
                headers = message.headers()
            except SystemError, UnicodeError:
                raise CopyError(
                    f"{topic}: partition {partition}, offset {offset} has a header whose name is "
                    "not UTF-8. confluent-kafka cannot read it"
                ) from None
            records.append(
                (message.key(), message.value(), headers, message.timestamp()[1], partition, offset)
            )
        elif error is None or error.code() == KafkaError._PARTITION_EOF:
            positions[partition] = min(offset, ends[partition])
        elif error.code() == KafkaError._AUTO_OFFSET_RESET:
            raise CopyError(
                f"{topic}: Kafka deleted records of partition {partition} while they were read. "
                "Raise retention.ms and retention.bytes, and run this again"
            )
        elif error.code() == KafkaError._BAD_COMPRESSION:
            raise CopyError(
                f"{topic}: cannot decompress a batch of partition {partition}: {error.str()}. "
                "A zstd batch must fit receive.message.max.bytes after decompression, so try a "
                "higher value with -X"
            )
        elif _is_failure(message):
            raise KafkaException(error)
    return records
