"""Tells PyInstaller which modules a program with copartition needs."""

from pathlib import Path


def hook_dirs() -> list[str]:
    """Returns the folder of the hook, for the entry point in pyproject.toml."""
    return [str(Path(__file__).parent)]
