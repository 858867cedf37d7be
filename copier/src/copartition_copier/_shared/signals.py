"""Holds signals back while the topic copier cannot safely stop."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def defer_signals(*names: str) -> Iterator[list[int]]:
    """Holds signals back until the block ends, and yields the list of those that came.

    Signals are given by name, because Windows lacks some. Only the main thread handles signals.
    """
    received: list[int] = []
    is_main_thread = threading.current_thread() is threading.main_thread()
    handlers = {
        number: signal.signal(number, lambda number, _: received.append(number))
        for number in signal.Signals
        # nohup ignores SIGHUP.
        if is_main_thread and number.name in names and signal.getsignal(number) != signal.SIG_IGN
    }
    try:
        yield received
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
    if received:
        signal.raise_signal(received[0])
