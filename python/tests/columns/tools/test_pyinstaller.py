"""Tests that PyInstaller bundles all of copartition, but no dataframe library that is not used."""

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


def test_a_bundled_program_runs_and_contains_no_dataframe_library(tmp_path: Path) -> None:
    (tmp_path / "program.py").write_text(PROGRAM)
    subprocess.run([sys.executable, "-m", "PyInstaller", "program.py"], cwd=tmp_path, check=True)
    output = subprocess.check_output(tmp_path / "dist/program/program", text=True)
    # The program's last line lists the dataframe libraries that it can import, and must be empty.
    assert output.split() == ["5", "1", "java"]
