"""Times `python -m copartition.copy` beside a bare loop that consumes and produces.

`python topic_copy.py`, with a broker in KAFKA_BOOTSTRAP_SERVERS. It prints lines like `live.py`.
"""

import os
import random
import sys
import time
import uuid
from collections import defaultdict
from typing import Any

import confluent_kafka
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
CLIENT: dict[str, Any] = {"bootstrap.servers": SERVERS, "log_level": 0}
PARTITIONS = 12
RECORDS = 1_000_000
ROUNDS = 3
MOST_MEGABYTES = 300


def main() -> None:
    print("version", "confluent-kafka", confluent_kafka.__version__, sep="\t")
    admin, old = AdminClient(CLIENT), uuid.uuid4().hex
    admin.create_topics([NewTopic(old, PARTITIONS, 1)])[old].result()
    # A child's peak memory starts at its parent's, so this process must stay small.
    measure([__file__, old])
    copy = ["-m", "copartition.copy", SERVERS]
    commands = {
        "bare loop": [__file__, "none"],
        "bare loop with gzip": [__file__, "gzip"],
        "copy": copy,
        "copy without gzip": [*copy, "-X", "compression.type=none"],
    }
    measured = defaultdict(list)
    for _ in range(ROUNDS):
        for name, command in commands.items():
            new = uuid.uuid4().hex
            admin.create_topics([NewTopic(new, 2 * PARTITIONS, 1)])[new].result()
            measured[name].append(measure([*command, old, new]))
            if name == "copy":
                # This also fails if the copy was fast because it left records out.
                measured["check"].append(measure([*copy, old, new, "--check"]))
            admin.delete_topics([new])[new].result()
    print("unit", "peak memory", "megabytes", sep="\t")
    for name, rounds in measured.items():
        for what in rounds[0]:
            show(what, name, [it[what] for it in rounds])
    show("peak memory", f"{MOST_MEGABYTES} MB", [MOST_MEGABYTES] * ROUNDS)


def fill(topic: str) -> None:
    producer, draw = Producer(CLIENT | {"enable.idempotence": True}), random.Random(1)
    for number in range(RECORDS):
        key = b"customer-%d" % draw.randrange(RECORDS // 4)
        value = b'{"order":%9d,"status":"shipped","currency":"EUR","id":"%032x"}'
        producer.produce(
            topic, value % (number, draw.getrandbits(128)), key, headers=[("service", b"shop")]
        )
        if number % 50_000 == 0:
            producer.flush()
    producer.flush()


def bare_loop(codec: str, old: str, new: str) -> None:
    """Copies without transactions, and without any order between partitions."""
    # With the default, the consumer sleeps for a second whenever its queue is full.
    consumer = Consumer(CLIENT | {"group.id": new, "fetch.queue.backoff.ms": 5})
    compression = {"compression.type": codec, "compression.level": 1}
    producer = Producer(CLIENT | compression | {"partitioner": "murmur2_random", "linger.ms": 100})
    producer.list_topics(new)
    consumer.assign([TopicPartition(old, number, 0) for number in range(PARTITIONS)])
    left = RECORDS
    while left:
        for it in consumer.consume(min(left, 1000)):
            producer.produce(
                new, it.value(), it.key(), timestamp=it.timestamp()[1], headers=it.headers()
            )
            left -= 1
        producer.poll(0)
        while len(producer) > 90_000:
            producer.poll(0.01)
    producer.flush()
    consumer.close()


def measure(arguments: list[str]) -> dict[str, float]:
    silent = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]
    command, started = [sys.executable, "-P", *arguments], time.perf_counter()
    _, status, usage = os.wait4(
        os.posix_spawn(command[0], command, os.environ, file_actions=silent), 0
    )
    assert status == 0, command
    return {
        "time per record": (time.perf_counter() - started) / RECORDS * 1e9,
        "processor time per record": (usage.ru_utime + usage.ru_stime) / RECORDS * 1e9,
        "peak memory": usage.ru_maxrss * 1024 / 1e6,
    }


def show(what: str, candidate: str, values: list[float]) -> None:
    print(what, "1 million records", candidate, ",".join(f"{it:.2f}" for it in values), sep="\t")


if __name__ == "__main__":
    match sys.argv[1:]:
        case [codec, old, new]:
            bare_loop(codec, old, new)
        case [topic]:
            fill(topic)
        case _:
            main()
