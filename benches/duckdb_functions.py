"""Times our DuckDB function `kafka_partition` against two baselines.

The baselines are DuckDB's built-in `hash`, and a Python Arrow function that does no work, which is
the lower bound for any such function.

The output has the same format as that of `batches.py`. The times are wall-clock times, so they
include the time that DuckDB's threads spend waiting for Python's global interpreter lock.
"""

import sys
import time
from importlib.metadata import version

import duckdb
import pyarrow

import copartition
import copartition.duckdb

KEYS = 4_000_000
PARTITIONS = 12
ROUNDS = 15
# DuckDB passes at most this many rows to a function in one call.
MAX_CHUNK_ROWS = 2048
ZEROS = pyarrow.array([0] * MAX_CHUNK_ROWS, pyarrow.int32())

KEY_EXPRESSIONS = {
    "user-N": "'user-' || hash(range) % 10_000_000",
    "uuid": "md5(range::VARCHAR)::UUID::VARCHAR",
}
THREAD_SETTINGS = {"text, one thread": "SET threads = 1", "text, all threads": "RESET threads"}
# All are INTEGER, because DuckDB takes longer to add up the UBIGINT that `hash` returns.
CANDIDATES = {
    "hash": f"(hash(key) % {PARTITIONS})::INTEGER",
    "empty Arrow function": f"zeros(key, {PARTITIONS})",
    "kafka_partition": f"kafka_partition(key, {PARTITIONS})",
    "kafka_partition with a name": f"kafka_partition(key, {PARTITIONS}, 'java')",
}


def main() -> None:
    for package in ("copartition", "duckdb", "pyarrow"):
        print("version", package, version(package), sep="\t")
    with duckdb.connect() as database:
        database.execute("SET enable_progress_bar = false")
        copartition.duckdb.register(database)
        database.create_function(
            "zeros", zeros, None, "INTEGER", type="arrow", null_handling="special"
        )
        for size, key in KEY_EXPRESSIONS.items():
            database.execute(f"CREATE OR REPLACE TABLE keys AS SELECT {key} key FROM range({KEYS})")
            check_partitions(database, size)
            for kind, setting in THREAD_SETTINGS.items():
                database.execute(setting)
                measure(database, kind, size)


def zeros(*columns: pyarrow.ChunkedArray) -> pyarrow.Array:
    """The Arrow function that does no work: returns a preallocated zero for each row."""
    rows = len(columns[0])
    return ZEROS if rows == MAX_CHUNK_ROWS else ZEROS[:rows]


def check_partitions(database: duckdb.DuckDBPyConnection, size: str) -> None:
    """Exits unless the SQL function returns the same partitions as a batch of all keys."""
    java = copartition.Partitioner("java", PARTITIONS)
    for name in ("kafka_partition", "kafka_partition with a name"):
        table = pyarrow.table(database.sql(f"SELECT key, {CANDIDATES[name]} placed FROM keys"))
        if not table["placed"].equals(java.partition_batch(table["key"])):
            sys.exit(f"{size}: {name} is wrong")


def measure(database: duckdb.DuckDBPyConnection, kind: str, size: str) -> None:
    """Prints the nanoseconds per key of each candidate in each round. The candidates take turns."""
    names = list(CANDIDATES)
    times: dict[str, list[float]] = {name: [] for name in names}
    for round_ in range(ROUNDS):
        turn = round_ % len(names)
        for name in names[turn:] + names[:turn]:
            started = time.perf_counter_ns()
            database.execute(f"SELECT sum({CANDIDATES[name]}) FROM keys").fetchall()
            times[name].append((time.perf_counter_ns() - started) / KEYS)
    for name, values in times.items():
        print(kind, size, name, ",".join(f"{value:.3f}" for value in values), sep="\t")


if __name__ == "__main__":
    main()
