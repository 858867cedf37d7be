"""Advice that several error messages share."""

from copartition.copy._comparison import Finding
from copartition.copy._console import CopyError
from copartition.copy._keys import KeyList
from copartition.copy._topic import Topic


def restart_hint(old: Topic, new: Topic) -> str:
    """Returns how to start again without losing records that only the new topic has."""
    advice = f"Copy to an empty topic. If {new.name} has records of its own, copy them back first"
    if old.is_compacted:
        advice += (
            f". Before that, stop the producers, run --check, and send a tombstone to {old.name} "
            f"for each of its '{Finding.OUTLIVED.value}'. Then copy at once, before more "
            "tombstones expire. Otherwise an older value comes back"
        )
    return advice


def require_no_undeleted(keys: KeyList, old: Topic, new: Topic) -> None:
    """Raises if `keys` has any: these are deleted in the old topic, but not in the new one."""
    if keys.count:
        keys.show(f"keys that {new.name} has, and {old.name} has deleted")
        raise CopyError(
            f"tombstones of {old.name} may have expired before they were copied. Stop its "
            "producers, and run this again. If that still lists keys, raise delete.retention.ms of "
            f"{old.name}, send it a tombstone for each of them, and run this again. Do not wait: "
            "the higher setting protects new tombstones, but existing ones can still expire"
        )


def format_count_and_example(keys: KeyList) -> str:
    """Returns the number of keys and an example, such as `3, such as user-1`."""
    return f"{keys.count:,}, such as {keys.names[0]}"
