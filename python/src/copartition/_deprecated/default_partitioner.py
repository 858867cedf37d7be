"""Checks calls that create a drop-in without a partitioner's name, which then defaults to `java`.

Decorators do this, because a function cannot tell its default from an explicit `"java"`.
"""

import warnings
from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

_Function = TypeVar("_Function", bound=Callable[..., Any])


def requires_name_with_topics(function: _Function) -> _Function:
    """Decorates kafka-python's `partitioner`. It needs no warning: that client matches Java."""

    @wraps(function)
    def wrapper(*arguments: Any, **keywords: Any) -> Any:
        if not arguments and "partitioner" not in keywords and keywords.get("topics") is not None:
            raise TypeError(
                "topics also needs the partitioner of all other topics: "
                "pass partitioner='kafka-python' to keep the client's default for them, "
                "or the name of the partitioner that your configuration has set so far"
            )
        return function(*arguments, **keywords)

    return cast("_Function", wrapper)


def warns_without_name(init: _Function) -> _Function:
    """Decorates `__init__` of a confluent-kafka producer, for which the default moves keys."""
    class_name = init.__qualname__.partition(".")[0]
    message = (
        f"copartition.confluent.{class_name} without partitioner= is deprecated. It uses Java's "
        "partitioner, so most keys go to other partitions than with confluent-kafka. To keep "
        f"Java's, write {class_name}(conf, partitioner='java'). For confluent-kafka's default, "
        f"write {class_name}(conf, partitioner='confluent-kafka'). To change only some topics, "
        "list them in topics="
    )
    # This comes last, because a user's warning filter matches the start of the message.
    none_hint = (
        ". This call has topics=None, which switches every topic to Java's partitioner. "
        "To change no topic, pass topics={}"
    )

    @wraps(init)
    def wrapper(*arguments: Any, **keywords: Any) -> None:
        if keywords.get("topics") is not None:
            # The default does not apply here: unlisted topics keep the partitioner of `conf`.
            keywords.setdefault("partitioner", None)
        # An error about a partitioner in `conf` has better advice than the warning, so it is first.
        init(*arguments, **keywords)
        if "partitioner" not in keywords:
            hint = none_hint if "topics" in keywords else ""
            # Python hides a `DeprecationWarning` outside `__main__`. Level 2 is the wrapper that
            # `takes_unkeyed` adds, and level 3 is the user's code.
            warnings.warn(message + hint, FutureWarning, stacklevel=3)

    return cast("_Function", wrapper)
