"""Runs `python -m copartition.copy` in a process that waits at some points, and can be killed."""

import contextlib
import io
import multiprocessing

from copartition_copier._commands import copier
from copartition_copier._kafka import reader
from copartition_copier._main import main
from copartition_copier._write.writer import Writer

# A fork of a server that has the modules starts much faster than a new interpreter.
_PROCESSES = multiprocessing.get_context("forkserver")
_PROCESSES.set_forkserver_preload(
    ["copartition_copier._commands.check", "copartition_copier._commands.copier"]
)


def run(arguments, at_event=lambda event: False, days_later=0):
    """Returns the exit status and the output. If `at_event` returns True, it kills the process.

    The events are `read TOPIC` before a topic is read, `flushed` inside of a transaction, and
    `committed` after it. `days_later` advances the clock that tells how old the last run is.
    """
    ours, theirs = _PROCESSES.Pipe()
    process = _PROCESSES.Process(target=_run, args=(arguments, theirs, days_later))
    process.start()
    theirs.close()
    try:
        while isinstance(event := ours.recv(), str):
            if at_event(event):
                return None, "killed"
            ours.send(None)
        return event
    finally:
        process.kill()
        process.join()
        ours.close()


def _run(arguments, parent, days_later):
    now = copier._now
    copier._now = lambda: now() + days_later * 86_400_000
    read, send_offsets, commit = reader.read, Writer._send_offsets, Writer.commit

    def wait(event):
        parent.send(event)
        parent.recv()

    def read_later(cluster, topic, *more, **options):
        wait(f"read {topic}")
        yield from read(cluster, topic, *more, **options)

    def send_offsets_later(*more):
        wait("flushed")
        send_offsets(*more)

    def commit_and_wait(*more):
        commit(*more)
        wait("committed")

    reader.read, Writer._send_offsets = read_later, send_offsets_later
    Writer.commit = commit_and_wait
    printed = io.StringIO()
    with contextlib.redirect_stdout(printed), contextlib.redirect_stderr(printed):
        status = main(arguments)
    parent.send((status, printed.getvalue()))
