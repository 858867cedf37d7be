"""Spark: a driver, two workers of their own processes, and Kafka's partitions."""

import doctest
import inspect
import os
import subprocess
import sys
from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import pytest
from pyspark.errors import PythonException
from pyspark.sql import SparkSession
from pyspark.sql import functions as sql

import copartition
from copartition import spark

CLUSTER = "local-cluster[2,1,1024]"


@pytest.fixture(scope="module")
def session() -> Iterator[SparkSession]:
    # Its workers would take another Python.
    os.environ["PYSPARK_PYTHON"] = sys.executable
    settings: dict[str, bool | float | int | str | None] = {
        "spark.driver.host": "127.0.0.1",
        # An error is what some tests wait for.
        "spark.task.maxFailures": 1,
        "spark.ui.enabled": False,
    }
    session = SparkSession.builder.master(CLUSTER).config(map=settings).getOrCreate()
    session.sparkContext.setLogLevel("OFF")
    yield session
    session.stop()


def test_every_placement_is_the_clients_own(
    session: SparkSession, columns: list[Any], cases: Counter[str]
) -> None:
    # Not every client could be asked about every key.
    of_keys: dict[Any, list[Any]] = defaultdict(list)
    for column in columns:
        if column.partitions == 12:
            of_keys[tuple(column.keys)].append(column)
    ran = 0
    for keys, asked in of_keys.items():
        frame = session.createDataFrame([*enumerate(keys)], "row int, key binary")
        placed = [
            spark.partition("key", it.partitions, it.client).alias(str(index))
            for index, it in enumerate(asked)
        ]
        rows = sorted(frame.repartition(2).select("row", *placed).collect())
        for index, it in enumerate(asked):
            assert [row[1 + index] for row in rows] == it.expected, it.client
            ran += len(rows)
    assert ran >= 14_000
    cases["placements by spark"] += ran


@pytest.mark.parametrize("partitions", [12, 100])
@pytest.mark.parametrize("client", ["java", "librdkafka:consistent", "sarama:hash"])
def test_a_jobs_partitions_are_kafkas(
    session: SparkSession, columns: list[Any], client: str, partitions: int
) -> None:
    [column] = [it for it in columns if (it.client, it.partitions) == (client, partitions)]
    expected = {
        key: partition
        for key, partition in zip(column.keys, column.expected, strict=True)
        if partition is not None and key is not None
    }
    assert len(expected) >= 100
    frame = session.createDataFrame([(key,) for key in expected], "key binary")
    placed = frame.transform(spark.repartition, "key", partitions, client)
    assert placed.rdd.getNumPartitions() == partitions
    # What each task of the job itself is given, also those that are given nothing.
    tasks = placed.rdd.glom().collect()
    got = {bytes(row.key): task for task, rows in enumerate(tasks) for row in rows}
    assert got == expected
    assert sum(map(len, tasks)) == len(expected)
    if partitions == 100:
        assert [] in tasks
    ids = placed.select("key", sql.spark_partition_id().alias("id")).collect()
    assert {bytes(row.key): row.id for row in ids} == expected


def test_text_is_its_utf8(session: SparkSession, java: Any) -> None:
    texts, expected = java.of_text()
    frame = session.createDataFrame([*enumerate(texts)], "row int, key string")
    rows = sorted(frame.select("row", spark.partition(frame.key, 12)).collect())
    assert [row[1] for row in rows] == expected


def test_null_is_a_null_key_and_placed_like_by_the_client(session: SparkSession) -> None:
    frame = session.createDataFrame([(None,)], "key string")
    placed = frame.select(
        spark.partition("key", 6), spark.partition("key", 6, "librdkafka:murmur2")
    )
    assert [tuple(row) for row in placed.collect()] == [(None, 3)]
    hashed = spark.repartition(frame, "key", 6, "librdkafka:murmur2")
    assert hashed.select(sql.spark_partition_id()).collect() == [(3,)]


def test_numbers_are_keys_in_the_format_that_is_said(session: SparkSession) -> None:
    frame = session.createDataFrame([(42, 42)], "i int, l long")
    placed = frame.select(
        spark.partition("i", 12, key_format="int"), spark.partition("l", 12, key_format="long")
    )
    assert [tuple(row) for row in placed.collect()] == [(0, 4)]
    job = spark.repartition(frame, "l", 12, key_format="long")
    assert job.select(sql.spark_partition_id()).collect() == [(4,)]


@pytest.mark.parametrize(
    ("keys", "type", "partitioner", "text"),
    [
        ([None], "string", "java", "java assigns no partition to a record without a key"),
        ([""], "string", "librdkafka", "assigns no partition to an empty key"),
        (["a"], "string", "kafka-go:round_robin", "assigns no partition to any key"),
        ([42], "int", "java", "keys must be text or bytes"),
    ],
)
def test_a_row_that_has_no_place_is_an_error_of_spark(
    session: SparkSession, keys: list[Any], type: str, partitioner: str, text: str
) -> None:
    frame = session.createDataFrame([(key,) for key in keys], f"key {type}")
    with pytest.raises(PythonException, match=text):
        spark.repartition(frame, "key", 6, partitioner).collect()


def test_a_refused_key_is_an_error_of_spark(session: SparkSession, refused_null_key: str) -> None:
    frame = session.createDataFrame([(None,)], "key string")
    with pytest.raises(PythonException, match=refused_null_key):
        spark.repartition(frame, "key", 6, "pykafka:hashing").collect()


def test_a_struct_with_one_field_is_refused(session: SparkSession) -> None:
    frame = session.createDataFrame([(("user-3",),)], "key struct<id: string>")
    for job in (frame.select(spark.partition("key", 6)), spark.repartition(frame, "key", 6)):
        with pytest.raises(PythonException, match="got a struct: select the field"):
            job.collect()
    with pytest.raises(copartition.KeyTypeError):
        spark.spread(frame, 6)
    assert frame.select(spark.partition("key.id", 6)).collect()[0][0] == 5


def test_invalid_arguments_besides_the_keys_are_errors_at_once(session: SparkSession) -> None:
    frame = session.createDataFrame([("a",)], "key string")
    for arguments in ((0,), (6, "jav"), (6, "java", "integer")):
        rest: Any = arguments[:2]
        format: Any = arguments[2] if len(arguments) == 3 else None
        with pytest.raises(copartition.Error):
            spark.partition("key", *rest, key_format=format)
        with pytest.raises(copartition.Error):
            spark.repartition(frame, "key", *rest, key_format=format)
    with pytest.raises(TypeError):
        spark.partition("key", True)


def test_answers_about_a_topic_are_those_of_one_machine(session: SparkSession) -> None:
    java, librdkafka = (copartition.Partitioner(name, 12) for name in ("java", "librdkafka"))
    start = datetime(2026, 12, 1, tzinfo=timezone.utc)
    rows: list[Any] = []
    for number in range(30_000):
        key = None if number % 100 == 0 else f"user-{number % 7_001}"
        service, place = ("billing", librdkafka) if number % 50 == 7 else ("orders", java)
        partition = place.partition(key) if key else number % 12
        time = start + timedelta(seconds=number)
        rows.append((key, partition, service, number, time, number % 1_000 == 7))
    shape = "key string, partition int, service string, offset long, timestamp timestamp, deleted boolean"
    frame = session.createDataFrame(rows, shape).repartition(4)
    keys, observed, services, offsets, times, deleted = map(list, zip(*rows, strict=True))

    log: Any = {"offset": "offset", "timestamp": "timestamp"}
    columns: Any = {"offsets": offsets, "timestamps": [int(it.timestamp() * 1000) for it in times]}
    found = spark.identify(frame, 12, label="service", **log)
    alone = copartition.identify(keys, observed, 12, labels=services, **columns)
    assert found.to_dict() == alone.to_dict()
    assert str(found).startswith("two partitioners wrote this topic")

    split = spark.split_keys(frame, 12, tombstone="deleted", **log)
    assert split == copartition.split_keys(keys, observed, 12, tombstones=deleted, **columns)
    assert split.split_keys > 500

    verified = spark.verify(frame, 12, top=0)
    assert verified.to_dict() == copartition.verify(keys, observed, 12, top=0).to_dict()
    assert verified.wrong_records > 500
    [mismatch] = spark.verify(frame, 12, top=1).mismatches
    assert (mismatch.key, mismatch.partition) in zip(keys, observed, strict=True)

    counted = spark.spread(frame, 12, partition="partition")
    # The rows that it read are counts.
    assert counted.to_dict() | {"rows": len(rows)} == (
        copartition.spread(keys, 12, observed=observed).to_dict()
    )
    orders, payments = (
        copartition.Topic(name, keys, places, 12)
        for name, places in (("orders", observed), ("payments", [0] * len(keys)))
    )
    compared = copartition.compare(spark.topic(frame, "orders", 12), payments)
    assert compared.to_dict() == copartition.compare(orders, payments).to_dict()


def test_each_key_of_a_large_topic_is_read(session: SparkSession) -> None:
    """COPARTITION_SPARK_KEYS=30000000 takes more memory than a worker has, and minutes."""
    keys = int(os.environ.get("COPARTITION_SPARK_KEYS", 200_000))
    rows = session.range(keys).select("id", sql.concat(sql.lit("user-"), "id").alias("key"))
    is_lost, java = sql.col("id") % 10_007 == 7, spark.partition("key", 12)
    topic = rows.withColumn("partition", sql.when(is_lost, 0).otherwise(java))
    found = spark.verify(topic, 12, top=0)
    lost = sum(
        copartition.partition(f"user-{number}", 12) != 0 for number in range(7, keys, 10_007)
    )
    assert (found.records, found.wrong_records) == (keys, lost)


@pytest.mark.parametrize("name", spark.__all__)
def test_docstring_examples_print_what_they_show(session: SparkSession, name: str) -> None:
    text = inspect.getdoc(getattr(spark, name))
    assert text
    names = {"copartition": copartition, "session": session}
    test = doctest.DocTestParser().get_doctest(text, names, name, None, 0)
    results = doctest.DocTestRunner().run(test)
    assert (results.failed, results.attempted > 0) == (0, True)


def test_a_strict_checker_agrees_with_the_module_and_its_test(tmp_path: Path) -> None:
    for checked in (["-m", spark.__name__], [__file__]):
        mypy = [sys.executable, "-m", "mypy", "--strict", *checked]
        done = subprocess.run(mypy, cwd=tmp_path, capture_output=True, text=True, check=False)
        assert "Success: no issues found in" in done.stdout, done.stdout


def test_a_tool_that_never_hashes_the_key_is_refused_before_the_job_runs() -> None:
    with pytest.raises(copartition.Error, match="use the partitioner java-string-abs"):
        spark.partition("key", 6, "maxwell")
