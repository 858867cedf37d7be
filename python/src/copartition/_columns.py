"""Reads columns of pandas, and makes columns of the library that the keys come from."""

from __future__ import annotations

from importlib import import_module
from importlib.util import find_spec
from typing import Any


def series(keys: Any, column: str | None) -> Any:
    """Returns a pandas Series for an index, and for the column of a data frame."""
    import pandas

    if isinstance(keys, pandas.Index):
        return keys.to_series()
    if isinstance(keys, pandas.DataFrame):
        names = keys.columns if column is None else [column]
        return keys[names[0]] if len(names) == 1 and names[0] in keys else keys
    return keys


def readable(keys: Any) -> Any:
    """Returns a pandas column as an Arrow column or a NumPy array; `None` for a data frame."""
    import pandas

    if isinstance(keys, pandas.DataFrame):
        return None
    if isinstance(keys, pandas.Index):
        keys = keys.to_series()
    elif isinstance(keys, pandas.api.extensions.ExtensionArray):
        keys = pandas.Series(keys, copy=False)
    if not isinstance(keys, pandas.Series):
        return keys
    if not isinstance(keys.dtype, pandas.api.extensions.ExtensionDtype) and keys.dtype != object:
        return keys.to_numpy()
    if _is_same_in_arrow(keys.dtype) and hasattr(keys, "__arrow_c_stream__") and find_spec("pyarrow"):
        return keys
    if isinstance(keys.dtype, pandas.CategoricalDtype):
        # Beside a missing value, pandas would turn categories that are whole numbers into floats.
        keys = keys.cat.rename_categories(keys.cat.categories.astype(object))
    return keys.to_numpy(object, na_value=None)


def _is_same_in_arrow(dtype: Any) -> bool:
    """Whether pandas exports the values as they are. Others are read like single keys."""
    import pandas

    if isinstance(dtype, pandas.CategoricalDtype):
        values = dtype.categories
        return values.dtype.kind in "iu" or values.inferred_type in ("string", "bytes")
    if isinstance(dtype, (pandas.StringDtype, pandas.ArrowDtype)):
        return True
    return dtype.kind in "biuf" and not isinstance(dtype, pandas.SparseDtype)


def times(column: Any) -> Any:
    """Converts a column of points in time to milliseconds since 1970. Others stay as they are."""
    library = type(column).__module__.partition(".")[0]
    if library == "polars" and column.dtype.is_temporal():
        return column.dt.epoch("ms")
    if library == "pyarrow" and str(column.type).startswith("timestamp"):
        return column.cast("timestamp[ms]", safe=False).cast("int64")
    if library in ("numpy", "pandas") and getattr(column.dtype, "kind", None) == "M":
        # With a time zone, pandas converts to UTC. NaT becomes a negative number, which means none.
        times = column if library == "numpy" else column.to_numpy("datetime64[ns]")
        return times.astype("datetime64[ms]").astype("int64")
    return column


def like(keys: Any, column: str | None, numbers: Any) -> Any:
    """Converts a `copartition.Column` to a column of the library that the keys come from."""
    library = type(keys).__module__.partition(".")[0]
    name = getattr(keys, "name", None) if column is None else column
    if library == "pandas":
        import pandas

        values, missing = numbers._masked()
        array = pandas.arrays.IntegerArray(values, missing.astype(bool))
        if not isinstance(keys, pandas.Series):
            # An array has no index. With a new one, pandas would assign the results to other rows.
            return array
        return pandas.Series(array, index=keys.index, name=name)
    if library == "polars":
        import polars

        return polars.Series(numbers).alias(name or "")
    # With an import statement, PyInstaller would add pyarrow to every program.
    pyarrow = import_module("pyarrow")
    array = pyarrow.array(numbers)
    is_whole = isinstance(keys, (pyarrow.Array, pyarrow.RecordBatch))
    return array if is_whole else pyarrow.chunked_array([array])
