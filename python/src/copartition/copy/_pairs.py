"""Pairs the equal records of two topics, in bounded memory even if one key has them all.

Both sides are sorted by key and content, which pairs equal records. The pairs are then sorted by
their place in the new topic.

The sorter compares bytes, so each entry is packed with its fields in the order of the sort:

- A record is the key's id, a digest of the content, and a `_RECORD`.
- A pair is the key's id and a `_PAIR`, which has the fields of `Pair`.
"""

import marshal
import struct
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from hashlib import blake2b
from itertools import chain, groupby, islice
from typing import NamedTuple

from copartition.copy._console import ProgressMeter
from copartition.copy._keys import key_id
from copartition.copy._options import Options
from copartition.copy._sorter import ExternalSorter
from copartition.copy._topic import Record

_DIGEST_BYTES = 16
# A place is a partition and an offset. Both are inverted, so that the last record sorts first.
_POSITION_BYTES = 12
_ABSENT_POSITION = struct.pack(">iq", -1, -1)
# This has whether the record is uncopied, its inverted sort time, place, time, and tombstone flag.
_RECORD = struct.Struct(">?Qiqq?")
# The first two fields of a `_RECORD` only order equal records, and are left out of a pair.
_ORDER_BYTES = 9
_MAX_PARTITION = (1 << 31) - 1
_PAIR = struct.Struct(">iqiqq??")


class Pair(NamedTuple):
    """A record's place in both topics. The partition is -1 where it is missing."""

    new_partition: int
    new_offset: int
    old_partition: int
    old_offset: int
    time: int
    is_tombstone: bool
    # The record is a duplicate: both topics have it, but the new one has it more often.
    is_repeated: bool


class PairingInput(NamedTuple):
    """The records of a topic, and a test of whether a partition and offset are still uncopied."""

    batches: Iterable[list[Record]]
    is_uncopied: Callable[[int, int], bool] | None


def pairs_by_key(
    old: PairingInput, new: PairingInput, options: Options
) -> Iterator[tuple[bytes, Iterator[Pair]]]:
    """Yields each key's id with its pairs: from the last one in `new` to those that it lacks."""
    temp_dir = options.temp_dir
    with closing(ExternalSorter(temp_dir)) as pairs:
        with closing(ExternalSorter(temp_dir)) as olds, closing(ExternalSorter(temp_dir)) as news:
            if "times" in options.allow:
                _fill_by_sort_time(
                    _pack_records(old, options), _pack_records(new, options), olds, news, temp_dir
                )
            else:
                for side, sorter in ((old, olds), (new, news)):
                    for entries in _pack_records(side, options):
                        sorter.extend(entries)
            _fill(pairs, _join(_read_sorted(olds, "pairing"), chain.from_iterable(news.batches())))
        for key, found in groupby(_read_sorted(pairs, "comparing"), lambda it: it[: it[0]]):
            yield key, map(_unpack, found)


def _pack_records(side: PairingInput, options: Options) -> Iterator[list[bytes]]:
    """Yields for each record the key's id, a digest of the content, and a `_RECORD`."""
    with_headers, with_times = (it not in options.allow for it in ("headers", "times"))
    is_uncopied, pack = side.is_uncopied, _RECORD.pack
    for records in side.batches:
        entries = []
        for key, value, headers, time, partition, offset in records:
            content = (value, with_headers and (headers or None), with_times and time)
            # Version 2 has no references, so equal values give equal bytes.
            digest = blake2b(marshal.dumps(content, 2), digest_size=_DIGEST_BYTES).digest()
            # Among equal records, uncopied ones sort last, so that the copied ones are paired
            # first.
            is_later = is_uncopied and is_uncopied(partition, offset)
            record = pack(is_later, 0, _MAX_PARTITION - partition, ~offset, time, value is None)
            entries.append(key_id(key) + digest + record)
        yield entries


def _fill_by_sort_time(
    old: Iterable[list[bytes]],
    new: Iterable[list[bytes]],
    olds: ExternalSorter,
    news: ExternalSorter,
    temp_dir: str | None,
) -> None:
    """Fills both sorters, so that equal values of a split key pair in the order of a copy.

    Without times in the digest, only this order tells the repetitions of a value apart.
    """
    start = _ORDER_BYTES - _RECORD.size

    def by_place(entry: bytes, side: bytes) -> bytes:
        return entry[: entry[0]] + side + entry[start:][:_POSITION_BYTES] + entry[entry[0] :]

    with closing(ExternalSorter(temp_dir)) as both:
        for entries in old:
            both.extend([by_place(it, b"\1") for it in entries])
        for entries in new:
            news.extend(entries)
            both.extend([it[: it[0]] + b"\0" + it[start:][:4] for it in entries])
        _fill(olds, _with_sort_times(_read_sorted(both, "sorting")))


def _with_sort_times(entries: Iterator[bytes]) -> Iterator[bytes]:
    """Yields the old topic's records, each with the sort time that `_backlog.py` defines.

    The byte after the key's id is 1 for such a record. It is 0 for an entry that only names a
    partition of the key in the new topic, so those entries come first.
    """
    for key, found in groupby(entries, lambda it: it[: it[0]]):
        new_partitions, on, earliest = set(), -1, 0
        for entry in found:
            if not entry[len(key)]:
                new_partitions.add(entry)
                continue
            is_later, _, partition, offset, time, is_null = _RECORD.unpack(entry[-_RECORD.size :])
            on, earliest = partition, min(earliest, time) if partition == on else time
            # A key that is still split was not merged by its times.
            order = (1 << 63) - 1 - earliest if len(new_partitions) < 2 else 0
            digest = entry[-_RECORD.size - _DIGEST_BYTES : -_RECORD.size]
            yield key + digest + _RECORD.pack(is_later, order, partition, offset, time, is_null)


def _fill(sorter: ExternalSorter, entries: Iterator[bytes]) -> None:
    while batch := list(islice(entries, 1000)):
        sorter.extend(batch)


def _read_sorted(sorter: ExternalSorter, step: str) -> Iterator[bytes]:
    done = 0
    with ProgressMeter(step, sorter.count) as meter:
        for batch in sorter.batches():
            yield from batch
            done += len(batch)
            meter.show(done)


def _join(olds: Iterator[bytes], news: Iterator[bytes]) -> Iterator[bytes]:
    """Joins two sorted sides by key and digest. Yields the key's id, followed by a `_PAIR`."""
    tail, size = _RECORD.size, _RECORD.size - _ORDER_BYTES
    # No key's id starts with this byte, so it sorts last.
    end = b"\xff" * (tail + 1)
    old, new, matched = next(olds, end), next(news, end), b""
    while old != end or new != end:
        if old[:-tail] < new[:-tail]:
            yield old[: old[0]] + _ABSENT_POSITION + old[-size:] + b"\0"
            old = next(olds, end)
            continue
        start = new[: new[0]] + new[-size : _POSITION_BYTES - size]
        if old[:-tail] == new[:-tail]:
            yield start + old[-size:] + b"\0"
            old, matched = next(olds, end), new[:-tail]
        else:
            yield (
                start
                + _ABSENT_POSITION
                + new[_POSITION_BYTES - size :]
                + bytes([new[:-tail] == matched])
            )
        new = next(news, end)


def _unpack(entry: bytes) -> Pair:
    new, new_offset, old, old_offset, time, is_null, is_repeated = _PAIR.unpack_from(
        entry, entry[0]
    )
    new, old = -1 if new < 0 else _MAX_PARTITION - new, -1 if old < 0 else _MAX_PARTITION - old
    return Pair(new, ~new_offset, old, ~old_offset, time, is_null, is_repeated)
