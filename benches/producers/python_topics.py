"""Compares the CPU time of Python's drop-ins with 100 entries in `topics` and without `topics`.

Usage: `python python_topics.py`, with a broker in KAFKA_BOOTSTRAP_SERVERS.
"""

import sys
from pathlib import Path
from statistics import quantiles

from compare import BOOTSTRAP, measure_pair
from confluent_kafka.admin import AdminClient

# The difference is smaller than that between two identical processes, so it takes many pairs.
PROCESS_PAIRS = 10
RECORDS_PER_ROUND = {"kafka-python": 2_000, "confluent-kafka": 50_000}


def main() -> None:
    admin = AdminClient({"bootstrap.servers": BOOTSTRAP})
    for client, records in RECORDS_PER_ROUND.items():
        command = [sys.executable, "-P", str(Path(__file__).with_name("producer.py")), client]
        ratios: list[float] = []
        for _ in range(PROCESS_PAIRS):
            times = measure_pair(admin, command, records, ("drop-in", "topics"))
            rounds = zip(times["topics"], times["drop-in"], strict=True)
            ratios += (with_topics / without for with_topics, without in rounds)
        deciles = quantiles(ratios, n=10)
        print(f"{client}: {deciles[4]:.2f} times [{deciles[0]:.2f}, {deciles[8]:.2f}]")


if __name__ == "__main__":
    main()
