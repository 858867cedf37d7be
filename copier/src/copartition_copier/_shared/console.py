"""The topic copier's exception types, and its notes and progress meter on stderr."""

import os
import sys
import time

# The end of the error message for a feature that a build without the topic analysis lacks.
NEEDS_ANALYSIS = (
    "needs the whole package, and this copartition was built without the analysis: install it "
    "again without build-args=--no-default-features, and with --force-reinstall --no-cache-dir"
)


# The ANSI escape sequence that erases from the cursor to the end of the line.
_ERASE_LINE = "\x1b[K"


class CopyError(Exception):
    """An expected failure or refusal. Its message gives the cause and how to fix it."""


class CannotTellError(CopyError):
    """The topics lack something that the result depends on, such as what a partitioner hashes."""


class ProgressMeter:
    """Shows a step's percentage: in place on a terminal, otherwise in a line every ten seconds."""

    def __init__(self, step: str, total: int) -> None:
        self._step, self._total = step, max(total, 1)
        self._is_terminal = sys.stderr.isatty()
        self._interval = 0.5 if self._is_terminal else 10
        self._shown_at = time.monotonic()

    def __enter__(self) -> ProgressMeter:
        return self

    def __exit__(self, *exception: object) -> None:
        if self._is_terminal:
            write_stderr("\r" + _ERASE_LINE)

    def show(self, done: int) -> None:
        """Prints `done` as a percentage of the total, if the update interval has passed."""
        if time.monotonic() - self._shown_at >= self._interval:
            self._shown_at = time.monotonic()
            line = f"{self._step}: {done / self._total:.0%}"
            write_stderr(line + (_ERASE_LINE + "\r" if self._is_terminal else "\n"))


def print_note(text: str) -> None:
    """Prints a line to stderr, and escapes control characters that a terminal would execute."""
    visible = "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)
    write_stderr(f"copartition.copy: {visible}\n")


def write_stderr(text: str) -> None:
    """Prints to stderr if possible, since a closed terminal must not abort a transaction."""
    try:
        print(text, end="", file=sys.stderr, flush=True)
    except OSError:
        # Python flushes the text again when it exits, and a failure would change the exit status.
        with open(os.devnull, "wb") as null_device:
            os.dup2(null_device.fileno(), sys.stderr.fileno())


def format_count(count: int, noun: str) -> str:
    """Returns a count with its noun, such as `1 record` or `1,200 records`."""
    return f"{count:,} {noun}{'' if count == 1 else 's'}"
