"""How far a copy is: the offsets of the group `copy-OLD-to-NEW`, and JSON in their metadata."""

import json
from dataclasses import asdict, dataclass

from copartition.copy._console import CopyError

_VERSION = 1


@dataclass(frozen=True)
class Stamp:
    """What the offsets are valid for. All partitions have the same one."""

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
    """Records before `offsets` are copied. From there to `ends`, those up to the stamp's rank are.

    Offsets that another program has set have no stamp. A missing offset is negative.
    """

    offsets: list[int]
    ends: list[int]
    stamp: Stamp | None


def group(old: str, new: str) -> str:
    return f"copy-{old}-to-{new}"


def encode(offsets: list[int], ends: list[int], stamp: Stamp) -> list[tuple[int, str]]:
    """Returns the offset and the metadata of each partition."""
    shared = {"copartition": _VERSION, "stamp": asdict(stamp)}
    return [
        (offset, json.dumps(shared | {"offset": offset, "end": end}))
        for offset, end in zip(offsets, ends, strict=True)
    ]


def decode(committed: list[tuple[int, str]]) -> Progress | None:
    """Returns the progress, or None if the group has no offsets."""
    offsets = [offset for offset, _ in committed]
    if max(offsets) < 0:
        return None
    stamps, ends = zip(*(_metadata(*partition) for partition in committed), strict=True)
    if stamp := stamps[0]:
        count = stamp.old_partitions
        if stamps[:count] == (stamp,) * count and all(it < 0 for it in offsets[count:]):
            added = [0] * (len(offsets) - count)
            return Progress(offsets[:count] + added, [*ends[:count], *added], stamp)
    return Progress(offsets, offsets, None)


def _metadata(offset: int, text: str) -> tuple[Stamp | None, int]:
    try:
        found = json.loads(text)
        if found["copartition"] != _VERSION:
            raise CopyError("a newer version of copartition began this copy: continue with it")
        return Stamp(**found["stamp"]) if found["offset"] == offset else None, found["end"]
    except (ValueError, KeyError, TypeError):
        return None, offset
