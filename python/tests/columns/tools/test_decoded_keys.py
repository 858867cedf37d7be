"""Tests that topic analysis tells Arrow columns of text from those of bytes."""

import pyarrow as pa  # type: ignore[import-untyped]

import copartition


def test_only_a_column_of_strings_may_hold_decoded_keys() -> None:
    keys = [str(number) for number in range(100)]
    observed = [copartition.partition(key, 12, key_format="long") for key in keys]
    for text in (pa.string(), pa.large_string(), pa.string_view()):
        assert copartition.verify(pa.array(keys, text), observed, 12).passed is None
    assert copartition.verify(pa.array(keys).dictionary_encode(), observed, 12).passed is None
    assert copartition.verify(pa.array(keys, pa.binary()), observed, 12).passed is False
