"""Every library that makes Arrow columns, and NumPy's arrays, against the real clients' answers."""

import doctest
import inspect
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from typing import Any

import arro3.core
import duckdb
import nanoarrow  # type: ignore[import-untyped]
import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa  # type: ignore[import-untyped]
import pytest

import copartition

Keys = list[bytes | None]
Texts = list[str | None]


def of_duckdb(keys: pa.Array) -> Any:
    con = duckdb.connect()
    con.register("topic", pa.table({"key": keys, "other": keys}))
    return con.sql("SELECT key FROM topic")


BYTES: dict[str, Callable[[Keys], Any]] = {
    "pyarrow binary": lambda keys: pa.array(keys, pa.binary()),
    "pyarrow large_binary": lambda keys: pa.array(keys, pa.large_binary()),
    "pyarrow binary_view": lambda keys: pa.array(keys, pa.binary_view()),
    "pyarrow dictionary": lambda keys: pa.array(keys, pa.binary()).dictionary_encode(),
    "pyarrow chunks": lambda keys: pa.chunked_array([keys[:7], [], keys[7:]], pa.binary()),
    "pyarrow slice": lambda keys: pa.array([b"x", None, *keys, b"y"], pa.binary())[2:-1],
    "pyarrow table": lambda keys: pa.table({"key": pa.array(keys, pa.binary())}),
    "pyarrow reader": lambda keys: pa.table({"key": pa.array(keys, pa.binary())}).to_reader(5),
    "pyarrow batch": lambda keys: pa.record_batch({"key": pa.array(keys, pa.binary())}),
    "polars Binary": lambda keys: pl.Series(keys, dtype=pl.Binary),
    "polars frame": lambda keys: pl.DataFrame({"key": pl.Series(keys, dtype=pl.Binary)}),
    "polars chunks": lambda keys: pl.concat(
        [pl.Series(it, dtype=pl.Binary) for it in (keys[:9], keys[9:])], rechunk=False
    ),
    "pandas object": lambda keys: pd.Series(keys, dtype=object),
    "pandas ArrowDtype": lambda keys: pd.Series(keys, dtype=pd.ArrowDtype(pa.binary())),
    "pandas frame": lambda keys: pd.DataFrame({"key": keys}),
    "pandas index": lambda keys: pd.Series(keys, index=range(len(keys), 0, -1)),
    "DuckDB BLOB": lambda keys: of_duckdb(pa.array(keys, pa.binary())),
    "nanoarrow": lambda keys: nanoarrow.Array(keys, nanoarrow.binary()),
    "nanoarrow large": lambda keys: nanoarrow.c_array(keys, nanoarrow.large_binary()),
    "arro3": lambda keys: arro3.core.Array(keys, arro3.core.DataType.binary()),
}
TEXTS: dict[str, Callable[[Texts], Any]] = {
    "pyarrow string": lambda keys: pa.array(keys, pa.string()),
    "pyarrow large_string": lambda keys: pa.array(keys, pa.large_string()),
    "pyarrow string_view": lambda keys: pa.array(keys, pa.string_view()),
    "pyarrow dictionary": lambda keys: pa.array(keys).dictionary_encode(),
    "polars String": lambda keys: pl.Series(keys),
    "polars Categorical": lambda keys: pl.Series(keys, dtype=pl.Categorical),
    "polars Enum": lambda keys: pl.Series(
        keys, dtype=pl.Enum(sorted({key for key in keys if key is not None}))
    ),
    "pandas str": lambda keys: pd.Series(keys, dtype="str"),
    "pandas string": lambda keys: pd.Series(keys, dtype="string"),
    "pandas category": lambda keys: pd.Series(keys, dtype="category"),
    "DuckDB VARCHAR": lambda keys: of_duckdb(pa.array(keys)),
    "nanoarrow": lambda keys: nanoarrow.Array(keys, nanoarrow.string()),
    "arro3": lambda keys: arro3.core.Array(keys, arro3.core.DataType.string()),
}


def listed(placed: Any) -> list[int | None]:
    """What a column has, of any library."""
    return pa.array(placed).to_pylist()  # type: ignore[no-any-return]


@pytest.fixture(scope="session")
def kinds(columns: list[Any]) -> list[Any]:
    """One client a rule, over counts of either kind; all of them would take minutes."""
    clients = ("java", "librdkafka:consistent_random", "librdkafka:murmur2", "sarama:hash")
    kinds = [it for it in columns if it.client in clients and it.partitions in (7, 12, 16)]
    assert len(kinds) == 12
    return kinds


@pytest.mark.parametrize("producer", BYTES)
def test_a_column_of_bytes_is_placed_as_the_client_does(producer: str, kinds: list[Any]) -> None:
    for kind in kinds:
        partitioner = copartition.Partitioner(kind.client, kind.partitions)
        column = "key" if "frame" in producer else None
        placed = partitioner.partition_batch(BYTES[producer](kind.keys), column=column)
        assert listed(placed) == kind.expected, kind.client
        hashes = listed(partitioner.hash_batch(BYTES[producer](kind.keys), column=column))
        assert hashes == [None if it is None else partitioner.hash(it) for it in kind.keys]


@pytest.mark.parametrize("producer", TEXTS)
def test_a_column_of_text_is_placed_as_the_client_does(producer: str, kinds: list[Any]) -> None:
    for kind in kinds:
        partitioner = copartition.Partitioner(kind.client, kind.partitions)
        texts, expected = kind.of_text()
        assert len(texts) >= 30
        placed = partitioner.partition_batch(TEXTS[producer](texts))
        assert listed(placed) == expected, kind.client


NUMBERS = [42, 0, -1, None, 2**31 - 1]
WHOLES: dict[str, Callable[[], Any]] = {
    "pyarrow int64": lambda: pa.array(NUMBERS),
    "pyarrow int32": lambda: pa.array(NUMBERS, pa.int32()),
    "polars Int64": lambda: pl.Series(NUMBERS),
    "polars Int32": lambda: pl.Series(NUMBERS, dtype=pl.Int32),
    "pandas Int64": lambda: pd.Series(NUMBERS, dtype="Int64"),
    "DuckDB BIGINT": lambda: of_duckdb(pa.array(NUMBERS)),
    "arro3": lambda: arro3.core.Array(NUMBERS, arro3.core.DataType.int64()),
}


@pytest.mark.parametrize("producer", WHOLES)
def test_a_column_of_numbers_has_the_serializers_bytes(producer: str) -> None:
    java = copartition.Partitioner("java", 1009)
    for name in ("int", "long"):
        keys = [None if it is None else getattr(copartition.key, name)(it) for it in NUMBERS]
        placed = java.partition_batch(WHOLES[producer](), key_format=name)
        assert listed(placed) == java.partition_batch(keys)
        with pytest.raises(copartition.KeyTypeError, match="key_format"):
            java.partition_batch(WHOLES[producer]())


def test_a_result_is_a_column_of_the_same_library() -> None:
    java = copartition.Partitioner("java", 6)
    keys = ["user-1", None, "user-3"]
    frame = pd.DataFrame({"key": keys, "index": [7, 5, 6]}).set_index("index")
    for given, expected in (
        (frame["key"], [2, None, 5]),
        (frame["key"][::-1], [5, None, 2]),
        (pd.Index(keys), [2, None, 5]),
    ):
        placed = java.partition_batch(given)
        assert (type(placed), placed.dtype) == (pd.Series, "Int32")
        assert listed(placed) == expected
        assert placed.index.equals(given.index if isinstance(given, pd.Series) else given)
    # pandas aligns by the index.
    frame["partition"] = java.partition_batch(frame["key"].sort_values())
    assert listed(frame["partition"]) == [2, None, 5]
    assert java.partition_batch(frame, column="key").equals(frame["partition"].rename("key"))
    assert java.hash_batch(frame["key"]).dtype == "UInt32"

    series = pl.Series("key", keys)
    for placed in (java.partition_batch(series), java.partition_batch(series.to_frame(), column="key")):
        assert placed.equals(pl.Series("key", [2, None, 5], pl.Int32), check_names=True)
    assert java.hash_batch(series).dtype == pl.UInt32

    array, chunks = pa.array([2, None, 5], pa.int32()), pa.chunked_array([[2, None, 5]], pa.int32())
    table = pa.table({"key": keys})
    assert java.partition_batch(pa.array(keys)).equals(array)
    assert java.partition_batch(table["key"]).equals(chunks)
    assert java.partition_batch(table, column="key").equals(chunks)
    assert java.partition_batch(table.to_batches()[0], column="key").equals(array)

    column = java.partition_batch(of_duckdb(pa.array(keys)), column="key")
    with pytest.raises(copartition.Error, match=r"pandas.array\(column.to_list\(\), dtype='Int32'"):
        frame["of_duckdb"] = column
    frame["of_duckdb"] = pd.array(column.to_list(), dtype="Int32")
    assert frame["of_duckdb"].tolist() == [2, pd.NA, 5]


def test_every_consumer_reads_the_result() -> None:
    java = copartition.Partitioner("java", 6)
    placed = java.partition_batch(of_duckdb(pa.array(["user-1", None, "user-3"])))
    expected = [2, None, 5]
    assert pa.array(placed).to_pylist() == expected
    assert pa.array(placed).type == pa.int32()
    assert pa.table({"partition": pa.array(placed)}).validate(full=True) is None
    assert pl.Series(placed).to_list() == expected
    assert pl.Series(placed).dtype == pl.Int32
    assert nanoarrow.Array(placed).to_pylist() == expected
    assert arro3.core.Array.from_arrow(placed).to_pylist() == expected
    hashes = java.hash_batch(of_duckdb(pa.array(["21", None])))
    assert pa.array(hashes).type == pa.uint32()
    assert pa.array(hashes).to_pylist() == [3321034988, None]
    with pytest.raises(copartition.Error, match="NumPy has no null"):
        placed.to_numpy()
    keyed = java.partition_batch(of_duckdb(pa.array(["user-1", "user-3"])))
    numbers = keyed.to_numpy()
    assert (numbers.dtype, numbers.tolist()) == (np.int32, [2, 5])
    numbers[0] = 0
    assert keyed.to_list() == [2, 5]
    kept = pa.array(placed)
    del placed
    assert kept.to_pylist() == expected


STRUCTS: dict[str, Callable[[pa.Array], Any]] = {
    "pyarrow": lambda structs: structs,
    "pyarrow chunks": lambda structs: pa.chunked_array([structs]),
    "pyarrow table": lambda structs: pa.table({"key": structs}),
    "pandas": lambda structs: pd.Series(structs, dtype=pd.ArrowDtype(structs.type)),
    "pandas frame": lambda structs: pa.table({"key": structs}).to_pandas(types_mapper=pd.ArrowDtype),
    "polars": pl.Series,
    "arro3": arro3.core.Array.from_arrow,
    "DuckDB": of_duckdb,
}


@pytest.mark.parametrize("producer", STRUCTS)
def test_a_struct_with_one_field_is_refused(producer: str) -> None:
    java = copartition.Partitioner("java", 6)
    structs = pa.array([{"id": "user-1"}, {"id": "user-3"}])
    for call in (java.partition_batch, java.hash_batch, java.count_batch):
        with pytest.raises(copartition.KeyTypeError, match="got a struct: select the field"):
            call(STRUCTS[producer](structs))
    with pytest.raises(copartition.KeyTypeError):
        copartition.spread(STRUCTS[producer](structs), 6)

    assert listed(java.partition_batch(structs.field("id"))) == [2, 5]
    assert listed(java.partition_batch(structs, column="id")) == [2, 5]


def test_the_analysis_takes_the_columns_of_every_producer() -> None:
    texts: Texts = [f"user-{number}" for number in range(60)]
    librdkafka = copartition.Partitioner("librdkafka", 12)
    observed = librdkafka.partition_batch(texts)
    expected = copartition.identify(texts, observed, 12)
    for producer, make in TEXTS.items():
        placed = librdkafka.partition_batch(make(texts))
        for given in (placed, pa.array(placed), pl.Series(placed), pd.Series(observed)):
            assert copartition.identify(make(texts), given, 12) == expected, producer
    weights = np.arange(60)
    spread = copartition.spread(pl.Series(texts), 12, observed=pa.array(observed), weights=weights)
    assert spread == copartition.spread(texts, 12, observed=observed, weights=range(60))


def test_other_types_are_refused_by_their_name() -> None:
    java = copartition.Partitioner("java", 12)
    cast = "cast it to the type that the producer sends"
    floats = (
        "floats: a float loses the last digits of a large id, so read the data again as "
        'integers, in pandas with read_csv(file, dtype={"id": "Int64"}) or read_json(file, '
        'lines=True, engine="pyarrow", dtype_backend="pyarrow"). For Java Doubles, pass a list, '
        "with None for gaps"
    )
    for column, got in (
        (pa.array([1.5]), floats),
        (pa.array([True]), f'one of Arrow format "b": {cast}'),
        (pa.array([["a"]]), f'one of Arrow format "+l": {cast}'),
        (pl.Series([1.5]), floats),
    ):
        with pytest.raises(copartition.KeyTypeError) as raised:
            java.partition_batch(column)
        assert str(raised.value).endswith(f"got {got}")


def test_timestamps_are_points_in_time_or_milliseconds() -> None:
    since = datetime(2026, 11, 30, 12, tzinfo=timezone.utc)
    times = [since - timedelta(hours=1), since, None, since + timedelta(hours=1)]
    naive = [it and it.replace(tzinfo=None) for it in times]
    milliseconds = [None if it is None else int(it.timestamp() * 1000) for it in times]
    keys, wrong = ["user-3"] * 4, range(4)
    expected = copartition.verify(keys, wrong, 6, timestamps=milliseconds)
    assert [record.timestamp for record in expected.mismatches] == milliseconds
    for column in (
        pd.Series(times),
        pd.Series(naive),
        pd.Series(times).dt.tz_convert("Asia/Tokyo"),
        pd.Series(naive).to_numpy(),
        pl.Series(times),
        pl.Series(naive),
        pa.array(times),
        pa.chunked_array([naive]),
    ):
        assert copartition.verify(keys, wrong, 6, timestamps=column) == expected
        recent = copartition.verify(keys[:2], wrong[:2], 6, timestamps=column[:2], since=since)
        assert (recent.records, recent.older_records) == (1, 1)
        with pytest.raises(copartition.Error, match=r"^keys\[2\]: a record has no timestamp"):
            copartition.verify(keys, wrong, 6, timestamps=column, since=since)


def test_a_table_and_floats_are_refused_with_the_way_out() -> None:
    java = copartition.Partitioner("java", 6)
    frame = pd.DataFrame({"id": [42, None], "user": ["user-1", "user-3"]})
    for ask in (java.partition_batch, lambda keys: copartition.spread(keys, 6)):
        with pytest.raises(copartition.KeyTypeError, match=r'one column, such as keys\["id"\], got a'):
            ask(frame)
        with pytest.raises(copartition.KeyTypeError, match='^keys .* dtype={"id": "Int64"}'):
            ask(frame["id"])
    # An iteration over a data frame gives the names of its columns.
    with pytest.raises(copartition.KeyTypeError, match="observed must be one column"):
        copartition.identify(["a", "b"], frame, 6)
    with pytest.raises(copartition.KeyTypeError, match='^observed .* dtype={"id": "Int64"}'):
        copartition.identify(["a", "b"], frame["id"], 6)
    ids = frame["id"].astype("Int64")
    assert listed(java.partition_batch(ids, key_format="long")) == [4, None]
    assert copartition.spread(ids, 6, key_format="long").null_key_records == 1


def test_the_examples_of_a_column_print_what_they_show() -> None:
    ran = 0
    for owner in (copartition.Column, *vars(copartition.Column).values()):
        text = inspect.getdoc(owner) or ""
        scope = {"copartition": copartition}
        test = doctest.DocTestParser().get_doctest(text, scope, repr(owner), None, 0)
        results = doctest.DocTestRunner().run(test)
        assert results.failed == 0
        ran += results.attempted
    assert ran >= 14
