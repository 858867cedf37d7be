"""The deprecated keyword `unkeyed`."""

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

_Function = TypeVar("_Function", bound=Callable[..., Any])


def takes_unkeyed(function: _Function) -> _Function:
    """Accepts `unkeyed` for `unassigned` in a function or a class. No signature shows it."""
    if isinstance(function, type):
        members = vars(function)
        if "__new__" in members:
            setattr(function, "__new__", staticmethod(takes_unkeyed(function.__new__)))  # noqa: B010
        if "__init__" in members:
            setattr(function, "__init__", takes_unkeyed(members["__init__"]))  # noqa: B010
        return function

    @wraps(function)
    def call(*arguments: Any, **keywords: Any) -> Any:
        if "unkeyed" in keywords:
            if "unassigned" in keywords:
                raise TypeError("unkeyed is the old name of unassigned: pass only unassigned")
            keywords["unassigned"] = keywords.pop("unkeyed")
        return function(*arguments, **keywords)

    return cast("_Function", call)
