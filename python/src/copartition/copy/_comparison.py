"""Compares the old topic with the new one, key by key.

`_pairs.py` matches equal records. A pair has a record's place in both topics, with the partition -1
for a topic that lacks it. A key's pairs come from its last record in the new topic to its first,
followed by those that only the old topic has.

Usually every record must be in both topics, in the same order. With compaction only each key's last
value must match. A key is split if it is on several partitions of the old topic.
"""

import math
from collections.abc import Iterable, Iterator
from enum import Enum

from copartition.copy._evidence import TopicEvidence
from copartition.copy._keys import NULL_KEY, KeyList
from copartition.copy._options import Options
from copartition.copy._pairs import Pair, PairingInput, pairs_by_key
from copartition.copy._topic import Record, compares_last_values


class Finding(Enum):
    """What can be wrong with a key in the new topic."""

    MISSING = "keys with missing or changed records"
    DROPPED = "keys with records that the new topic has deleted, although the old one keeps them"
    EXTRA = "keys with extra records (doubled, aborted, changed or foreign)"
    UNDELETED = "keys that are deleted in the other topic, or were never there"
    OUTLIVED = "keys whose tombstone is missing in the old topic"
    STALE = "keys with another last value"
    REORDERED = "keys whose records are in another order"
    SCATTERED = "keys that are scattered over several partitions"
    SPLIT_ORDER = "split keys that are not in the order of their times"


class Comparison:
    """Finds how `new` differs from `old`. Uncopied records are differences, whatever their age."""

    def __init__(self, old: TopicEvidence, new: TopicEvidence, options: Options) -> None:
        self.old, self.new, self._options = old, new, options
        self.last_values_only = compares_last_values(old.topic, new.topic, options.allow)
        self.findings = {finding: KeyList(options.top) for finding in Finding}
        # These keys are reported, but do not fail the check.
        self.still_split, self.outlived = KeyList(options.top), KeyList(options.top)
        self.key_count = 0

    def run(self, old: Iterable[list[Record]], new: Iterable[list[Record]]) -> None:
        sides = [
            PairingInput(log.observe(batches), log.is_uncopied if log.progress else None)
            for log, batches in ((self.old, old), (self.new, new))
        ]
        for key, pairs in pairs_by_key(sides[0], sides[1], self._options):
            self.key_count += key != NULL_KEY
            for finding, pair in self.judge(key, pairs).items():
                self.findings[finding].add(key, self.format_position(pair))

    def judge(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        """Returns what is wrong with a key, with one record as the example of each finding."""
        if self.last_values_only and key != NULL_KEY:
            return self._judge_last_value(key, pairs)
        return self._judge_records(key, pairs)

    def format_position(self, pair: Pair) -> str:
        if pair.new_partition < 0:
            name, partition, offset = self.old.topic.name, pair.old_partition, pair.old_offset
        else:
            name, partition, offset = self.new.topic.name, pair.new_partition, pair.new_offset
        return f"({name}, partition {partition}, offset {offset})"

    def judge_unpaired(self, pair: Pair, *, is_first: bool = True) -> Finding | None:
        """Judges a record that only one topic has. Returns None if deletion explains that.

        Retention deletes a key's oldest records first. So it cannot explain a missing record if the
        new topic has an earlier one of that key and partition. `is_first` is then false.
        """
        old, new, allow = self.old, self.new, self._options.allow
        if pair.old_partition < 0:
            place = pair.new_partition, pair.new_offset
            if pair.is_repeated or new.is_uncopied(*place):
                return Finding.EXTRA
            # If the copy has replaced a record's time, its age is not known.
            has_any_age = "expired" in allow or (
                "times" in allow and not old.topic.is_compacted and new.was_copied(*place)
            )
            return None if old.try_excuse(pair, ignore_age=has_any_age) else Finding.EXTRA
        place = pair.old_partition, pair.old_offset
        if not is_first or old.is_uncopied(*place):
            return Finding.MISSING
        if not new.try_excuse(pair, ignore_age=self._counts_as_copied(*place)):
            return Finding.MISSING
        if old.must_keep(*place) and "retention" not in allow:
            # The new topic has deleted the record too early, so the excuse is taken back.
            new.excused_count -= 1
            return Finding.DROPPED
        return None

    def _counts_as_copied(self, partition: int, offset: int) -> bool:
        return self.old.was_copied(partition, offset)

    def _judge_records(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        """Requires each record once, in its old order, and the key on one partition."""
        found: dict[Finding, Pair] = {}
        # For each old partition, these have the offset and the earliest time of the later records.
        offsets: dict[int, int] = {}
        times: dict[int, int] = {}
        new_partitions: set[int] = set()
        moved = late = expired = None
        earliest = math.inf
        for pair in pairs:
            partition = pair.old_partition
            if partition < 0 or pair.new_partition < 0:
                is_first = pair.old_offset < offsets.get(partition, math.inf)
                if finding := self.judge_unpaired(pair, is_first=is_first):
                    found[finding] = pair
                elif partition < 0 and "times" not in self._options.allow:
                    expired = pair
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
        # A key may stay split only if each of its records has kept its partition number.
        if len(new_partitions) > 1 and moved:
            found.pop(Finding.REORDERED, None)
            found[Finding.SCATTERED] = moved
        elif len(new_partitions) > 1:
            self.still_split.add(key)
        elif late and not found:
            found[Finding.SPLIT_ORDER] = late
        return found

    def _judge_last_value(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        """Requires the same last value in both topics. A tombstone equals an absent key."""
        # These have the key's last record on each partition. The newest of them is its last value.
        olds: dict[int, Pair] = {}
        news: dict[int, Pair] = {}
        for pair in pairs:
            if pair.new_partition >= 0:
                news.setdefault(pair.new_partition, pair)
            partition = pair.old_partition
            if partition >= 0 and pair.old_offset >= olds.get(partition, pair).old_offset:
                olds[partition] = pair
        old, new = (
            max(it.values(), key=lambda it: (it.time, it.old_partition), default=None)
            for it in (olds, news)
        )
        if old is None:
            is_lost = new and not new.is_tombstone and self.judge_unpaired(new)
            return {Finding.UNDELETED: new} if new and is_lost else {}
        if new is None:
            if old.is_tombstone or self._is_outlived(key, old, None):
                return {}
            finding = self.judge_unpaired(old)
            return {finding: old} if finding else {}
        if not (old.is_tombstone and new.is_tombstone):
            if new.old_partition < 0 and new.time > old.time and not new.is_repeated:
                if new.is_tombstone:
                    return {} if self._is_outlived(key, old, new) else {Finding.OUTLIVED: new}
                # Retention can delete the newer one of a split key's values first.
                if self.old.is_trimmed_outside(old.old_partition) and not self.judge_unpaired(new):
                    return {}
                return {Finding.STALE: new}
            if new not in olds.values():
                return {Finding.STALE: old}
            if new.time < old.time:
                # The newer value may be compacted away, but it must have been there.
                place = old.old_partition, old.old_offset
                is_merged = len(news) == 1 and not self.old.is_uncopied(*place)
                return {Finding.SPLIT_ORDER: new} if is_merged else {Finding.STALE: old}
        if len(news) > 1:
            for partition, last in news.items():
                if not last.is_tombstone and olds.get(partition) != last:
                    return {Finding.SCATTERED: last}
            self.still_split.add(key)
        return {}

    def _is_outlived(self, key: bytes, value: Pair, tombstone: Pair | None) -> bool:
        """Returns whether a split key's tombstone was copied, and has then expired in `old`.

        Compaction leaves the key's value on its other partition. Only the progress can tell that
        from a tombstone which another producer has sent to `new`, or from a value that was lost.
        """
        old, new = self.old, self.new
        if tombstone:
            is_explained = new.progress is not None and not new.is_uncopied(
                tombstone.new_partition, tombstone.new_offset
            )
        else:
            is_explained = new.has_only_compacted_copies()
        is_outlived = (
            is_explained
            and old.was_copied(value.old_partition, value.old_offset)
            and old.has_gaps_outside(value.old_partition)
        )
        if is_outlived:
            self.outlived.add(key, self.format_position(value._replace(new_partition=-1)))
        return is_outlived
