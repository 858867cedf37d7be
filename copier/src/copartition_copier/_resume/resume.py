"""Finds where a run of the topic copier resumes, from the stored progress and both topics.

This module reads from the cluster. The decisions are in `start.py` and `correction.py`, which
need no broker.

A progress says which records of the old topic are copied, and is exact if its offsets are verified.
Its stamp has the ids of both topics, and is None if another program has set the offsets. A record
of the new topic is foreign if another producer wrote it.
"""

import time
from contextlib import closing
from dataclasses import replace

from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._resume.audit import audit_progress
from copartition_copier._resume.correction import correct_start
from copartition_copier._resume.placement import (
    require_java_placement,
    require_same_key_part,
    require_same_placement,
)
from copartition_copier._resume.start import (
    ClusterState,
    decide_start,
    expiry_limit,
    first_unaccounted,
)
from copartition_copier._shared.options import Options
from copartition_copier._shared.progress import Progress, decode, group_id
from copartition_copier._shared.sorter import ExternalSorter
from copartition_copier._shared.topic import Topic


def resume(cluster: Cluster, old: Topic, new: Topic, options: Options) -> tuple[Progress, Progress]:
    """Returns the verified progress and reverse progress, or raises if going on is not safe.

    The reverse progress is that of a copy from the new topic back to the old one.
    """
    state = _read_state(cluster, old, new)
    start = decide_start(state, options)
    progress, reverse = start.progress, start.reverse
    if not start.is_first_run:
        require_same_placement(cluster, old, new, progress.stamp, start.stamp, options)
    elif not options.partitioner and not _has_stored_partitioner(state.progress):
        require_java_placement(cluster, old)
    elif options.partitioner and not _has_stored_partitioner(state.reverse):
        # If the opposite direction has a partitioner, this run goes back to the earlier placement.
        require_same_key_part(cluster, old, str(start.stamp.partitioner), options)
    # An audit reads both topics in full, so it runs only if the stored progress leaves a doubt.
    if reverse is None or not progress.is_exact or start.may_have_lost:
        with closing(ExternalSorter(options.temp_dir)) as marks:
            may_correct = not progress.is_exact and "differences" in options.allow
            audit = audit_progress(
                cluster, options, progress, reverse, marks if may_correct else None
            )
            progress, reverse = correct_start(old, new, start, audit, options.allow)

    rounds = progress.rounds
    if not progress.is_exact:
        # Unverified offsets do not show which records had arrived at one moment.
        rounds = replace(rounds, ends=[], time=0, delete_retention_ms=0)
    elif not rounds.ends and not start.stamp.rank and reverse.is_unused:
        # Earlier releases stored no rounds. Their offsets are the ends of a finished round, unless
        # a copy back has moved them.
        rounds = replace(rounds, ends=progress.offsets)

    verified = replace(
        progress,
        stamp=start.stamp,
        is_exact=True,
        deleted=sum(new.starts),
        is_unused=False,
        rounds=rounds,
    )
    return verified, reverse


def load_progress(cluster: Cluster, old: Topic, new: Topic) -> Progress | None:
    """Returns the progress stored in the copy's group.

    Returns None if the group has no offsets, or if their stamp shows that a topic was recreated.
    """
    progress = decode(cluster.fetch_committed(group_id(old.name, new.name), old))
    stamp = progress.stamp if progress else None
    if stamp and (stamp.old_id, stamp.new_id) != (old.id, new.id):
        return None
    return progress


def _has_stored_partitioner(progress: Progress | None) -> bool:
    """Returns whether an earlier run has stored the name of its partitioner."""
    return bool(progress and progress.stamp and progress.stamp.partitioner)


def _read_state(cluster: Cluster, old: Topic, new: Topic) -> ClusterState:
    """Reads what `decide_start` must know about both topics and their stored progress."""
    progress, reverse = load_progress(cluster, old, new), load_progress(cluster, new, old)
    # Offsets that another program has set say nothing about what this copy wrote.
    if reverse and not reverse.stamp:
        reverse = None
    now = time.time() * 1000

    # A topic without records still counts as used if it has deleted records that were copied to it.
    # Without a stamp, only deleted offsets show that. With one, any used offset does.
    was_used = progress is not None and any(new.ends if progress.stamp else new.starts)
    if not was_used and not reader.has_records(cluster, new, new.starts):
        has_aborted = reader.has_records(cluster, new, new.starts, uncommitted=True)
        return ClusterState(
            old, new, progress, reverse, now, is_empty=True, has_aborted=has_aborted
        )

    state = ClusterState(old, new, progress, reverse, now)
    if reverse:
        starts = first_unaccounted(reverse, new)
        has_foreign = any(
            not reverse.covers(partition, offset)
            for records in reader.read(cluster, new.name, starts, new.ends)
            for *_, partition, offset in records
        )
        has_aborted = not has_foreign and reader.has_records(cluster, new, starts, uncommitted=True)
        state = replace(state, has_foreign=has_foreign, has_aborted=has_aborted)
    if progress and sum(new.starts) > progress.deleted:
        state = replace(state, first_unexpired=cluster.offsets_for_time(new, expiry_limit(state)))
    return state
