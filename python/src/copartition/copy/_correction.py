"""Confirms, corrects or refuses a doubtful progress, after the topics' records were compared."""

from copartition.copy._audit import ProgressAudit
from copartition.copy._console import CopyError
from copartition.copy._hints import format_count_and_example, require_no_undeleted, restart_hint
from copartition.copy._progress import Progress, group_id
from copartition.copy._start import StartPoint, create_reverse_progress, lost_records_error
from copartition.copy._topic import Topic


def correct_start(
    old: Topic, new: Topic, start: StartPoint, found: ProgressAudit, allow: list[str]
) -> tuple[Progress, Progress]:
    """Returns the progress of this copy, and that of a copy back to the old topic."""
    progress, reverse = start.progress, start.reverse
    # If the offsets are not known to be right, a lacking record may never have been copied.
    for keys in [found.dropped, found.missing] if progress.is_exact else [found.dropped]:
        if start.may_have_lost and keys.count:
            raise lost_records_error(
                old, new, f"lacks some of {old.name}. Keys: {format_count_and_example(keys)}"
            )
    if not progress.is_exact:
        if reverse and old.is_compacted and "expired" not in allow:
            require_no_undeleted(found.undeleted, old, new)
        progress = _correct_offsets(old, new, progress, found, allow)
    if reverse:
        return progress, reverse
    if found.surplus.count and "differences" not in allow:
        raise CopyError(
            f"{new.name} has extra records that are not in {old.name}. Keys: "
            f"{format_count_and_example(found.surplus)}. "
            f"{_tombstone_hint(old)}If another producer wrote them, "
            "use --allow differences. If they are doubled or aborted, copy to an empty topic"
        )
    return progress, create_reverse_progress(old, new, found.surplus_from)


def _correct_offsets(
    old: Topic, new: Topic, progress: Progress, found: ProgressAudit, allow: list[str]
) -> Progress:
    """Offsets that are too high would lose records, and too low ones would double some."""
    offsets = f"the offsets of the group {group_id(old.name, new.name)}"
    if found.changed.count:
        raise CopyError(
            f"{offsets} do not fit. {new.name} has keys with changed records: "
            f"{format_count_and_example(found.changed)}. If an earlier copy has replaced times, "
            "add --allow times. "
            "Otherwise set the offsets to the earliest, and use --allow differences"
        )
    if "differences" in allow:
        if corrected := found.corrected_progress(progress):
            return corrected
        raise CopyError(f"{offsets} do not fit, in too many places. {restart_hint(old, new)}")
    if found.missing.count and found.may_have_deleted_missing():
        raise CopyError(
            f"cannot tell whether {offsets} are right. {new.name} "
            "has keys with missing or changed records: "
            f"{format_count_and_example(found.missing)}. It may have "
            "deleted them. If the offsets are right, --allow retention continues without these "
            "records. With --allow differences they are copied, so consumers can get them twice"
        )
    for keys, kind, advice in (
        (found.missing, "missing or changed records", _tombstone_hint(old)),
        (found.already_copied, "extra records, which would be doubled", ""),
    ):
        if keys.count:
            raise CopyError(
                f"{offsets} do not fit. {new.name} has keys with {kind}: "
                f"{format_count_and_example(keys)}. "
                f"{advice}With --allow differences, the copy takes just what {new.name} lacks"
            )
    return progress


def _tombstone_hint(old: Topic) -> str:
    if not old.is_compacted:
        return ""
    return f"If such a key was deleted, send its tombstone to {old.name} again. "
