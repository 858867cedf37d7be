"""Times `scan` of 1,000 topics beside `identify` in a loop, and measures its memory.

`python scan.py COPARTITION`, with a broker in KAFKA_BOOTSTRAP_SERVERS. Prints what live.py prints.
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
# These have a second partitioner, and these more records than `scan` reads.
BROKEN, LARGE = TOPICS[7::100], TOPICS[::50]
ROUNDS = 3
MOST_MEGABYTES = 300
SECONDS = 600


def main() -> None:
    (copartition,) = sys.argv[1:]
    servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
    version = subprocess.check_output([copartition, "--version"], text=True).split()[1]
    print("version", "copartition", version, sep="\t")
    create(servers)
    send(servers, "murmur2_random", TOPICS, 1000)
    send(servers, "murmur2_random", LARGE, 49_000)
    send(servers, "consistent_random", BROKEN, 100)
    cluster = ["-b", servers, "--timeout", "60"]
    scan = [copartition, "scan", *cluster]
    # This warms the broker up too. A scan that skipped topics would look fast.
    answer = json.loads(subprocess.run([*scan, "--format", "json"], stdout=subprocess.PIPE).stdout)
    faults = sorted(topic["topic"] for topic in answer["topics"] if topic["state"] == "fault")
    assert (faults, answer["healthy"]) == (BROKEN, len(TOPICS) - len(BROKEN))

    scans, loops = [], []
    for _ in range(ROUNDS):
        scans.append(measure(scan, exits=1))
        each = {topic: [copartition, "identify", *cluster, "-t", topic] for topic in TOPICS}
        loops.append(sum(measure(it, exits=int(topic in BROKEN))[0] for topic, it in each.items()))
    print("unit", "peak memory", "megabytes", sep="\t")
    show("time per topic", "scan", (seconds / len(TOPICS) * 1e9 for seconds, _ in scans))
    show("time per topic", "identify in a loop", (it / len(TOPICS) * 1e9 for it in loops))
    show("peak memory", "scan", (megabytes for _, megabytes in scans))
    show("peak memory", f"{MOST_MEGABYTES} MB", [MOST_MEGABYTES] * ROUNDS)


def create(servers: str) -> None:
    admin = AdminClient({"bootstrap.servers": servers})
    topics = [NewTopic(name, 3 if number % 3 else 6, 1) for number, name in enumerate(TOPICS)]
    for start in range(0, len(topics), 100):
        creating = admin.create_topics(topics[start : start + 100], request_timeout=SECONDS)
        for created in creating.values():
            created.result()


def send(servers: str, partitioner: str, topics: list[str], records: int) -> None:
    """Sends each key twice. Ten topics have the same keys, so that `scan` compares them too."""
    settings = {"partitioner": partitioner, "enable.idempotence": "true", "linger.ms": "50"}
    producer = Producer({"bootstrap.servers": servers, **settings})
    for topic in topics:
        for number in range(records):
            producer.produce(topic, b"%0100d" % number, f"customer-{topic[-2:]}-{number // 2}")
        if len(producer) > 40_000:
            producer.flush(SECONDS)
    assert producer.flush(SECONDS) == 0


def measure(command: list[str], exits: int) -> tuple[float, float]:
    """Returns the seconds that a command takes, and its largest resident set in megabytes."""
    silent = [(os.POSIX_SPAWN_OPEN, file, os.devnull, os.O_WRONLY, 0) for file in (1, 2)]
    started = time.perf_counter()
    process = os.posix_spawnp(command[0], command, os.environ, file_actions=silent)
    _, status, usage = os.wait4(process, 0)
    assert os.waitstatus_to_exitcode(status) == exits, command
    return time.perf_counter() - started, usage.ru_maxrss * 1024 / 1e6


def show(what: str, candidate: str, values: Iterable[float]) -> None:
    print(what, "1,000 topics", candidate, ",".join(f"{it:.2f}" for it in values), sep="\t")


if __name__ == "__main__":
    main()
