"""What two topics must have after a copy. It knows every write, and reads them by itself.

Each write has a time of its own, and these times are the true order.
"""

import time
import zlib
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from copy_lab import java
from kafka import KafkaConsumer, TopicPartition

WEEK = 7 * 86_400_000
PARTITIONERS = {"java": java, "librdkafka": lambda key, count: zlib.crc32(key) % count}


class Write(NamedTuple):
    time: int
    key: bytes | None
    value: bytes | None


class Stored(NamedTuple):
    write: Write
    partition: int
    offset: int


@dataclass(eq=False)
class Side:
    """One of the two topics."""

    name: str
    partitions: int
    partitioner: str
    records: list[Stored] = field(default_factory=list)
    # These are the writes that it has ever had, and those that its own producers sent.
    seen: set[Write] = field(default_factory=set)
    own: set[Write] = field(default_factory=set)
    # The user has accepted that it lacks these.
    given_up: set[Write] = field(default_factory=set)

    @property
    def writes(self):
        return {it.write for it in self.records}

    def partition(self, key):
        return PARTITIONERS[self.partitioner](key, self.partitions)

    def lasts(self):
        """Returns the last write of each key. Of a split key, that is the newest one."""
        on_partitions = {(it.write.key, it.partition): it.write for it in self.records}
        return {it.key: it for it in sorted(on_partitions.values(), key=lambda it: it.time)}

    def value(self, key):
        last = self.lasts().get(key)
        return last and last.value

    def overdue(self):
        """Returns the writes that Kafka may delete at any moment if it keeps a week."""
        young, found = set(), set()
        for it in self.records:
            if it.write.time > time.time() * 1000 - WEEK:
                young.add(it.partition)
            elif it.partition not in young:
                found.add(it.write)
        return found


class Truth:
    def __init__(self, lab, kind, old, new):
        self.lab, self.kind, self.old, self.new = lab, kind, old, new
        # The first copy was made from this side.
        self.origin = old
        self.writes = []
        self.last = {}
        # The user has accepted that these keys are out of order.
        self.disordered = set()
        # A run came between the two writes of these keys, and the older one arrived last. Their
        # order depends on whether that run's progress has lasted, so `Sequence` checks it. A
        # compacted topic has no such keys, because the newer write must win there.
        self.overtaken = set()
        self._consumer = KafkaConsumer(
            bootstrap_servers=lab.bootstrap,
            isolation_level="read_committed",
            auto_offset_reset="earliest",
            fetch_max_wait_ms=10,
            check_crcs=False,
        )

    def close(self):
        self._consumer.close()

    def add(self, side, write):
        self.writes.append(write)
        side.own.add(write)
        side.seen.add(write)
        if write.time > self.last.setdefault(write.key, write).time:
            self.last[write.key] = write

    def read(self, *sides):
        for side in sides or (self.old, self.new):
            side.records = sorted(self._fetch(side), key=lambda it: it[1:])
            if self.kind == "append-time" and side is self.new:
                side.records = self._with_true_times(side.records)
            side.seen |= side.writes

    def uncopied(self, source, target):
        return source.writes - target.seen

    def late_keys(self, source, target):
        """Returns the keys for which the target has got a newer record than one that it lacks."""
        newest = {it.key: it.time for it in sorted(target.seen, key=lambda it: it.time)}
        lacking = source.writes - target.writes
        return {it.key for it in lacking if it.key and it.time < newest.get(it.key, 0)}

    def undeleted_keys(self, side):
        return {key for key, last in self.last.items() if last.value is None and side.value(key)}

    def accept_resurrections(self, source, target):
        """Forgets tombstones that have expired uncopied, without a trace in either topic."""
        for key in self.undeleted_keys(source):
            older, other = source.lasts()[key], target.lasts().get(key)
            is_traceless = other is None or other.time <= older.time
            if self.last[key] not in target.seen and is_traceless:
                known = [older, *(it for it in target.seen if it.key == key)]
                self.last[key] = max(known, key=lambda it: it.time)
        # Nothing tells that such a tombstone was newer than a write of the target's own producers.
        for key in self.undeleted_keys(target):
            other = target.lasts()[key]
            if other not in source.seen and self.last[key] not in source.writes | target.seen:
                self.last[key] = other

    def require_copied(self, source, target):
        """Exit 0 means that nothing is lost, doubled or reordered."""
        counts = Counter(it.write for it in target.records)
        assert not [it for it, count in counts.items() if count > 1], "doubled"
        assert not target.writes - set(self.writes), "invented"
        misplaced = [
            it
            for it in target.records
            if it.write.key and it.write not in target.own
            if it.partition != target.partition(it.write.key)
        ]
        assert not misplaced, f"misplaced: {misplaced[:3]}"
        if self.kind == "compacted":
            wrong = self._wrong_values(target)
            assert not wrong, f"wrong last values: {wrong}"
            return
        lost = (source.writes | (source.seen - target.seen)) - target.writes - target.given_up
        if self.kind == "retention":
            lost -= source.overdue()
        if target is self.origin and target.records:
            # Going back does not restore what the old topic has deleted.
            lost -= target.seen
        assert not lost, f"lost: {len(lost)}, such as {min(lost, key=lambda it: it.time)}"
        reordered = self._reordered(target) - self.disordered
        assert not reordered, f"reordered: {reordered}"

    def differences(self, allow):
        """Returns why the check must not pass."""
        old, new = self.old, self.new
        if self.kind == "compacted":
            keys = self._wrong_values(old) | self._wrong_values(new)
            return {key for key in keys if old.value(key) != new.value(key)}
        only_old, only_new = old.writes - new.writes, new.writes - old.writes
        excused = old.writes if "retention" in allow else set()
        excused = (excused | (old.overdue() if self.kind == "retention" else set())) & new.seen
        found = (only_old - excused) | (only_new - old.seen - old.given_up)
        if "split-order" not in allow:
            both = Side("", 0, "", [it for it in new.records if it.write in old.writes])
            found |= self._reordered(both) - self._reordered(old)
        return found

    def is_surely_equal(self):
        """Returns whether the check must pass."""
        old, new = self.old, self.new
        if self.kind == "compacted":
            is_copied = not self.uncopied(old, new) and not self.uncopied(new, old)
            return is_copied and not self._wrong_values(old) and not self._wrong_values(new)
        return old.writes == new.writes and not self.disordered

    def _wrong_values(self, side):
        lasts = side.lasts()
        values = {key: it.value for key, it in lasts.items()}
        wrong = {key for key, last in self.last.items() if values.get(key) != last.value}
        if side is self.old:
            # A split key's older value outlives its tombstone, whatever a copy does.
            wrong -= {key for key in self.undeleted_keys(side) if self.last[key] in side.seen}
        return wrong

    def _reordered(self, side):
        times = defaultdict(list)
        for it in side.records:
            times[it.write.key, it.partition].append(it.write.time)
        return {
            key for (key, _), it in times.items() if key and any(a > b for a, b in pairwise(it))
        } - self.overtaken

    def _with_true_times(self, records):
        waiting = defaultdict(list)
        for write in sorted(self.writes, key=lambda it: -it.time):
            waiting[write.key].append(write)
        return [
            it._replace(write=it.write._replace(time=waiting[it.write.key].pop().time))
            if waiting[it.write.key]
            else it
            for it in records
        ]

    def _fetch(self, side):
        # kafka-python fails at a transaction's marker that compaction has emptied.
        if self.kind == "compacted":
            for it in self.lab.messages(side.name):
                write = Write(it.timestamp()[1], it.key(), it.value())
                yield Stored(write, it.partition(), it.offset())
            return
        consumer, deadline = self._consumer, time.monotonic() + 180
        ends = {
            TopicPartition(side.name, at): end for at, end in enumerate(self.lab.ends(side.name))
        }
        consumer.assign(list(ends))
        for partition, start in consumer.beginning_offsets(list(ends)).items():
            consumer.seek(partition, start)
        while any(consumer.position(partition) < end for partition, end in ends.items()):
            assert time.monotonic() < deadline
            for batch in consumer.poll(timeout_ms=30, max_records=10_000).values():
                for it in batch:
                    yield Stored(Write(it.timestamp, it.key, it.value), it.partition, it.offset)
