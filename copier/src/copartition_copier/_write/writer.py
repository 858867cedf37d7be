"""Writes records and the copy's progress in one transaction. No other module writes to Kafka.

The progress is committed as the offsets of a consumer group (see `progress.py`), so after any
failure the stored progress matches the committed records.

The progress says which records of the old topic are in the new one. The reverse progress says which
records of the new topic are in the old one. A marshalled record is the `marshal` encoding of its
key, value, headers, timestamp and new partition.
"""

import marshal
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, wait
from contextlib import closing, contextmanager, suppress
from threading import Thread
from time import monotonic
from typing import Any

from confluent_kafka import KafkaError, KafkaException, Producer, TopicPartition

from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.kafka_errors import TIMEOUT_CODES, explain_denial
from copartition_copier._kafka.reserved_properties import default_producer_timing
from copartition_copier._shared.console import CopyError
from copartition_copier._shared.progress import Progress, encode, group_id, transactional_id
from copartition_copier._shared.signals import defer_signals
from copartition_copier._shared.topic import Topic
from copartition_copier._write.destination import GZIP_LEVEL, max_batch_bytes

# The producer closes a connection that is idle for one part in this many of the timeout.
_IDLE_PARTS = 6
_MIN_IDLE_SECONDS = 15
# A broker stores the offsets of one request as one batch, of at most 1 MiB by default.
_MAX_OFFSET_REQUEST_BYTES = 512 << 10
# Beside its metadata and the names of its group and topic, a stored offset takes about this much.
_STORED_OFFSET_BYTES = 50


def producer_config(cluster: Cluster, old: Topic, new: Topic, codec: str) -> dict[str, Any]:
    """Returns the settings of the producer that copies from `old` to `new`."""
    required = {
        # Both directions have one id, so that they cannot run at the same time.
        "transactional.id": transactional_id(old.name, new.name),
        "message.max.bytes": 1_000_000_000,
        # Half the limit leaves room for a broker that compresses a batch again.
        "batch.size": min(max_batch_bytes(new) // 2 + 1, 256 << 10),
        # librdkafka's queue is unlimited, because the size of a transaction already limits it.
        "queue.buffering.max.messages": 2**31 - 1,
        "queue.buffering.max.kbytes": 2**31 - 1,
        "compression.type": codec,
        "compression.level": GZIP_LEVEL,
    }
    defaults: dict[str, object] = {
        "retry.backoff.ms": 20,
        # librdkafka looks for a group's new coordinator only when a connection opens or closes.
        "connections.max.idle.ms": _idle_seconds(cluster) * 1000,
        **default_producer_timing(cluster.timeout),
    }
    return defaults | cluster.config | required


def create_producer(config: dict[str, Any]) -> Producer:
    """Returns a producer, or raises `CopyError` if librdkafka rejects the settings.

    This does not yet fence another copier. Only `init_transactions` does.
    """
    try:
        return Producer(config)
    except KafkaException as error:
        raise CopyError(
            "librdkafka rejects a property for the copy's producer, which is idempotent and has "
            f"transaction.timeout.ms={config['transaction.timeout.ms']}: {error.args[0].str()}. "
            "Remove the property from your -F file or -X, or set a value that fits with "
            "-X NAME=VALUE"
        ) from error


class Writer:
    """The transactional producer of a copy. Creating it fences any other copy between the topics.

    Each transaction also marks the records that it wrote as copied in the opposite direction. So a
    copy back takes only the records of other producers.
    """

    def __init__(self, cluster: Cluster, old: Topic, new: Topic, codec: str) -> None:
        self._cluster, self._old_name = cluster, old.name
        self._transactional_id = transactional_id(old.name, new.name)
        self._errors: deque[KafkaError] = deque(maxlen=100)
        config = producer_config(cluster, old, new, codec)
        self._producer = create_producer(config | {"error_cb": self._errors.append})
        # Otherwise the first records wait up to a second for the topic's metadata.
        self._producer.list_topics(new.name, cluster.timeout)
        with cluster.leaders.watch(new.name):
            self._fence_others()
        self.flush = self._producer.flush
        # `timeout` is how many seconds a transaction may take.
        self.timeout = min(cluster.timeout, int(config["transaction.timeout.ms"]) / 1000)

        self._has_tried_groups = False
        # Maps each topic to the name and metadata of the group that stores the progress from it.
        self._groups = {}
        for source, target in ((old.name, new.name), (new.name, old.name)):
            with closing(cluster.create_consumer(group_id(source, target))) as consumer:
                self._groups[source] = group_id(source, target), consumer.consumer_group_metadata()

        # Fencing has ended the transaction of any killed run, so the topic's ends are stable now.
        # `new` keeps the ends from before this writer's first record, and `_ends` moves on.
        self.new = cluster.fetch_topic(new.name)
        self._ends = self.new.ends
        # A commit marker takes one offset on each partition that the last transaction wrote to.
        self._markers = [0] * self.new.partitions

    def commit(
        self, chunks: Iterable[list[bytes]], progress: Callable[[], Progress], reverse: Progress
    ) -> None:
        """Writes marshalled records and the progress after them in one transaction.

        `progress` is called after the last chunk was taken. After a signal, no further chunk is
        taken. `reverse` is the progress of the other direction from before this writer's first
        record.
        """
        new, produce = self.new.name, self._producer.produce
        counts = [0] * self.new.partitions
        # A token that expires during the transaction would leave aborted records.
        self._cluster.login.wait_for_token(self.timeout)
        with (
            # Stopping here would leave aborted records, which consumers with read_uncommitted read.
            defer_signals("SIGINT", "SIGTERM", "SIGHUP") as signals,
            self._cluster.leaders.watch(new),
            self._transaction(),
        ):
            self._require_group_access()
            with explain_denial("Write", "topic", new), self._await_delivery():
                for contents in chunks:
                    for key, value, headers, time, partition in map(marshal.loads, contents):
                        # librdkafka would replace the time 0 by the current time.
                        # The two None arguments are the delivery callback and its alias.
                        produce(new, value, key, partition, None, None, time or 1, headers)
                        counts[partition] += 1
                    if signals:
                        break
            # This also waits for the previous transaction's markers, which `_update_ends` counts.
            self._send_offsets(self._old_name, encode(progress()))
            self._update_ends(counts)
            self._send_offsets(new, encode(self.reverse_progress(reverse)))

    def reverse_progress(self, before: Progress) -> Progress:
        """Returns the reverse progress `before`, extended by the records of this writer."""
        return before.with_ranges(self.new.ends, self._ends)

    def _fence_others(self) -> None:
        """Initializes transactions, which fences any other producer with the same id."""
        try:
            with explain_denial("Write", "transactional id", self._transactional_id):
                self._producer.init_transactions(self._cluster.timeout)
        except KafkaException as error:
            if not error.args[0].retriable():
                raise
            raise CopyError(
                f"cannot start a transaction: {error.args[0].str()}. Check that all brokers are "
                "up, and no fewer than their transaction.state.log.replication.factor"
            ) from error

    def _require_group_access(self) -> None:
        """Fails before the first record if a group is denied, so no aborted record is left."""
        if not self._has_tried_groups:
            self._has_tried_groups = True
            for topic in self._groups:
                # The same transaction replaces this offset.
                self._add_to_transaction(topic, [TopicPartition(topic, 0, 0)])

    @contextmanager
    def _await_delivery(self) -> Iterator[None]:
        """Waits for the records that were produced inside, and raises the reason if one failed."""
        try:
            yield
            if self.flush(self._cluster.timeout):
                raise KafkaException(KafkaError(KafkaError._TIMED_OUT))
        finally:
            # After a failure, produce() says only "Erroneous state". This call raises the reason,
            # and changes nothing in a healthy transaction.
            try:
                self._producer.begin_transaction()
            except KafkaException as error:
                if error.args[0].code() != KafkaError._STATE:
                    raise

    def _update_ends(self, counts: list[int]) -> None:
        """Records the new topic's end offsets, and raises if another producer has written to it.

        `counts` has this transaction's number of records per partition. Another producer's records
        would otherwise count as the copier's own, and a copy back would skip them.
        """
        cluster, new = self._cluster, self.new
        cluster.require_unchanged(new)
        ends = cluster.fetch_ends(new)
        expected_ends = [
            end + markers + count
            for end, markers, count in zip(self._ends, self._markers, counts, strict=True)
        ]
        if ends != expected_ends:
            # A broker may write a marker twice, so only the records can tell.
            record_count = sum(
                map(len, reader.read(cluster, new.name, self._ends, ends, uncommitted=True))
            )
            if record_count != sum(counts):
                raise CopyError(f"another producer or copy writes to {new.name}. Stop it first")
        self._ends, self._markers = ends, [min(count, 1) for count in counts]

    def _send_offsets(self, topic: str, committed: list[tuple[int, str]]) -> None:
        """Adds an encoded progress of the copy from `topic` to the transaction."""
        group, _ = self._groups[topic]
        offsets = [
            TopicPartition(topic, partition, offset, metadata)
            for partition, (offset, metadata) in enumerate(committed)
        ]
        longest_metadata = max(len(metadata) for _, metadata in committed)
        offset_bytes = longest_metadata + len(group) + len(topic) + _STORED_OFFSET_BYTES
        per_request = _MAX_OFFSET_REQUEST_BYTES // offset_bytes
        for start in range(0, len(offsets), per_request):
            self._add_to_transaction(topic, offsets[start : start + per_request])

    def _add_to_transaction(self, topic: str, offsets: list[TopicPartition]) -> None:
        """Adds offsets of `topic` to the transaction, or raises after the timeout."""
        (name, metadata), timeout = self._groups[topic], self._cluster.timeout
        sent: Future[None] = Future()

        def send() -> None:
            try:
                self._producer.send_offsets_to_transaction(offsets, metadata, timeout)
                sent.set_result(None)
            except Exception as error:
                sent.set_exception(error)

        # librdkafka ignores the timeout while it waits for the group's coordinator, so the call
        # runs in a thread that can be abandoned.
        thread = Thread(target=send, daemon=True)
        thread.start()
        deadline = monotonic() + timeout
        while wait([sent], 1).not_done:
            if (remaining := deadline - monotonic()) <= 0:
                raise KafkaException(KafkaError(KafkaError._TIMED_OUT))
            self._keep_connection_open(remaining)
        thread.join()
        with explain_denial("Read", "group", name), explain_denial("Read", "topic", topic):
            sent.result()

    def _keep_connection_open(self, timeout: float) -> None:
        """Sends a metadata request, so that one connection does not become idle.

        When an idle connection closes, librdkafka asks for a group's new coordinator on another
        one. If they all close in the same second, it does not ask.
        """
        # The wait exceeds the idle time, so that a connection to a silent broker still closes.
        timeout = min(timeout, _idle_seconds(self._cluster) + 1)
        with suppress(KafkaException):
            self._producer.list_topics(self.new.name, timeout)

    @contextmanager
    def _transaction(self) -> Iterator[None]:
        """Runs the block in a transaction. After a failure, it aborts and explains the cause."""
        began = monotonic()
        try:
            with explain_denial("Write", "transactional id", self._transactional_id):
                self._producer.begin_transaction()
                yield
                self._producer.commit_transaction(self._cluster.timeout)
        except Exception as error:
            seconds = monotonic() - began
            code = error.args[0].code() if isinstance(error, KafkaException) else None
            try:
                self._producer.abort_transaction(min(10, self._cluster.timeout))
            except KafkaException as abort_error:
                # If aborting fails too, the next run or the broker's timeout aborts it.
                if abort_error.args[0].code() == KafkaError._FENCED:
                    code = KafkaError._FENCED

            # A broker also fences the producer of a transaction that has timed out.
            if code == KafkaError._FENCED and seconds < self.timeout:
                raise CopyError(
                    "another copy between these topics has taken over. Let it finish. If no other "
                    "copy is running, run this again"
                ) from error
            if code == KafkaError._FENCED or code in TIMEOUT_CODES:
                self._cluster.require_login()
                raise CopyError(
                    f"a transaction was not done after {seconds:.0f} s. If a broker is down, or "
                    f"{self.new.name} has too few in-sync replicas, run this again when that has "
                    "ended. If the brokers are slow or have a quota, raise --timeout (and "
                    "transaction.timeout.ms or message.timeout.ms if you set them), or lower "
                    "--transaction-records"
                ) from error
            if code == KafkaError._AUTHENTICATION:
                # The request has only the code, and the broker's reason goes to the callback.
                with suppress(KafkaException):
                    self._producer.poll(0)
                if refusal := self._cluster.find_login_error(reversed(self._errors)):
                    raise CopyError(f"the login no longer works: {refusal}") from error
            raise


def _idle_seconds(cluster: Cluster) -> int:
    """Returns the default time after which the producer closes an idle connection."""
    return max(cluster.timeout // _IDLE_PARTS, _MIN_IDLE_SECONDS)
