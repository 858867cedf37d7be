"""Compares the records of two topics, in bounded memory even if one key has them all.

Both sides are sorted by key and content, which pairs equal records. The pairs are then sorted by
their place in the new topic, and each key is judged from its last record to its first.
"""

import marshal
import math
import struct
import time
from collections.abc import Iterable, Iterator
from contextlib import closing
from enum import Enum
from hashlib import blake2b
from itertools import chain, groupby, islice
from typing import NamedTuple

from copartition.copy._console import Meter
from copartition.copy._keys import NULL_KEY, KeyList, key_id
from copartition.copy._options import Options
from copartition.copy._sorter import Sorter
from copartition.copy._topic import Record, Topic

# This is a partition and an inverted offset, so that the last record sorts first.
_PLACE_BYTES = 12
_NOWHERE = struct.pack(">iq", -1, 0)
_RECORD = struct.Struct(">?iqq?")
_PAIR = struct.Struct(">iqiqq??")


class Finding(Enum):
    """What can be wrong with a key in the new topic."""

    MISSING = "keys with missing or changed records"
    EXTRA = "keys with extra records (doubled, aborted, changed or foreign)"
    UNDELETED = "keys that are deleted in the other topic, or were never there"
    STALE = "keys with another last value"
    REORDERED = "keys whose records are in another order"
    SCATTERED = "keys that are scattered over several partitions"
    SPLIT_ORDER = "split keys that are not in the order of their times"


class _Pair(NamedTuple):
    """A record's place in both topics. The partition is -1 where it is missing."""

    new_partition: int
    new_offset: int
    old_partition: int
    old_offset: int
    time: int
    is_tombstone: bool
    is_repeated: bool


class Comparison:
    """Finds how `new` differs from `old`. Records from the offsets `copied` on come later."""

    def __init__(self, old: Topic, new: Topic, options: Options, copied: list[int]) -> None:
        self.old, self.new, self._options, self._copied = old, new, options, copied
        self.by_last_value = old.is_compacted or (new.is_compacted and "retention" in options.allow)
        self.findings = {finding: KeyList(options.top) for finding in Finding}
        self.still_split = KeyList(options.top)
        self.old_records = self.new_records = self.keys = 0
        self.expired_in_old = self.expired_in_new = 0
        self._deleted_in_old, self._deleted_in_new = sum(old.starts), sum(new.starts)
        # Retention explains a missing record only up to these times.
        now = time.time() * 1000
        self._old_horizon = now - old.retention("ms")
        self._new_horizon = math.inf if "retention" in options.allow else self._old_horizon

    def run(self, old: Iterable[list[Record]], new: Iterable[list[Record]]) -> None:
        folder = self._options.temp_dir
        with closing(Sorter(folder)) as pairs:
            with closing(Sorter(folder)) as olds, closing(Sorter(folder)) as news:
                self._extend_horizon(self._digest(old, olds, self._copied))
                self._digest(new, news, self.new.ends)
                self.old_records, self.new_records = olds.count, news.count
                paired = _pair(_entries(olds, "pairing"), chain.from_iterable(news.batches()))
                while batch := list(islice(paired, 1000)):
                    pairs.extend(batch)
            for key, entries in groupby(_entries(pairs, "comparing"), lambda it: it[: it[0]]):
                self.keys += key != NULL_KEY
                by_last_value = self.by_last_value and key != NULL_KEY
                judge = self._judge_last_value if by_last_value else self._judge_records
                for finding, pair in judge(key, map(_unpack, entries)).items():
                    self.findings[finding].add(key, self._place(pair))

    def _digest(
        self, batches: Iterable[list[Record]], sorter: Sorter, ends: list[int]
    ) -> dict[int, int]:
        """Fills the sorter, and returns the time of each partition's first record."""
        with_headers, with_times = (it not in self._options.allow for it in ("headers", "times"))
        first_times: dict[int, int] = {}
        for records in batches:
            entries = []
            for key, value, headers, timestamp, partition, offset in records:
                first_times.setdefault(partition, timestamp)
                content = (value, with_headers and (headers or None), with_times and timestamp)
                # Version 2 has no references, so equal values give equal bytes.
                digest = blake2b(marshal.dumps(content, 2), digest_size=16).digest()
                # An equal record that is still to come must not take the pair of a copied one.
                place = _RECORD.pack(
                    offset >= ends[partition], partition, ~offset, timestamp, value is None
                )
                entries.append(key_id(key) + digest + place)
            sorter.extend(entries)
        return first_times

    def _extend_horizon(self, first_times: dict[int, int]) -> None:
        """Covers what retention.bytes or an operator has deleted from the old topic."""
        for partition, first in first_times.items():
            # After compaction the first record can be much newer than a key that was deleted.
            if self.old.starts[partition] and not self.old.is_compacted:
                self._old_horizon = max(self._old_horizon, first)
        if "expired" in self._options.allow:
            self._old_horizon = math.inf

    def _judge_records(self, key: bytes, pairs: Iterator[_Pair]) -> dict[Finding, _Pair]:
        found: dict[Finding, _Pair] = {}
        # For each old partition, these have the offset and the earliest time of the later records.
        offsets: dict[int, int] = {}
        times: dict[int, int] = {}
        new_partitions: set[int] = set()
        moved = late = expired = None
        earliest = math.inf
        for pair in pairs:
            partition = pair.old_partition
            if partition < 0:
                if self._has_expired(pair):
                    expired = pair
                else:
                    found[Finding.EXTRA] = pair
            elif self._is_to_come(pair):
                if pair.new_partition >= 0:
                    found[Finding.EXTRA] = pair
            elif pair.new_partition < 0:
                if not self._has_expired(pair):
                    found[Finding.MISSING] = pair
            elif key != NULL_KEY:
                if pair.old_offset > offsets.get(partition, math.inf):
                    found[Finding.REORDERED] = pair
                offsets[partition] = pair.old_offset
                times[partition] = min(pair.time, times.get(partition, pair.time))
                if times[partition] > earliest:
                    late = pair
                earliest = min(earliest, pair.time)
                new_partitions.add(pair.new_partition)
                if pair.new_partition != partition:
                    moved = pair
                # An expired record cannot follow a newer one that is still there.
                if (
                    expired
                    and expired.new_partition == pair.new_partition
                    and expired.time < times[partition]
                ):
                    found[Finding.EXTRA] = expired
        if len(new_partitions) > 1 and moved:
            found.pop(Finding.REORDERED, None)
            found[Finding.SCATTERED] = moved
        elif len(new_partitions) > 1:
            self.still_split.add(key)
        elif late and not found:
            found[Finding.SPLIT_ORDER] = late
        return found

    def _judge_last_value(self, key: bytes, pairs: Iterator[_Pair]) -> dict[Finding, _Pair]:
        olds: dict[int, _Pair] = {}
        news: dict[int, _Pair] = {}
        for pair in pairs:
            if pair.new_partition >= 0:
                news.setdefault(pair.new_partition, pair)
            if pair.old_partition >= 0:
                if self._is_to_come(pair):
                    return {}
                if pair.old_offset >= olds.get(pair.old_partition, pair).old_offset:
                    olds[pair.old_partition] = pair
        old, new = (
            max(it.values(), key=lambda it: (it.time, it.old_partition), default=None)
            for it in (olds, news)
        )
        if old is None or new is None:
            finding, only = Finding.MISSING if old else Finding.UNDELETED, old or new
            is_lost = only and not only.is_tombstone and not self._has_expired(only)
            return {finding: only} if only and is_lost else {}
        if not (old.is_tombstone and new.is_tombstone):
            if new not in olds.values():
                return {Finding.STALE: new}
            if new.time < old.time:
                return {Finding.SPLIT_ORDER if len(news) == 1 else Finding.STALE: new}
        if len(news) > 1:
            for partition, last in news.items():
                if not last.is_tombstone and olds.get(partition) != last:
                    return {Finding.SCATTERED: last}
            self.still_split.add(key)
        return {}

    def _is_to_come(self, pair: _Pair) -> bool:
        return pair.old_offset >= self._copied[pair.old_partition]

    def _has_expired(self, pair: _Pair) -> bool:
        """Returns whether retention explains that only one topic has a record, and counts it."""
        if pair.new_partition < 0:
            expired = pair.time <= self._new_horizon and self.expired_in_new < self._deleted_in_new
            self.expired_in_new += expired
        else:
            expired = pair.time <= self._old_horizon and self.expired_in_old < self._deleted_in_old
            expired = expired and not pair.is_repeated
            self.expired_in_old += expired
        return expired

    def _place(self, pair: _Pair) -> str:
        if pair.new_partition < 0:
            return f"({self.old.name}, partition {pair.old_partition}, offset {pair.old_offset})"
        return f"({self.new.name}, partition {pair.new_partition}, offset {pair.new_offset})"


def _entries(sorter: Sorter, step: str) -> Iterator[bytes]:
    done = 0
    with Meter(step, sorter.count) as meter:
        for batch in sorter.batches():
            yield from batch
            done += len(batch)
            meter.show(done)


def _pair(olds: Iterator[bytes], news: Iterator[bytes]) -> Iterator[bytes]:
    """Joins two sorted sides by key and digest. Yields the key's id, followed by a `_PAIR`."""
    tail, size = _RECORD.size, _RECORD.size - 1
    # No key's id starts with this byte, so it sorts last.
    end = b"\xff" * (tail + 1)
    old, new, matched = next(olds, end), next(news, end), b""
    while old != end or new != end:
        if old[:-tail] < new[:-tail]:
            yield old[: old[0]] + _NOWHERE + old[-size:] + b"\0"
            old = next(olds, end)
            continue
        start = new[: new[0]] + new[-size : _PLACE_BYTES - size]
        if old[:-tail] == new[:-tail]:
            yield start + old[-size:] + b"\0"
            old, matched = next(olds, end), new[:-tail]
        else:
            yield start + _NOWHERE + new[_PLACE_BYTES - size :] + bytes([new[:-tail] == matched])
        new = next(news, end)


def _unpack(entry: bytes) -> _Pair:
    new_partition, new_offset, old_partition, old_offset, *rest = _PAIR.unpack_from(entry, entry[0])
    return _Pair(new_partition, ~new_offset, old_partition, ~old_offset, *rest)
