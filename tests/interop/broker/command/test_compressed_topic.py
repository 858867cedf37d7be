"""A topic whose records expand thousands of times is read with little memory."""

import asyncio
import contextlib
import json
import random
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest
from confluent_kafka import Producer
from delay_relay import DistantBroker
from kafka.admin import KafkaAdminClient
from staged import CLI
from test_watch import new_topic as new_topic_on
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


def send(topic, records, settings):
    """Sends the keyword arguments of each record, with Java's partitioner."""
    defaults = {"bootstrap.servers": topic.bootstrap_servers, "partitioner": "murmur2_random"}
    producer = Producer(defaults | {"queue.buffering.max.messages": 0} | settings)
    producer.list_topics(topic.name, 60)
    for record in records:
        producer.produce(topic.name, **record)
    assert producer.flush(120) == 0


def send_expanding(topic, count=RECORDS):
    # A record expands about 5,000 times, because the random bytes do not compress.
    values = (random.Random(number).randbytes(50) + b" " * 900_000 for number in range(count))
    records = ({"key": f"device-{number}", "value": value} for number, value in enumerate(values))
    send(topic, records, {"compression.type": "zstd"})


def measure(command, topic, *flags):
    """Returns a command's result, and its peak memory in kilobytes."""
    arguments = [CLI, command, "-b", topic.bootstrap_servers, "-t", topic.name, "--format=json"]
    done = subprocess.run(
        [sys.executable, "-c", MEASURE, *arguments, *flags],
        capture_output=True,
        text=True,
        check=True,
    )
    return json.loads(done.stdout), int(done.stderr.split()[-1])


def peak_kilobytes(process):
    status = Path(f"/proc/{process.pid}/status").read_text("utf-8").splitlines()
    (peak,) = (line.split()[1] for line in status if line.startswith("VmHWM"))
    return int(peak)


@pytest.fixture(scope="module")
def topic(new_topic):
    topic = new_topic(1)
    send_expanding(topic)
    return topic


@pytest.mark.parametrize("command", ["verify", "scan"])
def test_a_check_needs_little_memory(topic, command):
    result, kilobytes = measure(command, topic)
    assert kilobytes < MAX_KILOBYTES
    if command == "verify":
        assert result["records"] == RECORDS


def test_only_a_flag_raises_the_fetch_size(topic, tmp_path):
    file = tmp_path / "application.properties"
    sizes = ["fetch.max.bytes=52428800", "max.partition.fetch.bytes=1048576"]
    file.write_text("\n".join(sizes))
    assert measure("verify", topic, "-F", file)[1] < MAX_KILOBYTES
    assert measure("verify", topic, "-X", sizes[0], "-X", sizes[1])[1] > MAX_KILOBYTES


def test_the_trial_fetch_counts_headers(new_topic):
    topic = new_topic(1)
    headers = [("stack-trace", b"\tat com.example.Handler.process(Handler.java:100)\n" * 200)]
    records = ({"key": f"order-{n % 5000}", "headers": headers} for n in range(50_000))
    send(topic, records, {"compression.type": "zstd", "linger.ms": 1000})
    assert measure("verify", topic)[1] < MAX_KILOBYTES


def test_the_trial_fetch_counts_tiny_records(new_topic):
    topic = new_topic(1)
    records = ({"key": "a"} for _ in range(1_500_000))
    send(topic, records, {"compression.type": "zstd", "linger.ms": 1000})
    assert measure("verify", topic)[1] < MAX_KILOBYTES


def test_the_trial_fetch_may_start_at_the_end_of_a_batch(new_topic):
    # Each batch has 1,000 records, and is larger than a trial fetch even after compression.
    topic = new_topic(1)
    draw = random.Random(1).randbytes
    records = ({"key": draw(10).hex(), "value": b"a" * 10_000} for _ in range(50_000))
    batches = {"linger.ms": 60_000, "batch.num.messages": 1000, "batch.size": 20_000_000}
    send(topic, records, {"compression.type": "zstd", "message.max.bytes": 20_000_000} | batches)
    assert measure("verify", topic)[1] < MAX_KILOBYTES


def test_watch_catches_up_with_little_memory(broker, topic):
    with watching(broker, "-t", topic.name, "--since", "1h") as watch:
        watch.wait_for_records(RECORDS)
        assert peak_kilobytes(watch.process) < MAX_KILOBYTES


class RecordingBroker(DistantBroker):
    """A broker whose relay notes the size of each request and response."""

    def __init__(self):
        self.message_sizes = []
        super().__init__(round_trip=0)

    async def _forward(self, reader, writer):
        with contextlib.suppress(OSError, asyncio.IncompleteReadError):
            while True:
                size = await reader.readexactly(4)
                writer.write(size + await reader.readexactly(int.from_bytes(size)))
                self.message_sizes.append(int.from_bytes(size))
        writer.close()


def open_sockets(process):
    """Returns the ids of a process's sockets. Each new connection or login has another."""
    links = set()
    for file in Path(f"/proc/{process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            links.add(str(file.readlink()))
    return {link for link in links if link.startswith("socket:")}


def test_watch_reads_each_topic_with_its_own_fetch_size():
    with RecordingBroker() as broker:
        with contextlib.closing(KafkaAdminClient(bootstrap_servers=broker.address)) as admin:
            busy = new_topic_on(broker, admin, "busy", 6)
            expanding = new_topic_on(broker, admin, "expanding", 1)
        draw = random.Random(1).randbytes
        send(
            busy, ({"key": str(n), "value": draw(500)} for n in range(20_000)), {"batch.size": 9000}
        )
        send_expanding(expanding, 200)
        total = 20_200

        broker.message_sizes.clear()
        with watching(broker, "-t", "busy", "-t", "expanding", "--since", "1h") as watch:
            # The 10 MB of the busy topic arrive in large fetches.
            watch.wait_for_records(total)
            assert sum(size for size in broker.message_sizes if size > 200_000) > 8_000_000

            # Steady traffic, for longer than two refreshes of all topics, opens no connection.
            sockets = open_sockets(watch.process)
            deadline = time.monotonic() + 11
            while time.monotonic() < deadline:
                send(busy, ({"key": str(n)} for n in range(200)), {})
                send_expanding(expanding, 2)
                total += 202
                time.sleep(0.5)
            assert open_sockets(watch.process) <= sockets

            # A burst that is complete before watch can notice it is still read in small fetches.
            watch.process.send_signal(signal.SIGSTOP)
            send_expanding(expanding)
            watch.process.send_signal(signal.SIGCONT)
            watch.wait_for_records(total + RECORDS)
            assert peak_kilobytes(watch.process) < MAX_KILOBYTES
