"""The recipe of docs/columns/ for DataFusion, with what the real clients answer."""

from typing import Any

import datafusion
import pyarrow as pa  # type: ignore[import-untyped]
import pytest

import copartition


@pytest.mark.parametrize("client", ["java", "sarama:hash", "librdkafka:murmur2"])
def test_datafusion_places_as_the_client(columns: list[Any], client: str) -> None:
    [column] = [it for it in columns if (it.client, it.partitions) == (client, 12)]
    assert len(column.keys) >= 100
    keys = pa.array(column.keys, pa.binary())

    place = copartition.Partitioner(client, 12).partition_batch
    function = datafusion.udf(place, [pa.binary()], pa.int32(), "immutable", "kafka_partition")
    context = datafusion.SessionContext()
    context.register_udf(function)
    context.from_arrow(pa.table({"row": range(len(keys)), "key": keys}), "keys")
    placed = context.sql("SELECT kafka_partition(key) AS p FROM keys ORDER BY row").to_pydict()
    assert placed["p"] == column.expected
