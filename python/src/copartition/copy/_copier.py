"""Copies a topic in rounds. A round reads and checks all its records before it writes one."""

import time
from contextlib import closing
from dataclasses import replace

from copartition import Partitioner
from copartition.copy._backlog import Backlog
from copartition.copy._cluster import Cluster
from copartition.copy._config import read_properties
from copartition.copy._console import CopyError, Meter, counted, note
from copartition.copy._options import Options
from copartition.copy._resume import require_copied, resume
from copartition.copy._target import COMPRESSION, Target
from copartition.copy._writer import Writer

_TRANSACTION_BYTES = 16 << 20


def copy(options: Options) -> None:
    """Copies the records that the old topic has now, and prints the result."""
    # A misspelled name must fail before this run fences another one.
    Partitioner(options.partitioner or "java", 1)
    properties = read_properties(options.config, options.properties)
    _Copier(Cluster(options.bootstrap, properties, options.timeout), options).run()


class _Copier:
    def __init__(self, cluster: Cluster, options: Options) -> None:
        self._cluster, self._options = cluster, options
        self._old, self._new = cluster.topic(options.old), cluster.topic(options.new)
        self._writer = None if options.dry_run else Writer(cluster, self._old, self._new)
        if self._writer:
            # Another copy may have written until the writer fenced it.
            self._old, self._new = cluster.topic(options.old), self._writer.new
        self._offsets, self._ends, self._stamp = resume(cluster, self._old, self._new, options)

    def run(self) -> None:
        old, new = self._old, self._new
        # Ranks depend on a round's ends, so an interrupted round is finished with its own.
        copied = self._round(self._ends) if self._stamp.rank else 0
        copied += self._round(old.ends)
        print(
            f"{'copied' if self._writer else 'would copy'} {counted(copied, 'record')} "
            f"from {old.name} to {new.name} "
            f"({self._stamp.partitioner}, {counted(new.partitions, 'partition')})"
        )
        if self._stamp.has_aborted:
            note(
                f"an interrupted run left aborted records in {new.name}. A consumer that reads the "
                "copied records needs isolation.level=read_committed, or it gets some twice"
            )
        if self._cluster.topic(old.name).ends != old.ends:
            note(f"{old.name} has grown during this run. Stop its producers, and run this again")

    def _round(self, ends: list[int]) -> int:
        options, starts = self._options, self._offsets if self._stamp.rank else self._ends
        with closing(Backlog(starts, ends, options.temp_dir, options.top)) as backlog:
            self._read(backlog, starts, ends)
            backlog.sort(bytes.fromhex(self._stamp.rank))
            backlog.split.show("split keys, put in the order of their times")
            backlog.unordered.show("split keys whose order is unknown, as their times do not tell")
            self._ends, self._stamp = ends, replace(self._stamp, rank="")
            if self._writer:
                self._write(self._writer, backlog)
            return backlog.uncopied

    def _read(self, backlog: Backlog, starts: list[int], ends: list[int]) -> None:
        cluster, old, new, options = self._cluster, self._old, self._new, self._options
        compression = cluster.config.get("compression.type", COMPRESSION)
        target = Target(old, new, str(self._stamp.partitioner), compression, options.allow)
        began = time.monotonic()
        for records in cluster.read(old.name, starts, ends):
            backlog.add(records, target.place(records), target.check_size)
        milliseconds = (time.monotonic() - began) * 1000
        cluster.require_unchanged(old)
        target.check_records()

        # An offset without a record may have been a tombstone.
        if not old.is_compacted or backlog.read == sum(ends) - sum(starts):
            return
        # A value that was read is gone too if its tombstone expired before it was reached.
        is_slow = milliseconds >= old.limit("delete.retention.ms")
        if is_slow and sum(map(len, cluster.read(old.name, starts, ends))) != backlog.read:
            raise CopyError(
                f"tombstones of {old.name} may have expired during the {milliseconds:,.0f} ms in "
                "which it was read. Raise its delete.retention.ms, and run this again"
            )
        if any(new.ends):
            problem = f"tombstones of {old.name} may have expired before they were copied"
            require_copied(cluster, options, self._offsets, problem)

    def _write(self, writer: Writer, backlog: Backlog) -> None:
        ends, stamp, done = self._ends, self._stamp, 0
        transactions = backlog.transactions(self._options.transaction_records, _TRANSACTION_BYTES)
        with Meter(f"writing {counted(backlog.uncopied, 'record')}", backlog.uncopied) as meter:
            for contents, rank in transactions:
                writer.commit(
                    contents, backlog.offsets(rank), ends, replace(stamp, rank=rank.hex())
                )
                done += len(contents)
                meter.show(done)
        # Even without new records this is written, since it restarts the offsets' expiry.
        writer.commit([], ends, ends, stamp)
        self._offsets = ends
