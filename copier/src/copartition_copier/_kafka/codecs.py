"""Finds out how a topic's records are compressed, and chooses the codec of the copy.

librdkafka has no API for the codec of a batch, but names it in its debug log. If that log has an
unknown form, no codec is found, and the copier uses gzip and small fetches, which suit any topic.

A sample gives the fetch size and a first choice of the codec. A sample can miss compressed batches,
so the copier checks that choice against every record that it reads before it writes.
"""

import logging
import re
from bisect import bisect_right
from itertools import accumulate
from typing import Any

from copartition_copier._kafka.login import Login
from copartition_copier._shared.console import write_stderr
from copartition_copier._shared.topic import Topic

# Every client can read gzip. For the other codecs, some need a further package.
GZIP = "gzip"
UNCOMPRESSED = "none"

# Maps the names in a topic's settings and in librdkafka's log to those in a producer's settings.
_CODECS = {
    "uncompressed": UNCOMPRESSED,
    GZIP: GZIP,
    "snappy": "snappy",
    "lz4": "lz4",
    "zstd": "zstd",
}
# This matches the line that `rd_kafka_msgset_reader_run` logs for each partition of a fetch. It has
# the size of the keys and values, and the codec of the last compressed batch if there was one.
_FETCH_LINE = re.compile(r"Enqueue \d+ message\(s\) \((\d+) bytes.*, (\w+)\)$")
_SAMPLE_COUNT = 8

# confluent-kafka passes Python's level to a logger, but `log_level` is one of syslog.
_SYSLOG_DEBUG = 7
_SYSLOG_LEVELS = {logging.CRITICAL: 2, logging.ERROR: 3, logging.WARNING: 4, logging.INFO: 5}


class CodecLog:
    """A consumer's logger, which collects the codecs of fetched batches.

    It prints the lines that the user's `debug` and `log_level` ask for. If Ctrl-C raises an
    exception inside a logger, closing the consumer can hang, so defer that signal while polling.
    """

    def __init__(self, login: Login) -> None:
        self.codecs: set[str] = set()
        # This is the largest size of one partition's fetched records, after decompression.
        self.max_fetch_bytes = 1
        self._user_debug = login.properties.get("debug")
        self._user_level = min(login.get_int("log_level", 0), _SYSLOG_DEBUG - 1)

    def to_settings(self) -> dict[str, Any]:
        """Returns the settings with which a consumer reports its fetches to this logger."""
        debug = f"fetch,{self._user_debug}" if self._user_debug else "fetch"
        return {"logger": self, "debug": debug, "log_level": _SYSLOG_DEBUG}

    def log(self, level: int, template: str, *arguments: str) -> None:
        if self._user_debug or _SYSLOG_LEVELS.get(level, _SYSLOG_DEBUG) <= self._user_level:
            write_stderr(template % arguments + "\n")
        if match := _FETCH_LINE.search(arguments[-1]):
            size, codec = int(match[1]), _CODECS.get(match[2], GZIP)
            self.max_fetch_bytes = max(self.max_fetch_bytes, size)
            # Transaction markers have no keys or values, and are never compressed.
            if size or codec != UNCOMPRESSED:
                self.codecs.add(codec)


def choose_codec(old_codecs: set[str], new: Topic) -> str:
    """Returns a codec that the old topic's consumers can read, and that keeps the copy as small."""
    # A broker converts every batch to its topic's own codec.
    if stored := _CODECS.get(new.config.get("compression.type", "producer")):
        return stored
    if old_codecs == {UNCOMPRESSED}:
        return UNCOMPRESSED
    # A producer leaves a batch uncompressed if that is smaller, as it often is in a quiet topic.
    compressed = old_codecs - {UNCOMPRESSED}
    return compressed.pop() if len(compressed) == 1 else GZIP


def choose_sample_offsets(starts: list[int], ends: list[int]) -> dict[int, list[int]]:
    """Returns offsets by partition, spread over the partitions and from oldest to newest."""
    lengths = [max(end - start, 0) for start, end in zip(starts, ends, strict=True)]
    totals = list(accumulate(lengths))
    offsets: dict[int, set[int]] = {}
    if totals[-1]:
        for step in range(_SAMPLE_COUNT):
            partition = bisect_right(totals, (totals[-1] - 1) * step // (_SAMPLE_COUNT - 1))
            offset = starts[partition] + (lengths[partition] - 1) * step // (_SAMPLE_COUNT - 1)
            offsets.setdefault(partition, set()).add(offset)
    return {partition: sorted(chosen) for partition, chosen in offsets.items()}
