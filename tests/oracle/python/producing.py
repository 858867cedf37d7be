"""Answers for a client that can only be asked by producing, here to librdkafka's mock cluster."""

import json
import sys
from importlib.metadata import files

import mock_cluster
from rows import answer

LARGEST = 1000
ROUNDS = 4
# The rounds send only this many of the shortest keys, among them the null key and the empty key.
# A longer key that a client placed at random fails the comparison, except by a chance of 1 in n.
REPEATED_KEYS = 2_000
# librdkafka refuses more than 100,000 records in its queue.
PER_PRODUCER = 20_000


def answer_by_producing(client, produce):
    """Answers stdin with the setting that the program's argument names.

    `produce(address, setting, records)` sends each `(topic, key)` with a new producer, and returns
    their partitions.
    """
    lines = sys.stdin.readlines()
    setting = sys.argv[1]
    questions = list({question_of(json.loads(line)) for line in lines})
    keys = sorted({key for key, _ in questions}, key=lambda key: len(key or b""))[:REPEATED_KEYS]
    address = mock_cluster.start(librdkafka(), {n for _, n in questions} | {LARGEST})

    def partitions(asked):
        records = [(f"t{n}", key) for key, n in asked]
        found = []
        for start in range(0, len(records), PER_PRODUCER):
            found += produce(address, setting, records[start : start + PER_PRODUCER])
        return dict(zip(asked, found, strict=True))

    placed = partitions(questions)
    # Each producer picks its own sticky partition, so an unassigned key moves between the rounds.
    rounds = [partitions([(key, LARGEST) for key in keys]) for _ in range(ROUNDS)]
    moved = {key for key in keys if len({found[key, LARGEST] for found in rounds}) > 1}
    answer(
        client,
        setting,
        lambda key, n: placed[key, n],
        largest=LARGEST,
        unassigned=lambda key: key in moved,
        lines=lines,
    )


def partitioner(setting):
    """Returns librdkafka's configuration for a setting; none for `default`."""
    return {} if setting == "default" else {"partitioner": setting}


class Deliveries:
    """Collects the partitions of records whose values are their numbers."""

    def __init__(self):
        self.found = {}

    def add(self, error, message):
        assert error is None, error
        self.found[int(message.value())] = message.partition()

    def partitions(self):
        return [self.found[number] for number in range(len(self.found))]


def librdkafka():
    path = next(f for f in files("confluent-kafka") if f.name.startswith("librdkafka"))
    return str(path.locate())


def question_of(row):
    return None if row["key"] is None else bytes.fromhex(row["key"]), row["partitions"]
