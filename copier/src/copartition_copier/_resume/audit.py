"""Tests whether a stored progress fits the records of both topics, and computes one that does.

A progress says which records of the old topic are copied. It can be wrong, for example if another
program has set the offsets. Continuing from it would then lose or duplicate records. So the audit
compares both topics, and can give each old record a "mark": done, or still to copy.
`ProgressAudit.corrected_progress` turns the marks into offsets.

A record of the new topic is "foreign" if another producer wrote it. `comparison.py` describes the
order in which the pairs of a key arrive.

A pair has a record's position in both topics, with the partition `ABSENT` for a topic that lacks
it. `judge_unpaired` returns None for such a record if deletion explains its absence. Otherwise it
returns `EXTRA` if only the new topic has it, `DROPPED` if the new topic has deleted it too early,
or else `MISSING`.
"""

import math
import struct
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain, groupby
from typing import NamedTuple

from copartition_copier._compare.comparison import Comparison, Finding
from copartition_copier._compare.evidence import TopicEvidence
from copartition_copier._compare.pairs import ABSENT, Pair
from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._shared.keys import NULL_KEY, KeyList
from copartition_copier._shared.options import Options
from copartition_copier._shared.progress import MAX_SKIPS, Progress, Ranges
from copartition_copier._shared.sorter import ExternalSorter
from copartition_copier._shared.topic import Record, Topic

# `_read_latest` repeats until a pass has no gap in its offsets. Transaction markers are gaps too,
# so on a busy topic it might never end without this limit.
_MAX_READ_PASSES = 8
# A mark: an old record's partition and offset, and whether the record is done (needs no copy).
_MARK = struct.Struct(">Iq?")


class _Mark(NamedTuple):
    """The fields of `_MARK`."""

    partition: int
    offset: int
    is_done: bool


class ProgressAudit(Comparison):
    """A comparison of both topics that tests the progress, so uncopied records are no differences.

    The results are in the key lists below, not in `findings`. If `marks` is given, it receives a
    mark for each record of the old topic.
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
        # These keys have a last value in the new topic that is gone from the old one, and no
        # uncopied record that would replace it.
        self.undeleted = KeyList(options.top)

    def judge(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        """Adds a key to the lists that apply to it. An audit returns no findings."""
        if self.last_values_only and key != NULL_KEY:
            self._audit_last_value(key, pairs)
        else:
            self._audit_records(key, pairs)
        return {}

    def corrected_progress(self, progress: Progress) -> Progress | None:
        """Returns the progress that the marks show, or None if it has too many ranges to store.

        Each partition continues at its first missing record, and skips the done ones after it.
        """
        packed = chain.from_iterable(self._marks.batches()) if self._marks else ()
        all_marks = (_Mark(*_MARK.unpack(entry)) for entry in packed)
        offsets, skips = list(progress.offsets), {}

        for partition, marks in groupby(all_marks, lambda mark: mark.partition):
            # A record can have both marks. "Still to copy" sorts first, and wins.
            unique_marks = (next(same) for _, same in groupby(marks, lambda mark: mark.offset))
            ranges: Ranges = []
            first_missing = None
            for is_done, run in groupby(unique_marks, lambda mark: mark.is_done):
                start, end = _offset_range(mark.offset for mark in run)
                if not is_done:
                    if first_missing is None:
                        first_missing = start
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

    def _audit_records(self, key: bytes, pairs: Iterator[Pair]) -> None:
        """Audits a key of which every record must reach the new topic."""
        # Each of these is an example record for the key list of the same name.
        missing = already_copied = dropped = surplus = None
        # For each old partition, the offset of the key's first record that both topics have.
        first_paired: dict[int, int] = {}

        for pair in pairs:
            if pair.old_partition == ABSENT:
                if not self._is_foreign(pair) and self.judge_unpaired(pair):
                    self._lower_surplus_from(pair)
                    surplus = pair
                continue

            partition, offset = pair.old_partition, pair.old_offset
            is_uncopied = self.old.is_uncopied(partition, offset)
            is_done = True
            if pair.new_partition != ABSENT:
                if is_uncopied:
                    already_copied = pair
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

        self._report(self.missing, key, missing)
        self._report(self.already_copied, key, already_copied)
        self._report(self.dropped, key, dropped)
        self._report(self.surplus, key, surplus)
        if surplus:
            self._report(self.changed, key, missing)

    def _audit_last_value(self, key: bytes, pairs: Iterator[Pair]) -> None:
        """Audits a key of which only the last value must reach the new topic.

        A record needs no copy if a later one of its key and partition is in the new topic.
        """
        already_copied = None
        has_uncopied = has_foreign = False

        # The pairs can be iterated only once, so they are marked on their way to the comparison.
        def mark_pairs() -> Iterator[Pair]:
            nonlocal already_copied, has_uncopied, has_foreign
            # For each old partition, the offset of the key's last record that both topics have.
            last_paired: dict[int, int] = {}
            for pair in pairs:
                partition, offset = pair.old_partition, pair.old_offset
                if pair.old_partition == ABSENT:
                    has_foreign |= self._is_foreign(pair)
                else:
                    is_uncopied = self.old.is_uncopied(partition, offset)
                    has_uncopied |= is_uncopied
                    if pair.new_partition != ABSENT:
                        if is_uncopied:
                            already_copied = pair
                        last_paired[partition] = max(offset, last_paired.get(partition, 0))
                    is_done = not is_uncopied or offset <= last_paired.get(partition, -1)
                    self._mark(pair, is_done=is_done)
                yield pair

        for finding, pair in self._judge_last_value(key, mark_pairs()).items():
            # Another producer's value, a wrong order or a wrong partition is not a wrong progress.
            if has_foreign or finding in (Finding.SPLIT_ORDER, Finding.SCATTERED):
                continue
            if pair.old_partition == ABSENT:
                self._lower_surplus_from(pair)
                self._report(self.surplus, key, pair)
                if not has_uncopied and not pair.is_tombstone:
                    self._report(self.undeleted, key, pair)
            elif finding == Finding.DROPPED:
                self._report(self.dropped, key, pair)
            elif not has_uncopied:
                self._report(self.missing, key, pair)
                self._mark(pair, is_done=False)
        self._report(self.already_copied, key, already_copied)

    def may_have_deleted_missing(self) -> bool:
        """Returns whether a missing record can also have been copied, and then deleted."""
        return self._is_from_other_program and self.new.has_emptied_partition()

    def _counts_as_copied(self, partition: int, offset: int) -> bool:
        """With `--allow retention`, also trusts another program's unverifiable offsets."""
        is_trusted = "retention" in self._options.allow and self.may_have_deleted_missing()
        return is_trusted or super()._counts_as_copied(partition, offset)

    def _is_foreign(self, pair: Pair) -> bool:
        """Returns whether the reverse progress shows that another producer wrote a new record."""
        return self.new.is_uncopied(pair.new_partition, pair.new_offset)

    def _lower_surplus_from(self, pair: Pair) -> None:
        """Updates `surplus_from` for a surplus record."""
        partition = pair.new_partition
        self.surplus_from[partition] = min(self.surplus_from[partition], pair.new_offset)

    def _report(self, keys: KeyList, key: bytes, example: Pair | None) -> None:
        """Adds a key to a list, if there is an example record for it."""
        if example:
            keys.add(key, self.format_position(example))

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
    """Reads both topics as they are now, and returns the finished audit of `progress`.

    `reverse` is the progress of a copy back to the old topic, which identifies foreign records.
    """
    old, new = cluster.fetch_topic(options.old), cluster.fetch_topic(options.new)
    if old.uses_log_append_time or new.uses_log_append_time:
        options = replace(options, allow=[*options.allow, "times"])
    audit = ProgressAudit(TopicEvidence(old, progress), TopicEvidence(new, reverse), options, marks)
    audit.run(_read_latest(cluster, old), _read_latest(cluster, new))
    cluster.require_unchanged(old)
    cluster.require_unchanged(new)
    return audit


def _offset_range(offsets: Iterator[int]) -> tuple[int, int]:
    """Returns the first of some ascending offsets, and the offset after the last one."""
    start = next(offsets)
    return start, max(offsets, default=start) + 1


def _read_latest(cluster: Cluster, topic: Topic) -> Iterator[list[Record]]:
    """Yields a topic's records. For a compacted topic, it also yields those that arrive meanwhile.

    The log cleaner can remove a value before it is read, because of a newer one beyond the
    snapshot's ends. Without that newer record, the key would seem to be deleted.
    """
    starts, ends = topic.starts, topic.ends
    for _ in range(_MAX_READ_PASSES):
        count = 0
        for records in reader.read(cluster, topic.name, starts, ends):
            count += len(records)
            yield records
        if not topic.is_compacted or count == sum(ends) - sum(starts):
            return
        starts, ends = ends, cluster.fetch_ends(topic)
