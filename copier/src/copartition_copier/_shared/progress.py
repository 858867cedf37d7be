"""The progress of a copy: which records of the old topic the new one has got.

It is stored as the offsets of the consumer group `copy-OLD-to-NEW`, so that one transaction can
commit it together with the records. The rest is JSON in the metadata of each offset. Each direction
has its own group. `backlog.py` defines the rank, which is the order in which records are copied.

A round copies the records from `offsets` to `ends` in the order of their ranks. An interrupted
round is finished first by the next run.
"""

import json
from bisect import bisect_left
from dataclasses import asdict, dataclass, field, replace

from copartition_copier._shared.console import CopyError
from copartition_copier._shared.rounds import Rounds, decode_rounds, join_rounds

# The most skipped ranges per partition that fit into an offset's metadata, for which a broker
# accepts 4,096 bytes by default.
MAX_SKIPS = 64

# The most partitions of either topic. Each transaction stores about 400 bytes for each.
MAX_PARTITIONS = 10_000

# Each range has its first offset and the one after its last. They ascend, and do not touch.
Ranges = list[tuple[int, int]]


@dataclass(frozen=True)
class Stamp:
    """Identifies the topics and the partitioner that the offsets are valid for.

    It is stored with each partition's offset, and shows if a topic was recreated or has grown.

    The field names are part of the stored JSON, and must not change.
    """

    old_id: str
    new_id: str
    old_partitions: int
    new_partitions: int
    # The partitioner's name, or None until a copy has run in this direction.
    partitioner: str | None = None
    # A round that is not finished has the rank of its last copied record here, in hexadecimal.
    rank: str = ""
    # Whether the new topic may have aborted records, as an interrupted run leaves them.
    has_aborted: bool = False


@dataclass(frozen=True)
class Progress:
    """Which records of the old topic the new one has got.

    These are the records before `offsets`, those in `skips`, and from `offsets` to `ends` those up
    to the stamp's rank. Offsets that another program has set have no stamp. A missing offset is
    negative.
    """

    offsets: list[int]
    ends: list[int]
    stamp: Stamp | None
    # These ranges of each partition are beyond its offset, but need no copy. They arise when a copy
    # in the other direction writes after records that are still uncopied.
    skips: dict[int, Ranges] = field(default_factory=dict)
    # If this is false, the offsets are unverified, and a run first compares both topics.
    is_exact: bool = False
    # This is the sum of the new topic's start offsets when a run last verified that nothing is
    # lost.
    deleted: int = 0
    # Whether it is certain that no run has copied in this direction.
    is_unused: bool = False
    # This is the most milliseconds by which a copied record is older than one before it on its
    # partition. None means unknown.
    lag: int | None = None
    rounds: Rounds = field(default_factory=Rounds)

    def covers(self, partition: int, offset: int) -> bool:
        """Returns whether a record is before `offsets` or in `skips`. The rank is ignored."""
        if partition < len(self.offsets) and offset < self.offsets[partition]:
            return True
        ranges = self.skips.get(partition, [])
        # Only the last range that starts at or before the offset can contain it.
        after = bisect_left(ranges, (offset + 1,))
        return after > 0 and offset < ranges[after - 1][1]

    def advanced_to(self, offsets: list[int]) -> Progress:
        """Returns a progress in which all records before `offsets` are copied too."""
        return self.with_ranges([0] * len(offsets), offsets)

    def with_ranges(self, starts: list[int], ends: list[int]) -> Progress:
        """Returns a progress in which the records from `starts` to `ends` are copied too."""
        offsets, skips = [], {}
        for partition, added in enumerate(zip(starts, ends, strict=True)):
            # Merge all ranges. The first one starts at 0, and its end becomes the new offset.
            ranges = [(0, max(self.offsets[partition], 0))]
            for start, end in sorted([*self.skips.get(partition, []), added]):
                if start <= ranges[-1][1]:
                    ranges[-1] = (ranges[-1][0], max(end, ranges[-1][1]))
                elif start < end:
                    ranges.append((start, end))
            offsets.append(ranges[0][1])
            if ranges[1:]:
                skips[partition] = ranges[1:]
        return replace(
            self,
            offsets=offsets,
            ends=list(map(max, self.ends, offsets, strict=False)),
            skips=skips,
        )


def group_id(old: str, new: str) -> str:
    """Returns the consumer group whose offsets store the progress from `old` to `new`."""
    return f"copy-{old}-to-{new}"


def transactional_id(old: str, new: str) -> str:
    """Returns the producer's transactional id, which is the same for both directions."""
    return "copy-" + "+".join(sorted([old, new]))


def encode(progress: Progress) -> list[tuple[int, str]]:
    """Returns the offset and the JSON metadata to commit for each partition."""
    shared = {
        "copartition": _format_version(progress),
        "stamp": progress.stamp and asdict(progress.stamp),
        "is_exact": progress.is_exact,
        "deleted": progress.deleted,
        "is_unused": progress.is_unused,
        "lag": progress.lag,
    }
    encoded = []
    for partition, (offset, end) in enumerate(zip(progress.offsets, progress.ends, strict=True)):
        per_partition = {
            "offset": offset,
            "end": end,
            "skips": progress.skips.get(partition, []),
            "rounds": progress.rounds.encode(partition),
        }
        encoded.append((offset, json.dumps(shared | per_partition)))
    return encoded


def decode(committed: list[tuple[int, str]]) -> Progress | None:
    """Returns the progress in a group's offsets and metadata, or None if it has no offsets."""
    offsets = [offset for offset, _ in committed]
    if max(offsets) < 0:
        return None

    partitions = [_decode_partition(offset, metadata) for offset, metadata in committed]
    unstamped = Progress(offsets, offsets, stamp=None)
    first = partitions[0]
    if not first or not first.stamp:
        return unstamped

    # The stamp counts only if all partitions that it covers have it, and those that were added
    # since have no offset. Otherwise another program has changed the group.
    count = first.stamp.old_partitions
    stamped = [
        decoded for decoded in partitions[:count] if decoded and decoded.stamp == first.stamp
    ]
    if len(stamped) != count or any(offset >= 0 for offset in offsets[count:]):
        return unstamped

    added = [0] * (len(offsets) - count)
    ends = [decoded.ends[0] for decoded in stamped]
    skips = {number: decoded.skips[0] for number, decoded in enumerate(stamped) if decoded.skips[0]}
    rounds = join_rounds([decoded.rounds for decoded in stamped], len(added))
    return replace(
        first, offsets=offsets[:count] + added, ends=ends + added, skips=skips, rounds=rounds
    )


def _format_version(progress: Progress) -> int:
    """Returns the lowest version whose readers all keep this progress whole."""
    # Some readers of version 2 would erase the boundaries, and the check would then fail.
    if progress.rounds.boundaries:
        return 3
    # A reader of version 1 would ignore the skips, and double their records.
    return 2 if progress.skips else 1


def _decode_partition(offset: int, text: str) -> Progress | None:
    """Returns one partition's progress, as if it were partition 0 of a topic with no others.

    Returns None if another program has set the offset.
    """
    try:
        stored = json.loads(text)
        if stored["copartition"] not in (1, 2, 3):
            raise CopyError("a newer version of copartition began this copy: continue with it")
        if stored["offset"] != offset:
            return None
        stamp = Stamp(**stored["stamp"])
        skips = {0: [(start, end) for start, end in stored.get("skips", [])]}
        is_unused = stored.get("is_unused", stamp.partitioner is None)
        # Versions without `is_exact` could move the offsets of the unused direction past uncopied
        # records, so such offsets must be verified.
        is_exact, deleted = stored.get("is_exact", not is_unused), stored.get("deleted", 0)
        ends, lag = [stored["end"]], stored.get("lag")
        rounds = decode_rounds(stored["rounds"]) if "rounds" in stored else Rounds()
        return Progress([offset], ends, stamp, skips, is_exact, deleted, is_unused, lag, rounds)
    except ValueError, KeyError, TypeError:
        return None
