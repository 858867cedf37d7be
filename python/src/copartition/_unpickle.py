"""Rebuilds pickled objects, and migrates the names of partitioners that have changed since.

Stored pickles contain the names of this module and of its functions, so none may be renamed.
`import copartition` loads this module, because a first import is not safe during a fork.
"""

from copartition import _native

# `typing` and `collections.abc` would make the import several times slower.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable

# The names of partitioners in stored pickles, each with the name of the same partitioner now.
_RENAMED = {"spring-cloud-stream": "spring-cloud-stream@5.0"}


def partitioner(
    create: Callable[..., object],
    name: str,
    argument: object,
    topics: dict[str, str] | None = None,
) -> object:
    """Returns a `Partitioner` or a drop-in. `argument` is its partition count or `unassigned`."""
    if topics is None:
        return create(_migrate(name), argument)
    return create(_migrate(name), argument, {topic: _migrate(it) for topic, it in topics.items()})


def settings(client: str, like: str) -> _native.Settings:
    """Returns the `Settings` that make `client` match the partitioner `like`."""
    return _native.settings(client, _migrate(like))


def row(rows: Callable[[], list[object]], fields: list[tuple[str, object]]) -> object:
    """Returns the `ClientInfo` or `PartitionerInfo` of `rows()` whose attributes are `fields`."""
    wanted = {name: _migrate(str(value)) if name == "name" else value for name, value in fields}
    for candidate in rows():
        if all(getattr(candidate, name) == value for name, value in wanted.items()):
            return candidate

    from pickle import UnpicklingError

    raise UnpicklingError(f"copartition.{rows.__name__}() has no row with {wanted}")


def _migrate(name: str) -> str:
    return _RENAMED.get(name, name)
