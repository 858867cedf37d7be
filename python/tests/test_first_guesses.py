"""A call that follows the habits of other tools gets an error that shows the call that works."""

import re
from typing import Any

import pytest

import copartition

# The calls below have the wrong types on purpose.
UNTYPED: Any = copartition


def test_a_key_format_as_the_partitioner() -> None:
    with pytest.raises(copartition.Error, match='pass key_format="long" in Python'):
        UNTYPED.partition(42, 6, "long")
    assert copartition.partition(42, 6, key_format="long") == 4


def test_a_tuple_as_one_key() -> None:
    with pytest.raises(copartition.KeyTypeError, match="several parts, pass the text or the bytes"):
        UNTYPED.partition(("acme", 7), 6)


def test_the_count_before_the_name() -> None:
    with pytest.raises(TypeError, match=re.escape("as in Partitioner('java', 6)")):
        UNTYPED.Partitioner(6, "java")
    assert copartition.Partitioner("java", 6).partitions == 6


def test_the_partition_before_the_count() -> None:
    with pytest.raises(TypeError, match=re.escape("write keys_for(6, partition=3)")):
        UNTYPED.keys_for(3, 6)
    assert [key.partition for key in copartition.keys_for(6, partition=3).keys] == [3]
