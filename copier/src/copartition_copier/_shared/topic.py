"""A snapshot of a topic's settings and offsets, and the copier's representation of a record."""

import math
from dataclasses import dataclass, field
from typing import Final

# A record is a plain tuple of its key, value, headers, timestamp, partition and offset.
Record = tuple[bytes | None, bytes | None, list[tuple[str, bytes | None]] | None, int, int, int]

# Indexes into a `Record`.
KEY: Final = 0
TIME: Final = 3
PARTITION: Final = 4
OFFSET: Final = 5

# A record counts as safely retained until it has reached this fraction of retention.ms.
_SAFE_RETENTION_FRACTION = 0.99


@dataclass(frozen=True)
class Topic:
    """A topic's settings, and the first offset and the high watermark of each partition."""

    name: str
    id: str
    config: dict[str, str]
    starts: list[int]
    ends: list[int]
    # The high watermarks of these partitions do not advance, as too few replicas are in sync.
    under_min_isr: list[int] = field(default_factory=list, compare=False)

    @property
    def partitions(self) -> int:
        return len(self.ends)

    @property
    def is_compacted(self) -> bool:
        return "compact" in self.config.get("cleanup.policy", "")

    @property
    def uses_log_append_time(self) -> bool:
        """Whether the broker replaces each record's timestamp by the time of its arrival."""
        return self.config.get("message.timestamp.type") == "LogAppendTime"

    @property
    def delete_retention_ms(self) -> int:
        """How long compaction keeps a tombstone, or 0 if the broker does not say."""
        return int(self.config.get("delete.retention.ms", 0))

    def limit(self, name: str) -> float:
        """Returns a numeric setting, or infinity if the setting is absent or negative."""
        value = int(self.config.get(name, -1))
        return math.inf if value < 0 else value

    def retention(self, unit: str) -> float:
        """Returns retention.ms or retention.bytes, for the unit `ms` or `bytes`.

        The result is infinite if the setting has no limit, or if cleanup.policy lacks `delete`.
        """
        deletes = "delete" in self.config.get("cleanup.policy", "delete")
        return self.limit(f"retention.{unit}") if deletes else math.inf

    def safely_retained_since(self, now: float) -> float:
        """Returns the oldest timestamp that retention.ms still keeps shortly after `now`.

        Timestamps are never quite in order. Without a safety margin, some record at the limit of
        the retention would always seem to be deleted too early.
        """
        return now - self.retention("ms") * _SAFE_RETENTION_FRACTION


def compares_last_values(old: Topic, new: Topic, allow: list[str]) -> bool:
    """Returns whether only the last value of each key must reach the new topic.

    That is so if the old topic is compacted, or if the new one is and `--allow retention` is set.
    """
    return old.is_compacted or (new.is_compacted and "retention" in allow)
