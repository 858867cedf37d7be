"""Lets `spread` tell its default partitioner from an explicit `"java"`."""

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

_Function = TypeVar("_Function", bound=Callable[..., Any])
_PARTITIONER_POSITION = 2


def passes_none_if_unnamed(function: _Function) -> _Function:
    """Passes `partitioner=None` to `function` if the caller has left that argument out.

    The report says when recorded partitions override a partitioner, but only one that was named.
    """

    @wraps(function)
    def wrapper(*arguments: Any, **keywords: Any) -> Any:
        if len(arguments) <= _PARTITIONER_POSITION:
            keywords.setdefault("partitioner", None)
        return function(*arguments, **keywords)

    return cast("_Function", wrapper)
