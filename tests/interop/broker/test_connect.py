"""MirrorMaker 2 copies a topic with copartition's transformation, on a worker of Kafka Connect in
distributed mode that is killed on the way. The connector is that of the docs.

COPARTITION_CONNECT is the worker's class path. `cargo xtask test --all` sets it.
"""

import contextlib
import json
import os
import shutil
import subprocess
import time
import urllib.error
import urllib.request

import pytest
from copy_lab import START, Lab, Record, by_key, java
from kafka_broker import JARS, JVM_OPTIONS, TARGET, Broker, _die_with, free_ports

CLASS_PATH = os.environ.get("COPARTITION_CONNECT")
CONNECTOR = json.loads((TARGET.parent / "examples/connect/copy-orders.json").read_text())
OLD, NEW = 5, 12
KEYS = [b"key-%d" % number for number in range(1000)]

pytestmark = [
    pytest.mark.skipif(not CLASS_PATH, reason="only with cargo xtask test --all"),
    pytest.mark.timeout(900),
]


class Worker:
    def __init__(self, bootstrap, folder):
        [self.port], self.folder, self.process = free_ports(1), folder, None
        (folder / "plugins").mkdir()
        shutil.copy(TARGET / "stage/java/copartition.jar", folder / "plugins")
        settings = {
            "bootstrap.servers": bootstrap,
            "group.id": "connect",
            "listeners": f"http://127.0.0.1:{self.port}",
            "key.converter": "org.apache.kafka.connect.json.JsonConverter",
            "value.converter": "org.apache.kafka.connect.json.JsonConverter",
            "plugin.path": folder / "plugins",
            "plugin.discovery": "service_load",
            "exactly.once.source.support": "enabled",
            "scheduled.rebalance.max.delay.ms": 0,
            "offset.storage.partitions": 1,
        }
        for kind in ("config", "offset", "status"):
            settings[f"{kind}.storage.topic"] = f"connect-{kind}"
            settings[f"{kind}.storage.replication.factor"] = 1
        lines = [f"{name}={value}\n" for name, value in settings.items()]
        (folder / "worker.properties").write_text("".join(lines))

    @contextlib.contextmanager
    def running(self):
        """Starts the worker, and kills it at the end."""
        class_path = os.pathsep.join([CLASS_PATH, *map(str, JARS.glob("slf4j-simple*"))])
        main = ["org.apache.kafka.connect.cli.ConnectDistributed", "worker.properties"]
        self.process = subprocess.Popen(
            ["java", *JVM_OPTIONS, "-cp", class_path, *main],
            cwd=self.folder,
            preexec_fn=_die_with(os.getpid()),
        )
        try:
            self.wait_until(lambda: self.ask("GET", "health")[0] == 200)
            yield
        finally:
            self.process.kill()
            self.process.wait()

    def ask(self, method, path, body=None):
        """Returns the status and the text of the answer."""
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.port}/{path}",
            body and json.dumps(body).encode(),
            {"Content-Type": "application/json"},
            method=method,
        )
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with direct.open(request, timeout=120) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()
        except OSError as error:
            return None, str(error)

    def wait_until(self, has_happened):
        deadline = time.monotonic() + 300
        while not has_happened():
            status = self.ask("GET", "connectors/copy-orders/status")[1]
            assert self.process.poll() is None and "FAILED" not in status, status
            assert time.monotonic() < deadline, status
            time.sleep(0.5)


def records(start, end):
    """Returns records where Java puts them, with headers, tombstones, and empty and null keys."""
    keys = [*KEYS, b"", None]
    made = []
    for number in range(start, end):
        key = keys[number % len(keys)]
        value = None if number % 97 == 0 else b"\xff%d" % number
        partition = number % OLD if key is None else java(key, OLD)
        headers = [("bytes", b"\x00\xfe%d" % number), ("none", None)] if number % 2 else None
        made.append(Record(key, value, partition, START + number, headers))
    return made


def test_the_copy_has_each_record_once_where_the_named_client_puts_it(tmp_path):
    with Broker(properties="transaction.state.log.num.partitions=1\n") as broker:
        lab, worker = Lab(broker.bootstrap_servers), Worker(broker.bootstrap_servers, tmp_path)
        lab.topic(OLD, records(0, 60_000), name="orders")
        lab.send("orders", [Record(b"aborted", b"")], transaction="aborts").abort_transaction(120)
        lab.topic(NEW, name="orders-2")
        connector = {
            name: lab.bootstrap if name.endswith("bootstrap.servers") else value
            for name, value in CONNECTOR.items()
        }

        def create(partitioner):
            named = connector | {"transforms.place.partitioner": partitioner}
            return worker.ask("PUT", "connectors/copy-orders/config", named)

        with worker.running():
            status, text = create("librdkafk")
            assert status == 400 and "did you mean librdkafka?" in text, text
            status, text = create("librdkafka")
            assert status == 201, text
            worker.wait_until(lambda: sum(lab.ends("orders-2")) > 1000)
        lab.send("orders", records(60_000, 70_000))
        with worker.running():
            worker.wait_until(lambda: len(lab.read("orders-2")) >= 70_000)

        assert "PASS" in lab.run("orders", "orders-2", "--check")
        copied, wanted = lab.read("orders-2"), by_key(records(0, 70_000))
        got = by_key(copied)
        assert sorted(got.pop(None), key=str) == sorted(wanted.pop(None), key=str)
        assert got == wanted
        unplaced = [Record(key, b"", partition=-1) for key in KEYS]
        right = {it.key: it.partition for it in lab.read(lab.topic(NEW, unplaced))}
        right[b""] = java(b"", NEW)
        assert [it for it in copied if it.key is not None and it.partition != right[it.key]] == []
        assert all(it.partition == (it.timestamp - START) % OLD for it in copied if it.key is None)
