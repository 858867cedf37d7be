"""Tests that a confluent-kafka without librdkafka is rejected before anything is sent."""

import os
import subprocess
import sys
from collections.abc import Callable
from importlib.metadata import requires
from pathlib import Path

import pytest

Rewrite = tuple[str, Callable[..., subprocess.CompletedProcess[str]]]

HINT = 'pip install "confluent-kafka<3"'
# A stand-in for the rewrite. Its first form keeps old names for compatibility.
REWRITES = {
    "4.4.0": "from . import cimpl\n__version__ = '4.4.0'\nlibversion = lambda: ('4.4.0', 0)",
    "3.0.0rc1": "__version__ = '3.0.0rc1'",
    "unknown": "",
}


@pytest.fixture(params=REWRITES)
def rewrite(request: pytest.FixtureRequest, tmp_path: Path) -> Rewrite:
    """Returns a version, and a function that runs Python with that version of the rewrite."""
    package = tmp_path / "confluent_kafka"
    package.mkdir()
    (package / "__init__.py").write_text(REWRITES[request.param])
    (package / "cimpl.py").touch()

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        environment = os.environ | {"PYTHONPATH": str(tmp_path)}
        command = [sys.executable, *arguments]
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    return request.param, run


def test_the_drop_in_names_the_version_to_install(rewrite: Rewrite) -> None:
    version, run = rewrite
    result = run("-c", "import copartition; copartition.confluent.Producer")
    assert "ImportError: confluent-kafka must be version 2" in result.stderr
    assert f"got {version}: {HINT}" in result.stderr


def test_the_copier_names_the_version_to_install(rewrite: Rewrite) -> None:
    version, run = rewrite
    result = run("-m", "copartition.copy", "127.0.0.1:1", "old", "new", "-P", "java")
    assert result.returncode == 2
    assert result.stderr.endswith(f"got {version}: {HINT}\n")
    assert "Traceback" not in result.stderr


def test_the_extra_excludes_the_rewrite() -> None:
    requirements = requires("copartition") or []
    [requirement] = [line for line in requirements if line.startswith("confluent-kafka")]
    assert "<3" in requirement
