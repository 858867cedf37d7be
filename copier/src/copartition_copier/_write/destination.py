"""Chooses each record's new partition, and checks that the new topic would accept and keep it."""

import math
import time
import zlib
from typing import NamedTuple

from copartition import Partitioner
from copartition_copier._kafka.codecs import GZIP
from copartition_copier._shared.console import CopyError
from copartition_copier._shared.topic import KEY, PARTITION, TIME, Record, Topic
from copartition_copier._write.hashed_input import partition_keys

GZIP_LEVEL = 1

# Bytes that a batch with a single record needs besides that record's content.
_BATCH_OVERHEAD = 70
# A topic with a lower limit is refused, since small records are not checked individually.
_MIN_BATCH_LIMIT = 512
# Kafka's timestamp for a record that has none.
_NO_TIMESTAMP = -1

# Keys are sampled for the test for windowed keys until there are this many.
_SAMPLE_KEYS = 2000
# Keys of this length or more are not sampled.
_SAMPLE_KEY_BYTES_LIMIT = 4096
# Eight bytes count as a window's timestamp if they are in the years 2000 to 2100.
_WINDOW_TIMES = range(946_684_800_000, 4_102_444_800_000)
# A partitioner explains the sampled keys only if the odds against a chance match exceed this.
_MIN_ODDS_AGAINST_CHANCE = 1e6


class _WindowFormat(NamedTuple):
    """A suffix that Kafka Streams appends to a key to identify a window."""

    suffix_bytes: int
    # Each 8-byte timestamp of the suffix starts this many bytes before the end of the key.
    time_positions: tuple[int, ...]
    hint: str


_WINDOW_FORMATS = [
    _WindowFormat(16, (16, 8), "Use -P kafka-streams:session_windowed"),
    _WindowFormat(8, (8,), "Use -P kafka-streams:windowed"),
    _WindowFormat(
        12, (12,), "It is the changelog of a window store: let Kafka Streams build it again"
    ),
]


class RecordTooLargeError(CopyError):
    """The new topic would reject a record. Only with gzip does its compressed size count."""


def max_batch_bytes(topic: Topic) -> int:
    """Returns the size of the largest batch that a topic accepts."""
    return int(min(topic.limit("max.message.bytes"), topic.limit("segment.bytes"), 1e9))


class Destination:
    """Assigns records to new partitions, and refuses those that would not arrive intact.

    Creating it checks the topic's settings. Call `place` and `check_size` while reading the
    records, and `check_records` before writing any. Every refusal is a `CopyError`.
    """

    def __init__(
        self, old: Topic, new: Topic, partitioner: str, compression: str, allow: list[str]
    ) -> None:
        self._old, self._new, self._allow = old, new, allow
        self._partitioner = Partitioner(partitioner, new.partitions)
        self._java = Partitioner("java", new.partitions)
        self._batch_limit = max_batch_bytes(new)
        stored = new.config.get("compression.type", "producer")
        self._is_gzip = compression == GZIP and stored in ("producer", GZIP)
        # The batch limit that the records need, or 0 as long as the topic's limit is enough.
        self._required_limit = 0 if self._batch_limit >= _MIN_BATCH_LIMIT else _MIN_BATCH_LIMIT
        self.oldest_time, self._newest_time = math.inf, -math.inf
        # Maps each sampled key to its partition in the old topic.
        self._sampled_keys: dict[bytes, int] = {}
        self._check_settings()

    def place(self, records: list[Record]) -> list[int]:
        """Returns the new partition of each record."""
        keys = [record[KEY] for record in records]
        if self._new.is_compacted and None in keys:
            raise CopyError(
                f"{self._old.name} has records without a key, which the compacted topic "
                f"{self._new.name} rejects. Set its cleanup.policy=delete and retention.ms=-1 "
                "until the copy is done"
            )

        self._add_times({record[TIME] for record in records} - {_NO_TIMESTAMP})
        if len(self._sampled_keys) < _SAMPLE_KEYS:
            for key, _, _, _, old_partition, _ in records:
                if key and len(key) < _SAMPLE_KEY_BYTES_LIMIT:
                    self._sampled_keys[key] = old_partition
        placed = partition_keys(self._partitioner, keys)
        return [
            self._place_unassigned(record) if partition is None else partition
            for partition, record in zip(placed, records, strict=True)
        ]

    def check_size(self, content: bytes) -> None:
        """Remembers if a marshalled record is too large, so that `check_records` raises.

        A marshalled record is a few bytes larger than the same record in Kafka.
        """
        size = len(content) + _BATCH_OVERHEAD
        if size <= max(self._batch_limit, self._required_limit):
            return

        if self._is_gzip:
            # The limit applies to compressed bytes. The margin allows for librdkafka's zlib, which
            # may compress less well than Python's.
            compressed_size = len(zlib.compress(content, GZIP_LEVEL)) * 1.25 + 200
            if compressed_size <= self._batch_limit:
                return
        self._required_limit = size

    def check_records(self) -> None:
        """Raises if the sizes, timestamps or keys of the placed records forbid the copy."""
        new, now = self._new, time.time() * 1000
        if self._required_limit:
            raise RecordTooLargeError(
                f"{new.name} accepts {self._batch_limit:,} bytes, "
                "which is too little for the largest "
                f"record. Set its max.message.bytes and segment.bytes to {self._required_limit} "
                "or more"
            )

        # `age` and `lead` are how far the timestamps reach into the past and into the future.
        age, lead = now - self.oldest_time, self._newest_time - now
        for side, distance in (("before", age), ("after", lead), ("difference", max(age, lead))):
            setting = f"message.timestamp.{side}.max.ms"
            if distance > new.limit(setting) and not new.uses_log_append_time:
                raise CopyError(
                    f"{new.name} would reject a record whose time is {distance:,.0f} ms from now. "
                    f"Set its {setting}={2**63 - 1} until the copy is done"
                )

        if new.retention("ms") < min(age, self._old.retention("ms")):
            self._refuse_retention("retention.ms")
        if "windowed" not in self._allow:
            self._check_windows()

    def _place_unassigned(self, record: Record) -> int:
        """Returns a partition for a record that the partitioner leaves to the client.

        The client could scatter a key and lose its order. So a key is placed as in Java, and a
        record with a null key by its old partition.
        """
        partition = self._java.partition(record[KEY])
        return record[PARTITION] % self._new.partitions if partition is None else partition

    def _add_times(self, times: set[int]) -> None:
        """Tracks the oldest and the newest timestamp, and refuses the timestamp 0."""
        if 0 in times and "times" not in self._allow:
            raise CopyError(
                f"{self._old.name} has a record with the time 0, which librdkafka cannot write. "
                "With --allow times it gets the time 1 ms"
            )
        if times:
            self.oldest_time, self._newest_time = (
                min(self.oldest_time, *times),
                max(self._newest_time, *times),
            )

    def _check_settings(self) -> None:
        """Raises if the new topic replaces timestamps, or retains less than the old one."""
        old, new = self._old, self._new
        if new.uses_log_append_time and "times" not in self._allow:
            raise CopyError(
                f"{new.name} has message.timestamp.type=LogAppendTime, which replaces all times. "
                "Set it to CreateTime until the copy is done, or use --allow times"
            )

        keeps_forever = old.is_compacted and old.retention("ms") == math.inf
        adds_compaction = new.is_compacted and not old.is_compacted
        adds_expiry = keeps_forever and new.retention("ms") < math.inf
        if adds_compaction or adds_expiry:
            self._refuse_retention("cleanup.policy")
        lag = "min.compaction.lag.ms"
        if new.is_compacted and int(new.config.get(lag, 0)) < int(old.config.get(lag, 0)):
            self._refuse_retention(lag)
        if new.retention("bytes") * new.partitions < old.retention("bytes") * old.partitions:
            self._refuse_retention("retention.bytes")

    def _refuse_retention(self, setting: str) -> None:
        """Raises an error that names a setting of the new topic, unless `--allow retention`."""
        if "retention" not in self._allow:
            raise CopyError(
                f"with {setting}={self._new.config.get(setting)}, {self._new.name} would delete "
                f"records that {self._old.name} keeps. Change that, or use --allow retention"
            )

    def _check_windows(self) -> None:
        """Raises if most keys look windowed, and the partitioner would hash their windows too.

        Kafka Streams hashes only the key inside, so that all its windows are on one partition.

        A key looks windowed if it ends like one of `_WINDOW_FORMATS`. For example, `user-1`
        followed by the 8 bytes of a timestamp from 2024 does, and `user-1234567890` does not. Only
        the first format that more than half of the sampled keys have is considered.

        Such keys are accepted if hashing them whole explains their partitions in the old topic.
        """
        for length, time_positions, hint in _WINDOW_FORMATS:
            keys = [
                key
                for key in self._sampled_keys
                if len(key) > length
                and all(
                    int.from_bytes(key[-position:][:8]) in _WINDOW_TIMES
                    for position in time_positions
                )
            ]
            if 2 * len(keys) <= len(self._sampled_keys):
                continue
            if self._scatters_windows(keys[0][:-length], length) and not self._were_hashed_whole(
                keys
            ):
                raise CopyError(
                    f"the keys of {self._old.name} look windowed, and {self._partitioner.name} "
                    f"would scatter the windows of a key. {hint}. "
                    "If they are not windowed, use --allow windowed"
                )
            return

    def _scatters_windows(self, inner: bytes, length: int) -> bool:
        """Returns whether the partition of the key `inner` depends on a `length`-byte suffix."""
        windows = [inner + bytes([byte]) * length for byte in range(64)]
        partitions = set(partition_keys(self._partitioner, windows))
        return len(partitions) > 1 or None in partitions

    def _were_hashed_whole(self, keys: list[bytes]) -> bool:
        """Returns whether hashing the whole keys explains their partitions in the old topic."""
        count, observed = self._old.partitions, [self._sampled_keys[key] for key in keys]
        # A few keys, or a single partition, fit any partitioner by chance.
        return count ** len(keys) > _MIN_ODDS_AGAINST_CHANCE and any(
            partition_keys(Partitioner(name, count), keys) == observed
            for name in (self._partitioner.name, "java", "librdkafka", "sarama")
        )
