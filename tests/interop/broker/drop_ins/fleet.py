"""All drop-in programs at once, each beside its plain client, so that they share every outage."""

import hashlib
import itertools
import time
import uuid
from collections import defaultdict
from contextlib import ExitStack
from typing import NamedTuple

from drop_in_programs import SECONDS, Action, Program, Record
from kafka.partitioner.default import murmur2

PLAIN = "-"
# Every client has a setting for the first one, and none has the second one.
PARTITIONERS = {
    "java": lambda key, count: (murmur2(key) & 0x7FFFFFFF) % count,
    "md5": lambda key, count: int(hashlib.md5(key).hexdigest(), 16) % count,
}
# Each key is sent twice, so that it has an order.
KEYS = (*[b"user-%d" % number for number in range(8)] * 2, None)


class Step(NamedTuple):
    """What each program was told, and the partition counts that are right for such a record."""

    line: Record | Action
    counts: tuple[int, ...] = ()


class Fleet(ExitStack):
    """A context manager. `programs` has each process by its client's name and its partitioner.

    `steps` has the steps of each `situation`. `waited` and `hung` have the processes that did not
    take their records, or did not end, in a situation.
    """

    def __init__(self, programs, topic, **environment):
        super().__init__()
        self.situation, self.programs, self._numbers = None, {}, itertools.count()
        self.steps, self.waited, self.hung = defaultdict(list), defaultdict(set), defaultdict(set)
        for program in programs:
            for partitioner in (PLAIN, *PARTITIONERS):
                own = {name: it.format(id=uuid.uuid4()) for name, it in environment.items()}
                started = program | {"environment": program["environment"] | own}
                running = self.enter_context(Program(started, topic, partitioner))
                self.programs[program["name"], partitioner] = running
        self._until(lambda _, program: program.has_started())

    def send(self, topic, *counts, keys=KEYS):
        """Gives records to each program, and does not wait."""
        for key in keys:
            self._tell(Record(key, "", topic=topic), counts)

    def do(self, action):
        self._tell(Action(action, ""))

    def wait(self):
        """Waits for all answers. One that never comes fails the test of that program."""
        steps = self.steps[self.situation]
        self._until(lambda who, _: all(self.fate(who, step) is not None for step in steps))

    def note_who_waits(self):
        """Notes which drop-ins block their caller while the plain client does not."""
        self.do("echo")
        echo = self.steps[self.situation][-1]
        late = self._behind_plain(lambda who: self.fate(who, echo) is not None)
        self.waited[self.situation] |= late

    def forget(self):
        """Leaves the earlier steps of this situation out of the comparison."""
        self.steps[self.situation].clear()

    def end_input(self):
        for program in self.programs.values():
            program.end_input()

    def wait_for_the_end(self):
        self._until(lambda *_: False)
        self.hung[self.situation] = {who for who, it in self.programs.items() if it.code() != 0}

    def note_who_stays(self):
        """Notes which drop-ins keep their process alive while the plain client does not."""
        self.hung[self.situation] = self._behind_plain(lambda who: self.programs[who].code() == 0)

    def fate(self, who, step):
        return self.programs[who].fates.get(value_of(who, step))

    def _tell(self, line, counts=()):
        steps = self.steps[self.situation]
        steps.append(Step(line._replace(value=f"{self.situation}/{next(self._numbers)}"), counts))
        for who, program in self.programs.items():
            if program.code() is None:
                program.send([line._replace(value=value_of(who, steps[-1]))])

    def _behind_plain(self, has_happened):
        self._until(lambda *_: any(has_happened((name, PLAIN)) for name, _ in self.programs))
        # Some plain clients never get that far, so the wait for the others is short.
        self._until(lambda who, _: who[1] != PLAIN or has_happened(who), seconds=2)
        wanted = {who for who in self.programs if has_happened((who[0], PLAIN))}
        assert wanted, "no plain client got that far"
        # This is less than the 30 seconds for which clients wait for a topic.
        self._until(lambda who, _: who not in wanted or has_happened(who), seconds=25)
        return {who for who in wanted if not has_happened(who)}

    def _until(self, has_happened, seconds=SECONDS):
        deadline = time.monotonic() + seconds
        for who, program in self.programs.items():
            while not has_happened(who, program) and program.code() is None:
                if time.monotonic() > deadline:
                    return
                time.sleep(0.05)


def value_of(who, step):
    return "/".join([*who, step.line.value])
