"""A program that PyInstaller packs has all of copartition, and no tool that it does not import."""

import subprocess
import sys
from pathlib import Path

PROGRAM = """
import pickle
from importlib.util import find_spec
import copartition
print(copartition.partition("user-3", 6))
print(copartition.verify(["user-3"], [5], 6, timestamps=[1]).right_records)
print(pickle.loads(pickle.dumps(copartition.partitioners()[0])).name)
print(*filter(find_spec, ["duckdb", "numpy", "pandas", "polars", "pyarrow"]))
"""


def test_a_packed_program_runs_without_the_installed_tools(tmp_path: Path) -> None:
    (tmp_path / "program.py").write_text(PROGRAM)
    subprocess.run([sys.executable, "-m", "PyInstaller", "program.py"], cwd=tmp_path, check=True)
    printed = subprocess.check_output(tmp_path / "dist/program/program", text=True)
    assert printed.split() == ["5", "1", "java"]
