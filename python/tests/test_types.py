"""The stubs say what the module is, and a strict type checker takes good calls and no others."""

import subprocess
import sys
from pathlib import Path
from typing import Literal, get_origin

import pytest

from copartition import results

TESTS = Path(__file__).parent

# Their packages are not installed here: tests in columns/ check these modules beside them.
ELSEWHERE = r"copartition\.(duckdb|pandas|polars|spark)"
# Not there when the program runs, so that the import is fast.
ONLY_TYPES = r"copartition\._analysis\.(Key|Keys|Labels|Numbers)"
# help() shows one of its three overloads, which test_help.py checks.
ONE_OVERLOAD = r"copartition\._native\.Partitioner\.__new__"
# CPython adds this attribute to a class with type parameters, and stubtest does not know that.
TYPE_PARAMETERS = r"copartition\.confluent\.\w+\.__type_params__"
CONFIG = """[mypy]
[mypy-duckdb.*,numpy.*,pandas.*,polars.*,pyarrow.*,pyspark.*]
ignore_missing_imports = True
"""


def run(*arguments: str, folder: Path) -> str:
    done = subprocess.run(
        [sys.executable, *arguments], cwd=folder, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.typecheck
def test_the_stubs_match_the_module(tmp_path: Path) -> None:
    allowed, config = tmp_path / "allowed.txt", tmp_path / "mypy.ini"
    # stubtest takes a Literal for a function.
    names = (name for name in results.__all__ if get_origin(getattr(results, name)) is Literal)
    literals = [rf"copartition\.results\.{name}" for name in names]
    assert len(literals) >= 9
    literals += [r"copartition\._analysis\.KeyFormat", r"copartition\._names\.PlacesEveryKey"]
    allowed.write_text("\n".join([ELSEWHERE, ONLY_TYPES, ONE_OVERLOAD, TYPE_PARAMETERS, *literals]))
    config.write_text(CONFIG)
    options = ("--allowlist", str(allowed), "--mypy-config-file", str(config))
    stubtest = ("-m", "mypy.stubtest", "copartition", *options)
    assert "Success: no issues found" in run(*stubtest, folder=tmp_path)


@pytest.mark.typecheck
def test_a_strict_checker_agrees_with_every_test_and_the_sample(tmp_path: Path) -> None:
    mypy = ("-m", "mypy", "--strict", "--exclude", "/columns/")
    assert "Success: no issues found in" in run(*mypy, str(TESTS), folder=tmp_path)


def test_the_sample_runs(tmp_path: Path) -> None:
    assert run(str(TESTS / "typed_sample.py"), folder=tmp_path) == "5\n"
