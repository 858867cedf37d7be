"""Refuses a copy if the new topic's retention would delete records that the old topic keeps."""

import math
import time
from fractions import Fraction
from typing import NamedTuple

from copartition_copier._kafka.cluster import Cluster
from copartition_copier._shared.console import CopyError, print_note
from copartition_copier._shared.topic import Record, Topic

# Estimated bytes that Kafka stores per record besides its key, value and headers.
_RECORD_OVERHEAD = 12
_MILLISECONDS_PER_HOUR = 3_600_000
# Kafka reads retention.bytes as a Java long.
_MAX_LIMIT = 2**63 - 1


class _RetentionSnapshot(NamedTuple):
    """What retention.ms deletes and keeps in both topics at one point in time."""

    # The new topic deletes records before this time, unless a younger one precedes them.
    expired_before: float
    # This says for each new partition whether it already has such a younger record.
    is_protected: list[bool]
    # The old topic keeps all records from these offsets on.
    kept_from: list[int]


class RetentionCheck:
    """Finds records that the new topic would delete too early, even with equal settings.

    Kafka deletes a partition from its start, so a record with an old timestamp stays as long as a
    younger one precedes it. The copy sorts by time, which takes that protection away.

    For example, with a retention of one day, a week-old record that follows today's record is kept
    in the old topic, but would be the first record of an empty new partition, and be deleted.
    """

    def __init__(self, cluster: Cluster, old: Topic, new: Topic) -> None:
        self._old, self._new, self._now = old, new, time.time() * 1000
        # The lowest timestamp among the records that would be deleted too early.
        self._oldest_lost_time = math.inf
        # The uncompressed bytes that the copy adds to each new partition.
        self._sizes = [0] * new.partitions
        self._snapshots = []
        retention_ms = new.retention("ms")
        # Nothing expires if the retention is unlimited, or if the broker assigns new timestamps.
        if retention_ms < self._now and not new.uses_log_append_time:
            # The later moment covers records that would be deleted soon after the copy.
            for moment in (self._now, self._now + retention_ms / 2):
                first_unexpired = cluster.offsets_for_time(new, moment - retention_ms)
                is_protected = [
                    offset < end for offset, end in zip(first_unexpired, new.ends, strict=True)
                ]
                kept_from = cluster.offsets_for_time(old, old.safely_retained_since(moment))
                self._snapshots.append(
                    _RetentionSnapshot(moment - retention_ms, is_protected, kept_from)
                )

    def add(self, records: list[Record], new_partitions: list[int]) -> None:
        """Notes the ages and the sizes of records. `new_partitions` has their new partitions."""
        for expired_before, is_protected, kept_from in self._snapshots:
            for record, new_partition in zip(records, new_partitions, strict=True):
                _, _, _, timestamp, partition, offset = record
                if (
                    0 <= timestamp < expired_before
                    and offset >= kept_from[partition]
                    and not is_protected[new_partition]
                ):
                    self._oldest_lost_time = min(self._oldest_lost_time, timestamp)
        if min(self._old.retention("bytes"), self._new.retention("bytes")) < math.inf:
            for (key, value, headers, *_), new_partition in zip(
                records, new_partitions, strict=True
            ):
                parts = [key, value, *(part for header in headers or () for part in header)]
                self._sizes[new_partition] += (
                    sum(len(part) for part in parts if part) + _RECORD_OVERHEAD
                )

    def check(self) -> None:
        """Raises if the new topic could delete some of the added records too early."""
        new = self._new
        if self._oldest_lost_time < math.inf:
            hours = (self._now - self._oldest_lost_time) / _MILLISECONDS_PER_HOUR
            self._refuse("retention.ms", f"Their times are up to {hours:,.1f} hours old")
        if max(self._sizes) > new.retention("bytes"):
            size = max(self._sizes)
            self._refuse("retention.bytes", f"A partition gets {size:,} bytes before compression")
        self._warn_about_size()

    def _warn_about_size(self) -> None:
        """Says which retention.bytes the new topic needs, if a topic's limit may be too low."""
        old, new, size = self._old, self._new, max(self._sizes)
        old_limit, new_limit = old.retention("bytes"), new.retention("bytes")
        has_records = new.ends != new.starts
        if has_records:
            estimate = f"This run cannot tell the size of the records that {new.name} already has"
        else:
            estimate = f"A partition gets {size:,} bytes before compression"

        if new_limit < math.inf:
            # `check` has compared this run's records with the limit.
            if not has_records:
                return
            action, minimum = "set", f"its current {new_limit}"
        elif old_limit < math.inf:
            if not has_records and size <= old_limit and new.partitions >= old.partitions:
                return
            # More partitions do not lower the limit, because a busy key stays on one of them.
            factor = Fraction(max(old.partitions, new.partitions), new.partitions)
            limit = math.ceil(Fraction(old_limit) * factor)
            action = "keep"
            minimum = f"{min(limit, _MAX_LIMIT)} (to hold as much as {old.name})"
        else:
            return

        print_note(
            f"warning: {action} retention.bytes=-1 on {new.name} until you have measured its "
            "largest partition (see docs/tasks/new-topic.md). Then set retention.bytes on "
            f"{new.name} above the measured size, and to at least {minimum}. With a lower limit, "
            f"Kafka deletes records. {estimate}"
        )

    def _refuse(self, setting: str, reason: str) -> None:
        raise CopyError(
            f"with {setting}={self._new.config.get(setting)}, {self._new.name} can delete records "
            f"that {self._old.name} keeps. {reason}. Set its {setting}=-1 for as long as you need "
            "them. If you do not need them, use --allow retention"
        )
