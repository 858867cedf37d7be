"""Uses the deprecated names as an old program would. These calls must keep working unchanged."""

from typing import Any

import pytest

import copartition
from copartition import aiokafka, confluent, kafka_python, results


def test_old_analysis_functions_and_result_fields_still_work() -> None:
    split = copartition.split(["a", "a", None], [2, 0, 1], 6, labels=["x", "y", "z"])
    assert (split.split_keys, split.missing_key_records) == (1, 1)

    moved: results.Moved = copartition.moves(6, to=12, keys=["user-1", None])
    side: results.MovedSide = moved.from_
    assert (moved.moved_keys, moved.missing_key_records) == (1, 1)
    assert side.taken_for == side.resolved_to
    assert moved.checklist == moved.checklists[0].steps
    null_key_after = moved.missing_key.to
    assert (null_key_after.policy, null_key_after.placement) == ("unkeyed:built_in", "unkeyed")

    diagnosed = copartition.doctor("librdkafka")
    assert isinstance(diagnosed, results.Diagnosed)
    assert diagnosed.missing_key == "unkeyed:sticky"
    assert diagnosed.like and diagnosed.like.same_missing_key

    assert copartition.verify(["user-3", None], [5, 0], 6).unkeyed_records == 1
    spread: results.SpreadOut = copartition.spread(["user-3", None], 6)
    assert isinstance(spread.hash_luck, results.HashLuck)
    assert spread.to_dict()["unkeyed_records"] == 1


def test_moves_assumes_java_even_if_another_partitioner_wrote_the_records() -> None:
    keys = [f"user-{n}" for n in range(40)]
    observed = [copartition.partition(key, 12, "librdkafka") for key in keys]
    assert copartition.moves(12, to=24, keys=keys, observed=observed).from_.partitioner == "java"


def test_missing_key_attributes_return_the_old_policy_names() -> None:
    assert copartition.Partitioner("java", 6).missing_key == "unkeyed:built_in"
    assert copartition.Partitioner("librdkafka:murmur2", 6).missing_key == "hashed_as_empty"
    assert copartition.partitioners()[0].missing_key == "unkeyed:built_in"
    assert copartition.clients()[0].missing_key == "unkeyed:built_in"
    differs = copartition.settings("franz-go", like="sarama:hash").missing_key_differs
    assert differs == ("unkeyed:sticky", "unkeyed:random")


def test_the_keyword_unkeyed_is_accepted_in_place_of_unassigned() -> None:
    old_keyword: dict[str, Any] = {"unkeyed": "error"}
    for module in (aiokafka, kafka_python):
        for drop_in in (module.partitioner(**old_keyword), module.Partitioner(**old_keyword)):
            assert (drop_in.partitioner, drop_in.unkeyed) == ("java", "error")
    for producer in (
        confluent.Producer({}, partitioner="java", **old_keyword),
        confluent.SerializingProducer({}, partitioner="java", **old_keyword),
    ):
        with pytest.raises(copartition.Error, match="without a key"):
            producer.produce("orders", value=b"no key")
    with pytest.raises(TypeError, match="pass only unassigned"):
        aiokafka.partitioner(unassigned="sticky", **old_keyword)
    round_robin: dict[str, Any] = {"unkeyed": "round-robin"}
    assert copartition.spread([None], 6, **round_robin).assigned_records == 1


def test_old_function_names_are_in_all_but_not_in_dir() -> None:
    assert {"doctor", "moves", "split"} <= set(copartition.__all__) - set(dir(copartition))
