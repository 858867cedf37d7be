"""The steps that a report prints mend a real topic, when its commands are pasted into a shell."""

import csv
import json
import re
import uuid

import pytest
import staged
from copy_lab import START, Lab, Record, cleaning_broker, java
from printed_steps import paste, printed_steps
from secured import MODULES, SECRET
from shop import CUSTOMERS, JAVA, LIBRDKAFKA, Shop
from waiting import wait_until

ERASED = CUSTOMERS[:20]
WEEK = 7 * 86_400_000


@pytest.fixture(scope="module")
def lab():
    with cleaning_broker() as broker:
        yield Lab(broker.bootstrap_servers)


class Service:
    """A producer that writes after each step, and a consumer that reads only when a step waits."""

    def __init__(self, lab, topic, keys, partitioner):
        self.lab, self.topic, self.keys, self.partitioner = lab, topic, keys, partitioner
        self.new = f"steps-{uuid.uuid4().hex}"
        self.is_running = True
        self.offsets = [0] * 6
        self.versions = 0
        self.received = {key: [] for key in keys}

    def produce(self):
        Shop(self.lab.bootstrap).send(self.topic, self.keys, self.partitioner, str(self.versions))
        self.versions += 1

    def consume(self):
        """Reads one partition after the other, as a lagging consumer may."""
        for record in sorted(self.lab.messages(self.topic), key=lambda record: record.partition()):
            key = record.key().decode()
            if key in self.received and record.offset() >= self.offsets[record.partition()]:
                self.received[key].append(int(record.value()))
        self.offsets = self.lab.ends(self.topic)

    def follow(self, steps):
        for step in steps:
            self.take(step)
            if self.is_running:
                self.produce()

    def take(self, step):
        """Pastes our own commands, and uses the admin client in place of Kafka's scripts."""
        if "--add-config delete.retention.ms=" in step:
            self.lab.configure(self.topic, "delete.retention.ms", WEEK)
        elif "--create --topic NEW --partitions 6 " in step:
            policy = "compact" if self.topic.startswith("compacted") else "delete"
            self.lab.topic(6, config={"cleanup.policy": policy}, name=self.new)
        elif step.startswith(("Copy", "Check")):
            done = paste(step, "", self.new)
            assert done.returncode == 0, done.stdout + done.stderr
        elif step.startswith("Measure the outage"):
            assert "the check took" in paste(step, "", self.new).stdout
        elif step.startswith("Rebuild each consumer's stored state"):
            # This consumer stands for one with side effects. test_cutover.py has one with a table.
            assert "must not replay" in " ".join(step.split())
        elif step == "Stop all producers.":
            self.is_running = False
        elif step.startswith("Stop the consumers once they have read everything"):
            self.consume()
        elif step.startswith("Save the end offsets of NEW"):
            # test_cutover.py runs this command, which needs Kafka's scripts.
            assert f"--group copy-NEW-to-{self.topic} " in step
        elif "--topic NEW --reset-offsets --to-latest" in step:
            self.offsets = self.lab.ends(self.new)
        elif step.startswith("In NEW, delete each key that no longer exists in the source"):
            Shop(self.lab.bootstrap).send(self.new, CUSTOMERS[-1:], value=None)
        elif step.startswith("Make the librdkafka producers match java"):
            [self.partitioner] = re.findall(r"'partitioner': '(\w+)'", step)
        else:
            assert step == "Start the consumers and then the producers, on NEW."
            self.topic, self.is_running = self.new, True


@pytest.mark.parametrize("changes_first", [False, True])
def test_keys_stay_in_order_unless_a_running_producer_is_changed(lab, changes_first):
    service = Service(lab, lab.topic(6), CUSTOMERS, LIBRDKAFKA)
    service.produce()
    steps = printed_steps(lab.bootstrap, "verify", service.topic)
    if changes_first:
        steps.sort(key=lambda step: not step.startswith("Make"))

    service.follow(steps)
    service.consume()

    sent = list(range(service.versions))
    assert all(sorted(versions) == sent for versions in service.received.values())
    assert any(versions != sent for versions in service.received.values()) == changes_first


def topic_with_expiring_deletes(lab):
    """Returns a topic whose missed deletes the cleaner has seen once. Its next run removes them."""
    config = {"cleanup.policy": "compact", "delete.retention.ms": "1", "segment.ms": "1"}
    config["min.cleanable.dirty.ratio"] = "1"
    topic = lab.topic(6, config=config, name=f"compacted-{uuid.uuid4().hex}")
    shop = Shop(lab.bootstrap)
    shop.send(topic, CUSTOMERS, value="-1", more=lambda _: {"timestamp": START})
    shop.send(topic, ERASED, LIBRDKAFKA, value=None, more=lambda _: {"timestamp": START + 10})

    # The cleaner skips each partition's last segment. So it leaves two of these three records.
    fillers = {java(b"filler-%d" % n, 6): b"filler-%d" % n for n in range(100)}
    for delay in (20, 30, 40):
        lab.send(topic, [Record(key, b"filler", at, START + delay) for at, key in fillers.items()])
    lab.configure(topic, "min.cleanable.dirty.ratio", 0)
    wait_until(lambda: sum(record.value == b"filler" for record in lab.read(topic)) == 12)
    return topic


def expire_deletes(service):
    def are_expired():
        service.produce()
        return all(record.value is not None for record in service.lab.read(service.topic))

    wait_until(are_expired, "the tombstones have expired")


@pytest.mark.parametrize(
    ("command", "copies_late"),
    [("identify", False), ("split-keys", False), ("verify", False), ("identify", True)],
)
def test_deletes_are_kept_by_the_first_copy_and_not_by_the_retention(lab, command, copies_late):
    service = Service(lab, topic_with_expiring_deletes(lab), CUSTOMERS[20:-1], JAVA)
    raise_retention, create, first_copy, *later_steps = printed_steps(
        lab.bootstrap, command, service.topic
    )

    service.take(raise_retention)
    service.take(create)
    if copies_late:
        expire_deletes(service)
    service.take(first_copy)
    expire_deletes(service)
    service.follow(later_steps)

    table = {record.key.decode(): record.value for record in lab.read(service.new)}
    assert all(table[key] == b"%d" % (service.versions - 1) for key in service.keys)
    assert any(table.get(key) for key in ERASED) == copies_late


JAAS = f'sasl.jaas.config={MODULES}.plain.PlainLoginModule required username="app" password="%s";'
PROVIDER = (
    "config.providers=dir\n"
    "config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider\n"
)


@pytest.mark.parametrize(
    ("login", "options", "suits_java"),
    [
        (JAAS % SECRET + "\nmax.poll.records=500", [], True),
        (JAAS % SECRET, ["-X", "sasl.mechanism=PLAIN"], False),
        (f"sasl.username=app\nsasl.password={SECRET}", [], False),
        (JAAS % "${dir:FOLDER:password}", [], False),
        (PROVIDER + JAAS % "${dir:FOLDER:password}", [], True),
    ],
    ids=["java", "option", "librdkafka", "undeclared-provider", "declared-provider"],
)
def test_the_deletes_are_saved_if_the_keys_must_be_converted(
    secured, tmp_path, login, options, suits_java
):
    lab, file = secured.lab, tmp_path / "client.properties"
    (tmp_path / "password").write_text(SECRET)
    login = login.replace("FOLDER", str(tmp_path))
    file.write_text(f"security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n{login}\n")
    topic, shop = lab.topic(6, config={"cleanup.policy": "compact"}), Shop(lab.bootstrap)
    deleted = [number.to_bytes(8) for number in range(1000, 1080)]
    shop.send(topic, map(str, range(1000, 1100)), value="")
    shop.send(topic, deleted, value=None, more=lambda _: {"timestamp": START})

    steps = printed_steps(
        secured.address("SASL_PLAINTEXT"), "identify", topic, "-F", file, *options
    )
    done = paste(steps[1], "", "", tmp_path)

    assert done.returncode == 0 and f"{topic}: 80 tombstones" in done.stderr
    saved = list(map(json.loads, (tmp_path / "deletes.ndjson").read_text().splitlines()))
    assert sorted(bytes.fromhex(row["key_hex"]) for row in saved) == deleted
    assert {row["timestamp"] for row in saved} == {START}
    configs = {step.partition(" --command-config ")[2] for step in steps if ".sh --" in step}
    assert configs == {str(file) if suits_java else "JAVA_PROPERTIES"}


def test_tombstones_behind_an_open_transaction_make_the_list_incomplete(lab):
    topic = lab.topic(1, [Record(b"first", None)])
    command = ["find", "--tombstones", "-b", lab.bootstrap, "-t", topic]
    producer = lab.send(topic, [Record(b"second", None)], transaction=topic)
    assert "1 tombstone so far" in staged.run(*command, exits=3).stderr
    producer.commit_transaction(120)
    assert "2 tombstones" in staged.run(*command).stderr


@pytest.mark.parametrize(
    ("config", "restored"),
    [
        ({"cleanup.policy": "compact,delete", "retention.ms": str(WEEK)}, False),
        ({"cleanup.policy": "compact", "retention.bytes": "100"}, False),
        ({"message.timestamp.type": "LogAppendTime"}, True),
        ({"message.timestamp.before.max.ms": "3600000"}, True),
        ({"retention.bytes": "100000"}, True),
    ],
)
def test_the_copier_accepts_the_printed_settings(lab, config, restored):
    # The broker compresses the records, so they exceed retention.bytes only for the copier.
    config = config | {"compression.type": "gzip"}
    old = lab.topic(6, config=config)
    Shop(lab.bootstrap).send(old, CUSTOMERS, LIBRDKAFKA, "v" * 10_000)
    steps = "\n".join(printed_steps(lab.bootstrap, "verify", old))

    assert "--replication-factor 1 " in steps and "--command-config" not in steps
    created = dict(re.findall(r"--config '?([\w.]+)=([^\s']+)", steps))
    lab.run(old, lab.topic(6, config=created), "-P", "java")
    altered = dict(re.findall(r"--topic NEW --alter --add-config '?([\w.]+)=([^\s']+)", steps))
    assert created | altered == config
    assert ("Restore" in steps) == restored


def test_the_deadline_for_tombstones_is_that_of_the_topic(lab):
    topic = lab.topic(6, config={"cleanup.policy": "compact", "delete.retention.ms": "600000"})
    Shop(lab.bootstrap).send(topic, CUSTOMERS, LIBRDKAFKA)
    _, create, first_copy, *_ = printed_steps(lab.bootstrap, "verify", topic)
    assert "rollback" in create
    assert "delete.retention.ms (10 min)" in " ".join(first_copy.split())


def test_the_values_whose_deletes_have_expired_are_listed(broker):
    shop = Shop(broker.bootstrap_servers)
    old = f"steps-{uuid.uuid4().hex}"
    shop.create(old, policy="compact")
    shop.send(old, CUSTOMERS, LIBRDKAFKA)
    shop.send(old, CUSTOMERS[20:])
    # The topic is now as if Java's deletes of the other keys had expired.
    report = staged.run("identify", "-b", shop.servers, "-t", old, "--details", exits=1).stdout
    listed = paste(report, "copartition verify -P java --format csv", "").stdout

    shop.send(old, ERASED, value=None)
    split = staged.answer("split-keys", "-b", shop.servers, "-t", old, exits=1)["split"]
    missed = {it["key"] for it in split if it["undead"]}
    assert missed and missed <= {row["key"] for row in csv.DictReader(listed.splitlines())}
