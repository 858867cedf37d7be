"""Sends a batch of confluent-kafka whose messages have their own partitions.

The client only uses the partition of the batch, not those of messages (2.16.2). So each run of
messages with the same partition is a call of its own. Together these calls must fail like one.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import groupby
from typing import Any

import confluent_kafka
from confluent_kafka import KafkaError

UNASSIGNED = -1

Message = dict[str, Any]


def partition_of(message: Message) -> Any:
    """Returns the message's own partition. For the client, `None` means that it has none."""
    partition = message.get("partition")
    return UNASSIGNED if partition is None else partition


def produce_in_runs(produce: Callable[[list[Message], int], int], messages: list[Message]) -> int:
    """Calls `produce` with each run and its partition, and returns how many records were queued."""
    runs = [(list(run), partition) for partition, run in groupby(messages, partition_of)]
    if len(runs) > 1:
        # The client sends nothing of a batch that has an invalid message.
        if not all(map(_is_surely_valid, messages)):
            _let_client_check(messages)
        for _, partition in runs:
            produce([], partition)
    queued = 0
    for number, (run, partition) in enumerate(runs, 1):
        queued += produce(run, partition)
        error = run[-1].get("_error")
        if error is not None and error.code() == KafkaError._QUEUE_FULL:
            # librdkafka fails the rest of the batch too, so that a retry keeps the order.
            for later, _ in runs[number:]:
                for message in later:
                    message["_error"] = error
            break
    return queued


def _is_surely_valid(message: Message) -> bool:
    return (
        _is_payload(message.get("key"))
        and _is_payload(message.get("value"))
        and isinstance(partition_of(message), int)
        and message.get("timestamp") is None
        and message.get("headers") is None
    )


def _is_payload(payload: object) -> bool:
    if isinstance(payload, str) and not payload.isascii():
        try:
            payload.encode()
        except UnicodeEncodeError:
            return False
    return payload is None or isinstance(payload, (bytes, str))


def _let_client_check(messages: list[Message]) -> None:
    """Raises the client's own error for an invalid message, from a producer without brokers."""
    unconnected = confluent_kafka.Producer({"log_level": 0})
    try:
        unconnected.produce_batch("check", [message | {"callback": None} for message in messages])
    finally:
        unconnected.purge()
        unconnected.flush()
