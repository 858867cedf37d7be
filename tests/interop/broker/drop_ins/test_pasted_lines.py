"""The code that `settings` prints works when it is pasted, unchanged, into a real producer."""

import re
import subprocess
from collections import Counter
from textwrap import dedent

import confluent_kafka
import pytest
import staged
from copy_lab import Lab
from installed import installed, kcat_program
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
NODE_CLIENTS = ["confluent-kafka-javascript", "kafkajs", "node-rdkafka", "platformatic"]


def printed_blocks(client, like, *options, exits):
    """Returns the indented blocks of code in the output of `settings`."""
    printed = staged.run("settings", client, "--like", like, *options, exits=exits).stdout
    return [dedent(block).strip() for block in re.findall(r"\n\n((?:  .*\n+)+)", printed)]


def printed_snippet(client, like, is_commonjs=False):
    """Returns the imports and the code that `settings` prints for the drop-in."""
    has_setting = copartition.settings(client, like).possible
    blocks = printed_blocks(client, like, "--details", exits=0 if has_setting else 1)
    blocks = [block for block in blocks if "copartition" in block]
    imports, _, code = blocks[1 if is_commonjs else 0].rpartition("\n\n")
    return imports, code


def stored_keys(job):
    return sorted(
        (record.key, record.partition) for record in job.lab.read(job.topic) if record.key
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


@pytest.mark.parametrize(
    ("client", "is_commonjs"),
    [(client, False) for client in CATALOGUE] + [(client, True) for client in NODE_CLIENTS],
)
def test_a_pasted_line_puts_keys_where_the_other_client_does(
    client, is_commonjs, lab, right, tmp_path
):
    # A line that has no effect must fail, so no producer has this partitioner by default.
    like = "java" if client == "rdkafka" else "kafkajs@1"
    imports, code = printed_snippet(client, like, is_commonjs)
    job = Job(imports, code, like, lab, lab.topic(N), tmp_path, is_commonjs)
    PRODUCERS[client](job)
    assert stored_keys(job) == sorted(right[like].items())


# librdkafka's first records may skip partitions, so test_drop_in_unassigned.py checks its order.
@pytest.mark.parametrize("client", ["kafka-python", "kafkajs"])
def test_a_pasted_round_robin_uses_each_partition_once(client, lab, tmp_path):
    like = "java:round_robin"
    job = Job(*printed_snippet(client, like), like, lab, lab.topic(len(KEYS)), tmp_path)
    PRODUCERS[client](job)
    assert sorted(partition for _, partition in stored_keys(job)) == list(range(len(KEYS)))


@pytest.mark.parametrize(
    ("client", "like"),
    [
        ("franz-go", "sarama"),
        ("franz-go", "librdkafka"),
        ("sarama", "sarama:custom_crc32"),
        ("sarama", "sarama:custom_crc32_abs_first"),
        ("kafkajs", "kafkajs@1"),
        ("platformatic", "java"),
    ],
)
def test_a_clients_own_setting_runs_with_the_printed_declarations(client, like, lab, tmp_path):
    code, declarations = printed_blocks(client, like, exits=0)
    job = Job(declarations, code, like, lab, lab.topic(N), tmp_path)
    PRODUCERS[client](job)
    # Here the real client computes the partitions, and the catalogue's claim is checked.
    assert stored_keys(job) == [(key, copartition.partition(key, N, like)) for key in KEYS]


def test_check_config_refuses_partitioner_cb_as_the_real_clients_do(lab):
    message = "must be set through dedicated"
    with pytest.raises(confluent_kafka.KafkaException, match=message):
        confluent_kafka.Producer({"partitioner_cb": lambda *_: 0})
    command = [kcat_program(), "-L", "-b", lab.bootstrap, "-X", "partitioner_cb=mine"]
    kcat = subprocess.run(command, capture_output=True, text=True, check=False)
    assert kcat.returncode != 0
    assert message in kcat.stderr
    for client in ("confluent-kafka", "kcat"):
        checked = staged.answer("check-config", client, "partitioner_cb=mine", exits=1)
        assert [setting["effect"] for setting in checked["settings"]] == ["refused"]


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
