"""The progress of a copy: which records of the old topic the new one has got.

It is stored as the offsets of the consumer group `copy-OLD-to-NEW`, so that one transaction can
commit it together with the records. The rest is JSON in the metadata of each offset. Each direction
has its own group. `_backlog.py` defines the rank, which is the order in which records are copied.
"""

import json
from bisect import bisect_left
from dataclasses import asdict, dataclass, field, replace

from copartition.copy._console import CopyError

# A broker accepts 4,096 bytes of metadata by default.
MAX_SKIPS = 64

# Each range has its first offset and the one after its last. They ascend, and do not touch.
Ranges = list[tuple[int, int]]


@dataclass(frozen=True)
class Stamp:
    """Identifies the topics and the partitioner that the offsets are valid for.

    It is stored with each partition's offset, and shows if a topic was recreated or has grown.
    """

    old_id: str
    new_id: str
    old_partitions: int
    new_partitions: int
    # It is None until a copy has run in this direction.
    partitioner: str | None = None
    # A round that is not finished has the rank of its last copied record here, in hexadecimal.
    rank: str = ""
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
    # It is certain that no run has copied in this direction.
    is_unused: bool = False
    # This is the most milliseconds by which a copied record is older than one before it on its
    # partition. None means unknown.
    lag: int | None = None

    def covers(self, partition: int, offset: int) -> bool:
        """Returns whether a record is before `offsets` or in `skips`. The rank is ignored."""
        if partition < len(self.offsets) and offset < self.offsets[partition]:
            return True
        ranges = self.skips.get(partition, [])
        after = bisect_left(ranges, (offset + 1,))
        return after > 0 and offset < ranges[after - 1][1]

    def advanced_to(self, offsets: list[int]) -> "Progress":
        """Returns the progress if the records before `offsets` are copied too."""
        return self.with_ranges([0] * len(offsets), offsets)

    def with_ranges(self, starts: list[int], ends: list[int]) -> "Progress":
        """Returns the progress if the records between `starts` and `ends` are copied too."""
        offsets, skips = [], {}
        for partition, added in enumerate(zip(starts, ends, strict=True)):
            ranges = [(0, max(self.offsets[partition], 0))]
            for start, end in sorted([*self.skips.get(partition, []), added]):
                if start <= ranges[-1][1]:
                    ranges[-1] = (ranges[-1][0], max(end, ranges[-1][1]))
                elif start < end:
                    ranges.append((start, end))
            offsets.append(ranges[0][1])
            if ranges[1:]:
                skips[partition] = ranges[1:]
        return replace(self, offsets=offsets, ends=list(map(max, self.ends, offsets)), skips=skips)


def group_id(old: str, new: str) -> str:
    return f"copy-{old}-to-{new}"


def transactional_id(old: str, new: str) -> str:
    return "copy-" + "+".join(sorted([old, new]))


def encode(progress: Progress) -> list[tuple[int, str]]:
    """Returns the offset and the metadata of each partition."""
    shared = {
        # A program that knows only version 1 would ignore the skips, and double their records.
        "copartition": 2 if progress.skips else 1,
        "stamp": progress.stamp and asdict(progress.stamp),
        "is_exact": progress.is_exact,
        "deleted": progress.deleted,
        "is_unused": progress.is_unused,
        "lag": progress.lag,
    }
    encoded = []
    for partition, (offset, end) in enumerate(zip(progress.offsets, progress.ends, strict=True)):
        own = {"offset": offset, "end": end, "skips": progress.skips.get(partition, [])}
        encoded.append((offset, json.dumps(shared | own)))
    return encoded


def decode(committed: list[tuple[int, str]]) -> Progress | None:
    """Returns the progress, or None if the group has no offsets."""
    offsets = [offset for offset, _ in committed]
    if max(offsets) < 0:
        return None
    parts = [_decode_partition(*it) for it in committed]
    # The stamp counts only if all partitions that it covers have it, and those that were added
    # since have no offset. Otherwise another program has changed the group.
    if (first := parts[0]) and first.stamp:
        count = first.stamp.old_partitions
        own = [it for it in parts[:count] if it and it.stamp == first.stamp]
        if len(own) == count and all(it < 0 for it in offsets[count:]):
            added = [0] * (len(offsets) - count)
            ends = [it.ends[0] for it in own]
            skips = {number: it.skips[0] for number, it in enumerate(own) if it.skips[0]}
            return replace(first, offsets=offsets[:count] + added, ends=ends + added, skips=skips)
    return Progress(offsets, offsets, None)


def _decode_partition(offset: int, text: str) -> Progress | None:
    """Returns the progress of one partition, or None if another program has set its offset."""
    try:
        found = json.loads(text)
        if found["copartition"] not in (1, 2):
            raise CopyError("a newer version of copartition began this copy: continue with it")
        if found["offset"] != offset:
            return None
        stamp = Stamp(**found["stamp"])
        skips = {0: [(start, end) for start, end in found.get("skips", [])]}
        is_unused = found.get("is_unused", stamp.partitioner is None)
        # Versions without `is_exact` could move the offsets of the unused direction past uncopied
        # records, so such offsets must be verified.
        is_exact, deleted = found.get("is_exact", not is_unused), found.get("deleted", 0)
        ends, lag = [found["end"]], found.get("lag")
        return Progress([offset], ends, stamp, skips, is_exact, deleted, is_unused, lag)
    except (ValueError, KeyError, TypeError):
        return None
