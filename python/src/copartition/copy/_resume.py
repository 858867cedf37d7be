"""Decides where a run starts, and refuses if the stored progress does not fit the topics."""

import time
from contextlib import closing
from dataclasses import replace

from copartition import Partitioner
from copartition.copy._advice import require_no_undeleted, start_again, such_as
from copartition.copy._backlog import sort_time
from copartition.copy._cluster import Cluster
from copartition.copy._console import CopyError, note
from copartition.copy._fit import Fit, fit
from copartition.copy._options import Options
from copartition.copy._placement import require_same_placement
from copartition.copy._progress import MOST_SKIPS, Progress, Stamp, decode, group
from copartition.copy._sorter import Sorter
from copartition.copy._topic import Topic


def stored_progress(cluster: Cluster, old: Topic, new: Topic) -> Progress | None:
    """Returns None also for a progress of earlier topics with the same names."""
    progress = decode(cluster.committed(group(old.name, new.name), old))
    stamp = progress.stamp if progress else None
    return None if stamp and (stamp.old_id, stamp.new_id) != (old.id, new.id) else progress


class Resumption:
    """Finds the progress of both directions from which it is safe to go on."""

    def __init__(self, cluster: Cluster, old: Topic, new: Topic, options: Options) -> None:
        self._cluster, self._old, self._new, self._options = cluster, old, new, options
        self._group = group(old.name, new.name)

    def run(self) -> tuple[Progress, Progress]:
        cluster, old, new = self._cluster, self._old, self._new
        progress, back = stored_progress(cluster, old, new), stored_progress(cluster, new, old)
        back = back if back and back.stamp else None
        last = progress.stamp if progress else None
        asked = self._options.partitioner or (last and last.partitioner) or "java"
        name = Partitioner(asked, new.partitions).name
        stamp = Stamp(old.id, new.id, old.partitions, new.partitions, name)

        # A topic can also be empty because the copied records were deleted.
        had_records = progress is not None and any(new.ends if last else new.starts)
        if not had_records and not cluster.has_records(new, new.starts):
            if progress:
                note(f"{new.name} is empty, so the copy starts from the beginning")
            has_aborted = cluster.has_records(new, new.starts, uncommitted=True)
            stamp = replace(stamp, has_aborted=has_aborted)
            progress = Progress(old.starts, old.starts, stamp, lag=0)
            back = replace(self._way_back(new.ends), deleted=sum(old.starts), is_unused=True, lag=0)
            return self._settled(progress), back
        if progress is None:
            raise CopyError(
                f"{new.name} has records, but the group {self._group} has no progress for them: it "
                "has expired, a topic was recreated, or another program wrote them. A copy could "
                "double them. Set the group's offsets to the first records that are not copied "
                f"yet. Or: {start_again(old, new)}"
            )

        progress = self._available(progress)
        if last:
            stamp = replace(stamp, rank=last.rank, has_aborted=last.has_aborted)
        if back:
            back, has_aborted = self._continued(back, is_interrupted=bool(stamp.rank))
            stamp = replace(stamp, has_aborted=stamp.has_aborted or has_aborted)
        require_same_placement(cluster, old, new, (last, stamp), self._options)
        progress, back = self._verified(progress, back)
        return self._settled(replace(progress, stamp=stamp)), back

    def _settled(self, progress: Progress) -> Progress:
        return replace(progress, is_exact=True, deleted=sum(self._new.starts), is_unused=False)

    def _way_back(self, offsets: list[int]) -> Progress:
        """Returns a first progress of the other direction. Before its ends, it is only a claim."""
        old, new = self._old, self._new
        stamp = Stamp(new.id, old.id, new.partitions, old.partitions)
        offsets = list(map(min, offsets, new.ends))
        return Progress(offsets, offsets, stamp, is_exact=offsets == new.ends)

    def _available(self, progress: Progress) -> Progress:
        old, new = self._old, self._new
        self._require_not_truncated(progress, old)
        for partition, (offset, start) in enumerate(zip(progress.offsets, old.starts, strict=True)):
            if max(offset, 0) < start and "expired" not in self._options.allow:
                advice = "They are lost. To continue without them, use --allow expired"
                raise CopyError(
                    f"{old.name} has deleted records that may not be copied: partition {partition} "
                    f"starts at offset {start}, and the copy is at {max(offset, 0)}. "
                    # The new topic would keep values that these records have replaced.
                    + (start_again(old, new) if old.is_compacted else advice)
                )
        return progress.moved(old.starts)

    def _require_not_truncated(self, progress: Progress, topic: Topic) -> None:
        for partition, (reached, end) in enumerate(zip(progress.ends, topic.ends, strict=True)):
            if reached > end:
                raise CopyError(
                    f"partition {partition} of {topic.name} ends at offset {end}, but the copy saw "
                    f"{reached}. Unless another copy is running, the topic has lost records. Set "
                    f"the offsets of the groups {self._group} and "
                    f"{group(self._new.name, self._old.name)} to the earliest, and use "
                    "--allow differences"
                )

    def _continued(self, back: Progress, *, is_interrupted: bool) -> tuple[Progress, bool]:
        """Returns the way back, and whether a run has left aborted records since it was stored.

        The way back never moves past a record that the old topic has not got.
        """
        cluster, old, new = self._cluster, self._old, self._new
        self._require_not_truncated(back, new)
        stamp = back.stamp and replace(back.stamp, old_partitions=new.partitions)
        back = replace(back, stamp=stamp)
        starts = list(map(max, back.offsets, new.starts))
        has_foreign = any(
            not back.has(it[4], it[5])
            for records in cluster.read(new.name, starts, new.ends)
            for it in records
        )
        if has_foreign and "differences" not in self._options.allow:
            if stamp and stamp.rank:
                raise CopyError(
                    f"the copy from {new.name} to {old.name} is unfinished, so {new.name} may have "
                    f"records that are not in {old.name}. Finish that copy first"
                )
            raise CopyError(
                f"{new.name} has records from another producer that are not in {old.name}. If they "
                f"belong there, use --allow differences: a copy from {new.name} to {old.name} "
                "still takes them. Otherwise copy to an empty topic"
            )
        if has_foreign and max(map(len, back.skips.values()), default=0) >= MOST_SKIPS:
            raise CopyError(
                f"the copy has written between the other records of {new.name} too often. First "
                f"copy from {new.name} to {old.name}, with --allow differences"
            )
        if has_foreign:
            return back, is_interrupted
        has_aborted = cluster.has_records(new, starts, uncommitted=True)
        # Offsets without records that no run explains may have been another producer's tombstones.
        if new.is_compacted and starts != new.ends and not (is_interrupted or has_aborted):
            back = replace(back, is_exact=False)
        # It stays before deleted records, so that a copy back sees that they are lost.
        return back.including(starts, new.ends), has_aborted

    def _verified(self, progress: Progress, back: Progress | None) -> tuple[Progress, Progress]:
        """Compares the topics, unless the progress of both directions can be trusted."""
        options = self._options
        may_have_lost = self._may_have_lost(progress)
        rank = bytes.fromhex(progress.stamp.rank if progress.stamp else "")
        if may_have_lost and rank and sort_time(rank) >= self._due_before(progress):
            # Which records an unfinished round has written is known only after sorting them.
            raise self._lost("some may be from the unfinished copy")
        if progress.is_exact and back and not may_have_lost:
            return progress, back
        with closing(Sorter(options.temp_dir)) as marks:
            may_correct = not progress.is_exact and "differences" in options.allow
            found = fit(self._cluster, options, progress, back, marks if may_correct else None)
            lost = [found.dropped, found.lacking] if progress.is_exact else [found.dropped]
            for keys in lost:
                if may_have_lost and keys.count:
                    raise self._lost(f"lacks some of {self._old.name}. Keys: {such_as(keys)}")
            if not progress.is_exact:
                if back and self._old.is_compacted and "expired" not in options.allow:
                    require_no_undeleted(found.undeleted, self._old, self._new)
                progress = self._corrected(progress, found)
        if back:
            return progress, back
        if found.surplus.count and "differences" not in options.allow:
            raise CopyError(
                f"{self._new.name} has extra records that are not in {self._old.name}. Keys: "
                f"{such_as(found.surplus)}. {self._if_deleted()}If another producer wrote them, "
                "use --allow differences. If they are doubled or aborted, copy to an empty topic"
            )
        return progress, self._way_back(found.surplus_from)

    def _corrected(self, progress: Progress, found: Fit) -> Progress:
        old, new = self._old, self._new
        problem = f"the offsets of the group {self._group} do not fit"
        if found.changed.count:
            raise CopyError(
                f"{problem}. {new.name} has keys with changed records: {such_as(found.changed)}. "
                "If an earlier copy has replaced times, add --allow times. Otherwise set the "
                "offsets to the earliest, and use --allow differences"
            )
        if "differences" in self._options.allow:
            if corrected := found.corrected(progress):
                return corrected
            raise CopyError(f"{problem}, in too many places. {start_again(old, new)}")
        if found.lacking.count and found.cannot_tell_deleted():
            raise CopyError(
                f"cannot tell whether the offsets of the group {self._group} are right. {new.name} "
                f"has keys with missing or changed records: {such_as(found.lacking)}. It may have "
                "deleted them. If the offsets are right, --allow retention continues without these "
                "records. With --allow differences they are copied, so consumers can get them twice"
            )
        for keys, kind in (
            (found.lacking, "missing or changed records"),
            (found.early, "extra records, which would be doubled"),
        ):
            if keys.count:
                raise CopyError(
                    f"{problem}. {new.name} has keys with {kind}: {such_as(keys)}. "
                    f"{self._if_deleted() if keys is found.lacking else ''}"
                    f"With --allow differences, the copy takes just what {new.name} lacks"
                )
        return progress

    def _may_have_lost(self, progress: Progress) -> bool:
        """Returns whether the new topic can have deleted copied records that the old one keeps."""
        cluster, new = self._cluster, self._new
        if "retention" in self._options.allow or sum(new.starts) <= progress.deleted:
            return False
        if progress.is_unused:
            # The topic has deleted only its own records. That is its business, unless all are gone.
            return new.starts == new.ends
        if progress.lag is None:
            return True
        # The copy writes by time, so all before a record that is due was due too.
        young = cluster.offsets_at(new, self._due_before(progress))
        return any(0 < start >= at for start, at in zip(new.starts, young, strict=True))

    def _due_before(self, progress: Progress) -> float:
        """Returns the time before which the old topic need not keep a copied record."""
        return self._old.young_since(time.time() * 1000) - (progress.lag or 0)

    def _lost(self, what: str) -> CopyError:
        return CopyError(
            f"{self._new.name} has deleted records, and {what}. If that was intended, use "
            f"--allow retention. Otherwise: {start_again(self._old, self._new)}"
        )

    def _if_deleted(self) -> str:
        if not self._old.is_compacted:
            return ""
        return f"If such a key was deleted, send its tombstone to {self._old.name} again. "
