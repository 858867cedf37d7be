"""Times the topic copier against kcat, on topics with large or uneven records, or many partitions.

Usage: `python copy_beside_kcat.py MILLISECONDS`, with a broker in KAFKA_BOOTSTRAP_SERVERS whose
round trip has that delay. The output has the same format as that of `live.py`.
"""

import json
import os
import random
import shlex
import subprocess
import sys
import time
import uuid
from collections import defaultdict
from collections.abc import Callable
from typing import Any, NamedTuple

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
CLIENT: dict[str, Any] = {"bootstrap.servers": SERVERS, "log_level": 0}
ROUNDS = 3


class Workload(NamedTuple):
    partitions: int
    records: int
    codec: str
    create_value: Callable[[random.Random], str]


def create_order(rng: random.Random) -> str:
    """Returns about 1 kB of JSON with repeated field names and random numbers."""
    lines = [
        {"sku": f"SKU-{rng.randrange(10**6)}", "cents": rng.randrange(10**5), "status": "reserved"}
        for _ in range(16)
    ]
    return json.dumps({"id": rng.randbytes(16).hex(), "currency": "EUR", "lines": lines})


def create_uneven_value(rng: random.Random) -> str:
    """Returns a value with a median of 500 bytes and a mean of 1 kB. One in 100 is above 8 kB."""
    size = min(int(rng.lognormvariate(6.2, 1.2)), 900_000)
    return rng.randbytes(size // 2).hex()


WORKLOADS = {
    "1 kB of hex digits": Workload(12, 200_000, "none", lambda rng: rng.randbytes(500).hex()),
    "1 kB of JSON, lz4": Workload(12, 200_000, "lz4", create_order),
    "200 partitions": Workload(200, 4000, "none", lambda rng: rng.randbytes(50).hex()),
    "200 partitions, uneven sizes": Workload(200, 50_000, "none", create_uneven_value),
}


def main() -> None:
    admin = AdminClient(CLIENT)
    for name, workload in WORKLOADS.items():
        old = create_topic(admin, workload)
        fill_topic(old, workload)
        nanoseconds = defaultdict(list)
        for _ in range(ROUNDS):
            new, piped = create_topic(admin, workload), create_topic(admin, workload)
            copy = shlex.join([sys.executable, "-P", "-m", "copartition.copy", SERVERS, old, new])
            read = f"kcat -C -b {SERVERS} -e -q -K: -t"
            write = f"kcat -P -b {SERVERS} -K: -z {workload.codec} -t"
            commands = {
                "kcat into kcat": f"{read} {old} | {write} {piped}",
                "copy": f"{copy} -P java",
                "kcat on both topics": f"{read} {old} && {read} {new}",
                "check": f"{copy} --check",
            }
            for candidate, command in commands.items():
                started = time.perf_counter_ns()
                subprocess.run(command, shell=True, check=True, stdout=subprocess.DEVNULL)
                nanoseconds[candidate].append(time.perf_counter_ns() - started)
            for deleted in admin.delete_topics([new, piped]).values():
                deleted.result()

        for candidate, times in nanoseconds.items():
            samples = ",".join(f"{total / workload.records:.2f}" for total in times)
            print(name, f"{sys.argv[1]} ms", candidate, samples, sep="\t")


def create_topic(admin: AdminClient, workload: Workload) -> str:
    name = uuid.uuid4().hex
    admin.create_topics([NewTopic(name, workload.partitions, 1)])[name].result()
    # The broker creates the partitions' logs after it has answered.
    time.sleep(1)
    return name


def fill_topic(topic: str, workload: Workload) -> None:
    """Produces the same records in every run."""
    settings = {"enable.idempotence": True, "compression.type": workload.codec, "linger.ms": 100}
    producer, rng = Producer(CLIENT | settings | {"batch.size": 128 << 10}), random.Random(1)
    for number in range(1, workload.records + 1):
        producer.produce(topic, workload.create_value(rng), b"customer-%d" % (number % 50_000))
        if number % 20_000 == 0:
            producer.flush()
    producer.flush()


if __name__ == "__main__":
    main()
