"""A custom partitioner can pass only some of a topic's partitions to a drop-in."""

from collections import Counter
from types import SimpleNamespace
from typing import Any

import kafka.partitioner  # type: ignore[import-untyped]
import pytest
from aiokafka.partitioner import DefaultPartitioner  # type: ignore[import-untyped]

from copartition import aiokafka, kafka_python

KEYS = [b"SYM%d" % number for number in range(300)]
each_module = pytest.mark.parametrize("module", [aiokafka, kafka_python])


@each_module
@pytest.mark.parametrize("ids", [list(range(3, 12)), (0, 2, 5), [7], range(300, 900), [9, 4, 6]])
def test_a_key_gets_the_same_element_as_in_the_client(module: Any, ids: Any) -> None:
    ours, plain = module.partitioner("java"), DefaultPartitioner()
    for key in KEYS:
        assert ours(key, ids, ids) == plain(key, ids, ids)
        assert ours(key, set(ids), ids) == plain(key, sorted(ids), ids)


@each_module
@pytest.mark.parametrize(
    ("available", "expected"), [([], [1, 4, 9]), ([0, 2, 4, 9], [4, 9]), ([1], [1])]
)
def test_unassigned_records_stay_in_the_list(module: Any, available: Any, expected: Any) -> None:
    turns = module.partitioner("java", unassigned="round_robin")
    used = Counter(turns(None, [1, 4, 9], available) for _ in range(60))
    assert used == dict.fromkeys(expected, 60 // len(expected))
    assert module.partitioner("java", unassigned="sticky")(None, [1, 4, 9], available) in expected


@pytest.mark.skipif(not hasattr(kafka.partitioner, "Partitioner"), reason="needs kafka-python 3")
def test_a_view_of_the_cluster_can_hide_partitions() -> None:
    view = SimpleNamespace(topics=lambda: {"orders"}, partitions_for_topic=lambda _: {0, 2, 3})
    view.available_partitions_for_topic = view.partitions_for_topic
    ours, plain = kafka_python.partitioner("java"), kafka.partitioner.DefaultPartitioner()
    for key in KEYS:
        record = ("orders", key, key, None, None, view)
        assert ours.partition(*record) == plain.partition(*record)
