from collections.abc import Callable, Iterable
from typing import SupportsIndex, final

__all__ = ["RoundRobin", "StickyCache", "java_partition_order"]

@final
class RoundRobin:
    """Places each record on the next partition in turn. An instance holds the counter of one topic.

    By default it behaves like `RoundRobinPartitioner` of kafka-clients 4, whose counter starts at 0
    and drops its sign bit. `counter` sets another initial value, as in kafka-clients up to 2.3 and
    in kafkajs for records without a key. With `resetting`, the counter restarts at 0 if the list of
    partitions becomes shorter than the counter, as in Sarama and franz-go.

    It is thread-safe, and each call advances the counter once.

    >>> assigner = copartition.assign.RoundRobin()
    >>> [assigner.partition(3) for _ in range(4)]
    [0, 1, 2, 0]
    """
    def __new__(cls, counter: SupportsIndex = 0, *, resetting: bool = False) -> RoundRobin: ...
    def partition(
        self,
        partitions: SupportsIndex,
        available: Iterable[SupportsIndex] | None = None,
    ) -> int:
        """Returns the next record's partition and advances the counter.

        >>> assigner = copartition.assign.RoundRobin()
        >>> order = copartition.assign.java_partition_order('t', 3)
        >>> [assigner.partition(3, order) for _ in range(4)]
        [1, 0, 2, 1]
        """

@final
class StickyCache:
    """Sends a topic's records to the same partition until a record starts a new batch (KIP-480).

    By default it behaves like kafka-clients 2.4 to 3.2 for records without a key, and like versions
    up to 3.9 with `DefaultPartitioner` or `UniformStickyPartitioner` set. `kafka_python` selects
    the `StickyPartitioner` of kafka-python 3, which also leaves a partition that is no longer
    available.

    A method's `draw` argument is called without arguments whenever the real client would draw a
    random number. It must return a signed 32-bit integer, like Java's `nextInt()`. The default uses
    `random.getrandbits(32)`, so `random.seed` makes it repeatable. If `draw` always returns the
    same number, a call may never end. If `draw` raises, the state is unchanged.

    It is thread-safe. If two threads choose a partition at the same time, the first choice is kept
    and the second call tries again, as in Java.

    >>> assigner = copartition.assign.StickyCache()
    >>> sticky = assigner.partition(6)
    >>> assigner.partition(6) == sticky, assigner.on_new_batch(sticky, 6) == sticky
    (True, False)
    """
    def __new__(cls, *, kafka_python: bool = False) -> StickyCache: ...
    def partition(
        self,
        partitions: SupportsIndex,
        available: Iterable[SupportsIndex] | None = None,
        draw: Callable[[], SupportsIndex] | None = None,
    ) -> int:
        """Returns the sticky partition, and chooses it first if there is none.

        >>> copartition.assign.StickyCache().partition(6, draw=lambda: 10)
        4
        """
    def on_new_batch(
        self,
        prev: SupportsIndex,
        partitions: SupportsIndex,
        available: Iterable[SupportsIndex] | None = None,
        draw: Callable[[], SupportsIndex] | None = None,
    ) -> int | None:
        """Switches the sticky partition, because a record for partition `prev` starts a new batch.
        Returns the new sticky partition.

        If the sticky partition is no longer `prev`, another thread has already switched it, and it
        is kept. The result is `None` only with `kafka_python`, if no partition was chosen yet.

        >>> assigner = copartition.assign.StickyCache()
        >>> assigner.partition(6, draw=lambda: 10)
        4
        >>> assigner.on_new_batch(4, 6, draw=lambda: 11)
        5
        >>> assigner.on_new_batch(4, 6)
        5
        """
    def place(
        self,
        partitions: SupportsIndex,
        has_room: Callable[[int], object],
        available: Iterable[SupportsIndex] | None = None,
        draw: Callable[[], SupportsIndex] | None = None,
    ) -> int:
        """Returns the partition to which the producer sends the next record without a key.

        `has_room` is called with a partition, and returns whether it has an open batch with room
        for the record. If not, the producer calls `on_new_batch` and asks again.

        >>> assigner = copartition.assign.StickyCache()
        >>> draws = iter([4, -1, 2])
        >>> assigner.place(3, lambda partition: False, draw=lambda: next(draws))
        2
        """

def java_partition_order(
    topic: str, partitions: SupportsIndex, total: SupportsIndex | None = None
) -> list[int]:
    """Returns a topic's partitions in the order in which a Java producer lists them.

    Since kafka-clients 2.2 this is the iteration order of a hash map. It depends on the topic's
    name and on `total`, the number of partitions in all topics that the producer knows, including
    this topic. `total` defaults to `partitions`, which is also its minimum. To get an assigner's
    `available` argument, remove the partitions that have no leader from this list.

    Raises `Error` with the code `key_range` for more than 2^20 partitions.

    >>> copartition.assign.java_partition_order('t', 3)
    [1, 0, 2]
    """
