"""The copier's wheel is separate from the library's, and `python -m copartition.copy` starts it."""

import json
import os
import subprocess
import sys
from importlib import metadata
from pathlib import Path

import pytest

import copartition


def run_copier(*arguments: str, **environment: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-P", "-m", "copartition.copy", *arguments]
    environment = {**os.environ, **environment}
    return subprocess.run(command, capture_output=True, text=True, check=False, env=environment)


def test_the_library_starts_the_copier() -> None:
    done = run_copier("--help")
    assert (done.returncode, done.stderr) == (0, "")
    assert done.stdout.startswith("usage: python -m copartition.copy ")


def test_no_file_is_in_the_directory_of_the_library() -> None:
    directories = {file.parts[0] for file in metadata.files("copartition-copier") or []}
    assert f"copartition_copier-{copartition.__version__}.dist-info" in directories
    assert "copartition" not in directories


def test_the_only_dependency_is_confluent_kafka_on_librdkafka() -> None:
    [requirement] = metadata.requires("copartition-copier") or []
    assert requirement.startswith("confluent-kafka") and "<3" in requirement


def test_the_wheel_has_its_notices_and_its_sbom() -> None:
    files = {file.name: file for file in metadata.files("copartition-copier") or []}
    assert "Crate: p12-keystore " in files["LICENSE-THIRD-PARTY"].read_text("utf-8")
    sbom = json.loads(files["sbom.cdx.json"].read_text("utf-8"))
    assert "p12-keystore" in {component["name"] for component in sbom["components"]}


def test_the_stub_matches_the_native_module(tmp_path: Path) -> None:
    stubtest = [sys.executable, "-m", "mypy.stubtest", "copartition_copier._native"]
    done = subprocess.run(stubtest, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize(
    ("version", "source"),
    [
        ("4.4.0", "__version__ = '4.4.0'\nlibversion = lambda: ('4.4.0', 0)"),
        ("3.0.0rc1", "__version__ = '3.0.0rc1'"),
        ("unknown", ""),
    ],
)
def test_a_confluent_kafka_without_librdkafka_is_refused(
    tmp_path: Path, version: str, source: str
) -> None:
    (tmp_path / "confluent_kafka.py").write_text(source)
    done = run_copier("127.0.0.1:1", "old", "new", "-P", "java", PYTHONPATH=str(tmp_path))
    assert done.returncode == 2
    assert done.stderr.endswith(f'got {version}: pip install "confluent-kafka<3"\n')
    assert "Traceback" not in done.stderr
