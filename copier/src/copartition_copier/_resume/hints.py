"""Hints and refusals that several of the topic copier's modules share."""

from copartition_copier._compare.comparison import Finding
from copartition_copier._shared.console import CannotTellError, CopyError
from copartition_copier._shared.keys import KeyList
from copartition_copier._shared.topic import Topic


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


def require_min_isr(topic: Topic) -> None:
    """Raises if a check cannot see all acknowledged records of a topic."""
    if topic.under_min_isr:
        raise CannotTellError(format_hidden_records(topic))


def format_under_min_isr(topic: Topic) -> str:
    """Names the partitions of a topic that have too few in-sync replicas."""
    noun = "partition" if len(topic.under_min_isr) == 1 else "partitions"
    return (
        f"{topic.name} has fewer in-sync replicas than min.insync.replicas on {noun} "
        f"{', '.join(map(str, topic.under_min_isr))}"
    )


def format_hidden_records(topic: Topic) -> str:
    """Returns the warning for a reader of a topic with too few in-sync replicas."""
    return (
        f"{format_under_min_isr(topic)}. Kafka hides records that were written there "
        "with acks=1. When the replicas are in sync, copy and check again"
    )


def format_count_and_example(keys: KeyList) -> str:
    """Returns the number of keys and an example, such as `3, such as user-1`."""
    return f"{keys.count:,}, such as {keys.names[0]}"
