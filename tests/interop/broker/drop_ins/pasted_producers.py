"""For each client, a function that pastes a drop-in line into a producer and sends `KEYS` with it.

Most producers are those of examples/, without their own line and its imports. The large frameworks
are only installed with `--all`.
"""

import json
import os
import re
import subprocess
from pathlib import Path
from typing import NamedTuple

import pytest
from connect_worker import Worker, source_connector
from copy_lab import Lab, Record
from drop_in_programs import DROP_INS
from frameworks import FRAMEWORKS, JAR, PROGRAMS, compiled
from installed import listed, parts
from kafka_broker import TARGET
from waiting import wait_until

ROOT = TARGET.parent
KEYS = [b"user-%d" % number for number in range(1, 7)]
# The imports of a drop-in in Python, JavaScript, Java, C and Go.
OWN_IMPORTS = (
    r'(?m)^(import copartition|(import|#include) .*copartition[/._].*|\t.*/copartition/.*")$'
)
FIRST_IMPORT = r"(?m)^(import|#include) "
BUILT_ONLY_WITH_ALL = {"connect", "flink", "quixstreams", "spring-boot"}


class Job(NamedTuple):
    imports: str
    line: str
    like: str
    lab: Lab
    topic: str
    folder: Path
    is_commonjs: bool = False

    def pasted(self, source, own_line, new_line=None, imports_before=FIRST_IMPORT):
        """Writes a copy of a program with the line in place of the pattern `own_line`."""
        text = (ROOT / source).read_text("utf-8")
        # Some examples check their own results, and name the partitioner for that.
        text = re.sub(r"""(partitions, ["'])(?:java|librdkafka)""", rf"\g<1>{self.like}", text)
        before, after = re.split(own_line, re.sub(OWN_IMPORTS, "", text))
        top = re.search(imports_before, before).start()
        before = f"{before[:top]}{self.imports}\n{before[top:]}"
        copy = self.folder / Path(source).name
        copy.write_text(before + (new_line or self.line) + after, "utf-8")
        return copy

    def run(self, program, *command):
        subprocess.run(
            [*command, self.lab.bootstrap, self.topic],
            cwd=program["folder"],
            env=os.environ | program["environment"],
            check=True,
            timeout=240,
        )


def newest(programs, name):
    if name in BUILT_ONLY_WITH_ALL and os.environ.get("COPARTITION_ALL") != "true":
        pytest.skip(f"{name} is installed only with --all")
    found = [it for it in programs if parts(it["name"])[0] == name]
    assert found, f"no program was built for {name}: run cargo xtask test --only broker"
    return found[0]


def drop_in(name):
    return newest(DROP_INS, name)


def runner(name):
    return newest(listed("COPARTITION_RUNNERS", "runners.ndjson"), name)


def class_path(name):
    return newest(FRAMEWORKS, name)["class_path"]


PYTHON_ARGUMENT = r"\w*partitioner=copartition.*\)"


def python(name, own_line=PYTHON_ARGUMENT):
    def send(job):
        interpreter, example = drop_in(name)["example"]
        job.run(drop_in(name), interpreter, job.pasted(example, own_line))

    return send


def faststream(job):
    source = job.pasted("tests/interop/clients/python/faststream_send.py", PYTHON_ARGUMENT)
    job.run(runner("faststream"), *runner("faststream")["command"], source)


def to_commonjs(module):
    """Writes an ES module as a CommonJS file with one async function, and returns its path."""
    text = re.sub(
        r"(?m)^import (\w+) from", r"import { default: \1 } from", module.read_text("utf-8")
    )
    text = re.sub(
        r"(?m)^import (.*) from ('(?!copartition/).*')", r"const \1 = await import(\2)", text
    )
    script = module.with_suffix(".cjs")
    script.write_text(f"async function main() {{\n{text}}}\nmain()\n", "utf-8")
    return script


def node(name, own_line, before=""):
    """`before` is the code of a plain producer that the pattern removes too."""

    def send(job):
        program = drop_in(name)
        interpreter, example = program["example"]
        source = job.pasted(f"examples/node/{example}", own_line, before + job.line)
        if job.is_commonjs:
            source = to_commonjs(source)
        (job.folder / "node_modules").symlink_to(Path(program["folder"], "node_modules"))
        job.run(program, interpreter, source)

    return send


PLAIN_NODE_RDKAFKA = """const producer = new rdkafka.Producer(settings)
producer.setPollInterval(10)
producer.connect()
await once(producer, 'ready')
"""


def go(example):
    def send(job):
        path = f"examples/go/{example}_producer/main.go"
        source = job.pasted(path, r"\S.*MustNew.*\)", imports_before="func main")
        job.run(runner("go"), *runner("go")["command"], source)

    return send


def c(job):
    program, prefix, built = drop_in("librdkafka"), TARGET / "stage/c", job.folder / "producer"
    # The example's own error buffer is declared after the pasted code, which must not need it.
    code = f"rd_kafka_conf_t *conf = rd_kafka_conf_new();\n{job.line}\nchar why[512];"
    source = job.pasted("examples/c/rdkafka_producer.c", r"(?s)char why\[.*?\}", code)
    libraries = [f"-I{prefix}/include", f"-L{prefix}/lib", "-lcopartition", "-lrdkafka"]
    subprocess.run(
        ["cc", "-Wall", "-Wextra", "-Werror", source, *libraries, "-o", built], check=True
    )
    job.run(program, built)


def rust(job):
    """A copy of the example would compile rdkafka again, so the example itself has the lines."""
    source = (ROOT / "crates/copartition-rdkafka/examples/producer.rs").read_text("utf-8")
    own_lines = [line.strip() for line in source.splitlines() if "copartition_rdkafka" in line]
    assert own_lines == job.line.splitlines()
    job.run(drop_in("rdkafka"), *drop_in("rdkafka")["example"])


def java(job):
    load = f"settings.load(new java.io.StringReader({json.dumps(job.line)}));"
    own_lines = r'settings.put\("partitioner.class".*\n.*'
    source = job.pasted("examples/java/ExampleProducer.java", own_lines, load)
    job.run(drop_in("java"), *drop_in("java")["example"][:-1], source)


def input_topic(job):
    return job.lab.topic(1, [Record(key, b"paid") for key in KEYS])


def has_all_keys(job):
    return len(job.lab.read(job.topic)) >= len(KEYS)


def streams(job):
    job.pasted(PROGRAMS / "StreamsCopy.java", r"Produced\.with\(null, null\)")
    command = compiled(class_path("kafka-streams"), job.folder, "StreamsCopy", sources=job.folder)
    command += [job.lab.bootstrap, input_topic(job), job.topic]
    with subprocess.Popen(command, cwd=job.folder) as application:
        try:
            wait_until(lambda: has_all_keys(job) or application.poll() is not None)
        finally:
            application.kill()


def spring(job):
    command = compiled(class_path("spring-boot"), job.folder, "SpringSend")
    properties = f"spring.kafka.bootstrap-servers={job.lab.bootstrap}\n{job.line}\n"
    (job.folder / "application.properties").write_text(properties)
    subprocess.run([*command, job.topic, *KEYS], cwd=job.folder, check=True)


def flink(job):
    command = compiled(class_path("flink"), job.folder, "FlinkSend")
    arguments = [job.lab.bootstrap, job.topic, job.line, job.lab.topic(6), *KEYS]
    subprocess.run([*command, *arguments], cwd=job.folder, check=True)


def connect(job):
    """Debezium is a source connector too, and the worker makes the producer of each."""
    worker = Worker(job.lab.bootstrap, job.folder, class_path("connect"))
    classes, settings = source_connector(worker, input_topic(job), job.topic)
    # The condition beside the lines asks for this replacement.
    lines = job.line.replace("TOPIC", job.topic).splitlines()
    with worker.running(JAR, classes):
        worker.start_connector(settings | dict(line.split("=", 1) for line in lines))
        worker.wait_until(lambda: has_all_keys(job))
        worker.remove_connector()


PRODUCERS = {
    "aiokafka": python("aiokafka"),
    "confluent-kafka": python("confluent-kafka", r"copartition\.confluent\.Producer.*"),
    "confluent-kafka-javascript": node(
        "confluent-kafka-javascript", "const producer = .*", "const producer = kafka.producer()\n"
    ),
    "debezium": connect,
    "faststream.kafka": faststream,
    "faust": python("faust-streaming"),
    "flink": flink,
    "franz-go": go("franz_go"),
    "java": java,
    "kafka-connect": connect,
    "kafka-go": go("kafka_go"),
    "kafka-python": python("kafka-python"),
    "kafka-streams": streams,
    "kafkajs": node("kafkajs", r"createPartitioner: .*?\)"),
    "librdkafka": c,
    "node-rdkafka": node(
        "node-rdkafka", r"(?s)const producer = .*fetchPartitionCount\(topic\)", PLAIN_NODE_RDKAFKA
    ),
    "platformatic": node("platformatic", r"partitioner: .*\)"),
    "rdkafka": rust,
    "sarama": go("sarama"),
    "spring-kafka": spring,
}
