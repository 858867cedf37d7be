"""Chooses each record's new partition, and checks that the new topic would accept and keep it."""

import math
import time
import zlib

from copartition import Partitioner
from copartition.copy._console import CopyError
from copartition.copy._hashed_input import partition_keys
from copartition.copy._topic import Record, Topic

# Every client can read gzip. For the other codecs, some need a further package.
COMPRESSION = "gzip"
GZIP_LEVEL = 1

_BATCH_OVERHEAD = 70
_MIN_BATCH_LIMIT = 512
# A window starts in the years 2000 to 2100.
_WINDOW_TIMES = range(946_684_800_000, 4_102_444_800_000)
# Kafka Streams appends this many bytes to a key, with times this far from the end.
_WINDOWS = [
    (16, (16, 8), "Use -P kafka-streams:session_windowed"),
    (8, (8,), "Use -P kafka-streams:windowed"),
    (12, (12,), "It is the changelog of a window store: let Kafka Streams build it again"),
]
_SAMPLE_KEYS = 2000


def max_batch_bytes(topic: Topic) -> int:
    """Returns the size of the largest batch that a topic accepts."""
    return int(min(topic.limit("max.message.bytes"), topic.limit("segment.bytes"), 1e9))


class Destination:
    """Places a round's records, and raises `CopyError` if one would not arrive unchanged."""

    def __init__(
        self, old: Topic, new: Topic, partitioner: str, compression: str, allow: list[str]
    ) -> None:
        self._old, self._new, self._allow = old, new, allow
        self._partitioner = Partitioner(partitioner, new.partitions)
        self._java = Partitioner("java", new.partitions)
        self._batch_limit = max_batch_bytes(new)
        stored = new.config.get("compression.type", "producer")
        self._is_gzip = compression == "gzip" and stored in ("producer", "gzip")
        self._required_limit = 0 if self._batch_limit >= _MIN_BATCH_LIMIT else _MIN_BATCH_LIMIT
        self.oldest_time, self._newest_time = math.inf, -math.inf
        self._sampled_keys: dict[bytes, int] = {}
        self._check_settings()

    def place(self, records: list[Record]) -> list[int]:
        """Returns the new partition of each record."""
        keys = [record[0] for record in records]
        if self._new.is_compacted and None in keys:
            raise CopyError(
                f"{self._old.name} has records without a key, which the compacted topic "
                f"{self._new.name} rejects. Set its cleanup.policy=delete and retention.ms=-1 "
                "until the copy is done"
            )
        self._add_times({record[3] for record in records} - {-1})
        if len(self._sampled_keys) < _SAMPLE_KEYS:
            self._sampled_keys |= {it[0]: it[4] for it in records if it[0] and len(it[0]) < 4096}
        placed = partition_keys(self._partitioner, keys)
        return [
            self._place_unassigned(record) if partition is None else partition
            for partition, record in zip(placed, records, strict=True)
        ]

    def check_size(self, content: bytes) -> None:
        """Notes a record that is too large. Marshalled, it is a few bytes larger than in Kafka."""
        size = len(content) + _BATCH_OVERHEAD
        if size <= max(self._batch_limit, self._required_limit):
            return
        # The limit is for compressed bytes. The margin is for librdkafka's other build of zlib.
        if (
            not self._is_gzip
            or len(zlib.compress(content, GZIP_LEVEL)) * 1.25 + 200 > self._batch_limit
        ):
            self._required_limit = size

    def check_records(self) -> None:
        """Raises if the sizes, timestamps or keys of the placed records forbid the copy."""
        new, now = self._new, time.time() * 1000
        if self._required_limit:
            raise CopyError(
                f"{new.name} accepts {self._batch_limit:,} bytes, "
                "which is too little for the largest "
                f"record. Set its max.message.bytes and segment.bytes to {self._required_limit} "
                "or more"
            )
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
        # The partitioner leaves this record to the client, which could scatter a key and lose its
        # order. So a key is placed as in Java, and a null key by its old partition.
        partition = self._java.partition(record[0])
        return record[4] % self._new.partitions if partition is None else partition

    def _add_times(self, times: set[int]) -> None:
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
        old, new = self._old, self._new
        if new.uses_log_append_time and "times" not in self._allow:
            raise CopyError(
                f"{new.name} has message.timestamp.type=LogAppendTime, which replaces all times. "
                "Set it to CreateTime until the copy is done, or use --allow times"
            )
        keeps_forever = old.is_compacted and old.retention("ms") == math.inf
        if new.is_compacted > old.is_compacted or (
            keeps_forever and new.retention("ms") < math.inf
        ):
            self._refuse_retention("cleanup.policy")
        if new.retention("bytes") * new.partitions < old.retention("bytes") * old.partitions:
            self._refuse_retention("retention.bytes")

    def _refuse_retention(self, setting: str) -> None:
        if "retention" not in self._allow:
            raise CopyError(
                f"with {setting}={self._new.config.get(setting)}, {self._new.name} would delete "
                f"records that {self._old.name} keeps. Change that, or use --allow retention"
            )

    def _check_windows(self) -> None:
        """Raises if most keys look windowed, and the partitioner would hash their windows too.

        Kafka Streams hashes only the key inside, so that all its windows are on one partition.
        """
        for length, places, advice in _WINDOWS:
            keys = [
                key
                for key in self._sampled_keys
                if len(key) > length
                and all(int.from_bytes(key[-at:][:8]) in _WINDOW_TIMES for at in places)
            ]
            if 2 * len(keys) <= len(self._sampled_keys):
                continue
            if self._scatters_windows(keys[0][:-length], length) and not self._were_hashed_whole(
                keys
            ):
                raise CopyError(
                    f"the keys of {self._old.name} look windowed, and {self._partitioner.name} "
                    f"would scatter the windows of a key. {advice}. "
                    "If they are not windowed, use --allow windowed"
                )
            return

    def _scatters_windows(self, inner: bytes, length: int) -> bool:
        windows = [inner + bytes([byte]) * length for byte in range(64)]
        partitions = set(self._partitioner.partition_batch(windows))
        return len(partitions) > 1 or None in partitions

    def _were_hashed_whole(self, keys: list[bytes]) -> bool:
        """Returns whether hashing the whole keys explains their partitions in the old topic."""
        count, found = self._old.partitions, [self._sampled_keys[key] for key in keys]
        # A few keys, or a single partition, fit any partitioner by chance.
        return count ** len(keys) > 1e6 and any(
            Partitioner(name, count).partition_batch(keys) == found
            for name in (self._partitioner.name, "java", "librdkafka", "sarama")
        )
