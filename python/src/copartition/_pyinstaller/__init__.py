"""Tells PyInstaller which modules a program with copartition needs."""

from pathlib import Path


def hook_dirs() -> list[str]:
    """Returns the hook's directory. PyInstaller calls this entry point of pyproject.toml."""
    return [str(Path(__file__).parent)]
