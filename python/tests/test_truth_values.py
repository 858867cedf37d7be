"""Tests `bool()` of the topic analysis results.

The result of a check is true exactly if the CLI would exit with 0, so a test can `assert` it.
"""

import pickle

import pytest
from kafka.partitioner.default import murmur2  # type: ignore[import-untyped]

import copartition
from copartition import Topic

KEYS = [f"user-{number}" for number in range(200)]
# The partition of each key, out of 6, with two different partitioners.
JAVA = [(murmur2(key.encode()) & 0x7FFFFFFF) % 6 for key in KEYS]
LIBRDKAFKA = copartition.Partitioner("librdkafka", 6).partition_batch(KEYS)


def test_compare_is_true_only_for_topics_that_are_co_partitioned() -> None:
    orders = Topic("orders", KEYS, JAVA, 6)
    assert copartition.compare(orders, Topic("payments", KEYS, JAVA, 6))
    assert not copartition.compare(orders, Topic("payments", KEYS, LIBRDKAFKA, 6))
    assert not copartition.compare(orders, Topic("payments", KEYS, JAVA, 12))
    assert not copartition.compare(orders, Topic("payments", [], [], 6))


def test_each_comparison_of_two_topics_is_true_only_if_they_are_co_partitioned() -> None:
    orders = Topic("orders", KEYS, JAVA, 6)
    assert all(copartition.compare(orders, Topic("payments", KEYS, JAVA, 6)).comparisons)
    assert not any(copartition.compare(orders, Topic("payments", KEYS, LIBRDKAFKA, 6)).comparisons)


def test_other_checks_are_true_only_if_the_partitioners_agree() -> None:
    for check in (copartition.verify, copartition.identify, copartition.split_keys):
        assert check(KEYS, JAVA, 6)
        assert not check(KEYS * 2, JAVA + LIBRDKAFKA, 6)
        assert not pickle.loads(pickle.dumps(check(KEYS * 2, JAVA + LIBRDKAFKA, 6)))
    assert copartition.check_config("librdkafka", ["partitioner=murmur2_random"])
    assert not copartition.check_config("librdkafka", ["partitioner=murmur3"])
    assert copartition.check_config("librdkafka", ["partitioner=murmur2_random\n"])
    assert not copartition.check_config("librdkafka", {"partitioner": "murmur2_random\n"})
    assert not copartition.check_config("librdkafka", like="java")


def test_results_that_are_not_checks_are_always_true() -> None:
    assert copartition.spread([], 6)


def test_a_history_with_times_reports_the_records_that_it_could_not_date() -> None:
    grown = [(murmur2(key.encode()) & 0x7FFFFFFF) % 12 for key in KEYS]
    old = sum(partition >= 6 for partition in grown)
    history = "6,12@100"
    undated = copartition.verify(KEYS, JAVA, 12, history=history)
    assert (undated.passed, undated.undated_records) == (None, old)
    assert f"{old} of 200 records fit only an earlier partition count" in str(undated)
    for found in (
        copartition.verify(KEYS, JAVA, 12, history=history, timestamps=[99] * 200),
        copartition.verify(KEYS, JAVA, 12, history="6,12"),
        copartition.verify(KEYS, JAVA, 12, history="3,6@100,12"),
        copartition.verify(KEYS, grown, 12, history=history),
    ):
        assert (found.passed, found.undated_records) == (True, None)
    assert copartition.verify(KEYS, LIBRDKAFKA, 12, history=history).passed is False


def test_entries_with_the_weight_0_are_not_records() -> None:
    for check in (copartition.verify, copartition.identify, copartition.split_keys):
        found = check(KEYS * 2, JAVA + LIBRDKAFKA, 6, weights=[1] * 200 + [0] * 200)
        assert found == check(KEYS, JAVA, 6)


def test_a_replacement_character_is_taken_as_sent() -> None:
    assert copartition.split_keys(["\ufffd"] * 2, [1, 2], 6).passed is False
    assert copartition.split_keys(["\ufffd".encode()] * 2, [1, 2], 6).passed is False


def test_the_other_keys_show_that_the_selected_keys_are_decoded() -> None:
    keys = [str(number) for number in range(1000, 1200)]
    longs = [(murmur2(int(key).to_bytes(8, "big")) & 0x7FFFFFFF) % 12 for key in keys]
    for count in (3, 200):
        found = copartition.verify(keys[:count], longs[:count], 12, only=keys[:2])
        assert (found.passed, found.suggested_key_format) == (None, "long")
    assert copartition.verify(keys, longs, 12, only=keys[:2], key_format="long")
    assert copartition.verify(keys, longs, 12, only=keys[:2], key_format="utf8").passed is False
    # Neither the text nor the long belongs on partition 0.
    assert copartition.verify(keys, [0, *longs[1:]], 12, only=keys[:2]).passed is False


def test_since_explains_that_a_negative_timestamp_is_none() -> None:
    with pytest.raises(ValueError, match=r"keys\[1\].*a time of 0 or more for each record"):
        copartition.verify(KEYS[:2], JAVA[:2], 6, timestamps=[0, -1], since=0)
    assert copartition.verify(KEYS[:1], JAVA[:1], 6, timestamps=[0], since=0)
