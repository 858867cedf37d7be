"""Tests that the fast path of `partition` (see `raw/fast_path.rs`) is invisible to callers.

Unusual and invalid calls, introspection and pickling must work as for any other function.
"""

import copy
import inspect
import pickle
import subprocess
import sys
from typing import Any

import pytest

import copartition
from copartition import Partitioner, partition

OVERFLOW_THE_NAME_CACHE = """
from copartition import Partitioner, partition

# Batches do not use the fast path. kafkajs 1 and 2 hash differently.
[in_v1] = Partitioner("kafkajs@1", 997).partition_batch(["user-3"])
[in_v2] = Partitioner("kafkajs@2", 997).partition_batch(["user-3"])
assert in_v1 != in_v2

# These 3,000 names overflow the cache. The second pass finds some of them in it.
for patch in [*range(1500), *range(1500)]:
    assert partition("user-3", 997, f"kafkajs@1.0.{patch}") == in_v1
    assert partition("user-3", 997, partitioner=f"kafkajs@2.0.{patch}") == in_v2
"""


def test_names_resolve_correctly_after_the_name_cache_is_full() -> None:
    # The cache is never emptied. In this process, it would keep later tests off the fast path.
    subprocess.run([sys.executable, "-c", OVERFLOW_THE_NAME_CACHE], check=True, timeout=120)


@pytest.mark.parametrize(
    ("arguments", "keywords"),
    [
        ((), {}),
        (("user-3",), {}),
        (("user-3",), {"partitioner": "java"}),
        (("user-3", 6), {"partitions": 6}),
        (("user-3", 6), {"key": "user-3"}),
        (("user-3", 6), {"partitionr": "java"}),
        (("user-3", 6, b"java"), {}),
        (("user-3", 6, None), {}),
        (("user-3", True), {}),
        (("user-3", 6, "java", "hex"), {}),
    ],
)
def test_invalid_arguments_to_the_function_raise_type_error(arguments: Any, keywords: Any) -> None:
    with pytest.raises(TypeError):
        partition(*arguments, **keywords)


def test_invalid_arguments_to_the_method_raise_type_error() -> None:
    java: Any = Partitioner("java", 6)
    for call in (java.partition, lambda: java.partition(key="a"), lambda: java.partition("a", 6)):
        with pytest.raises(TypeError):
            call()


def test_a_keyword_name_that_is_not_interned_is_accepted() -> None:
    keywords: Any = {"KEY".lower(): "user-3"}
    assert partition(partitions=6, partitioner="librdkafka", **keywords) == 0


def test_the_fast_paths_have_signatures_and_the_function_can_be_pickled() -> None:
    assert list(inspect.signature(partition).parameters)[2:] == ["partitioner", "key_format"]
    assert list(inspect.signature(Partitioner.partition).parameters)[1:] == ["key", "key_format"]
    assert pickle.loads(pickle.dumps(partition)) is partition


def test_settings_and_the_rows_of_the_tables_can_be_pickled() -> None:
    pairs = [("librdkafka", "java"), ("sarama@1.40.0", "java"), ("IBM/sarama", "kafkajs@1")]
    for row in [*(copartition.settings(*pair) for pair in pairs), *copartition.clients()]:
        assert pickle.loads(pickle.dumps(row)) == row == copy.deepcopy(row)
    for row in copartition.partitioners():
        assert pickle.loads(pickle.dumps(row)).name == row.name
