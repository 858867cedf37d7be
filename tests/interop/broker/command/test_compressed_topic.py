"""A topic whose records expand thousands of times is read with little memory."""

import json
import random
import subprocess
import sys
from pathlib import Path

import pytest
from confluent_kafka import Producer
from staged import CLI
from test_watch import watching

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="measures memory as Linux does")

RECORDS = 1000
MAX_KILOBYTES = 300_000
# A process inherits its parent's peak, so the CLI is started by a small program and not by pytest.
MEASURE = """
import resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, file=sys.stderr)
"""


@pytest.fixture(scope="module")
def topic(new_topic):
    topic = new_topic(1)
    producer = Producer({"bootstrap.servers": topic.bootstrap_servers, "compression.type": "zstd"})
    for number in range(RECORDS):
        # A record expands about 5,000 times, because the random bytes do not compress.
        value = random.Random(number).randbytes(50) + b" " * 900_000
        producer.produce(topic.name, value, f"device-{number}")
        if number % 50 == 49:
            assert producer.flush(60) == 0
    return topic


@pytest.mark.parametrize("command", ["verify", "scan"])
def test_a_check_needs_little_memory(topic, command):
    arguments = [CLI, command, "-b", topic.bootstrap_servers, "-t", topic.name, "--format=json"]
    done = subprocess.run(
        [sys.executable, "-c", MEASURE, *arguments], capture_output=True, text=True, check=True
    )
    assert int(done.stderr.split()[-1]) < MAX_KILOBYTES
    if command == "verify":
        assert json.loads(done.stdout)["records"] == RECORDS


def test_watch_catches_up_with_little_memory(broker, topic):
    with watching(broker, "-t", topic.name, "--since", "1h") as watch:
        watch.wait_for_records(RECORDS)
        status = Path(f"/proc/{watch.process.pid}/status").read_text("utf-8").splitlines()
    (peak,) = (line.split()[1] for line in status if line.startswith("VmHWM"))
    assert int(peak) < MAX_KILOBYTES
