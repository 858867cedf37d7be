"""Every way to write the call for one key has the same result, although most take a shortcut."""

import copy
import inspect
import pickle
from typing import Any

import pytest

import copartition
from copartition import Partitioner, partition


def test_a_name_gives_its_own_partitioner_also_after_more_names_than_are_kept() -> None:
    # A batch does not take the shortcut, and the legacy hash of kafkajs 1 differs from that of 2.
    old, new = (Partitioner(f"kafkajs@{it}", 997).partition_batch(["user-3"])[0] for it in (1, 2))
    assert old != new
    for patch in [*range(1500), *range(1500)]:
        assert partition("user-3", 997, f"kafkajs@1.0.{patch}") == old
        assert partition("user-3", 997, partitioner=f"kafkajs@2.0.{patch}") == new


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
def test_a_wrong_call_is_refused(arguments: Any, keywords: Any) -> None:
    with pytest.raises(TypeError):
        partition(*arguments, **keywords)


def test_a_wrong_call_of_the_method_is_refused() -> None:
    java: Any = Partitioner("java", 6)
    for call in (java.partition, lambda: java.partition(key="a"), lambda: java.partition("a", 6)):
        with pytest.raises(TypeError):
            call()


def test_keywords_that_are_made_at_run_time_work() -> None:
    keywords: Any = {"KEY".lower(): "user-3"}
    assert partition(partitions=6, partitioner="librdkafka", **keywords) == 0


def test_the_shortcuts_have_their_signatures() -> None:
    assert list(inspect.signature(partition).parameters)[2:] == ["partitioner", "key_format"]
    assert list(inspect.signature(Partitioner.partition).parameters)[1:] == ["key", "key_format"]
    assert pickle.loads(pickle.dumps(partition)) is partition


def test_settings_and_the_rows_of_the_tables_can_be_pickled() -> None:
    pairs = [("librdkafka", "java"), ("sarama@1.40.0", "java"), ("IBM/sarama", "kafkajs@1")]
    for row in [*(copartition.settings(*pair) for pair in pairs), *copartition.clients()]:
        assert pickle.loads(pickle.dumps(row)) == row == copy.deepcopy(row)
    for row in copartition.partitioners():
        assert pickle.loads(pickle.dumps(row)).name == row.name
