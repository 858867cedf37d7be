"""Replaces `copartition._native` for the topic analysis functions, if the build omitted them.

Looking up any function here raises an error that says how to install the full package.
"""

from typing import NoReturn

from copartition._native import Error


def __getattr__(name: str) -> NoReturn:
    # Python and tools probe for attributes such as `__path__`, and expect an `AttributeError`.
    if name.startswith("__"):
        raise AttributeError(name)
    error = Error(
        f"copartition.{name} needs the analysis, and this copartition was built without it: install"
        " it again without build-args=--no-default-features, and with --force-reinstall"
        " --no-cache-dir"
    )
    error.code = "no_analysis"
    raise error
