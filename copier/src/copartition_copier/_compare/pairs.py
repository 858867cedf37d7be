"""Pairs the equal records of two topics, in bounded memory even if one key has them all.

Both topics are sorted by key and content, and a merge join then pairs equal records. The pairs are
sorted again by key and by their position (partition and offset) in the new topic.

The sorter compares bytes, so each entry is packed with its fields in the order of the sort:

- A record entry is the key's id (see `keys.py`), a digest of the content, and a `_RECORD`.
- A pair entry is the key's id and a `_PAIR`, which has the fields of `Pair`.

A key is split if it is on several partitions. A record's sort time is the earliest timestamp among
the record and the later records of its key on its partition. The copier merges the records of a
split key by their sort times.
"""

import marshal
import struct
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from hashlib import blake2b
from itertools import chain, groupby, islice
from typing import NamedTuple

from copartition_copier._shared.console import ProgressMeter
from copartition_copier._shared.keys import key_id
from copartition_copier._shared.options import Options
from copartition_copier._shared.sorter import ExternalSorter
from copartition_copier._shared.topic import Record

# The partition of a `Pair` for a topic that lacks the record.
ABSENT = -1

_DIGEST_BYTES = 16

# A packed position is `_MAX_PARTITION - partition` and `~offset`, so that the last record sorts
# first. `_ABSENT_POSITION` stands for a topic that lacks the record, and sorts after all others.
_MAX_PARTITION = (1 << 31) - 1
_PARTITION_BYTES = 4
_POSITION_BYTES = 12
_ABSENT_POSITION = struct.pack(">iq", -1, -1)

# The record's pairing order, its inverted sort time (or 0), its position, its timestamp, and
# whether it is a tombstone.
_RECORD = struct.Struct(">BQiqq?")
_MAX_TIME = (1 << 63) - 1
# The first two fields of a `_RECORD` only order equal records. A pair has the rest: the payload.
_ORDER_BYTES = 9
_PAYLOAD_BYTES = _RECORD.size - _ORDER_BYTES
_PAIR = struct.Struct(">iqiqq??")

# `_fill_by_sort_time` puts one of these bytes after the key's id, to mark an entry's topic.
_NEW_TAG = 0
_OLD_TAG = 1


class Pair(NamedTuple):
    """A record's position in both topics. The partition is `ABSENT` for a topic that lacks it."""

    new_partition: int
    new_offset: int
    old_partition: int
    old_offset: int
    time: int
    is_tombstone: bool
    # The record is a duplicate: both topics have it, but the new one has it more often.
    is_repeated: bool


class PairingInput(NamedTuple):
    """The records of a topic, and a function that gives a byte for a partition and an offset.

    Among equal records, those with a lower byte are paired first.
    """

    batches: Iterable[list[Record]]
    pairing_order: Callable[[int, int], int] | None


def pairs_by_key(
    old: PairingInput, new: PairingInput, options: Options
) -> Iterator[tuple[bytes, Iterator[Pair]]]:
    """Yields each key's id with its pairs, which must be consumed before the next key.

    The pairs go from the key's last record in `new` to its first. Those that `new` lacks follow.
    """
    temp_dir = options.temp_dir
    with closing(ExternalSorter(temp_dir)) as pairs:
        with (
            closing(ExternalSorter(temp_dir)) as old_sorter,
            closing(ExternalSorter(temp_dir)) as new_sorter,
        ):
            old_batches, new_batches = _pack_records(old, options), _pack_records(new, options)
            if "times" in options.allow:
                _fill_by_sort_time(old_batches, new_batches, old_sorter, new_sorter, temp_dir)
            else:
                for entries in old_batches:
                    old_sorter.extend(entries)
                for entries in new_batches:
                    new_sorter.extend(entries)

            old_entries = _read_sorted(old_sorter, "pairing")
            new_entries = chain.from_iterable(new_sorter.batches())
            _fill(pairs, _join(old_entries, new_entries))

        for key, key_entries in groupby(_read_sorted(pairs, "comparing"), _extract_key_id):
            yield key, map(_unpack_pair, key_entries)


def _extract_key_id(entry: bytes) -> bytes:
    """Returns the key id at the start of an entry. An id's first byte is its length."""
    return entry[: entry[0]]


def _pack_records(side: PairingInput, options: Options) -> Iterator[list[bytes]]:
    """Yields for each record the key's id, a digest of the content, and a `_RECORD`."""
    with_headers = "headers" not in options.allow
    with_times = "times" not in options.allow
    pairing_order, pack = side.pairing_order, _RECORD.pack
    for records in side.batches:
        entries = []
        for key, value, headers, time, partition, offset in records:
            content = (value, with_headers and (headers or None), with_times and time)
            # Version 2 of the marshal format has no object references, so equal values give equal
            # bytes.
            digest = blake2b(marshal.dumps(content, 2), digest_size=_DIGEST_BYTES).digest()
            order = pairing_order(partition, offset) if pairing_order else 0
            record = pack(order, 0, _MAX_PARTITION - partition, ~offset, time, value is None)
            entries.append(key_id(key) + digest + record)
        yield entries


def _fill_by_sort_time(
    old_batches: Iterable[list[bytes]],
    new_batches: Iterable[list[bytes]],
    old_sorter: ExternalSorter,
    new_sorter: ExternalSorter,
    temp_dir: str | None,
) -> None:
    """Fills both sorters, so that equal values of a split key pair in the order of a copy.

    With `--allow times` the digest has no timestamp, and only this order distinguishes the
    repetitions of a value. Computing it takes an extra sort, by key and position.
    """
    old_tag, new_tag = bytes([_OLD_TAG]), bytes([_NEW_TAG])

    def tag_old_record(entry: bytes) -> bytes:
        position = entry[-_PAYLOAD_BYTES:][:_POSITION_BYTES]
        return entry[: entry[0]] + old_tag + position + entry[entry[0] :]

    def tag_new_partition(entry: bytes) -> bytes:
        partition = entry[-_PAYLOAD_BYTES:][:_PARTITION_BYTES]
        return entry[: entry[0]] + new_tag + partition

    with closing(ExternalSorter(temp_dir)) as tagged:
        for entries in old_batches:
            tagged.extend([tag_old_record(entry) for entry in entries])
        for entries in new_batches:
            new_sorter.extend(entries)
            tagged.extend([tag_new_partition(entry) for entry in entries])
        _fill(old_sorter, _with_sort_times(_read_sorted(tagged, "sorting")))


def _with_sort_times(tagged: Iterator[bytes]) -> Iterator[bytes]:
    """Yields the old topic's record entries, each with the sort time that `backlog.py` defines.

    For each key, `tagged` first has entries that only name the key's partitions in the new topic.
    The old topic's records follow partition by partition, each from its last record to its first.
    """
    for key, entries in groupby(tagged, _extract_key_id):
        new_partitions = set()
        current_group, earliest = (-1, 0), 0
        for entry in entries:
            if entry[len(key)] == _NEW_TAG:
                new_partitions.add(entry)
                continue

            record = _RECORD.unpack(entry[-_RECORD.size :])
            pairing_order, _, partition, offset, time, is_tombstone = record
            if (partition, pairing_order) == current_group:
                earliest = min(earliest, time)
            else:
                current_group, earliest = (partition, pairing_order), time

            # A key that is still split in the new topic was not merged by its timestamps.
            order = _MAX_TIME - earliest if len(new_partitions) < 2 else 0
            digest = entry[-_RECORD.size - _DIGEST_BYTES : -_RECORD.size]
            packed = _RECORD.pack(pairing_order, order, partition, offset, time, is_tombstone)
            yield key + digest + packed


def _fill(sorter: ExternalSorter, entries: Iterator[bytes]) -> None:
    """Adds entries to a sorter in small batches, so that they are never all in memory."""
    while batch := list(islice(entries, 1000)):
        sorter.extend(batch)


def _read_sorted(sorter: ExternalSorter, step: str) -> Iterator[bytes]:
    """Yields a sorter's entries in order, and shows a progress meter with the name `step`."""
    done = 0
    with ProgressMeter(step, sorter.count) as meter:
        for batch in sorter.batches():
            yield from batch
            done += len(batch)
            meter.show(done)


def _join(old_entries: Iterator[bytes], new_entries: Iterator[bytes]) -> Iterator[bytes]:
    """Joins the sorted record entries of both topics by key and digest, and yields pair entries."""
    record_bytes = _RECORD.size
    not_repeated = b"\0"
    # This stands for an exhausted topic. No key's id starts with its byte, so it sorts last.
    end = b"\xff" * (record_bytes + 1)
    old, new = next(old_entries, end), next(new_entries, end)
    last_matched = b""

    while old != end or new != end:
        # The content is the key's id and the digest.
        old_content, new_content = old[:-record_bytes], new[:-record_bytes]
        if old_content < new_content:
            # Only the old topic has this record.
            yield old[: old[0]] + _ABSENT_POSITION + old[-_PAYLOAD_BYTES:] + not_repeated
            old = next(old_entries, end)
            continue

        new_payload = new[-_PAYLOAD_BYTES:]
        key_and_new_position = new[: new[0]] + new_payload[:_POSITION_BYTES]
        if old_content == new_content:
            yield key_and_new_position + old[-_PAYLOAD_BYTES:] + not_repeated
            old = next(old_entries, end)
            last_matched = new_content
        else:
            # Only the new topic has this record, or has it more often than the old topic.
            time_and_tombstone = new_payload[_POSITION_BYTES:]
            is_repeated = bytes([new_content == last_matched])
            yield key_and_new_position + _ABSENT_POSITION + time_and_tombstone + is_repeated
        new = next(new_entries, end)


def _unpack_pair(entry: bytes) -> Pair:
    """Returns the pair of a pair entry, and undoes the inversion of its positions."""
    fields = _PAIR.unpack_from(entry, entry[0])
    new, new_offset, old, old_offset, time, is_tombstone, is_repeated = fields
    new_partition = ABSENT if new < 0 else _MAX_PARTITION - new
    old_partition = ABSENT if old < 0 else _MAX_PARTITION - old
    return Pair(
        new_partition, ~new_offset, old_partition, ~old_offset, time, is_tombstone, is_repeated
    )
