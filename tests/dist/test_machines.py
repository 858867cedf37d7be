"""Tests on Linux the parts of `machines.py` that only run on other systems."""

import sys

import pytest
from machines import PLATFORMS, Machine


@pytest.mark.parametrize("target", [row["rust"] for row in PLATFORMS])
def test_zig_knows_each_platform(target, tmp_path):
    (tmp_path / "empty.c").write_text("int main(void) { return 0; }")
    Machine(tmp_path, [], {}).compile(target, "-c", "empty.c", "-o", "empty.o")
    assert (tmp_path / "empty.o").stat().st_size > 0


def test_on_windows_programs_get_the_systems_folder_and_no_settings(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "platform", "win32")
    monkeypatch.setenv("SYSTEMROOT", "C:/Windows")
    monkeypatch.setenv("APPDATA", "C:/Users/someone")
    here = Machine(tmp_path, [], {"printenv": ["printenv"]})
    assert here.run("printenv", "SYSTEMROOT", "APPDATA") == f"C:/Windows\n{tmp_path}\n"
