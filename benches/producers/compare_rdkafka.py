"""Compares `setPartitioner` with the built-in partitioner of the Node.js clients.

Usage: `python compare_rdkafka.py PROJECT`, with a broker in KAFKA_BOOTSTRAP_SERVERS. PROJECT is an
npm project with copartition, node-rdkafka and @confluentinc/kafka-javascript. The clients take
minutes to compile, so they are not part of compare.py, whose method this uses.
"""

import sys
from pathlib import Path
from statistics import median

from compare import BOOTSTRAP, PROCESS_PAIRS, VARIANTS, measure_pair
from confluent_kafka.admin import AdminClient

RECORDS = 10_000


def main(project: str) -> None:
    admin = AdminClient({"bootstrap.servers": BOOTSTRAP})
    script = str(Path(__file__).with_name("producer_rdkafka.mjs"))
    for client in ["node-rdkafka", "confluent"]:
        command = ["node", script, project, client]
        pairs = [measure_pair(admin, command, RECORDS) for _ in range(PROCESS_PAIRS)]
        built_in, drop_in = (
            median(time for pair in pairs for time in pair[variant]) for variant in VARIANTS
        )
        print(
            client, f"{built_in:.0f} ns built in, {drop_in:.0f} ns, speed {built_in / drop_in:.2f}"
        )


if __name__ == "__main__":
    main(*sys.argv[1:])
