"""Tests pyarrow scalars as keys, which a program gets by iterating over an Arrow column."""

from typing import Any

import pyarrow as pa  # type: ignore[import-untyped]
import pytest

import copartition

TYPES = [pa.string(), pa.large_binary(), pa.string_view(), pa.int64(), pa.float64(), pa.null()]


@pytest.mark.parametrize("arrow_type", TYPES, ids=str)
@pytest.mark.parametrize("key_format", [None, "long", "uuid", "boolean"])
def test_a_null_scalar_is_a_null_key(arrow_type: Any, key_format: Any) -> None:
    null = pa.scalar(None, arrow_type)
    java = copartition.Partitioner("java", 6)
    assert copartition.partition(null, 6, key_format=key_format) is None
    assert copartition.partition(null, 6, "librdkafka:murmur2", key_format=key_format) == 3
    assert java.partition(null, key_format=key_format) is None
    assert java.partition_batch([null], key_format=key_format) == [None]
    assert java.hash_batch(iter([null]), key_format=key_format) == [None]
    with pytest.raises(copartition.KeyTypeError, match="got a null"):
        copartition.murmur2(null, key_format=key_format)


def test_iterating_over_a_column_distinguishes_empty_keys_from_null_keys() -> None:
    assert [copartition.partition(key, 6) for key in pa.array(["user-3", "", None])] == [5, 3, None]


@pytest.mark.parametrize("key_format", [None, "utf8"])
def test_a_null_scalar_in_only_is_rejected_like_none(key_format: Any) -> None:
    only = [pa.scalar(None, pa.string())]
    with pytest.raises(copartition.KeyTypeError, match=r"only\[0\].*got a null"):
        copartition.verify(["user-3", ""], [5, 3], 6, only=only, key_format=key_format)
