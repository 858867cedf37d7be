"""Finds a pickled row of a table again. Pickles have the names of this module and its function."""

from collections.abc import Callable
from pickle import UnpicklingError


def row(rows: Callable[[], list[object]], fields: list[tuple[str, object]]) -> object:
    """Returns the row whose fields have these values."""
    for candidate in rows():
        if all(getattr(candidate, name) == value for name, value in fields):
            return candidate
    raise UnpicklingError(f"copartition.{rows.__name__}() has no row with {dict(fields)}")
