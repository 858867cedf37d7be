"""The parts of `python -m copartition.copy` that need no broker."""

import marshal
import random
import time
from contextlib import closing
from dataclasses import replace
from itertools import chain
from pathlib import Path

import pytest

from copartition import Partitioner
from copartition.copy._backlog import Backlog
from copartition.copy._comparison import Comparison, Finding
from copartition.copy._console import CannotTellError, CopyError
from copartition.copy._evidence import TopicEvidence
from copartition.copy._hashed_input import partition_keys
from copartition.copy._keys import format_key, key_id
from copartition.copy._login import Login
from copartition.copy._options import parse_options
from copartition.copy._progress import MAX_SKIPS, Progress, Stamp, decode, encode
from copartition.copy._sorter import ExternalSorter
from copartition.copy._topic import Record, Topic

COMPACT = {"cleanup.policy": "compact"}


def topic(text: str, config: dict[str, str]) -> tuple[Topic, list[Record]]:
    """`|` separates partitions. `a5` has the key a and the time 5, and `_5` has no key.

    After that, `x` makes a tombstone, `h` adds a header and `v` changes the value. `.` has expired.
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
    starts, ends = [it.count(".") for it in partitions], [len(it) for it in partitions]
    return Topic("t", "id", config, starts, ends), records


def findings(old: tuple[Topic, list[Record]], new: tuple[Topic, list[Record]], *flags: str) -> str:
    comparison = Comparison(
        TopicEvidence(old[0], None),
        TopicEvidence(new[0], None),
        parse_options(["b", "old", "new", *flags]),
    )
    comparison.run([old[1]], [new[1]])
    return " ".join(finding.name for finding, keys in comparison.findings.items() if keys.count)


@pytest.mark.parametrize(
    ("old", "new", "whole", "compacted"),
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
def test_the_check_finds_each_difference(old: str, new: str, whole: str, compacted: str) -> None:
    assert findings(topic(old, {}), topic(new, {})) == whole
    assert findings(topic(old, COMPACT), topic(new, COMPACT)) == compacted


def test_the_check_ignores_only_what_is_allowed_or_due_for_deletion() -> None:
    old, new = topic("a1", {}), topic("a2h", {})
    assert findings(old, new, "--allow=times") == "MISSING EXTRA"
    assert findings(old, new, "--allow=times", "--allow=headers") == ""
    for retention, found in ((1000, ""), (int(time.time()) * 2000, "DROPPED")):
        config = {"retention.ms": str(retention)}
        assert findings(topic("a1 b2", config), topic(". b2", config)) == found


def test_without_times_repeated_values_pair_in_the_order_of_a_copy_or_of_a_mirror() -> None:
    old = topic("a3 a4v | a1 a2v a5", {})
    assert findings(old, topic("a9 a9v a9 a9v a9", {}), "--allow=times") == ""
    assert findings(old, topic("a9 a9v | a9 a9v a9", {}), "--allow=times") == ""
    assert findings(old, topic("a9 a9 a9v a9v a9", {}), "--allow=times") == "SPLIT_ORDER"


def test_a_record_that_is_known_to_be_uncopied_is_never_taken_for_a_deleted_one() -> None:
    (old, olds), (new, news) = topic(". b5", {}), topic("b5 a1", {})
    for offset, extra in ((2, 0), (1, 1)):
        reverse = Progress([offset], [offset], Stamp("", "", 1, 1), is_exact=True)
        found = Comparison(
            TopicEvidence(old, None),
            TopicEvidence(new, reverse),
            parse_options(["b", "o", "n", "--allow=expired"]),
        )
        found.run([olds], [news])
        assert found.findings[Finding.EXTRA].count == extra


def test_a_record_with_an_old_time_is_due_only_after_those_before_it() -> None:
    config, now = {"retention.ms": "60000"}, int(time.time() * 1000)
    young: Record = (b"young", b"", None, now, 0, 1)
    new = topic(". b2", config)[0], [young]
    for offset, found in ((0, ""), (2, "DROPPED")):
        records = sorted([young, (b"old", b"", None, 1, 0, offset)], key=lambda it: it[5])
        assert findings((Topic("t", "id", config, [0], [3]), records), new) == found


@pytest.mark.parametrize("seed", range(10))
def test_progress_has_just_the_ranges_that_were_added_and_can_be_stored(seed: int) -> None:
    draw, copied = random.Random(seed), set[int]()
    progress = Progress([0], [0], Stamp("a", "b", 1, 1), deleted=seed)
    for _ in range(20):
        start = draw.randrange(60)
        end = start + draw.randrange(5)
        progress = progress.with_ranges([start], [end])
        copied.update(range(start, end))
        assert {offset for offset in range(70) if progress.covers(0, offset)} == copied
        assert decode(encode(progress)) == progress


def test_the_most_skips_fit_into_the_metadata_that_a_broker_accepts() -> None:
    skips = {0: [(2**62 + 2 * it, 2**62 + 2 * it + 1) for it in range(MAX_SKIPS + 1)]}
    stamp = Stamp("a" * 22, "b" * 22, 9999, 9999, "p" * 80, "f" * 40)
    assert len(encode(Progress([1], [2**62], stamp, skips))[0][1]) <= 4096


@pytest.mark.parametrize("seed", range(30))
def test_a_copy_that_restarts_after_each_transaction_has_each_record_once(seed: int) -> None:
    draw = random.Random(seed)
    keys = [None, b"", b"a", b"a.", b"k" * 80, b"k" * 99 + b"1", b"k" * 99 + b"2"]
    length = 20 if seed else 1100
    records: list[Record] = [
        (
            draw.choice(keys),
            b"%d %d" % (p, n) * draw.choice([1, 99]),
            None,
            n + draw.choice([0, 0, -1, 9, -9]),
            p,
            n,
        )
        for p in range(3)
        for n in range(length)
    ]
    old = Topic("t", "id", {}, [0] * 3, [length] * 3)
    copied: list[Record] = []
    offsets, rank = old.starts, b""
    while True:
        with closing(Backlog(offsets, old.ends, None, 1)) as backlog:
            unread = [it for it in records if it[5] >= offsets[it[4]]]
            backlog.add(unread, [0] * len(unread), lambda _: None)
            backlog.sort(rank)
            if not backlog.uncopied_count:
                break
            contents, rank = next(backlog.chunks(draw.randint(1, length), 10**6))
            offsets = backlog.resume_offsets(rank)
        for key, value, headers, timestamp, partition in map(marshal.loads, contents):
            copied.append((key, value, headers, timestamp, partition, len(copied)))

    assert len(copied) == len(records) and max(offsets) > 0
    for key in keys:
        for partition in range(3):
            sent = [it[:4] for it in records if it[0] == key and it[4] == partition]
            assert [it[:4] for it in copied if it[0] == key and it[:4] in sent] == sent
    assert findings((old, records), (replace(old, starts=[0], ends=[len(copied)]), copied)) == ""


@pytest.mark.parametrize("length", [1, 8])
def test_the_sorter_merges_in_several_passes(length: int) -> None:
    draw = random.Random(length)
    parts = [[draw.randbytes(length) for _ in range(draw.randrange(900))] for _ in range(40)]
    with closing(ExternalSorter(None, run_entries=700, fan_in=3)) as sorter:
        for part in parts:
            sorter.extend(part)
        batches = list(sorter.batches())
    assert list(chain(*batches)) == sorted(chain(*parts))
    assert max(map(len, batches)) <= 2 * 3 * 256


def test_stored_progress_is_read() -> None:
    stored = (
        '{"copartition": 1, "offset": 5, "end": 9, "stamp": {"old_id": "a", "new_id": "b", '
        '"old_partitions": 2, "new_partitions": 3, "partitioner": "java", "rank": "80", '
        '"has_aborted": false}}'
    )
    own, none, stamp = (5, stored), (-1001, ""), Stamp("a", "b", 2, 3, "java", "80")
    assert decode([none]) is None
    assert decode([own, own, none]) == Progress([5, 5, 0], [9, 9, 0], stamp, is_exact=True)
    for other in (none, (5, ""), (6, stored), (5, "[]")):
        assert decode([own, other]) == Progress([5, other[0]], [5, other[0]], None)
    with pytest.raises(CopyError, match="newer version"):
        decode([(5, '{"copartition": 3}')])


def test_properties_cannot_weaken_the_copy_and_errors_show_no_secret(tmp_path: Path) -> None:
    file = tmp_path / "client.properties"
    file.write_text("# a\nsasl.password = a=b\ntopic.acks=0\ntransactional.id=app\nclient.id=1\n")
    assert Login([str(file)], ["client.id = 2"]).properties == {
        "sasl.password": "a=b",
        "client.id": "2",
    }
    for pair, message in (
        ("hunter2", "name=value"),
        ("sasl.jaas.config=hunter2", "must be a login module"),
        ("client.id=a sasl.password=hunter2", "got several"),
    ):
        with pytest.raises(CopyError, match=message) as raised:
            Login([], ["security.protocol=SASL_SSL", pair])
        assert "hunter2" not in str(raised.value)


def test_a_key_is_shown_without_control_characters() -> None:
    keys = [None, b"", "é".encode(), b"\x1b[m", b"\xff", b"k" * 81]
    shown = ["(null key)", "(empty key)", "é", "0x1b5b6d", "0xff", "k" * 64 + "..."]
    assert [format_key(key_id(key)) for key in keys] == shown


def test_a_copy_places_by_what_the_tool_hashes() -> None:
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
    assert Login([], pairs.split()).properties == dict(it.split("=") for it in pairs.split())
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


def test_the_waits_of_an_applications_file_are_named_and_x_replaces_them_under_any_name(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "client.properties"
    file.write_text("delivery.timeout.ms=500\nfetch.min.bytes=9\nqueue.buffering.max.ms=1\n")
    assert Login([str(file)], ["linger.ms=2"]).properties == {"linger.ms": "2"}
    assert "delivery.timeout.ms, fetch.min.bytes" in capsys.readouterr().err
    assert Login([str(file)], ["message.timeout.ms=900"]).properties["message.timeout.ms"] == "900"


@pytest.mark.parametrize(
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
    (old, records), (cleaned, remaining) = topic(first, COMPACT), topic(second, COMPACT)
    with closing(Backlog(old.starts, old.ends, None, 1)) as backlog:
        backlog.add(records, [0] * len(records), lambda _: None)
        backlog.add_second_read([remaining], cleaned.starts)
        backlog.sort(b"")
        ((contents, _),) = backlog.chunks(100, 10_000)
    assert [marshal.loads(content)[3] for content in contents] == times
