"""The recipes of docs/columns/ for Dask and Ray, with what the real clients answer."""

import logging
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import dask
import dask.dataframe
import pandas
import pyarrow  # type: ignore[import-untyped]
import pytest

import copartition
import copartition.pandas

# Ray sets what it has deprecated itself.
pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

CLIENTS = ("java", "sarama:hash", "librdkafka:murmur2")


@pytest.fixture(scope="module")
def ray() -> Iterator[Any]:
    settings = (Path(__file__).parents[4] / "tests/ray.env").read_text()
    with pytest.MonkeyPatch.context() as patch:
        for name, value in re.findall(r"^(\w+)=(.*)", settings, re.M):
            patch.setenv(name, value)
        # Ray reads some of these settings when it is imported.
        import ray

        ray.init(
            num_cpus=1, include_dashboard=False, log_to_driver=False, logging_level=logging.ERROR
        )
        yield ray
        ray.shutdown()


@pytest.fixture(params=CLIENTS)
def column(request: pytest.FixtureRequest, columns: list[Any]) -> Any:
    [column] = [it for it in columns if (it.client, it.partitions) == (request.param, 12)]
    assert len(column.keys) >= 100
    return column


def table_of(column: Any) -> Any:
    keys = pyarrow.array(column.keys, pyarrow.binary())
    return pyarrow.table({"row": range(len(keys)), "key": keys})


def test_dask_places_as_the_client(column: Any) -> None:
    keys = pandas.DataFrame({"key": pandas.Series(column.keys, dtype=object)})
    # Dask would decode them.
    with dask.config.set({"dataframe.convert-string": False}):
        from_pandas: Any = dask.dataframe.from_pandas
        frame = from_pandas(keys, npartitions=3)
        placed = frame["key"].map_partitions(
            copartition.pandas.partition, 12, column.client, meta=("partition", "Int32")
        )
        got = placed.compute()
    assert got.dtype == "Int32"
    assert [None if it is pandas.NA else int(it) for it in got] == column.expected


def test_ray_places_as_the_client(column: Any, ray: Any) -> None:
    partitioner = copartition.Partitioner(column.client, 12)

    def with_partition(table: Any) -> Any:
        return table.append_column("partition", partitioner.partition_batch(table["key"]))

    keys = ray.data.from_arrow(table_of(column))
    rows = keys.map_batches(with_partition, batch_format="pyarrow", batch_size=50).take_all()
    placed = {row["row"]: row["partition"] for row in rows}
    assert placed == dict(enumerate(column.expected))
