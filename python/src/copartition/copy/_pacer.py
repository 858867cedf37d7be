"""Decides which records a transaction takes, so that it ends in time also under a quota.

A queued record can only be sent or aborted. So a deadline is not enough: the producer's queue must
also stay short enough to drain soon after it.
"""

import time
from collections.abc import Callable, Iterator

CHUNK_BYTES = 32 << 10

_MAX_TRANSACTION_BYTES = 16 << 20
# Throughput can drop at any time, for example when records stop compressing. A queue of this size
# still drains within the default timeout at 40 kB/s.
_QUEUE_BYTES = 2 << 20
# With less, a topic of many partitions would get small batches, which are slow.
_QUEUE_BYTES_PER_PARTITION = 64 << 10


class TransactionPacer:
    """Divides chunks of records, each with the rank of its last one, into transactions.

    `flush` waits up to some seconds, and returns how many records the producer still has.
    """

    def __init__(
        self,
        chunks: Iterator[tuple[list[bytes], bytes]],
        flush: Callable[[float], int],
        partitions: int,
    ) -> None:
        self._chunks, self._flush = chunks, flush
        self._next_chunk = next(chunks, None)
        # The window is how many bytes may be queued.
        self._window: float = CHUNK_BYTES
        self._max_window = max(_QUEUE_BYTES, partitions * _QUEUE_BYTES_PER_PARTITION)
        # These are the number of records that were yielded, and the rank of the last one.
        self.count, self.rank = 0, b""

    @property
    def has_more(self) -> bool:
        return self._next_chunk is not None

    def next_transaction(self, max_records: int, seconds: float) -> Iterator[list[bytes]]:
        """Yields at least one chunk, and none after `seconds`. The caller produces each of them."""
        deadline, last = time.monotonic() + seconds, self.count + max_records
        size = queued = largest = 0
        while (
            self._next_chunk
            and self.count + len(self._next_chunk[0]) <= last
            and size < _MAX_TRANSACTION_BYTES
        ):
            while queued > self._window and time.monotonic() < deadline:
                # flush() counts records, not bytes, so assume that each is as large as the largest.
                queued = min(queued, self._flush(0.005) * largest)
                # A quota allows a burst of ten seconds' bytes, so a measured speed would be too
                # high. The window grows to half of the delivered bytes, which drain in a few
                # seconds.
                self._window = min(max(self._window, (size - queued) / 2), self._max_window)
            if size and time.monotonic() >= deadline:
                self._window = max(min(self._window, (size - queued) / 2), CHUNK_BYTES)
                return
            contents, self.rank = self._next_chunk
            self._next_chunk = next(self._chunks, None)
            self.count += len(contents)
            lengths = list(map(len, contents))
            largest, added = max(largest if queued else 0, *lengths), sum(lengths)
            size, queued = size + added, queued + added
            yield contents
