"""Times `split-keys`, `verify` and `identify` beside DuckDB's query for split keys.

`python duckdb_files.py COPARTITION FOLDER`: the staged command, and where the files are written and
removed again. Prints lines as `files.py` does. Both programs read the same files on all cores.
DuckDB's time is that of its query alone.
"""

import subprocess
import sys
import time
from pathlib import Path

import duckdb

RECORDS = 10_000_000
# So many draws from this many ids give 3.3 million distinct keys.
IDS = 3_500_000
PARTITIONS = "12"
ROUNDS = 5
COMMANDS = ["split-keys", "verify", "identify"]
SPLIT_KEYS = "SELECT key FROM '{}' GROUP BY key HAVING min(partition) <> max(partition)"


def main() -> None:
    command, folder = sys.argv[1], Path(sys.argv[2])
    folder.mkdir(parents=True, exist_ok=True)
    print("version", "DuckDB", duckdb.__version__, sep="\t")
    files = {"CSV": folder / "topic.csv", "NDJSON": folder / "topic.ndjson"}
    try:
        write(command, files["CSV"], files["NDJSON"])
        for kind, path in files.items():
            times: dict[str, list[float]] = {name: [] for name in ["DuckDB", *COMMANDS]}
            for _ in range(ROUNDS):
                for name, values in times.items():
                    values.append(nanoseconds(command, name, path) / RECORDS)
            for name, values in times.items():
                print(
                    "a healthy topic",
                    kind,
                    name,
                    ",".join(f"{value:.2f}" for value in values),
                    sep="\t",
                )
    finally:
        for path in files.values():
            path.unlink(missing_ok=True)


def write(command: str, csv: Path, ndjson: Path) -> None:
    """Writes a topic as a table of keys and partitions, and in the form of `kcat -J`."""
    with duckdb.connect() as database:
        database.execute("SET enable_progress_bar = false")
        keys = f"SELECT 'customer-' || hash(range) % {IDS} FROM range({RECORDS})"
        database.execute(f"COPY ({keys}) TO '{csv}' (HEADER false)")
        with ndjson.open("w") as placed:
            subprocess.run(
                [command, "place", csv, "--input", "lines", "-n", PARTITIONS],
                stdout=placed,
                check=True,
            )
        database.execute(
            f"CREATE TABLE topic AS FROM read_csv('{csv}', header = false, names = ['key']) "
            f"POSITIONAL JOIN read_csv('{ndjson}', header = false, names = ['partition'])"
        )
        database.execute(f"COPY topic TO '{csv}'")
        envelope = (
            "'orders' AS topic, partition, rowid AS \"offset\", 'create' AS tstype, "
            "1790000000000 + rowid AS ts, 1 AS broker, key, '{\"n\":' || rowid || '}' AS payload"
        )
        database.execute(f"COPY (SELECT {envelope} FROM topic) TO '{ndjson}' (FORMAT json)")


def nanoseconds(command: str, name: str, path: Path) -> int:
    """Times one candidate, which must find the topic healthy."""
    with duckdb.connect() as database:
        database.execute("SET enable_progress_bar = false")
        started = time.perf_counter_ns()
        if name != "DuckDB":
            subprocess.run([command, name, path, "-n", PARTITIONS], capture_output=True, check=True)
        elif database.execute(SPLIT_KEYS.format(path)).fetchall():
            sys.exit(f"{path}: DuckDB found split keys")
        return time.perf_counter_ns() - started


if __name__ == "__main__":
    main()
