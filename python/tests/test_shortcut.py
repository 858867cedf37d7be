"""The shortcut answers the usual calls itself, and gives the same as the function behind it."""

from collections.abc import Callable
from typing import Any

import pytest

import copartition
from copartition._native import _calls_passed_on


@pytest.mark.parametrize("name", ["java", "librdkafka", "sarama", "kafkajs@1", "java+before=:"])
@pytest.mark.parametrize("key", ["user-3", "müller:7", b"\xff\0", "ж" * 2000], ids=range(4))
def test_the_shortcut_is_taken_and_gives_the_same(name: str, key: str | bytes) -> None:
    partitioner = copartition.Partitioner(name, 997)
    calls: list[Callable[..., Any]] = [
        lambda **more: copartition.partition(key, 997, **more),
        lambda **more: copartition.partition(key, 997, name, **more),
        lambda **more: copartition.partition(partitioner=name, partitions=997, key=key, **more),
        lambda **more: partitioner.partition(key, **more),
    ]
    for call in calls:
        before = _calls_passed_on()
        by_shortcut = call()
        assert _calls_passed_on() == before
        # The shortcut does not know this keyword.
        assert call(key_format=None) == by_shortcut
        assert _calls_passed_on() == before + 1
