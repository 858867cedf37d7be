"""Decides where a run starts, and refuses if the copy could lose or duplicate records.

A copy stores its progress for both directions. `progress` says which records of the old topic are
in the new one. `reverse` says which records of the new topic are in the old one. It covers all that
this copy wrote, so that a later copy back takes only the "foreign" records, which other producers
have added.

Nothing here needs a broker: `resume.py` reads the `ClusterState`.

A progress covers the records before its `offsets` and those in its `skips`, which are further
ranges that need no copy. It is exact if its offsets are verified, and otherwise an audit compares
both topics first. Its stamp names the topics and the partitioner that it is valid for, and is None
if another program has set the offsets.
"""

from dataclasses import dataclass, field, replace

from copartition import Partitioner
from copartition_copier._resume.hints import restart_hint
from copartition_copier._shared.console import CopyError, print_note
from copartition_copier._shared.options import Options
from copartition_copier._shared.progress import MAX_SKIPS, Progress, Stamp, group_id
from copartition_copier._shared.topic import Topic
from copartition_copier._write.backlog import sort_time


@dataclass(frozen=True)
class ClusterState:
    """Both topics and their stored progress, at the time `now` in milliseconds."""

    old: Topic
    new: Topic
    progress: Progress | None
    reverse: Progress | None
    now: float
    # The new topic has no committed record, and has not deleted a copied one.
    is_empty: bool = False
    # The new topic has committed records that `reverse` does not cover: another producer's.
    has_foreign: bool = False
    # The new topic has records that `reverse` does not cover, and all of them are aborted.
    has_aborted: bool = False
    # Each partition's first offset in the new topic with a time from `expiry_limit` on. It is read
    # only if the topic has deleted records since the last run.
    first_unexpired: list[int] = field(default_factory=list)


@dataclass(frozen=True)
class StartPoint:
    """Where a run starts, unless an audit of the records corrects it (see `correction.py`)."""

    # `progress` still has the stamp of the last run, and `stamp` is that of this run.
    progress: Progress
    reverse: Progress | None
    stamp: Stamp
    is_first_run: bool = False
    # The new topic may have deleted copied records that the old one still has.
    may_have_lost: bool = False


def decide_start(state: ClusterState, options: Options) -> StartPoint:
    """Returns where the run starts. Raises if the stored progress does not fit the topics."""
    old, new, progress, reverse = state.old, state.new, state.progress, state.reverse
    last = progress.stamp if progress else None
    requested = options.partitioner or (last and last.partitioner) or "java"
    name = Partitioner(requested, new.partitions).name
    stamp = Stamp(old.id, new.id, old.partitions, new.partitions, name)

    if state.is_empty:
        return _start_from_the_beginning(state, replace(stamp, has_aborted=state.has_aborted))
    if progress is None:
        raise CopyError(
            f"{new.name} has records, but the group {group_id(old.name, new.name)} has no progress "
            "for them: it has expired, a topic was recreated, or another program wrote them. A "
            "copy could double them. Set the group's offsets to the first records that are not "
            f"copied yet. Or: {restart_hint(old, new)}"
        )

    _require_not_truncated(state, progress, old)
    progress = _skip_expired_offsets(state, progress, options.allow)
    if last:
        stamp = replace(stamp, rank=last.rank, has_aborted=last.has_aborted)

    # Only an unfinished run stores a rank: the position of its last record in the sorted backlog.
    was_interrupted = bool(stamp.rank)
    if reverse:
        _require_not_truncated(state, reverse, new)
        reverse = _advance_reverse_progress(
            state, reverse, options.allow, was_interrupted=was_interrupted
        )
        # Among another producer's records, those of an interrupted run cannot be told apart.
        if state.has_aborted or (state.has_foreign and was_interrupted):
            stamp = replace(stamp, has_aborted=True)

    may_have_lost = "retention" not in options.allow and _may_have_lost(state, progress)
    # An audit would miss a loss among the records of an interrupted run, because they are known
    # only after sorting. So refuse, unless all of them are old enough to have expired.
    if (
        may_have_lost
        and was_interrupted
        and sort_time(bytes.fromhex(stamp.rank)) >= expiry_limit(state)
    ):
        raise lost_records_error(old, new, "some may be from the unfinished copy")
    return StartPoint(progress, reverse, stamp, may_have_lost=may_have_lost)


def create_reverse_progress(old: Topic, new: Topic, offsets: list[int]) -> Progress:
    """Returns the progress of a copy back to the old topic that would start at `offsets`.

    It is exact only if `offsets` are the new topic's ends. Otherwise that copy must audit it first.
    """
    stamp = Stamp(new.id, old.id, new.partitions, old.partitions)
    offsets = list(map(min, offsets, new.ends, strict=False))
    return Progress(offsets, offsets, stamp, is_exact=offsets == new.ends)


def first_unaccounted(reverse: Progress, new: Topic) -> list[int]:
    """Returns each partition's first offset in the new topic that `reverse` may not cover."""
    return list(map(max, reverse.offsets, new.starts, strict=False))


def expiry_limit(state: ClusterState) -> float:
    """Returns the time before which the old topic's retention may delete a copied record too."""
    lag = state.progress.lag if state.progress else None
    return state.old.safely_retained_since(state.now) - (lag or 0)


def lost_records_error(old: Topic, new: Topic, detail: str) -> CopyError:
    """Returns the error for a new topic that has deleted records. `detail` says which ones."""
    return CopyError(
        f"{new.name} has deleted records, and {detail}. If that was intended, use "
        f"--allow retention. Otherwise: {restart_hint(old, new)}"
    )


def _start_from_the_beginning(state: ClusterState, stamp: Stamp) -> StartPoint:
    """Returns the start of a copy into an empty topic, which ignores any stored progress."""
    old, new = state.old, state.new
    if state.progress:
        print_note(f"{new.name} is empty, so the copy starts from the beginning")
    progress = Progress(old.starts, old.starts, stamp, is_exact=True, lag=0)
    reverse = replace(
        create_reverse_progress(old, new, new.ends), deleted=sum(old.starts), is_unused=True, lag=0
    )
    return StartPoint(progress, reverse, stamp, is_first_run=True)


def _require_not_truncated(state: ClusterState, progress: Progress, topic: Topic) -> None:
    """Raises if a partition of `topic` ends before an offset that `progress` has reached.

    A truncated log gives those offsets to new records, which would then count as copied.
    """
    old, new = state.old.name, state.new.name
    for partition, (reached, end) in enumerate(zip(progress.ends, topic.ends, strict=True)):
        if reached > end:
            raise CopyError(
                f"partition {partition} of {topic.name} ends at offset {end}, but the copy saw "
                f"{reached}. Unless another copy is running, the topic has lost records. Set "
                f"the offsets of the groups {group_id(old, new)} and {group_id(new, old)} to the "
                "earliest, and use --allow differences"
            )


def _skip_expired_offsets(state: ClusterState, progress: Progress, allow: list[str]) -> Progress:
    """Moves past records that the old topic deleted before they were copied, if that is allowed."""
    old = state.old
    for partition, (offset, start) in enumerate(zip(progress.offsets, old.starts, strict=True)):
        if max(offset, 0) < start and "expired" not in allow:
            hint = "They are lost. To continue without them, use --allow expired"
            raise CopyError(
                f"{old.name} has deleted records that may not be copied: partition {partition} "
                f"starts at offset {start}, and the copy is at {max(offset, 0)}. "
                # A compacted copy would keep the values that these records have replaced.
                + (restart_hint(old, state.new) if old.is_compacted else hint)
            )
    return progress.advanced_to(old.starts)


def _advance_reverse_progress(
    state: ClusterState, reverse: Progress, allow: list[str], *, was_interrupted: bool
) -> Progress:
    """Moves `reverse` past transaction markers and aborted records, never past a foreign record."""
    new = state.new
    # In the reverse direction the new topic is the source, and it may have gained partitions.
    reverse = replace(
        reverse, stamp=reverse.stamp and replace(reverse.stamp, old_partitions=new.partitions)
    )
    if state.has_foreign:
        _require_foreign_records_allowed(state, reverse, allow)
        return reverse
    starts = first_unaccounted(reverse, new)
    # If no run explains these empty offsets, compaction may have removed another producer's
    # tombstones from them. A copy back must then compare the topics.
    if new.is_compacted and starts != new.ends and not (was_interrupted or state.has_aborted):
        reverse = replace(reverse, is_exact=False)
    # Deleted offsets stay uncovered, so that a copy back sees that their records are lost.
    return reverse.with_ranges(starts, new.ends)


def _require_foreign_records_allowed(
    state: ClusterState, reverse: Progress, allow: list[str]
) -> None:
    """Raises unless the copy may continue although the new topic has foreign records."""
    old, new = state.old.name, state.new.name
    if "differences" not in allow:
        if reverse.stamp and reverse.stamp.rank:
            raise CopyError(
                f"the copy from {new} to {old} is unfinished, so {new} may have "
                f"records that are not in {old}. Finish that copy first"
            )
        raise CopyError(
            f"{new} has records from another producer that are not in {old}. If they "
            f"belong there, use --allow differences: a copy from {new} to {old} "
            "still takes them. Otherwise copy to an empty topic"
        )
    # Each run after a foreign record adds a range to `reverse`, and a group's metadata is small.
    if max(map(len, reverse.skips.values()), default=0) >= MAX_SKIPS:
        raise CopyError(
            f"the copy has written between the other records of {new} too often. First "
            f"copy from {new} to {old}, with --allow differences"
        )


def _may_have_lost(state: ClusterState, progress: Progress) -> bool:
    """Returns whether the new topic may have deleted copied records that had not expired."""
    new = state.new
    if sum(new.starts) <= progress.deleted:
        return False
    if progress.is_unused:
        # Nothing was copied in this direction, so the topic has deleted only its own records. That
        # is its normal retention, unless all are gone.
        return new.starts == new.ends
    if progress.lag is None:
        return True
    # The copy writes in the order of time. So if a partition still starts with an expired record,
    # all that it has deleted had expired too.
    bounds = zip(new.starts, state.first_unexpired, strict=True)
    return any(start > 0 and start >= unexpired for start, unexpired in bounds)
