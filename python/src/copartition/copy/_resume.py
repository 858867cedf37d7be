"""Reads from the cluster what a run must know before it goes on with an earlier copy.

The decisions are in `_start.py` and `_correction.py`, which need no broker.
"""

import time
from contextlib import closing
from dataclasses import replace

from copartition.copy._cluster import Cluster
from copartition.copy._correction import correct_start
from copartition.copy._fit import fit
from copartition.copy._options import Options
from copartition.copy._placement import require_same_placement
from copartition.copy._progress import Progress, decode, group
from copartition.copy._sorter import Sorter
from copartition.copy._start import ClusterState, decide_start, expiry_limit, first_unaccounted
from copartition.copy._topic import Topic


def resume(cluster: Cluster, old: Topic, new: Topic, options: Options) -> tuple[Progress, Progress]:
    """Returns where it is safe to go on: for this copy, and for a copy back to the old topic."""
    state = _read_state(cluster, old, new)
    start = decide_start(state, options)
    progress, back = start.progress, start.back
    if not start.is_first_run:
        require_same_placement(cluster, old, new, (progress.stamp, start.stamp), options)
    # A comparison reads both topics whole, so it runs only if the stored progress leaves a doubt.
    if back is None or not progress.is_exact or start.may_have_lost:
        with closing(Sorter(options.temp_dir)) as marks:
            may_correct = not progress.is_exact and "differences" in options.allow
            found = fit(cluster, options, progress, back, marks if may_correct else None)
            progress, back = correct_start(old, new, start, found, options.allow)
    checked = replace(progress, is_exact=True, deleted=sum(new.starts), is_unused=False)
    return replace(checked, stamp=start.stamp), back


def stored_progress(cluster: Cluster, old: Topic, new: Topic) -> Progress | None:
    """Returns the progress in the copy's group, unless it is of earlier topics with these names."""
    progress = decode(cluster.committed(group(old.name, new.name), old))
    stamp = progress.stamp if progress else None
    return None if stamp and (stamp.old_id, stamp.new_id) != (old.id, new.id) else progress


def _read_state(cluster: Cluster, old: Topic, new: Topic) -> ClusterState:
    progress, back = stored_progress(cluster, old, new), stored_progress(cluster, new, old)
    # Offsets that another program has set say nothing about what this copy wrote.
    back = back if back and back.stamp else None
    now = time.time() * 1000
    # A topic without records is not unused if it has deleted those that were copied to it.
    was_used = progress is not None and any(new.ends if progress.stamp else new.starts)
    if not was_used and not cluster.has_records(new, new.starts):
        has_aborted = cluster.has_records(new, new.starts, uncommitted=True)
        return ClusterState(old, new, progress, back, now, is_empty=True, has_aborted=has_aborted)

    state = ClusterState(old, new, progress, back, now)
    if back:
        starts = first_unaccounted(back, new)
        has_foreign = any(
            not back.has(partition, offset)
            for records in cluster.read(new.name, starts, new.ends)
            for *_, partition, offset in records
        )
        has_aborted = not has_foreign and cluster.has_records(new, starts, uncommitted=True)
        state = replace(state, has_foreign=has_foreign, has_aborted=has_aborted)
    if progress and sum(new.starts) > progress.deleted:
        state = replace(state, first_unexpired=cluster.offsets_at(new, expiry_limit(state)))
    return state
