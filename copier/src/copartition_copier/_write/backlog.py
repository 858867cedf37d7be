"""Sorts the records of one round of a copy on disk, into the order in which they are written.

That order is the rank: a record's sort time, partition and offset. The sort time is the earliest
timestamp among the record and the later records of its key on its partition. For example, a key's
timestamps 5, 9, 7 on one partition give the sort times 5, 7, 7. This has three effects:

- A key's records from one partition keep their order, whatever their timestamps are.
- The records of a split key are merged by their own timestamps. Other keys have no influence.
- Retention and compaction remove a key's earlier records, so they change no rank. A later run can
  therefore continue after the rank that an interrupted one has stored.

Records are sorted twice: first by key, to compute the sort times, and then by rank.

A key is split if it is on several partitions of the old topic. A record is late if the new topic
has a newer one of its key from another partition or producer. If that one has the origin
`EARLIER_ROUND`, the record is merely delayed, and belongs after it (see `rounds.py`).
"""

import marshal
import struct
from array import array
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator
from enum import IntEnum
from itertools import chain, groupby

from copartition_copier._shared.console import ProgressMeter
from copartition_copier._shared.keys import NULL_KEY, KeyList, key_id
from copartition_copier._shared.sorter import ExternalSorter, SpoolFile
from copartition_copier._shared.topic import KEY, Record

# Added to a timestamp before it is packed, since bytes sort as unsigned and a time can be negative.
_TIME_BIAS = 1 << 63
# A rank: the biased sort time, the partition and the offset.
_RANK = struct.Struct(">QIQ")
_RANK_BYTES = _RANK.size
# An entry of the sort by key is the key's id, this header and the content. The header has the
# partition, the inverted offset (so that a key's last record comes first) and the timestamp.
_ENTRY_HEADER = struct.Struct(">Iqq")
# Larger contents go to a separate file, and the entry has only their position there. A position has
# 8 bytes and starts with a zero byte, which a marshalled tuple never does.
_MAX_INLINE_BYTES = 256
# More checkpoints let an interrupted round resume closer to where it stopped, and take more memory.
_CHECKPOINTS_PER_PARTITION = 500
# Limits the memory for finding equal timestamps. A split key with more is reported as unordered.
_MAX_TIMES_PER_KEY = 100_000
# No key's id starts with this byte, so it sorts last.
_AFTER_ALL_KEYS = b"\xff"


# An `Origin` is stored above this many bits of a partition number.
_ORIGIN_SHIFT = 30


class Origin(IntEnum):
    """Where a record came from that the new topic already has.

    A `COPIED` or `EARLIER_ROUND` record counts as being from its own partition of the old topic.
    The records that follow it there are never late, whatever their timestamps. The other origins
    count as another partition than that of every uncopied record.
    """

    # The record is before the progress's offsets, and only its timestamp orders it.
    COPIED = 0
    # The record is in the old topic, in one of the progress's skipped ranges.
    SKIPPED = 1
    # Another producer wrote the record to the new topic.
    FOREIGN = 2
    # The record reached the old topic before every uncopied one, and the order of arrival applies.
    EARLIER_ROUND = 3


_EARLIER_ROUND_BITS = Origin.EARLIER_ROUND << _ORIGIN_SHIFT


def sort_time(rank: bytes) -> int:
    """Returns the sort time of a rank, in milliseconds."""
    return int(_RANK.unpack(rank)[0]) - _TIME_BIAS


class Backlog:
    """Collects the records between `starts` and `ends`, and returns them in rank order.

    Call `add` for all records, then `sort`, and then `chunks`. `top` is how many keys each of the
    key lists names.

    Any calls of `add_already_written` and `add_second_read` must come before `sort`.
    """

    def __init__(self, starts: list[int], ends: list[int], temp_dir: str | None, top: int) -> None:
        self._by_key = ExternalSorter(temp_dir)
        self._by_rank = ExternalSorter(temp_dir)
        self._large_records = SpoolFile(temp_dir)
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

        # `sort` fills these lists: split keys that their timestamps put in order, split keys whose
        # order is uncertain, keys with a late record, and keys with a delayed one.
        self.split_keys = KeyList(top)
        self.unordered_keys = KeyList(top)
        self.late_keys = KeyList(top)
        self.delayed_keys = KeyList(top)
        # The most milliseconds by which a record is older than an earlier record of its partition.
        self.lag = 0

    @property
    def read_count(self) -> int:
        return self._by_key.count

    @property
    def uncopied_count(self) -> int:
        """The number of records to write. It is known after `sort`."""
        return self._by_rank.count

    def add(
        self, records: list[Record], new_partitions: list[int], check_size: Callable[[bytes], None]
    ) -> None:
        """Adds records with their partitions in the new topic.

        The records of each old partition must come in offset order. `check_size` is called with
        each marshalled record that is larger than `_MAX_INLINE_BYTES`.
        """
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

    def add_already_written(self, records: list[Record], origin: Origin) -> None:
        """Adds records that the new topic already has, so that `sort` can find late records."""
        origin_bits = origin << _ORIGIN_SHIFT
        self._written.extend(
            [
                key_id(key) + _ENTRY_HEADER.pack(origin_bits | partition, ~offset, time)
                for key, _, _, time, partition, offset in records
                if key is not None
            ]
        )

    def add_second_read(self, batches: Iterable[list[Record]], starts: list[int]) -> None:
        """Takes a second read of the old topic from `starts`, to find keys that have vanished.

        `sort` drops the values of keys that this read lacks. Such a key is deleted, or has a newer
        record that the next round copies. Tombstones are kept, and so are the records before
        `starts`, which retention has deleted in the meantime.
        """
        self._reread_from = starts
        for records in batches:
            self._remaining_keys.extend(list({key_id(record[KEY]) for record in records}))

    def sort(self, after: bytes, *, drop_late: bool = False) -> None:
        """Ranks the records, and finds split, late and delayed keys.

        Records up to the rank `after` are dropped, since an interrupted run has copied them. With
        `drop_late`, so are late records, which would overwrite a newer value.
        """
        written = self._last_written_times()
        written_key, written_times = next(written)
        unpack_header, pack_rank, header_bytes = (
            _ENTRY_HEADER.unpack_from,
            _RANK.pack,
            _ENTRY_HEADER.size,
        )

        # The state of the current key. Its entries come partition by partition, each from its last
        # record to its first. So `earliest`, the lowest timestamp so far on `current_partition`, is
        # the sort time of the current record.
        key, current_partition, earliest = NULL_KEY, -1, 0
        is_split = is_unordered = False
        partition_by_time: dict[int, int] = {}
        # If the new topic already has the key, this is its last timestamp from each partition.
        last_written: dict[int, int] | None = None
        last_late_key = last_delayed_key = b""

        done = 0
        with ProgressMeter("sorting", self.read_count) as meter:
            for batch in self._kept_batches():
                ranked = []
                for entry in batch:
                    key_bytes = entry[0]
                    partition, inverted_offset, time = unpack_header(entry, key_bytes)

                    if entry[:key_bytes] != key:
                        # The previous key is complete, and this entry starts the next one.
                        if is_split:
                            self._add_split_key(key, partition_by_time, is_unordered=is_unordered)
                        key, current_partition, earliest = entry[:key_bytes], partition, time
                        is_split = is_unordered = False
                        partition_by_time = {time: partition}
                        while written_key < key:
                            written_key, written_times = next(written)
                        last_written = written_times if written_key == key else None
                    else:
                        if partition != current_partition:
                            current_partition, earliest = partition, time
                            is_split = key != NULL_KEY
                        elif time < earliest:
                            earliest = time
                        # Timestamps cannot order a split key if they go back within a partition, or
                        # if two partitions have the same one.
                        is_unordered = (
                            is_unordered
                            or time > earliest
                            or partition_by_time.setdefault(time, partition) != partition
                            or len(partition_by_time) > _MAX_TIMES_PER_KEY
                        )

                    rank = pack_rank(earliest + _TIME_BIAS, partition, ~inverted_offset)
                    if rank <= after:
                        continue

                    if last_written and _is_late(
                        last_written, partition, earliest, drop_late=drop_late
                    ):
                        if last_late_key != key:
                            last_late_key = key
                            self.late_keys.add(key)
                        if drop_late:
                            continue
                    if (
                        last_written
                        and last_delayed_key != key
                        and _is_delayed(last_written, partition, earliest)
                    ):
                        last_delayed_key = key
                        self.delayed_keys.add(key)
                    ranked.append(rank + entry[key_bytes + header_bytes :])

                self._by_rank.extend(ranked)
                done += len(batch)
                meter.show(done)

        if is_split:
            self._add_split_key(key, partition_by_time, is_unordered=is_unordered)
        self._by_key.close()
        self._remaining_keys.close()

    def chunks(self, max_records: int, max_bytes: int) -> Iterator[tuple[list[bytes], bytes]]:
        """Yields chunks of records in rank order, each with the rank of its last record.

        A record is a marshalled tuple of its key, value, headers, timestamp and new partition. A
        chunk ends as soon as it reaches either limit. A transaction can end after any chunk.
        """
        contents, size, entry = [], 0, b""
        for batch in self._by_rank.batches():
            for entry in batch:
                content = entry[_RANK_BYTES:]
                # A leading zero marks a position in the file of large records.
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
        """Returns an offset per partition before which all records rank lower than `rank`."""
        time = sort_time(rank)
        # Take the last checkpoint before which all timestamps are lower, or else the first one.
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
        """Returns whether an entry of `_by_key` is no tombstone, and not before `starts`."""
        partition, inverted_offset, _ = _ENTRY_HEADER.unpack_from(entry, entry[0])
        content = entry[entry[0] + _ENTRY_HEADER.size :]
        # A leading zero marks a position in the file of large records.
        if not content[0]:
            content = self._large_records.read(int.from_bytes(content))
        _, value, *_ = marshal.loads(content)
        return value is not None and ~inverted_offset >= starts[partition]

    def _last_written_times(self) -> Iterator[tuple[bytes, dict[int, int]]]:
        """Yields each already written key, with the timestamp of its last record per partition.

        The keys ascend, and end with a sentinel that is greater than every key.
        """
        entries = chain.from_iterable(self._written.batches())
        for key, key_entries in groupby(entries, lambda entry: entry[: entry[0]]):
            times: dict[int, int] = {}
            for entry in key_entries:
                partition, _, time = _ENTRY_HEADER.unpack_from(entry, len(key))
                times.setdefault(partition, time)
            yield key, times
        yield _AFTER_ALL_KEYS, {}

    def _add_split_key(self, key: bytes, times: Iterable[int], *, is_unordered: bool) -> None:
        """Lists a split key. A negative timestamp means none, which leaves the order unknown."""
        if is_unordered or min(times) < 0:
            self.unordered_keys.add(key)
        else:
            self.split_keys.add(key)


def _is_late(last_written: dict[int, int], partition: int, time: int, *, drop_late: bool) -> bool:
    """Returns whether the new topic has a newer record of a key from another partition or producer.

    `partition` and `time` are the old partition and the sort time of an uncopied record.
    `last_written` has the timestamp of the key's last written record from each origin and
    partition. The records of earlier rounds do not count.
    """
    if time < 0:
        return False
    if drop_late:
        # A record replaces the value before it on its partition, so it counts as at least as new.
        earlier = last_written.get(_EARLIER_ROUND_BITS | partition, -1)
        time = max(time, last_written.get(partition, earlier))
    return any(
        time < written
        for other, written in last_written.items()
        if other != partition and other < _EARLIER_ROUND_BITS
    )


def _is_delayed(last_written: dict[int, int], partition: int, time: int) -> bool:
    """Returns whether an earlier round has a newer record of a key on another partition.

    The arguments are those of `_is_late`.
    """
    return any(
        time < written
        for other, written in last_written.items()
        if other >= _EARLIER_ROUND_BITS and other != _EARLIER_ROUND_BITS | partition
    )
