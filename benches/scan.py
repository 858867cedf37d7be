"""Times the CLI's `scan` on 1,000 topics against one `identify` per topic, and measures its memory.

Usage: `python scan.py COPARTITION`, with the path of the CLI and a broker in
KAFKA_BOOTSTRAP_SERVERS. The output has the same format as that of `live.py`.
"""

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterable

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic

TOPICS = [f"topic-{number:03}" for number in range(1000)]
# These topics also get records from a second partitioner, which `scan` must report.
BROKEN = TOPICS[7::100]
# These topics have more records than `scan` reads.
LARGE = TOPICS[::50]
ROUNDS = 3
MAX_MEGABYTES = 300
TIMEOUT_SECONDS = 600


def main() -> None:
    (copartition,) = sys.argv[1:]
    servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]

    create_topics(servers)
    send(servers, "murmur2_random", TOPICS, 1000)
    send(servers, "murmur2_random", LARGE, 49_000)
    send(servers, "consistent_random", BROKEN, 100)

    cluster = ["-b", servers, "--timeout", "60"]
    scan = [copartition, "scan", *cluster]
    # Check the result, because a scan that skipped topics would look fast. This also warms up the
    # broker.
    report = json.loads(subprocess.run([*scan, "--format", "json"], stdout=subprocess.PIPE).stdout)
    faults = sorted(topic["topic"] for topic in report["topics"] if topic["state"] == "fault")
    assert (faults, report["healthy"]) == (BROKEN, len(TOPICS) - len(BROKEN))

    scans = []
    loop_seconds = []
    for _ in range(ROUNDS):
        scans.append(measure(scan, expected_exit_code=1))
        loop_seconds.append(sum(time_identify(copartition, cluster, topic) for topic in TOPICS))

    print("unit", "peak memory", "megabytes", sep="\t")
    print_row("time per topic", "scan", (seconds / len(TOPICS) * 1e9 for seconds, _ in scans))
    print_row(
        "time per topic",
        "identify in a loop",
        (seconds / len(TOPICS) * 1e9 for seconds in loop_seconds),
    )
    print_row("peak memory", "scan", (megabytes for _, megabytes in scans))
    print_row("peak memory", f"{MAX_MEGABYTES} MB", [MAX_MEGABYTES] * ROUNDS)


def time_identify(copartition: str, cluster: list[str], topic: str) -> float:
    """Returns the seconds that `identify` takes for one topic."""
    command = [copartition, "identify", *cluster, "-t", topic]
    seconds, _ = measure(command, expected_exit_code=1 if topic in BROKEN else 0)
    return seconds


def create_topics(servers: str) -> None:
    admin = AdminClient({"bootstrap.servers": servers})
    topics = [NewTopic(name, 3 if number % 3 else 6, 1) for number, name in enumerate(TOPICS)]
    for start in range(0, len(topics), 100):
        creating = admin.create_topics(topics[start : start + 100], request_timeout=TIMEOUT_SECONDS)
        for created in creating.values():
            created.result()


def send(servers: str, partitioner: str, topics: list[str], records: int) -> None:
    """Sends each key twice. Groups of ten topics share their keys, so that `scan` compares them."""
    settings = {"partitioner": partitioner, "enable.idempotence": "true", "linger.ms": "50"}
    producer = Producer({"bootstrap.servers": servers, **settings})
    for topic in topics:
        for number in range(records):
            producer.produce(topic, b"%0100d" % number, f"customer-{topic[-2:]}-{number // 2}")
        if len(producer) > 40_000:
            producer.flush(TIMEOUT_SECONDS)
    assert producer.flush(TIMEOUT_SECONDS) == 0


def measure(command: list[str], expected_exit_code: int) -> tuple[float, float]:
    """Runs a command, and returns its duration in seconds and its peak memory in megabytes."""
    to_null = [(os.POSIX_SPAWN_OPEN, file, os.devnull, os.O_WRONLY, 0) for file in (1, 2)]
    started = time.perf_counter()
    process = os.posix_spawnp(command[0], command, os.environ, file_actions=to_null)
    _, status, usage = os.wait4(process, 0)
    assert os.waitstatus_to_exitcode(status) == expected_exit_code, command
    return time.perf_counter() - started, usage.ru_maxrss * 1024 / 1e6


def print_row(metric: str, candidate: str, values: Iterable[float]) -> None:
    samples = ",".join(f"{value:.2f}" for value in values)
    print(metric, "1,000 topics", candidate, samples, sep="\t")


if __name__ == "__main__":
    main()
