"""Tells the user which partition and broker the topic copier is waiting for.

librdkafka retries silently while a leader is down, and its calls block. So during a long wait, a
thread asks each leader of the topic for one offset, and names those that do not answer.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent import futures
from contextlib import contextmanager
from threading import Event, Thread
from typing import Any

from copartition_copier._shared.console import print_note

# The leaders are asked after this many seconds of waiting, and have as long again to answer.
_PROBE_SECONDS = 3


class LeaderMonitor:
    """Remembers each partition's leader. `probe` starts a request to a partition's leader."""

    def __init__(self, probe: Callable[[str, int], futures.Future[Any]], timeout: int) -> None:
        self._probe, self._timeout = probe, timeout
        # Each topic has the broker id of each partition's leader, or None if it has no leader.
        self._leaders: dict[str, dict[int, int | None]] = defaultdict(dict)
        self._reported: set[str] = set()

    def update(self, topic: str, leaders: dict[int, int | None]) -> None:
        """Takes the broker id of each partition's leader."""
        self._leaders[topic] = leaders

    def count(self, topic: str) -> int:
        """Returns how many brokers lead a partition of the topic, or 1 if that is unknown."""
        return len(set(self._leaders[topic].values())) or 1

    def format_partition(self, topic: str, partition: int) -> str:
        """Returns a text such as `partition 1 of orders (last leader: broker 2)`."""
        leader = self._leaders[topic].get(partition)
        broker = "no leader" if leader is None or leader < 0 else f"last leader: broker {leader}"
        return f"partition {partition} of {topic} ({broker})"

    @contextmanager
    def watch(self, topic: str) -> Iterator[None]:
        """Names the topic's unavailable leaders if the block takes long."""
        done = Event()
        thread = Thread(target=self._probe_until, args=(topic, done), daemon=True)
        thread.start()
        try:
            yield
        finally:
            done.set()
            # The thread refers to the admin client, which must be collected at exit.
            thread.join()

    def _probe_until(self, topic: str, done: Event) -> None:
        while not done.wait(_PROBE_SECONDS):
            first_partitions: dict[int | None, int] = {}
            for partition, leader in sorted(self._leaders[topic].items()):
                first_partitions.setdefault(leader, partition)
            requests = {
                self.format_partition(topic, partition): self._probe(topic, partition)
                for partition in first_partitions.values()
            }
            if done.wait(_PROBE_SECONDS):
                return

            for name, request in requests.items():
                if (not request.done() or request.exception()) and name not in self._reported:
                    self._reported.add(name)
                    print_note(f"waiting for {name}, for up to {self._timeout} s (--timeout)")
