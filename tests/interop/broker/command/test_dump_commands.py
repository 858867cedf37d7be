"""The commands that an error suggests write dumps that are read right."""

import os
import subprocess

import pytest
from copy_lab import Lab, Record, java
from frameworks import versions_of
from installed import kcat_program
from kafka_broker import JVM_OPTIONS
from staged import answer, run


def follow(broker, file, tool, program):
    lab, keys = Lab(broker.bootstrap_servers), [b"user %d" % n for n in range(30)]
    topic = lab.topic(6, [Record(key, b"paid", java(key, 6)) for key in keys])
    file.write_text("user-1\tpaid\nuser-2\tpaid\n")
    error = run("verify", file, "-n", 6, exits=2).stderr
    [command] = [it.split() for it in error.split("`") if it.startswith(tool)]
    words = [{"BROKERS": lab.bootstrap, "TOPIC": topic}.get(it, it) for it in command[1:]]
    file.write_bytes(subprocess.run([*program, *words], capture_output=True, check=True).stdout)
    assert answer("verify", file, "-n", 6)["records"] == len(keys)

    # Most records are wrong for another partitioner, so their offsets and times are listed.
    wrong = answer("verify", file, "-n", 6, "-P", "librdkafka", exits=1)["mismatches"]
    assert wrong and all(it["offset"] is not None and it["timestamp"] > 0 for it in wrong)


def test_kcat(broker, tmp_path):
    follow(broker, tmp_path / "dump", "kcat", [kcat_program()])


def test_the_command_that_saves_events_for_choose_key(broker, tmp_path):
    lab = Lab(broker.bootstrap_servers)
    values = [b'{"customer":"c-%d","event":%d}' % (n % 300, n) for n in range(3000)]
    topic = lab.topic(3, [Record(None, value, n % 3) for n, value in enumerate(values)])
    command = run("choose-key", "-b", lab.bootstrap, exits=2).stderr.split("`")[1]
    command = command.replace("HOST:PORT", lab.bootstrap).replace("TOPIC", topic)
    command = command.replace("kcat", kcat_program(), 1)
    subprocess.run(["sh", "-c", command], cwd=tmp_path, check=True)
    assert answer("choose-key", tmp_path / "events.ndjson")["keys"][0]["fields"] == ["customer"]


@pytest.mark.parametrize("class_path", versions_of("kafka-tools"))
def test_the_console_consumer(broker, tmp_path, class_path):
    main = "org.apache.kafka.tools.consumer.ConsoleConsumer"
    program = ["java", *JVM_OPTIONS, "-cp", os.pathsep.join(class_path), main]
    follow(broker, tmp_path / "dump", "kafka-console-consumer.sh", program)
