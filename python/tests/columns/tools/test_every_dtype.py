"""A column of any dtype gives what single calls give for its values, or one of our errors."""

import contextlib
import inspect
import io
import re
import warnings
from collections.abc import Callable, Iterator
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from itertools import product
from typing import Any
from uuid import UUID

import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa  # type: ignore[import-untyped]
import pytest

import copartition
import copartition.polars

JAVA = copartition.Partitioner("java", 1000)
FORMATS: list[Any] = [None, "utf8", "long", "hex", "double", "boolean", "uuid", "uuid-bytes"]
LARGE = 1234567890123456789
VALUES: list[Any] = [
    *("42", b"42", 42, LARGE, 1.5, True, None, UUID(int=7), UUID(int=7).bytes, Decimal(42)),
    *(date(2026, 1, 2), datetime(2026, 1, 2, tzinfo=UTC), time(1), timedelta(1), (1, 2, 3)),
    *([42], {"id": 42, "other": 1}, [(1, 2)], pd.Period("2026-01"), pd.Interval(1, 2)),
]


def attempts(make: Callable[..., Any], *choices: Any) -> list[Any]:
    """Returns what a library makes of each combination of arguments that it accepts."""
    made = []
    for arguments in product(*choices):
        with (
            contextlib.suppress(Exception, pl.exceptions.PanicException),
            warnings.catch_warnings(),
        ):
            warnings.simplefilter("ignore")
            made.append(make(*arguments))
    return made


def filled(make: Callable[..., Any], dtypes: list[Any]) -> Iterator[Any]:
    samples = [sample for value in VALUES for sample in ([value, value], [value, None])]
    for dtype in dtypes:
        columns = attempts(make, samples, [dtype])
        assert columns, f"no sample fits {dtype}"
        yield from columns


def of_numpy() -> Iterator[tuple[Any, list[Any]]]:
    nullable = np.dtypes.StringDType(na_object=np.nan)
    for column in filled(np.array, [*np.typecodes["All"], "M8[ns]", "T", nullable, "i4,i4"]):
        yield column, column.tolist() if column.dtype.kind == "V" else list(column)


def of_pandas() -> Iterator[tuple[Any, list[Any]]]:
    arguments: dict[str, list[Any]] = {
        "ArrowDtype": [(pa.string(),), (pa.int64(),), (pa.date32(),)],
        "DatetimeTZDtype": [("ns", "UTC")],
        "PeriodDtype": [("M",)],
        "SparseDtype": [(int,), (object,)],
        "StringDtype": [("python",), ("pyarrow",)],
    }
    names = [name for name in dir(pd) if name.endswith("Dtype")]
    dtypes = [getattr(pd, name)(*given) for name in names for given in arguments.get(name, [()])]
    for series in filled(lambda it, dtype: pd.Series(it, dtype=dtype), [*dtypes, object, None]):
        values = [None if missing else series.array[at] for at, missing in enumerate(series.isna())]
        forms = [lambda it: it, lambda it: it.array, lambda it: pd.Index(it, dtype=it.dtype)]
        for column in attempts(lambda form, it: form(it), forms, [series]):
            yield column, values


def of_polars() -> Iterator[tuple[Any, list[Any]]]:
    arguments: dict[str, Any] = {
        "Array": (pl.Int64, 1),
        "Enum": (["unused", "42"],),
        "Extension": ("shop.id", pl.String),
        "List": (pl.Int64,),
        "Map": (pl.String, pl.Int64),
        "Struct": ({"id": pl.Int64, "other": pl.Int64},),
    }
    dtypes = [
        dtype(*arguments.get(name, ()))
        for name, dtype in vars(pl).items()
        if inspect.isclass(dtype) and issubclass(dtype, pl.DataType)
        if name not in ("DataType", "BaseExtension")
    ]
    for series in filled(lambda it, dtype: pl.Series("id", it, dtype=dtype), dtypes):
        yield from attempts(lambda it: (it, it.to_list()), [series])


def of_pyarrow() -> Iterator[tuple[Any, list[Any]]]:
    number = pa.int64()
    fields = [pa.field("id", number), pa.field("other", number)]
    arguments = [
        (),
        ("s",),
        ("us",),
        (2,),
        (9, 0),
        (number,),
        (number, 1),
        (number, [1]),
        (fields,),
    ]
    arguments += [(number, number), (number, pa.string()), (number, "id", "shop")]
    # Each function that makes a type says so in its docstring.
    makers = [
        maker
        for maker in vars(pa).values()
        if inspect.isroutine(maker)
        and re.search("Create.*[Tt]ype|encoded. type", maker.__doc__ or "")
    ]
    made = attempts(lambda maker, given: maker(*given), makers, arguments)
    types = {str(it): it for it in made if isinstance(it, pa.DataType)}
    ids = {getattr(pa.lib, name) for name in dir(pa.lib) if name.startswith("Type_")}
    # pyarrow has no function for these two.
    ids -= {pa.lib.Type_INTERVAL_MONTHS, pa.lib.Type_INTERVAL_DAY_TIME}
    assert ids <= {it.id for it in types.values()}
    for column in filled(
        lambda it, kind: pa.nulls(2, kind) if it[0] is None else pa.array(it, kind),
        list(types.values()),
    ):
        yield from attempts(lambda it: (it, it.to_pylist()), [column])
    months = pd.period_range("2026-01", periods=2, freq="M")
    yield pa.array(months), list(months)


def listed(placed: Any) -> list[int | None]:
    values = placed.to_pylist() if isinstance(placed, pa.Array) else list(placed)
    return [None if pd.isna(it) or it == -1 else it for it in values]


def in_expression(series: pl.Series, key_format: Any) -> list[Any] | None:
    placed = copartition.polars.partition("id", 1000, key_format=key_format)
    try:
        return series.to_frame().select(placed).to_series().to_list()
    except pl.exceptions.ComputeError as error:
        if " must be " not in str(error):
            raise
        return None


@pytest.mark.parametrize("columns", [of_numpy, of_pandas, of_polars, of_pyarrow])
def test_a_column_gives_what_single_calls_give(columns: Callable[[], Iterator[Any]]) -> None:
    accepted = refused = 0
    for (column, values), key_format in product(columns(), FORMATS):
        try:
            placed = listed(JAVA.partition_batch(column, key_format=key_format))
        except copartition.KeyTypeError:
            placed = None
        if isinstance(column, pl.Series) and not column.dtype.is_nested():
            assert in_expression(column, key_format) == placed, (column, key_format)
        try:
            observed = [it or 0 for it in placed or [0, 0]]
            verified = copartition.verify(column, observed, 1000, key_format=key_format)
        except copartition.KeyTypeError:
            verified = None
        if placed is None:
            assert verified is None or verified.unassigned_records == 2, (column, key_format)
            refused += 1
            continue
        # A column that is declared as UUIDs stands for their text.
        is_uuids = getattr(column, "type", None) == pa.uuid()
        keys = [it and str(it) for it in values] if is_uuids else values
        assert placed == [JAVA.partition(key, key_format=key_format) for key in keys], column
        assert verified is not None, (column, key_format)
        assert verified.right_records == sum(it is not None for it in placed), (column, key_format)
        accepted += 1
    assert min(accepted, refused) > 100


@pytest.mark.parametrize("value", [np.datetime64("2026-01-02"), np.timedelta64(1, "D")])
@pytest.mark.parametrize("key_format", FORMATS)
def test_the_memory_of_a_time_is_no_key(value: Any, key_format: Any) -> None:
    with pytest.raises(copartition.KeyTypeError):
        JAVA.partition(value, key_format=key_format)


@pytest.mark.parametrize("dtype", ["str", "string", "category", object])
def test_the_arrays_of_a_pandas_column_give_results_for_its_rows(dtype: Any) -> None:
    frame = pd.DataFrame({"key": ["user-1", "user-3"]}, index=[1, 0], dtype=dtype)
    arrays: list[Any] = [frame.key.unique(), frame.key.values, pd.Categorical(frame.key)]
    for keys in arrays:
        placed: Any = copartition.Partitioner("java", 6).partition_batch(keys)
        assert frame.assign(partition=placed).partition.tolist() == [2, 5]


@pytest.mark.parametrize("values", [["unused", "42"], [2**40, 42], [1.5, "42"]])
def test_an_unused_category_need_not_fit_the_format(values: list[Any]) -> None:
    keys = pd.Series([*values, None], dtype="category")
    java = copartition.Partitioner("java", 16)
    assert listed(java.partition_batch(keys[1:], key_format="int")) == [8, None]
    with pytest.raises(copartition.KeyTypeError):
        java.partition_batch(keys, key_format="int")


def test_the_advice_for_ids_with_a_gap_keeps_their_digits() -> None:
    text = f"id,n\n{LARGE},1\n,2\n"
    with pytest.raises(copartition.KeyTypeError, match=r'dtype={"id": "Int64"}'):
        JAVA.partition_batch(pd.read_csv(io.StringIO(text))["id"], key_format="long")
    ids = pd.read_csv(io.StringIO(text), dtype={"id": "Int64"})["id"]
    assert listed(JAVA.partition_batch(ids, key_format="long")) == [222, None]


def test_the_advice_for_objects_in_polars_gives_their_text() -> None:
    ids = pl.Series([UUID(int=7) for _ in range(3)])
    with pytest.raises(copartition.KeyTypeError, match=r"map_elements\(format, return_dtype="):
        JAVA.partition_batch(ids)
    texts = ids.map_elements(format, return_dtype=pl.String)
    assert listed(JAVA.partition_batch(texts)) == [JAVA.partition(str(UUID(int=7)))] * 3
