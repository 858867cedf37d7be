"""Temporary files and an external merge sort, for more records than fit in memory."""

import heapq
import marshal
import os
import tempfile
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from contextlib import suppress

from copartition_copier._shared.console import CopyError

# Number of sorted entries that are written and read together.
_BLOCK_ENTRIES = 256
# Each block in a spool file is preceded by its length in this many bytes.
_LENGTH_BYTES = 4


class SpoolFile:
    """An append-only temporary file of byte blocks. It is removed even after a kill."""

    def __init__(self, temp_dir: str | None) -> None:
        self._temp_dir = temp_dir or tempfile.gettempdir()
        self.end = 0
        try:
            self._file = tempfile.TemporaryFile(dir=self._temp_dir)  # noqa: SIM115
        except OSError as error:
            raise self._make_error(error) from error
        self._is_at_end = True

    def append(self, block: bytes) -> int:
        """Writes a block, and returns its position."""
        try:
            if not self._is_at_end:
                self._file.seek(0, os.SEEK_END)
                self._is_at_end = True
            self._file.write(len(block).to_bytes(_LENGTH_BYTES) + block)
        except OSError as error:
            raise self._make_error(error) from error
        position, self.end = self.end, self.end + _LENGTH_BYTES + len(block)
        return position

    def read(self, position: int) -> bytes:
        """Returns the block at a position that `append` has returned."""
        self._is_at_end = False
        self._file.seek(position)
        return self._file.read(int.from_bytes(self._file.read(_LENGTH_BYTES)))

    def blocks(self, position: int, end: int) -> Iterator[bytes]:
        """Yields the blocks from `position` up to the position `end`."""
        while position < end:
            block = self.read(position)
            position += _LENGTH_BYTES + len(block)
            yield block

    def close(self) -> None:
        # On a full disk the last write fails again here, and would hide the first error.
        with suppress(OSError):
            self._file.close()

    def _make_error(self, error: OSError) -> CopyError:
        return CopyError(
            f"cannot sort records in {self._temp_dir}: {error.strerror}. "
            "Choose another folder with --temp-dir"
        )


class ExternalSorter:
    """An external merge sort of byte strings. They must be short, since the limits count entries.

    Whenever `run_entries` entries are in memory, they are sorted and written to disk as a run. At
    most `fan_in` runs are merged at once.
    """

    def __init__(self, temp_dir: str | None, run_entries: int = 100_000, fan_in: int = 256) -> None:
        self._spool = SpoolFile(temp_dir)
        self._run_entries, self._fan_in = run_entries, fan_in
        self._entries: list[bytes] = []
        # The start and end position of each run in the spool file.
        self._runs: list[tuple[int, int]] = []
        self.count = 0

    def extend(self, entries: list[bytes]) -> None:
        self._entries += entries
        self.count += len(entries)
        if len(self._entries) >= self._run_entries:
            self._spill()

    def batches(self) -> Iterator[list[bytes]]:
        """Returns an iterator over all entries in ascending order, in batches."""
        self._spill()
        while len(self._runs) > self._fan_in:
            first, self._runs = self._runs[: self._fan_in], self._runs[self._fan_in :]
            self._write_run(self._merge(first))
        return self._merge(self._runs)

    def close(self) -> None:
        self._spool.close()

    def _spill(self) -> None:
        """Sorts the entries that are in memory, and moves them to disk as a run."""
        self._entries.sort()
        self._write_run([self._entries])
        self._entries = []

    def _write_run(self, batches: Iterable[list[bytes]]) -> None:
        start = self._spool.end
        for batch in batches:
            for index in range(0, len(batch), _BLOCK_ENTRIES):
                self._spool.append(marshal.dumps(batch[index : index + _BLOCK_ENTRIES], 2))
        self._runs.append((start, self._spool.end))

    def _merge(self, runs: list[tuple[int, int]]) -> Iterator[list[bytes]]:
        """Yields the entries of several runs in ascending order, in batches."""
        # list.sort merges whole blocks in C, whereas heapq.merge runs Python for each entry.
        heap = [(b"", number, self._spool.blocks(*run)) for number, run in enumerate(runs)]
        loaded: list[bytes] = []
        while heap:
            # Load as many blocks as there are runs, each from the run that is furthest behind.
            for _ in range(len(heap)):
                _, number, blocks = heapq.heappop(heap)
                if block := next(blocks, None):
                    loaded += marshal.loads(block)
                    heapq.heappush(heap, (loaded[-1], number, blocks))
            loaded.sort()
            # The heap has the last loaded entry of each run. No unread entry is below the smallest
            # of these, so all entries up to it are in their final order.
            ready = bisect_right(loaded, heap[0][0]) if heap else len(loaded)
            yield loaded[:ready]
            del loaded[:ready]
