"""Tests `bool()` of the topic analysis results.

The result of a check is true exactly if the CLI would exit with 0, so a test can `assert` it.
"""

import pickle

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
    assert copartition.plan(6, to=12, keys=[])
