"""Names that would give a wrong partition are refused, with the name to write instead."""

from collections.abc import Callable
from typing import Any

import kafka.partitioner  # type: ignore[import-untyped]
import pytest

import copartition
from copartition import Partitioner, aiokafka, confluent, kafka_python

MOCK = {"bootstrap.servers": "none", "test.mock.num.brokers": 1, "log_level": 0}
TOOLS = ["maxwell", "maxwell:primary_key", "canal", "ticdc", "materialize"]
AMBIGUOUS_CLIENTS = ["confluent-kafka-javascript", "redpanda-connect"]

CALLS: dict[str, Callable[[str], object]] = {
    "partition": lambda name: copartition.partition("a", 6, name),
    "method": lambda name: Partitioner(name, 6).partition("a"),
    "hash": lambda name: Partitioner(name, 6).hash("a"),
    "partition_batch": lambda name: Partitioner(name, 6).partition_batch(["a"] * 600),
    "hash_batch": lambda name: Partitioner(name, 6).hash_batch(["a"]),
    "count_batch": lambda name: Partitioner(name, 6).count_batch(["a"]),
    "empty hash_batch": lambda name: Partitioner(name, 6).hash_batch([]),
    "empty count_batch": lambda name: Partitioner(name, 6).count_batch([]),
}
DROP_INS: dict[str, Callable[..., object]] = {
    "kafka-python": lambda partitioner, **options: kafka_python.partitioner(partitioner, **options),
    "aiokafka": lambda partitioner, **options: aiokafka.partitioner(partitioner, **options),
    "Producer": lambda **options: confluent.Producer(MOCK, **options),
    "SerializingProducer": lambda **options: confluent.SerializingProducer(MOCK, **options),
}
each_refused_name = pytest.mark.parametrize(
    ("name", "code"),
    [(name, "key_not_hashed") for name in TOOLS]
    + [(name, "unknown_partitioner") for name in AMBIGUOUS_CLIENTS],
)


@each_refused_name
@pytest.mark.parametrize("call", CALLS)
def test_each_call_refuses(call: str, name: str, code: str) -> None:
    with pytest.raises(copartition.Error) as raised:
        CALLS[call](name)
    assert raised.value.code == code


@each_refused_name
@pytest.mark.parametrize("drop_in", DROP_INS)
def test_each_drop_in_refuses_when_it_is_created(drop_in: str, name: str, code: str) -> None:
    option_sets: list[dict[str, object]] = [{"partitioner": name}]
    # aiokafka and kafka-python 2 do not pass the topic to their partitioner.
    is_version_2 = drop_in == "kafka-python" and not hasattr(kafka.partitioner, "Partitioner")
    if drop_in != "aiokafka" and not is_version_2:
        option_sets.append({"partitioner": "java", "topics": {"orders": name}})
    for options in option_sets:
        with pytest.raises(copartition.Error) as raised:
            DROP_INS[drop_in](**options)
        assert raised.value.code == code


@pytest.mark.parametrize("name", AMBIGUOUS_CLIENTS)
def test_an_ambiguous_name_is_a_client_but_no_target(name: str) -> None:
    assert copartition.settings(name, "java").client == name
    assert copartition.check_config(name, {}).client == name
    with pytest.raises(copartition.Error, match="stands for two partitioners"):
        copartition.settings("kafkajs", name)


def test_the_format_json_is_refused_with_both_choices() -> None:
    json: Any = "json"
    calls: list[Callable[[], object]] = [
        lambda: copartition.partition("{}", 6, key_format=json),
        lambda: Partitioner("java", 6).partition_batch(["{}"], key_format=json),
        lambda: copartition.spread(["{}"], 6, key_format=json),
    ]
    for call in calls:
        with pytest.raises(copartition.Error, match=r"json-string for text .* JSON already"):
            call()
