"""`copartition watch` over real topics, while producers start, partitions are added and the broker
restarts.
"""

import json
import os
import queue
import re
import select
import signal
import socket
import subprocess
import threading
import time
import urllib.request
import uuid
from contextlib import ExitStack, contextmanager
from pathlib import Path

import kafka_broker
import pytest
from installed import kcat_program
from kafka import KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import (
    ACL,
    ACLOperation,
    ACLPermissionType,
    KafkaAdminClient,
    NewPartitions,
    NewTopic,
    ResourcePattern,
    ResourceType,
)
from kafka_broker import Broker
from topic import Topic
from waiting import wait_until

CLI = os.environ.get("COPARTITION_CLI", str(kafka_broker.TARGET / "stage/bin/copartition"))
# The promise: a finding comes within 10 seconds. The machine may be slow.
SECONDS = 30
METRICS = Path(__file__).with_name("metrics.txt")
RECORDS = "copartition_records_total"


@pytest.fixture(scope="module")
def own():
    """A separate broker, which a test may stop. Only alice needs ACLs on it."""
    properties = """\
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
sasl.enabled.mechanisms=PLAIN
listener.name.sasl_plaintext.plain.sasl.jaas.config=\\
  org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="secret";
"""
    with Broker(protocols=["SASL_PLAINTEXT"], properties=properties) as broker:
        yield broker


@pytest.fixture
def own_admin(own):
    """A new client for each test: an older one may still wait after a restart of the broker."""
    admin = KafkaAdminClient(bootstrap_servers=own.bootstrap_servers)
    yield admin
    admin.close()


def new_topic(broker, admin, name, partitions):
    admin.create_topics([NewTopic(name, partitions, 1)])
    topic = Topic(broker.bootstrap_servers, name, partitions)
    topic.wait_until_led()
    return topic


def as_alice(broker):
    settings = ["security.protocol=SASL_PLAINTEXT", "sasl.mechanism=PLAIN"]
    settings += ["sasl.username=alice", "sasl.password=secret"]
    words = [word for setting in settings for word in ("-X", setting)]
    return ["-b", f"127.0.0.1:{broker.ports['SASL_PLAINTEXT']}", *words]


def allow(admin, operation, kind, name):
    on = ResourcePattern(kind, name)
    admin.create_acls([ACL("User:alice", "*", operation, ACLPermissionType.ALLOW, on)])


def until_it_works(*arguments):
    """Returns what a command prints. A broker learns of an ACL after it is created."""
    deadline = time.monotonic() + SECONDS
    while True:
        ran = subprocess.run([CLI, *arguments], capture_output=True, text=True, check=False)
        if ran.returncode != 2:
            return ran.stdout
        assert time.monotonic() < deadline, ran.stderr
        time.sleep(0.5)


class Watch:
    """A running command: its findings, and its metrics."""

    def __init__(self, process, port):
        self.process, self.port, self.findings = process, port, queue.Queue()
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            self.findings.put(json.loads(line))

    def finding(self):
        return self.findings.get(timeout=SECONDS)

    def metrics(self):
        """The value of each series, by its name and labels as they are written."""
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/metrics", timeout=5) as answer:
            lines = answer.read().decode().splitlines()
        assert lines[-1] == "# EOF"
        pairs = (line.rsplit(" ", 1) for line in lines if not line.startswith("#"))
        return {name: int(value) for name, value in pairs}

    def wait_for(self, name, value):
        deadline = time.monotonic() + SECONDS
        while (got := self.metrics().get(name)) != value:
            assert time.monotonic() < deadline, f"{name} is {got}, wanted {value}"
            time.sleep(0.2)

    def records(self):
        return sum(n for name, n in self.metrics().items() if name.startswith(RECORDS))

    def wait_for_records(self, count):
        """Waits until so many records of all topics are read, for as long as the reading goes on."""
        deadline, before = time.monotonic() + SECONDS, 0
        while True:
            got = self.records()
            if got == count:
                return
            if before < got < count:
                deadline, before = time.monotonic() + SECONDS, got
            assert time.monotonic() < deadline, f"{got} records are read, wanted {count}"
            time.sleep(0.2)


@contextmanager
def watching(broker, *arguments):
    """Watches until the block ends, and then ends as a container does."""
    (port,) = kafka_broker.free_ports(1)
    servers = [] if "-b" in arguments else ["-b", broker.bootstrap_servers]
    command = [CLI, "watch", *servers, "--listen", f"127.0.0.1:{port}"]
    process = subprocess.Popen(
        [*command, "--format", "ndjson", *arguments],
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        env=os.environ | {"KCAT_CONFIG": ""},
    )
    try:
        # It tells each topic's partition count when it reads it.
        first = process.stderr.readline()
        assert first.endswith((" partitions now\n", ": 1 partition now\n")), first
        yield Watch(process, port)
        process.send_signal(signal.SIGTERM)
        assert process.wait(SECONDS) == 0, process.stderr.read()
    finally:
        process.kill()
        process.wait()


def kcat(topic, keys):
    """Sends keys with librdkafka, as kcat does by default: by CRC-32."""
    lines = "".join(f"{key}:0\n" for key in keys)
    command = [kcat_program(), "-P", "-b", topic.bootstrap_servers, "-t", topic.name, "-K:"]
    subprocess.run(command, input=lines, text=True, check=True, timeout=SECONDS)


def test_a_scrape_is_served_beside_idle_clients_and_may_have_a_query_or_no_body(own, own_admin):
    topic = new_topic(own, own_admin, f"orders-{uuid.uuid4().hex}", 1)
    with watching(own, "-t", topic.name) as watch, ExitStack() as stack:

        def connect():
            return stack.enter_context(socket.create_connection(("127.0.0.1", watch.port), SECONDS))

        def request(line):
            client = connect()
            client.sendall(line + b" HTTP/1.1\r\n\r\n")
            return client.makefile("rb").read()

        idle = [connect() for _ in range(6)]
        assert request(b"GET /metrics?x=1").endswith(b"# EOF\n")
        # A server that took one client at a time would have dropped these by now.
        assert len(select.select(idle, [], [], 0)[0]) < len(idle)

        head = request(b"HEAD /metrics")
        assert head.startswith(b"HTTP/1.1 200") and head.endswith(b"\r\n\r\n")
        assert request(b"GET /metrics2").startswith(b"HTTP/1.1 404")


def test_a_wrong_producer_is_found_by_its_client_and_counted(own, own_admin):
    topic = new_topic(own, own_admin, f"orders-{uuid.uuid4().hex}", 6)
    of = f'{{topic="{topic.name}"}}'
    with watching(own, "-t", topic.name) as watch:
        topic.send([b"user-%d" % n for n in range(500)] + [b"", None])
        watch.wait_for(f"copartition_null_key_records_total{of}", 1)
        counted = watch.metrics()
        assert counted[f"copartition_wrong_records_total{of}"] == 0
        assert counted[f"copartition_empty_key_records_total{of}"] == 1
        assert counted[f"copartition_partitions{of}"] == 6
        kcat(topic, [f"user-{n}" for n in range(500)])
        found = watch.finding()
        assert (found["finding"], found["rule"]) == ("wrong_partition", "crc32")
        assert found["fixes"][0]["settings"][0]["written"] == "partitioner=murmur2_random"
        records = topic.read()
        on = {}
        for record in records:
            on.setdefault(record.key, set()).add(record.partition)
        split = sum(len(partitions) > 1 for partitions in on.values())
        assert split > 300
        watch.wait_for(f"copartition_split_keys{of}", split)
        assert watch.metrics()[f"copartition_wrong_records_total{of}"] == split
        by_rule = f'{{topic="{topic.name}",rule="crc32",partitions="6"}}'
        assert watch.metrics()[f"copartition_wrong_records_by_rule_total{by_rule}"] == split
        assert watch.findings.empty()
        # Dashboards and alerts use these names and labels, so the list may only grow.
        series = {re.sub(r'=".*?"', "", name) for name in watch.metrics()}
        assert series == set(METRICS.read_text("utf-8").splitlines())


def test_a_topic_that_grows_is_no_wrong_producer(own, own_admin):
    topic = new_topic(own, own_admin, f"grown-{uuid.uuid4().hex}", 4)
    of = f'{{topic="{topic.name}"}}'
    with watching(own, "-t", topic.name) as watch:
        topic.send([b"user-%d" % n for n in range(100)])
        own_admin.create_partitions({topic.name: NewPartitions(total_count=9)})
        grown = Topic(own.bootstrap_servers, topic.name, 9)
        grown.wait_until_led()
        # A new producer knows the new count at once.
        grown.send([b"user-%d" % n for n in range(1000)])
        found = watch.finding()
        assert (found["finding"], found["partitions"]) == ("partitions_added", 9)
        watch.wait_for(f"copartition_partitions{of}", 9)
        per_partition = [sum(r.partition == p for r in grown.read()) for p in range(9)]
        for partition, records in enumerate(per_partition):
            of_one = f'{{topic="{topic.name}",partition="{partition}"}}'
            watch.wait_for(f"copartition_records_total{of_one}", records)
        assert watch.metrics()[f"copartition_wrong_records_total{of}"] == 0
        assert watch.findings.empty()


def test_nothing_is_missed_while_the_broker_restarts(own, own_admin):
    topic = new_topic(own, own_admin, f"restarted-{uuid.uuid4().hex}", 3)
    readable = f'copartition_readable{{topic="{topic.name}"}}'
    with watching(own, "-t", topic.name) as watch:
        watch.wait_for(readable, 1)
        # By default, the producer waits up to 30 seconds before it connects again.
        producer = KafkaProducer(
            bootstrap_servers=own.bootstrap_servers, retries=1000, reconnect_backoff_max_ms=1000
        )
        for n in range(3000):
            producer.send(topic.name, key=b"%d" % n, value=b"0")
            if n == 1000:
                own.stop(1)
                try:
                    watch.wait_for(readable, 0)
                    watch.wait_for(readable.replace("readable", "unread_records"), None)
                finally:
                    own.start(1)
                wait_until(lambda: kafka_broker.cluster_at(own.port))
            if n % 100 == 99:
                producer.flush(timeout=SECONDS)
        producer.flush(timeout=SECONDS)
        producer.close()
        written = topic.read()
        for partition in range(3):
            records = sum(record.partition == partition for record in written)
            of = f'{{topic="{topic.name}",partition="{partition}"}}'
            watch.wait_for(f"copartition_records_total{of}", records)
        watch.wait_for(readable, 1)
        assert watch.findings.empty()


def test_a_topic_without_a_read_acl_is_not_readable(own, own_admin):
    topic = new_topic(own, own_admin, f"denied-{uuid.uuid4().hex}", 2)
    of = f'{{topic="{topic.name}"}}'
    allow(own_admin, ACLOperation.DESCRIBE, ResourceType.TOPIC, topic.name)
    until_it_works("spread", "-t", topic.name, *as_alice(own))
    with watching(own, "-t", topic.name, *as_alice(own)) as watch:
        assert "Topic authorization failed" in watch.process.stderr.readline()
        topic.send([b"user-%d" % n for n in range(50)])
        watch.wait_for(f"copartition_unread_records{of}", 50)
        assert watch.metrics()[f"copartition_readable{of}"] == 0
        allow(own_admin, ACLOperation.READ, ResourceType.TOPIC, topic.name)
        watch.wait_for(f"copartition_readable{of}", 1)
        watch.wait_for_records(50)


def test_a_groups_offsets_need_no_right_on_their_topic(own, own_admin):
    topic = new_topic(own, own_admin, f"group-{uuid.uuid4().hex}", 1)
    topic.send([b"a"] * 5)
    consumer = KafkaConsumer(bootstrap_servers=own.bootstrap_servers, group_id=topic.name)
    consumer.assign([TopicPartition(topic.name, 0)])
    consumer.seek(TopicPartition(topic.name, 0), 3)
    consumer.commit()
    consumer.close()
    asked = ["spread", "-t", topic.name, "--format", "json", *as_alice(own)]
    allow(own_admin, ACLOperation.READ, ResourceType.TOPIC, topic.name)
    until_it_works(*asked)
    asked += ["-o", f"group:{topic.name}"]
    denied = subprocess.run([CLI, *asked], capture_output=True, text=True, check=False)
    assert denied.returncode == 2 and "authorization failed" in denied.stderr, denied.stderr
    allow(own_admin, ACLOperation.DESCRIBE, ResourceType.GROUP, topic.name)
    assert json.loads(until_it_works(*asked))["records"] == 2


def test_a_topic_that_is_created_again_is_read_from_its_start(own, own_admin):
    topic = new_topic(own, own_admin, f"again-{uuid.uuid4().hex}", 6)
    keys = [b"user-%d" % n for n in range(300)]
    with watching(own, "-t", topic.name) as watch:
        topic.send(keys[:100])
        watch.wait_for_records(100)
        for partitions, sent, records in (6, keys, 400), (4, keys * 2, 1000):
            # It must not see that the topic is gone.
            watch.process.send_signal(signal.SIGSTOP)
            own_admin.delete_topics([topic.name])
            new_topic(own, own_admin, topic.name, partitions).send(sent)
            watch.process.send_signal(signal.SIGCONT)
            found = watch.finding()
            assert (found["finding"], found["partitions"]) == ("topic_recreated", partitions)
            watch.wait_for_records(records)
        assert watch.metrics()[f'copartition_wrong_records_total{{topic="{topic.name}"}}'] == 0
        assert watch.findings.empty()
        own_admin.delete_topics([topic.name])
        watch.wait_for(f'copartition_readable{{topic="{topic.name}"}}', 0)


@pytest.mark.slow
def test_a_topic_without_a_leader_does_not_stop_the_others():
    with Broker(racks=("a", "b")) as broker:
        admin = KafkaAdminClient(bootstrap_servers=broker.bootstrap_servers)
        names = {"led": 1, "away": 2}
        admin.create_topics(
            [NewTopic(name, -1, -1, replica_assignments={0: [at]}) for name, at in names.items()]
        )
        admin.close()
        led, away = (Topic(broker.bootstrap_servers, name, 1) for name in names)
        away.wait_until_led()
        away.send([b"before"])
        broker.stop(2)
        with watching(broker, "-t", "led|away") as watch:
            led.send([b"a"] * 3)
            watch.wait_for_records(3)
            watch.wait_for('copartition_readable{topic="led"}', 1)
            assert watch.metrics()['copartition_readable{topic="away"}'] == 0
            broker.start(2)
            away.wait_until_led()
            away.send([b"a"] * 2)
            watch.wait_for_records(5)
            watch.wait_for('copartition_readable{topic="away"}', 1)


def test_each_topic_can_be_judged_by_its_own_partitioner(own, own_admin):
    kind = uuid.uuid4().hex
    old, new = (new_topic(own, own_admin, f"{kind}.{name}", 6) for name in ("old", "new"))
    keys = [f"user-{n}" for n in range(400)]
    kcat(old, keys)
    with watching(own, "-t", f"{kind}[.].*", "-P", "auto") as watch:

        def wait_for(topic, partitioner):
            of = f'{{topic="{topic.name}",partitioner="{partitioner}"}}'
            watch.wait_for(f"copartition_expected_partitioner{of}", 1)

        wait_for(old, "librdkafka:consistent_random")
        wait_for(new, "unknown")
        kcat(old, keys)
        new.send([key.encode() for key in keys])
        wait_for(new, "java")
        watch.wait_for_records(800)
        assert watch.findings.empty()
        old.send([key.encode() for key in keys])
        found = watch.finding()
        assert (found["topic"], found["rule"]) == (old.name, "murmur2")


@pytest.mark.slow
def test_a_pattern_names_topics_that_come_later(own, own_admin):
    kind = uuid.uuid4().hex
    first = new_topic(own, own_admin, f"{kind}.eu", 2)
    with watching(own, "-t", f"{kind}[.].*", "--since", "1h") as watch:
        first.send([b"a"] * 5)
        later = new_topic(own, own_admin, f"{kind}.us", 1)
        later.send([b"a"] * 7)
        # It looks every 30 seconds.
        deadline = time.monotonic() + 60
        name = f'copartition_records_total{{topic="{later.name}",partition="0"}}'
        while watch.metrics().get(name) != 7:
            assert time.monotonic() < deadline
            time.sleep(1)


@pytest.mark.parametrize(
    ("arguments", "why"),
    [
        (["-t", "nothing-like-it"], "the topic does not exist"),
        (["-t", "nothing.*like it"], "no topic matches"),
        (["-t", "a("], "topic must be a name or a regular expression"),
        (["-t", "orders", "--listen", "1"], "invalid value '1' for '--listen <HOST:PORT>'"),
    ],
)
def test_what_cannot_be_watched_is_told_at_once(own, arguments, why):
    command = [CLI, "watch", "-b", own.bootstrap_servers, *arguments]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=SECONDS)
    assert ran.returncode == 2 and why in ran.stderr, ran.stderr


def peak_memory(process):
    """In MB."""
    with open(f"/proc/{process.pid}/status") as status:
        (line,) = (line for line in status if line.startswith("VmHWM"))
    return int(line.split()[1]) / 1000


@pytest.mark.slow
def test_a_backlog_of_tiny_records_is_read_in_little_memory(own, own_admin):
    """librdkafka needs some hundred bytes for each record of a fetch, however small the record is."""
    topic = new_topic(own, own_admin, f"behind-{uuid.uuid4().hex}", 6)
    for _ in range(30):
        kcat(topic, (n % 1000 for n in range(50_000)))
    with watching(own, "-t", topic.name, "-P", "crc32", "--since", "1h") as watch:
        watch.wait_for_records(1_500_000)
        print(f"{peak_memory(watch.process):.0f} MB at most")
        assert peak_memory(watch.process) < 85


class Writer(threading.Thread):
    """Sends keys with kcat at a steady rate until it is stopped."""

    def __init__(self, topic, per_second, *options):
        # After a failed test, any other thread would keep pytest from ending.
        super().__init__(daemon=True)
        command = [kcat_program(), "-P", "-b", topic.bootstrap_servers, "-t", topic.name, "-K:"]
        # It goes on while the broker is away, and learns soon that the topic has grown.
        refresh = ["-E", "-X", "topic.metadata.refresh.interval.ms=2000"]
        self.kcat = subprocess.Popen([*command, *refresh, *options], stdin=subprocess.PIPE)
        self.per_second, self.is_over = per_second, threading.Event()
        self.start()

    def run(self):
        started, sent = time.monotonic(), 0
        while not self.is_over.wait(0.02):
            # On a machine that cannot keep up, each write would take longer than the one before.
            due = min(int((time.monotonic() - started) * self.per_second), sent + self.per_second)
            lines = b"".join(b"user-%d:0\n" % (n % 100_000) for n in range(sent, due))
            self.kcat.stdin.write(lines)
            sent = due

    def stop(self):
        self.is_over.set()
        self.join()
        self.kcat.stdin.close()
        assert self.kcat.wait(60) == 0


@pytest.mark.slow
def test_nothing_is_missed_at_50000_records_per_second(own, own_admin):
    """COPARTITION_WATCH_SECONDS=600 makes it last ten minutes."""
    seconds = float(os.environ.get("COPARTITION_WATCH_SECONDS", "16")) / 4

    def read_on(watch):
        goal = watch.records() + 50_000 * seconds
        wait_until(lambda: watch.records() >= goal, "more records are read", seconds + 120)

    topic = new_topic(own, own_admin, f"busy-{uuid.uuid4().hex}", 6)
    with watching(own, "-t", topic.name) as watch:
        right = Writer(topic, 50_000, "-X", "partitioner=murmur2_random")
        read_on(watch)
        wrong, started = Writer(topic, 100), time.monotonic()
        found = watch.finding()
        print(f"wrong producer found after {time.monotonic() - started:.1f} s")
        assert found["rule"] == "crc32"
        read_on(watch)
        own_admin.create_partitions({topic.name: NewPartitions(total_count=8)})
        started = time.monotonic()
        assert watch.finding()["finding"] == "partitions_added"
        print(f"growth found after {time.monotonic() - started:.1f} s")
        read_on(watch)
        own.stop(1)
        own.start(1)
        read_on(watch)
        right.stop()
        wrong.stop()
        consumer = KafkaConsumer(bootstrap_servers=own.bootstrap_servers)
        ends = consumer.end_offsets([TopicPartition(topic.name, p) for p in range(8)])
        consumer.close()
        for at, end in ends.items():
            of = f'{{topic="{topic.name}",partition="{at.partition}"}}'
            watch.wait_for(f"copartition_records_total{of}", end)
        print(f"{sum(ends.values())} records, {peak_memory(watch.process):.0f} MB at most")
        assert peak_memory(watch.process) < 100
        assert watch.findings.empty()
