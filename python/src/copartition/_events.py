"""Converts events of any table to JSON objects, which the analysis reads."""

from __future__ import annotations

import json
import math
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Protocol, TypeAlias


class Frame(Protocol):
    """A data frame of pandas or Polars, or a table of PyArrow."""

    @property
    def columns(self) -> Any: ...


Events: TypeAlias = Frame | Mapping[str, Any] | Iterable[Mapping[str, Any]]

# How many rows of a table become Python objects at once.
ROWS = 10_000

BYTES_TYPES = (bytes, bytearray, memoryview)

# JSON has each value of these types. Checking for them is far faster than for an abstract class.
PLAIN_TYPES = frozenset({str, int, bool, type(None)})

# The analysis reads an object with this field as the bytes whose hex it holds.
BYTES_TAG = "\0hex"


def json_events(events: Events) -> Iterator[str]:
    """Writes each event as JSON."""
    encode = json.JSONEncoder(default=text).encode
    return (encode(known(event)) for event in rows(events))


def rows(events: Any) -> Iterator[Any]:
    """Returns each event as a mapping of fields to values; `None` means no value."""
    if hasattr(events, "to_batches"):  # PyArrow
        for batch in events.to_batches(max_chunksize=ROWS):
            yield from batch.to_pylist()
    elif hasattr(events, "iter_rows"):  # Polars
        yield from events.iter_rows(named=True)
    elif hasattr(events, "notna"):  # pandas
        for start in range(0, len(events), ROWS):
            part = events.iloc[start : start + ROWS]
            yield from part.astype(object).where(part.notna(), None).to_dict("records")
    elif isinstance(events, Mapping):
        for values in zip(*events.values(), strict=True):
            yield dict(zip(events, values, strict=True))
    else:
        yield from events


def known(value: Any) -> Any:
    """Leaves out lists, which cannot be keys, and NaN and infinity, which JSON does not have."""
    if not isinstance(value, (dict, Mapping)):
        return value
    return {
        name: it if type(it) in PLAIN_TYPES else known(it)
        for name, it in value.items()
        if type(it) in PLAIN_TYPES or is_known(it)
    }


def is_known(value: object) -> bool:
    if isinstance(value, float):
        return math.isfinite(value)
    return isinstance(value, (str, BYTES_TYPES, Mapping)) or not isinstance(value, Iterable)


def text(value: object) -> str | dict[str, str]:
    """Writes values for which JSON has no type, such as a time or a UUID."""
    return {BYTES_TAG: value.hex()} if isinstance(value, BYTES_TYPES) else str(value)
