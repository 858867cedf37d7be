"""The reasons for which only one of two topics can have a record."""

import math
import time
from collections.abc import Iterable, Iterator

from copartition.copy._pairs import Pair
from copartition.copy._progress import Progress
from copartition.copy._topic import Record, Topic


class Log:
    """What the records of a topic tell about those that it has deleted, or must keep."""

    def __init__(self, topic: Topic, progress: Progress | None) -> None:
        """Takes the progress of the copy from this topic, if there is one."""
        self.topic, self.progress, self.records = topic, progress, 0
        self.excused = 0
        self._deleted = sum(topic.starts)
        now = time.time() * 1000
        self._now = now
        self._due, self._young = now - topic.retention("ms"), topic.young_since(now)
        self._counts = [0] * topic.partitions
        self._first_times: dict[int, int] = {}
        self._kept_from: dict[int, int] = {}
        self._horizon = self._due

    def watch(self, batches: Iterable[list[Record]]) -> Iterator[list[Record]]:
        """Passes all records on. The other methods need that first."""
        counts, first_times, kept_from = self._counts, self._first_times, self._kept_from
        for records in batches:
            self.records += len(records)
            for _, _, _, timestamp, partition, offset in records:
                counts[partition] += 1
                # A time in the future comes from a wrong clock, and tells nothing of deleted ages.
                if partition not in first_times and timestamp <= self._now:
                    first_times[partition] = timestamp
                if partition not in kept_from and (timestamp >= self._young or timestamp < 0):
                    kept_from[partition] = offset
            yield records
        # This covers what retention.bytes or an operator has deleted. But after compaction the
        # first record can be much newer than a key that was deleted.
        if not self.topic.is_compacted:
            trimmed = [first for at, first in first_times.items() if self.topic.starts[at]]
            self._horizon = max([self._due, *trimmed])

    def is_uncopied(self, partition: int, offset: int) -> bool:
        return self.progress is not None and not self.progress.has(partition, offset)

    def was_copied(self, partition: int, offset: int) -> bool:
        """Returns whether it is certain that the other topic has got a record."""
        progress = self.progress
        return progress is not None and progress.is_exact and progress.has(partition, offset)

    def must_keep(self, partition: int, offset: int) -> bool:
        """Kafka deletes from the start, so a young record protects all records after it."""
        return offset >= self._kept_from.get(partition, math.inf)

    def excuse(self, pair: Pair, *, of_any_age: bool) -> bool:
        """Returns whether this topic can have deleted a record, and counts it."""
        is_excused = (of_any_age or pair.time <= self._horizon) and self.excused < self._deleted
        self.excused += is_excused
        return is_excused

    def has_holes_beside(self, partition: int) -> bool:
        """Returns whether compaction can have removed a record from another partition."""
        spans = zip(self._counts, self.topic.starts, self.topic.ends, strict=True)
        return self.topic.is_compacted and any(
            at != partition and count < end - start for at, (count, start, end) in enumerate(spans)
        )

    def has_emptied_partition(self) -> bool:
        """Returns whether a partition has deleted all its records, whose ages are then unknown."""
        spans = zip(self._counts, self.topic.starts, strict=True)
        return any(start and not count for count, start in spans)

    def is_trimmed_beside(self, partition: int) -> bool:
        return self._deleted > self.topic.starts[partition]

    def has_only_compacted_copies(self) -> bool:
        """Returns whether only a copied tombstone can have removed a key from this topic."""
        ends = enumerate(self.topic.ends)
        return (
            self.topic.is_compacted
            and not self._deleted
            and all(not end or self.was_copied(at, end - 1) for at, end in ends)
            and not (self.progress and self.progress.skips)
        )
