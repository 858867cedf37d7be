"""Tests the fast path of the calls for one key (see `raw/fast_path.rs`).

The fast path must handle common calls itself, with the same results as its fallback, the regular
pyo3 function. `_calls_passed_on()` counts the calls that used the fallback.
"""

import uuid
from collections.abc import Callable
from typing import Any

import pytest

import copartition
from copartition._native import _calls_passed_on


@pytest.mark.parametrize("name", ["java", "librdkafka", "sarama", "kafkajs@1", "java+before=:"])
@pytest.mark.parametrize("key", ["user-3", "müller:7", b"\xff\0", "ж" * 2000], ids=range(4))
def test_common_calls_take_the_fast_path_and_match_the_fallback(
    name: str, key: str | bytes
) -> None:
    partitioner = copartition.Partitioner(name, 997)
    calls: list[Callable[..., Any]] = [
        lambda **keywords: copartition.partition(key, 997, **keywords),
        lambda **keywords: copartition.partition(key, 997, name, **keywords),
        lambda **keywords: copartition.partition(
            partitioner=name, partitions=997, key=key, **keywords
        ),
        lambda **keywords: partitioner.partition(key, **keywords),
        lambda **keywords: partitioner.hash(key, **keywords),
    ]
    for call in calls:
        fallback_calls = _calls_passed_on()
        fast_result = call()
        assert _calls_passed_on() == fallback_calls
        # The fast path does not handle `key_format=None`, so this call uses the fallback.
        assert call(key_format=None) == fast_result
        assert _calls_passed_on() == fallback_calls + 1


@pytest.mark.parametrize("name", ["murmur2", "crc32", "fnv1a", "kafkajs_legacy"])
def test_hashes_take_the_fast_path_and_match_the_fallback(name: str) -> None:
    function = getattr(copartition, name)
    assert function.__name__ == name
    for key in ("", "kafka", "müller", b"\xff\0", "ж" * 2000):
        fallback_calls = _calls_passed_on()
        fast_result = function(key)
        assert _calls_passed_on() == fallback_calls
        assert function(key, key_format=None) == fast_result
        assert _calls_passed_on() == fallback_calls + 1


@pytest.mark.parametrize(
    ("key", "key_format"),
    [
        (-42, "long"),
        (42, "utf8"),
        (1.5, "double"),
        (True, "boolean"),
        (uuid.UUID(int=42), "uuid"),
        ("2a", "hex"),
    ],
)
def test_a_key_with_a_format_takes_the_fast_path(key: Any, key_format: Any) -> None:
    partitioner = copartition.Partitioner("java", 997)
    # This also imports the class `UUID`, which only a slower call may do.
    [partition] = partitioner.partition_batch([key], key_format=key_format)
    [key_hash] = partitioner.hash_batch([key], key_format=key_format)

    fallback_calls = _calls_passed_on()
    assert partitioner.partition(key, key_format=key_format) == partition
    assert copartition.partition(key, 997, key_format=key_format) == partition
    assert partitioner.hash(key, key_format=key_format) == key_hash
    assert copartition.murmur2(key, key_format=key_format) == key_hash
    assert _calls_passed_on() == fallback_calls
