"""The column functions refuse the names that would give wrong partitions."""

from typing import Any

import pandas
import pytest

import copartition
import copartition.pandas
import copartition.polars


@pytest.mark.parametrize(
    ("options", "advice"),
    [
        ({"partitioner": "maxwell"}, "use the partitioner java-string-abs"),
        ({"partitioner": "redpanda-connect"}, "stands for two partitioners"),
        ({"key_format": "json"}, "json-string for text"),
    ],
)
def test_polars_and_pandas_refuse(options: dict[str, Any], advice: str) -> None:
    with pytest.raises(copartition.Error, match=advice):
        copartition.polars.partition("key", 6, **options)
    with pytest.raises(copartition.Error, match=advice):
        copartition.pandas.partition(pandas.Series(["a"]), 6, **options)
