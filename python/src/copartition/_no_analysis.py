"""Stands in for the native functions of the analysis, in a package that was built without them."""

from typing import NoReturn

from copartition._native import Error


def __getattr__(name: str) -> NoReturn:
    if name.startswith("__"):
        raise AttributeError(name)
    error = Error(
        f"copartition.{name} needs the analysis, and this copartition was built without it: install"
        " it again without build-args=--no-default-features, and with --force-reinstall"
        " --no-cache-dir"
    )
    error.code = "no_analysis"
    raise error
