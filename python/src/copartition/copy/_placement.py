"""Tests the copy's partitioner against the keys that the two topics have already."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cache
from shlex import quote

from copartition import Partitioner, _native, identify
from copartition.copy._cluster import Cluster
from copartition.copy._console import CopyError, print_note
from copartition.copy._hashed_input import hashes_part_of_key, partition_keys
from copartition.copy._hints import restart_hint
from copartition.copy._options import Options
from copartition.copy._progress import Stamp
from copartition.copy._topic import Record, Topic

_SAMPLE_RECORDS = 1000
_MAX_SAMPLE_BYTES = 16 << 20

_cached_partitioner = cache(Partitioner)


def require_same_placement(
    cluster: Cluster, old: Topic, new: Topic, stamps: tuple[Stamp | None, Stamp], options: Options
) -> None:
    """Takes the stamps of the last run and of this one."""
    last, now = stamps
    name = str(now.partitioner)
    if last is None or last.partitioner is None:
        _require_fitting_sample(cluster, new, name, options)
        return
    if (last.partitioner, last.new_partitions) == (name, new.partitions):
        # Earlier releases placed by the whole key here, and their copies must not go on otherwise.
        if hashes_part_of_key(_cached_partitioner(name, new.partitions)):
            _require_fitting_sample(cluster, new, name, options)
        return
    batches = cluster.read(new.name, new.starts, new.ends)
    if not any(_find_misplaced_keys(records, name, new) for records in batches):
        return
    problem = (
        f"the copy to {new.name} began with {last.partitioner} and {last.new_partitions} "
        f"partitions, got {name} and {new.partitions}. That would split keys"
    )
    if "placement" in options.allow:
        print_note(problem)
    elif last.new_partitions == new.partitions:
        earlier = quote(last.partitioner)
        raise CopyError(f"{problem}. Use -P {earlier}. Or: {restart_hint(old, new)}")
    else:
        raise CopyError(f"{problem}. {restart_hint(old, new)}")


def warn_if_default_mismatches(cluster: Cluster, old: Topic, name: str) -> None:
    """Warns if the partitioner that nobody has named does not explain the old topic."""
    # A busy newcomer can hide the topic's own partitioner in the newest records.
    oldest = replace(
        old, ends=list(map(min, old.ends, [it + _SAMPLE_RECORDS for it in old.starts]))
    )
    found = _sample_newest_keys(cluster, old) + (
        _sample_newest_keys(cluster, oldest) if oldest != old else []
    )
    sample = [it for it in found if it[0]]
    misplaced = _find_misplaced_keys(sample, name, old)
    if not misplaced:
        return
    way_out = "copartition identify names the partitioner to give to -P"
    if hasattr(_native, "place_records"):
        own = identify([it[0] for it in sample], [it[4] for it in sample], old.partitions)
        if own.partitioner not in (name, None):
            way_out = f"To keep its own partitioner, use -P {quote(str(own.partitioner))}"
    print_note(
        f"warning: without -P, keys are placed like {name}, but {len(misplaced):,} of "
        f"{len({it[0] for it in sample}):,} sampled keys of {old.name} are not. That can scatter "
        f"keys that are together on purpose. {way_out}"
    )


def _require_fitting_sample(cluster: Cluster, new: Topic, name: str, options: Options) -> None:
    sample = _sample_newest_keys(cluster, new)
    misplaced = _find_misplaced_keys(sample, name, new)
    if not misplaced:
        return
    problem = f"{new.name} has keys that are not where {name} puts them"
    # A key that is split already, and has a record in the right place, comes to no harm.
    in_place = {it[0] for it in sample if it[4] == _expected_partition(it[0], name, new)}
    if "placement" in options.allow or (options.partitioner and misplaced <= in_place):
        print_note(problem)
        return
    found = identify([it[0] for it in sample], [it[4] for it in sample], new.partitions)
    if found.partitioner and not _find_misplaced_keys(sample, found.partitioner, new):
        raise CopyError(
            f"{problem}, so the copy would split them. Name the partitioner of its producers: "
            f"-P {quote(found.partitioner)} fits its newest records"
        )
    raise CopyError(
        f"{problem}, so the copy would split them. No partitioner fits them all: see copartition "
        "identify. Name the partitioner that its producers will use with -P, and add "
        "--allow placement"
    )


def _sample_newest_keys(cluster: Cluster, topic: Topic) -> list[Record]:
    """Returns keys with their partitions. It reads further back until it has enough of them."""
    found: dict[tuple[bytes, int], Record] = {}
    ends, step, size = topic.ends, _SAMPLE_RECORDS, 0
    while ends != topic.starts and len(found) < _SAMPLE_RECORDS // 10:
        starts = list(map(max, topic.starts, [end - step for end in ends]))
        for records in cluster.read(topic.name, starts, ends):
            for key, _, _, time, partition, offset in records:
                if key is not None and (key, partition) not in found and size < _MAX_SAMPLE_BYTES:
                    found[key, partition] = (key, None, None, time, partition, offset)
                    size += len(key) + 300
        # A few keys with many records tell all that there is to tell.
        if found and step > _SAMPLE_RECORDS:
            break
        ends, step = starts, step * 8
    return list(found.values())


def _find_misplaced_keys(records: Iterable[Record], name: str, topic: Topic) -> set[bytes | None]:
    return {it[0] for it in records if _expected_partition(it[0], name, topic) not in (it[4], None)}


def _expected_partition(key: bytes | None, name: str, topic: Topic) -> int | None:
    """Returns where the copy puts a key, or None if the producers put it anywhere."""
    by = _cached_partitioner(name, topic.partitions)
    partition = partition_keys(by, [key])[0] if hashes_part_of_key(by) else by.partition(key)
    if partition is None and key:
        return _cached_partitioner("java", topic.partitions).partition(key)
    return None if key is None else partition
