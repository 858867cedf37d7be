"""Decides how many records each transaction takes, so that it ends in time even under a quota.

A record in the producer's queue can only be sent or aborted. So a deadline for adding records is
not enough: the queue must also stay short enough to drain soon after the deadline.
"""

import time
from collections.abc import Callable, Iterator

# Records are handed to the producer in chunks of about this size.
CHUNK_BYTES = 32 << 10

_MAX_TRANSACTION_BYTES = 16 << 20
# Limit for the producer's queue. Throughput can drop at any time, for example when records stop
# compressing. A queue of this size still drains within the default timeout at 40 kB/s.
_QUEUE_BYTES = 2 << 20
# Raises the queue's limit for a topic with many partitions, which would otherwise get small, slow
# batches.
_QUEUE_BYTES_PER_PARTITION = 64 << 10
# librdkafka sends a request per partition, and only five at a time. So the queue may always hold
# several records of each partition, up to a size that drains within the default timeout at 5 kB/s.
_MIN_BYTES_PER_PARTITION = 2 << 10
_SLOW_QUEUE_BYTES = 320 << 10


class TransactionPacer:
    """Divides chunks of records into transactions, and slows down if the producer's queue is long.

    A chunk is a list of marshalled records with the rank of its last record (see `backlog.py`).
    `flush` waits up to the given seconds, and returns how many records the producer still holds.
    """

    def __init__(
        self,
        chunks: Iterator[tuple[list[bytes], bytes]],
        flush: Callable[[float], int],
        partitions: int,
    ) -> None:
        self._chunks, self._flush = chunks, flush
        self._next_chunk = next(chunks, None)
        # The window is the number of bytes that may be queued before the pacer waits.
        for_partitions = max(CHUNK_BYTES, partitions * _MIN_BYTES_PER_PARTITION)
        self._min_window = min(for_partitions, _SLOW_QUEUE_BYTES)
        self._window: float = self._min_window
        self._max_window = max(_QUEUE_BYTES, partitions * _QUEUE_BYTES_PER_PARTITION)
        # These are the number of records that were yielded, and the rank of the last one.
        self.count, self.rank = 0, b""

    @property
    def has_more(self) -> bool:
        return self._next_chunk is not None

    def next_transaction(self, max_records: int, seconds: float) -> Iterator[list[bytes]]:
        """Yields the chunks of one transaction: at least one, and none after `seconds`.

        The caller must produce each chunk before it takes the next. No chunk may have more than
        `max_records` records.
        """
        deadline = time.monotonic() + seconds
        first_count, max_count = self.count, self.count + max_records
        total_bytes = queued_bytes = largest_record = 0

        while self._next_chunk:
            contents, rank = self._next_chunk
            if self.count + len(contents) > max_count or total_bytes >= _MAX_TRANSACTION_BYTES:
                return

            # With uneven sizes, the estimate below is far too high, so refilling as soon as it fits
            # would keep the queue nearly empty. So it drains further, and is refilled whole.
            refill_share = 1.0
            if queued_bytes > self._window:
                mean_record = total_bytes / (self.count - first_count)
                refill_share = min(mean_record / largest_record, 1)

            while queued_bytes > self._window * refill_share and time.monotonic() < deadline:
                # flush() counts records, not bytes, so assume that each is as large as the largest.
                queued_bytes = min(queued_bytes, self._flush(0.005) * largest_record)
                # A quota allows a burst of ten seconds' bytes, so a measured speed would be too
                # high. The window grows to half of the delivered bytes, which drain in a few
                # seconds.
                delivered_bytes = total_bytes - queued_bytes
                self._window = min(max(self._window, delivered_bytes / 2), self._max_window)

            if total_bytes and time.monotonic() >= deadline:
                # Time is up. Shrink the window if this transaction has delivered little.
                delivered_bytes = total_bytes - queued_bytes
                self._window = max(min(self._window, delivered_bytes / 2), self._min_window)
                return

            self.rank = rank
            self._next_chunk = next(self._chunks, None)
            self.count += len(contents)

            lengths = list(map(len, contents))
            if not queued_bytes:
                largest_record = 0
            largest_record = max(largest_record, *lengths)
            chunk_bytes = sum(lengths)
            total_bytes += chunk_bytes
            queued_bytes += chunk_bytes
            yield contents
