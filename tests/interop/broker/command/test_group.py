"""`find --group` and `compare --group` on groups of running confluent-kafka consumers.

What each consumer receives and is assigned is the truth. Round robin separates the two topics,
because they have an odd number of partitions.
"""

import json
import re
import subprocess
import uuid
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

import pytest
import staged
from confluent_kafka import Consumer, ConsumerGroupState, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewPartitions, ResourceType
from kafka_broker import Broker
from shop import PROPERTIES, Shop
from topic import Topic
from waiting import wait_until

N = 3
KEYS = [b"user-%d" % number for number in range(30)]
NAMES = ("a:8080", "<b>\x1b[31m\u202e")
CLASSIC = {"heartbeat.interval.ms": 100}
NEW_PROTOCOL = {"group.protocol": "consumer"}
SETTINGS = {
    "range": CLASSIC | {"partition.assignment.strategy": "range"},
    "roundrobin": CLASSIC | {"partition.assignment.strategy": "roundrobin"},
    "uniform": NEW_PROTOCOL,
}


class Group:
    """Consumers that a test polls in its own thread. They commit only when they are told to."""

    def __init__(self, topics, settings):
        self.topics, self.settings = topics, settings
        self.name = f"group-{uuid.uuid4().hex}"
        self.servers = topics[0].bootstrap_servers
        self.admin = AdminClient({"bootstrap.servers": self.servers})
        self.consumers = {}
        self.readers = {}

    def join(self, client_id, topics=None):
        settings = {"bootstrap.servers": self.servers, "group.id": self.name}
        settings |= {"auto.offset.reset": "earliest", "enable.auto.commit": False}
        # Shared groups are not polled between the tests.
        settings |= {"max.poll.interval.ms": 3_600_000}
        consumer = Consumer(settings | self.settings | {"client.id": client_id})
        self.consumers[client_id] = consumer
        consumer.subscribe([topic.name for topic in topics or self.topics])

    def leave(self, client_id):
        self.consumers.pop(client_id).close()

    def close(self):
        for client_id in list(self.consumers):
            self.leave(client_id)

    def describe(self):
        return self.admin.describe_consumer_groups([self.name])[self.name].result()

    def owners(self, topic):
        """Returns the client id for each partition, as the consumers themselves know it."""
        return {
            entry.partition: client_id
            for client_id, consumer in self.consumers.items()
            for entry in consumer.assignment()
            if entry.topic == topic.name
        }

    def is_settled(self):
        for client_id, consumer in self.consumers.items():
            for message in consumer.consume(100, 0.02):
                self.readers[message.topic(), message.key()] = client_id
        if not all(consumer.assignment() for consumer in self.consumers.values()):
            return False
        is_assigned = all(len(self.owners(topic)) == N for topic in self.topics)
        return is_assigned and self.describe().state == ConsumerGroupState.STABLE

    def settle(self):
        wait_until(self.is_settled, "each consumer has its partitions")

    def run(self, *arguments, exits=0):
        options = ("-b", self.servers, "--timeout", 60, "--group", self.name)
        return staged.run(*arguments, *options, exits=exits)

    def compare(self, *options, exits=0):
        one, other = (topic.name for topic in self.topics)
        return self.run("compare", "-t", one, "-t", other, *options, exits=exits)

    def find(self, key, *options, exits=0):
        return self.run("find", key, "-t", self.topics[0].name, *options, exits=exits)

    def compare_members(self, exits=0):
        result = json.loads(self.compare("--format", "json", exits=exits).stdout)
        assert result["comparisons"][0]["copartitioned"] == "yes"
        assert result["passed"] == {0: True, 1: False, 3: None}[exits]
        return result["group"]["comparisons"][0]

    def find_group(self, key, *options, exits=0):
        return json.loads(self.find(key, "--format", "json", *options, exits=exits).stdout)["group"]


@contextmanager
def running(topics, settings, names):
    with closing(Group(topics, settings)) as group:
        for name in names:
            group.join(name)
        group.settle()
        yield group


@pytest.fixture(scope="module")
def topics(new_topic):
    topics = new_topic(N), new_topic(N)
    for topic in topics:
        topic.send(KEYS)
    return topics


@pytest.fixture(scope="module")
def records(topics):
    return {record.key.decode(): record for record in topics[0].read()}


@pytest.fixture(scope="module")
def groups(topics):
    """Starts a group with each of `SETTINGS`. They settle at the same time, to save waiting."""
    with ExitStack() as stack:
        groups = {}
        for assignor, settings in SETTINGS.items():
            groups[assignor] = stack.enter_context(closing(Group(topics, settings)))
            for name in NAMES:
                groups[assignor].join(name)

        def have_settled():
            states = [group.is_settled() for group in groups.values()]
            return all(states)

        wait_until(have_settled, "each consumer has its partitions")
        yield groups


def unwrapped(text):
    return " ".join(text.split())


@pytest.mark.parametrize("assignor", SETTINGS)
def test_find_names_the_consumer_that_receives_the_key(groups, records, assignor):
    group = groups[assignor]
    topic = group.topics[0]
    owners = group.owners(topic)
    # Nothing is committed, so each consumer reads its partitions again after a rebalance.
    final = {((topic.name, it.key), owners[it.partition]) for it in records.values()}
    wait_until(lambda: group.is_settled() and final <= group.readers.items())
    members = {member.client_id: member for member in group.describe().members}

    for partition, key in {record.partition: key for key, record in records.items()}.items():
        found = group.find_group(key)
        reader = members[group.readers[topic.name, key.encode()]]
        assert (found["state"], found["assignor"], found["is_known"]) == ("stable", assignor, True)
        [consumer] = found["partitions"]
        assert (consumer["partition"], consumer["committed_offset"]) == (partition, None)
        assert consumer["member"] == {
            "member_id": reader.member_id,
            "client_id": reader.client_id,
            "host": reader.host,
        }
    assert {member.client_id for member in group.describe().members} == set(NAMES)


def test_find_says_whether_the_committed_offset_is_past_the_key(groups, records):
    group = groups["range"]
    topic, record = group.topics[0], records["user-3"]
    owner = group.consumers[group.owners(topic)[record.partition]]
    end = sum(it.partition == record.partition for it in records.values())
    for offset, answer in ((record.offset, "no"), (record.offset + 1, "yes")):
        position = TopicPartition(topic.name, record.partition, offset)
        owner.commit(offsets=[position], asynchronous=False)
        row = rf"^ +{record.partition} +{offset} +{end}  {answer} +/127\.0\.0\.1 "
        assert re.search(row, group.find("user-3").stdout, re.MULTILINE)
    assert "which is past the key's last record" in group.find("user-3", "--format", "csv").stderr
    assert owner.committed([position])[0].offset == record.offset + 1


def test_find_shows_the_member_for_where_a_missing_key_would_go(groups, records):
    group = groups["roundrobin"]
    partition = records["user-3"].partition
    # With `-o end`, no record is read, so the key is not found.
    [consumer] = group.find_group("user-3", "-o", "end", exits=3)["partitions"]
    assert consumer["partition"] == partition
    assert consumer["member"]["client_id"] == group.owners(group.topics[0])[partition]
    report = unwrapped(group.find("user-3", "-o", "end", exits=3).stdout)
    assert f"not found, so this is for partition {partition}, where java puts it" in report


def test_names_of_members_are_escaped_or_redacted(groups, records, tmp_path):
    group, page = groups["roundrobin"], tmp_path / "report.html"
    owners = group.owners(group.topics[0])
    key = next(key for key, record in records.items() if owners[record.partition] == NAMES[1])
    for run in (
        lambda *options: group.find(key, *options),
        lambda *options: group.compare(*options, exits=1),
    ):
        for output_format in ("table", "json", "ndjson", "csv"):
            done = run("--format", output_format, "--html", page)
            printed = done.stdout + done.stderr
            assert "<b>" in printed and "\x1b" not in printed and "\u202e" not in printed
            assert "&lt;b&gt;" in page.read_text() and "\x1b" not in page.read_text()

            done = run("--format", output_format, "--redact")
            assert not re.search(r"<b>|a:8080|/127\.0\.0\.1", done.stdout + done.stderr)


def test_range_passes(groups):
    group = groups["range"]
    assert group.owners(group.topics[0]) == group.owners(group.topics[1])
    assert group.compare_members()["different_partitions"] == []


@pytest.mark.parametrize("assignor", ["roundrobin", "uniform"])
def test_separated_partitions_fail_until_the_fix_is_followed(groups, assignor):
    group = groups[assignor]
    one, other = map(group.owners, group.topics)
    expected = [(at, one[at], other[at]) for at in range(N) if one[at] != other[at]]
    members = group.compare_members(exits=1)
    assert expected and expected == [
        (entry["partition"], entry["one_member"]["client_id"], entry["other_member"]["client_id"])
        for entry in members["different_partitions"]
    ]

    [(setting, value)] = re.findall(r"([\w.]+)=(range)", members["fix"])
    with running(group.topics, group.settings, ["old"]) as fixed:
        if members["fix"].startswith("stop all members"):
            fixed.leave("old")
        fixed.settings = fixed.settings | {setting: value}
        for name in NAMES:
            fixed.join(name)
        if "old" in fixed.consumers:
            wait_until(lambda: len(fixed.describe().members) == 3)
            fixed.leave("old")
        fixed.settle()
        assert fixed.owners(group.topics[0]) == fixed.owners(group.topics[1])
        fixed.compare_members()


def test_range_fails_until_the_subscriptions_are_equal(topics):
    with closing(Group(topics, SETTINGS["range"])) as group:
        group.join(NAMES[0])
        group.settle()
        group.compare_members()

        group.join(NAMES[1], topics[:1])
        group.settle()
        assert group.compare_members(exits=1)["fix"].startswith("subscribe every member to both")

        second = group.consumers[NAMES[1]]
        second.subscribe([topic.name for topic in topics])
        wait_until(lambda: group.is_settled() and NAMES[1] in group.owners(topics[1]).values())
        group.compare_members()


@pytest.mark.parametrize("assignor", ["roundrobin", "uniform"])
def test_one_member_a_rebalance_and_an_empty_group_do_not_pass(topics, assignor):
    with running(topics, SETTINGS[assignor], NAMES[:1]) as group:
        assert "the next rebalance can separate them" in group.compare_members(exits=3)["sentence"]

        # The rebalance cannot finish, because the first consumer is not polled.
        group.join(NAMES[1])
        wait_until(lambda: group.describe().state != ConsumerGroupState.STABLE)
        assert "is rebalancing" in group.compare_members(exits=3)["sentence"]
        found = group.find_group("user-3", exits=3)
        assert (found["state"], found["is_known"]) == ("rebalancing", False)
        assert NAMES[0] in json.dumps(found)

    wait_until(lambda: group.describe().state == ConsumerGroupState.EMPTY)
    assert "has no members" in group.compare_members(exits=3)["sentence"]
    assert "uses assign()" in unwrapped(group.find("user-3", exits=3).stdout)


def test_a_group_that_does_not_read_the_topic_does_not_pass(groups, new_topic):
    group, unread = groups["range"], new_topic(N)
    unread.send(KEYS)
    for command in (("find", "user-3"), ("compare", "-t", group.topics[0].name)):
        report = unwrapped(group.run(*command, "-t", unread.name, exits=3).stdout)
        assert f"does not read {unread.name}" in report and "no consumer" not in report


@pytest.mark.usefixtures("groups")
def test_an_unknown_group_does_not_pass_and_is_not_created(topics):
    group = Group(topics, {})
    for done in (group.find("user-3", exits=3), group.compare(exits=3)):
        report = unwrapped(done.stdout)
        assert "was not found" in report and "Describe" not in report
        assert "queryMetadataForKey" in report and "no consumer" not in report
    listed = group.admin.list_consumer_groups().result().valid
    assert listed and group.name not in {entry.group_id for entry in listed}


def test_a_grown_topic_has_unread_partitions_until_the_consumers_restart(new_topic):
    topics = new_topic(N), new_topic(N - 1)
    with closing(Group(topics, SETTINGS["range"])) as group:
        for name in NAMES:
            group.join(name)
        wait_until(lambda: group.is_settled() or len(set(group.owners(topics[1]).values())) == 2)
        wait_until(lambda: group.describe().state == ConsumerGroupState.STABLE)

        name = topics[1].name
        group.admin.create_partitions([NewPartitions(name, N)])[name].result()
        grown = Topic(group.servers, name, N)
        grown.wait_until_led()
        for topic in (topics[0], grown):
            topic.send(KEYS)
        members = group.compare_members(exits=3)
        assert f"has partition {N - 1} of {name}" in members["sentence"]
        assert "restart the consumers" in members["fix"]

        group.close()
        for name in NAMES:
            group.join(name)
        group.settle()
        group.compare_members()


def test_an_open_transaction_leaves_open_whether_the_group_is_past_the_key(new_topic):
    topic = new_topic(N)
    topic.send([b"user-3"])
    [record] = topic.read()
    with running([topic], SETTINGS["range"] | {"group.instance.id": "pod-7"}, NAMES[:1]) as group:
        position = TopicPartition(topic.name, record.partition, 1)
        group.consumers[NAMES[0]].commit(offsets=[position], asynchronous=False)
        [consumer] = group.find_group("user-3")["partitions"]
        assert (consumer["is_past_key"], consumer["end_offset"]) == (True, 1)
        assert consumer["member"]["instance_id"] == "pod-7"

        producer = Producer({"bootstrap.servers": group.servers, "transactional.id": group.name})
        producer.init_transactions()
        producer.begin_transaction()
        producer.produce(topic.name, key=b"user-3", value=b"", partition=record.partition)
        producer.flush()
        [consumer] = group.find_group("user-3", exits=3)["partitions"]
        producer.abort_transaction()
        assert (consumer["is_past_key"], consumer["end_offset"]) == (None, 2)


def test_a_cluster_without_the_topic_of_offsets_is_asked_for_its_groups():
    folder = Path(__file__).parents[3] / "oracle/go/broker"
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    with subprocess.Popen(["go", "run", "./serve", str(N)], cwd=folder, **pipes) as kfake:
        topic = Topic(*kfake.stdout.readline().split(), N)
        producer = Producer({"bootstrap.servers": topic.bootstrap_servers})
        producer.produce(topic.name, key=b"user-3", value=b"", partition=2)
        producer.flush()

        with running([topic], SETTINGS["range"], NAMES[:1]) as group:
            assert "__consumer_offsets" not in group.admin.list_topics().topics
            position = TopicPartition(topic.name, 2, 1)
            group.consumers[NAMES[0]].commit(offsets=[position], asynchronous=False)
            [consumer] = group.find_group("user-3")["partitions"]
            assert (consumer["member"]["client_id"], consumer["is_past_key"]) == (NAMES[0], True)

        report = unwrapped(Group([topic], {}).find("user-3", exits=3).stdout)
        assert "was not found" in report and "Describe on it" in report


def test_the_new_protocol_needs_describe_on_every_topic_of_the_group():
    with Broker(properties=PROPERTIES) as broker:
        shop = Shop(broker.bootstrap_servers)
        shop.create("orders", "hidden", partitions=N)
        topics = [Topic(shop.servers, name, N) for name in ("orders", "hidden")]
        topics[0].send(KEYS)
        with running(topics, NEW_PROTOCOL, NAMES[:1]) as group:
            group.find("user-3")
            shop.deny(ResourceType.TOPIC, "hidden")
            wait_until(lambda: "hidden" not in shop.admin.list_topics().topics)
            refused = group.find("user-3", exits=2)
            assert "Describe on every topic of the group" in unwrapped(refused.stderr)
