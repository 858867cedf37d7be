"""Decides whether Kafka can have deleted a record that only the other topic has.

Retention and compaction go on during a copy, so two topics can differ although the copy is right. A
missing record is "excused" if deletion explains it. Excusing too much would hide a lost record, so
each excuse needs evidence from the topic's settings, offsets or timestamps.
"""

import math
import time
from collections.abc import Iterable, Iterator

from copartition.copy._pairs import Pair
from copartition.copy._progress import Progress
from copartition.copy._topic import Record, Topic


class TopicEvidence:
    """One topic of a comparison, with evidence of what Kafka has deleted and must still keep."""

    def __init__(self, topic: Topic, progress: Progress | None) -> None:
        """Takes the progress of the copy from this topic, if there is one."""
        self.topic, self.progress, self.record_count = topic, progress, 0
        self.excused_count = 0
        self._deleted_offsets = sum(topic.starts)
        now = time.time() * 1000
        self._now = now
        self._expired_before, self._kept_since = (
            now - topic.retention("ms"),
            topic.safely_retained_since(now),
        )
        self._record_counts = [0] * topic.partitions
        self._first_times: dict[int, int] = {}
        self._kept_from: dict[int, int] = {}
        self._deleted_until = self._expired_before

    def observe(self, batches: Iterable[list[Record]]) -> Iterator[list[Record]]:
        """Yields the batches and gathers the evidence. Exhaust it before judging a record."""
        counts, first_times, kept_from = self._record_counts, self._first_times, self._kept_from
        for records in batches:
            self.record_count += len(records)
            for _, _, _, timestamp, partition, offset in records:
                counts[partition] += 1
                # A future timestamp comes from a wrong clock, and would excuse records of any age.
                if partition not in first_times and timestamp <= self._now:
                    first_times[partition] = timestamp
                if partition not in kept_from and (timestamp >= self._kept_since or timestamp < 0):
                    kept_from[partition] = offset
            yield records
        # retention.bytes or an operator can delete records before they expire. So anything up to
        # the time of a trimmed partition's first record may be gone. This does not hold after
        # compaction, which can leave a first record that is much newer than the deleted ones.
        if not self.topic.is_compacted:
            trimmed = [first for at, first in first_times.items() if self.topic.starts[at]]
            self._deleted_until = max([self._expired_before, *trimmed])

    def is_uncopied(self, partition: int, offset: int) -> bool:
        """Returns whether the progress lacks a record. Without a progress, that is not known."""
        return self.progress is not None and not self.progress.covers(partition, offset)

    def was_copied(self, partition: int, offset: int) -> bool:
        """Returns whether it is certain that the other topic has got a record."""
        progress = self.progress
        return progress is not None and progress.is_exact and progress.covers(partition, offset)

    def must_keep(self, partition: int, offset: int) -> bool:
        """Returns whether retention.ms still keeps a record.

        Kafka deletes a partition from its start, so an unexpired record protects all after it.
        """
        return offset >= self._kept_from.get(partition, math.inf)

    def try_excuse(self, pair: Pair, *, ignore_age: bool) -> bool:
        """Returns whether this topic can have deleted a record, and if so counts it as excused.

        The record must be old enough, and no more records are excused than offsets were deleted.
        """
        is_old_enough = ignore_age or pair.time <= self._deleted_until
        is_excused = is_old_enough and self.excused_count < self._deleted_offsets
        self.excused_count += is_excused
        return is_excused

    def has_gaps_outside(self, partition: int) -> bool:
        """Returns whether compaction can have removed a record from another partition."""
        spans = zip(self._record_counts, self.topic.starts, self.topic.ends, strict=True)
        return self.topic.is_compacted and any(
            at != partition and count < end - start for at, (count, start, end) in enumerate(spans)
        )

    def has_emptied_partition(self) -> bool:
        """Returns whether a partition has deleted all its records, whose ages are then unknown."""
        spans = zip(self._record_counts, self.topic.starts, strict=True)
        return any(start and not count for count, start in spans)

    def is_trimmed_outside(self, partition: int) -> bool:
        """Returns whether records were deleted from the start of another partition."""
        return self._deleted_offsets > self.topic.starts[partition]

    def has_only_compacted_copies(self) -> bool:
        """Returns whether only a copied tombstone can have removed a key from this topic."""
        ends = enumerate(self.topic.ends)
        return (
            self.topic.is_compacted
            and not self._deleted_offsets
            and all(not end or self.was_copied(at, end - 1) for at, end in ends)
            and not (self.progress and self.progress.skips)
        )
