"""Each drop-in line of the catalogue works when it is pasted, unchanged, into a real producer."""

import re
import subprocess
from collections import Counter

import pytest
from copy_lab import Lab
from installed import installed
from pasted_producers import KEYS, PRODUCERS, ROOT, Job, drop_in, runner
from test_clients import send

import copartition

N = 23
CATALOGUE = sorted(
    {
        row.client
        for row in copartition.clients()
        if row.default and row.until is None and copartition.settings(row.client, "java").drop_in
    }
)


@pytest.fixture(scope="module")
def lab(broker):
    return Lab(broker.bootstrap_servers)


@pytest.fixture(scope="module")
def right(new_topic):
    """The partition of each key, from the real clients that the lines are to match."""
    found = {}
    for name in ("java", "kafkajs@1"):
        topic = new_topic(N)
        send(installed(name), topic, KEYS)
        found[name] = {record.key: record.partition for record in topic.read()}
        assert len(found[name]) == len(KEYS)
    return found


def test_each_line_has_a_producer():
    assert sorted(PRODUCERS) == CATALOGUE


@pytest.mark.parametrize("client", CATALOGUE)
def test_a_pasted_line_puts_keys_where_the_other_client_does(client, lab, right, tmp_path):
    # A line that has no effect must fail, so no producer has this partitioner by default.
    like = "java" if client == "rdkafka" else "kafkajs@1"
    job = Job(copartition.settings(client, like).drop_in, like, lab, lab.topic(N), tmp_path)
    PRODUCERS[client](job)
    stored = [(it.key, it.partition) for it in lab.read(job.topic) if it.key]
    assert sorted(stored) == sorted(right[like].items())


def test_the_trap_beside_the_line_for_faststream_is_real(lab, tmp_path):
    assert "publish_batch" in copartition.settings("faststream.kafka", "librdkafka").condition
    topic = lab.topic(N)
    program = ROOT / "tests/interop/clients/python/faststream_send.py"
    command = [*runner("faststream")["command"], program, lab.bootstrap, topic, "--batch"]
    subprocess.run(command, check=True, cwd=tmp_path)
    assert list(Counter(it.partition for it in lab.read(topic)).values()) == [len(KEYS)]


def test_own_partitions_as_the_page_shows_them_lose_no_record_in_kafkajs(lab, right):
    page = (ROOT / "docs/drop-in/node.md").read_text("utf-8")
    [lines] = re.findall(r"```js node/test/types/hooks.mts\n(.*?)```", page, re.S)
    topic, kafkajs = lab.topic(N), drop_in("kafkajs")
    program = f"""
        import {{ Partitioner }} from 'copartition'
        import kafkajs from 'kafkajs'
        const [topic, partitions, key, value] = ['{topic}', {N}, null, 'paid']
        const keys = [null, ...{[key.decode() for key in KEYS]}]
        const producer = new kafkajs.Kafka({{ brokers: ['{lab.bootstrap}'] }}).producer()
        await producer.connect()
        {lines}
        await producer.disconnect()"""
    command = [kafkajs["example"][0], "--input-type=module", "--eval", program]
    subprocess.run(command, check=True, cwd=kafkajs["folder"])
    stored = lab.read(topic)
    assert Counter(it.key for it in stored) == Counter([None, None, *KEYS])
    assert {it.key: it.partition for it in stored if it.key} == right["java"]
