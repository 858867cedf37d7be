"""A seeded sequence of what can happen to two topics, with a user who follows the copy's advice."""

import random
import re
import time

import copy_process
from confluent_kafka import Producer
from copy_lab import Lab, java
from copy_truth import WEEK, Side, Truth, Write
from waiting import wait_until

from copartition_copier._shared.options import ALLOW_CHOICES

CONFIGS = {
    "plain": {},
    "compacted": {"cleanup.policy": "compact"},
    "retention": {"retention.ms": str(WEEK)},
    "append-time": {},
}
KINDS = ["plain", "compacted", "retention", "compacted", "plain", "compacted", "append-time"]
KEYS = [b"key-%d" % number for number in range(16)]
CLEANING = {"segment.ms": (1, WEEK), "min.cleanable.dirty.ratio": (0, 0.5)}
EXPIRING = {"delete.retention.ms": (1, 86_400_000)}


class Sequence:
    """Each step is a method. It raises AssertionError if the copy breaks one of its rules."""

    def __init__(self, bootstrap, seed, kind=None):
        self.lab, self.draw = Lab(bootstrap), random.Random(seed)
        self.kind = kind or KINDS[seed % len(KINDS)]
        self.is_mixed = self.kind in ("compacted", "append-time") or self.draw.random() < 0.5
        self.story = [f"seed {seed}, {self.kind}"]
        self.clock = _clock()
        self.producer = Producer(self.lab.config | {"enable.idempotence": True, "linger.ms": 1})
        self.truth = Truth(self.lab, self.kind, self._side(4, "librdkafka"), self._side(3, "java"))
        self.delayed, self.is_in_transaction = [], False
        self.days = 0
        # The new topic had these keys when their delayed record arrived.
        self.in_arrival_order = set()
        # These say what has happened to the progress.
        self.has_lost_progress = self.has_set_offsets = self.was_killed = False
        self.trimmed, self.lasting = set(), set()
        if self.kind == "retention":
            self.witness = self.lab.topic(1, config={"retention.ms": "1"})

    def run(self, steps):
        """Takes a number of steps to draw, or the steps themselves, such as `copy new`."""
        truth = self.truth
        try:
            self.write(truth.old, KEYS * 2)
            for step in self._drawn(steps) if isinstance(steps, int) else steps:
                name, side = step.split()
                self.story.append(step)
                getattr(self, name)(getattr(truth, side))
        except AssertionError as error:
            raise AssertionError("\n".join([str(error)[:500], *self.story])) from error
        finally:
            truth.close()
            for done in self.lab.admin.delete_topics(list(self.lab.partitions)).values():
                done.result()

    def _drawn(self, count):
        weights = {"write": 6, "copy": 4, "kill": 2, "copy_wrongly": 1, "check": 2, "delay": 1}
        weights |= {
            "plain": {"trim": 2, "empty": 1, "forget": 1, "copy_allowing": 2},
            "retention": {"trim": 1, "write_old_times": 4, "forget": 1, "copy_allowing": 2},
            "compacted": {
                "compact": 5,
                "delete_split": 2,
                "copy_busily": 1,
                "forget": 1,
                "copy_allowing": 2,
            },
            "append-time": {"delay": 0},
        }[self.kind]
        sides = ["old"] if self.kind == "append-time" else ["old", "old", "new"]
        if self.kind == "retention" and self.draw.random() < 0.5:
            yield "write_old_times old"
        yield self.draw.choice(["copy old", "copy old", "kill old"])
        for name in self.draw.choices(list(weights), list(weights.values()), k=count):
            either = ["old", "new"] if name in ("write", "empty") and len(sides) > 1 else sides
            yield f"{name} {self.draw.choice(either)}"
        yield from ["copy old", *(["copy new"] if len(sides) > 1 else []), "check old"]

    # What producers, Kafka and operators do.

    def write(self, side, keys=None):
        draw = self.draw
        # Few values repeat, which the check must cope with if the times are replaced.
        values = [b"on", b"off", None] if self.kind == "compacted" else [b"on", b"off"]
        fresh = [b"fresh-%d" % next(self.clock)]
        null = [None] if self.kind in ("plain", "retention") else []
        for key in keys or draw.sample(KEYS + null, draw.choice([0, 1, 5])) + fresh:
            is_other = self.is_mixed and side is self.truth.old and key and draw.random() < 0.4
            partition = java(key, side.partitions) if is_other else None
            self._send(side, key, draw.choice(values), partition)
        while self.delayed and side is self.truth.old:
            key, *record = self.delayed.pop()
            if key in self.truth.new.lasts() and self.kind != "compacted":
                self.in_arrival_order.add(key)
            self._send(side, key, *record)
        self._flush()

    def write_all(self, side):
        self.write(side, KEYS)

    def delete_split(self, side):
        """A key's tombstone goes to another partition than its value."""
        key = b"split-%d" % next(self.clock)
        if side is self.truth.old:
            self._send(side, key, b"private", (side.partition(key) + 1) % side.partitions)
        self._send(side, key, None)
        self._flush()

    def write_old_times(self, side):
        for _ in range(20):
            moment = next(self.clock)
            # They must fill batches of their own, or they share a segment with young records.
            self._send(side, b"event-%d" % moment, bytes(80_000), None, moment - 4 * WEEK)
        self._flush()

    def delay(self, _):
        """A second producer's record arrives with the next write, after a newer one of its key."""
        old, moment = self.truth.old, next(self.clock)
        key = b"late-%d" % moment
        self.delayed.append((key, b"older", (old.partition(key) + 1) % old.partitions, moment))
        self._send(old, key, b"newer")
        self._flush()

    def compact(self, side, settings=CLEANING | EXPIRING):
        self.truth.read()
        for name, (value, _) in settings.items():
            self.lab.configure(side.name, name, value)
        fillers = {side.partition(it): it for it in (b"filler-%d" % n for n in range(40))}

        def is_clean():
            # The cleaner skips the newest segment, and a record with a later time starts another.
            for key in fillers.values():
                self._send(side, key, b"on")
            self._flush()
            time.sleep(0.2)
            self.truth.read(side)
            kept = [it for it in side.records if not it.write.key.startswith(b"filler")]
            has_tombstones = any(it.write.value is None and it not in self.lasting for it in kept)
            is_compact = len({(it.write.key, it.partition) for it in kept}) == len(kept)
            return is_compact and not (has_tombstones and "delete.retention.ms" in settings)

        wait_until(is_clean)
        # The lowered setting stands for a day of waiting.
        self.days += "delete.retention.ms" in settings
        # The cleaner fixes a tombstone's expiry when it first sees it.
        self.lasting.update(it for it in side.records if it.write.value is None)
        for name, (_, value) in settings.items():
            self.lab.configure(side.name, name, value)
        self.truth.accept_resurrections(side, self._other(side))

    def trim(self, side):
        partition = self.draw.randrange(side.partitions)
        self._delete(side, {partition: self.draw.randint(0, self.lab.ends(side.name)[partition])})

    def empty(self, side):
        self._delete(side, dict(enumerate(self.lab.ends(side.name))))

    def forget(self, _):
        """The offsets of both groups expire."""
        old, new = self.truth.old, self.truth.new
        for done in self.lab.admin.delete_consumer_groups(
            [f"copy-{old.name}-to-{new.name}", f"copy-{new.name}-to-{old.name}"]
        ).values():
            done.exception()
        self.has_lost_progress = True

    # What the user does.

    def copy(self, source, allow=(), partitioner=None, at_event=lambda event: False):
        """Copies from a side, and follows the advice until the copy exits with 0 or is killed."""
        truth, allow = self.truth, set(allow)
        if not self.is_in_transaction:
            truth.read(self._other(source))
        self.is_in_transaction = False
        for _ in range(10):
            target = self._other(source)
            if self.kind == "append-time":
                allow.add("times")
            arguments = ["-P", partitioner or target.partitioner, "--top=1000"]
            arguments += [f"--transaction-records={self.draw.choice([6, 15, 1000])}"]
            status, printed = self._run(source, target, arguments, allow, at_event)
            if status is None:
                self.was_killed = True
                self._fence_or_continue(source, allow)
                return
            self._wait_for_retention()
            self._read_and_accept(source, target, allow)
            if status == 0:
                truth.require_copied(source, target)
                if target is truth.new:
                    assert all(target.value(key) == b"older" for key in self._surely_delayed())
                return
            assert status == 2
            if re.search("Name the partitioner|Use -P|began with", printed) and partitioner:
                partitioner = None
            else:
                allow |= self._follow(printed, source, target)
        raise AssertionError("the advice leads nowhere")

    def copy_allowing(self, source):
        self.copy(source, [self.draw.choice(list(ALLOW_CHOICES))])

    def copy_wrongly(self, source):
        target = self._other(source)
        self.truth.read()
        # Only keys that are there already make a partitioner wrong.
        self.copy(source, partitioner="sarama" if len(target.lasts()) > 12 else None)

    def copy_busily(self, source):
        """Each time the copy begins to read, a key's value is replaced and compacted away."""
        keys = self.draw.sample(KEYS, 3)

        def replace_value(event):
            if keys and event == f"read {source.name}":
                self._send(source, keys.pop(), b"busy")
                self.compact(source, CLEANING)

        self.write(source, KEYS[:1] * 2)
        arguments = ["-P", self._other(source).partitioner, "--top=1000"]
        self.truth.read()
        status, printed = self._run(source, self._other(source), arguments, (), replace_value)
        self.truth.read()
        if status and "tombstones" in printed:
            self._follow(printed, source, self._other(source))
        self.copy(source)

    def kill(self, source):
        self.write_all(source)
        moments = iter(range(self.draw.randrange(6), -1, -1))
        self.copy(source, at_event=lambda event: event[:4] != "read" and not next(moments, 1))

    def check(self, _):
        """PASS never rests on records that were not compared without a reason."""
        truth = self.truth
        allow = {"times"} if self.kind == "append-time" else set()
        allow |= {self.draw.choice(["", "", "retention", "expired", "split-order"])} - {""}
        status, _ = self._run(truth.old, truth.new, ["--check"], allow)
        truth.read()
        assert status in (0, 1)
        # Without the progress, only the user's word tells a deleted record from an uncopied one.
        is_trusted = self.has_lost_progress and allow & {"retention", "expired"}
        if status == 0 and not is_trusted:
            assert not truth.differences(allow), f"false PASS: {truth.differences(allow)}"
        needs_progress = self.kind == "compacted" or truth.overtaken
        if status == 1 and not (self.has_lost_progress and needs_progress):
            assert not truth.is_surely_equal(), "false FAIL"

    def _surely_delayed(self):
        """Returns the keys that must end with their delayed record, without any --allow."""
        return set() if self.has_lost_progress or self.trimmed else self.in_arrival_order

    def _follow(self, printed, source, target):
        """Does what a refusal says, and returns what to allow. A refusal must have a cause."""
        truth = self.truth

        def says(pattern, *, because):
            is_said = re.search(pattern, printed)
            assert because or not is_said, "false refusal"
            return is_said

        has_own = bool(target.own - source.seen or truth.uncopied(target, source))
        if says(
            "has no progress", because=self.has_lost_progress or truth.new.seen <= truth.new.own
        ):
            self._set_offsets(source, target)
        elif says("offsets to the earliest", because=self.has_set_offsets):
            self.lab.set_offsets(source.name, target.name, self.lab.starts(source.name))
            return {"differences"}
        elif says("do not fit|has extra records", because=self.has_set_offsets):
            self._send_tombstones(
                source, truth.undeleted_keys(source) | truth.undeleted_keys(target)
            )
            return {"differences"}
        elif says("is unfinished", because=self.was_killed):
            self.copy(target)
        elif says("from another producer", because=has_own or self.has_set_offsets):
            return {"differences"}
        elif says("Name the partitioner", because=target is truth.old):
            assert "--allow placement" in printed, "false refusal"
            return {"placement"}
        elif says("may not be copied", because=source in self.trimmed or self.kind == "retention"):
            return {"expired"}
        elif says(r"with retention\.ms=", because=self.kind == "retention"):
            self.lab.configure(target.name, "retention.ms", -1)
        elif says("If that was intended", because=target.seen - target.writes):
            if has_own or target is truth.old:
                return {"retention"}
            self._start_again()
        elif says(
            "has newer records", because=truth.late_keys(source, target) - self._surely_delayed()
        ):
            if has_own or target is truth.old or self.draw.random() < 0.5:
                return {"split-order"}
            self._start_again()
        elif says("tombstones of .* may have expired", because=truth.undeleted_keys(target)):
            keys = _listed("has deleted", printed)
            assert keys <= truth.undeleted_keys(target), "advice to delete a living key"
            if keys:
                self._send_tombstones(source, keys)
            else:
                self._start_again()
        else:
            raise AssertionError("a refusal without a known way out")
        return set()

    def _set_offsets(self, source, target):
        truth = self.truth
        if self.kind == "compacted":
            # Without the progress, the user must know which keys were deleted.
            self._send_tombstones(source, truth.undeleted_keys(source))
            truth.read(source)
        offsets = self.lab.ends(source.name)
        for it in reversed(source.records):
            if it.write not in target.seen:
                offsets[it.partition] = it.offset
        # The user can be wrong, in both directions.
        offsets = self.draw.choice(
            [offsets, offsets, self.lab.ends(source.name), [0] * len(offsets)]
        )
        target.given_up |= source.seen - source.writes
        self.story.append(f"  sets the offsets {offsets}")
        self.lab.set_offsets(source.name, target.name, offsets)
        self.has_set_offsets = True

    def _start_again(self):
        truth = self.truth
        if self.kind == "compacted":
            _, printed = self._run(truth.old, truth.new, ["--check", "--top=1000"], ())
            self._send_tombstones(truth.old, _listed("tombstone is missing", printed))
        self.story.append("  starts again")
        self.in_arrival_order.clear()
        truth.origin, truth.new = truth.old, self._side(3, "java")
        truth.new.given_up = truth.old.seen - truth.old.writes

    def _read_and_accept(self, source, target, allow):
        """Notes what the user has accepted with `--allow`."""
        truth = self.truth
        truth.read(source)
        late_keys, was_empty = truth.late_keys(source, target), not target.records
        truth.read(target)
        if was_empty and self.has_lost_progress and target.records:
            truth.origin = source
            # Without the progress, nothing tells what the emptied topic had.
            source.given_up |= target.seen - target.writes - source.seen
        if "split-order" in allow:
            truth.disordered |= late_keys
        if "expired" in allow or was_empty:
            target.given_up |= source.seen - source.writes
        if "expired" in allow and self.kind == "compacted":
            for key in truth.undeleted_keys(target):
                if truth.last[key] not in source.writes | target.seen:
                    truth.last[key] = target.lasts()[key]
        if "retention" in allow:
            target.given_up |= target.seen - target.writes
            if self.has_set_offsets and target in self.trimmed:
                # Only the user's offsets tell a deleted record from an uncopied one.
                target.given_up |= source.writes - target.writes
            target.given_up |= {it for it in source.writes if it.key and it.key[:5] == b"event"}

    def _fence_or_continue(self, source, allow):
        if self.draw.random() < 0.3:
            self.is_in_transaction = True
            self.copy(source, allow)
            return
        # This aborts the open transaction, as the broker does after a minute.
        names = sorted([self.truth.old.name, self.truth.new.name])
        Producer(
            self.lab.config | {"transactional.id": "copy-" + "+".join(names)}
        ).init_transactions()
        self._read_and_accept(source, self._other(source), allow)

    def _run(self, source, target, arguments, allow, *at_event):
        if source is self.truth.old and "--check" not in arguments and self.kind != "compacted":
            self.truth.overtaken.update(key for key, *_ in self.delayed)
        arguments = [*arguments, *(f"--allow={it}" for it in sorted(allow))]
        status, printed = copy_process.run(
            [self.lab.bootstrap, source.name, target.name, *arguments],
            *at_event,
            days_later=self.days,
        )
        told = printed.replace(self.truth.old.name, "OLD").replace(self.truth.new.name, "NEW")
        self.story.append(f"  {' '.join(arguments)}: {status} {' '.join(told.split())[:500]}")
        return status, printed

    def _wait_for_retention(self):
        """Waits until Kafka has looked for records to delete since now."""
        if self.kind != "retention":
            return
        # The first pass that deletes a record may have been at the other topics before.
        for _ in range(2):
            self.producer.produce(self.witness, b"", timestamp=1)
            self._flush()
            wait_until(lambda: self.lab.starts(self.witness) == self.lab.ends(self.witness))

    def _side(self, partitions, partitioner):
        is_stamped = self.kind == "append-time" and partitioner == "java"
        config = {"message.timestamp.type": "LogAppendTime"} if is_stamped else CONFIGS[self.kind]
        return Side(self.lab.topic(partitions, config=config), partitions, partitioner)

    def _other(self, side):
        return self.truth.new if side is self.truth.old else self.truth.old

    def _delete(self, side, offsets):
        self.truth.read()
        for partition, offset in offsets.items():
            self.lab.delete_before(side.name, partition, offset)
        self.trimmed.add(side)

    def _send(self, side, key, value, partition=None, moment=None):
        write = Write(moment or next(self.clock), key, value)
        if partition is None:
            partition = side.partition(key) if key else 0
        self.producer.produce(side.name, value, key, partition, timestamp=write.time)
        self.truth.add(side, write)

    def _send_tombstones(self, side, keys):
        for key in sorted(keys):
            self._send(side, key, None)
        self._flush()

    def _flush(self):
        assert self.producer.flush(120) == 0


def _clock():
    """Yields the time, but never the same one twice."""
    last = 0
    while True:
        yield (last := max(last + 2, int(time.time() * 1000)))


def _listed(heading, printed):
    """Returns the keys that are printed below a heading."""
    lists = re.findall(rf"^.*{heading}.*: \d+\n((?:  .*\n)*)", printed, re.MULTILINE)
    return {line.split()[0].encode() for found in lists for line in found.splitlines()}
