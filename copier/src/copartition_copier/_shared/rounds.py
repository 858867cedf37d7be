"""What the progress remembers about a copy's earlier rounds.

A round copies the records up to the end offsets that the old topic had at one moment. A record
beyond those offsets reached the broker later. So it follows them in the new topic whatever its
timestamp, as it would have on a single partition. Timestamps order a split key only within a round.

In a compacted topic, that would let an old value replace a newer tombstone. So the newer timestamp
wins there, and the copier stores no boundaries. Those that version 0.1.0 has stored remain valid.

A record is delayed if an earlier round has a newer one of its key on another partition, for example
because it waited in a producer's buffer. The check can tell that from a wrong order only if it
knows where the round began. So those offsets are stored as a boundary. The records between two
boundaries form an epoch, and the epochs are numbered from 0.
"""

from bisect import bisect_right
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from copartition_copier._shared.topic import Topic

# This many boundaries fit into an offset's metadata, beside the progress's skipped ranges.
MAX_BOUNDARIES = 24
# A further boundary merges this epoch with the next one. Epoch 0 has the bulk of the records.
_MERGED_EPOCH = 1
# Only this fraction of delete.retention.ms is relied on, since two runs can have different clocks.
_SAFE_TOMBSTONE_FRACTION = 0.5


@dataclass(frozen=True)
class Rounds:
    """The end of the last finished round, and the boundaries. The defaults mean unknown."""

    ends: list[int] = field(default_factory=list)
    # All records beyond `ends` arrived after this time, when the topic had this setting.
    time: int = 0
    delete_retention_ms: int = 0
    # The boundaries ascend, and each has one offset per partition.
    boundaries: list[list[int]] = field(default_factory=list)
    has_merged: bool = False

    def ended_at(self, topic: Topic, time: int) -> Rounds:
        """Returns the rounds after a copy up to the ends of a snapshot taken just after `time`."""
        return replace(
            self, ends=topic.ends, time=time, delete_retention_ms=topic.delete_retention_ms
        )

    @property
    def ends_with_boundary(self) -> bool:
        """Whether the round after `ends` has its boundary, which an interrupted run can leave."""
        return self.ends in self.boundaries

    def with_boundary(self) -> Rounds:
        """Returns the rounds with a boundary at `ends`, unless an interrupted run has added it."""
        if self.ends_with_boundary:
            return self
        boundaries = [*self.boundaries, self.ends]
        is_full = len(boundaries) > MAX_BOUNDARIES
        if is_full:
            del boundaries[_MERGED_EPOCH]
        return replace(self, boundaries=boundaries, has_merged=is_full)

    def epoch(self, partition: int, offset: int) -> int:
        """Returns the epoch of a record of the old topic."""
        return bisect_right(self._by_partition.get(partition, ()), offset)

    def is_merged(self, epoch: int) -> bool:
        """Returns whether an epoch has lost boundaries, so that timestamps do not order it."""
        return self.has_merged and epoch == _MERGED_EPOCH

    def keeps_new_tombstones(self, topic: Topic, now: float) -> bool:
        """Returns whether it is too early for any tombstone beyond `ends` to have expired.

        Kafka counts delete.retention.ms from when the cleaner first sees a tombstone, whatever its
        timestamp (KIP-534). A setting that was lowered and restored between two runs leaves no
        trace, so only the check finds the deletes that were lost in that way.
        """
        retention = min(self.delete_retention_ms, topic.delete_retention_ms)
        return 0 <= now - self.time < retention * _SAFE_TOMBSTONE_FRACTION

    def encode(self, partition: int) -> dict[str, Any]:
        """Returns the JSON object to store with a partition's offset."""
        return {
            "end": self.ends[partition] if self.ends else None,
            "time": self.time,
            "delete_retention_ms": self.delete_retention_ms,
            "boundaries": self._by_partition.get(partition, ()),
            "has_merged": self.has_merged,
        }

    @cached_property
    def _by_partition(self) -> dict[int, tuple[int, ...]]:
        return dict(enumerate(zip(*self.boundaries, strict=True)))


def decode_rounds(stored: dict[str, Any]) -> Rounds:
    """Returns the rounds in one partition's JSON object, as if the topic had no other partition."""
    return Rounds(
        [] if stored["end"] is None else [stored["end"]],
        stored["time"],
        stored["delete_retention_ms"],
        [[offset] for offset in stored["boundaries"]],
        stored["has_merged"],
    )


def join_rounds(partitions: list[Rounds], added_count: int) -> Rounds:
    """Joins the rounds of single partitions. The topic has since got `added_count` more."""
    added = [0] * added_count
    ends = [end for rounds in partitions for end in rounds.ends]
    boundaries = [
        [offset for (offset,) in boundary] + added
        for boundary in zip(*(rounds.boundaries for rounds in partitions), strict=True)
    ]
    return replace(partitions[0], ends=ends + added if ends else [], boundaries=boundaries)
