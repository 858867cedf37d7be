"""Runs the topic copier, from the package `copartition-copier`: `python -m copartition.copy`."""

import sys
from importlib import import_module
from importlib.util import find_spec
from typing import NoReturn

from copartition import __version__


def _fail(problem: str) -> NoReturn:
    print(
        f"copartition.copy: {problem}. Install both from copartition's source: "
        "pip install CHECKOUT/python CHECKOUT/copier",
        file=sys.stderr,
    )
    sys.exit(2)


def _main() -> None:
    if find_spec("copartition_copier") is None:
        _fail("the topic copier is separate from the library, and is not installed")
    # The copier calls private functions of the library, which can change in each version.
    copier_version = import_module("copartition_copier").__version__
    if copier_version != __version__:
        _fail(f"the topic copier needs the library's version, {__version__}, got {copier_version}")
    import_module("copartition_copier._main").run_program()


if __name__ == "__main__":
    _main()
