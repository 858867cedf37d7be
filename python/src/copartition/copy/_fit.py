"""Tests whether a progress fits the records of both topics, and computes one that does.

A progress says which records of the old topic are copied. It can be wrong, for example if another
program has set the offsets. Continuing from it would then lose or duplicate records. So both topics
are compared, and each old record can get a "mark": done, or still to copy. `Fit.corrected` turns
the marks into offsets. A record of the new topic is "foreign" if another producer wrote it.
"""

import math
import struct
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain, groupby

from copartition.copy._absence import Log
from copartition.copy._cluster import Cluster
from copartition.copy._comparison import Comparison, Finding
from copartition.copy._keys import NULL_KEY, KeyList
from copartition.copy._options import Options
from copartition.copy._pairs import Pair
from copartition.copy._progress import MOST_SKIPS, Progress, Ranges
from copartition.copy._sorter import Sorter
from copartition.copy._topic import Record, Topic

# `_read_latest` reads on until a pass has no gap in its offsets. Transaction markers are gaps too,
# so on a busy topic it might never end without this limit.
_MOST_PASSES = 8
# This has a partition, an offset, and whether the record needs no copy.
_MARK = struct.Struct(">Iq?")


class Fit(Comparison):
    """A comparison in which uncopied records are no differences.

    With `marks`, it notes for each record of the old topic whether the new one lacks it.
    """

    def __init__(self, old: Log, new: Log, options: Options, marks: Sorter | None) -> None:
        super().__init__(old, new, options)
        self._marks = marks
        # Offsets without a stamp were not stored by this copy, so they prove nothing.
        self._is_from_other_program = old.progress is not None and old.progress.stamp is None
        # `lacking` has keys with a record that counts as copied, but is not in the new topic.
        # `early` has keys with a record that counts as uncopied, but is already there.
        self.lacking, self.early = KeyList(options.top), KeyList(options.top)
        # The new topic has deleted records of these keys, although the old one keeps them.
        self.dropped = KeyList(options.top)
        # These keys lack a record and have another one, which may be the same with a new time.
        self.changed = KeyList(options.top)
        # These keys have records that only the new topic has, and that are not known to be foreign.
        # `surplus_from` has the offset of the first such record on each partition.
        self.surplus, self.surplus_from = KeyList(options.top), list(new.topic.ends)
        # The last value in the new topic is gone from the old one, and nothing follows it there.
        self.undeleted = KeyList(options.top)

    def judge(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        if self.by_last_value and key != NULL_KEY:
            self._fit_last_value(key, pairs)
        else:
            self._fit_records(key, pairs)
        return {}

    def corrected(self, progress: Progress) -> Progress | None:
        """Returns the progress that the marks show, or None if it has too many ranges to store.

        Each partition continues at its first lacking record, and skips the done ones after it.
        """
        marks = chain.from_iterable(self._marks.batches()) if self._marks else ()
        offsets, skips = list(progress.offsets), {}
        for partition, found in groupby(map(_MARK.unpack, marks), lambda it: it[0]):
            # A record can have both marks. "Still to copy" sorts first, and wins.
            records = (next(same) for _, same in groupby(found, lambda it: it[1]))
            ranges: Ranges = []
            first_lacking = None
            for is_done, run in groupby(records, lambda it: it[2]):
                start, end = _span(it[1] for it in run)
                if not is_done:
                    first_lacking = start if first_lacking is None else first_lacking
                elif first_lacking is None:
                    offsets[partition] = max(offsets[partition], end)
                else:
                    ranges.append((start, end))
                if len(ranges) > MOST_SKIPS:
                    return None
            if first_lacking is not None:
                offsets[partition] = first_lacking
            if ranges:
                skips[partition] = ranges
        return replace(progress, offsets=offsets, ends=offsets, skips=skips)

    def _fit_records(self, key: bytes, pairs: Iterator[Pair]) -> None:
        """Marks the records of a key, all of which must reach the new topic."""
        lacking = early = dropped = surplus = None
        first_paired: dict[int, int] = {}
        for pair in pairs:
            partition, offset = pair.old_partition, pair.old_offset
            if partition < 0:
                if not self._is_foreign(pair) and self.judge_single(pair):
                    surplus = self._add_surplus(pair)
                continue
            is_done, is_uncopied = True, self.old.is_uncopied(partition, offset)
            if pair.new_partition >= 0:
                early = pair if is_uncopied else early
                if key != NULL_KEY:
                    first_paired[partition] = offset
            elif is_uncopied:
                is_done = False
            else:
                is_first = offset < first_paired.get(partition, math.inf)
                finding = self.judge_single(pair, is_first=is_first)
                if finding == Finding.MISSING:
                    lacking, is_done = pair, False
                elif finding:
                    dropped = pair
            self._mark(pair, is_done=is_done)
        self._add(key, (self.lacking, lacking), (self.early, early))
        self._add(key, (self.dropped, dropped), (self.surplus, surplus))
        self._add(key, (self.changed, surplus and lacking))

    def _fit_last_value(self, key: bytes, pairs: Iterator[Pair]) -> None:
        """Marks the records of a compacted key. A copied value makes earlier ones needless."""
        early, has_uncopied, has_foreign = None, False, False

        def mark_pairs() -> Iterator[Pair]:
            nonlocal early, has_uncopied, has_foreign
            last_paired: dict[int, int] = {}
            for pair in pairs:
                partition, offset = pair.old_partition, pair.old_offset
                if partition < 0:
                    has_foreign |= self._is_foreign(pair)
                else:
                    is_uncopied = self.old.is_uncopied(partition, offset)
                    has_uncopied |= is_uncopied
                    if pair.new_partition >= 0:
                        early = pair if is_uncopied else early
                        last_paired[partition] = max(offset, last_paired.get(partition, 0))
                    is_done = not is_uncopied or offset <= last_paired.get(partition, -1)
                    self._mark(pair, is_done=is_done)
                yield pair

        for finding, pair in self._judge_last_value(key, mark_pairs()).items():
            if has_foreign or finding in (Finding.SPLIT_ORDER, Finding.SCATTERED):
                continue
            if pair.old_partition < 0:
                self._add(key, (self.surplus, self._add_surplus(pair)))
                if not has_uncopied and not pair.is_tombstone:
                    self._add(key, (self.undeleted, pair))
            elif finding == Finding.DROPPED:
                self._add(key, (self.dropped, pair))
            elif not has_uncopied:
                self._add(key, (self.lacking, pair))
                self._mark(pair, is_done=False)
        self._add(key, (self.early, early))

    def cannot_tell_deleted(self) -> bool:
        """Returns whether a lacking record can also have been copied, and then deleted."""
        return self._is_from_other_program and self.new.has_emptied_partition()

    def _counts_as_copied(self, partition: int, offset: int) -> bool:
        is_trusted = "retention" in self._options.allow and self.cannot_tell_deleted()
        return is_trusted or super()._counts_as_copied(partition, offset)

    def _is_foreign(self, pair: Pair) -> bool:
        return self.new.is_uncopied(pair.new_partition, pair.new_offset)

    def _add_surplus(self, pair: Pair) -> Pair:
        partition = pair.new_partition
        self.surplus_from[partition] = min(self.surplus_from[partition], pair.new_offset)
        return pair

    def _add(self, key: bytes, *found: tuple[KeyList, Pair | None]) -> None:
        for keys, pair in found:
            if pair:
                keys.add(key, self.place(pair))

    def _mark(self, pair: Pair, *, is_done: bool) -> None:
        if self._marks:
            self._marks.extend([_MARK.pack(pair.old_partition, pair.old_offset, is_done)])


def fit(
    cluster: Cluster,
    options: Options,
    progress: Progress,
    back: Progress | None,
    marks: Sorter | None = None,
) -> Fit:
    """Reads both topics as they are now."""
    old, new = cluster.topic(options.old), cluster.topic(options.new)
    if old.replaces_times or new.replaces_times:
        options = replace(options, allow=[*options.allow, "times"])
    found = Fit(Log(old, progress), Log(new, back), options, marks)
    found.run(_read_latest(cluster, old), _read_latest(cluster, new))
    cluster.require_unchanged(old)
    cluster.require_unchanged(new)
    return found


def _span(offsets: Iterator[int]) -> tuple[int, int]:
    start = next(offsets)
    return start, max(offsets, default=start) + 1


def _read_latest(cluster: Cluster, topic: Topic) -> Iterator[list[Record]]:
    """Yields a topic's records, and of a compacted one also those that came in the meantime.

    The cleaner can remove a value before it is read, because of a newer one beyond the ends. Such
    a key would seem to be deleted.
    """
    starts, ends = topic.starts, topic.ends
    for _ in range(_MOST_PASSES):
        count = 0
        for records in cluster.read(topic.name, starts, ends):
            count += len(records)
            yield records
        if not topic.is_compacted or count == sum(ends) - sum(starts):
            return
        starts, ends = ends, cluster.ends(topic)
