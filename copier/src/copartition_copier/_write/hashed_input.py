"""Partitions keys also for producers that hash only a part of the key, such as Maxwell.

For example, Maxwell by default hashes the database name, which is one field of its JSON key.
"""

from collections.abc import Sequence

from copartition import Error, Partitioner, _native
from copartition_copier._shared.console import (
    NEEDS_ANALYSIS,
    CannotTellError,
    CopyError,
    print_note,
)

# The values of `Partitioner.hashed_input` for which a producer can pass the record's key, so that
# the key's own bytes are hashed.
_WHOLE_KEY_INPUTS = ("key", "partition_key", "fields")


def hashes_part_of_key(partitioner: Partitioner) -> bool:
    """Returns whether the bytes that the partitioner hashes must be extracted from each key."""
    return partitioner.hashed_input not in _WHOLE_KEY_INPUTS


def partition_keys(partitioner: Partitioner, keys: Sequence[bytes | None]) -> list[int | None]:
    """Returns the partition of each key, or None where the partitioner does not assign one.

    Raises `CannotTellError` if the keys do not contain what the partitioner hashes.
    """
    if not hashes_part_of_key(partitioner):
        return partitioner.partition_batch(keys)
    if not hasattr(_native, "place_records"):
        raise CopyError(f"{partitioner.name} {NEEDS_ANALYSIS}")
    try:
        return _native.place_records(list(keys), partitioner.partitions, partitioner.name)
    except Error as error:
        raise CannotTellError(
            f"{partitioner.name} hashes what its setting {partitioner.input_setting} chooses, "
            "and the keys do not contain that. Name a partitioner that hashes the key with -P"
        ) from error


def print_hashed_input(partitioner: Partitioner) -> None:
    """Prints what the partitioner hashes, unless that is the key."""
    if hasattr(_native, "input_note") and (text := _native.input_note(partitioner.name)):
        print_note(text)
