"""Compares the elapsed times of two builds of the CLI on healthy and mixed topics.

Usage: `python compare_builds.py OLD NEW`, with the paths of two optimized builds. It prints a
Markdown table. A cell is NEW's time divided by OLD's: the median of the rounds, and their range.

The keys are drawn from a third as many ids as there are records. Java's partitioner writes the
healthy topics. In the mixed ones, librdkafka's writes a fifth of the records.
"""

import random
import subprocess
import sys
import time
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

SIZES = [1_000_000, 10_000_000]
LIBRDKAFKA_SHARES = {"healthy": 0.0, "mixed": 0.2}
COMMANDS = ["identify", "verify", "split-keys"]
PARTITIONS = "12"
ROUNDS = 7


def main() -> None:
    old, new = sys.argv[1:]
    print(f"| topic | records | {' | '.join(COMMANDS)} |")
    print("|---|---:|" + "---:|" * len(COMMANDS))
    with TemporaryDirectory() as directory:
        path = Path(directory, "topic.csv")
        for kind, share in LIBRDKAFKA_SHARES.items():
            for records in SIZES:
                write_topic(old, path, records, share)
                cells = [compare(old, new, command, path, share > 0) for command in COMMANDS]
                print(f"| {kind} | {records:,} | {' | '.join(cells)} |", flush=True)


def write_topic(cli: str, path: Path, records: int, librdkafka_share: float) -> None:
    keys = [f"customer-{number}" for number in range(records // 3)]
    java, librdkafka = (place(cli, keys, name) for name in ("java", "librdkafka"))
    rng = random.Random(1)
    with path.open("w") as file:
        file.write("key,partition\n")
        for _ in range(records):
            index = rng.randrange(len(keys))
            partitions = librdkafka if rng.random() < librdkafka_share else java
            file.write(f"{keys[index]},{partitions[index]}\n")


def place(cli: str, keys: list[str], partitioner: str) -> list[str]:
    command = [cli, "where", "-", "-n", PARTITIONS, "-P", partitioner]
    lines = "".join(f"{key}\n" for key in keys)
    result = subprocess.run(command, input=lines, capture_output=True, text=True, check=True)
    return result.stdout.split()


def compare(old: str, new: str, command: str, path: Path, is_faulty: bool) -> str:
    """Runs both builds in turns, and returns a cell of the table."""

    def measure(cli: str) -> float:
        started = time.perf_counter()
        arguments = [cli, command, str(path), "-n", PARTITIONS]
        result = subprocess.run(arguments, capture_output=True, text=True, check=False)
        # Status 3 is "cannot tell", which a build may answer if it samples the keys.
        if result.returncode not in (int(is_faulty), 3):
            sys.exit(f"{arguments}: exit status {result.returncode}\n{result.stderr}")
        return time.perf_counter() - started

    ratios = [measure(new) / measure(old) for _ in range(ROUNDS)]
    return f"{median(ratios):.2f} ({min(ratios):.2f}-{max(ratios):.2f})"


if __name__ == "__main__":
    main()
