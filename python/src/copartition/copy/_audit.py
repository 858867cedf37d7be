"""Tests whether a stored progress fits the records of both topics, and computes one that does.

A progress says which records of the old topic are copied. It can be wrong, for example if another
program has set the offsets. Continuing from it would then lose or duplicate records. So the audit
compares both topics, and can give each old record a "mark": done, or still to copy.
`ProgressAudit.corrected_progress` turns the marks into offsets.

A record of the new topic is "foreign" if another producer wrote it. `_comparison.py` describes the
order in which the pairs of a key arrive.
"""

import math
import struct
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain, groupby

from copartition.copy._cluster import Cluster
from copartition.copy._comparison import Comparison, Finding
from copartition.copy._evidence import TopicEvidence
from copartition.copy._keys import NULL_KEY, KeyList
from copartition.copy._options import Options
from copartition.copy._pairs import Pair
from copartition.copy._progress import MAX_SKIPS, Progress, Ranges
from copartition.copy._sorter import ExternalSorter
from copartition.copy._topic import Record, Topic

# `_read_latest` reads on until a pass has no gap in its offsets. Transaction markers are gaps too,
# so on a busy topic it might never end without this limit.
_MAX_READ_PASSES = 8
# This has a partition, an offset, and whether the record needs no copy.
_MARK = struct.Struct(">Iq?")


class ProgressAudit(Comparison):
    """A comparison in which uncopied records are no differences.

    With `marks`, it notes for each record of the old topic whether the new one lacks it.
    """

    def __init__(
        self, old: TopicEvidence, new: TopicEvidence, options: Options, marks: ExternalSorter | None
    ) -> None:
        super().__init__(old, new, options)
        self._marks = marks
        # Offsets without a stamp were not stored by this copy, so they prove nothing.
        self._is_from_other_program = old.progress is not None and old.progress.stamp is None
        # `missing` has keys with a record that counts as copied, but is not in the new topic.
        # `already_copied` has keys with a record that counts as uncopied, but is already there.
        self.missing, self.already_copied = KeyList(options.top), KeyList(options.top)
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
        if self.last_values_only and key != NULL_KEY:
            self._fit_last_value(key, pairs)
        else:
            self._fit_records(key, pairs)
        return {}

    def corrected_progress(self, progress: Progress) -> Progress | None:
        """Returns the progress that the marks show, or None if it has too many ranges to store.

        Each partition continues at its first lacking record, and skips the done ones after it.
        """
        marks = chain.from_iterable(self._marks.batches()) if self._marks else ()
        offsets, skips = list(progress.offsets), {}
        for partition, found in groupby(map(_MARK.unpack, marks), lambda it: it[0]):
            # A record can have both marks. "Still to copy" sorts first, and wins.
            records = (next(same) for _, same in groupby(found, lambda it: it[1]))
            ranges: Ranges = []
            first_missing = None
            for is_done, run in groupby(records, lambda it: it[2]):
                start, end = _offset_range(it[1] for it in run)
                if not is_done:
                    first_missing = start if first_missing is None else first_missing
                elif first_missing is None:
                    offsets[partition] = max(offsets[partition], end)
                else:
                    ranges.append((start, end))
                if len(ranges) > MAX_SKIPS:
                    return None
            if first_missing is not None:
                offsets[partition] = first_missing
            if ranges:
                skips[partition] = ranges
        return replace(progress, offsets=offsets, ends=offsets, skips=skips)

    def _fit_records(self, key: bytes, pairs: Iterator[Pair]) -> None:
        """Marks the records of a key, all of which must reach the new topic."""
        missing = already_copied = dropped = surplus = None
        first_paired: dict[int, int] = {}
        for pair in pairs:
            partition, offset = pair.old_partition, pair.old_offset
            if partition < 0:
                if not self._is_foreign(pair) and self.judge_unpaired(pair):
                    surplus = self._add_surplus(pair)
                continue
            is_done, is_uncopied = True, self.old.is_uncopied(partition, offset)
            if pair.new_partition >= 0:
                already_copied = pair if is_uncopied else already_copied
                if key != NULL_KEY:
                    first_paired[partition] = offset
            elif is_uncopied:
                is_done = False
            else:
                is_first = offset < first_paired.get(partition, math.inf)
                finding = self.judge_unpaired(pair, is_first=is_first)
                if finding == Finding.MISSING:
                    missing, is_done = pair, False
                elif finding:
                    dropped = pair
            self._mark(pair, is_done=is_done)
        self._report(key, (self.missing, missing), (self.already_copied, already_copied))
        self._report(key, (self.dropped, dropped), (self.surplus, surplus))
        self._report(key, (self.changed, surplus and missing))

    def _fit_last_value(self, key: bytes, pairs: Iterator[Pair]) -> None:
        """Marks the records of a compacted key. A copied value makes earlier ones needless."""
        already_copied, has_uncopied, has_foreign = None, False, False

        def mark_pairs() -> Iterator[Pair]:
            nonlocal already_copied, has_uncopied, has_foreign
            last_paired: dict[int, int] = {}
            for pair in pairs:
                partition, offset = pair.old_partition, pair.old_offset
                if partition < 0:
                    has_foreign |= self._is_foreign(pair)
                else:
                    is_uncopied = self.old.is_uncopied(partition, offset)
                    has_uncopied |= is_uncopied
                    if pair.new_partition >= 0:
                        already_copied = pair if is_uncopied else already_copied
                        last_paired[partition] = max(offset, last_paired.get(partition, 0))
                    is_done = not is_uncopied or offset <= last_paired.get(partition, -1)
                    self._mark(pair, is_done=is_done)
                yield pair

        for finding, pair in self._judge_last_value(key, mark_pairs()).items():
            if has_foreign or finding in (Finding.SPLIT_ORDER, Finding.SCATTERED):
                continue
            if pair.old_partition < 0:
                self._report(key, (self.surplus, self._add_surplus(pair)))
                if not has_uncopied and not pair.is_tombstone:
                    self._report(key, (self.undeleted, pair))
            elif finding == Finding.DROPPED:
                self._report(key, (self.dropped, pair))
            elif not has_uncopied:
                self._report(key, (self.missing, pair))
                self._mark(pair, is_done=False)
        self._report(key, (self.already_copied, already_copied))

    def may_have_deleted_missing(self) -> bool:
        """Returns whether a lacking record can also have been copied, and then deleted."""
        return self._is_from_other_program and self.new.has_emptied_partition()

    def _counts_as_copied(self, partition: int, offset: int) -> bool:
        is_trusted = "retention" in self._options.allow and self.may_have_deleted_missing()
        return is_trusted or super()._counts_as_copied(partition, offset)

    def _is_foreign(self, pair: Pair) -> bool:
        return self.new.is_uncopied(pair.new_partition, pair.new_offset)

    def _add_surplus(self, pair: Pair) -> Pair:
        partition = pair.new_partition
        self.surplus_from[partition] = min(self.surplus_from[partition], pair.new_offset)
        return pair

    def _report(self, key: bytes, *found: tuple[KeyList, Pair | None]) -> None:
        for keys, pair in found:
            if pair:
                keys.add(key, self.format_position(pair))

    def _mark(self, pair: Pair, *, is_done: bool) -> None:
        if self._marks:
            self._marks.extend([_MARK.pack(pair.old_partition, pair.old_offset, is_done)])


def audit_progress(
    cluster: Cluster,
    options: Options,
    progress: Progress,
    reverse: Progress | None,
    marks: ExternalSorter | None = None,
) -> ProgressAudit:
    """Reads both topics as they are now."""
    old, new = cluster.fetch_topic(options.old), cluster.fetch_topic(options.new)
    if old.uses_log_append_time or new.uses_log_append_time:
        options = replace(options, allow=[*options.allow, "times"])
    found = ProgressAudit(TopicEvidence(old, progress), TopicEvidence(new, reverse), options, marks)
    found.run(_read_latest(cluster, old), _read_latest(cluster, new))
    cluster.require_unchanged(old)
    cluster.require_unchanged(new)
    return found


def _offset_range(offsets: Iterator[int]) -> tuple[int, int]:
    start = next(offsets)
    return start, max(offsets, default=start) + 1


def _read_latest(cluster: Cluster, topic: Topic) -> Iterator[list[Record]]:
    """Yields a topic's records, and of a compacted one also those that came in the meantime.

    The cleaner can remove a value before it is read, because of a newer one beyond the ends. Such
    a key would seem to be deleted.
    """
    starts, ends = topic.starts, topic.ends
    for _ in range(_MAX_READ_PASSES):
        count = 0
        for records in cluster.read(topic.name, starts, ends):
            count += len(records)
            yield records
        if not topic.is_compacted or count == sum(ends) - sum(starts):
            return
        starts, ends = ends, cluster.fetch_ends(topic)
