"""The records of one round of a copy, on disk, in the order in which they are written.

A record's rank is its sort time, partition and offset. The sort time is the earliest time among the
record and the later records of its key on its partition. This has three effects:

- A key's records from one partition keep their order, whatever their times are.
- The records of a split key are merged by their own times. Other keys have no influence.
- Retention and compaction remove a key's earlier records, so they change no rank. A later run can
  therefore continue after the rank that an interrupted one has stored.

A key is split if it is on several partitions of the old topic.
A record is late if the new topic has a newer one of its key from another partition or producer.
"""

import marshal
import struct
from array import array
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator
from itertools import chain, groupby

from copartition.copy._console import Meter
from copartition.copy._keys import NULL_KEY, KeyList, key_id
from copartition.copy._sorter import Sorter, Spool
from copartition.copy._topic import Record

# Bytes sort like unsigned numbers, and a time can be negative.
_BIAS = 1 << 63
_RANK = struct.Struct(">QIQ")
_RANK_BYTES = _RANK.size
# An entry of the first sort is the key's id, this struct and the content. The struct has the
# partition, the inverted offset (so that a key's last record comes first) and the timestamp.
_PLACE = struct.Struct(">Iqq")
# Larger records stay in a file of their own, and only their position is sorted.
_INLINE_BYTES = 256
_CHECKPOINTS = 500
_MOST_TIMES_PER_KEY = 100_000
# No key's id starts with this byte, so it sorts last.
_AFTER_ALL_KEYS = b"\xff"


def sort_time(rank: bytes) -> int:
    return int(_RANK.unpack(rank)[0]) - _BIAS


class Backlog:
    """Takes the records between `starts` and `ends`, and returns them by rank."""

    def __init__(self, starts: list[int], ends: list[int], folder: str | None, top: int) -> None:
        self._by_key, self._by_rank, self._large = Sorter(folder), Sorter(folder), Spool(folder)
        self._written = Sorter(folder)
        # These are the keys that a second read has found, and the offsets at which it started.
        self._remaining_keys = Sorter(folder)
        self._reread_from: list[int] | None = None
        self._steps = [
            (end - start) // _CHECKPOINTS for start, end in zip(starts, ends, strict=True)
        ]
        self._next_checkpoint = list(starts)
        self._newest = [-_BIAS] * len(starts)
        # Records are written by rank, but the progress needs offsets. Checkpoints translate: each
        # is an offset of a partition, with the newest timestamp before that offset.
        self._checkpoints = [(array("q", [start]), array("q", [-_BIAS])) for start in starts]
        self.split, self.unordered = KeyList(top), KeyList(top)
        self.late = KeyList(top)
        # This is the most by which a record's time is behind an earlier record of its partition.
        self.lag = 0

    @property
    def read(self) -> int:
        return self._by_key.count

    @property
    def uncopied(self) -> int:
        return self._by_rank.count

    def add(
        self, records: list[Record], targets: list[int], check_size: Callable[[bytes], None]
    ) -> None:
        """Adds records with their new partitions. Those of a partition must come in its order."""
        entries = []
        next_checkpoint, newest = self._next_checkpoint, self._newest
        pack, dumps = _PLACE.pack, marshal.dumps
        for record, target in zip(records, targets, strict=True):
            key, value, headers, time, partition, offset = record
            if offset >= next_checkpoint[partition]:
                next_checkpoint[partition] = offset + self._steps[partition]
                offsets, times = self._checkpoints[partition]
                offsets.append(offset)
                times.append(newest[partition])
            if time > newest[partition]:
                newest[partition] = time
            elif time < newest[partition] - self.lag:
                self.lag = newest[partition] - time
            content = dumps((key, value, headers, time, target), 2)
            if len(content) > _INLINE_BYTES:
                check_size(content)
                content = self._large.append(content).to_bytes(8)
            entries.append(key_id(key) + pack(partition, ~offset, time) + content)
        self._by_key.extend(entries)

    def add_written(self, records: list[Record], origin: int) -> None:
        """Adds records that the new topic already has, so that `sort` can find late records.

        Origin 0 means that they were copied from their partition of the old topic. The records that
        follow them there are in order, whatever their timestamps. With any other origin, they count
        as being from another partition than every uncopied record.
        """
        self._written.extend(
            [
                key_id(key) + _PLACE.pack(origin << 30 | partition, ~offset, time)
                for key, _, _, time, partition, offset in records
                if key is not None
            ]
        )

    def keep_values_of(self, batches: Iterable[list[Record]], starts: list[int]) -> None:
        """Takes a second read from `starts` on. `sort` drops the values of keys that it lacks.

        Such a key is deleted, or has a newer record that the next round copies. Tombstones are
        kept, and so are the records before `starts`, which retention has deleted in the meantime.
        """
        self._reread_from = starts
        for records in batches:
            self._remaining_keys.extend(list({key_id(record[0]) for record in records}))

    def sort(self, after: bytes, *, drops_late: bool = False) -> None:
        """Ranks the records, and finds split and late keys.

        Records up to the rank `after` are dropped, since an interrupted run has copied them. With
        `drops_late`, so are late records, which would overwrite a newer value.
        """
        written = self._last_written()
        written_key, written_times = next(written)
        newer: dict[int, int] | None = None
        late_key = b""
        unpack, pack, size = _PLACE.unpack_from, _RANK.pack, _PLACE.size
        # A key's entries come partition by partition, each from its last record to its first. So
        # `earliest`, the lowest timestamp so far on the partition `on`, is the record's sort time.
        key, on, earliest, done = NULL_KEY, -1, 0, 0
        is_split = is_unordered = False
        partition_at: dict[int, int] = {}
        with Meter("sorting", self.read) as meter:
            for batch in self._kept_batches():
                ranked = []
                for entry in batch:
                    length = entry[0]
                    partition, inverted, time = unpack(entry, length)
                    if entry[:length] != key:
                        if is_split:
                            self._add_split(key, is_unordered or min(partition_at) < 0)
                        key, on, earliest = entry[:length], partition, time
                        is_split = is_unordered = False
                        partition_at = {time: partition}
                        while written_key < key:
                            written_key, written_times = next(written)
                        newer = written_times if written_key == key else None
                    else:
                        if partition != on:
                            on, earliest, is_split = partition, time, key != NULL_KEY
                        elif time < earliest:
                            earliest = time
                        # Timestamps cannot order a split key if they go back within a partition, or
                        # if two partitions have the same one. With too many, that is not checked.
                        is_unordered = (
                            is_unordered
                            or time > earliest
                            or partition_at.setdefault(time, partition) != partition
                            or len(partition_at) > _MOST_TIMES_PER_KEY
                        )
                    rank = pack(earliest + _BIAS, partition, ~inverted)
                    if rank <= after:
                        continue
                    # A record that follows the key's newest value on its partition replaces it.
                    age = max(earliest, newer.get(on, -1)) if newer and drops_late else earliest
                    if newer and earliest >= 0 and any(age < newer[it] for it in newer if it != on):
                        if late_key != key:
                            self.late.add(late_key := key)
                        if drops_late:
                            continue
                    ranked.append(rank + entry[length + size :])
                self._by_rank.extend(ranked)
                done += len(batch)
                meter.show(done)
        if is_split:
            self._add_split(key, is_unordered or min(partition_at) < 0)
        self._by_key.close()
        self._remaining_keys.close()

    def transactions(
        self, most_records: int, most_bytes: int
    ) -> Iterator[tuple[list[bytes], bytes]]:
        """Yields records and the rank of the last one, after which a transaction can end.

        A record is its key, value, headers, time and new partition, marshalled.
        """
        contents, size, entry = [], 0, b""
        for batch in self._by_rank.batches():
            for entry in batch:
                content = entry[_RANK_BYTES:]
                # A position starts with a zero, and a marshalled tuple does not.
                if not content[0]:
                    content = self._large.read(int.from_bytes(content))
                contents.append(content)
                size += len(content)
                if size >= most_bytes or len(contents) == most_records:
                    yield contents, entry[:_RANK_BYTES]
                    contents, size = [], 0
        if contents:
            yield contents, entry[:_RANK_BYTES]

    def offsets(self, rank: bytes) -> list[int]:
        """Returns an offset per partition before which all records have a lower rank."""
        time = sort_time(rank)
        return [offsets[bisect_left(times, time, 1) - 1] for offsets, times in self._checkpoints]

    def close(self) -> None:
        for file in (self._by_key, self._by_rank, self._large, self._written, self._remaining_keys):
            file.close()

    def _kept_batches(self) -> Iterator[list[bytes]]:
        """Yields the entries by key, without the values that `keep_values_of` has ruled out."""
        if self._reread_from is None:
            yield from self._by_key.batches()
            return
        remaining, remaining_key = chain.from_iterable(self._remaining_keys.batches()), b""
        for batch in self._by_key.batches():
            kept = []
            for entry in batch:
                key = entry[: entry[0]]
                while remaining_key < key:
                    remaining_key = next(remaining, _AFTER_ALL_KEYS)
                if remaining_key == key or not self._is_value_from(entry, self._reread_from):
                    kept.append(entry)
            yield kept

    def _is_value_from(self, entry: bytes, starts: list[int]) -> bool:
        """Returns whether an entry of the first sort has a value, and is not before `starts`."""
        partition, inverted, _ = _PLACE.unpack_from(entry, entry[0])
        content = entry[entry[0] + _PLACE.size :]
        if not content[0]:
            content = self._large.read(int.from_bytes(content))
        _, value, *_ = marshal.loads(content)
        return value is not None and ~inverted >= starts[partition]

    def _last_written(self) -> Iterator[tuple[bytes, dict[int, int]]]:
        """Yields each written key, with the time of its last record on each partition."""
        entries = chain.from_iterable(self._written.batches())
        for key, found in groupby(entries, lambda it: it[: it[0]]):
            times: dict[int, int] = {}
            for entry in found:
                partition, _, time = _PLACE.unpack_from(entry, len(key))
                times.setdefault(partition, time)
            yield key, times
        yield _AFTER_ALL_KEYS, {}

    def _add_split(self, key: bytes, is_unordered: bool) -> None:
        (self.unordered if is_unordered else self.split).add(key)
