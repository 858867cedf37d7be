"""The lines that a drop-in program follows as it reads them, and what becomes of each.

The arguments are BOOTSTRAP TOPIC PARTITIONER UNASSIGNED [THREADS], the protocol is in
tests/README.md.
"""

import asyncio
import json
import os
import sys
import threading
from typing import NamedTuple

OWN = "-"  # The client's own partitioner.
GIVE_UP_MS = int(os.environ.get("GIVE_UP_MS", "120000"))
TRANSACTIONAL_ID = os.environ.get("TRANSACTIONAL_ID")
CLOSES = "NO_CLOSE" not in os.environ
LOCK = threading.Lock()


class Line(NamedTuple):
    """A record, or something to `do`. The key is still hexadecimal: see `serialize`."""

    value: bytes
    topic: str
    key: str | None = None
    partition: int | None = None
    do: str | None = None


class Arguments(NamedTuple):
    bootstrap: str
    topic: str
    partitioner: str
    unassigned: str
    threads: int


def arguments(given):
    """Returns the arguments by their names."""
    bootstrap, topic, partitioner, unassigned, *threads = given
    print("started", file=sys.stderr, flush=True)
    return Arguments(bootstrap, topic, partitioner, unassigned, int(*threads or [1]))


def serialize(key, *_):
    """The key serializer of every client that takes one."""
    return None if key is None else bytes.fromhex(key)


def follow(given, send, producer):
    """Calls `send` with each record as soon as its line is read, from the given threads."""

    def follow_next():
        while line := _next_line(given):
            try:
                if line.do is None:
                    send(line)
                    continue
                if line.do != "echo":
                    getattr(producer, f"{line.do}_transaction")()
                _say(line.value)
            except Exception as why:
                failed(line.value, why)

    sending = [threading.Thread(target=follow_next) for _ in range(given.threads)]
    for thread in sending:
        thread.start()
    for thread in sending:
        thread.join()


async def follow_in_loop(given, send, producer):
    """The same for asyncio, where `send` returns a future. It also stops the producer."""

    async def answer(value, future):
        try:
            sent = await future
        except Exception as why:
            failed(value, why)
        else:
            delivered(value, sent.partition, sent.offset)

    answers = []
    while line := await asyncio.to_thread(_next_line, given):
        try:
            if line.do is None:
                answers.append(asyncio.create_task(answer(line.value, await send(line))))
                continue
            if line.do != "echo":
                await getattr(producer, f"{line.do}_transaction")()
            _say(line.value)
        except Exception as why:
            failed(line.value, why)
    if CLOSES:
        await producer.stop()
        await asyncio.gather(*answers)


def delivered(value, partition, offset):
    """Prints a record's partition and offset."""
    _say(value, partition=partition, offset=offset)


def failed(value, why):
    """Prints why a record was not delivered."""
    _say(value, error=f"{type(why).__name__}: {why}")


def _next_line(given):
    with LOCK:
        line = sys.stdin.readline()
    if not line:
        return None
    read = {"topic": given.topic} | json.loads(line)
    return Line(**read | {"value": read["value"].encode()})


def _say(value, **fate):
    # One write, so that lines of several threads do not mix.
    sys.stdout.write(json.dumps({"value": value.decode(), **fate}) + "\n")
    sys.stdout.flush()
