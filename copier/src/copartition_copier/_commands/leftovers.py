"""Implements `--check --dry-run`: finds records that reached the old topic after the last copy.

It reads only those records, so it also works while producers write to the new topic.
"""

from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._resume.hints import require_min_isr
from copartition_copier._resume.resume import load_progress
from copartition_copier._shared.console import CannotTellError, format_count, print_note
from copartition_copier._shared.keys import format_key, key_id
from copartition_copier._shared.options import Options
from copartition_copier._shared.progress import Progress, group_id
from copartition_copier._shared.topic import Topic

_UNLIMITED_MS = 2**63 - 1


def check_no_leftovers(cluster: Cluster, options: Options) -> bool:
    """Prints the verdict, and returns whether nothing is left to copy."""
    old, new = cluster.fetch_topic(options.old), cluster.fetch_topic(options.new)
    progress = load_progress(cluster, old, new)
    if progress is None or any(
        reached > end for reached, end in zip(progress.ends, old.ends, strict=True)
    ):
        raise CannotTellError(
            f"the group {group_id(old.name, new.name)} has no progress that fits these topics. By "
            "default, Kafka deletes it 7 days after the last copy. To look for records since the "
            f"cutover, run kafka-get-offsets.sh with --topic {old.name} --time MILLISECONDS"
        )
    if progress.stamp and progress.stamp.rank:
        print(f"FAIL  the copy from {old.name} to {new.name} is unfinished")
        print_note("run the copy again")
        return False

    count, examples = _read_leftovers(cluster, old, progress, options.top)
    has_deleted = any(
        max(offset, 0) < start for offset, start in zip(progress.offsets, old.starts, strict=True)
    )
    if count:
        verdict = f"FAIL  {old.name} has {format_count(count, 'new record')} since the last copy"
        print(verdict, *examples, sep="\n  ")
    elif has_deleted:
        print(f"FAIL  {old.name} was written to since the last copy, and has deleted those records")
    else:
        require_min_isr(old)
        print(f"PASS  {old.name} has no new records since the last copy")
        return True
    print_note(
        f"find the producer that still writes to {old.name}. Stop it and the producers of "
        f"{new.name}, copy again with --allow differences, and start them all on {new.name}"
    )
    if settings := _suggest_timestamp_settings(new):
        print_note(f"for that copy, set {','.join(settings)} in {new.name}. Undo that afterwards")
    return False


def _suggest_timestamp_settings(topic: Topic) -> list[str]:
    """Returns the changes that a topic needs to accept and keep old timestamps."""
    settings = ["message.timestamp.type=CreateTime"] if topic.uses_log_append_time else []
    for name in ("message.timestamp.before.max.ms", "message.timestamp.difference.max.ms"):
        if topic.limit(name) < _UNLIMITED_MS:
            settings.append(f"{name}={_UNLIMITED_MS}")
    return settings


def _read_leftovers(
    cluster: Cluster, old: Topic, progress: Progress, top: int
) -> tuple[int, list[str]]:
    """Returns the number of uncopied records, and the keys and positions of `top` of them."""
    count = 0
    examples: list[str] = []
    starts = list(map(max, progress.offsets, old.starts, strict=False))
    # An open or aborted transaction also shows that a producer still uses the topic.
    for records in reader.read(cluster, old.name, starts, old.ends, uncommitted=True):
        for key, _, _, _, partition, offset in records:
            if not progress.covers(partition, offset):
                count += 1
                if count <= top:
                    name = format_key(key_id(key))
                    examples.append(f"{name}  (partition {partition}, offset {offset})")
    return count, examples
