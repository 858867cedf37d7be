"""The hook for PyInstaller, which finds it by the name of this file."""

# Only the native module imports these, and PyInstaller cannot see that.
hiddenimports: list[str] = ["copartition._columns", "copartition._unpickle", "random", "uuid"]

# These are left out unless the program imports them itself.
excludedimports: list[str] = [
    "aiokafka",
    "copartition.duckdb",
    "copartition.spark",
    "kafka",
    "pandas",
    "polars",
]
