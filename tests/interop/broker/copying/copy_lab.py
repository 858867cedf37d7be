"""Topics for the tests of `python -m copartition.copy`. Expected partitions are kafka-python's."""

import contextlib
import io
import uuid
from collections import defaultdict
from typing import NamedTuple
from unittest import mock

from confluent_kafka import (
    Consumer,
    ConsumerGroupTopicPartitions,
    KafkaError,
    Producer,
    TopicPartition,
)
from confluent_kafka.admin import (
    AdminClient,
    AlterConfigOpType,
    ConfigEntry,
    ConfigResource,
    NewPartitions,
    NewTopic,
    OffsetSpec,
)
from kafka.partitioner import murmur2
from kafka_broker import Broker
from topic import Topic
from waiting import wait_until

from copartition_copier._main import main
from copartition_copier._write.writer import Writer

START = 1_700_000_000_000
COMPACT = {"cleanup.policy": "compact"}


class Record(NamedTuple):
    key: bytes | None
    value: bytes | None
    partition: int = 0
    timestamp: int = START
    headers: list | None = None


def cleaning_broker():
    """Returns a broker that compacts and deletes records without delay."""
    properties = """\
log.cleaner.backoff.ms=100
log.initial.task.delay.ms=0
log.retention.check.interval.ms=500
log.segment.delete.delay.ms=1000
log.index.size.max.bytes=65536
offsets.topic.num.partitions=2
transaction.state.log.num.partitions=1
"""
    return Broker(properties=properties, start_within=180)


def java(key, partitions):
    return (murmur2(key) & 0x7FFFFFFF) % partitions


def numbered(start, end):
    """Returns records of ten keys on two partitions."""
    return [Record(b"key-%d" % (n % 10), b"%d" % n, n % 2, START + n) for n in range(start, end)]


def by_key(records):
    found = defaultdict(list)
    for record in records:
        found[record.key].append((record.value, record.timestamp, record.headers))
    return found


@contextlib.contextmanager
def after_first_transaction(action):
    """Runs `action` in the middle of the next copy."""
    commit, actions = Writer.commit, [action]

    def commit_and_act(*arguments):
        commit(*arguments)
        if actions:
            actions.pop()()

    with mock.patch.object(Writer, "commit", commit_and_act):
        yield
    assert not actions


class Lab:
    def __init__(self, bootstrap):
        self.bootstrap = bootstrap
        self.config = {"bootstrap.servers": bootstrap, "log_level": 0}
        self.admin = AdminClient(self.config)
        self.partitions = {}

    def topic(self, partitions, records=(), config=None, name=None):
        name = name or f"t{uuid.uuid4().hex[:12]}"
        self.admin.create_topics([NewTopic(name, partitions, 1, config=config or {})])[
            name
        ].result()
        self._wait_for(name, partitions)
        if records:
            self.send(name, records)
        return name

    def recreate(self, name, records=()):
        self.admin.delete_topics([name])[name].result()
        wait_until(lambda: name not in self.admin.list_topics(timeout=60).topics)
        self.topic(self.partitions[name], records, name=name)

    def grow(self, name, partitions):
        self.admin.create_partitions([NewPartitions(name, partitions)])[name].result()
        self._wait_for(name, partitions)

    def configure(self, name, setting, value):
        entry = ConfigEntry(setting, str(value), incremental_operation=AlterConfigOpType.SET)
        topic = ConfigResource("topic", name, incremental_configs=[entry])
        self.admin.incremental_alter_configs([topic])[topic].result()

    def delete_before(self, name, partition, offset):
        for done in self.admin.delete_records([TopicPartition(name, partition, offset)]).values():
            done.result()

    def forget(self, old, new):
        for done in self.admin.delete_consumer_groups([f"copy-{old}-to-{new}"]).values():
            done.result()

    def set_offsets(self, old, new, offsets, metadata=None):
        texts = metadata or [""] * len(offsets)
        partitions = [TopicPartition(old, at, it, texts[at]) for at, it in enumerate(offsets)]
        request = ConsumerGroupTopicPartitions(f"copy-{old}-to-{new}", partitions)
        for done in self.admin.alter_consumer_group_offsets([request]).values():
            done.result()

    def starts(self, name):
        return self._offsets(name, OffsetSpec.earliest())

    def ends(self, name):
        return self._offsets(name, OffsetSpec.latest())

    def send(self, name, records, codec="none", transaction=None):
        """Returns the producer. With a transactional id, the transaction is still open."""
        config = {"enable.idempotence": True, "compression.type": codec, "message.max.bytes": 10**7}
        if transaction:
            config |= {"transactional.id": transaction, "transaction.timeout.ms": 300_000}
        producer, errors = Producer(self.config | config), []
        producer.list_topics(name, 60)
        if transaction:
            producer.init_transactions(120)
            producer.begin_transaction()
        for record in records:
            producer.produce(name, **record._asdict(), on_delivery=lambda it, _: errors.append(it))
        assert producer.flush(120) == 0 and not any(errors)
        return producer

    def read(self, name):
        return [
            Record(it.key(), it.value(), it.partition(), it.timestamp()[1], it.headers())
            for it in self.messages(name)
        ]

    def messages(self, name):
        with self._consumer() as consumer:
            consumer.assign(self._starts(name))
            records, unread = [], set(range(self.partitions[name]))
            while unread:
                it = consumer.poll(60)
                if it.error():
                    assert it.error().code() == KafkaError._PARTITION_EOF
                    unread.discard(it.partition())
                else:
                    records.append(it)
            return records

    def run(self, *arguments, status=0, is_verbatim=False):
        """Returns what the command prints.

        Most tests put their keys on arbitrary partitions, so a copy to a topic without records gets
        `-P java` unless it names a partitioner. `is_verbatim` turns that off.
        """
        if not is_verbatim and self._needs_partitioner(arguments):
            arguments = (*arguments, "-P", "java")
        printed = io.StringIO()
        with contextlib.redirect_stdout(printed), contextlib.redirect_stderr(printed):
            returned = main([self.bootstrap, *arguments])
        assert returned == status, printed.getvalue()
        return printed.getvalue()

    def refusal(self, old, new, *arguments):
        """Returns the message of a copy that must stop without writing."""
        before = self.ends(new)
        printed = self.run(old, new, *arguments, status=2)
        assert self.ends(new) == before
        return printed

    def _needs_partitioner(self, arguments):
        if any(word.startswith(("-P", "--partitioner", "--check")) for word in arguments):
            return False
        new = arguments[1]
        return new in self.partitions and self.starts(new) == self.ends(new)

    def _offsets(self, name, which):
        partitions = self._starts(name)
        asked = self.admin.list_offsets(dict.fromkeys(partitions, which))
        return [asked[partition].result().offset for partition in partitions]

    def _starts(self, name):
        return [TopicPartition(name, number, -2) for number in range(self.partitions[name])]

    def _consumer(self):
        config = {
            "group.id": "lab",
            "enable.auto.commit": False,
            "enable.partition.eof": True,
            "fetch.wait.max.ms": 10,
            "isolation.level": "read_committed",
        }
        return contextlib.closing(Consumer(self.config | config))

    def _wait_for(self, name, partitions):
        self.partitions[name] = partitions
        wait_until(
            lambda: len(self.admin.list_topics(name, 60).topics[name].partitions) == partitions
        )
        Topic(self.bootstrap, name, partitions).wait_until_led()
