"""The recipe that tells whether consumers have read everything, with Kafka's own commands.

The commands are taken from docs/tasks/new-topic.md. Only `--all` runs them.
"""

import os
import re
import subprocess

import pytest
from confluent_kafka import Consumer
from copy_lab import Lab, Record
from frameworks import versions_of
from kafka_broker import JVM_OPTIONS, TARGET
from waiting import wait_until

PAGE = (TARGET.parent / "docs/tasks/new-topic.md").read_text("utf-8")
SECTION = PAGE.partition("## Have the consumers read everything?")[2].partition("\n## ")[0]
MAIN_CLASSES = {
    "kafka-consumer-groups.sh": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
    "kafka-transactions.sh": "org.apache.kafka.tools.TransactionsCommand",
    "kafka-console-consumer.sh": "org.apache.kafka.tools.consumer.ConsoleConsumer",
}


def column(printed, name):
    """Returns the cells below a heading of a printed table."""
    rows = [line.split() for line in printed.splitlines() if line.strip()]
    start = next(at for at, row in enumerate(rows) if name in row)
    return [row[rows[start].index(name)] for row in rows[start + 1 :]]


def consume(lab, topic, count):
    config = {"group.id": topic, "auto.offset.reset": "earliest", "enable.auto.commit": False}
    with Consumer(lab.config | config) as consumer:
        consumer.subscribe([topic])
        last = consumer.consume(count, 120)[count - 1]
        consumer.commit(last, asynchronous=False)


@pytest.mark.parametrize("class_path", versions_of("kafka-tools"))
def test_a_lag_that_stays_is_told_from_unread_records(broker, class_path):
    lab = Lab(broker.bootstrap_servers)
    topic = lab.topic(1)
    words = {"localhost:9092": lab.bootstrap, "orders": topic, "GROUP": topic, "PARTITION": "0"}

    def shown(script):
        [line] = re.findall(rf"`{script} (.*)`", SECTION)
        java = ["java", *JVM_OPTIONS, "-cp", os.pathsep.join(class_path), MAIN_CLASSES[script]]
        arguments = [words.get(word, word) for word in line.split()]
        return subprocess.run([*java, *arguments], capture_output=True, text=True, check=True)

    def is_done():
        group = shown("kafka-consumer-groups.sh").stdout
        assert column(group, "LAG") != ["0"]
        [words["CURRENT-OFFSET"]] = column(group, "CURRENT-OFFSET")
        starts = column(shown("kafka-transactions.sh").stdout, "CurrentTransactionStartOffset")
        if set(starts) != {"None"}:
            return False
        return "Processed a total of 0 messages" in shown("kafka-console-consumer.sh").stderr

    lab.send(topic, [Record(b"k", b"first")], transaction=f"{topic}-1").commit_transaction(120)
    consume(lab, topic, 1)
    still_open = lab.send(topic, [Record(b"k", b"second")], transaction=f"{topic}-2")
    assert not is_done()
    still_open.commit_transaction(120)
    lab.send(topic, [Record(b"k", b"aborted")], transaction=f"{topic}-3").abort_transaction(120)
    # Each of the three transactions has one record and one marker.
    wait_until(lambda: lab.ends(topic) == [6])
    assert not is_done()
    consume(lab, topic, 1)
    assert is_done()
