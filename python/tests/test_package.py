"""What the wheel has besides the module."""

import importlib
import json
import os
import subprocess
import sys
from importlib import metadata
from pathlib import Path

import pytest

import copartition


def test_the_wheel_has_the_licenses_and_one_sbom() -> None:
    files = metadata.files("copartition") or []
    paths = [Path(file.locate()) for file in files if ".dist-info" in str(file)]
    assert {path.name for path in paths} >= {"LICENSE-APACHE", "LICENSE-MIT", "METADATA"}
    [notices] = (path for path in paths if path.name == "LICENSE-THIRD-PARTY")
    assert "Crate: pyo3 " in notices.read_text("utf-8")
    [sbom] = (json.loads(path.read_bytes()) for path in paths if "sboms" in path.parts)
    root = sbom["metadata"]["component"]
    assert (root["name"], root["version"]) == ("copartition", copartition.__version__)
    assert root["purl"] == f"pkg:pypi/copartition@{copartition.__version__}"
    assert "pyo3" in {component["name"] for component in sbom["components"]}
    assert "file:///" not in str(sbom)


def test_the_wheel_has_no_dependency_and_no_extra() -> None:
    assert not metadata.requires("copartition")


@pytest.mark.parametrize(
    ("module", "package", "text"),
    [
        ("duckdb", "duckdb", "needs duckdb, numpy and pyarrow: pip install duckdb numpy pyarrow"),
        ("duckdb", "pyarrow", "needs duckdb, numpy and pyarrow: pip install duckdb numpy pyarrow"),
        ("pandas", "pandas", "needs pandas 2 or later: pip install pandas"),
        ("polars", "polars", "needs polars 1 or later: pip install polars"),
        ("spark", "pyspark", "needs PySpark 4.1 or later and pyarrow: pip install"),
    ],
)
def test_a_module_says_which_package_it_needs(
    monkeypatch: pytest.MonkeyPatch, module: str, package: str, text: str
) -> None:
    monkeypatch.setitem(sys.modules, package, None)
    with pytest.raises(ImportError, match=f"copartition.{module} {text}"):
        importlib.import_module(f"copartition.{module}")


def run(*arguments: str, **environment: str) -> subprocess.CompletedProcess[str]:
    environment = {**os.environ, **environment}
    command = [sys.executable, "-P", *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False, env=environment)


def test_what_takes_long_is_imported_when_it_is_used() -> None:
    program = """
import sys
import copartition
slow = {'collections', 'copartition._analysis', 'dataclasses', 'json', 'random', 're', 'typing'}
print(*sorted(set(sys.modules) & slow))
copartition.partition('user-3', 6)
assert copartition.plan(6, to=12).expected_share == 0.5
assert copartition.results.Plan.__module__ in sys.modules
assert {'explain', 'partition'} <= set(dir(copartition))
assert not hasattr(copartition, 'partitoin')
help(copartition)
"""
    done = run("-c", program)
    assert done.returncode == 0, done.stderr
    imported, _, text = done.stdout.partition("\n")
    assert imported == ""
    assert "explain(" in text


def test_the_module_runs_the_command(tmp_path: Path) -> None:
    missing = run("-m", "copartition", "where", PATH=str(tmp_path))
    assert missing.returncode == 2
    assert missing.stderr.endswith("see docs/install.md in its repository\n")
    program = tmp_path / "copartition"
    program.write_text("#!/bin/sh\necho $*\nexit 3\n")
    program.chmod(0o755)
    found = run("-m", "copartition", "where", "user-3", PATH=f"{tmp_path}{os.pathsep}/bin")
    assert (found.returncode, found.stdout) == (3, "where user-3\n")


@pytest.mark.parametrize(
    ("copier", "problem"),
    [("None", "is not installed"), ("Mock(__spec__=1, __version__='0.0.1')", "got 0.0.1")],
)
def test_a_missing_or_different_copier_is_named(copier: str, problem: str) -> None:
    program = f"""
import runpy, sys
from unittest.mock import Mock
sys.modules["copartition_copier"] = {copier}
runpy.run_module("copartition.copy", run_name="__main__")
"""
    done = run("-c", program)
    assert (done.returncode, done.stdout) == (2, "")
    assert problem in done.stderr
    assert done.stderr.endswith(": pip install CHECKOUT/python CHECKOUT/copier\n")


@pytest.mark.parametrize("fault", ["import its_dependency", "from . import its_dependency"])
@pytest.mark.parametrize(
    ("module", "package"),
    [("confluent", "confluent_kafka"), ("kafka_python", "kafka"), ("polars", "polars")],
)
def test_a_broken_package_shows_its_own_error(
    tmp_path: Path, module: str, package: str, fault: str
) -> None:
    (tmp_path / package).mkdir()
    (tmp_path / package / "__init__.py").write_text(fault)
    said = run("-c", f"import copartition.{module}", PYTHONPATH=str(tmp_path)).stderr
    assert "'its_dependency'" in said
    assert ": pip install" not in said


@pytest.mark.parametrize("name", ["Producer", "SerializingProducer"])
def test_the_first_import_may_happen_under_a_mock(name: str) -> None:
    program = f"""
from unittest import mock
import confluent_kafka
with mock.patch("confluent_kafka.{name}"):
    import copartition.confluent
assert isinstance(copartition.confluent.{name}({{}}, topics={{}}), confluent_kafka.{name})
"""
    done = run("-c", program)
    assert done.returncode == 0, done.stderr


def test_the_first_key_may_be_checked_while_uuid_is_mocked() -> None:
    program = """
import contextlib, uuid
from unittest import mock
import copartition
key = uuid.UUID(int=5)
with mock.patch("uuid.UUID"), contextlib.suppress(TypeError):
    copartition.partition({}, 6)
assert copartition.partition(key, 997, key_format="uuid") == copartition.partition(str(key), 997)
"""
    done = run("-c", program)
    assert done.returncode == 0, done.stderr
