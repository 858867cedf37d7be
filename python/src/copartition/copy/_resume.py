"""Decides where a run starts, and refuses if the stored progress does not fit the topics."""

from dataclasses import replace

from copartition import Partitioner
from copartition.copy._check import compare
from copartition.copy._cluster import Cluster
from copartition.copy._comparison import Finding
from copartition.copy._console import CopyError, note
from copartition.copy._options import Options
from copartition.copy._progress import Progress, Stamp, decode, group
from copartition.copy._topic import Topic

_SAMPLE_RECORDS = 1000


def resume(
    cluster: Cluster, old: Topic, new: Topic, options: Options
) -> tuple[list[int], list[int], Stamp]:
    """Returns the offsets, ends and stamp of a `Progress` from which it is safe to go on."""
    name = group(old.name, new.name)
    progress = decode(cluster.committed(name, old))
    back = decode(cluster.committed(group(new.name, old.name), new))
    stored = _valid_stamp(progress, old, new)
    asked = options.partitioner or (stored and stored.partitioner) or "java"
    partitioner = Partitioner(asked, new.partitions)
    stamp = Stamp(old.id, new.id, old.partitions, new.partitions, partitioner.name)

    is_foreign = progress is not None and progress.stamp is None
    # A topic can also be empty because the copied records have expired.
    may_have_expired = (stored and any(new.ends)) or (is_foreign and any(new.starts))
    if not may_have_expired and not cluster.has_records(new, new.starts):
        if progress:
            note(f"{new.name} is empty, so the copy starts from the beginning")
        has_aborted = cluster.has_records(new, new.starts, uncommitted=True)
        return old.starts, old.starts, replace(stamp, has_aborted=has_aborted)
    if progress is None or not (stored or is_foreign):
        raise CopyError(
            f"{new.name} has records, but the group {name} has no progress for them: it has "
            "expired, a topic was recreated, or another program wrote them. A copy could double "
            "them. Copy to an empty topic, or set the group's offsets to the first records that "
            "are not copied yet"
        )

    offsets = _available_offsets(progress, old, options)
    if stored and stored.partitioner:
        _require_same_placement(stored, stamp, new)
    else:
        _check_placement(cluster, new, partitioner, options, is_way_back=back is not None)
    if stored:
        stamp = replace(stamp, rank=stored.rank, has_aborted=stored.has_aborted)
    if stored and back and _valid_stamp(back, new, old):
        _require_not_truncated(back, new)
        written = list(map(max, back.offsets, new.starts))
        if not cluster.has_records(new, written):
            if cluster.has_records(new, written, uncommitted=True):
                stamp = replace(stamp, has_aborted=True)
        elif "differences" not in options.allow:
            raise CopyError(
                f"{new.name} has records from another producer that are not in {old.name}. Older "
                "values could overwrite them. Copy to an empty topic, or use --allow differences"
            )
    else:
        require_copied(cluster, options, offsets, f"the offsets of the group {name} do not fit")
    return offsets, list(map(max, progress.ends, offsets)), stamp


def require_copied(cluster: Cluster, options: Options, offsets: list[int], problem: str) -> None:
    """Reads both topics, and refuses unless the new one has the records before `offsets`."""
    if "differences" in options.allow:
        return
    found = compare(cluster, cluster, options, offsets).findings
    for finding in (Finding.MISSING, Finding.EXTRA, Finding.UNDELETED, Finding.STALE):
        if found[finding].count:
            raise CopyError(
                f"{problem}. {options.new} has {finding.value}: {found[finding].count:,}, such as "
                f"{found[finding].names[0]}. Copy to an empty topic, or use --allow differences"
            )


def _valid_stamp(progress: Progress | None, old: Topic, new: Topic) -> Stamp | None:
    stamp = progress.stamp if progress else None
    return stamp if stamp and (stamp.old_id, stamp.new_id) == (old.id, new.id) else None


def _available_offsets(progress: Progress, old: Topic, options: Options) -> list[int]:
    _require_not_truncated(progress, old)
    for partition, (offset, start) in enumerate(zip(progress.offsets, old.starts, strict=True)):
        if max(offset, 0) < start and "expired" not in options.allow:
            raise CopyError(
                f"{old.name} has deleted records that may not be copied: partition {partition} "
                f"starts at offset {start}, and the copy is at {max(offset, 0)}. "
                "Copy to an empty topic, or continue without them: --allow expired"
            )
    return list(map(max, progress.offsets, old.starts))


def _require_not_truncated(progress: Progress, topic: Topic) -> None:
    for partition, (reached, end) in enumerate(zip(progress.ends, topic.ends, strict=True)):
        if reached > end:
            raise CopyError(
                f"partition {partition} of {topic.name} ends at offset {end}, but the copy saw "
                f"{reached}. Unless another copy is running, the topic has lost records: "
                "copy to an empty topic"
            )


def _require_same_placement(stored: Stamp, now: Stamp, new: Topic) -> None:
    if (stored.partitioner, stored.new_partitions) != (now.partitioner, now.new_partitions):
        raise CopyError(
            f"the copy to {new.name} began with {stored.partitioner} and {stored.new_partitions} "
            f"partitions, got {now.partitioner} and {now.new_partitions}. That would split keys. "
            "For this change, copy to an empty topic"
        )


def _check_placement(
    cluster: Cluster, new: Topic, partitioner: Partitioner, options: Options, *, is_way_back: bool
) -> None:
    """Compares the partitioner with the newest records, since the progress does not name one."""
    starts = list(map(max, new.starts, [end - _SAMPLE_RECORDS for end in new.ends]))
    records = (record for batch in cluster.read(new.name, starts, new.ends) for record in batch)
    if all(partitioner.partition(it[0]) in (it[4], None) for it in records if it[0]):
        return
    problem = f"{new.name} has keys that are not where {partitioner.name} puts them"
    # The topic to which one goes back often has several partitioners, so none fits all its keys.
    if (is_way_back and options.partitioner) or "placement" in options.allow:
        note(problem)
    else:
        raise CopyError(
            f"{problem}. Name the partitioner of its producers with -P: copartition identify "
            "finds it. If it has several, add --allow placement"
        )
