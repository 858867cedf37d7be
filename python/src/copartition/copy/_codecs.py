"""Finds out how a topic's records are compressed, and chooses the codec of the copy.

librdkafka has no API for the codec of a batch, but names it in its debug log. If that log has an
unknown form, no codec is found, and the copier uses gzip and small fetches, which suit any topic.
"""

import re
from bisect import bisect_right
from itertools import accumulate

from copartition.copy._topic import Topic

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
# This matches the line that `rd_kafka_msgset_reader_run` logs for a fetch, unless that has 0 bytes
# of keys and values. It then has only transaction markers, which are never compressed.
_FETCH_LINE = re.compile(r"Enqueue \d+ message\(s\) \(([1-9]\d*) bytes.*, (\w+)\)$")
_SAMPLE_COUNT = 8


class CodecLog:
    """The logger of a consumer with `debug=fetch`. It collects the codecs of fetched batches."""

    def __init__(self) -> None:
        self.codecs: set[str] = set()
        # This is the largest size of one partition's fetched records, after decompression.
        self.max_fetch_bytes = 1

    def log(self, _level: int, _format: str, *arguments: str) -> None:
        if match := _FETCH_LINE.search(arguments[-1]):
            self.max_fetch_bytes = max(self.max_fetch_bytes, int(match[1]))
            self.codecs.add(_CODECS.get(match[2], GZIP))


def choose_codec(old_codecs: set[str], new: Topic) -> str:
    """Returns a codec that the old topic's consumers can read, and that keeps the copy as small."""
    # A broker converts every batch to its topic's own codec.
    if stored := _CODECS.get(new.config.get("compression.type", "producer")):
        return stored
    return next(iter(old_codecs)) if len(old_codecs) == 1 else GZIP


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
