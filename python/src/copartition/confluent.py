"""confluent-kafka producers that send each key to the same partition as another client.

librdkafka itself places each record: with a built-in partitioner if it has a matching one, and
otherwise with a native callback. So queueing, metadata, transactions and blocking work exactly as
in confluent-kafka.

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
from copartition._confluent_batch import message_partition, produce_in_runs
from copartition._deprecated.keywords import takes_unkeyed
from copartition._librdkafka import create_with_partitioner
from copartition._native import DropIn, Error

if TYPE_CHECKING:
    from confluent_kafka import Producer as _BaseProducer
    from typing_extensions import TypeVar

    from copartition._native import _Unassigned as Unassigned

    _K = TypeVar("_K", default=Any)
    _V = TypeVar("_V", default=Any)
    _BaseSerializingProducer = confluent_kafka.SerializingProducer
else:
    from typing import TypeVar

    _K, _V = TypeVar("_K"), TypeVar("_V")

    def _resolve_base_class(original: type) -> type:
        """Returns the class that `confluent_kafka` currently exports in place of `original`.

        A tracing library may have replaced it with a subclass, which we should inherit from. Any
        other replacement, such as a test's mock, is ignored, since it would stay our base forever.
        """
        current = getattr(confluent_kafka, original.__name__)
        if isinstance(current, type) and issubclass(current, original):
            return current
        return original

    _BaseProducer = _resolve_base_class(cimpl.Producer)

    class _BaseSerializingProducer(
        _resolve_base_class(serializing_producer.SerializingProducer), Generic[_K, _V]
    ):
        """Accepts type arguments even in client versions whose own class is not generic."""


# On both classes, `@takes_unkeyed` makes the constructor also accept `unkeyed=`, which is the
# deprecated name of `unassigned=`.
__all__ = ["Producer", "SerializingProducer"]


@takes_unkeyed
class Producer(_BaseProducer):
    """A `confluent_kafka.Producer` that uses `partitioner`.

    `conf` and any other keywords are confluent-kafka's settings, but must not set librdkafka's
    `partitioner`. `unassigned` is the policy for records whose key does not determine a partition.
    With `client`, librdkafka chooses. `round_robin` uses each partition in turn, and `sticky` uses
    one partition for 10 ms, both separately for each topic. `error` raises `Error` with the code
    `unassigned`.

    `produce` raises `Error` with the code `refused` or `unassigned` if a record cannot get a
    partition. An explicit `partition` is used unchanged. The producer is thread-safe.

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
        """Creates the underlying producer from `conf` and the other keywords."""
        # A `DropIn` combines the partitioner with the policy for unassigned records.
        drop_in = DropIn(partitioner, unassigned)
        settings = {**(conf or {}), **more}

        # confluent-kafka also accepts topic settings in a nested dict. Move them to the top level,
        # so that the checks below find a partitioner that is set there.
        settings.update(settings.pop("default.topic.config", {}))

        conflicting = settings.pop("partitioner", None)
        if conflicting is not None:
            raise ValueError(
                f"conf must be without partitioner, got {conflicting!r}: "
                "pass partitioner= besides conf, such as partitioner='librdkafka:murmur2_random'"
            )
        ignored = settings.pop("topic.partitioner", None)
        if ignored is not None:
            # This form of the setting only causes a warning, because released versions accept it.
            message = f"topic.partitioner={ignored!r} has no effect beside {partitioner=}"
            # Level 1 is this method, level 2 is the wrapper that `takes_unkeyed` adds, and level 3
            # is the code that called `Producer(...)`.
            warnings.warn(f"{message}: remove it from conf", stacklevel=3)

        self._drop_in = drop_in
        self._can_refuse = _can_refuse(drop_in)
        # `_plugin` is never read, but must live as long as the producer. It holds the state of the
        # native callback, which is reset and given to another producer once it is dropped.
        self._plugin = create_with_partitioner(drop_in, settings, super().__init__)
        if self._can_refuse:
            # Only this instance gets a `produce` that checks keys, by becoming an instance of a
            # subclass. Other producers keep calling the client's `produce` without that overhead.
            current_class: type = type(self)
            self.__class__ = _with_key_check(current_class)

    def produce_batch(
        self,
        topic: str,
        messages: list[dict[str, Any]],
        partition: int = _UNASSIGNED,
        *arguments: Any,
        **more: Any,
    ) -> int:
        """Produces many records like the client's `produce_batch`, to the partitions of their keys.

        An explicit `partition` of the batch, or else of a message, is used unchanged. Any `_error`
        that an earlier call left in a message is removed. Raises the same exceptions as `produce`,
        in which case no record of the batch is sent.

        >>> conf = {'bootstrap.servers': 'none', 'test.mock.num.brokers': 1}
        >>> producer = copartition.confluent.Producer(conf, partitioner='java')
        >>> producer.produce_batch('orders', [{'key': 'user-3', 'value': 'hello'}])
        1
        >>> producer.flush(30)
        0
        """
        produce = super().produce_batch
        is_list_of_dicts = isinstance(messages, list) and all(
            isinstance(message, dict) for message in messages
        )
        if partition != _UNASSIGNED or not is_list_of_dicts:
            # The client handles a partition for the whole batch, and rejects malformed messages.
            return produce(topic, messages, partition, *arguments, **more)

        # An empty batch lets the client check the other arguments.
        produce(topic, [], partition, *arguments, **more)
        for message in messages:
            message.pop("_error", None)
            if self._can_refuse and message_partition(message) == _UNASSIGNED:
                # This raises if the key is refused, which does not depend on the partition count.
                self._drop_in.partition_of(message.get("key"), 1)

        # The client ignores the `partition` of individual messages. `produce_in_runs` therefore
        # makes one call for each run, which is a sequence of consecutive messages with the same
        # `partition`.
        def produce_run(run: list[dict[str, Any]], run_partition: int) -> int:
            return produce(topic, run, run_partition, *arguments, **more)

        return produce_in_runs(produce_run, messages)


def _can_refuse(drop_in: DropIn) -> bool:
    """Returns whether `drop_in` refuses some keys, that is, raises `Error` for them."""
    try:
        # Whether a key is refused depends only on whether it is null, empty or non-empty.
        for key in (None, b"", b"key"):
            drop_in.partition_of(key, 1)
    except Error:
        return True
    return False


class _KeyCheckMixin(_BaseProducer):
    """A mixin that checks each key in `produce`, since librdkafka's callback cannot raise.

    It inherits from `_BaseProducer` so that its `produce` runs before the client's. See
    `_with_key_check` for the order of the classes.
    """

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
            # This raises if the key is refused, which does not depend on the partition count.
            self._drop_in.partition_of(key, 1)
        super().produce(topic, value, key, partition, *arguments, **more)


# The subclasses that `_with_key_check` has created, by their base class.
_KEY_CHECKING_CLASSES: dict[type, type] = {}


def _with_key_check(producer_class: type) -> type:
    """Returns a subclass of a producer class, with the same name, that adds `_KeyCheckMixin`.

    The check is added per instance: few producers need it, and it would slow down all others. The
    subclass is created at run time, because `producer_class` may be a user's own subclass.
    """
    if issubclass(producer_class, _KeyCheckMixin):
        return producer_class
    if producer_class not in _KEY_CHECKING_CLASSES:
        # Both bases inherit from `_BaseProducer`, so they form a diamond, and Python's method
        # resolution order puts that shared base after both:
        #
        # producer_class -> ... -> Producer -> _KeyCheckMixin -> _BaseProducer
        #
        # The mixin is listed last so that it sees the key that the client will really get, after
        # `SerializingProducer` has serialized it or a user's `produce` has changed it.
        bases = (producer_class, _KeyCheckMixin)
        attributes = {"__module__": producer_class.__module__}
        _KEY_CHECKING_CLASSES[producer_class] = type(producer_class.__name__, bases, attributes)
    return _KEY_CHECKING_CLASSES[producer_class]


class _PreconfiguredProducer(Producer):
    """A `Producer` that takes `partitioner` and `unassigned` from an attribute.

    `SerializingProducer` needs this base class, because confluent-kafka's `SerializingProducer`
    passes only `conf` to `super().__init__`. This class follows that one in the method resolution
    order, so it receives the call and adds the two missing arguments.
    """

    _partitioner_settings: tuple[str, Unassigned]

    def __init__(self, conf: Mapping[str, Any]) -> None:
        partitioner, unassigned = self._partitioner_settings
        super().__init__(conf, partitioner=partitioner, unassigned=unassigned)


@takes_unkeyed
class SerializingProducer(_BaseSerializingProducer[_K, _V], _PreconfiguredProducer):
    """A `confluent_kafka.SerializingProducer` that uses `partitioner`.

    The client's serializers run first, and the serialized key is hashed. `conf`, `partitioner`,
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
        """Creates the underlying producer from `conf`."""
        self._partitioner_settings = partitioner, unassigned
        super().__init__(dict(conf))
