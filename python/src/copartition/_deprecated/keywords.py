"""Supports `unkeyed`, the deprecated name of the keyword argument `unassigned`."""

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

_Function = TypeVar("_Function", bound=Callable[..., Any])


def takes_unkeyed(function: _Function) -> _Function:
    """Decorates a function or a class so that it accepts `unkeyed=` in place of `unassigned=`.

    The old keyword does not appear in the signature. For a class, the constructor is decorated.
    """
    if isinstance(function, type):
        # Wrap only the methods that the class defines itself, not the inherited ones.
        attributes = vars(function)
        if "__new__" in attributes:
            setattr(function, "__new__", staticmethod(takes_unkeyed(function.__new__)))  # noqa: B010
        if "__init__" in attributes:
            setattr(function, "__init__", takes_unkeyed(attributes["__init__"]))  # noqa: B010
        return function

    @wraps(function)
    def wrapper(*arguments: Any, **keywords: Any) -> Any:
        if "unkeyed" in keywords:
            if "unassigned" in keywords:
                raise TypeError("unkeyed is the old name of unassigned: pass only unassigned")
            keywords["unassigned"] = keywords.pop("unkeyed")
        return function(*arguments, **keywords)

    return cast("_Function", wrapper)
