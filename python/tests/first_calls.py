"""A program for `test_fork.py`, which makes each call as the first one of a new process.

It prints the calls that import a module, and those during which a fork makes the child hang.
"""

import operator
import os
import signal
import sys
import threading
import warnings
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

import copartition
from copartition import assign, key, partition
from copartition._native import DropIn

type Call = Callable[[], object]

# This is only a limit: a child that does not hang exits at once.
TIMEOUT_SECONDS = 20
HOLD_GIL = partial(sum, range(500_000))


def list_calls(imports: str) -> list[Call]:
    """Returns calls that run no Python code first, because Python code would release the GIL."""
    java = copartition.Partitioner("java", 7)
    drop_in = DropIn("java", "round_robin")
    rows: list[tuple[Any, ...]] = [
        (partition, "a", 7, {"partitioner": "sarama"}),
        (partition, 5, 7, {"key_format": "long"}),
        (partition, 5, 7, {}),
        (partition, object(), 7, {}),
        (partition, object(), 7, {"key_format": "uuid"}),
        (partition, "\ud800", 7, {}),
        (java.partition, 5, {"key_format": "long"}),
        (java.partition_batch, ["a", None], {}),
        (java.partition_batch, {"a"}, {}),
        (copartition.murmur2, 5, {"key_format": "int"}),
        (key.uuid, bytes(16), {}),
        (key.schema_id_prefix_protobuf, 1, [0], b"a", {}),
        (assign.StickyCache, {"kafka_python": "yes"}),
        (assign.StickyCache().partition, 3, [0, 1], {}),
        (assign.RoundRobin().partition, 3, range(2), {}),
        (drop_in, "a", range(7), [], {}),
        (drop_in, None, {0, 1}, [1], {}),
    ]
    if imports == "numpy":
        import uuid

        import numpy

        rows = [
            (partition, uuid.NIL, 7, {"key_format": "uuid"}),
            (partition, numpy.True_, 7, {"key_format": "boolean"}),
            (java.partition_batch, numpy.array([b"a"]), {}),
        ]
    # This client imports `logging`, whose fork hook lets the other thread finish its call first.
    if imports == "confluent":
        from copartition.confluent import Producer

        rows = [(Producer, {"log_level": 0}, {"topics": {"orders": "sarama"}})]
    return [partial(row[0], *row[1:-1], **row[-1]) for row in rows]


def run_and_exit(call: Call) -> None:
    """Makes a call, and exits with 1 if it has imported a module."""
    signal.alarm(TIMEOUT_SECONDS)
    modules = set(sys.modules)
    with suppress(TypeError, ValueError):
        call()
    os._exit(set(sys.modules) != modules)


def fork_during(call: Call) -> None:
    """Forks as soon as `call` releases the GIL in another thread, and repeats it in the child."""
    is_waiting, has_started = threading.Lock(), threading.Lock()
    is_waiting.acquire()
    has_started.acquire()

    def make_call() -> None:
        is_waiting.acquire()
        # `map` runs no Python code between the steps, so this thread keeps the GIL until `call`.
        steps: list[Call] = [has_started.release, HOLD_GIL, call]
        with suppress(TypeError, ValueError):
            list(map(operator.call, steps))

    threading.Thread(target=make_call).start()
    steps: list[Call] = [is_waiting.release, has_started.acquire, HOLD_GIL, os.fork]
    *_, child = map(operator.call, steps)
    assert isinstance(child, int)
    if child == 0:
        run_and_exit(call)
    os._exit(os.WIFSIGNALED(os.waitpid(child, 0)[1]))


def succeeds_in_child(check: Callable[[Call], None], call: Call) -> bool:
    child = os.fork()
    if child == 0:
        check(call)
    return os.waitpid(child, 0)[1] == 0


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    sys.setswitchinterval(0.0001)
    calls = list_calls(sys.argv[1])
    for call in calls:
        if not succeeds_in_child(run_and_exit, call):
            print("imports a module:", call, flush=True)
        if not succeeds_in_child(fork_during, call):
            print("hangs:", call, flush=True)
    print(len(calls), "calls")
