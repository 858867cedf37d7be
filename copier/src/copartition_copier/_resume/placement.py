"""Checks the copy's partitioner against the keys that the two topics already have.

If the new topic has keys on other partitions than the partitioner gives them, the copy would split
those keys, so the copier refuses. A first run without -P also refuses if Java does not explain
the old topic, and one with -P if it would scatter the keys that share a part, such as a tenant.

A stamp is stored with the copy's progress, and has the partitioner and the partition counts of a
run. A key is split if it has records on several partitions.
"""

from collections.abc import Iterable
from dataclasses import replace
from functools import cache
from shlex import quote

from copartition import Partitioner, _native, identify
from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._resume.hints import restart_hint
from copartition_copier._shared.console import CopyError, print_note
from copartition_copier._shared.options import Options
from copartition_copier._shared.progress import Stamp
from copartition_copier._shared.topic import KEY, PARTITION, Record, Topic
from copartition_copier._write.hashed_input import hashes_part_of_key, partition_keys

# Sampling first reads this many offsets of each partition. Each further read covers
# `_SAMPLE_GROWTH` times as many.
_SAMPLE_RECORDS = 1000
_SAMPLE_GROWTH = 8
# Sampling reads no further back once it has this many distinct pairs of key and partition.
_MIN_SAMPLE_KEYS = 100
# Limits the memory of a sample. Each key counts with its length plus `_BYTES_PER_SAMPLED_KEY`.
_MAX_SAMPLE_BYTES = 16 << 20
_BYTES_PER_SAMPLED_KEY = 300

# A build without the topic analysis lacks `place_records`, and cannot run `identify`.
_HAS_ANALYSIS = hasattr(_native, "place_records")

_cached_partitioner = cache(Partitioner)


def require_same_placement(
    cluster: Cluster, old: Topic, new: Topic, last: Stamp | None, current: Stamp, options: Options
) -> None:
    """Raises if this run would put keys on other partitions than they have in the new topic.

    `last` is the stamp of the previous run, and `current` is that of this run. With `--allow
    placement`, a mismatch only prints a note.
    """
    name = str(current.partitioner)
    if last is None or last.partitioner is None:
        _require_fitting_sample(cluster, new, name, options)
        return
    if (last.partitioner, last.new_partitions) == (name, new.partitions):
        # Earlier releases hashed the whole key for such partitioners. Continuing a copy of theirs
        # would split keys, although the stamps are equal.
        if hashes_part_of_key(_cached_partitioner(name, new.partitions)):
            _require_fitting_sample(cluster, new, name, options)
        return

    # The partitioner or the partition count has changed, which is harmless only if no key moves.
    batches = reader.read(cluster, new.name, new.starts, new.ends)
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


def require_java_placement(cluster: Cluster, old: Topic) -> None:
    """Raises if Java's partitioner, the default, does not explain the old topic's partitions."""
    sample = _sample_both_ends(cluster, old)
    misplaced = _find_misplaced_keys(sample, "java", old)
    if not misplaced:
        return

    java_options = "-P java"
    hint = "copartition identify names the partitioner to give to -P"
    identified = _identify_partitioner(sample, old) if _HAS_ANALYSIS else None
    if identified and identified != "java":
        hint = f"To keep its own partitioner, use -P {quote(identified)}"
        if _selects_key_part(identified):
            java_options += " --allow whole-key"
    key_count = len({record[KEY] for record in sample})
    raise CopyError(
        f"{len(misplaced):,} of {key_count:,} sampled keys of {old.name} do not match java, so the "
        f"first run needs -P. To move them to where Java puts them, use {java_options}. {hint}"
    )


def require_same_key_part(cluster: Cluster, old: Topic, name: str, options: Options) -> None:
    """Raises if the partitioner `name` hashes whole keys, and that of the old topic only a part."""
    partitioner = _cached_partitioner(name, old.partitions)
    hashes_whole_key = not (_selects_key_part(name) or hashes_part_of_key(partitioner))
    if "whole-key" in options.allow or not hashes_whole_key or not _HAS_ANALYSIS:
        return

    identified = _identify_partitioner(_sample_both_ends(cluster, old), old)
    if identified and _selects_key_part(identified):
        raise CopyError(
            f"{old.name} is partitioned by a part of its keys, and {name} would scatter the keys "
            f"that share that part. To keep them together, use -P {quote(identified)}. To hash "
            "whole keys, add --allow whole-key"
        )


def _selects_key_part(name: str) -> bool:
    """Returns whether a partitioner's name has the form NAME+PART, as `java+before=:` does."""
    return "+" in name


def _sample_both_ends(cluster: Cluster, topic: Topic) -> list[Record]:
    """Samples the newest and the oldest non-empty keys.

    A busy new producer can hide the topic's usual partitioner in the newest records.
    """
    oldest_ends = list(
        map(min, topic.ends, [start + _SAMPLE_RECORDS for start in topic.starts], strict=False)
    )
    oldest = replace(topic, ends=oldest_ends)
    records = _sample_newest_keys(cluster, topic)
    if oldest != topic:
        records += _sample_newest_keys(cluster, oldest)
    return [record for record in records if record[KEY]]


def _require_fitting_sample(cluster: Cluster, new: Topic, name: str, options: Options) -> None:
    """Raises if the new topic's newest keys are not where the partitioner `name` puts them.

    It only prints a note with `--allow placement`, or if -P is given and each misplaced key also
    has a sampled record in the right partition.
    """
    sample = _sample_newest_keys(cluster, new)
    misplaced = _find_misplaced_keys(sample, name, new)
    if not misplaced:
        return

    problem = f"{new.name} has keys that are not where {name} puts them"
    # The copy does no harm to a key that is already split and has a record in the right partition.
    in_place = {
        record[KEY]
        for record in sample
        if record[PARTITION] == _expected_partition(record[KEY], name, new)
    }
    if "placement" in options.allow or (options.partitioner and misplaced <= in_place):
        print_note(problem)
        return

    identified = _identify_partitioner(sample, new)
    if identified and not _find_misplaced_keys(sample, identified, new):
        raise CopyError(
            f"{problem}, so the copy would split them. Name the partitioner of its producers: "
            f"-P {quote(identified)} fits its newest records"
        )
    raise CopyError(
        f"{problem}, so the copy would split them. No partitioner fits them all: see copartition "
        "identify. Name the partitioner that its producers will use with -P, and add "
        "--allow placement"
    )


def _identify_partitioner(sample: list[Record], topic: Topic) -> str | None:
    """Returns the name of the partitioner that explains the sample, if there is one."""
    keys = [record[KEY] for record in sample]
    partitions = [record[PARTITION] for record in sample]
    return identify(keys, partitions, topic.partitions).partitioner


def _sample_newest_keys(cluster: Cluster, topic: Topic) -> list[Record]:
    """Returns one record, without value and headers, for each recent pair of key and partition.

    It reads backwards from the topic's ends in growing steps, until it has enough keys.
    """
    sample: dict[tuple[bytes, int], Record] = {}
    ends, step, size = topic.ends, _SAMPLE_RECORDS, 0
    while ends != topic.starts and len(sample) < _MIN_SAMPLE_KEYS:
        starts = list(map(max, topic.starts, [end - step for end in ends], strict=False))
        for records in reader.read(cluster, topic.name, starts, ends):
            for key, _, _, time, partition, offset in records:
                if key is not None and (key, partition) not in sample and size < _MAX_SAMPLE_BYTES:
                    sample[key, partition] = (key, None, None, time, partition, offset)
                    size += len(key) + _BYTES_PER_SAMPLED_KEY
        # If even a larger read has found few keys, the topic probably has no more.
        if sample and step > _SAMPLE_RECORDS:
            break
        ends, step = starts, step * _SAMPLE_GROWTH
    return list(sample.values())


def _find_misplaced_keys(records: Iterable[Record], name: str, topic: Topic) -> set[bytes | None]:
    """Returns the keys that are on another partition than the partitioner `name` gives them."""
    return {
        key
        for key, _, _, _, partition, _ in records
        if _expected_partition(key, name, topic) not in (partition, None)
    }


def _expected_partition(key: bytes | None, name: str, topic: Topic) -> int | None:
    """Returns the partition that the copier gives a key, or None if any partition is right."""
    partitioner = _cached_partitioner(name, topic.partitions)
    if hashes_part_of_key(partitioner):
        partition = partition_keys(partitioner, [key])[0]
    else:
        partition = partitioner.partition(key)

    # Like `Destination`, fall back to Java's partitioner for a key that is left unassigned.
    if partition is None and key:
        return _cached_partitioner("java", topic.partitions).partition(key)
    return None if key is None else partition
