"""Each client sends with its defaults, and its records are where the row of its name says."""

import json
import random
import subprocess

import copartition
import pytest
from installed import CLIENTS, RAN

SEED = 20261129
SECONDS = 150
ODD = [b"\0", b"\x80", b"\xff" * 40, b"\n", b"\r\n", b" "]
TEXTS = ["user-1", "café", "cafe\u0301", "日本語", "🛩", "ключ"]


@pytest.mark.parametrize("partitions", [12, 7])
@pytest.mark.parametrize("client", CLIENTS, ids=lambda client: client["name"])
def test_each_record_is_where_its_clients_row_says(new_topic, client, partitions):
    topic, keys = new_topic(partitions), drawn_keys()
    row = copartition.Partitioner(client["name"], partitions)
    expected = [row.partition(key) for key in keys]
    assert send(client, topic, keys) == len(keys) == 540
    records = topic.read()
    assert [int(record.value) for record in records] == list(range(540)), "one lost or doubled"
    for key, said, record in zip(keys, expected, records, strict=True):
        assert record.key == key
        assert said in (None, record.partition), (key, said, record.partition)
    for policy, keyless in (row.keyed, False), (row.null_key, True):
        if policy.endswith((":random", ":round_robin")):
            drawn = {r.partition for r, key in zip(records, keys) if (key is None) == keyless}
            assert len(drawn) > 1, policy
    RAN["topics that a client sent to"] += 1


def drawn_keys():
    """Draws 500 keys of 1 to 40 bytes, of which 100 are there twice, 10 empty keys and 30 times
    no key, in any order.
    """
    draw = random.Random(SEED)
    keys = ODD + [text.encode() for text in TEXTS]
    keys += [draw.randbytes(draw.randint(1, 40)) for _ in range(400 - len(keys))]
    keys += draw.sample(keys, 100) + [b""] * 10 + [None] * 30
    draw.shuffle(keys)
    return keys


def send(client, topic, keys):
    """Runs the client's program and returns how many records it says the broker has."""
    records = ({"key": None if key is None else key.hex()} for key in keys)
    program = subprocess.run(
        [*client["command"], topic.bootstrap_servers, topic.name, *client["settings"]],
        cwd=client["folder"],
        input="".join(json.dumps(record) + "\n" for record in records),
        stdout=subprocess.PIPE,
        text=True,
        check=True,
        timeout=SECONDS,
    )
    return int(program.stdout)
