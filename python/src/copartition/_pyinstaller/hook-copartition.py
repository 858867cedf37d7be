"""Tells PyInstaller which modules to bundle with copartition. It finds this hook by file name."""

# Only the native module imports this, and PyInstaller cannot see that.
hiddenimports: list[str] = ["copartition._columns"]

# These optional integrations and their libraries are only bundled if the program imports them.
excludedimports: list[str] = [
    "aiokafka",
    "copartition.duckdb",
    "copartition.spark",
    "kafka",
    "pandas",
    "polars",
]
