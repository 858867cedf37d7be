"""Explains two common mistakes with a drop-in, without an argument for them in its signature."""

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

_Function = TypeVar("_Function", bound=Callable[..., Any])


def not_called(client: str) -> TypeError:
    """Returns the error for a producer that got the function `partitioner`, not its result."""
    module = client.replace("-", "_")
    return TypeError(
        f"partitioner must be the result of copartition.{module}.partitioner(): call it"
    )


def explains_extra_arguments(client: str, most: int) -> Callable[[_Function], _Function]:
    """Replaces Python's own error for more than `most` positional arguments."""

    def decorate(function: _Function) -> _Function:
        if isinstance(function, type):
            # A constructor gets its class as one more argument.
            new = explains_extra_arguments(client, most + 1)(function.__new__)
            setattr(function, "__new__", staticmethod(new))  # noqa: B010
            return function

        @wraps(function)
        def call(*arguments: Any, **keywords: Any) -> Any:
            if len(arguments) <= most:
                return function(*arguments, **keywords)
            if isinstance(arguments[most], int):
                raise TypeError(f"partitioner takes no partition count: {client} passes it")
            if isinstance(arguments[most], str):
                raise TypeError(f"partitioner takes one name: write unassigned={arguments[most]!r}")
            raise not_called(client)

        return cast("_Function", call)

    return decorate
