"""Places keys like a tool that does not hash the key itself, such as Maxwell."""

from copartition import Error, Partitioner, _native
from copartition.copy._console import NEEDS_ANALYSIS, CannotTell, CopyError, note

# A program can pass its key as these, and then the key's own bytes are hashed.
_KEY_ITSELF = ("key", "partition_key", "fields")


def is_derived(partitioner: Partitioner) -> bool:
    """Returns whether the hashed bytes must be taken out of each key."""
    return partitioner.hashed_input not in _KEY_ITSELF


def place(partitioner: Partitioner, keys: list[bytes | None]) -> list[int | None]:
    """Returns the partition of each key, or None if the producers put it anywhere."""
    if not is_derived(partitioner):
        return partitioner.partition_batch(keys)
    if not hasattr(_native, "place_records"):
        raise CopyError(f"{partitioner.name} {NEEDS_ANALYSIS}")
    try:
        return _native.place_records(keys, partitioner.partitions, partitioner.name)
    except Error as error:
        raise CannotTell(
            f"{partitioner.name} hashes what its setting {partitioner.input_setting} chooses, "
            "and the keys do not contain that. Name a partitioner that hashes the key with -P"
        ) from error


def tell_input(partitioner: Partitioner) -> None:
    """Prints what the partitioner hashes, unless that is the key."""
    if hasattr(_native, "input_note") and (text := _native.input_note(partitioner.name)):
        note(text)
