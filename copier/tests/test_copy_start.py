"""Tests where a run of the topic copier starts for each state of the cluster, without a broker."""

from dataclasses import replace
from typing import Any

import pytest

from copartition_copier._compare.evidence import TopicEvidence
from copartition_copier._resume.audit import ProgressAudit
from copartition_copier._resume.correction import correct_start
from copartition_copier._resume.start import ClusterState, StartPoint, decide_start
from copartition_copier._shared.console import CopyError
from copartition_copier._shared.options import Options, parse_options
from copartition_copier._shared.progress import MAX_SKIPS, Progress, Stamp
from copartition_copier._shared.rounds import Rounds
from copartition_copier._shared.topic import Record, Topic

# A finished run has copied 10 of 15 records, and its transaction marker is at offset 10.
OLD, NEW = Topic("old", "1", {}, [0], [15]), Topic("new", "2", {}, [0], [11])
STAMP, BACK_STAMP = Stamp("1", "2", 1, 1, "sarama:hash"), Stamp("2", "1", 1, 1)
PROGRESS = Progress([10], [10], STAMP, is_exact=True, lag=0)
BACK = Progress([10], [10], BACK_STAMP, is_exact=True)
# Only an interrupted run stores a rank. This one has a sort time far in the future.
INTERRUPTED = replace(PROGRESS, stamp=replace(STAMP, rank="80" * 20))
# The new topic has deleted its first 4 records, and its first remaining record has not expired.
DELETED = {"new": replace(NEW, starts=[4]), "first_unexpired": [4]}


def make_options(*allowed: str) -> Options:
    return parse_options(["unused", "old", "new", *(f"--allow={name}" for name in allowed)])


def decide(*allowed: str, **changes: Any) -> StartPoint:
    """Decides the start for the default state with `changes`, and with these values of --allow."""
    state = replace(ClusterState(OLD, NEW, PROGRESS, BACK, now=0), **changes)
    return decide_start(state, make_options(*allowed))


def test_a_run_resumes_with_the_stored_offsets_and_partitioner() -> None:
    assert decide() == StartPoint(PROGRESS, replace(BACK, offsets=[11], ends=[11]), STAMP)


def test_an_empty_topic_gets_all_records_whatever_is_stored() -> None:
    start = decide(is_empty=True, old=replace(OLD, starts=[3]))
    assert start.is_first_run and start.progress.offsets == [3]


@pytest.mark.parametrize(
    ("changes", "message"),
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
def test_an_unsafe_start_is_refused_whatever_is_allowed(
    changes: dict[str, Any], message: str
) -> None:
    with pytest.raises(CopyError, match=message):
        decide("differences", "expired", "retention", **changes)


@pytest.mark.parametrize(
    ("changes", "allowed", "offset"),
    [
        ({"old": replace(OLD, starts=[12])}, "expired", 12),
        ({"has_foreign": True}, "differences", 10),
        (DELETED | {"progress": INTERRUPTED}, "retention", 10),
    ],
)
def test_a_refusal_names_the_allow_value_that_overrides_it(
    changes: dict[str, Any], allowed: str, offset: int
) -> None:
    with pytest.raises(CopyError, match=f"--allow {allowed}"):
        decide(**changes)
    assert decide(allowed, **changes).progress.offsets == [offset]


def test_the_reverse_progress_never_passes_a_record_of_another_producer() -> None:
    assert decide("differences", has_foreign=True).reverse == BACK


@pytest.mark.parametrize("has_aborted", [False, True])
def test_unexplained_offsets_of_a_compacted_topic_make_the_reverse_progress_inexact(
    has_aborted: bool,
) -> None:
    start = decide(new=replace(NEW, config={"cleanup.policy": "compact"}), has_aborted=has_aborted)
    assert start.reverse and start.reverse.is_exact == start.stamp.has_aborted == has_aborted


def test_deleted_records_may_be_lost_unless_they_had_expired() -> None:
    assert decide(**DELETED).may_have_lost
    assert not decide(**DELETED | {"first_unexpired": [5]}).may_have_lost


@pytest.mark.parametrize(
    ("offset", "message"), [(9, "would be doubled"), (10, ""), (11, "missing")]
)
def test_offsets_from_another_program_must_fit_the_records(offset: int, message: str) -> None:
    start = decide(progress=Progress([offset], [offset], None), reverse=None)
    records: list[Record] = [(b"key-%d" % index, b"", None, index, 0, index) for index in range(15)]
    audit = ProgressAudit(
        TopicEvidence(OLD, start.progress), TopicEvidence(NEW, None), make_options(), None
    )
    audit.run(iter([records]), iter([records[:10]]))
    if message:
        with pytest.raises(CopyError, match=message):
            correct_start(OLD, NEW, start, audit, [])
    else:
        assert [progress.offsets for progress in correct_start(OLD, NEW, start, audit, [])] == [
            [10],
            [11],
        ]


@pytest.mark.parametrize("value", [b"delayed", None])
@pytest.mark.parametrize(
    ("rounds", "undeleted"),
    [
        (Rounds(boundaries=[[1, 0]]), 0),
        (Rounds(boundaries=[[0, 0], [1, 1]], has_merged=True), 0),
        (Rounds(boundaries=[[1, 1]]), 1),
    ],
)
def test_going_back_does_not_take_a_value_that_a_delayed_record_replaced_for_a_lost_delete(
    rounds: Rounds, undeleted: int, value: bytes | None
) -> None:
    config = {"cleanup.policy": "compact"}
    source, split = Topic("new", "2", config, [0], [2]), Topic("old", "1", config, [0, 0], [1, 1])
    forward = Progress(split.ends, split.ends, STAMP, is_exact=True, rounds=rounds)
    audit = ProgressAudit(
        TopicEvidence(source, BACK), TopicEvidence(split, forward), make_options(), None
    )
    # Compaction has left only the delayed value in the copy, or nothing after a tombstone.
    audit.run(
        [[(b"k", value, None, 1, 0, 1)] if value else []],
        [[(b"k", b"newer", None, 2, 0, 0), (b"k", value, None, 1, 1, 0)]],
    )
    assert audit.undeleted.count == undeleted


def test_going_back_without_the_rounds_does_not_copy_a_delayed_value_again() -> None:
    config = {"cleanup.policy": "compact"}
    source, split = Topic("new", "2", config, [0], [2]), Topic("old", "1", config, [0, 0], [1, 1])
    audit = ProgressAudit(
        TopicEvidence(source, BACK), TopicEvidence(split, None), make_options(), None
    )
    newer: Record = (b"k", b"newer", None, 2, 0, 0)
    audit.run(
        [[newer, (b"k", b"delayed", None, 1, 0, 1)]], [[newer, (b"k", b"delayed", None, 1, 1, 0)]]
    )
    assert audit.missing.count == 0
