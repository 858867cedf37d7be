"""The drop-in partitioner of kafka-python 2 and 3.

>>> import copartition
>>> copartition.kafka_python.partitioner('sarama:hash')
partitioner('sarama:hash', unassigned='client')
"""

from __future__ import annotations

import random
import threading
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NoReturn

from copartition import _unpickle, assign
from copartition._extra_arguments import explains_extra_arguments, not_called
from copartition._native import DropIn
from copartition._requirement import requirement
from copartition._topics import create_per_topic, topics_not_supported

with requirement("copartition.kafka_python needs kafka-python 2 or 3", "kafka-python", "kafka"):
    import kafka.partitioner  # type: ignore[import-untyped]
    from kafka.cluster import ClusterMetadata  # type: ignore[import-untyped]

if TYPE_CHECKING:
    from copartition._native import _Unassigned as Unassigned

__all__ = ["Partitioner", "partitioner"]


@explains_extra_arguments("kafka-python", most=2)
class Partitioner(DropIn):
    """The partitioner of a `KafkaProducer`: `partitioner` makes one.

    kafka-python 2 does not pass the topic: all topics of a producer share one round robin or sticky
    partition for unassigned records. With kafka-python 3 each topic has its own. Any number of
    threads may share a partitioner. A copy starts a new round robin or sticky partition.

    >>> place = copartition.kafka_python.partitioner('java')
    >>> place(b'user-3', [0, 1, 2, 3, 4, 5], [])
    5
    """

    def __new__(cls, partitioner: str = "java", unassigned: Unassigned = "client") -> Partitioner:
        """Makes one from two names, like `partitioner`."""
        return super().__new__(cls, partitioner, unassigned, _called_without_key)

    def __init__(self, partitioner: str = "java", unassigned: Unassigned = "client") -> None:
        """Starts without any topic."""
        self._sticky: dict[str, assign.StickyCache] = {}
        self._turn = threading.local()

    def partition(
        self,
        topic: str,
        key: object = None,
        serialized_key: bytes | None = None,
        value: object = None,
        serialized_value: bytes | None = None,
        cluster: Any = None,
    ) -> int:
        """Returns the partition of a record, for kafka-python 3.

        Raises kafka-python's own `ValueError` for a topic that is not in the cluster's metadata.

        >>> from types import SimpleNamespace
        >>> cluster = SimpleNamespace(partitions_for_topic=lambda topic: {0, 1, 2, 3, 4, 5})
        >>> place = copartition.kafka_python.partitioner('java')
        >>> place.partition('orders', 'user-3', b'user-3', None, None, cluster)
        5
        """
        if cluster is None:
            raise not_called("kafka-python")
        partitions = cluster.partitions_for_topic(topic)
        if not partitions:
            raise ValueError(f"Topic {topic} not found in ClusterMetadata")
        # The client's metadata has all partitions, but a custom partitioner's view may hide some.
        if type(cluster) is not ClusterMetadata and max(partitions) >= len(partitions):
            available = list(cluster.available_partitions_for_topic(topic))
            return self(serialized_key, sorted(partitions), available)
        placed = self.partition_of(serialized_key, len(partitions))
        if placed is not None:
            return placed
        return self._place_unassigned(topic, serialized_key, len(partitions), cluster)

    def on_new_batch(self, topic: str, cluster: Any, prev_partition: int) -> None:
        """Must be called when a record without a key opens a batch, for kafka-python 3.

        The producer then asks for the record's partition again. A sticky partition changes before
        that. A round robin returns the same partition again; otherwise every second partition would
        get nothing.

        >>> from types import SimpleNamespace
        >>> cluster = SimpleNamespace(partitions_for_topic=lambda topic: {0, 1})
        >>> cluster.available_partitions_for_topic = cluster.partitions_for_topic
        >>> place = copartition.kafka_python.partitioner('java', unassigned='sticky')
        >>> sticky = place.partition('orders', cluster=cluster)
        >>> place.on_new_batch('orders', cluster, sticky)
        >>> place.partition('orders', cluster=cluster) == sticky
        False
        """
        if self.unassigned == "sticky":
            partitions = cluster.partitions_for_topic(topic)
            sticky = self._sticky.get(topic)
            if partitions and sticky:
                available = cluster.available_partitions_for_topic(topic)
                sticky.on_new_batch(prev_partition, len(partitions), available)
        elif self.unassigned == "round_robin":
            self._turn.again = topic, prev_partition

    def _place_unassigned(
        self, topic: str, serialized_key: bytes | None, partitions: int, cluster: Any
    ) -> int:
        if self.unassigned == "client":
            placed: int = _CLIENT.partition(topic, None, None, None, None, cluster)
            return placed
        again, self._turn.again = getattr(self._turn, "again", None), None
        if again and again[0] == topic and again[1] < partitions:
            return int(again[1])
        available = cluster.available_partitions_for_topic(topic)
        # kafka-python only reports new batches for records without a key.
        if self.unassigned == "sticky" and serialized_key is None:
            sticky = self._sticky.setdefault(topic, assign.StickyCache(kafka_python=True))
            return sticky.partition(partitions, available)
        turn = self.next_unassigned(topic, partitions, available)
        assert turn is not None
        return turn


class _PerTopicPartitioner(Partitioner):
    """A `Partitioner` that passes the records of some topics on to other partitioners."""

    def __new__(
        cls, partitioner: str, unassigned: Unassigned, topics: Mapping[str, str]
    ) -> _PerTopicPartitioner:
        return DropIn.__new__(cls, partitioner, unassigned)

    def __init__(self, partitioner: str, unassigned: Unassigned, topics: Mapping[str, str]) -> None:
        self._default = Partitioner(partitioner, unassigned)
        self._topics = create_per_topic(topics, lambda name: Partitioner(name, unassigned))
        names = {topic: drop_in.partitioner for topic, drop_in in self._topics.items()}
        self._arguments = self.partitioner, unassigned, names

    def partition(
        self,
        topic: str,
        key: object = None,
        serialized_key: bytes | None = None,
        value: object = None,
        serialized_value: bytes | None = None,
        cluster: Any = None,
    ) -> int:
        drop_in = self._topics.get(topic, self._default)
        return drop_in.partition(topic, key, serialized_key, value, serialized_value, cluster)

    def on_new_batch(self, topic: str, cluster: Any, prev_partition: int) -> None:
        self._topics.get(topic, self._default).on_new_batch(topic, cluster, prev_partition)

    def __call__(self, key: object, all_partitions: object, available: object) -> NoReturn:
        raise topics_not_supported("this client")

    def __repr__(self) -> str:
        return "partitioner({!r}, unassigned={!r}, topics={!r})".format(*self._arguments)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _PerTopicPartitioner) and self._arguments == other._arguments

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return hash(self._default)

    def __reduce__(self) -> tuple[Any, tuple[Any, ...]]:
        return _unpickle.partitioner, (type(self), *self._arguments)


class _DefaultName(str):
    """A default argument that a function can tell from the same name passed explicitly."""


_JAVA = _DefaultName("java")


@explains_extra_arguments("kafka-python", most=1)
def partitioner(
    partitioner: str = _JAVA,
    *,
    unassigned: Unassigned = "client",
    topics: Mapping[str, str] | None = None,
) -> Partitioner:
    """Makes the partitioner of a `KafkaProducer`, of kafka-python 2 and 3.

    `partitioner` is `client[@version][:setting]`, as `copartition.partitioners()` lists them.
    `unassigned` is what to do with unassigned records: `client` uses kafka-python's own partitioner
    for records without a key; `round_robin` uses one partition after the other, and `sticky` one
    partition until the next batch (kafka-python 3) or for 10 ms; `error` raises `Error` with the
    code `unassigned`.

    `topics` maps exact topic names to their own partitioners. `partitioner` is then required, and
    applies to all other topics. With kafka-python 2, `topics` raises `TypeError`.

    Raises `Error` with the code `unknown_partitioner`, `key_not_hashed` or `unknown_unassigned`, or
    `input` for an invalid topic name.

    >>> from kafka import KafkaProducer
    >>> def producer(servers):
    ...     place = copartition.kafka_python.partitioner('librdkafka:consistent_random')
    ...     return KafkaProducer(bootstrap_servers=servers, partitioner=place)
    """
    if topics is None:
        return Partitioner(partitioner, unassigned)
    if partitioner is _JAVA:
        raise TypeError(
            "topics also needs the partitioner of all other topics: "
            "pass partitioner='kafka-python' to keep the client's default for them, "
            "or the name of the partitioner that your configuration has set so far"
        )
    if not hasattr(kafka.partitioner, "Partitioner"):
        raise topics_not_supported("kafka-python 2")
    return _PerTopicPartitioner(partitioner, unassigned, topics)


# kafka-python 2 does not have this class: it calls the partitioner.
if hasattr(kafka.partitioner, "Partitioner"):
    kafka.partitioner.Partitioner.register(Partitioner)
# If a producer of kafka-python 3 gets the function itself, this raises a clear error.
partitioner.partition = Partitioner.partition  # type: ignore[attr-defined]


def _called_without_key(key: None, all_partitions: list[int], available: list[int]) -> int:
    if callable(_CLIENT):
        placed: int = _CLIENT(key, all_partitions, available)
        return placed
    # kafka-python 3 never calls it, but another client may.
    return random.choice(available or all_partitions)


_CLIENT = kafka.partitioner.DefaultPartitioner()
