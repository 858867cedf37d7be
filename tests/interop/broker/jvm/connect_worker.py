"""A worker of Kafka Connect in distributed mode, with the jar in its `plugin.path`."""

import contextlib
import json
import os
import shutil
import subprocess
import time
import urllib.error
import urllib.request

from frameworks import JAR, compiled
from kafka_broker import JARS, JVM_OPTIONS, TARGET, _die_with, free_ports

CONNECTOR = "connectors/copy-orders"
EXAMPLE = json.loads((TARGET.parent / "examples/connect/copy-orders.json").read_text())


def example_connector(bootstrap):
    return {
        name: bootstrap if name.endswith("bootstrap.servers") else value
        for name, value in EXAMPLE.items()
    }


def source_connector(worker, source, target):
    """Returns the classes and settings of a connector that leaves partitions to its producer."""
    classes = worker.folder / "classes"
    compiled(map(str, worker.class_path), classes, "ClearPartition")
    services = classes / "META-INF/services"
    services.mkdir(parents=True)
    (services / "org.apache.kafka.connect.transforms.Transformation").write_text("ClearPartition")
    example = example_connector(worker.bootstrap)
    return classes, {name: it for name, it in example.items() if ".place." not in name} | {
        "topics": source,
        "transforms.rename.regex": f"old[.]{source}",
        "transforms.rename.replacement": target,
        "transforms.place.type": "ClearPartition",
    }


class Worker:
    def __init__(self, bootstrap, folder, class_path):
        self.bootstrap = bootstrap
        self.class_path = [*class_path, *JARS.glob("slf4j-simple*")]
        [self.port], self.folder, self.process = free_ports(1), folder, None
        (folder / "plugins").mkdir()
        shutil.copy(JAR, folder / "plugins")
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
    def running(self, *more_class_path):
        """Starts the worker, and kills it at the end."""
        class_path = os.pathsep.join(map(str, [*self.class_path, *more_class_path]))
        main = ["org.apache.kafka.connect.cli.ConnectDistributed", "worker.properties"]
        self.process = subprocess.Popen(
            ["java", *JVM_OPTIONS, "-cp", class_path, *main],
            cwd=self.folder,
            preexec_fn=_die_with(os.getpid()),
        )
        try:
            self._wait(lambda: self.ask("GET", "health")[0] == 200)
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

    def status(self):
        return self.ask("GET", f"{CONNECTOR}/status")[1]

    def start_connector(self, settings):
        status, text = self.ask("PUT", f"{CONNECTOR}/config", settings)
        assert status == 201, text

    def remove_connector(self):
        """Makes the three requests of the docs."""
        assert self.ask("PUT", f"{CONNECTOR}/stop")[0] == 204
        self._wait(lambda: '"STOPPED"' in self.status() and '"tasks":[]' in self.status())
        status, text = self.ask("DELETE", f"{CONNECTOR}/offsets")
        assert status == 200, text
        assert self.ask("DELETE", CONNECTOR)[0] == 204
        self._wait(lambda: self.ask("GET", f"{CONNECTOR}/status")[0] == 404)

    def wait_until(self, has_happened):
        def has_happened_without_a_failure():
            assert "FAILED" not in (status := self.status()), status
            return has_happened()

        self._wait(has_happened_without_a_failure)

    def failure(self):
        """Waits until a task has failed, and returns the status with its error."""
        self._wait(lambda: "FAILED" in self.status())
        return self.status()

    def _wait(self, has_happened):
        deadline = time.monotonic() + 300
        while not has_happened():
            assert self.process.poll() is None, "the worker has stopped"
            assert time.monotonic() < deadline, self.status()
            time.sleep(0.5)
