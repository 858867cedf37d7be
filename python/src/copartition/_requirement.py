"""Says what to install if an integration, such as `copartition.polars`, lacks its library."""

from collections.abc import Iterator
from contextlib import contextmanager
from importlib.util import find_spec


@contextmanager
def requirement(message: str, pip_name: str, *packages: str) -> Iterator[None]:
    """Wraps the imports of an optional dependency.

    If one of the top-level `packages` is not installed, the error becomes `message` followed by the
    command that installs `pip_name`. Any other `ImportError` describes its problem better than we
    could, so it is re-raised with `message` as a note.
    """
    try:
        yield
    except ImportError as error:
        package = (error.name or "").partition(".")[0]
        if package in packages and find_spec(package) is None:
            raise ImportError(f"{message}: pip install {pip_name}") from None
        error.add_note(message)
        raise
