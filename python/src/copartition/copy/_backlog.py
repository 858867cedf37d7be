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

from copartition.copy._console import ProgressMeter
from copartition.copy._keys import NULL_KEY, KeyList, key_id
from copartition.copy._sorter import ExternalSorter, SpoolFile
from copartition.copy._topic import Record

# Bytes sort like unsigned numbers, and a time can be negative.
_TIME_BIAS = 1 << 63
_RANK = struct.Struct(">QIQ")
_RANK_BYTES = _RANK.size
# An entry of the first sort is the key's id, this struct and the content. The struct has the
# partition, the inverted offset (so that a key's last record comes first) and the timestamp.
_ENTRY_HEADER = struct.Struct(">Iqq")
# Larger records stay in a file of their own, and only their position is sorted.
_MAX_INLINE_BYTES = 256
_CHECKPOINTS_PER_PARTITION = 500
_MAX_TIMES_PER_KEY = 100_000
# No key's id starts with this byte, so it sorts last.
_AFTER_ALL_KEYS = b"\xff"


def sort_time(rank: bytes) -> int:
    return int(_RANK.unpack(rank)[0]) - _TIME_BIAS


class Backlog:
    """Takes the records between `starts` and `ends`, and returns them by rank."""

    def __init__(self, starts: list[int], ends: list[int], temp_dir: str | None, top: int) -> None:
        self._by_key, self._by_rank, self._large_records = (
            ExternalSorter(temp_dir),
            ExternalSorter(temp_dir),
            SpoolFile(temp_dir),
        )
        self._written = ExternalSorter(temp_dir)
        # These are the keys that a second read has found, and the offsets at which it started.
        self._remaining_keys = ExternalSorter(temp_dir)
        self._reread_from: list[int] | None = None
        self._checkpoint_steps = [
            (end - start) // _CHECKPOINTS_PER_PARTITION
            for start, end in zip(starts, ends, strict=True)
        ]
        self._next_checkpoint = list(starts)
        self._newest_times = [-_TIME_BIAS] * len(starts)
        # Records are written by rank, but the progress needs offsets. Checkpoints translate: each
        # is an offset of a partition, with the newest timestamp before that offset.
        self._checkpoints = [(array("q", [start]), array("q", [-_TIME_BIAS])) for start in starts]
        self.split_keys, self.unordered_keys = KeyList(top), KeyList(top)
        self.late_keys = KeyList(top)
        # This is the most by which a record's time is behind an earlier record of its partition.
        self.lag = 0

    @property
    def read_count(self) -> int:
        return self._by_key.count

    @property
    def uncopied_count(self) -> int:
        return self._by_rank.count

    def add(
        self, records: list[Record], new_partitions: list[int], check_size: Callable[[bytes], None]
    ) -> None:
        """Adds records with their new partitions. Those of a partition must come in its order."""
        entries = []
        next_checkpoint, newest = self._next_checkpoint, self._newest_times
        pack, dumps = _ENTRY_HEADER.pack, marshal.dumps
        for record, new_partition in zip(records, new_partitions, strict=True):
            key, value, headers, time, partition, offset = record
            if offset >= next_checkpoint[partition]:
                next_checkpoint[partition] = offset + self._checkpoint_steps[partition]
                offsets, times = self._checkpoints[partition]
                offsets.append(offset)
                times.append(newest[partition])
            if time > newest[partition]:
                newest[partition] = time
            elif time < newest[partition] - self.lag:
                self.lag = newest[partition] - time
            content = dumps((key, value, headers, time, new_partition), 2)
            if len(content) > _MAX_INLINE_BYTES:
                check_size(content)
                content = self._large_records.append(content).to_bytes(8)
            entries.append(key_id(key) + pack(partition, ~offset, time) + content)
        self._by_key.extend(entries)

    def add_already_written(self, records: list[Record], origin: int) -> None:
        """Adds records that the new topic already has, so that `sort` can find late records.

        Origin 0 means that they were copied from their partition of the old topic. The records that
        follow them there are in order, whatever their timestamps. With any other origin, they count
        as being from another partition than every uncopied record.
        """
        self._written.extend(
            [
                key_id(key) + _ENTRY_HEADER.pack(origin << 30 | partition, ~offset, time)
                for key, _, _, time, partition, offset in records
                if key is not None
            ]
        )

    def add_second_read(self, batches: Iterable[list[Record]], starts: list[int]) -> None:
        """Takes a second read from `starts` on. `sort` drops the values of keys that it lacks.

        Such a key is deleted, or has a newer record that the next round copies. Tombstones are
        kept, and so are the records before `starts`, which retention has deleted in the meantime.
        """
        self._reread_from = starts
        for records in batches:
            self._remaining_keys.extend(list({key_id(record[0]) for record in records}))

    def sort(self, after: bytes, *, drop_late: bool = False) -> None:
        """Ranks the records, and finds split and late keys.

        Records up to the rank `after` are dropped, since an interrupted run has copied them. With
        `drop_late`, so are late records, which would overwrite a newer value.
        """
        written = self._last_written_times()
        written_key, written_times = next(written)
        newer: dict[int, int] | None = None
        late_key = b""
        unpack, pack, size = _ENTRY_HEADER.unpack_from, _RANK.pack, _ENTRY_HEADER.size
        # A key's entries come partition by partition, each from its last record to its first. So
        # `earliest`, the lowest timestamp so far on the partition `on`, is the record's sort time.
        key, on, earliest, done = NULL_KEY, -1, 0, 0
        is_split = is_unordered = False
        partition_at: dict[int, int] = {}
        with ProgressMeter("sorting", self.read_count) as meter:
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
                            or len(partition_at) > _MAX_TIMES_PER_KEY
                        )
                    rank = pack(earliest + _TIME_BIAS, partition, ~inverted)
                    if rank <= after:
                        continue
                    # A record that follows the key's newest value on its partition replaces it.
                    age = max(earliest, newer.get(on, -1)) if newer and drop_late else earliest
                    if newer and earliest >= 0 and any(age < newer[it] for it in newer if it != on):
                        if late_key != key:
                            self.late_keys.add(late_key := key)
                        if drop_late:
                            continue
                    ranked.append(rank + entry[length + size :])
                self._by_rank.extend(ranked)
                done += len(batch)
                meter.show(done)
        if is_split:
            self._add_split(key, is_unordered or min(partition_at) < 0)
        self._by_key.close()
        self._remaining_keys.close()

    def chunks(self, max_records: int, max_bytes: int) -> Iterator[tuple[list[bytes], bytes]]:
        """Yields records and the rank of the last one, after which a transaction can end.

        A record is its key, value, headers, time and new partition, marshalled.
        """
        contents, size, entry = [], 0, b""
        for batch in self._by_rank.batches():
            for entry in batch:
                content = entry[_RANK_BYTES:]
                # A position starts with a zero, and a marshalled tuple does not.
                if not content[0]:
                    content = self._large_records.read(int.from_bytes(content))
                contents.append(content)
                size += len(content)
                if size >= max_bytes or len(contents) == max_records:
                    yield contents, entry[:_RANK_BYTES]
                    contents, size = [], 0
        if contents:
            yield contents, entry[:_RANK_BYTES]

    def resume_offsets(self, rank: bytes) -> list[int]:
        """Returns an offset per partition before which all records have a lower rank."""
        time = sort_time(rank)
        return [offsets[bisect_left(times, time, 1) - 1] for offsets, times in self._checkpoints]

    def close(self) -> None:
        for file in (
            self._by_key,
            self._by_rank,
            self._large_records,
            self._written,
            self._remaining_keys,
        ):
            file.close()

    def _kept_batches(self) -> Iterator[list[bytes]]:
        """Yields the entries by key, without the values that `add_second_read` has ruled out."""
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
                if remaining_key == key or not self._is_value_at_or_after(entry, self._reread_from):
                    kept.append(entry)
            yield kept

    def _is_value_at_or_after(self, entry: bytes, starts: list[int]) -> bool:
        """Returns whether an entry of the first sort has a value, and is not before `starts`."""
        partition, inverted, _ = _ENTRY_HEADER.unpack_from(entry, entry[0])
        content = entry[entry[0] + _ENTRY_HEADER.size :]
        if not content[0]:
            content = self._large_records.read(int.from_bytes(content))
        _, value, *_ = marshal.loads(content)
        return value is not None and ~inverted >= starts[partition]

    def _last_written_times(self) -> Iterator[tuple[bytes, dict[int, int]]]:
        """Yields each written key, with the time of its last record on each partition."""
        entries = chain.from_iterable(self._written.batches())
        for key, found in groupby(entries, lambda it: it[: it[0]]):
            times: dict[int, int] = {}
            for entry in found:
                partition, _, time = _ENTRY_HEADER.unpack_from(entry, len(key))
                times.setdefault(partition, time)
            yield key, times
        yield _AFTER_ALL_KEYS, {}

    def _add_split(self, key: bytes, is_unordered: bool) -> None:
        (self.unordered_keys if is_unordered else self.split_keys).add(key)
