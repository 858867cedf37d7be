"""Errors, notes and progress, on stderr."""

import os
import sys
import time

NEEDS_ANALYSIS = (
    "needs the whole package, and this copartition was built without the analysis: install it "
    "again without build-args=--no-default-features, and with --force-reinstall --no-cache-dir"
)


class CopyError(Exception):
    """Says why the work stops, and the way out."""


class CannotTellError(CopyError):
    """The keys do not contain what the partitioner hashes."""


class ProgressMeter:
    """Shows how far a step is: in one line on a terminal, otherwise in a line every ten seconds."""

    def __init__(self, step: str, total: int) -> None:
        self._step, self._total = step, max(total, 1)
        self._is_terminal = sys.stderr.isatty()
        self._interval = 0.5 if self._is_terminal else 10
        self._shown_at = time.monotonic()

    def __enter__(self) -> "ProgressMeter":
        return self

    def __exit__(self, *exception: object) -> None:
        if self._is_terminal:
            write_stderr("\r\x1b[K")

    def show(self, done: int) -> None:
        if time.monotonic() - self._shown_at >= self._interval:
            self._shown_at = time.monotonic()
            line = f"{self._step}: {done / self._total:.0%}"
            write_stderr(line + ("\x1b[K\r" if self._is_terminal else "\n"))


def print_note(text: str) -> None:
    """Prints a line, with the characters escaped that a terminal would execute."""
    visible = "".join(it if it.isprintable() else ascii(it)[1:-1] for it in text)
    write_stderr(f"copartition.copy: {visible}\n")


def write_stderr(text: str) -> None:
    """Prints to stderr if it can, because a closed terminal must not abort a transaction."""
    try:
        print(text, end="", file=sys.stderr, flush=True)
    except OSError:
        # Python flushes the text again when it exits, and a failure would change the exit status.
        with open(os.devnull, "wb") as nowhere:
            os.dup2(nowhere.fileno(), sys.stderr.fileno())


def format_count(count: int, noun: str) -> str:
    return f"{count:,} {noun}{'' if count == 1 else 's'}"
