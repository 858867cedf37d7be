"""The programs that `cargo xtask test --only broker` has built, and how many cases have run.

Each list has a JSON object a line. COPARTITION_CLIENTS names that of the clients which send by their
own partitioner: the client's `name` for copartition, the `command` that starts its program in
`folder`, and the `settings` that follow the bootstrap servers and the topic. For COPARTITION_DROP_INS
see `drop_in_programs.py`. Without the variables, the lists of the last run are read.
"""

import json
import os
import shutil
from collections import Counter
from pathlib import Path

import pytest
from kafka_broker import TARGET

# Counted by the tests, compared in `conftest.py` when all have run.
RAN = Counter()


def listed(variable, name):
    path = Path(os.environ.get(variable, TARGET / "broker" / name))
    return [json.loads(line) for line in path.read_text().splitlines()] if path.exists() else []


CLIENTS = listed("COPARTITION_CLIENTS", "clients.ndjson")


def installed(name):
    """Returns the newest client of a name such as `java`, `java@3.9` or `kafka-go:hash`."""
    client, version, setting = parts(name)
    versions = [it for it in CLIENTS if parts(it["name"])[0] == client]
    found = [
        it
        for it in versions
        if f"{parts(it['name'])[1]}.".startswith(f"{version}." if version else "")
        and parts(it["name"])[2] == setting
    ]
    assert found, f"no program that sends was built for {name}: see tests/clients.toml"
    return found[0]


def kcat_program():
    """Returns the program kcat, or skips the test without it."""
    return shutil.which("kcat") or pytest.skip("needs kcat")


def parts(name):
    """Splits `client[@version][:setting]`."""
    client, _, setting = name.partition(":")
    client, _, version = client.partition("@")
    return client, version, setting
