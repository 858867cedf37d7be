"""Times the CLI's `split-keys`, `verify`, `identify` and `plan` against DuckDB's queries.

The checks are compared with a query for split keys, which occur on more than one partition. `plan`
is compared with a query that counts the keys that move, with DuckDB's own hash.

Usage: `python duckdb_files.py COPARTITION DIRECTORY`. COPARTITION is the path of the staged CLI.
The input files are written to DIRECTORY and removed afterwards. The output has the same format as
that of `files.py`.

Both programs read the same files and use all cores. DuckDB's time covers only its query.
"""

import subprocess
import sys
import time
from pathlib import Path

import duckdb

RECORDS = 10_000_000
# Drawing RECORDS keys from this many ids gives 3.3 million distinct keys.
IDS = 3_500_000
PARTITIONS = "12"
ROUNDS = 5
COMMANDS = {"split-keys": [], "verify": [], "identify": [], "plan": ["--to", "16"]}
QUERIES = {
    "DuckDB": "SELECT key FROM '{}' GROUP BY key HAVING min(partition) <> max(partition)",
    "DuckDB, moved keys": (
        "SELECT count(*) FROM (SELECT DISTINCT key FROM '{}') "
        "WHERE hash(key) % 12 <> hash(key) % 16"
    ),
}


def main() -> None:
    cli, directory = sys.argv[1], Path(sys.argv[2])
    directory.mkdir(parents=True, exist_ok=True)
    print("version", "DuckDB", duckdb.__version__, sep="\t")
    files = {kind: directory / f"topic.{kind.lower()}" for kind in ("CSV", "NDJSON", "Parquet")}
    try:
        write_topic(cli, *files.values())
        for kind, path in files.items():
            times: dict[str, list[float]] = {name: [] for name in [*QUERIES, *COMMANDS]}
            for _ in range(ROUNDS):
                for name, values in times.items():
                    values.append(time_candidate(cli, name, path) / RECORDS)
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


def write_topic(cli: str, csv: Path, ndjson: Path, parquet: Path) -> None:
    """Writes one topic: keys and partitions as CSV, and all fields of `kcat -J` in the others."""
    with duckdb.connect() as database:
        database.execute("SET enable_progress_bar = false")
        keys = f"SELECT 'customer-' || hash(range) % {IDS} FROM range({RECORDS})"
        database.execute(f"COPY ({keys}) TO '{csv}' (HEADER false)")

        # The NDJSON file temporarily holds each key's partition, one per line.
        with ndjson.open("w") as partitions:
            subprocess.run(
                [cli, "place", csv, "--input", "lines", "-n", PARTITIONS],
                stdout=partitions,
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
        database.execute(f"COPY (SELECT {envelope} FROM topic) TO '{parquet}' (FORMAT parquet)")


def time_candidate(cli: str, name: str, path: Path) -> int:
    """Returns the nanoseconds that DuckDB or a CLI subcommand takes. The topic must be healthy."""
    with duckdb.connect() as database:
        database.execute("SET enable_progress_bar = false")
        started = time.perf_counter_ns()
        if name in COMMANDS:
            arguments = [name, str(path), "-n", PARTITIONS, *COMMANDS[name]]
            subprocess.run([cli, *arguments], capture_output=True, check=True)
        elif database.execute(QUERIES[name].format(path)).fetchall() and name == "DuckDB":
            sys.exit(f"{path}: DuckDB found split keys")
        return time.perf_counter_ns() - started


if __name__ == "__main__":
    main()
