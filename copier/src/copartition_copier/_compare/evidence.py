"""Decides whether Kafka can have deleted a record that only one of two compared topics has.

Retention and compaction go on during a copy, so two topics can differ although the copy is right. A
missing record is "excused" if deletion explains it. Excusing too much would hide a lost record, so
each excuse needs evidence from the topic's settings, offsets or timestamps.

A partition is "trimmed" if records were deleted from its start, so that its first offset is above
0.

A progress says which records of a topic are copied to the other one: it covers those before its
`offsets` and those in its `skips`. It is exact if its offsets are verified. A `Pair` has a record's
timestamp and its position in each topic that has it.
"""

import math
import time
from collections.abc import Iterable, Iterator

from copartition_copier._compare.pairs import Pair
from copartition_copier._shared.progress import Progress
from copartition_copier._shared.rounds import Rounds
from copartition_copier._shared.topic import Record, Topic


class TopicEvidence:
    """One topic of a comparison, with evidence of what Kafka has deleted and must still keep."""

    def __init__(self, topic: Topic, progress: Progress | None) -> None:
        """Takes the progress of the copy from this topic to the other one, if it is known."""
        self.topic = topic
        self.progress = progress
        self.rounds = progress.rounds if progress else Rounds()
        self.record_count = 0
        self.excused_count = 0
        self._deleted_offsets = sum(topic.starts)

        # All times are in milliseconds. Records before `_expired_before` are due for deletion, and
        # those from `_kept_since` on are certainly not.
        self._now = time.time() * 1000
        self._expired_before = self._now - topic.retention("ms")
        self._kept_since = topic.safely_retained_since(self._now)

        # `observe` fills these with each partition's number of records, its first timestamp that is
        # not in the future, and the offset of its first record that retention must keep.
        self._record_counts = [0] * topic.partitions
        self._first_times: dict[int, int] = {}
        self._kept_from: dict[int, int] = {}
        # A record with a timestamp up to this one may have been deleted.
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
            trimmed = [
                first for partition, first in first_times.items() if self.topic.starts[partition]
            ]
            self._deleted_until = max([self._expired_before, *trimmed])

    def is_uncopied(self, partition: int, offset: int) -> bool:
        """Returns whether a record of this topic is known not to be copied to the other topic."""
        return self.progress is not None and not self.progress.covers(partition, offset)

    def was_copied(self, partition: int, offset: int) -> bool:
        """Returns whether a record of this topic is known to be copied to the other topic."""
        progress = self.progress
        return progress is not None and progress.is_exact and progress.covers(partition, offset)

    def awaits_next_round(self, partition: int, offset: int) -> bool:
        """Returns whether a record is known to have arrived after the last round began."""
        progress = self.progress
        return (
            progress is not None
            and progress.is_exact
            and self.is_uncopied(partition, offset)
            and (partition >= len(progress.ends) or offset >= progress.ends[partition])
        )

    def pairing_order(self, partition: int, offset: int) -> int:
        """Returns a byte that sorts equal records: the last epoch first, and uncopied ones last."""
        last_epoch = len(self.rounds.boundaries)
        if self.is_uncopied(partition, offset):
            return last_epoch + 1
        return last_epoch - self.rounds.epoch(partition, offset) if last_epoch else 0

    def must_keep(self, partition: int, offset: int) -> bool:
        """Returns whether retention.ms still keeps a record.

        Kafka deletes a partition from its start, so an unexpired record protects all after it.
        """
        return offset >= self._kept_from.get(partition, math.inf)

    def try_excuse(self, pair: Pair, *, ignore_age: bool) -> bool:
        """Returns whether this topic can have deleted a record, and if so counts it as excused.

        The record must be old enough, and no more records are excused than offsets were deleted.

        `ignore_age` lifts the first condition. For example, a topic whose only partition starts at
        offset 1 with the timestamp 2 excuses one record with the timestamp 1, but not a second one.
        """
        is_old_enough = ignore_age or pair.time <= self._deleted_until
        if is_old_enough and self.excused_count < self._deleted_offsets:
            self.excused_count += 1
            return True
        return False

    def has_gaps_outside(self, partition: int) -> bool:
        """Returns whether compaction can have removed a record from any partition but this one."""
        spans = zip(self._record_counts, self.topic.starts, self.topic.ends, strict=True)
        return self.topic.is_compacted and any(
            other != partition and count < end - start
            for other, (count, start, end) in enumerate(spans)
        )

    def has_emptied_partition(self) -> bool:
        """Returns whether a partition has deleted all its records, whose ages are then unknown."""
        spans = zip(self._record_counts, self.topic.starts, strict=True)
        return any(start and not count for count, start in spans)

    def is_trimmed_outside(self, partition: int) -> bool:
        """Returns whether records were deleted from the start of any partition but this one."""
        return self._deleted_offsets > self.topic.starts[partition]

    def has_only_compacted_copies(self) -> bool:
        """Returns whether only a copied tombstone can have removed a key from this topic.

        That holds if the topic is compacted, is not trimmed, and its progress covers all its
        offsets without a gap, so that no other producer has written to it.
        """
        ends = enumerate(self.topic.ends)
        return (
            self.topic.is_compacted
            and not self._deleted_offsets
            and all(not end or self.was_copied(partition, end - 1) for partition, end in ends)
            and not (self.progress and self.progress.skips)
        )
