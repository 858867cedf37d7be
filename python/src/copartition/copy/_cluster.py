"""Reads from Kafka: topics, records and the offsets of groups. It joins no group."""

import re
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent import futures
from contextlib import closing, suppress
from typing import Any, TypeVar

from confluent_kafka import (
    Consumer,
    IsolationLevel,
    KafkaError,
    KafkaException,
    TopicCollection,
    TopicPartition,
)
from confluent_kafka.admin import (  # type: ignore[attr-defined]
    AdminClient,
    ConfigResource,
    OffsetSpec,
)

from copartition.copy._console import CopyError, ProgressMeter
from copartition.copy._kafka_errors import explain_denial, is_denial
from copartition.copy._login import Login
from copartition.copy._topic import Record, Topic

T = TypeVar("T")

_EARLIEST, _LATEST = OffsetSpec.earliest(), OffsetSpec.latest()  # type: ignore[no-untyped-call]
_CERTIFICATE_ERROR = re.compile("certificate verify failed|alert (bad )?certificate")
# Fetches are small because librdkafka decompresses a whole response at once.
_FETCH_BYTES = 512 << 10
_FETCH_DEFAULTS = {
    "fetch.max.bytes": _FETCH_BYTES,
    "fetch.queue.backoff.ms": 5,
    "fetch.wait.max.ms": 50,
    "queued.max.messages.kbytes": 8 << 10,
    "queued.min.messages": 10_000,
    "check.crcs": True,
}


class Cluster:
    """A connection to a cluster. Requests are retried for `timeout` seconds."""

    def __init__(self, bootstrap: str, login: Login, timeout: int) -> None:
        self.timeout = timeout
        self._errors: list[KafkaError] = []
        self.login, properties = login, login.properties
        self._config: dict[str, Any] = {
            "client.id": "copartition-copy",
            "log_level": 7 if "debug" in properties else 0,
            "reconnect.backoff.max.ms": max(1000, login.get_int("reconnect.backoff.ms", 0)),
            # After a rebootstrap, librdkafka can wait forever for a coordinator that it dropped.
            "metadata.recovery.strategy": "none",
            **properties,
            "bootstrap.servers": bootstrap,
            "allow.auto.create.topics": False,
        }
        try:
            self._admin = self._create_admin()
        except KafkaException as error:
            why = login.explain_error(error.args[0].str())
            raise CopyError(f"librdkafka rejects a property: {why}") from error

    @property
    def config(self) -> dict[str, Any]:
        """The settings for a new client."""
        self.login.renew_token()
        return self._config

    def fetch_topic(self, name: str) -> Topic:
        identity, partitions = self._describe(name)
        resource = ConfigResource("topic", name)
        with explain_denial("DescribeConfigs", "topic", name):
            entries = self._retry(
                f"read the settings of {name}",
                lambda wait: self._admin.describe_configs([resource], request_timeout=wait)[
                    resource
                ].result(),
            )
        config = {key: entry.value for key, entry in entries.items() if entry.value is not None}
        starts = self._list_offsets(name, partitions, _EARLIEST)
        ends = self._list_offsets(name, partitions, _LATEST)
        return Topic(name, identity, config, starts, ends)

    def fetch_ends(self, topic: Topic) -> list[int]:
        """Returns the high watermarks now."""
        return self._list_offsets(topic.name, topic.partitions, _LATEST)

    def offsets_for_time(self, topic: Topic, moment: float) -> list[int]:
        """Returns each partition's first offset with a time from `moment` on, or else its end."""
        if moment <= 0:
            return topic.starts
        which = OffsetSpec.for_timestamp(int(moment))
        found = self._list_offsets(topic.name, topic.partitions, which, may_be_absent=True)
        return [
            end if at < 0 else min(max(at, start), end)
            for at, start, end in zip(found, topic.starts, topic.ends, strict=True)
        ]

    def require_unchanged(self, topic: Topic) -> None:
        if self._describe(topic.name) != (topic.id, topic.partitions):
            raise CopyError(
                f"{topic.name} was recreated or got more partitions during this run. Run it again"
            )

    def require_login(self) -> None:
        """Raises if the brokers now refuse the login, which a running client sees as a timeout."""
        self._errors.clear()
        admin = self._create_admin()
        with suppress(KafkaException):
            admin.describe_cluster(request_timeout=min(3, self.timeout)).result()
        admin.poll(0)
        if refusal := self.find_login_error(self._errors):
            raise CopyError(f"the login no longer works: {refusal}")

    def find_login_error(self, errors: Iterable[KafkaError]) -> str | None:
        """Returns the error about a password, token or certificate, which no retry would mend."""
        for error in errors:
            # With TLS 1.3, a rejected certificate has the code of any broken connection.
            if _CERTIFICATE_ERROR.search(error.str()) or error.code() == KafkaError._AUTHENTICATION:
                return self.login.explain_error(error.str().partition(" (after ")[0])
        return None

    def fetch_allowed_operations(self, resource: str, name: str) -> set[str]:
        """Returns the login's operations on a topic or group; none if the brokers do not tell."""
        how = {"include_authorized_operations": True, "request_timeout": min(10, self.timeout)}
        if resource == "topic":
            asked = self._admin.describe_topics(TopicCollection([name]), **how)[name]
        else:
            asked = self._admin.describe_consumer_groups([name], **how)[name]
        if asked.exception():
            return set()
        return {it.name for it in asked.result().authorized_operations or ()}

    def fetch_committed(self, group: str, topic: Topic) -> list[tuple[int, str]]:
        """Returns a group's offset and its metadata for each partition; negative if it has none."""
        partitions = [TopicPartition(topic.name, number) for number in range(topic.partitions)]
        # If the group is denied, the request only times out, and poll() has the real error. So the
        # first attempt waits just one second.
        first_waits = iter([1])

        def fetch(wait: float) -> list[tuple[int, str]]:
            try:
                found = consumer.committed(partitions, next(first_waits, wait))
            except KafkaException as error:
                if (event := consumer.poll(0)) is not None:
                    raise KafkaException(event.error()) from error
                raise
            found.sort(key=lambda it: it.partition)
            for partition in found:
                if partition.error:
                    raise KafkaException(partition.error)
            return [(it.offset, it.metadata or "") for it in found]

        with (
            closing(self.create_consumer(group)) as consumer,
            explain_denial("Read", "group", group),
            explain_denial("Read", "topic", topic.name),
        ):
            return self._retry(f"read the offsets of the group {group}", fetch)

    def create_consumer(self, group: str, *, uncommitted: bool = False) -> Consumer:
        own = {
            "group.id": group,
            # librdkafka refuses a fetch that is smaller than this.
            "message.max.bytes": min(
                _FETCH_BYTES, self.login.get_int("fetch.max.bytes", _FETCH_BYTES)
            ),
            "enable.auto.commit": False,
            "enable.auto.offset.store": False,
            "enable.partition.eof": True,
            "auto.offset.reset": "error",
            "isolation.level": "read_uncommitted" if uncommitted else "read_committed",
        }
        return Consumer(_FETCH_DEFAULTS | self.config | own)

    def has_records(self, topic: Topic, starts: list[int], *, uncommitted: bool = False) -> bool:
        return any(self.read(topic.name, starts, topic.ends, uncommitted=uncommitted))

    def read(
        self, topic: str, starts: list[int], ends: list[int], *, uncommitted: bool = False
    ) -> Iterator[list[Record]]:
        """Yields all records between the offsets, or raises. It waits for open transactions."""
        unread = {number for number, end in enumerate(ends) if starts[number] < end}
        if not unread:
            return
        positions, before = list(starts), sum(starts)
        with (
            closing(self.create_consumer(f"copy-{topic}", uncommitted=uncommitted)) as consumer,
            ProgressMeter(f"reading {topic}", sum(ends) - before) as meter,
            explain_denial("Read", "topic", topic),
        ):
            consumer.assign([TopicPartition(topic, number, starts[number]) for number in unread])
            while unread:
                messages = self._fetch(consumer)
                if not messages:
                    self.require_login()
                    raise CopyError(
                        f"{topic}: partition {min(unread)} gave no record at offset "
                        f"{positions[min(unread)]} for {self.timeout} s. A transaction is open "
                        "there (see kafka-transactions.sh), or its broker is down. "
                        "Run this again when that has ended"
                    )
                yield _take_records(topic, messages, positions, ends)
                if finished := {number for number in unread if positions[number] >= ends[number]}:
                    consumer.pause([TopicPartition(topic, number) for number in finished])
                    unread -= finished
                meter.show(sum(positions) - before)

    def _fetch(self, consumer: Consumer) -> list[Any]:
        """Returns the next messages, or none if the consumer has not advanced for the timeout."""
        # Without a wait this takes only what is queued, so large records cannot pile up.
        if messages := consumer.consume(1000, 0):
            return messages
        deadline, positions = time.monotonic() + self.timeout, None
        while time.monotonic() < deadline:
            if (message := consumer.poll(0.5)) is not None:
                return [message]
            # Aborted transactions move the position without giving a record.
            now = [it.offset for it in consumer.position(consumer.assignment())]
            if now != positions:
                deadline, positions = time.monotonic() + self.timeout, now
        return []

    def _describe(self, name: str) -> tuple[str, int]:
        """Returns a topic's id and its partition count."""
        # A broker learns of a new topic a moment after it was created.
        known_by = time.monotonic() + min(3, self.timeout)

        def describe(wait: float) -> Any:
            asked = self._admin.describe_topics(TopicCollection([name]), request_timeout=wait)
            # If the login is refused, the request only times out.
            while futures.wait([asked[name]], 0.2).not_done:
                self._admin.poll(0)
                if refusal := self.find_login_error(self._errors):
                    raise CopyError(f"cannot log in: {refusal}")
            error = asked[name].exception()
            is_missing = error and error.args[0].code() == KafkaError.UNKNOWN_TOPIC_OR_PART
            if is_missing and time.monotonic() > known_by:
                raise CopyError(f"the topic {name} does not exist: check its name, or create it")
            return asked[name].result()

        # Describe would do here, but Read includes it and is needed next.
        with explain_denial("Read", "topic", name):
            found = self._retry(f"describe {name}", describe)
        return str(found.topic_id), len(found.partitions)

    def _list_offsets(
        self, name: str, count: int, which: Any, *, may_be_absent: bool = False
    ) -> list[int]:
        partitions = [TopicPartition(name, number) for number in range(count)]

        def fetch(wait: float) -> list[int]:
            asked = self._admin.list_offsets(
                dict.fromkeys(partitions, which),
                isolation_level=IsolationLevel.READ_UNCOMMITTED,
                request_timeout=wait,
            )
            offsets = [asked[partition].result().offset for partition in partitions]
            if min(offsets) < 0 and not may_be_absent:
                raise KafkaException(KafkaError(KafkaError.OFFSET_NOT_AVAILABLE))
            return offsets

        with explain_denial("Read", "topic", name):
            return self._retry(f"read the offsets of {name}", fetch)

    def _retry(self, action: str, request: Callable[[float], T]) -> T:
        """Repeats a request that fails, since librdkafka's admin client does not."""
        deadline = time.monotonic() + self.timeout
        while True:
            self._errors.clear()
            try:
                return request(min(10, self.timeout))
            except KafkaException as error:
                if is_denial(error.args[0]):
                    raise
                self._admin.poll(0.2)
                self._errors.insert(0, error.args[0])
                if (refusal := self.find_login_error(self._errors)) or time.monotonic() > deadline:
                    reasons = refusal or "; ".join(it.str() for it in self._errors[:2])
                    raise CopyError(f"cannot {action}: {reasons}") from error
                # The client would keep asking a partition's old leader, or with its old epoch.
                self._admin = self._create_admin()

    def _create_admin(self) -> AdminClient:
        return AdminClient(self.config, error_cb=self._errors.append)


def _take_records(
    topic: str, messages: list[Any], positions: list[int], ends: list[int]
) -> list[Record]:
    """Returns the records before `ends`, and moves `positions`."""
    records = []
    for message in messages:
        partition, offset, error = message.partition(), message.offset(), message.error()
        if error is None and offset < ends[partition]:
            positions[partition] = offset + 1
            try:
                headers = message.headers()
            except (SystemError, UnicodeError):
                raise CopyError(
                    f"{topic}: partition {partition}, offset {offset} has a header whose name is "
                    "not UTF-8. confluent-kafka cannot read it"
                ) from None
            records.append(
                (message.key(), message.value(), headers, message.timestamp()[1], partition, offset)
            )
        elif error is None or error.code() == KafkaError._PARTITION_EOF:
            positions[partition] = min(offset, ends[partition])
        elif error.code() == KafkaError._AUTO_OFFSET_RESET:
            raise CopyError(
                f"{topic}: Kafka deleted records of partition {partition} while they were read. "
                "Raise retention.ms and retention.bytes, and run this again"
            )
        # confluent-kafka requires a group's name, but reading does not use the group.
        elif error.code() != KafkaError.GROUP_AUTHORIZATION_FAILED:
            raise KafkaException(error)
    return records
