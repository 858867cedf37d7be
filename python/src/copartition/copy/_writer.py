"""Writes records and progress in one transaction. No other module writes to Kafka."""

import marshal
import signal
from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import closing, contextmanager
from threading import Thread

from confluent_kafka import KafkaError, KafkaException, Producer, TopicPartition

from copartition.copy._cluster import Cluster
from copartition.copy._console import CopyError
from copartition.copy._progress import Progress, encode, group
from copartition.copy._target import COMPRESSION, GZIP_LEVEL, batch_limit
from copartition.copy._topic import Topic

_NO_ANSWER = "a broker did not answer within --timeout. It is safe to run this again"


class Writer:
    """The only writer between two topics: making one fences the one before it.

    Each transaction also adds the records that it wrote to the progress of the opposite direction.
    So a copy back takes only the other records, which are someone else's.
    """

    def __init__(self, cluster: Cluster, old: Topic, new: Topic) -> None:
        self._cluster, self._old = cluster, old.name
        own = {
            # Both directions have one id, so that they cannot run at the same time.
            "transactional.id": "copy-" + "+".join(sorted([old.name, new.name])),
            "message.max.bytes": 1_000_000_000,
            # Half the limit leaves room for a broker that compresses a batch again.
            "batch.size": min(batch_limit(new) // 2 + 1, 256 << 10),
            # The size of a transaction limits the queue.
            "queue.buffering.max.messages": 2**31 - 1,
            "queue.buffering.max.kbytes": 2**31 - 1,
            "compression.level": GZIP_LEVEL,
            # confluent-kafka refuses this setting with a TypeError unless it is a bool.
            "delivery.report.only.error": False,
        }
        defaults: dict[str, object] = {
            "compression.type": COMPRESSION,
            "linger.ms": 100,
            "retry.backoff.ms": 20,
            # By default, a broker rejects more than 15 minutes.
            "transaction.timeout.ms": min(max(cluster.timeout, 60), 900) * 1000,
        }
        self._producer = Producer(defaults | cluster.config | own)
        # Otherwise the first records wait up to a second for the topic's metadata.
        self._producer.list_topics(new.name, cluster.timeout)
        self._producer.init_transactions(cluster.timeout)
        self._groups = {}
        for source, target in ((old.name, new.name), (new.name, old.name)):
            with closing(cluster.consumer(group(source, target))) as consumer:
                self._groups[source] = consumer.consumer_group_metadata()
        # The transaction of a killed run has ended now, so the topic's ends stand still.
        self.new = cluster.topic(new.name)
        self._ends = self.new.ends
        self._markers = [0] * self.new.partitions

    def commit(self, contents: list[bytes], progress: Progress, back: Progress) -> None:
        """Writes marshalled records and the progress after them, or neither.

        `back` is the progress of the other direction from before this writer's first record.
        """
        new, produce = self.new.name, self._producer.produce
        counts = [0] * self.new.partitions
        with _uninterrupted(), self._transaction():
            for key, value, headers, time, partition in map(marshal.loads, contents):
                # librdkafka would replace the time 0 by the current time.
                produce(new, value, key, partition, None, None, time or 1, headers)
                counts[partition] += 1
            if self._producer.flush(self._cluster.timeout):
                raise CopyError(_NO_ANSWER)
            # This fails if a record has failed, and waits for the last transaction's markers.
            self._send_offsets(self._old, encode(progress))
            self._advance(counts)
            self._send_offsets(new, encode(self.way_back(back)))

    def way_back(self, before: Progress) -> Progress:
        """Returns the progress of the other direction, with the records of this writer."""
        return before.including(self.new.ends, self._ends)

    def _advance(self, counts: list[int]) -> None:
        """Moves to the new topic's ends, if it has grown only by this transaction."""
        cluster, new = self._cluster, self.new
        cluster.require_unchanged(new)
        ends = cluster.ends(new)
        if ends != [sum(it) for it in zip(self._ends, self._markers, counts, strict=True)]:
            # A broker may write a marker twice, so only the records can tell.
            found = sum(map(len, cluster.read(new.name, self._ends, ends, uncommitted=True)))
            if found != sum(counts):
                raise CopyError(f"another producer or copy writes to {new.name}. Stop it first")
        self._ends, self._markers = ends, [min(count, 1) for count in counts]

    def _send_offsets(self, topic: str, committed: list[tuple[int, str]]) -> None:
        offsets = [TopicPartition(topic, number, *it) for number, it in enumerate(committed)]
        timeout = self._cluster.timeout
        sent: Future[None] = Future()

        def send() -> None:
            try:
                self._producer.send_offsets_to_transaction(offsets, self._groups[topic], timeout)
                sent.set_result(None)
            except KafkaException as error:
                sent.set_exception(error)

        # librdkafka ignores the timeout while it waits for the group's coordinator.
        Thread(target=send, daemon=True).start()
        try:
            sent.result(timeout + 1)
        except TimeoutError:
            raise CopyError(_NO_ANSWER) from None

    @contextmanager
    def _transaction(self) -> Iterator[None]:
        try:
            self._producer.begin_transaction()
            yield
            self._producer.commit_transaction(self._cluster.timeout)
        except (KafkaException, CopyError) as error:
            errors = [error.args[0]]
            try:
                self._producer.abort_transaction(min(10, self._cluster.timeout))
            except KafkaException as second:
                # The next run or the broker's timeout aborts it then.
                errors.append(second.args[0])
            if any(isinstance(it, KafkaError) and it.code() == KafkaError._FENCED for it in errors):
                raise CopyError(
                    "another copy between these topics has taken over, or a transaction timed out. "
                    "If no other copy is running, run this again"
                ) from error
            raise


@contextmanager
def _uninterrupted() -> Iterator[None]:
    """Delays Ctrl-C and SIGTERM, because consumers with read_uncommitted see aborted records."""
    received: list[int] = []
    handlers = {
        number: signal.signal(number, lambda number, _: received.append(number))
        for number in (signal.SIGINT, signal.SIGTERM)
    }
    try:
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
    if received:
        signal.raise_signal(received[0])
