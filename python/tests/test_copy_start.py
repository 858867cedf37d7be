"""Where a run of the copy starts, for each state of the cluster. No broker is needed."""

from dataclasses import replace
from typing import Any

import pytest

from copartition.copy._audit import ProgressAudit
from copartition.copy._console import CopyError
from copartition.copy._correction import correct_start
from copartition.copy._evidence import TopicEvidence
from copartition.copy._options import Options, parse_options
from copartition.copy._progress import MAX_SKIPS, Progress, Stamp
from copartition.copy._start import ClusterState, StartPoint, decide_start
from copartition.copy._topic import Record, Topic

# A finished run has copied 10 of 15 records, and its transaction marker is at offset 10.
OLD, NEW = Topic("old", "1", {}, [0], [15]), Topic("new", "2", {}, [0], [11])
STAMP, BACK_STAMP = Stamp("1", "2", 1, 1, "sarama:hash"), Stamp("2", "1", 1, 1)
PROGRESS = Progress([10], [10], STAMP, is_exact=True, lag=0)
BACK = Progress([10], [10], BACK_STAMP, is_exact=True)
INTERRUPTED = replace(PROGRESS, stamp=replace(STAMP, rank="80" * 20))
DELETED = {"new": replace(NEW, starts=[4]), "first_unexpired": [4]}


def options(*allowed: str) -> Options:
    return parse_options(["unused", "old", "new", *(f"--allow={name}" for name in allowed)])


def decide(*allowed: str, **changes: Any) -> StartPoint:
    state = replace(ClusterState(OLD, NEW, PROGRESS, BACK, now=0), **changes)
    return decide_start(state, options(*allowed))


def test_a_run_goes_on_with_the_stored_offsets_and_partitioner() -> None:
    assert decide() == StartPoint(PROGRESS, replace(BACK, offsets=[11], ends=[11]), STAMP)


def test_an_empty_topic_gets_all_records_whatever_is_stored() -> None:
    start = decide(is_empty=True, old=replace(OLD, starts=[3]))
    assert start.is_first_run and start.progress.offsets == [3]


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"progress": None}, "could double them"),
        ({"old": replace(OLD, ends=[9])}, "of old ends at offset 9"),
        ({"new": replace(NEW, ends=[9])}, "of new ends at offset 9"),
        (
            {"has_foreign": True, "reverse": replace(BACK, skips={0: [(0, 0)] * MAX_SKIPS})},
            "too often",
        ),
    ],
)
def test_nothing_allows_a_start_that_cannot_be_right(changes: dict[str, Any], words: str) -> None:
    with pytest.raises(CopyError, match=words):
        decide("differences", "expired", "retention", **changes)


@pytest.mark.parametrize(
    ("changes", "allowed", "offset"),
    [
        ({"old": replace(OLD, starts=[12])}, "expired", 12),
        ({"has_foreign": True}, "differences", 10),
        (DELETED | {"progress": INTERRUPTED}, "retention", 10),
    ],
)
def test_a_refusal_names_the_option_that_goes_on(
    changes: dict[str, Any], allowed: str, offset: int
) -> None:
    with pytest.raises(CopyError, match=f"--allow {allowed}"):
        decide(**changes)
    assert decide(allowed, **changes).progress.offsets == [offset]


def test_the_way_back_never_passes_a_record_of_another_producer() -> None:
    assert decide("differences", has_foreign=True).reverse == BACK


@pytest.mark.parametrize("has_aborted", [False, True])
def test_unexplained_offsets_of_a_compacted_topic_leave_a_doubt(has_aborted: bool) -> None:
    start = decide(new=replace(NEW, config={"cleanup.policy": "compact"}), has_aborted=has_aborted)
    assert start.reverse and start.reverse.is_exact == start.stamp.has_aborted == has_aborted


def test_deleted_records_may_be_lost_unless_they_had_expired() -> None:
    assert decide(**DELETED).may_have_lost
    assert not decide(**DELETED | {"first_unexpired": [5]}).may_have_lost


@pytest.mark.parametrize(("offset", "words"), [(9, "would be doubled"), (10, ""), (11, "missing")])
def test_offsets_from_another_program_must_fit_the_records(offset: int, words: str) -> None:
    start = decide(progress=Progress([offset], [offset], None), reverse=None)
    records: list[Record] = [(b"key-%d" % at, b"", None, at, 0, at) for at in range(15)]
    found = ProgressAudit(
        TopicEvidence(OLD, start.progress), TopicEvidence(NEW, None), options(), None
    )
    found.run(iter([records]), iter([records[:10]]))
    if words:
        with pytest.raises(CopyError, match=words):
            correct_start(OLD, NEW, start, found, [])
    else:
        assert [it.offsets for it in correct_start(OLD, NEW, start, found, [])] == [[10], [11]]
