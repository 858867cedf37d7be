"""Confirms, corrects or refuses a doubtful progress, after `audit.py` has compared both topics.

A progress says which records of the old topic are copied. It is doubtful if it is not marked as
exact, if the reverse progress is missing, or if the new topic may have deleted copied records.
The reverse progress says which records of the new topic are in the old one.

The audit lists the keys that contradict the progress:

- `missing`: a record counts as copied, but is not in the new topic. Going on would lose it.
- `already_copied`: a record counts as uncopied, but is in the new topic. Going on would double it.
- `changed`: the new topic lacks a record and has another one, perhaps the same with a new time.
- `dropped`: the new topic has deleted a record that the old one keeps.
- `surplus`: only the new topic has a record, and no other producer is known to have written it.
- `undeleted`: the new topic has a last value that is gone from the old one.
"""

from copartition_copier._resume.audit import ProgressAudit
from copartition_copier._resume.hints import (
    format_count_and_example,
    require_no_undeleted,
    restart_hint,
)
from copartition_copier._resume.start import StartPoint, create_reverse_progress, lost_records_error
from copartition_copier._shared.console import CopyError
from copartition_copier._shared.progress import Progress, group_id
from copartition_copier._shared.topic import Topic


def correct_start(
    old: Topic, new: Topic, start: StartPoint, audit: ProgressAudit, allow: list[str]
) -> tuple[Progress, Progress]:
    """Returns the verified progress and reverse progress, or raises if going on is not safe."""
    progress, reverse = start.progress, start.reverse

    # Unless the progress is exact, a missing record may never have been copied, and is no loss.
    lost_key_lists = [audit.dropped, audit.missing] if progress.is_exact else [audit.dropped]
    for keys in lost_key_lists:
        if start.may_have_lost and keys.count:
            raise lost_records_error(
                old, new, f"lacks some of {old.name}. Keys: {format_count_and_example(keys)}"
            )

    if not progress.is_exact:
        if reverse and old.is_compacted and "expired" not in allow:
            require_no_undeleted(audit.undeleted, old, new)
        progress = _correct_offsets(old, new, progress, audit, allow)
    if reverse:
        return progress, reverse

    # Without a reverse progress, nothing explains records that only the new topic has.
    if audit.surplus.count and "differences" not in allow:
        raise CopyError(
            f"{new.name} has extra records that are not in {old.name}. Keys: "
            f"{format_count_and_example(audit.surplus)}. {_tombstone_hint(old)}"
            "If another producer wrote them, use --allow differences. "
            "If they are doubled or aborted, copy to an empty topic"
        )
    return progress, create_reverse_progress(old, new, audit.surplus_from)


def _correct_offsets(
    old: Topic, new: Topic, progress: Progress, audit: ProgressAudit, allow: list[str]
) -> Progress:
    """Returns `progress` if it fits the records, or a corrected one with `--allow differences`.

    Otherwise it raises: offsets that are too high would lose records, and offsets that are too low
    would duplicate some. Even with that flag, it raises if records have changed, or if the
    correction has too many ranges to store.
    """
    subject = f"the offsets of the group {group_id(old.name, new.name)}"
    if audit.changed.count:
        raise CopyError(
            f"{subject} do not fit. {new.name} has keys with changed records: "
            f"{format_count_and_example(audit.changed)}. If an earlier copy has replaced times, "
            "add --allow times. Otherwise set the offsets to the earliest, and use "
            "--allow differences"
        )

    if "differences" in allow:
        if corrected := audit.corrected_progress(progress):
            return corrected
        raise CopyError(f"{subject} do not fit, in too many places. {restart_hint(old, new)}")

    if audit.missing.count and audit.may_have_deleted_missing():
        raise CopyError(
            f"cannot tell whether {subject} are right. {new.name} "
            "has keys with missing or changed records: "
            f"{format_count_and_example(audit.missing)}. It may have "
            "deleted them. If the offsets are right, --allow retention continues without these "
            "records. With --allow differences they are copied, so consumers can get them twice"
        )
    for keys, kind, hint in (
        (audit.missing, "missing or changed records", _tombstone_hint(old)),
        (audit.already_copied, "extra records, which would be doubled", ""),
    ):
        if keys.count:
            raise CopyError(
                f"{subject} do not fit. {new.name} has keys with {kind}: "
                f"{format_count_and_example(keys)}. "
                f"{hint}With --allow differences, the copy takes just what {new.name} lacks"
            )
    return progress


def _tombstone_hint(old: Topic) -> str:
    """Returns a sentence about resending tombstones, or nothing if the topic is not compacted."""
    if not old.is_compacted:
        return ""
    return f"If such a key was deleted, send its tombstone to {old.name} again. "
