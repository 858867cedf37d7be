"""Tests `produce_batch` and explicit partitions of `copartition.confluent.Producer`.

Most tests compare it with the plain `confluent_kafka.Producer`, on librdkafka's mock broker.
"""

from collections.abc import Callable
from typing import Any, NamedTuple

import numpy as np
import pytest
from confluent_kafka import KafkaError, Producer

from copartition import confluent

MOCK_BROKER = {"bootstrap.servers": "none", "test.mock.num.brokers": 1, "log_level": 0}
# The `partitioner` and `unassigned` arguments for the two ways to install a partitioner: as a
# librdkafka setting and as a callback. On the mock broker's 4 partitions, both of these
# partitioners agree with `murmur2_random`.
DROP_INS: dict[str, Any] = {"setting": ("java", "client"), "callback": ("platformatic", "error")}
PARTITION_ARGUMENTS = [
    *(None, -1, -2, 0, 2, 4, 2**31, 2**70),
    *(True, "2", 2.0, -1.0, np.int32(2), np.int32(-1)),
]


class Outcome(NamedTuple):
    """What a call of `produce` or `produce_batch` did."""

    # The call's return value, or the `repr` of its exception.
    result: Any
    # The key and the partition (or delivery error) of each reported record, sorted.
    delivered: list[tuple[bytes, int]]


@pytest.fixture(scope="module")
def plain() -> Producer:
    return load_metadata(Producer(MOCK_BROKER | {"partitioner": "murmur2_random"}))


@pytest.fixture(scope="module", params=DROP_INS)
def drop_in(request: pytest.FixtureRequest) -> Producer:
    name, unassigned = DROP_INS[request.param]
    return load_metadata(confluent.Producer(MOCK_BROKER, partitioner=name, unassigned=unassigned))


def load_metadata(producer: Producer) -> Producer:
    """Sends one record, so that the producer knows the partitions of the topic `orders`."""
    producer.produce("orders", key="first")
    assert producer.flush(30) == 0
    return producer


def record_outcome(producer: Producer, call: Callable[[Any], object]) -> Outcome:
    """Runs `call(on_delivery)`, and waits for all delivery reports."""
    delivered = []

    def on_delivery(error: Any, message: Any) -> None:
        delivered.append((message.key(), error or message.partition()))

    try:
        result = call(on_delivery)
    except Exception as error:
        result = repr(error)
    assert producer.flush(30) == 0
    return Outcome(result, sorted(delivered))


def send_batch(producer: Any, messages: list[dict[str, Any]], *partition: Any) -> Outcome:
    """Calls `produce_batch` with copies of the messages, which it may modify."""
    copies = [dict(message) for message in messages]

    def call(on_delivery: Any) -> object:
        return producer.produce_batch("orders", copies, *partition, on_delivery=on_delivery)

    return record_outcome(producer, call)


@pytest.mark.parametrize("partition", PARTITION_ARGUMENTS, ids=repr)
def test_any_partition_argument_behaves_as_in_the_plain_client(
    plain: Producer, drop_in: Producer, partition: Any
) -> None:
    def send_one(producer: Producer) -> Outcome:
        return record_outcome(
            producer,
            lambda on_delivery: producer.produce("orders", "v", "a", partition, on_delivery),
        )

    assert send_one(drop_in) == send_one(plain)
    messages = [{"key": "user-3"}, {"key": ""}]
    assert send_batch(drop_in, messages, partition) == send_batch(plain, messages, partition)


def test_a_message_with_partition_none_is_placed_by_its_key(
    plain: Producer, drop_in: Producer
) -> None:
    messages: list[dict[str, Any]] = [
        {"key": "user-1"},
        {"key": "user-3", "partition": None},
        {"key": "user-5"},
    ]
    assert send_batch(drop_in, messages) == send_batch(plain, messages)
    assert send_batch(drop_in, messages).result == 3


def test_a_keyless_message_with_partition_none_raises_if_unassigned_is_error() -> None:
    producer = confluent.Producer(MOCK_BROKER, partitioner="java", unassigned="error")
    error, delivered = send_batch(producer, [{"key": "user-1"}, {"partition": None}])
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
    plain: Producer, drop_in: Producer, invalid: dict[str, Any]
) -> None:
    messages = [{"key": "user-1", "partition": 1}, {"key": "user-3"} | invalid]
    error, delivered = send_batch(plain, messages)
    assert ("Error" in error, delivered) == (True, [])
    assert send_batch(drop_in, messages) == (error, [])


@pytest.mark.parametrize(
    ("invalid", "error"),
    [({"partition": 2**31}, "OverflowError"), ({"value": "\ud800"}, "UnicodeEncodeError")],
)
def test_a_message_that_the_client_rejects_late_also_fails_the_whole_batch(
    drop_in: Producer, invalid: dict[str, Any], error: str
) -> None:
    result, delivered = send_batch(
        drop_in, [{"key": "user-1", "partition": 1}, {"key": "a"} | invalid]
    )
    exception_name = result.partition("(")[0]
    assert (exception_name, delivered) == (error, [])


def test_unusual_valid_messages_are_sent_once_to_their_partitions(drop_in: Producer) -> None:
    callback_errors = []
    messages: list[dict[str, Any]] = [
        {"key": "ü", "partition": 1, "headers": {"a": "b"}},
        {
            "key": "user-3",
            "partition": 2,
            "callback": lambda error, _: callback_errors.append(error),
        },
    ]
    assert send_batch(drop_in, messages) == (2, [("ü".encode(), 1)])
    assert callback_errors == [None]


def test_a_full_queue_fails_the_rest_of_the_batch_as_in_the_plain_client() -> None:
    small_queue = {"queue.buffering.max.kbytes": 1, "log_level": 0}
    for producer in Producer(small_queue), confluent.Producer(small_queue, partitioner="java"):
        sizes = (600, 600, 1)
        messages: list[dict[str, Any]] = [
            {"value": bytes(size), "partition": index} for index, size in enumerate(sizes)
        ]
        assert producer.produce_batch("orders", messages) == 1
        error_codes = [message["_error"].code() for message in messages[1:]]
        assert error_codes == [KafkaError._QUEUE_FULL] * 2
        producer.purge()
