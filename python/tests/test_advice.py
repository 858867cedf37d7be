"""Follows the advice in errors, and checks the errors that a task queue rebuilds."""

import re
from typing import Any

import confluent_kafka
import pytest

import copartition
from copartition import confluent

MOCK: dict[str, Any] = {"test.mock.num.brokers": 1, "log_level": 0}


def placements(producer: Any) -> dict[bytes, int]:
    messages: list[Any] = []
    for number in range(40):
        producer.produce("t", key=f"user-{number}", on_delivery=lambda _, it: messages.append(it))
    assert producer.flush(30) == 0
    assert len(messages) == 40
    return {message.key(): message.partition() for message in messages}


def suggested_names(message: object) -> list[str]:
    return re.findall(r"partitioner='(.+?)'", str(message))


@pytest.mark.parametrize("create", [confluent.Producer, confluent.SerializingProducer])
@pytest.mark.parametrize("options", [{}, {"topics": None}, {"partitioner": None}])
def test_a_producer_needs_a_name_or_topics(create: Any, options: dict[str, None]) -> None:
    advice = r"partitioner='java' .* topics=\{'orders': 'java'\} .* topics=\{\}"
    with pytest.raises(TypeError, match=advice):
        create(MOCK, **options)

    java = placements(confluent_kafka.Producer(MOCK | {"partitioner": "murmur2_random"}))
    plain = placements(confluent_kafka.Producer(MOCK))
    assert java != plain
    assert placements(create(MOCK, partitioner="java")) == java
    assert placements(create(MOCK, topics={"t": "java"})) == java
    assert placements(create(MOCK, topics={"orders": "java"})) == plain
    assert placements(create(MOCK, topics={})) == plain


@pytest.mark.parametrize(
    ("settings", "equivalent"),
    [
        ({"partitioner": "consistent_random"}, "librdkafka:consistent_random"),
        ({"partitioner": "murmur2"}, "librdkafka:murmur2"),
        ({"topic.partitioner": "fnv1a_random"}, "librdkafka:fnv1a_random"),
        ({"partitioner": "murmur2", "topic.partitioner": "fnv1a"}, "librdkafka:fnv1a"),
        ({"topic.partitioner": "fnv1a", "partitioner": "murmur2"}, "librdkafka:murmur2"),
    ],
)
def test_the_error_for_a_partitioner_in_conf_suggests_its_equivalent(
    settings: dict[str, str], equivalent: str
) -> None:
    conf = MOCK | settings
    with pytest.raises(ValueError, match="conf must be without") as caught:
        confluent.Producer(conf, partitioner="java")
    assert suggested_names(caught.value) == [equivalent]
    ours = confluent.Producer(MOCK, partitioner=equivalent)
    assert placements(ours) == placements(confluent_kafka.Producer(conf))


@pytest.mark.parametrize(("setting", "names"), [("sarama", ["sarama"]), ("mumur", [])])
def test_only_a_valid_name_is_suggested(setting: str, names: list[str]) -> None:
    with pytest.raises(ValueError, match="conf must be without partitioner") as caught:
        confluent.Producer({"partitioner": setting}, partitioner="java")
    assert suggested_names(caught.value) == names


@pytest.mark.parametrize(("call", "code"), [((42, 6), "key_type"), (("key", 0), "unknown")])
def test_an_error_that_is_rebuilt_from_its_args_has_a_code(call: Any, code: str) -> None:
    with pytest.raises((copartition.Error, copartition.KeyTypeError)) as caught:
        copartition.partition(*call)
    rebuilt: Any = caught.type(*caught.value.args)
    assert (rebuilt.code, str(rebuilt)) == (code, str(caught.value))


def test_the_setting_for_a_burst_without_keys_spreads_it() -> None:
    def send_burst(conf: dict[str, Any]) -> list[int]:
        # The long linger keeps the burst on one partition on a slow machine too.
        producer = confluent_kafka.Producer(
            MOCK | {"sticky.partitioning.linger.ms": 900_000} | conf
        )
        # librdkafka stays only on a partition whose leader it knows.
        for partition in range(4):
            producer.produce("t", partition=partition)
        assert producer.flush(30) == 0

        messages: list[Any] = []
        for _ in range(400):
            producer.produce("t", on_delivery=lambda _, message: messages.append(message))
        assert producer.flush(30) == 0
        return [message.partition() for message in messages]

    assert len(set(send_burst({}))) == 1
    assert len(set(send_burst({"sticky.partitioning.linger.ms": 0}))) == 4
