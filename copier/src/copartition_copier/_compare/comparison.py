"""Compares the old topic with the new one key by key, and finds what is wrong with each key.

`pairs.py` matches equal records. A pair has a record's position in both topics, with the partition
`ABSENT` for a topic that lacks it. A key's pairs come from its last record in the new topic to its
first, followed by those that only the old topic has. `evidence.py` decides whether deletion
excuses a record that only one topic has.

Usually every record must be in both topics, in the same order. With compaction only each key's last
value must match. A key is split if it is on several partitions of the old topic. Its records must
then be in the order of their epochs (see `rounds.py`), and within an epoch of their timestamps.
Its last value is the one with the newest timestamp.

A record is uncopied if the stored progress of the copy from its topic is known, and does not cover
it. In the new topic, such a record counts as another producer's.
"""

import math
from collections.abc import Iterable, Iterator
from enum import Enum

from copartition_copier._compare.evidence import TopicEvidence
from copartition_copier._compare.pairs import ABSENT, Pair, PairingInput, pairs_by_key
from copartition_copier._shared.keys import NULL_KEY, KeyList
from copartition_copier._shared.options import Options
from copartition_copier._shared.topic import Record, compares_last_values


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
        # These keys are reported, but do not fail the check: keys that are split in the same way in
        # both topics, and keys whose copied tombstone has since expired in the old topic.
        self.still_split, self.outlived = KeyList(options.top), KeyList(options.top)
        # Nor do split keys with a delayed record after a newer one, or those that are out of the
        # order of their times within a merged epoch.
        self.delayed, self.unknown_order = KeyList(options.top), KeyList(options.top)
        self.key_count = 0

    def run(self, old: Iterable[list[Record]], new: Iterable[list[Record]]) -> None:
        """Consumes the record batches of both topics, and fills `findings`."""
        old_input, new_input = (
            PairingInput(
                evidence.observe(batches), evidence.pairing_order if evidence.progress else None
            )
            for evidence, batches in ((self.old, old), (self.new, new))
        )
        for key, pairs in pairs_by_key(old_input, new_input, self._options):
            if key != NULL_KEY:
                self.key_count += 1
            for finding, pair in self.judge(key, pairs).items():
                self.findings[finding].add(key, self.format_position(pair))

    def judge(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        """Returns what is wrong with a key, with one record as the example of each finding."""
        if self.last_values_only and key != NULL_KEY:
            return self._judge_last_value(key, pairs)
        return self._judge_records(key, pairs)

    def format_position(self, pair: Pair) -> str:
        """Returns a record's position in the new topic, or in the old one if only that has it."""
        if pair.new_partition == ABSENT:
            name, partition, offset = self.old.topic.name, pair.old_partition, pair.old_offset
        else:
            name, partition, offset = self.new.topic.name, pair.new_partition, pair.new_offset
        return f"({name}, partition {partition}, offset {offset})"

    def judge_unpaired(self, pair: Pair, *, is_first: bool = True) -> Finding | None:
        """Judges a record that only one topic has. Returns None if deletion explains that.

        Retention deletes a key's oldest records first. So it cannot explain a missing record if the
        new topic has an earlier one of that key and partition. `is_first` is then false.
        """
        if pair.old_partition == ABSENT:
            return self._judge_only_in_new(pair)
        if not is_first:
            return Finding.MISSING
        return self._judge_only_in_old(pair)

    def _judge_only_in_new(self, pair: Pair) -> Finding | None:
        """Returns `EXTRA`, unless the old topic can have deleted the record after its copy."""
        old, new, allow = self.old, self.new, self._options.allow
        position = pair.new_partition, pair.new_offset
        if pair.is_repeated or new.is_uncopied(*position):
            return Finding.EXTRA

        # If the copy has replaced a record's timestamp, its age is not known.
        ignore_age = "expired" in allow or (
            "times" in allow and not old.topic.is_compacted and new.was_copied(*position)
        )
        return None if old.try_excuse(pair, ignore_age=ignore_age) else Finding.EXTRA

    def _judge_only_in_old(self, pair: Pair) -> Finding | None:
        """Returns `MISSING` or `DROPPED`, unless the new topic can rightly have deleted it."""
        old, new = self.old, self.new
        position = pair.old_partition, pair.old_offset
        if old.is_uncopied(*position):
            return Finding.MISSING
        if not new.try_excuse(pair, ignore_age=self._counts_as_copied(*position)):
            return Finding.MISSING

        if old.must_keep(*position) and "retention" not in self._options.allow:
            # The new topic has deleted the record too early, so the excuse is taken back.
            new.excused_count -= 1
            return Finding.DROPPED
        return None

    def _counts_as_copied(self, partition: int, offset: int) -> bool:
        """Returns whether an old record is taken to have reached the new topic at some time."""
        return self.old.was_copied(partition, offset)

    def _judge_records(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        """Requires each record of a key once, in its old order, and the key on one partition.

        A split key may stay split if all its records have kept their partition numbers. Records
        without a key have no order or partition to keep.
        """
        findings: dict[Finding, Pair] = {}
        # Pairs come backwards, so those seen so far are later in the new topic. For each old
        # partition, these have the offset of the previous pair and the lowest epoch and timestamp.
        later_offsets: dict[int, int] = {}
        sort_times: dict[int, tuple[int, int]] = {}
        earliest_time = (math.inf, math.inf)
        rounds, is_order_unknown = self.old.rounds, False
        # These are the lowest timestamps regardless of epochs, which show a delayed record.
        lowest_times: dict[int, int] = {}
        is_delayed = False
        new_partitions: set[int] = set()
        # Each of these is an example: a record whose partition number has changed, a record that
        # precedes an older one from another partition, and one that the old topic has deleted.
        moved = out_of_order = expired = None

        for pair in pairs:
            partition = pair.old_partition
            if partition == ABSENT or pair.new_partition == ABSENT:
                is_first = pair.old_offset < later_offsets.get(partition, math.inf)
                if finding := self.judge_unpaired(pair, is_first=is_first):
                    findings[finding] = pair
                elif pair.old_partition == ABSENT and "times" not in self._options.allow:
                    expired = pair
                continue
            # Records without a key have no order or partition to keep.
            if key == NULL_KEY:
                continue

            if pair.old_offset > later_offsets.get(partition, math.inf):
                findings[Finding.REORDERED] = pair
            later_offsets[partition] = pair.old_offset

            epoch = rounds.epoch(partition, pair.old_offset)
            time = epoch, pair.time
            sort_times[partition] = min(time, sort_times.get(partition, time))
            if sort_times[partition] > earliest_time:
                if rounds.is_merged(epoch) and epoch == earliest_time[0]:
                    is_order_unknown = True
                else:
                    out_of_order = pair
            earliest_time = min(earliest_time, time)
            if rounds.boundaries:
                lowest_times[partition] = min(pair.time, lowest_times.get(partition, pair.time))
                is_delayed |= lowest_times[partition] > min(lowest_times.values())

            new_partitions.add(pair.new_partition)
            if pair.new_partition != partition:
                moved = pair

            # An expired record cannot follow a newer one that is still there, even if it was from
            # the last epoch.
            if (
                expired
                and expired.new_partition == pair.new_partition
                and self._epoch_and_time(expired) < sort_times[partition]
            ):
                findings[Finding.EXTRA] = expired

        # A key may stay split only if each of its records has kept its partition number.
        if len(new_partitions) > 1 and moved:
            findings.pop(Finding.REORDERED, None)
            findings[Finding.SCATTERED] = moved
        elif len(new_partitions) > 1:
            self.still_split.add(key)
        elif out_of_order and not findings:
            findings[Finding.SPLIT_ORDER] = out_of_order
        elif is_order_unknown:
            self.unknown_order.add(key)
        elif is_delayed and not findings:
            self.delayed.add(key)
        return findings

    def _judge_last_value(self, key: bytes, pairs: Iterator[Pair]) -> dict[Finding, Pair]:
        """Requires the same last value in both topics. A tombstone equals an absent key."""
        old_lasts, new_lasts = _find_last_per_partition(pairs)
        old = self._find_last_value(key, self.old, old_lasts, new_lasts)
        new = self._find_last_value(key, self.new, new_lasts, old_lasts)

        if old is None:
            if new and not new.is_tombstone and self.judge_unpaired(new):
                return {Finding.UNDELETED: new}
            return {}

        if new is None:
            if old.is_tombstone or self._accept_outlived(key, old, tombstone=None):
                return {}
            finding = self.judge_unpaired(old)
            return {finding: old} if finding else {}

        if not (old.is_tombstone and new.is_tombstone):
            old_time, new_time = self._epoch_and_time(old), self._epoch_and_time(new)
            if new.old_partition == ABSENT and new_time > old_time and not new.is_repeated:
                return self._judge_newer_value(key, old, new)
            if new not in old_lasts.values():
                # If the right value ends another partition, copying it again would double it.
                is_scattered = new.old_partition != ABSENT and old in new_lasts.values()
                return {Finding.SCATTERED: new} if is_scattered else {Finding.STALE: old}
            if new_time < old_time or (new.time < old.time and len(new_lasts) == 1):
                # The key is split, and the new topic ends with the older partition's value. The
                # newer value may be compacted away, but it must have been copied.
                position = old.old_partition, old.old_offset
                is_merged = len(new_lasts) == 1 and not self.old.is_uncopied(*position)
                return {Finding.SPLIT_ORDER: new} if is_merged else {Finding.STALE: old}

        # A key may stay split only if each partition ends as in the old topic, or with a tombstone.
        if len(new_lasts) > 1:
            for partition, last in new_lasts.items():
                if not last.is_tombstone and old_lasts.get(partition) != last:
                    return {Finding.SCATTERED: last}
            self.still_split.add(key)
        return {}

    def _epoch_and_time(self, pair: Pair) -> tuple[int, int]:
        """Returns what orders a split key. A record that the old topic lacks has the last epoch."""
        rounds, position = self.old.rounds, (pair.old_partition, pair.old_offset)
        last_epoch = len(rounds.boundaries)
        if pair.old_partition == ABSENT:
            return last_epoch, pair.time
        if self.old.awaits_next_round(*position):
            return last_epoch + 1, pair.time
        return rounds.epoch(*position), pair.time

    def _new_epoch_and_time(self, pair: Pair) -> tuple[int, int]:
        """Returns what orders a key that is split in the new topic, as it is on the way back."""
        return self.new.rounds.epoch(pair.new_partition, pair.new_offset), pair.time

    def _find_last_value(
        self, key: bytes, side: TopicEvidence, lasts: dict[int, Pair], other_lasts: dict[int, Pair]
    ) -> Pair | None:
        """Returns a key's last value in one topic: the newest of its last records per partition.

        As in the order of a copy, the higher old partition wins a tie. If the progress has
        boundaries, a delayed record may have replaced the newest one. It counts as the last value
        if only it fits the other topic, and the key is then listed.
        """
        if len(lasts) < 2:
            return next(iter(lasts.values()), None)

        def fits(pair: Pair) -> bool:
            return pair in other_lasts.values() or (pair.is_tombstone and not other_lasts)

        order = self._epoch_and_time if side is self.old else self._new_epoch_and_time
        newest, *older = sorted(
            lasts.values(),
            key=lambda pair: (pair.time, order(pair), pair.old_partition),
            reverse=True,
        )
        if fits(newest):
            return newest

        latest_epoch, _ = order(newest)
        for pair in older:
            epoch, _ = order(pair)
            if epoch == latest_epoch and side.rounds.is_merged(epoch) and fits(pair):
                self.unknown_order.add(key)
                return pair
            if latest_epoch < epoch <= len(side.rounds.boundaries):
                latest_epoch = epoch
                if fits(pair):
                    self.delayed.add(key)
                    return pair
        return newest

    def _judge_newer_value(self, key: bytes, old: Pair, new: Pair) -> dict[Finding, Pair]:
        """Judges a key whose last record `new` is only in the new topic, and newer than `old`."""
        if new.is_tombstone:
            return {} if self._accept_outlived(key, old, tombstone=new) else {Finding.OUTLIVED: new}
        # Retention can delete the newer one of a split key's values first.
        if self.old.is_trimmed_outside(old.old_partition) and not self.judge_unpaired(new):
            return {}
        return {Finding.STALE: new}

    def _accept_outlived(self, key: bytes, value: Pair, tombstone: Pair | None) -> bool:
        """Returns whether a split key's tombstone was copied and has then expired in the old topic.

        If so, the key is added to `outlived`. Compaction leaves the key's `value` on its other
        partition. Only the progress can distinguish that from a tombstone which another producer
        has sent to the new topic, or from a value that was lost. `tombstone` is None if the new
        topic no longer has it either.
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
            self.outlived.add(key, self.format_position(value._replace(new_partition=ABSENT)))
        return is_outlived


def _find_last_per_partition(pairs: Iterator[Pair]) -> tuple[dict[int, Pair], dict[int, Pair]]:
    """Returns a key's last record on each partition of the old topic, and of the new topic."""
    old_lasts: dict[int, Pair] = {}
    new_lasts: dict[int, Pair] = {}
    for pair in pairs:
        # Pairs come backwards in the new topic, so a partition's first pair is its last record.
        if pair.new_partition != ABSENT:
            new_lasts.setdefault(pair.new_partition, pair)
        partition = pair.old_partition
        if partition != ABSENT and pair.old_offset >= old_lasts.get(partition, pair).old_offset:
            old_lasts[partition] = pair
    return old_lasts, new_lasts
