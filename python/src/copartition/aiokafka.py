"""The drop-in partitioner of aiokafka, and of faust, which is built on it.

>>> import copartition
>>> copartition.aiokafka.partitioner('sarama:hash')
partitioner('sarama:hash', unassigned='client')
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NoReturn

from copartition._extra_arguments import explains_extra_arguments
from copartition._native import DropIn
from copartition._requirement import requirement
from copartition._topics import topics_not_supported

with requirement("copartition.aiokafka needs aiokafka", "aiokafka", "aiokafka"):
    from aiokafka.partitioner import DefaultPartitioner  # type: ignore[import-untyped]

if TYPE_CHECKING:
    from copartition._native import _Unassigned as Unassigned

__all__ = ["Partitioner", "partitioner"]


# aiokafka has no annotations, so pyright accepts only the class of its default partitioner.
@explains_extra_arguments("aiokafka", most=2)
class Partitioner(DropIn, DefaultPartitioner):  # type: ignore[misc]
    """The partitioner of an `AIOKafkaProducer`: `partitioner` makes one.

    aiokafka does not pass the topic: all topics of a producer share one round robin or sticky
    partition for unassigned records. It never blocks, and any number of tasks and threads may share
    one. A copy starts a new round robin or sticky partition.

    >>> place = copartition.aiokafka.partitioner('java')
    >>> place(b'user-3', [0, 1, 2, 3, 4, 5], [])
    5
    """

    def __new__(cls, partitioner: str = "java", unassigned: Unassigned = "client") -> Partitioner:
        """Makes one from two names, like `partitioner`."""
        return super().__new__(cls, partitioner, unassigned, DefaultPartitioner())

    def partition(self, *_: object) -> NoReturn:
        """Raises a `TypeError` for kafka-python 3, which has its own module.

        >>> copartition.aiokafka.partitioner('java').partition('orders', b'user-3', None)
        Traceback (most recent call last):
        TypeError: kafka-python 3 needs copartition.kafka_python.partitioner(), got ...
        """
        raise TypeError(
            "kafka-python 3 needs copartition.kafka_python.partitioner(), "
            "got copartition.aiokafka.partitioner()"
        )


@explains_extra_arguments("aiokafka", most=1)
def partitioner(
    partitioner: str = "java",
    *,
    unassigned: Unassigned = "client",
    topics: None = None,
) -> Partitioner:
    """Makes the partitioner of an `AIOKafkaProducer`, or the `producer_partitioner` of faust.

    `partitioner` is `client[@version][:setting]`, as `copartition.partitioners()` lists them.
    `unassigned` is what to do with unassigned records: `client` uses aiokafka's own partitioner for
    records without a key; `round_robin` uses one partition after the other, and `sticky` one
    partition for 10 ms; `error` raises `Error` with the code `unassigned`.

    Raises `Error` with the code `unknown_partitioner`, `key_not_hashed` or `unknown_unassigned`,
    and `TypeError` for `topics`: aiokafka does not pass the topic, so use a second producer.

    >>> from aiokafka import AIOKafkaProducer
    >>> def producer(servers):
    ...     place = copartition.aiokafka.partitioner('librdkafka:consistent_random')
    ...     return AIOKafkaProducer(bootstrap_servers=servers, partitioner=place)
    """
    if topics is not None:
        raise topics_not_supported("aiokafka")
    return Partitioner(partitioner, unassigned)
