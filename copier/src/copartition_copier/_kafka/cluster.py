"""A connection to Kafka: the clients' settings, and requests for metadata and committed offsets."""

import atexit
import gc
import math
import re
import time
from collections.abc import Callable, Iterable
from concurrent import futures
from contextlib import closing, suppress
from typing import Any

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

from copartition_copier._kafka.kafka_errors import (
    explain_denial,
    format_connection_problem,
    is_denial,
)
from copartition_copier._kafka.leaders import LeaderMonitor
from copartition_copier._kafka.login import Login
from copartition_copier._shared.console import CopyError, print_note
from copartition_copier._shared.topic import Topic

_EARLIEST, _LATEST = OffsetSpec.earliest(), OffsetSpec.latest()  # type: ignore[no-untyped-call]

# Longest wait for one attempt of an admin request, in seconds.
_MAX_ATTEMPT_SECONDS = 10
# If no broker has answered after this many seconds, the probable cause is printed.
_MAX_SILENT_SECONDS = 4
_CERTIFICATE_ERROR = re.compile("certificate verify failed|alert (bad )?certificate")
# Fetches are small because librdkafka decompresses a whole response at once.
DEFAULT_FETCH_BYTES = 512 << 10
_FETCH_DEFAULTS = {
    "fetch.queue.backoff.ms": 5,
    "fetch.wait.max.ms": 50,
    "queued.max.messages.kbytes": 8 << 10,
    "queued.min.messages": 10_000,
    "check.crcs": True,
}

# Collecting a client stops librdkafka's threads, which must happen before Python shuts down. Later,
# they can hang in a callback, or crash because OpenSSL has freed its state.
atexit.register(gc.collect)


class Cluster:
    """A connection to a cluster. Most requests are retried for `timeout` seconds."""

    def __init__(self, bootstrap: str, login: Login, timeout: int) -> None:
        self.timeout = timeout
        # The admin client's error callback appends to this list while the client is polled.
        self._errors: list[KafkaError] = []
        self._is_first_request = True
        self.leaders = LeaderMonitor(self._probe_leader, timeout)
        self.login, properties = login, login.properties
        self._config: dict[str, Any] = {
            "client.id": "copartition-copy",
            # These are syslog levels: 7 prints debug messages, and 0 only emergencies.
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
            reason = login.explain_error(error.args[0].str())
            raise CopyError(f"librdkafka rejects a property: {reason}") from error

    @property
    def config(self) -> dict[str, Any]:
        """The settings for a new client. Reading this property renews the token if that is due."""
        self.login.renew_token()
        return self._config

    def fetch_topic(self, name: str) -> Topic:
        """Returns a snapshot of a topic's id, settings and offsets."""
        topic_id, partitions = self._describe(name)
        resource = ConfigResource("topic", name)

        def fetch_config(wait: float) -> Any:
            return self._admin.describe_configs([resource], request_timeout=wait)[resource].result()

        with explain_denial("DescribeConfigs", "topic", name), self.leaders.watch(name):
            entries = self._retry(f"read the settings of {name}", fetch_config)
        config = {key: entry.value for key, entry in entries.items() if entry.value is not None}
        starts = self._list_offsets(name, len(partitions), _EARLIEST)
        ends = self._list_offsets(name, len(partitions), _LATEST)

        # Kafka lowers the setting to the number of replicas (`Partition.effectiveMinIsr`).
        min_isr = int(config.get("min.insync.replicas", 1))
        under_min_isr = {
            partition.id
            for partition in partitions
            if len(partition.isr) < min(min_isr, len(partition.replicas))
        }
        return Topic(name, topic_id, config, starts, ends, sorted(under_min_isr))

    def fetch_ends(self, topic: Topic) -> list[int]:
        """Returns the current high watermark of each partition."""
        return self._list_offsets(topic.name, topic.partitions, _LATEST)

    def offsets_for_time(self, topic: Topic, timestamp: float) -> list[int]:
        """Returns each partition's first offset with a timestamp of at least `timestamp`.

        A partition without such a record gets its end. All offsets are clamped to the snapshot.
        """
        if timestamp <= 0:
            return topic.starts
        offset_spec = OffsetSpec.for_timestamp(int(timestamp))
        offsets = self._list_offsets(topic.name, topic.partitions, offset_spec, may_be_absent=True)
        return [
            end if offset < 0 else min(max(offset, start), end)
            for offset, start, end in zip(offsets, topic.starts, topic.ends, strict=True)
        ]

    def require_unchanged(self, topic: Topic) -> None:
        """Raises if a topic was recreated or has got more partitions since its snapshot."""
        topic_id, partitions = self._describe(topic.name)
        if (topic_id, len(partitions)) != (topic.id, topic.partitions):
            raise CopyError(
                f"{topic.name} was recreated or got more partitions during this run. Run it again"
            )

    def require_login(self) -> None:
        """Raises if authentication now fails, which a running client sees only as a timeout."""
        self._errors.clear()
        admin = self._create_admin()
        with suppress(KafkaException):
            admin.describe_cluster(request_timeout=min(3, self.timeout)).result()
        admin.poll(0)
        if refusal := self.find_login_error(self._errors):
            raise CopyError(f"the login no longer works: {refusal}")

    def find_login_error(self, errors: Iterable[KafkaError]) -> str | None:
        """Returns the first error about a password, token or certificate, which no retry fixes."""
        for error in errors:
            # With TLS 1.3, a rejected certificate has the code of any broken connection.
            if _CERTIFICATE_ERROR.search(error.str()) or error.code() == KafkaError._AUTHENTICATION:
                return self.login.explain_error(error.str().partition(" (after ")[0])
        return None

    def fetch_allowed_operations(self, resource: str, name: str) -> set[str]:
        """Returns the operations that the user may do on a "topic" or a "group", such as `READ`.

        The set is empty if the brokers do not report them, or if the single attempt fails.
        """
        request_options = {
            "include_authorized_operations": True,
            "request_timeout": min(_MAX_ATTEMPT_SECONDS, self.timeout),
        }
        if resource == "topic":
            pending = self._admin.describe_topics(TopicCollection([name]), **request_options)[name]
        else:
            pending = self._admin.describe_consumer_groups([name], **request_options)[name]
        if pending.exception():
            return set()
        return {operation.name for operation in pending.result().authorized_operations or ()}

    def fetch_committed(self, group: str, topic: Topic) -> list[tuple[int, str]]:
        """Returns a group's offset and metadata per partition. A missing offset is negative."""
        partitions = [
            TopicPartition(topic.name, partition) for partition in range(topic.partitions)
        ]
        # If the group is denied, the request only times out, and poll() has the real error. So the
        # first attempt waits just one second.
        first_waits = iter([1])

        def fetch(wait: float) -> list[tuple[int, str]]:
            try:
                committed = consumer.committed(partitions, next(first_waits, wait))
            except KafkaException as error:
                if (event := consumer.poll(0)) is not None:
                    raise KafkaException(event.error()) from error
                raise
            committed.sort(key=lambda partition: partition.partition)
            for partition in committed:
                if partition.error:
                    raise KafkaException(partition.error)
            return [(partition.offset, partition.metadata or "") for partition in committed]

        with (
            closing(self.create_consumer(group)) as consumer,
            explain_denial("Read", "group", group),
            explain_denial("Read", "topic", topic.name),
        ):
            return self._retry(f"read the offsets of the group {group}", fetch)

    def create_consumer(
        self,
        group: str,
        *,
        uncommitted: bool = False,
        fetch_bytes: int = DEFAULT_FETCH_BYTES,
        overrides: dict[str, Any] | None = None,
    ) -> Consumer:
        """Returns a consumer that commits nothing, and reports partition ends and deleted offsets.

        With `uncommitted`, it also reads the records of open and aborted transactions. The user's
        properties replace `fetch_bytes`, but not `overrides`.
        """
        # A response must fit the user's limit, together with the headers of all its partitions.
        max_response_bytes = self.login.get_int("receive.message.max.bytes", 2 * fetch_bytes)
        fetch_bytes = min(fetch_bytes, max_response_bytes // 2)
        sizes = {"fetch.max.bytes": fetch_bytes, "max.partition.fetch.bytes": fetch_bytes}
        required = {
            "group.id": group,
            # librdkafka rejects a fetch.max.bytes that is smaller than message.max.bytes.
            "message.max.bytes": min(
                DEFAULT_FETCH_BYTES, self.login.get_int("fetch.max.bytes", fetch_bytes)
            ),
            "enable.auto.commit": False,
            "enable.auto.offset.store": False,
            "enable.partition.eof": True,
            "auto.offset.reset": "error",
            "isolation.level": "read_uncommitted" if uncommitted else "read_committed",
        }
        return Consumer(_FETCH_DEFAULTS | sizes | self.config | required | (overrides or {}))

    def _describe(self, name: str) -> tuple[str, list[Any]]:
        """Returns a topic's id, and the client's description of each partition."""
        # A broker learns of a new topic a moment after it was created.
        must_exist_by = time.monotonic() + min(3, self.timeout)
        explain_at = math.inf
        if self._is_first_request:
            self._is_first_request = False
            explain_at = time.monotonic() + min(_MAX_SILENT_SECONDS, self.timeout / 2)

        def describe(wait: float) -> Any:
            nonlocal explain_at
            pending = self._admin.describe_topics(TopicCollection([name]), request_timeout=wait)
            # If the login is refused, the request only times out.
            while futures.wait([pending[name]], 0.2).not_done:
                self._admin.poll(0)
                if refusal := self.find_login_error(self._errors):
                    raise CopyError(f"cannot log in: {refusal}")
                if time.monotonic() > explain_at:
                    explain_at = math.inf
                    self._explain_silence(name)
            error = pending[name].exception()
            is_missing = error and error.args[0].code() == KafkaError.UNKNOWN_TOPIC_OR_PART
            if is_missing and time.monotonic() > must_exist_by:
                raise CopyError(f"the topic {name} does not exist: check its name, or create it")
            return pending[name].result()

        # The Describe permission suffices here, but Read includes it and is needed next.
        with explain_denial("Read", "topic", name), self.leaders.watch(name):
            description = self._retry(f"describe {name}", describe)
        leaders = {
            partition.id: partition.leader.id if partition.leader else None
            for partition in description.partitions
        }
        self.leaders.update(name, leaders)
        return str(description.topic_id), description.partitions

    def _probe_leader(self, topic: str, partition: int) -> futures.Future[Any]:
        """Sends a request that only the partition's leader can answer."""
        wanted = TopicPartition(topic, partition)
        pending = self._admin.list_offsets({wanted: _LATEST}, request_timeout=_MAX_ATTEMPT_SECONDS)
        return pending[wanted]

    def _explain_silence(self, name: str) -> None:
        """Prints why no broker answers. If one does, the monitor gets the leaders to ask."""
        # librdkafka sends admin requests to the broker that is named as the controller. With KRaft
        # that is a random one, which may have failed. Any connected broker answers this request.
        try:
            partitions = self._admin.list_topics(name, timeout=1).topics[name].partitions.values()
        except KafkaException:
            problem = format_connection_problem(self._errors, self.login)
            print_note(
                f"no answer from {self._config['bootstrap.servers']} yet: {problem}. "
                f"Trying for {self.timeout} s (--timeout)"
            )
        else:
            self.leaders.update(name, {partition.id: partition.leader for partition in partitions})

    def _list_offsets(
        self, name: str, partition_count: int, offset_spec: Any, *, may_be_absent: bool = False
    ) -> list[int]:
        """Returns the offset that an `OffsetSpec` selects on each partition.

        A negative offset is retried as an error, unless `may_be_absent` is set.
        """
        partitions = [TopicPartition(name, partition) for partition in range(partition_count)]

        def fetch(wait: float) -> list[int]:
            pending = self._admin.list_offsets(
                dict.fromkeys(partitions, offset_spec),
                isolation_level=IsolationLevel.READ_UNCOMMITTED,
                request_timeout=wait,
            )
            offsets = [pending[partition].result().offset for partition in partitions]
            if min(offsets) < 0 and not may_be_absent:
                raise KafkaException(KafkaError(KafkaError.OFFSET_NOT_AVAILABLE))
            return offsets

        with explain_denial("Read", "topic", name), self.leaders.watch(name):
            return self._retry(f"read the offsets of {name}", fetch)

    def _retry[T](self, action: str, request: Callable[[float], T]) -> T:
        """Repeats a failing request until the timeout, since librdkafka's admin client does not.

        `request` gets the seconds that one attempt may wait. `action` completes the error message
        "cannot ...". A denial or a failed authentication is not retried.
        """
        deadline = time.monotonic() + self.timeout
        while True:
            self._errors.clear()
            try:
                return request(min(_MAX_ATTEMPT_SECONDS, self.timeout))
            except KafkaException as error:
                if is_denial(error.args[0]):
                    raise
                self._admin.poll(0.2)
                self._errors.insert(0, error.args[0])
                refusal = self.find_login_error(self._errors)
                if refusal or time.monotonic() > deadline:
                    reasons = refusal or "; ".join(
                        recent_error.str() for recent_error in self._errors[:2]
                    )
                    hint = "" if refusal else ". To wait longer, raise --timeout"
                    raise CopyError(f"cannot {action}: {reasons}{hint}") from error
                # The same client would keep asking a partition's old leader, or use its old epoch.
                self._admin = self._create_admin()

    def _create_admin(self) -> AdminClient:
        return AdminClient(self.config, error_cb=self._errors.append)
