"""Hints and refusals that several of the topic copier's modules share."""

from copartition.copy._comparison import Finding
from copartition.copy._console import CopyError
from copartition.copy._keys import KeyList
from copartition.copy._topic import Topic


def restart_hint(old: Topic, new: Topic) -> str:
    """Returns advice on how to start over without losing records that only the new topic has."""
    hint = f"Copy to an empty topic. If {new.name} has records of its own, copy them back first"
    if old.is_compacted:
        hint += (
            f". Before that, stop the producers, run --check, and send a tombstone to {old.name} "
            f"for each of its '{Finding.OUTLIVED.value}'. Then copy at once, before more "
            "tombstones expire. Otherwise an older value comes back"
        )
    return hint


def require_no_undeleted(keys: KeyList, old: Topic, new: Topic) -> None:
    """Lists `keys` and raises, unless it is empty.

    `keys` are those that the old topic has deleted, but that still have a value in the new topic.
    """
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
