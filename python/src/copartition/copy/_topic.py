"""A topic at one moment, and its records."""

import math
from dataclasses import dataclass

# A record is its key, value, headers, time, partition and offset.
Record = tuple[bytes | None, bytes | None, list[tuple[str, bytes | None]] | None, int, int, int]


@dataclass(frozen=True)
class Topic:
    """A topic's settings, and the first offset and the high watermark of each partition."""

    name: str
    id: str
    config: dict[str, str]
    starts: list[int]
    ends: list[int]

    @property
    def partitions(self) -> int:
        return len(self.ends)

    @property
    def is_compacted(self) -> bool:
        return "compact" in self.config.get("cleanup.policy", "")

    @property
    def uses_log_append_time(self) -> bool:
        return self.config.get("message.timestamp.type") == "LogAppendTime"

    def limit(self, name: str) -> float:
        """Returns a numeric setting; infinity if it sets no limit."""
        value = int(self.config.get(name, -1))
        return math.inf if value < 0 else value

    def retention(self, unit: str) -> float:
        """Returns how much a partition keeps, in `ms` or `bytes`."""
        deletes = "delete" in self.config.get("cleanup.policy", "delete")
        return self.limit(f"retention.{unit}") if deletes else math.inf

    def safely_retained_since(self, now: float) -> float:
        """Returns the time from which records are surely kept, also a moment after `now`.

        Times are never quite in order. Without the margin, some record at the limit of the
        retention would always seem to be deleted too early.
        """
        return now - self.retention("ms") * 0.99


def compares_last_values(old: Topic, new: Topic, allow: list[str]) -> bool:
    """Returns whether only the last value of each key matters."""
    return old.is_compacted or (new.is_compacted and "retention" in allow)
