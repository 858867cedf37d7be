"""The copy's three rules of docs/architecture.md, in sequences of what can happen to two topics.

With COPARTITION_ALL=true, which `cargo xtask test --all` sets, it draws 100 sequences.
A failure prints the seed and the story: `-k 'drawn and 17'` runs that sequence again.
"""

import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from copy_lab import cleaning_broker
from copy_sequence import Sequence

IS_FULL = os.environ.get("COPARTITION_ALL") == "true"
SEEDS, STEPS = (range(100), 10) if IS_FULL else (range(3), 4)

# Each of these once ended in a wrong topic, or in a wrong verdict.
KNOWN = {
    "a late record after the switch": (
        "plain",
        "copy old, write new, write old, copy old, copy new",
    ),
    "a delayed record": ("plain", "delay old, copy old, write old, copy old, check old"),
    "a delayed value": ("compacted", "delay old, copy old, write old, copy old, check old"),
    "old event times": ("retention", "write_old_times old, copy old, check old"),
    "a wrong partitioner on the way back": ("plain", "copy old, write_all new, copy_wrongly new"),
    "an expired tombstone of a split key": (
        "compacted",
        "delete_split old, copy old, compact old, copy old, check old",
    ),
    "a busy compacted topic": ("compacted", "copy old, copy_busily old"),
    "an emptied topic": ("plain", "copy old, empty new, copy old"),
    "replaced times": ("append-time", "write_all old, write_all old, copy old, check old"),
}


@pytest.fixture(scope="module")
def own_broker():
    with cleaning_broker() as broker:
        yield broker


@pytest.fixture(scope="module")
def outcomes(request, own_broker):
    """Starts the selected sequences side by side, since each mostly waits for the broker."""

    def run(seed, kind, steps):
        Sequence(own_broker.bootstrap_servers, seed, kind).run(steps)

    items = [it for it in request.session.items if it.path == Path(__file__)]
    cases = [it.callspec.params["case"] for it in items]
    pool = ThreadPoolExecutor(10)
    yield {
        case: pool.submit(run, 0, KNOWN[case][0], KNOWN[case][1].split(", "))
        if case in KNOWN
        else pool.submit(run, case, None, STEPS)
        for case in cases
    }
    pool.shutdown(cancel_futures=True)


@pytest.mark.parametrize("case", KNOWN)
def test_a_known_sequence_keeps_the_rules(outcomes, case):
    outcomes[case].result()


@pytest.mark.timeout(900)
@pytest.mark.parametrize("case", SEEDS)
def test_a_drawn_sequence_keeps_the_rules(outcomes, case):
    outcomes[case].result()
