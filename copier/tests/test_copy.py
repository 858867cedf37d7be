"""Tests the topic copier without a broker: comparison, progress, backlog, sorter and properties."""

import marshal
import random
import time
from contextlib import closing
from dataclasses import replace
from itertools import chain
from pathlib import Path

import pytest

from copartition import Partitioner
from copartition_copier._compare.comparison import Comparison, Finding
from copartition_copier._compare.evidence import TopicEvidence
from copartition_copier._kafka.login import Login
from copartition_copier._shared.console import CannotTellError, CopyError
from copartition_copier._shared.keys import format_key, key_id
from copartition_copier._shared.options import parse_options
from copartition_copier._shared.progress import MAX_SKIPS, Progress, Stamp, decode, encode
from copartition_copier._shared.rounds import MAX_BOUNDARIES, Rounds
from copartition_copier._shared.sorter import ExternalSorter
from copartition_copier._shared.topic import KEY, OFFSET, PARTITION, Record, Topic
from copartition_copier._write.backlog import Backlog
from copartition_copier._write.hashed_input import partition_keys

COMPACT = {"cleanup.policy": "compact"}


def make_topic(text: str, config: dict[str, str]) -> tuple[Topic, list[Record]]:
    """Builds a topic and its records from a short notation, such as `a1 b2x | . a3`.

    `|` separates partitions, and each word takes one offset. `a5` has the key a and the timestamp
    5, and `_5` has no key. A further `x` makes a tombstone, `h` adds a header, and `v` changes the
    value. `.` is an offset at the start of the partition that retention has deleted.
    """
    partitions = [part.split() for part in text.split("|")]
    records: list[Record] = [
        (
            word[0].strip("_").encode() or None,
            None if "x" in word else b"v" * word.count("v"),
            [("h", None)] if "h" in word else None,
            int(word[1]),
            partition,
            offset,
        )
        for partition, words in enumerate(partitions)
        for offset, word in enumerate(words)
        if word != "."
    ]
    starts, ends = [words.count(".") for words in partitions], [len(words) for words in partitions]
    return Topic("t", "id", config, starts, ends), records


def compare(old: tuple[Topic, list[Record]], new: tuple[Topic, list[Record]], *flags: str) -> str:
    """Compares two topics with the CLI `flags`, and returns the names of the findings."""
    comparison = Comparison(
        TopicEvidence(old[0], None),
        TopicEvidence(new[0], None),
        parse_options(["b", "old", "new", *flags]),
    )
    comparison.run([old[1]], [new[1]])
    return " ".join(finding.name for finding, keys in comparison.findings.items() if keys.count)


@pytest.mark.parametrize(
    # Each row has two topics (see `make_topic`), and the findings without and with compaction.
    ("old", "new", "uncompacted", "compacted"),
    [
        ("a1 b2 a3 _4 _5", "b2 _5 | a1 _4 a3", "", ""),
        ("a1 a1 a2", "a1 a1 a2", "", ""),
        ("a1 a2", "a2", "MISSING", ""),
        ("a1 a2", "a1", "MISSING", "STALE"),
        ("a1 b2", "a1", "MISSING", "MISSING"),
        ("a1 a2", "a1 a2 a1 a2", "EXTRA", ""),
        ("a1 a2", "a1 a2 a1", "EXTRA REORDERED", "STALE"),
        ("_1x", "_1x _1x", "EXTRA", "EXTRA"),
        ("a1 a2", "a2 a1", "REORDERED", "STALE"),
        ("a2 a1", "a1 a2", "REORDERED", "STALE"),
        ("a1", "a2", "MISSING EXTRA", "STALE"),
        ("a1", "a1v", "MISSING EXTRA", "STALE"),
        ("a1h", "a1", "MISSING EXTRA", "STALE"),
        ("a1x", "a1", "MISSING EXTRA", "STALE"),
        ("b2", "a1 b2", "EXTRA", "UNDELETED"),
        ("b2", "a1 a3x b2", "EXTRA", ""),
        ("a1 a3x", "", "MISSING", ""),
        ("a1 a2", "a1 | a2", "SCATTERED", "SCATTERED"),
        ("b9 a1 | a2", "a1 a2 b9", "", ""),
        ("b9 a1 | a2", "a2 b9 a1", "SPLIT_ORDER", "SPLIT_ORDER"),
        ("a1 | a1v", "a1v a1", "", ""),
        ("a1 a3 | a2", "a1 a3 | a2", "", ""),
        ("a1 a3 | a2", "a3 a1 | a2", "REORDERED", "STALE"),
        (". b2", "a1 b2", "", "UNDELETED"),
        (". b2", "b2 a3", "EXTRA", "UNDELETED"),
        (". b2", "a1 c1 b2", "EXTRA", "UNDELETED"),
        (". a2", "a2 a1", "EXTRA", "STALE"),
        (". a2", "a2 a2", "EXTRA", ""),
        (". . a2", "a1 a1 a2", "", ""),
        ("a1 b2", ". b2", "DROPPED", "MISSING"),
        ("a1 b3", ". c2", "MISSING DROPPED EXTRA", "MISSING UNDELETED"),
        ("a1 a2 b3", ". a1 b3", "MISSING", "STALE"),
        ("a1 | .", "a1 a2x", "EXTRA", "OUTLIVED"),
    ],
)
def test_the_check_finds_each_difference(
    old: str, new: str, uncompacted: str, compacted: str
) -> None:
    assert compare(make_topic(old, {}), make_topic(new, {})) == uncompacted
    assert compare(make_topic(old, COMPACT), make_topic(new, COMPACT)) == compacted


def test_the_check_ignores_only_what_is_allowed_or_due_for_deletion() -> None:
    old, new = make_topic("a1", {}), make_topic("a2h", {})
    assert compare(old, new, "--allow=times") == "MISSING EXTRA"
    assert compare(old, new, "--allow=times", "--allow=headers") == ""
    for retention, expected in ((1000, ""), (int(time.time()) * 2000, "DROPPED")):
        config = {"retention.ms": str(retention)}
        assert compare(make_topic("a1 b2", config), make_topic(". b2", config)) == expected


def test_without_times_repeated_values_pair_in_the_order_of_a_copy_or_of_a_mirror() -> None:
    old = make_topic("a3 a4v | a1 a2v a5", {})
    assert compare(old, make_topic("a9 a9v a9 a9v a9", {}), "--allow=times") == ""
    assert compare(old, make_topic("a9 a9v | a9 a9v a9", {}), "--allow=times") == ""
    assert compare(old, make_topic("a9 a9 a9v a9v a9", {}), "--allow=times") == "SPLIT_ORDER"


def test_a_record_that_is_known_to_be_uncopied_is_never_taken_for_a_deleted_one() -> None:
    (old, old_records), (new, new_records) = make_topic(". b5", {}), make_topic("b5 a1", {})
    # With the offset 1, the reverse progress shows that another producer wrote `a1`.
    for offset, extra in ((2, 0), (1, 1)):
        reverse = Progress([offset], [offset], Stamp("", "", 1, 1), is_exact=True)
        comparison = Comparison(
            TopicEvidence(old, None),
            TopicEvidence(new, reverse),
            parse_options(["b", "o", "n", "--allow=expired"]),
        )
        comparison.run([old_records], [new_records])
        assert comparison.findings[Finding.EXTRA].count == extra


def test_a_record_with_an_old_timestamp_may_expire_only_if_no_younger_one_precedes_it() -> None:
    config, now = {"retention.ms": "60000"}, int(time.time() * 1000)
    young: Record = (b"young", b"", None, now, 0, 1)
    new = make_topic(". b2", config)[0], [young]
    for offset, expected in ((0, ""), (2, "DROPPED")):
        records = sorted(
            [young, (b"old", b"", None, 1, 0, offset)], key=lambda record: record[OFFSET]
        )
        assert compare((Topic("t", "id", config, [0], [3]), records), new) == expected


@pytest.mark.parametrize("seed", range(10))
def test_progress_covers_exactly_the_added_ranges_and_survives_encoding(seed: int) -> None:
    rng, copied = random.Random(seed), set[int]()
    progress = Progress([0], [0], Stamp("a", "b", 1, 1), deleted=seed)
    for _ in range(20):
        start = rng.randrange(60)
        end = start + rng.randrange(5)
        progress = progress.with_ranges([start], [end])
        copied.update(range(start, end))
        assert {offset for offset in range(70) if progress.covers(0, offset)} == copied
        assert decode(encode(progress)) == progress


def test_max_skips_fit_into_the_metadata_that_a_broker_accepts() -> None:
    skips = {0: [(2**62 + 2 * index, 2**62 + 2 * index + 1) for index in range(MAX_SKIPS + 1)]}
    stamp = Stamp("a" * 22, "b" * 22, 9999, 9999, "p" * 80, "f" * 40)
    rounds = Rounds([2**62], 2**42, 2**62, [[2**62]] * MAX_BOUNDARIES)
    progress = Progress([2**62], [2**62], stamp, skips, deleted=2**62, lag=2**62, rounds=rounds)
    assert len(encode(progress)[0][1]) <= 4096


def compare_with_rounds(
    old: str, new: str, config: dict[str, str], rounds: Rounds, *flags: str
) -> str:
    """Returns the findings for two topics whose progress says that everything is copied."""

    def evidence(topic: Topic, rounds: Rounds) -> TopicEvidence:
        stamp = Stamp("", "", topic.partitions, 1)
        progress = Progress(topic.ends, topic.ends, stamp, is_exact=True, rounds=rounds)
        return TopicEvidence(topic, decode(encode(progress)))

    old_topic, old_records = make_topic(old, config)
    new_topic, new_records = make_topic(new, config)
    options = parse_options(["b", "old", "new", *flags])
    comparison = Comparison(evidence(old_topic, rounds), evidence(new_topic, Rounds()), options)
    # The key z stands for an offset that compaction has emptied.
    comparison.run([[record for record in old_records if record[KEY] != b"z"]], [new_records])
    return " ".join(finding.name for finding, keys in comparison.findings.items() if keys.count)


@pytest.mark.parametrize(
    ("old", "boundary", "new", "uncompacted", "compacted"),
    [
        ("a2 | a1", [1, 0], "a2 a1", "", ""),
        ("a2 | a1", [1, 0], "a1 a2", "SPLIT_ORDER", ""),
        ("a2 | a1", [1, 1], "a2 a1", "SPLIT_ORDER", "SPLIT_ORDER"),
        ("a2 | a1", [0, 0], "a2 a1", "SPLIT_ORDER", "SPLIT_ORDER"),
        ("a5 | a1 a2", [1, 0], "a5 a2 a1", "REORDERED", "STALE"),
        ("a5 a3 | a2", [1, 0], "a5 a3 a2", "SPLIT_ORDER", "SPLIT_ORDER"),
        ("a1 | a1 a2", [0, 2], "a1 a2 a1", "", ""),
        ("a2 | a1x", [1, 0], "a2", "MISSING", ""),
        ("a2x | a1", [1, 1], "a2x a1", "SPLIT_ORDER", "SPLIT_ORDER"),
        ("a5 | a1 | a2", [1, 0, 0], "a5 a2 a1", "SPLIT_ORDER", "SPLIT_ORDER"),
        ("a2 | a1x", [1, 0], "", "MISSING", ""),
        ("a2 | z1", [1, 0], "a2 a1x", "EXTRA", ""),
        ("a2 | . b3", [1, 0], "a2 a1 b3", "", "STALE"),
    ],
)
def test_the_check_orders_a_split_key_by_round_and_then_by_time(
    old: str, boundary: list[int], new: str, uncompacted: str, compacted: str
) -> None:
    rounds = Rounds(boundaries=[boundary])
    assert compare_with_rounds(old, new, {}, rounds) == uncompacted
    assert compare_with_rounds(old, new, COMPACT, rounds) == compacted


def test_without_times_repeated_values_pair_by_round() -> None:
    rounds = Rounds(boundaries=[[2, 0]])
    assert compare_with_rounds("a2 a3v | a1", "a9 a9v a9", {}, rounds, "--allow=times") == ""


@pytest.mark.parametrize("config", [{}, COMPACT])
def test_only_the_order_within_a_merged_epoch_is_not_compared(config: dict[str, str]) -> None:
    for boundaries, expected in (
        ([[0, 0], [1, 1]], ""),
        ([[1, 1], [2, 2]], "SPLIT_ORDER"),
        ([[0, 1], [1, 1]], "SPLIT_ORDER"),
    ):
        rounds = Rounds(boundaries=boundaries, has_merged=True)
        assert compare_with_rounds("a2 | a1", "a2 a1", config, rounds) == expected


@pytest.mark.parametrize(
    ("then", "current", "elapsed", "expected"),
    [
        (100, 100, 49, True),
        (100, 100, 50, False),
        (100, 999, 50, False),
        (999, 100, 50, False),
        (100, 100, -1, False),
    ],
)
def test_tombstones_count_as_kept_for_half_of_the_lower_retention(
    then: int, current: int, elapsed: int, expected: bool
) -> None:
    topic, _ = make_topic("a1", {"delete.retention.ms": str(current)})
    assert Rounds([1], 1000, then).keeps_new_tombstones(topic, 1000 + elapsed) == expected


def test_only_boundaries_need_version_3() -> None:
    for rounds, version in ((Rounds([5]), 1), (Rounds([5], boundaries=[[3]]), 3)):
        progress = Progress([5], [5], Stamp("a", "b", 1, 1), rounds=rounds)
        [(offset, text)] = encode(progress)
        assert text.startswith(f'{{"copartition": {version},')
        # Version 0.1.0 stored the same fields under the numbers 1 and 2.
        for stored in "123":
            assert decode([(offset, text.replace(str(version), stored, 1))]) == progress


def test_version_2_without_rounds_is_read_whole() -> None:
    stored = (
        '{"copartition": 2, "stamp": {"old_id": "a", "new_id": "b", "old_partitions": 1, '
        '"new_partitions": 3, "partitioner": "java", "rank": "", "has_aborted": false}, '
        '"is_exact": true, "deleted": 4, "is_unused": false, "lag": 6, "offset": 5, "end": 5, '
        '"skips": [[7, 9]]}'
    )
    stamp = Stamp("a", "b", 1, 3, "java")
    assert decode([(5, stored)]) == Progress(
        [5], [5], stamp, {0: [(7, 9)]}, is_exact=True, deleted=4, lag=6
    )


@pytest.mark.parametrize("seed", range(30))
def test_a_copy_that_restarts_after_each_transaction_has_each_record_once(seed: int) -> None:
    rng = random.Random(seed)
    keys = [None, b"", b"a", b"a.", b"k" * 80, b"k" * 99 + b"1", b"k" * 99 + b"2"]
    length = 20 if seed else 1100
    records: list[Record] = [
        (
            rng.choice(keys),
            b"%d %d" % (partition, offset) * rng.choice([1, 99]),
            None,
            offset + rng.choice([0, 0, -1, 9, -9]),
            partition,
            offset,
        )
        for partition in range(3)
        for offset in range(length)
    ]
    old = Topic("t", "id", {}, [0] * 3, [length] * 3)
    copied: list[Record] = []
    offsets, rank = old.starts, b""

    # Each iteration is a run that stops after one transaction of a random size.
    while True:
        with closing(Backlog(offsets, old.ends, None, 1)) as backlog:
            unread = [record for record in records if record[OFFSET] >= offsets[record[PARTITION]]]
            backlog.add(unread, [0] * len(unread), lambda _: None)
            backlog.sort(rank)
            if not backlog.uncopied_count:
                break
            contents, rank = next(backlog.chunks(rng.randint(1, length), 10**6))
            offsets = backlog.resume_offsets(rank)
        for key, value, headers, timestamp, partition in map(marshal.loads, contents):
            copied.append((key, value, headers, timestamp, partition, len(copied)))

    assert len(copied) == len(records) and max(offsets) > 0
    for key in keys:
        for partition in range(3):
            # The first four fields are the key, the value, the headers and the timestamp.
            sent = [
                record[:4]
                for record in records
                if record[KEY] == key and record[PARTITION] == partition
            ]
            assert [
                record[:4] for record in copied if record[KEY] == key and record[:4] in sent
            ] == sent
    assert compare((old, records), (replace(old, starts=[0], ends=[len(copied)]), copied)) == ""


@pytest.mark.parametrize("length", [1, 8])
def test_the_sorter_merges_in_several_passes(length: int) -> None:
    rng = random.Random(length)
    parts = [[rng.randbytes(length) for _ in range(rng.randrange(900))] for _ in range(40)]
    with closing(ExternalSorter(None, run_entries=700, fan_in=3)) as sorter:
        for part in parts:
            sorter.extend(part)
        batches = list(sorter.batches())
    assert list(chain(*batches)) == sorted(chain(*parts))
    # A merge holds at most two blocks of 256 entries for each of its 3 runs.
    assert max(map(len, batches)) <= 2 * 3 * 256


def test_stored_progress_keeps_its_stamp_only_if_no_other_program_changed_it() -> None:
    stored = (
        '{"copartition": 1, "offset": 5, "end": 9, "stamp": {"old_id": "a", "new_id": "b", '
        '"old_partitions": 2, "new_partitions": 3, "partitioner": "java", "rank": "80", '
        '"has_aborted": false}}'
    )
    # -1001 is librdkafka's offset for a partition without a committed one.
    own, none = (5, stored), (-1001, "")
    stamp = Stamp("a", "b", 2, 3, "java", "80")
    assert decode([none]) is None
    assert decode([own, own, none]) == Progress([5, 5, 0], [9, 9, 0], stamp, is_exact=True)
    for other in (none, (5, ""), (6, stored), (5, "[]")):
        assert decode([own, other]) == Progress([5, other[0]], [5, other[0]], None)
    with pytest.raises(CopyError, match="newer version"):
        decode([(5, '{"copartition": 4}')])


def test_properties_cannot_weaken_the_copy_and_errors_show_no_secret(tmp_path: Path) -> None:
    file = tmp_path / "client.properties"
    file.write_text("# a\nsasl.password = a=b\ntopic.acks=0\ntransactional.id=app\nclient.id=1\n")
    assert Login([str(file)], ["client.id = 2"]).properties == {
        "sasl.password": "a=b",
        "client.id": "2",
    }
    for pair, message in (
        ("hunter2", "name=value"),
        ("sasl.jaas.config=hunter2", "must have the form `LOGIN_MODULE required"),
        ("client.id=a sasl.password=hunter2", "has several name=value pairs"),
    ):
        with pytest.raises(CopyError, match=message) as raised:
            Login([], ["security.protocol=SASL_SSL", pair])
        assert "hunter2" not in str(raised.value)


def test_a_key_is_shown_without_control_characters() -> None:
    keys = [None, b"", "é".encode(), b"\x1b[m", b"\xff", b"k" * 81]
    shown = ["(null key)", "(empty key)", "é", "0x1b5b6d", "0xff", "k" * 64 + "..."]
    assert [format_key(key_id(key)) for key in keys] == shown


def test_keys_are_partitioned_by_the_field_that_maxwell_hashes() -> None:
    keys: list[bytes | None] = [b'{"database":"shop","table":"users","pk.id":7}', b"shop"]
    assert partition_keys(Partitioner("maxwell", 20), keys) == [2, 2]
    with pytest.raises(CannotTellError, match="producer_partition_by"):
        partition_keys(Partitioner("maxwell:column", 20), keys)


@pytest.mark.parametrize(
    "pairs",
    [
        "fetch.min.bytes=5",
        "message.timeout.ms=60000",
        "message.timeout.ms=0",
        "message.timeout.ms=300000 transaction.timeout.ms=300000",
        "message.timeout.ms=50 linger.ms=0.5",
    ],
)
def test_an_explicit_property_is_used(pairs: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert Login([], pairs.split()).properties == dict(pair.split("=") for pair in pairs.split())
    assert not capsys.readouterr().err


@pytest.mark.parametrize(
    ("pair", "reason"),
    [
        ("message.timeout.ms=300000", "at most transaction.timeout.ms (60000)"),
        ("topic.delivery.timeout.ms=100", "above linger.ms (100)"),
        ("message.timeout.ms=soon", "must be a number"),
        ("acks=1", "exactly once"),
        ("partitioner=murmur2", "--partitioner"),
        ("delivery.report.only.error=true", "exactly once"),
        ("session.timeout.ms=9000", "joins no group"),
        ("basic.auth.user.info=a:hunter2", "Schema Registry"),
        ("reconnect.backoff.ms=20000", "reconnect.backoff.max.ms"),
    ],
)
def test_an_explicit_property_that_is_not_used_is_named_with_the_reason(
    pair: str, reason: str, capsys: pytest.CaptureFixture[str]
) -> None:
    name, value = pair.split("=")
    assert value not in Login([], [pair]).properties.values()
    (line,) = capsys.readouterr().err.splitlines()
    assert f"-X {name}" in line and reason in line and "hunter2" not in line


def test_timeouts_from_a_file_are_ignored_with_a_note_and_explicit_aliases_override_them(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "client.properties"
    file.write_text("delivery.timeout.ms=500\nfetch.min.bytes=9\nqueue.buffering.max.ms=1\n")
    assert Login([str(file)], ["linger.ms=2"]).properties == {"linger.ms": "2"}
    assert "delivery.timeout.ms, fetch.min.bytes" in capsys.readouterr().err
    assert Login([str(file)], ["message.timeout.ms=900"]).properties["message.timeout.ms"] == "900"


@pytest.mark.parametrize(
    # Each row has two reads of one topic, and the timestamps of the records that are copied.
    ("first", "second", "times"),
    [
        ("a1 b2 c3", "b2", [2]),
        ("a1 a2", "a2", [1, 2]),
        ("a1 a2x", "", [2]),
        ("a1 b2", ".", [1]),
        ("a1 | a2x", "a1 |", [1, 2]),
        # Without the newer value, the check would accept the older one.
        ("a1 | a2", "a1 |", [1, 2]),
        pytest.param(f"a1{'v' * 300} b2{'v' * 300}", "b2", [2], id="large values"),
    ],
)
def test_only_values_of_vanished_keys_are_dropped(
    first: str, second: str, times: list[int]
) -> None:
    (old, records), (cleaned, remaining) = make_topic(first, COMPACT), make_topic(second, COMPACT)
    with closing(Backlog(old.starts, old.ends, None, 1)) as backlog:
        backlog.add(records, [0] * len(records), lambda _: None)
        backlog.add_second_read([remaining], cleaned.starts)
        backlog.sort(b"")
        ((contents, _),) = backlog.chunks(100, 10_000)
    assert [marshal.loads(content)[3] for content in contents] == times
