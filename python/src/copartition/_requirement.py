"""Explains why a module for another package cannot be imported."""

from collections.abc import Iterator
from contextlib import contextmanager
from importlib.util import find_spec


@contextmanager
def requirement(needs: str, install: str, *packages: str) -> Iterator[None]:
    """Says what to install if one of the packages is missing.

    If they are all installed, a package's own error says best what is wrong, so it stays.
    """
    try:
        yield
    except ImportError as error:
        package = (error.name or "").partition(".")[0]
        if package in packages and find_spec(package) is None:
            raise ImportError(f"{needs}: pip install {install}") from None
        error.add_note(needs)
        raise
