"""The programs that a plain `pytest tests/parity` compares with kafka-python.

Python and Node.js use the modules from `maturin develop` and `npm run build`. The Rust example, the
C program and the CLI are compiled here.
"""

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
SOURCES = ROOT / "tests/place"
TARGET = Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")).absolute()
C_PROGRAM = TARGET / "debug/place_c"


def program(*command, folder=ROOT):
    return {"command": command, "folder": folder, "environment": {}}


PROGRAMS = {
    "C": program(C_PROGRAM),
    "Node.js": program("node", SOURCES / "place.mjs", folder=ROOT / "node"),
    "Python": program(sys.executable, SOURCES / "place.py"),
    "Rust": program(TARGET / "debug/examples/place"),
    "the command": program(TARGET / "debug/copartition"),
}


def prepare():
    """Checks that both native modules are built, and compiles the other programs."""
    missing_steps = []
    import_module = [sys.executable, "-c", "import copartition._native"]
    if subprocess.run(import_module, capture_output=True, check=False).returncode != 0:
        missing_steps.append("`maturin develop` in python/")
    if not (ROOT / "node/runtime/copartition.node").exists():
        missing_steps.append("`npm run build` in node/")
    if missing_steps:
        raise pytest.UsageError(f"copartition is not built: run {' and '.join(missing_steps)}")

    # Both builds select packages so that they share their dependencies with `cargo test`.
    cargo_build = ["cargo", "build", "--target-dir", TARGET]
    build(*cargo_build, "--example=place", "--bin=copartition")
    build(*cargo_build, "--package=copartition-capi", "--package=workspace-hack")

    compiler = os.environ.get("CC", "cc")
    libraries = [TARGET / "debug/libcopartition_capi.a", "-lpthread", "-ldl", "-lm"]
    build(compiler, "-O2", "-Iinclude", SOURCES / "place.c", *libraries, "-o", C_PROGRAM)


def build(*command):
    if subprocess.run(command, cwd=ROOT, check=False).returncode != 0:
        pytest.exit(f"{command[0]} failed: see its error above")
