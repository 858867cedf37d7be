"""Times the topic copier, `python -m copartition.copy`, against a plain consume-and-produce loop.

Usage: `python topic_copy.py`, with a broker in KAFKA_BOOTSTRAP_SERVERS. The output has the same
format as that of `live.py`.

The script also runs itself in child processes: with `TOPIC` to fill the source topic, and with
`SOURCE TARGET` to run the plain loop.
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
MAX_MEGABYTES = 300


def main() -> None:
    print("version", "confluent-kafka", confluent_kafka.__version__, sep="\t")
    admin = AdminClient(CLIENT)
    old = uuid.uuid4().hex
    admin.create_topics([NewTopic(old, PARTITIONS, 1)])[old].result()
    # Fill the topic in a child process. This process must stay small, because the peak memory of
    # each child starts at that of its parent.
    measure([__file__, old])

    copy = ["-m", "copartition.copy", SERVERS]
    commands = {
        "bare loop": [__file__],
        "copy": [*copy, "-P", "java"],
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
        for metric in rounds[0]:
            print_row(metric, name, [result[metric] for result in rounds])
    print_row("peak memory", f"{MAX_MEGABYTES} MB", [MAX_MEGABYTES] * ROUNDS)


def fill_topic(topic: str) -> None:
    """Produces RECORDS records to the source topic, the same ones in every run."""
    producer = Producer(CLIENT | {"enable.idempotence": True})
    rng = random.Random(1)
    for number in range(RECORDS):
        key = b"customer-%d" % rng.randrange(RECORDS // 4)
        value = b'{"order":%9d,"status":"shipped","currency":"EUR","id":"%032x"}'
        producer.produce(
            topic, value % (number, rng.getrandbits(128)), key, headers=[("service", b"shop")]
        )
        if number % 50_000 == 0:
            producer.flush()
    producer.flush()


def bare_loop(old: str, new: str) -> None:
    """Copies without transactions, and without any order between partitions."""
    # With the default, the consumer sleeps for a second whenever its queue is full.
    consumer = Consumer(CLIENT | {"group.id": new, "fetch.queue.backoff.ms": 5})
    producer = Producer(CLIENT | {"partitioner": "murmur2_random", "linger.ms": 100})
    producer.list_topics(new)
    consumer.assign([TopicPartition(old, number, 0) for number in range(PARTITIONS)])

    remaining = RECORDS
    while remaining:
        for message in consumer.consume(min(remaining, 1000)):
            producer.produce(
                new,
                message.value(),
                message.key(),
                timestamp=message.timestamp()[1],
                headers=message.headers(),
            )
            remaining -= 1
        producer.poll(0)
        while len(producer) > 90_000:
            producer.poll(0.01)
    producer.flush()
    consumer.close()


def measure(arguments: list[str]) -> dict[str, float]:
    """Runs Python with these arguments. Returns its times in nanoseconds and its memory in MB."""
    to_null = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]
    command = [sys.executable, "-P", *arguments]
    started = time.perf_counter()
    _, status, usage = os.wait4(
        os.posix_spawn(command[0], command, os.environ, file_actions=to_null), 0
    )
    assert status == 0, command
    return {
        "time per record": (time.perf_counter() - started) / RECORDS * 1e9,
        "processor time per record": (usage.ru_utime + usage.ru_stime) / RECORDS * 1e9,
        "peak memory": usage.ru_maxrss * 1024 / 1e6,
    }


def print_row(metric: str, candidate: str, values: list[float]) -> None:
    samples = ",".join(f"{value:.2f}" for value in values)
    print(metric, "1 million records", candidate, samples, sep="\t")


if __name__ == "__main__":
    match sys.argv[1:]:
        case [old, new]:
            bare_loop(old, new)
        case [topic]:
            fill_topic(topic)
        case _:
            main()
