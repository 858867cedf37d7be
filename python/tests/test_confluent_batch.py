"""`produce_batch` and explicit partitions of `copartition.confluent`, beside the plain client."""

from collections.abc import Callable
from typing import Any

import numpy as np
import pytest
from confluent_kafka import KafkaError, Producer

from copartition import confluent

MOCK = {"bootstrap.servers": "none", "test.mock.num.brokers": 1, "log_level": 0}
# With the 4 partitions of the built-in broker, both partitioners match `murmur2_random`.
OURS: dict[str, Any] = {"setting": ("java", "client"), "callback": ("platformatic", "error")}
Outcome = tuple[Any, list[tuple[bytes, int]]]
FORMS = [None, -1, -2, 0, 2, 4, True, "2", 2.0, -1.0, np.int32(2), np.int32(-1), 2**31, 2**70]


@pytest.fixture(scope="module")
def plain() -> Producer:
    return knowing_orders(Producer(MOCK | {"partitioner": "murmur2_random"}))


@pytest.fixture(scope="module", params=OURS)
def ours(request: pytest.FixtureRequest) -> Producer:
    name, unassigned = OURS[request.param]
    return knowing_orders(confluent.Producer(MOCK, partitioner=name, unassigned=unassigned))


def knowing_orders(producer: Producer) -> Producer:
    producer.produce("orders", key="first")
    assert producer.flush(30) == 0
    return producer


def outcome(producer: Producer, call: Callable[[Any], object]) -> Outcome:
    """Returns the result or error of a call, and the key and partition of each delivered record."""
    delivered = []

    def report(error: Any, message: Any) -> None:
        delivered.append((message.key(), error or message.partition()))

    try:
        result = call(report)
    except Exception as error:
        result = repr(error)
    assert producer.flush(30) == 0
    return result, sorted(delivered)


def batch(producer: Any, messages: list[dict[str, Any]], *partition: Any) -> Outcome:
    copies = [dict(message) for message in messages]
    return outcome(
        producer,
        lambda report: producer.produce_batch("orders", copies, *partition, on_delivery=report),
    )


@pytest.mark.parametrize("partition", FORMS, ids=repr)
def test_each_form_of_a_partition_argument_means_the_same(
    plain: Producer, ours: Producer, partition: Any
) -> None:
    def single(producer: Producer) -> Outcome:
        return outcome(producer, lambda to: producer.produce("orders", "v", "a", partition, to))

    assert single(ours) == single(plain)
    messages = [{"key": "user-3"}, {"key": ""}]
    assert batch(ours, messages, partition) == batch(plain, messages, partition)


def test_a_message_whose_partition_is_none_has_no_partition(
    plain: Producer, ours: Producer
) -> None:
    messages: list[dict[str, Any]] = [
        {"key": "user-1"},
        {"key": "user-3", "partition": None},
        {"key": "user-5"},
    ]
    assert batch(ours, messages) == batch(plain, messages)
    assert batch(ours, messages)[0] == 3


def test_none_does_not_hide_an_unassigned_record() -> None:
    producer = confluent.Producer(MOCK, partitioner="java", unassigned="error")
    error, delivered = batch(producer, [{"key": "user-1"}, {"partition": None}])
    assert ("assigns no partition" in error, delivered) == (True, [])


@pytest.mark.parametrize(
    "invalid",
    [
        {"partition": "2"},
        {"partition": 2.0},
        {"partition": np.int32(2)},
        {"partition": 2, "key": 42},
        {"value": 42},
        {"value": bytearray(b"v")},
        {"timestamp": 1},
        {"headers": 42},
    ],
    ids=repr,
)
def test_an_invalid_message_fails_the_whole_batch_with_the_clients_error(
    plain: Producer, ours: Producer, invalid: dict[str, Any]
) -> None:
    messages = [{"key": "user-1", "partition": 1}, {"key": "user-3"} | invalid]
    error, delivered = batch(plain, messages)
    assert ("Error" in error, delivered) == (True, [])
    assert batch(ours, messages) == (error, [])


@pytest.mark.parametrize(
    ("invalid", "error"),
    [({"partition": 2**31}, "OverflowError"), ({"value": "\ud800"}, "UnicodeEncodeError")],
)
def test_what_the_client_checks_too_late_also_fails_the_whole_batch(
    ours: Producer, invalid: dict[str, Any], error: str
) -> None:
    result, delivered = batch(ours, [{"key": "user-1", "partition": 1}, {"key": "a"} | invalid])
    assert (result.partition("(")[0], delivered) == (error, [])


def test_unusual_valid_messages_are_sent_once_to_their_partitions(ours: Producer) -> None:
    reported = []
    messages: list[dict[str, Any]] = [
        {"key": "ü", "partition": 1, "headers": {"a": "b"}},
        {"key": "user-3", "partition": 2, "callback": lambda error, _: reported.append(error)},
    ]
    assert batch(ours, messages) == (2, [("ü".encode(), 1)])
    assert reported == [None]


def test_a_full_queue_fails_the_rest_of_the_batch_as_in_the_plain_client() -> None:
    small = {"queue.buffering.max.kbytes": 1, "log_level": 0}
    for producer in Producer(small), confluent.Producer(small, partitioner="java"):
        sizes = (600, 600, 1)
        messages: list[dict[str, Any]] = [
            {"value": bytes(size), "partition": at} for at, size in enumerate(sizes)
        ]
        assert producer.produce_batch("orders", messages) == 1
        assert [it["_error"].code() for it in messages[1:]] == [KafkaError._QUEUE_FULL] * 2
        producer.purge()
