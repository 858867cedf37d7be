"""After the printed steps for adding partitions, a consumer reads every record, if it has its own
client's setting from the page that the steps point to. Their last step checks the topic.
"""

import re
import shlex
import subprocess
import time
import uuid
from contextlib import ExitStack
from datetime import UTC, datetime

import pytest
import staged
from kafka import KafkaConsumer, OffsetAndMetadata, TopicPartition
from kafka_broker import TARGET
from pasted_producers import drop_in
from shop import JAVA, LIBRDKAFKA, SECONDS, Shop
from waiting import wait_until

CONSUMER = TARGET.parent / "tests/interop/clients/node/consume_as_group.mjs"
PACKAGES = {"kafkajs": "kafkajs", "platformatic": "@platformatic/kafka"}
OLD_COUNT, NEW_COUNT = 6, 12
KEYS = [f"new-{number}" for number in range(600)]


def in_place_steps():
    return staged.answer("plan", "-n", OLD_COUNT, "--to", NEW_COUNT)["checklists"][-1]["steps"]


def documented_setting(package):
    """Follows the printed step to the manual, and returns the client's spelling of its setting."""
    [step] = [step for step in in_place_steps() if "auto.offset.reset=earliest" in step]
    [page] = re.findall(r"docs/\S+\.md", step)
    text = (TARGET.parent / page).read_text()
    [setting] = re.findall(rf"^\| {package} \| `(.+?)`", text, re.MULTILINE)
    return setting


def grow_topic_with_stopped_group(shop):
    """Returns a topic that has grown and got `KEYS` since the group of its name read everything."""
    topic = f"grown-{uuid.uuid4().hex}"
    shop.create(topic, partitions=OLD_COUNT)
    shop.send(topic, ["old"] * OLD_COUNT, more=lambda at: {"partition": at})
    group = KafkaConsumer(bootstrap_servers=shop.servers, group_id=topic, enable_auto_commit=False)
    group.commit({TopicPartition(topic, at): OffsetAndMetadata(1) for at in range(OLD_COUNT)})
    group.close()

    shop.grow(topic, NEW_COUNT)
    shop.send(topic, KEYS, more=lambda at: {"partition": at % NEW_COUNT})
    return topic


def start_consumer(client, shop, topic, setting, stdout):
    program = drop_in(client)
    arguments = [client, shop.servers, topic, str(NEW_COUNT), setting]
    command = [program["command"][0], CONSUMER, *arguments]
    return subprocess.Popen(command, cwd=program["folder"], stdout=stdout, text=True)


def consume(client, shop, topic, setting):
    """Returns the keys that the group reads with a setting."""
    with start_consumer(client, shop, topic, setting, subprocess.PIPE) as node:

        def has_finished():
            # A consumer that starts at a partition's end sees only the markers that come later.
            shop.send(topic, [None] * NEW_COUNT, more=lambda at: {"partition": at})
            return node.poll() is not None

        try:
            wait_until(has_finished, "the consumer has read each partition")
        finally:
            node.kill()
        assert node.returncode == 0
        return node.stdout.read().split()


@pytest.mark.parametrize("client", PACKAGES)
def test_only_the_clients_own_setting_reads_the_new_partitions(broker, client):
    shop = Shop(broker.bootstrap_servers)
    setting = documented_setting(PACKAGES[client])
    received = consume(client, shop, grow_topic_with_stopped_group(shop), setting)
    assert sorted(received) == sorted(KEYS)

    javas_setting = "'auto.offset.reset': 'earliest'"
    if client == "platformatic":
        javas_setting += ", mode: 'committed'"
    received = consume(client, shop, grow_topic_with_stopped_group(shop), javas_setting)
    assert set(received) == {key for at, key in enumerate(KEYS) if at % NEW_COUNT < OLD_COUNT}


def test_a_consumer_that_kept_running_reads_everything_after_the_last_steps(broker, tmp_path):
    """Skips the first two steps, as the manual allows. This client misses new partitions."""
    shop, topic = Shop(broker.bootstrap_servers), f"running-{uuid.uuid4().hex}"
    shop.create(topic, partitions=OLD_COUNT)
    shop.send(topic, ["old"])
    setting, log = documented_setting(PACKAGES["platformatic"]), tmp_path / "keys"

    def wait_for(keys):
        wait_until(lambda: set(keys) <= set(log.read_text().split()), "the consumer has the keys")

    with log.open("a") as output, ExitStack() as stack:

        def start():
            node = stack.enter_context(start_consumer("platformatic", shop, topic, setting, output))
            stack.callback(node.kill)
            return node

        node = start()
        wait_for(["old"])
        for step in in_place_steps()[3:]:
            if step.startswith("Add the partitions."):
                shop.grow(topic, NEW_COUNT)
                shop.send(topic, KEYS, more=lambda at: {"partition": at % NEW_COUNT})
                wait_for([key for at, key in enumerate(KEYS) if at % NEW_COUNT < OLD_COUNT])
            elif "restart any that kept running" in step:
                node.terminate()
                assert node.wait(SECONDS) == 0
                node = start()
        wait_for(KEYS)


def printed_check(shop, topic, *options, exits=0):
    """Returns the command of the last step that `plan` prints for a change in place."""
    arguments = ("plan", "-b", shop.servers, "-t", topic, "--details", *options)
    report = staged.run(*arguments, exits=exits).stdout
    steps = report.partition("Any other topic\n")[2].partition("\n\n")[0]
    return steps.splitlines()[-1].strip().removeprefix("copartition ")


@pytest.mark.parametrize(
    ("before", "after", "options"),
    [
        (JAVA, JAVA, ()),
        (LIBRDKAFKA, LIBRDKAFKA, ()),
        (LIBRDKAFKA, LIBRDKAFKA, ("-P", "librdkafka")),
        (LIBRDKAFKA, JAVA, ("--to-partitioner", "java")),
    ],
)
@pytest.mark.parametrize("counts", [(6,), (4, 6)])
def test_the_last_step_passes_until_a_producer_uses_the_old_count(
    broker, counts, before, after, options
):
    shop, topic = Shop(broker.bootstrap_servers), f"checked-{uuid.uuid4().hex}"
    an_hour_ago = {"timestamp": int(time.time() - 3600) * 1000}
    shop.create(topic, partitions=counts[0])
    shop.send(topic, KEYS, before, more=lambda _: an_hour_ago)
    for count in counts[1:]:
        shop.grow(topic, count)
        shop.send(topic, KEYS, before, more=lambda _: an_hour_ago)
    old_partitions = {record.key(): record.partition() for record in shop.read(topic)}
    check = printed_check(shop, topic, "--to", NEW_COUNT, *options)

    shop.grow(topic, NEW_COUNT)
    started = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    arguments = shlex.split(check.replace("TIME", started))
    shop.send(topic, KEYS, after)
    staged.run(*arguments)

    shop.send(topic, KEYS, more=lambda at: {"partition": old_partitions[KEYS[at].encode()]})
    staged.run(*arguments, exits=1)


def test_the_last_step_asks_for_a_partitioner_that_the_records_do_not_show(broker):
    shop, topic = Shop(broker.bootstrap_servers), f"checked-{uuid.uuid4().hex}"
    shop.create(topic, partitions=1)
    shop.send(topic, KEYS, LIBRDKAFKA, more=lambda _: {"timestamp": int(time.time() - 3600) * 1000})
    check = printed_check(shop, topic, "--to", NEW_COUNT, exits=3)

    shop.grow(topic, NEW_COUNT)
    started = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    arguments = shlex.split(check.replace("PARTITIONER", "librdkafka").replace("TIME", started))
    own_code = ("split-keys", "--since", started, "-b", shop.servers, "-t", topic)
    shop.send(topic, KEYS, LIBRDKAFKA)
    staged.run(*arguments)
    staged.run(*own_code)

    shop.send(topic, KEYS, more=lambda _: {"partition": 0})
    staged.run(*arguments, exits=1)
    staged.run(*own_code, exits=1)
