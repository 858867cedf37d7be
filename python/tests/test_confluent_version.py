"""Tests that a confluent-kafka without librdkafka is rejected before anything is sent."""

import os
import subprocess
import sys
from importlib.metadata import requires

import pytest

HINT = 'pip install "confluent-kafka<3"'
# A stand-in for the rewrite. Its first form keeps the old module names for compatibility.
REWRITES = {
    "4.4.0": "from . import cimpl, serializing_producer\n__version__ = '4.4.0'",
    "3.0.0rc1": "from . import cimpl, serializing_producer\n__version__ = '3.0.0rc1'",
    "unknown": "",
}


@pytest.fixture(params=REWRITES)
def rewrite(request, tmp_path):
    """Returns a version, and a function that runs Python with that version of the rewrite."""
    package = tmp_path / "confluent_kafka"
    package.mkdir()
    (package / "__init__.py").write_text(REWRITES[request.param])
    if REWRITES[request.param]:
        (package / "cimpl.py").touch()
        (package / "serializing_producer.py").touch()

    def run(*arguments):
        environment = os.environ | {"PYTHONPATH": str(tmp_path)}
        command = [sys.executable, *arguments]
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    return request.param, run


def test_the_drop_in_names_the_version_to_install(rewrite):
    version, run = rewrite
    result = run("-c", "import copartition; copartition.confluent.Producer")
    assert "ImportError: confluent-kafka must be version 2" in result.stderr
    assert f"got {version}: {HINT}" in result.stderr


def test_the_copier_names_the_version_to_install(rewrite):
    version, run = rewrite
    result = run("-m", "copartition.copy", "127.0.0.1:1", "old", "new", "-P", "java")
    assert result.returncode == 2
    assert result.stderr.endswith(f"got {version}: {HINT}\n")
    assert "Traceback" not in result.stderr


def test_the_extra_excludes_the_rewrite():
    [requirement] = [line for line in requires("copartition") if line.startswith("confluent-kafka")]
    assert "<3" in requirement
