"""Confirms, corrects or refuses a doubtful progress, after the topics' records were compared."""

from copartition.copy._advice import require_no_undeleted, start_again, such_as
from copartition.copy._console import CopyError
from copartition.copy._fit import Fit
from copartition.copy._progress import Progress, group
from copartition.copy._start import Start, lost_records_error, new_way_back
from copartition.copy._topic import Topic


def correct_start(
    old: Topic, new: Topic, start: Start, found: Fit, allow: list[str]
) -> tuple[Progress, Progress]:
    """Returns the progress of this copy, and that of a copy back to the old topic."""
    progress, back = start.progress, start.back
    # If the offsets are not known to be right, a lacking record may never have been copied.
    for keys in [found.dropped, found.lacking] if progress.is_exact else [found.dropped]:
        if start.may_have_lost and keys.count:
            raise lost_records_error(old, new, f"lacks some of {old.name}. Keys: {such_as(keys)}")
    if not progress.is_exact:
        if back and old.is_compacted and "expired" not in allow:
            require_no_undeleted(found.undeleted, old, new)
        progress = _correct_offsets(old, new, progress, found, allow)
    if back:
        return progress, back
    if found.surplus.count and "differences" not in allow:
        raise CopyError(
            f"{new.name} has extra records that are not in {old.name}. Keys: "
            f"{such_as(found.surplus)}. {_tombstone_advice(old)}If another producer wrote them, "
            "use --allow differences. If they are doubled or aborted, copy to an empty topic"
        )
    return progress, new_way_back(old, new, found.surplus_from)


def _correct_offsets(
    old: Topic, new: Topic, progress: Progress, found: Fit, allow: list[str]
) -> Progress:
    """Offsets that are too high would lose records, and too low ones would double some."""
    offsets = f"the offsets of the group {group(old.name, new.name)}"
    if found.changed.count:
        raise CopyError(
            f"{offsets} do not fit. {new.name} has keys with changed records: "
            f"{such_as(found.changed)}. If an earlier copy has replaced times, add --allow times. "
            "Otherwise set the offsets to the earliest, and use --allow differences"
        )
    if "differences" in allow:
        if corrected := found.corrected(progress):
            return corrected
        raise CopyError(f"{offsets} do not fit, in too many places. {start_again(old, new)}")
    if found.lacking.count and found.cannot_tell_deleted():
        raise CopyError(
            f"cannot tell whether {offsets} are right. {new.name} "
            f"has keys with missing or changed records: {such_as(found.lacking)}. It may have "
            "deleted them. If the offsets are right, --allow retention continues without these "
            "records. With --allow differences they are copied, so consumers can get them twice"
        )
    for keys, kind, advice in (
        (found.lacking, "missing or changed records", _tombstone_advice(old)),
        (found.early, "extra records, which would be doubled", ""),
    ):
        if keys.count:
            raise CopyError(
                f"{offsets} do not fit. {new.name} has keys with {kind}: {such_as(keys)}. "
                f"{advice}With --allow differences, the copy takes just what {new.name} lacks"
            )
    return progress


def _tombstone_advice(old: Topic) -> str:
    if not old.is_compacted:
        return ""
    return f"If such a key was deleted, send its tombstone to {old.name} again. "
