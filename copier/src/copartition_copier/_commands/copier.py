"""Runs a copy: finds where to resume, then reads, sorts and writes the uncopied records.

A run has one or two rounds. A round copies the records between two offsets of each partition, and
reads and checks all of them before it writes any. If an earlier run was interrupted, its round is
finished first. `copy/__init__.py` defines the terms, and `backlog.py` the order of the records.

The progress's stamp has the partitioner's name and, if a round is unfinished, the rank of its last
copied record. The progress's `skips` are ranges beyond its offsets that need no copy. A record is
late if the new topic has a newer one of its key from another partition or producer, unless the
order of arrival applies. `rounds.py` describes when it does.
"""

import math
import time
from contextlib import closing
from dataclasses import replace

from copartition import Error, Partitioner
from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.codecs import GZIP, CodecLog, choose_codec
from copartition_copier._kafka.login import Login
from copartition_copier._resume.audit import audit_progress
from copartition_copier._resume.hints import (
    format_count_and_example,
    format_hidden_records,
    format_under_min_isr,
    require_no_undeleted,
    restart_hint,
)
from copartition_copier._resume.resume import resume
from copartition_copier._shared.console import CopyError, ProgressMeter, format_count, print_note
from copartition_copier._shared.options import Options
from copartition_copier._shared.progress import MAX_PARTITIONS, Progress
from copartition_copier._shared.rounds import Rounds
from copartition_copier._shared.topic import OFFSET, PARTITION, Record, compares_last_values
from copartition_copier._write.backlog import Backlog, Origin
from copartition_copier._write.destination import Destination, RecordTooLargeError
from copartition_copier._write.hashed_input import print_hashed_input
from copartition_copier._write.pacer import CHUNK_BYTES, TransactionPacer
from copartition_copier._write.permissions import require_permissions
from copartition_copier._write.retention import RetentionCheck
from copartition_copier._write.writer import Writer, create_producer, producer_config

# A transaction takes new records for only one part in this many of its timeout. The rest is left
# for draining the producer's queue and for a broker's restart.
_TIMEOUT_PARTS = 9


def copy(options: Options) -> None:
    """Copies the records that the old topic has now, and prints the result."""
    # Validate the partitioner's name now, so that a misspelling fails before this run fences
    # another copier.
    try:
        Partitioner(options.partitioner or "java", 1)
    except Error as error:
        print_note(str(error))
        raise CopyError("to continue a copy with its own partitioner, leave out -P") from error
    with Login(options.config, options.properties, options.token_command, options.timeout) as login:
        cluster = Cluster(options.bootstrap, login, options.timeout)
        explicit_codec = cluster.config.get("compression.type")
        codec, copied = explicit_codec, 0
        # A producer cannot change its codec, so the run starts again if it needs another one. That
        # happens at most twice: from none to the old topic's codec, and from there to gzip.
        while True:
            copier = _Copier(cluster, options, codec)
            try:
                copier.run(copied)
                return
            except _CodecMismatchError as error:
                codec, reason = error.codec, f"the samples of {options.old} missed a codec"
            except RecordTooLargeError:
                if explicit_codec or copier.codec == GZIP:
                    raise
                codec, reason = GZIP, "a large record may fit if it is compressed"
            copied += copier.written_count
            print_note(f"switching to {codec}, because {reason}. Reading the rest again")


class _CodecMismatchError(Exception):
    """The records that were read need `codec`, and the writer has another one."""

    def __init__(self, codec: str) -> None:
        self.codec = codec


def _now() -> int:
    """Returns the time in milliseconds, which measures how long ago the last round was."""
    return int(time.time() * 1000)


class _Copier:
    """One run of the copier. Creating it fences other copiers and validates the stored progress.

    With `--dry-run` there is no writer: nothing is fenced or written, but records are still read
    and checked. Without a `codec`, it is chosen from the two topics.
    """

    def __init__(self, cluster: Cluster, options: Options, codec: str | None) -> None:
        self._cluster, self._options = cluster, options
        self._started_at = _now()
        self.written_count = 0
        self._old, self._new = cluster.fetch_topic(options.old), cluster.fetch_topic(options.new)
        for topic in (self._old, self._new):
            if topic.partitions > MAX_PARTITIONS:
                raise CopyError(
                    f"{topic.name} must have at most {MAX_PARTITIONS:,} partitions, got "
                    f"{topic.partitions:,}: copy it with Kafka Connect or your own program"
                )
        if self._new.under_min_isr:
            print_note(f"{format_under_min_isr(self._new)}. A copy has to wait for them")
        self.codec = codec or choose_codec(
            reader.sample_codecs(cluster, options.old, self._old.starts, self._old.ends).codecs,
            self._new,
        )
        self._writer = (
            None if options.dry_run else Writer(cluster, self._old, self._new, self.codec)
        )
        if self._writer:
            # Another copy may have written until the writer fenced it.
            self._old, self._new = cluster.fetch_topic(options.old), self._writer.new
        else:
            # librdkafka checks how properties fit together only when it creates a client.
            create_producer(producer_config(cluster, self._old, self._new, self.codec))

        self._last_values_only = compares_last_values(self._old, self._new, options.allow)
        self._progress, self._reverse = resume(cluster, self._old, self._new, options)
        assert self._progress.stamp
        self._stamp = self._progress.stamp

        print_hashed_input(Partitioner(str(self._stamp.partitioner), 1))

    def run(self, copied: int) -> None:
        """Copies up to the old topic's ends as of the start of the run, and prints the result.

        `copied` is the number of records that were written before a restart with another codec.
        """
        old, new, progress = self._old, self._new, self._progress
        if self._stamp.rank:
            # Ranks depend on a round's ends, so an interrupted round is finished with its own ends.
            copied += self._copy_round(progress.offsets, progress.ends)

        # A dry run has not advanced the offsets, so it computes where the next round would start.
        current = self._progress if self._writer else progress.advanced_to(progress.ends)
        starts = current.offsets
        copied += self._copy_round(starts, list(map(max, starts, old.ends, strict=False)))
        print(
            f"{'copied' if self._writer else 'would copy'} {format_count(copied, 'record')} "
            f"from {old.name} to {new.name} "
            f"({self._stamp.partitioner}, {format_count(new.partitions, 'partition')}), "
            f"with compression.type={self.codec}"
        )
        if self._stamp.has_aborted:
            print_note(
                f"{new.name} has aborted records, such as an interrupted run leaves. A consumer "
                "of the copied records needs isolation.level=read_committed, or it reads those "
                "too. Some clients spell this setting differently: see docs/tasks/add-partitions.md"
            )
        latest = self._cluster.fetch_topic(old.name)
        if latest.under_min_isr:
            print_note(format_hidden_records(latest))
        if latest.ends != old.ends:
            print_note(
                f"{old.name} has grown during this run. Stop its producers, and run this again"
            )
        if not self._writer:
            require_permissions(self._cluster, old.name, new.name)

    def _copy_round(self, starts: list[int], ends: list[int]) -> int:
        """Copies the uncopied records from `starts` to `ends`, and returns their number."""
        options, last_values_only = self._options, self._last_values_only
        with closing(Backlog(starts, ends, options.temp_dir, options.top)) as backlog:
            self._read_backlog(backlog, starts, ends)
            backlog.sort(bytes.fromhex(self._stamp.rank), drop_late=last_values_only)

            if not last_values_only and "split-order" not in options.allow:
                self._require_no_late_records(backlog)
            self._report_keys(backlog, last_values_only=last_values_only)

            if backlog.delayed_keys.count:
                self._set_rounds(self._progress.rounds.with_boundary())

            # The stored rank applies only to the round that was interrupted.
            self._stamp = replace(self._stamp, rank="")
            if self._writer:
                self._write_backlog(self._writer, backlog, ends)
                self.written_count += backlog.uncopied_count
            self._finish_round(ends)
            return backlog.uncopied_count

    def _finish_round(self, ends: list[int]) -> None:
        """Notes that a round has reached `ends`, and stores that unless this is a dry run."""
        rounds = self._progress.rounds
        if ends == self._old.ends:
            self._set_rounds(rounds.ended_at(self._old, self._started_at))
        elif self._reverse.is_unused:
            # These are an interrupted run's ends, which no copy back can have moved.
            self._set_rounds(replace(rounds, ends=ends))

        # This is committed even if there were no records, because a commit restarts the expiry of
        # the group's offsets.
        if self._writer:
            self._progress = replace(self._progress, ends=ends, stamp=self._stamp).advanced_to(ends)
            self._writer.commit([], lambda: self._progress, self._reverse)

    def _set_rounds(self, rounds: Rounds) -> None:
        self._progress = replace(self._progress, rounds=rounds)

    def _require_no_late_records(self, backlog: Backlog) -> None:
        """Raises if the new topic has a key's newer record from another partition or producer."""
        old, new = self._old, self._new
        if backlog.late_keys.count:
            raise CopyError(
                f"{new.name} has newer records of some keys than those that are still to copy. "
                f"Keys: {format_count_and_example(backlog.late_keys)}. To write the older records "
                "after the newer ones, use --allow split-order. For the right order, stop the "
                f"producers. {restart_hint(old, new)}. If that copy back is refused for the same "
                "reason, no copy can give the right order: use --allow split-order, and then send "
                "the latest value of each listed key again"
            )

    def _report_keys(self, backlog: Backlog, *, last_values_only: bool) -> None:
        """Prints the split keys and the keys with late records that sorting has found."""
        backlog.split_keys.show("split keys, put in the order of their times")
        backlog.unordered_keys.show("split keys whose order is unknown, as their times do not tell")
        backlog.delayed_keys.show("split keys with a delayed record, put in the order of arrival")
        if last_values_only:
            backlog.late_keys.show(f"keys that keep their newer value in {self._new.name}")
        else:
            backlog.late_keys.show("keys that get older records after newer ones")

    def _read_backlog(self, backlog: Backlog, starts: list[int], ends: list[int]) -> None:
        """Reads a round's records into the backlog, and raises if they cannot be copied safely."""
        cluster, old, new, options = self._cluster, self._old, self._new, self._options
        destination = Destination(old, new, str(self._stamp.partitioner), self.codec, options.allow)
        retention = None if "retention" in options.allow else RetentionCheck(cluster, old, new)

        # gzip suits any topic, and the user's own choice is final.
        is_codec_final = self.codec == GZIP or "compression.type" in cluster.login.properties
        log = None if is_codec_final else CodecLog(cluster.login)

        count = 0
        with closing(reader.read(cluster, old.name, starts, ends, log=log)) as batches:
            for records in batches:
                if log and (codec := choose_codec(log.codecs | {self.codec}, new)) != self.codec:
                    raise _CodecMismatchError(codec)
                count += len(records)
                if self._progress.skips:
                    records = self._remove_skipped(records, backlog)
                new_partitions = destination.place(records)
                backlog.add(records, new_partitions, destination.check_size)
                if retention:
                    retention.add(records, new_partitions)

        cluster.require_unchanged(old)
        destination.check_records()
        if retention:
            retention.check()

        # In a compacted topic, an offset without a record may have held a tombstone.
        if old.is_compacted and count < sum(ends) - sum(starts):
            self._drop_vanished_keys(backlog, starts, ends)
            self._require_no_lost_tombstone()
        if any(new.ends) and destination.oldest_time < math.inf:
            self._read_already_written(backlog, starts, destination.oldest_time)

    def _drop_vanished_keys(self, backlog: Backlog, starts: list[int], ends: list[int]) -> None:
        """Reads again, because a value's tombstone may have expired before the reader reached it.

        The current delete.retention.ms cannot rule that out: Kafka fixes a tombstone's expiry when
        the cleaner first sees it (KIP-534). Refusing instead would discard the tombstones that were
        read, and the next run might no longer find them.
        """
        cluster, old = self._cluster, self._old
        starts = list(map(max, starts, cluster.fetch_topic(old.name).starts, strict=False))
        backlog.add_second_read(reader.read(cluster, old.name, starts, ends), starts)
        cluster.require_unchanged(old)

    def _remove_skipped(self, records: list[Record], backlog: Backlog) -> list[Record]:
        """Returns the records that need a copy, and registers the others as already written."""
        covers = self._progress.covers
        skipped = [record for record in records if covers(record[PARTITION], record[OFFSET])]
        backlog.add_already_written(skipped, Origin.SKIPPED)
        return [record for record in records if not covers(record[PARTITION], record[OFFSET])]

    def _read_already_written(
        self, backlog: Backlog, starts: list[int], oldest_time: float
    ) -> None:
        """Gives the backlog the new topic's records that can be newer than an uncopied record.

        `oldest_time` is the lowest timestamp of the uncopied records.
        """
        cluster, old, new, reverse = self._cluster, self._old, self._new, self._reverse

        # Copied records are read from the old topic, since only it shows their original partition.
        if old.partitions > 1:
            rounds = self._progress.rounds
            # A round that has begun in the order of arrival must also end in that order.
            by_arrival = not self._last_values_only or rounds.ends_with_boundary
            newer_from = cluster.offsets_for_time(old, oldest_time + 1)
            round_ends = newer_from
            if by_arrival and rounds.ends:
                round_ends = list(map(max, newer_from, rounds.ends, strict=False))
            for records in reader.read(cluster, old.name, newer_from, round_ends):
                backlog.add_already_written(records, Origin.EARLIER_ROUND)
            for records in reader.read(cluster, old.name, round_ends, starts):
                backlog.add_already_written(records, Origin.COPIED)

        foreign_from = list(map(max, reverse.offsets, new.starts, strict=False))
        for records in reader.read(cluster, new.name, foreign_from, new.ends):
            foreign = [
                record
                for record in records
                if not reverse.covers(record[PARTITION], record[OFFSET])
            ]
            backlog.add_already_written(foreign, Origin.FOREIGN)

    def _require_no_lost_tombstone(self) -> None:
        """Raises if the new topic has a value of a key whose tombstone expired before its copy."""
        old, new, options = self._old, self._new, self._options
        if not any(new.ends) or "expired" in options.allow:
            return
        # The audit reads both topics in full. The setting may have changed during this run.
        if all(
            self._progress.rounds.keeps_new_tombstones(topic, _now())
            for topic in (old, self._cluster.fetch_topic(old.name))
        ):
            return
        reverse = self._writer.reverse_progress(self._reverse) if self._writer else self._reverse
        audit = audit_progress(self._cluster, options, self._progress, reverse)
        require_no_undeleted(audit.undeleted, old, new)

    def _write_backlog(self, writer: Writer, backlog: Backlog, ends: list[int]) -> None:
        """Writes the sorted backlog in transactions, each with the progress that it reaches."""
        stamp, max_records = self._stamp, self._options.transaction_records
        if self._progress.lag is not None:
            self._progress = replace(self._progress, lag=max(self._progress.lag, backlog.lag))

        def progress_at(offsets: list[int], rank: str) -> Progress:
            in_round = replace(self._progress, ends=ends, stamp=replace(stamp, rank=rank))
            return in_round.advanced_to(offsets)

        chunks = backlog.chunks(max_records, CHUNK_BYTES)
        pacer = TransactionPacer(chunks, writer.flush, self._new.partitions)
        total = backlog.uncopied_count
        with ProgressMeter(f"writing {format_count(total, 'record')}", total) as meter:
            while pacer.has_more:
                writer.commit(
                    pacer.next_transaction(max_records, writer.timeout / _TIMEOUT_PARTS),
                    # The writer calls this after it has taken the chunks, when the rank is known.
                    lambda: progress_at(backlog.resume_offsets(pacer.rank), pacer.rank.hex()),
                    self._reverse,
                )
                meter.show(pacer.count)
