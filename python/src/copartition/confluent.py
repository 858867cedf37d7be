"""Producers of confluent-kafka that match another client.

librdkafka itself places each record: with its own partitioner if it has the same one, and otherwise
with a native callback. So queues, metadata, transactions and waiting are the client's own.

>>> import copartition
>>> def producer(servers):
...     conf = {'bootstrap.servers': servers}
...     return copartition.confluent.Producer(conf, partitioner='sarama:hash')
"""

from __future__ import annotations

import warnings
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Generic

from copartition._requirement import requirement

with requirement(
    "copartition.confluent needs confluent-kafka", "confluent-kafka", "confluent_kafka"
):
    import confluent_kafka
    from confluent_kafka import cimpl, serializing_producer

from copartition._confluent_batch import UNASSIGNED as _UNASSIGNED
from copartition._confluent_batch import partition_of, produce_in_runs
from copartition._deprecated.keywords import takes_unkeyed
from copartition._librdkafka import create_with
from copartition._native import DropIn, Error

if TYPE_CHECKING:
    from confluent_kafka import Producer as _Plain
    from typing_extensions import TypeVar

    from copartition._native import _Unassigned as Unassigned

    _K = TypeVar("_K", default=Any)
    _V = TypeVar("_V", default=Any)
    _Serializing = confluent_kafka.SerializingProducer
else:
    from typing import TypeVar

    _K, _V = TypeVar("_K"), TypeVar("_V")

    def _unmocked(original: type) -> type:
        """Returns the client's class, or a tracer's subclass. A test's mock would stay for good."""
        current = getattr(confluent_kafka, original.__name__)
        return current if isinstance(current, type) and issubclass(current, original) else original

    _Plain = _unmocked(cimpl.Producer)

    class _Serializing(_unmocked(serializing_producer.SerializingProducer), Generic[_K, _V]):
        """Takes type arguments also in versions of the client whose class takes none."""


__all__ = ["Producer", "SerializingProducer"]


@takes_unkeyed
class Producer(_Plain):
    """A `confluent_kafka.Producer` that uses `partitioner`.

    `conf` and further keywords are the client's own settings; `conf` has no `partitioner`.
    `unassigned` is what to do with unassigned records: with `client`, librdkafka chooses;
    `round_robin` uses one partition after the other, and `sticky` one partition for 10 ms,
    separately for each topic; `error` raises `Error` with the code `unassigned`.

    `produce` raises `Error` with the code `refused` or `unassigned` if a record cannot get a
    partition. An explicit `partition` is used unchanged. Any number of threads may share one.

    Raises `Error` with the code `unknown_partitioner` or `unknown_unassigned`, and `ValueError` for
    a `partitioner` in `conf`.

    >>> producer = copartition.confluent.Producer({}, partitioner='java')
    >>> len(producer)
    0
    """

    def __init__(
        self,
        conf: Mapping[str, Any] | None = None,
        *,
        partitioner: str = "java",
        unassigned: Unassigned = "client",
        **more: Any,
    ) -> None:
        """Makes the client's producer, with `conf` and all other arguments."""
        drop_in = DropIn(partitioner, unassigned)
        settings = {**(conf or {}), **more}
        settings.update(settings.pop("default.topic.config", {}))
        theirs = settings.pop("partitioner", None)
        if theirs is not None:
            raise ValueError(
                f"conf must be without partitioner, got {theirs!r}: "
                "pass partitioner= besides conf, such as partitioner='librdkafka:murmur2_random'"
            )
        if (theirs := settings.pop("topic.partitioner", None)) is not None:
            # This spelling is no error, since released versions accepted it.
            ignored = f"topic.partitioner={theirs!r} has no effect beside {partitioner=}"
            warnings.warn(f"{ignored}: remove it from conf", stacklevel=3)
        self._drop_in, self._can_refuse = drop_in, _can_refuse(drop_in)
        self._plugin = create_with(drop_in, settings, super().__init__)
        if self._can_refuse:
            unchecked: type = type(self)
            self.__class__ = _refusing(unchecked)

    def produce_batch(
        self,
        topic: str,
        messages: list[dict[str, Any]],
        partition: int = _UNASSIGNED,
        *arguments: Any,
        **more: Any,
    ) -> int:
        """Produces many records like the client's `produce_batch`, to the partitions of their keys.

        The `partition` of the batch, or else that of a record, is used unchanged. If a message has
        an `_error` from an earlier call, it is removed. Raises the same as `produce`, and then no
        record of the batch is sent.

        >>> conf = {'bootstrap.servers': 'none', 'test.mock.num.brokers': 1}
        >>> producer = copartition.confluent.Producer(conf, partitioner='java')
        >>> producer.produce_batch('orders', [{'key': 'user-3', 'value': 'hello'}])
        1
        >>> producer.flush(30)
        0
        """
        produce = super().produce_batch
        is_valid = isinstance(messages, list) and all(isinstance(it, dict) for it in messages)
        if partition != _UNASSIGNED or not is_valid:
            return produce(topic, messages, partition, *arguments, **more)
        # An empty batch lets the client check the other arguments.
        produce(topic, [], partition, *arguments, **more)
        for message in messages:
            message.pop("_error", None)
            if self._can_refuse and partition_of(message) == _UNASSIGNED:
                self._drop_in.partition_of(message.get("key"), 1)
        return produce_in_runs(
            lambda run, given: produce(topic, run, given, *arguments, **more), messages
        )


def _can_refuse(drop_in: DropIn) -> bool:
    try:
        # A partitioner treats all other keys like one of these.
        for key in (None, b"", b"key"):
            drop_in.partition_of(key, 1)
    except Error:
        return True
    return False


class _Refusing(_Plain):
    """Raises the errors of the partitioner, which its callback in librdkafka cannot do."""

    _drop_in: DropIn

    def produce(
        self,
        topic: str,
        value: Any = None,
        key: Any = None,
        partition: int = _UNASSIGNED,
        *arguments: Any,
        **more: Any,
    ) -> None:
        if partition == _UNASSIGNED:
            # Whether a key is refused does not depend on the count.
            self._drop_in.partition_of(key, 1)
        super().produce(topic, value, key, partition, *arguments, **more)


_REFUSING: dict[type, type] = {}


def _refusing(producer: type) -> type:
    """Adds the check to a class. Few producers need it, and it would slow all others down."""
    if issubclass(producer, _Refusing):
        return producer
    if producer not in _REFUSING:
        members = {"__module__": producer.__module__}
        _REFUSING[producer] = type(producer.__name__, (producer, _Refusing), members)
    return _REFUSING[producer]


class _Named(Producer):
    """Adds the names, since the client's class below only passes its conf on."""

    _names: tuple[str, Unassigned]

    def __init__(self, conf: Mapping[str, Any]) -> None:
        partitioner, unassigned = self._names
        super().__init__(conf, partitioner=partitioner, unassigned=unassigned)


@takes_unkeyed
class SerializingProducer(_Serializing[_K, _V], _Named):
    """A `confluent_kafka.SerializingProducer` that uses `partitioner`.

    The client's serializers run first, and their key bytes decide. `conf`, `partitioner`,
    `unassigned` and the exceptions are the same as for `Producer`.

    >>> from confluent_kafka.serialization import StringSerializer
    >>> conf = {'key.serializer': StringSerializer('utf_8')}
    >>> len(copartition.confluent.SerializingProducer(conf, partitioner='kafkajs@1'))
    0
    """

    def __init__(
        self,
        conf: Mapping[str, Any],
        *,
        partitioner: str = "java",
        unassigned: Unassigned = "client",
    ) -> None:
        """Makes the client's producer."""
        self._names = partitioner, unassigned
        super().__init__(dict(conf))
