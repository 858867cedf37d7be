"""Waits for a condition. A fixed pause would be too short on a slow machine."""

import time


def wait_until(condition, what="the condition holds", seconds=240):
    deadline, pause = time.monotonic() + seconds, 0.02
    while not condition():
        assert time.monotonic() < deadline, f"waited in vain until {what}"
        time.sleep(pause)
        # Some conditions read a whole topic, which takes the processor from the broker.
        pause = min(pause * 1.2, 0.5)
