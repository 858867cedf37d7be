"""Kafka's partition as a column of PySpark, jobs whose partitions are Kafka's, and questions about
topics whose records are in a data frame.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import tee
from typing import TYPE_CHECKING, Any

import copartition
from copartition import Partitioner, Topic
from copartition._native import DropIn
from copartition._requirement import requirement

with requirement(
    "copartition.spark needs PySpark 4.1 or later and pyarrow",
    "'pyspark[sql]'",
    "pyarrow",
    "pyspark",
):
    import pyarrow  # type: ignore[import-untyped]
    from pyspark.sql import functions as sql
    from pyspark.sql.functions import arrow_udf  # type: ignore[attr-defined]
    from pyspark.sql.types import TimestampType

if TYPE_CHECKING:
    from copartition import KeyFormat
    from copartition.results import Identified, SplitKeys, Spread, Verified
    from pyspark.sql import Column, DataFrame

__all__ = ["identify", "partition", "repartition", "split_keys", "spread", "topic", "verify"]


def partition(
    key: Column | str,
    partitions: int,
    partitioner: str = "java",
    *,
    key_format: KeyFormat | None = None,
) -> Column:
    """Returns the column with the partition of each key: an integer, or null if it is unassigned.

    `key` is a column of strings or binary, or its name. Numbers need a `key_format`, for the
    producer's serializer: `int`, `long` or `short`. The partition of a null key is null unless the
    client hashes null keys. It runs as an Arrow UDF, so that copartition must be installed on the
    executors.

    Raises `Error` with the code `partition_count`, `unknown_partitioner` or `key_not_hashed`, and
    `TypeError`. A key that the client refuses, or of another type, is Spark's `PythonException`
    when the job runs.

    >>> keys = session.createDataFrame([('user-3',), (None,)], 'key string')
    >>> keys.select('key', copartition.spark.partition('key', 6).alias('partition')).collect()
    [Row(key='user-3', partition=5), Row(key=None, partition=None)]
    """
    place = _partitioner(partitioner, partitions, key_format)

    def placed(keys: pyarrow.Array) -> pyarrow.Array:
        return place.partition_batch(keys, key_format=key_format)

    return _udf(placed)(key)


def repartition(
    frame: DataFrame,
    key: Column | str,
    partitions: int,
    partitioner: str = "java",
    *,
    key_format: KeyFormat | None = None,
) -> DataFrame:
    """Returns the rows in the same partitions as in the topic.

    Partition 0 of the job has exactly the keys of Kafka's partition 0, and so on. Partitions
    without keys are empty. The other arguments are those of `partition`. Spark shuffles the rows
    once.

    Raises the same as `partition`. If the key of a row does not decide the partition, the job fails
    with Spark's `PythonException` and the error `unassigned`: filter such rows out before.

    >>> keys = session.createDataFrame([('user-1',), ('user-3',), ('user-4',)], 'key string')
    >>> copartition.spark.repartition(keys, 'key', 6).rdd.glom().collect()
    [[], [Row(key='user-4')], [Row(key='user-1')], [], [], [Row(key='user-3')]]
    """
    place = _partitioner(partitioner, partitions, key_format)

    def placed(keys: pyarrow.Array) -> pyarrow.Array:
        ids = place.partition_batch(keys, key_format=key_format)
        if ids.null_count:
            # Spark would use partition 0 for a null. This raises the core's error instead.
            key = keys[ids.is_null().index(True).as_py()].as_py()
            strict = DropIn(place.name, "error")
            strict.partition_of(str(key) if isinstance(key, int) else key, place.partitions)
        return ids

    return frame.repartitionById(place.partitions, _udf(placed)(key))


def identify(
    frame: DataFrame,
    partitions: int,
    *,
    key: Column | str = "key",
    partition: Column | str = "partition",
    label: Column | str | None = None,
    offset: Column | str | None = None,
    timestamp: Column | str | None = None,
    key_format: KeyFormat | None = None,
    key_memory: int | str | None = None,
) -> Identified:
    """Finds the partitioners that wrote a topic whose records are rows.

    The columns `key` and `partition` have the record's key and the partition that it is on, as those
    of Spark's Kafka source. `partitions` is the topic's current count. The others, and the answer,
    are as for `copartition.identify`; a `timestamp` can be Spark's own. They are columns, or their
    names.

    Spark counts the records of each key on each partition. The driver reads these counts, and never
    has all of them in memory.

    Raises the same as `copartition.identify`.

    >>> rows = [(f'user-{n}', copartition.partition(f'user-{n}', 12)) for n in range(40)]
    >>> records = session.createDataFrame(rows, 'key string, partition int')
    >>> print(copartition.spark.identify(records, 12))
    matches java (murmur2) for all 40 keys
    """
    counts = _counts(frame, key, partition, label=label, offset=offset, timestamp=timestamp)
    return copartition.identify(
        partitions=partitions, key_format=key_format, key_memory=key_memory, **counts
    )


def split_keys(
    frame: DataFrame,
    partitions: int,
    *,
    key: Column | str = "key",
    partition: Column | str = "partition",
    offset: Column | str | None = None,
    timestamp: Column | str | None = None,
    tombstone: Column | str | None = None,
    key_format: KeyFormat | None = None,
    key_memory: int | str | None = None,
) -> SplitKeys:
    """Finds the keys that are on more than one partition of a topic whose records are rows.

    `tombstone` is whether the record has no value. The others are as for `identify`.

    >>> records = session.createDataFrame([('a', 2), ('b', 1), ('a', 0)], 'key string, partition int')
    >>> copartition.spark.split_keys(records, 6).split[0].key
    'a'
    """
    log = {"offset": offset, "timestamp": timestamp, "tombstone": tombstone}
    counts = _counts(frame, key, partition, **log)
    return copartition.split_keys(
        partitions=partitions, key_format=key_format, key_memory=key_memory, **counts
    )


def spread(
    frame: DataFrame,
    partitions: int,
    partitioner: str | None = None,
    *,
    key: Column | str = "key",
    partition: Column | str | None = None,
    key_format: KeyFormat | None = None,
    top: int = 10,
    key_memory: int | str | None = None,
) -> Spread:
    """Counts how rows would spread over a topic's partitions, and explains why.

    With the column `partition`, a record is counted on the partition that it has there. The
    others are as for `identify` and `copartition.spread`.

    >>> records = session.createDataFrame([('user-1',), ('user-2',), ('user-3',)], 'key string')
    >>> [load.records for load in copartition.spark.spread(records, 6).per_partition]
    [0, 0, 2, 0, 0, 1]
    """
    counts = _counts(frame, key, partition)
    return copartition.spread(
        partitions=partitions,
        partitioner=partitioner,
        key_format=key_format,
        top=top,
        key_memory=key_memory,
        **counts,
    )


def verify(
    frame: DataFrame,
    partitions: int,
    partitioner: str = "java",
    *,
    key: Column | str = "key",
    partition: Column | str = "partition",
    key_format: KeyFormat | None = None,
    max_mismatch: int | str | None = None,
    min_keys: int | None = None,
    top: int = 10,
    key_memory: int | str | None = None,
) -> Verified:
    """Checks whether rows are on the partitions where a partitioner puts them.

    The columns are as for `identify`, and the others as for `copartition.verify`. Filter the rows
    before to check only newer ones. The answer lists any `top` mismatches, and their `line` has no
    meaning.

    >>> records = session.createDataFrame([('user-1', 2), ('user-3', 0)], 'key string, partition int')
    >>> checked = copartition.spark.verify(records, 6)
    >>> checked.passed, checked.wrong_records, checked.mismatches[0].key
    (False, 1, 'user-3')
    """
    return copartition.verify(
        partitions=partitions,
        partitioner=partitioner,
        key_format=key_format,
        max_mismatch=max_mismatch,
        min_keys=min_keys,
        top=top,
        key_memory=key_memory,
        **_counts(frame, key, partition),
    )


def topic(
    frame: DataFrame,
    name: str,
    partitions: int,
    *,
    key: Column | str = "key",
    partition: Column | str = "partition",
    key_format: KeyFormat | None = None,
) -> Topic:
    """Makes a topic for `copartition.compare` from rows.

    `name` is the topic's. The others are as for `identify`.

    >>> def topic(name, partitioner):
    ...     place = copartition.Partitioner(partitioner, 12).partition
    ...     rows = [(f'user-{n}', place(f'user-{n}')) for n in range(40)]
    ...     records = session.createDataFrame(rows, 'key string, partition int')
    ...     return copartition.spark.topic(records, name, 12)
    >>> found = copartition.compare(topic('orders', 'java'), topic('payments', 'librdkafka'))
    >>> found.comparisons[0].copartitioned
    'no'
    """
    counts = _counts(frame, key, partition)
    return Topic(name, partitions=partitions, key_format=key_format, **counts)


def _counts(
    frame: DataFrame,
    key: Column | str,
    partition: Column | str | None,
    *,
    label: Column | str | None = None,
    **order: Column | str | None,
) -> dict[str, Any]:
    """Counts the records of each key on each partition. Returns the columns of these counts.

    `order` has the columns that say which record came first. Each count then has two rows: the last
    record, and the first one, which stands for all others too.
    """
    places = _named(frame, keys=key, observed=partition, labels=label)
    orders = _named(frame, **{f"{name}s": column for name, column in order.items()})
    if not orders:
        counted = (
            frame.select(*places.values()).groupBy(*places).agg(sql.count("*").alias("weights"))
        )
        return _columns(counted)
    records = frame.select(*places.values(), sql.struct(*orders.values()).alias("record"))
    counted = records.groupBy(*places).agg(
        sql.count("*").alias("records"),
        sql.min("record").alias("first"),
        sql.max("record").alias("last"),
    )
    first = sql.struct("first.*", (sql.col("records") - 1).alias("weights"))
    last = sql.struct("last.*", sql.lit(1).cast("long").alias("weights"))
    rows = counted.select(*places, sql.explode(sql.array(first, last)).alias("row"))
    return _columns(rows.select(*places, "row.*"))


def _named(frame: DataFrame, **columns: Column | str | None) -> dict[str, Column]:
    """Gives columns these names. Spark's own times become milliseconds since 1970."""
    named = {}
    for name, given in columns.items():
        if given is not None:
            column = sql.col(given) if isinstance(given, str) else given
            [field] = frame.select(column).schema
            is_time = isinstance(field.dataType, TimestampType)
            named[name] = (sql.unix_millis(column) if is_time else column).alias(name)
    return named


def _columns(frame: DataFrame) -> dict[str, Iterator[Any]]:
    """Returns the values of each column. The driver has only the rows of one batch at a time."""

    def values(batches: Iterator[Any], index: int) -> Iterator[Any]:
        for batch in batches:
            yield from pyarrow.ipc.open_stream(batch.rows).read_all().column(index).to_pylist()

    batches = frame.mapInArrow(_written, "rows binary").toLocalIterator(prefetchPartitions=True)
    copies = tee(batches, len(frame.columns))
    return {name: values(copies[index], index) for index, name in enumerate(frame.columns)}


def _written(batches: Iterator[pyarrow.RecordBatch]) -> Iterator[pyarrow.RecordBatch]:
    """Writes each batch into one value: Spark would make a Python object of each row.

    A task holds all that it returns. Compressed, it is as small as what Spark gave to the task.
    """
    options = pyarrow.ipc.IpcWriteOptions(compression="lz4")
    for batch in batches:
        file = pyarrow.BufferOutputStream()
        with pyarrow.ipc.new_stream(file, batch.schema, options=options) as writer:
            writer.write_batch(batch)
        yield pyarrow.record_batch([[file.getvalue().to_pybytes()]], ["rows"])


def _partitioner(name: str, partitions: int, key_format: KeyFormat | None) -> Partitioner:
    place = Partitioner(name, partitions)
    # Checks the key format now, not when a job runs.
    place.partition_batch((), key_format=key_format)
    return place


def _udf(function: Callable[[pyarrow.Array], pyarrow.Array]) -> Callable[[Column | str], Column]:
    udf: Callable[[Column | str], Column] = arrow_udf(function, "int")
    return udf
