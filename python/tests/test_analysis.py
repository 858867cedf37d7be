"""Tests the analysis: the same answers as the command, from any iterables."""

import inspect
import itertools
import json
import math
import pickle
import threading
import zlib
from collections import Counter
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta, timezone
from html.parser import HTMLParser
from pathlib import Path
from typing import Any

import numpy as np
import pytest

import copartition
from copartition.results import Identified

FOLDER = Path(__file__).parents[2] / "tests" / "analysis"
CASES = json.loads((FOLDER / "cases.json").read_text("utf-8"))["cases"]
TABLE = [case for case in CASES if "error" not in case]
ERRORS = {case["name"]: case for case in CASES if "error" in case}
BY_NAME: dict[str, dict[str, Any]] = {case["name"]: case for case in TABLE}

FIELDS = {
    "observed": "partition",
    "weights": "weight",
    "labels": "label",
    "offsets": "offset",
    "timestamps": "timestamp",
}

KEYS = [f"user-{n}" for n in range(1, 41)]
JAVA = [copartition.partition(key, 12) for key in KEYS]


def sample_rows(sample: str) -> list[dict[str, Any]]:
    lines = (FOLDER / "samples" / f"{sample}.ndjson").read_text("utf-8").splitlines()
    return [json.loads(line) for line in lines]


def columns(sample: str, names: list[str], to_key: Callable[[str], Any]) -> dict[str, list[Any]]:
    rows = sample_rows(sample)
    read: dict[str, list[Any]] = {
        "keys": [None if row["key"] is None else to_key(row["key"]) for row in rows]
    }
    for name in names:
        if name == "tombstones":
            read[name] = [row["value"] is None for row in rows]
        else:
            read[name] = [row[FIELDS[name]] for row in rows]
    return read


def answer(case: dict[str, Any]) -> Any:
    arguments = dict(case["arguments"])
    function: Callable[..., Any] = getattr(copartition, case["function"])
    to_key: Callable[[str], Any] = str if case.get("text_keys") else bytes.fromhex
    read = [columns(sample, case["columns"], to_key) for sample in case["samples"]]
    if case["function"] == "compare":
        counts = arguments.pop("partitions")
        key_format = arguments.pop("key_format", None)
        topics = [
            copartition.Topic(f"{name}.ndjson", partitions=n, key_format=key_format, **it)
            for name, it, n in zip(case["samples"], read, counts, strict=True)
        ]
        return function(*topics, **arguments)
    if "events" in arguments:
        arguments["events"] = sample_rows(arguments["events"])
    if "only" in arguments:
        arguments["only"] = map(to_key, arguments["only"])
    return function(**(read[0] if read else {}), **arguments)


def without(names: list[str], document: Any) -> Any:
    if isinstance(document, dict):
        return {name: without(names, it) for name, it in document.items() if name not in names}
    if isinstance(document, list):
        return [without(names, it) for it in document]
    return document


@pytest.mark.parametrize("name", BY_NAME)
def test_an_answer_is_the_commands_document(name: str, cases: Counter[str]) -> None:
    case = BY_NAME[name]
    expected = json.loads((FOLDER / "expected" / f"{name}.json").read_text("utf-8"))
    result = answer(case)
    assert bool(result) is (expected.get("passed", True) is True)
    came = result.to_dict()
    assert without(case["without"], came) == without(case["without"], expected)
    cases["analysis documents"] += 1


@pytest.mark.parametrize("name", ERRORS)
def test_an_error_is_the_commands_error(name: str) -> None:
    with pytest.raises((copartition.Error, copartition.KeyTypeError)) as raised:
        answer(ERRORS[name])
    assert ERRORS[name]["error"] in str(raised.value)


def test_the_table_was_read() -> None:
    assert len(BY_NAME) == len(TABLE) >= 60
    assert len({case["function"] for case in TABLE}) == 11


def options_of(case: dict[str, Any]) -> set[str]:
    return {*case["arguments"], *case["columns"], *(["keys"] if case["samples"] else [])}


@pytest.mark.parametrize("function", sorted({case["function"] for case in TABLE}))
def test_every_option_has_a_usual_case_and_a_boundary_case(function: str) -> None:
    options = set(inspect.signature(getattr(copartition, function)).parameters)
    if function == "compare":
        options |= set(inspect.signature(copartition.Topic).parameters)
        options -= {"a", "b", "more", "name"}
    usual = {
        option
        for case in TABLE
        if case["function"] == function
        for option in options_of(case) - set(case.get("boundary", []))
    }
    assert options - usual == set()
    at_boundary = {
        option for case in CASES for option in options_of(case) & set(case.get("boundary", []))
    }
    assert options - at_boundary == set()


@pytest.mark.parametrize("option", ["since", "history", "tombstones"])
def test_every_option_that_needs_timestamps_has_a_case_without_them(option: str) -> None:
    assert any(options_of(case) & {option, "timestamps"} == {option} for case in CASES)


def test_only_text_keys_may_be_decoded_and_the_suggested_format_passes() -> None:
    rows = sample_rows("digits")
    keys, observed = [row["key"] for row in rows], [row["partition"] for row in rows]
    found = copartition.verify(keys, observed, 12)
    assert (found.passed, found.suggested_key_format) == (None, "long")
    assert str(found).endswith('; pass key_format="long"')
    assert "Stop all producers" not in found.report
    assert copartition.verify(keys, observed, 12, key_format="long")
    assert copartition.verify(map(str.encode, keys), observed, 12).passed is False
    late = copartition.verify([None] * 20_000 + keys, [0] * 20_000 + observed, 12)
    assert late.suggested_key_format == "long"


@pytest.mark.parametrize("kind", [bytes, bytearray, memoryview])
def test_the_bytes_of_a_field_are_its_key(kind: Any) -> None:
    ids = [number.to_bytes(8) for number in range(1000)] * 5
    [found] = copartition.choose_key({"user": {"id": kind(value)}} for value in ids).keys
    assert (found.fields, found.distinct_keys) == (["user.id"], 1000)
    assert found.key_bytes in ids


def test_an_event_without_the_weight_of_the_others_counts_once() -> None:
    events = [{"id": 1}] * 20_000 + [{"id": 2, "count": 5}]
    assert copartition.choose_key(events, weight="count").records == 20_005


@pytest.mark.parametrize("name", ["identify_one", "compare_key_format", "check_config_default"])
def test_a_stored_result_without_passed_keeps_its_truth_value(name: str) -> None:
    found = answer(BY_NAME[name])
    del found._given["passed"]
    stored = pickle.loads(pickle.dumps(found))
    assert (bool(stored), stored.passed) == (True, True)


def test_a_stored_result_that_could_not_tell_does_not_become_a_fault() -> None:
    found = copartition.identify(KEYS[:1], JAVA[:1], 12)
    del found._given["passed"]
    assert pickle.loads(pickle.dumps(found)).passed is None


@pytest.mark.parametrize("name", BY_NAME)
def test_every_member_of_a_document_is_an_attribute(name: str) -> None:
    document = answer(BY_NAME[name])
    compared = same(document, document.to_dict())
    assert compared >= len(document.to_dict())
    assert pickle.loads(pickle.dumps(document)) == document
    assert repr(document) == f"<{type(document).__name__}: {document}>"
    assert 0 < len(str(document)) < 400


def same(made: Any, given: Any) -> int:
    """Compares a result with its JSON, and returns how many members were compared."""
    names = {"from": "from_"}
    if isinstance(given, list):
        return sum(same(one, other) for one, other in zip(made, given, strict=True))
    if isinstance(given, dict) and not isinstance(made, dict):
        assert type(made).__module__ == "copartition.results"
        return sum(1 + same(getattr(made, names.get(it, it)), given[it]) for it in map(str, given))
    assert made == given
    return 0


def test_key_bytes_are_the_hexadecimal_digits_as_bytes() -> None:
    found = copartition.split_keys([b"\xff", b"\xff"], [0, 1], 6).split[0]
    assert (found.key, found.key_hex, found.key_bytes) == (None, "ff", b"\xff")
    checked = copartition.verify([None], [1], 6, "librdkafka:murmur2").mismatches[0]
    assert (checked.key, checked.key_hex, checked.key_bytes) == (None, None, None)


@pytest.mark.parametrize("key", ["a", ""])
@pytest.mark.parametrize(
    ("timestamps", "undead", "undecided"),
    [(None, 0, 1), ([1, None], 0, 1), ([1, 1], 0, 1), ([1, 2], 1, 0), ([2, 1], 0, 0)],
)
def test_a_delete_is_undecided_until_timestamps_order_it(
    key: str, timestamps: list[int | None] | None, undead: int, undecided: int
) -> None:
    found = copartition.split_keys(
        [key, key], [2, 0], 6, tombstones=[False, True], timestamps=timestamps
    )
    assert (found.undead_keys, found.undecided_keys) == (undead, undecided)
    assert ("timestamps do not show whether a tombstone missed" in str(found)) == bool(undecided)


@pytest.mark.parametrize("missing", [None, -1])
def test_a_delete_without_a_timestamp_follows_the_value_before_it(missing: int | None) -> None:
    found = copartition.split_keys(
        ["u"] * 3, [0, 0, 5], 6, tombstones=[False, True, False], timestamps=[10, missing, 30]
    )
    assert (found.undead_keys, found.undecided_keys) == (0, 1)


def test_a_stored_result_without_undecided_keys_can_be_read() -> None:
    found = copartition.split_keys(["a", "a"], [2, 0], 6)
    assert found.undecided_keys == 0
    del found._given["undecided_keys"]
    stored = pickle.loads(pickle.dumps(found))
    assert (stored.split_keys, stored.undecided_keys) == (1, None)


def test_any_iterables_give_the_same_answer() -> None:
    expected = copartition.identify(KEYS, JAVA, 12)
    assert expected.parts[0].candidates[0].rule == "murmur2"
    for keys in (tuple(KEYS), iter(KEYS), (key.encode() for key in KEYS), dict.fromkeys(KEYS).keys()):
        assert copartition.identify(keys, iter(JAVA), 12) == expected
    assert copartition.identify(map(bytearray, map(str.encode, KEYS)), JAVA, 12) == expected
    assert copartition.identify(np.array(KEYS), np.array(JAVA, np.int32), 12) == expected
    assert copartition.identify(KEYS, JAVA, 12, weights=itertools.repeat(1, 40)) == expected


def test_numbers_are_keys_in_the_format_that_is_said() -> None:
    numbers = list(range(300, 400))
    longs = [copartition.key.long(number) for number in numbers]
    observed = [copartition.partition(key, 12) for key in longs]
    Topic = copartition.Topic
    for given in (numbers, np.array(numbers), map(str, numbers)):
        keys = list(given)
        for ask in (
            lambda keys, **more: copartition.identify(keys, observed, 12, **more),
            lambda keys, **more: copartition.split_keys(keys, observed, 12, **more),
            lambda keys, **more: copartition.verify(keys, observed, 12, only=keys[:9], **more),
            lambda keys, **more: copartition.spread(keys, 12, **more),
            lambda keys, **more: copartition.plan(12, to=24, keys=keys, **more),
            lambda keys, **more: copartition.explain(keys[0], 12, **more).key_hex,
            lambda keys, **more: copartition.compare(
                *(Topic(name, keys, observed, 12, **more) for name in ("orders", "payments"))
            ),
        ):
            asked: Callable[..., Any] = ask
            assert asked(keys, key_format="long") == asked(longs)
    assert copartition.spread([42, "42", b"42", None], 12, key_format="utf8").keys == 1
    with pytest.raises(copartition.KeyTypeError, match="32-bit integer for key format int"):
        copartition.spread(["a"], 12, key_format="int")
    with pytest.raises(copartition.Error, match="key_format must be one of utf8, hex, .*got \"Long\""):
        copartition.spread(["a"], 12, key_format="Long")  # type: ignore[arg-type]


def test_since_may_have_a_fraction() -> None:
    keys, times = ["a", "b", "c"], [1_796_004_608_249, 1_796_004_608_250, 1_796_004_608_251]
    for since in (1_796_004_608.25, 1_796_004_608_250.5):
        assert copartition.verify(keys, [0] * 3, 6, timestamps=times, since=since).older_records == 1
    for since in (1.5, 999_999_999.5, 1e10, float("nan"), float("inf")):
        with pytest.raises(TypeError, match="since"):
            copartition.verify(keys, [0] * 3, 6, timestamps=times, since=since)


@pytest.mark.parametrize(("idle", "is_even"), [(249, False), (250, True)])
def test_a_load_with_a_nearly_idle_partition_is_not_called_even(idle: int, is_even: bool) -> None:
    # Java puts these keys on the partitions 1, 2 and 0 of 3.
    keys, counts = ["kunci-1", "kunci-2", "kunci-3"], [1400, 1600 - idle, idle]
    spread = copartition.spread(keys, 3, weights=counts)
    choice = copartition.choose_key({"id": keys, "count": counts}, 3, weight="count").keys[0]
    for sentence in (str(spread), choice.sentence):
        assert ("even" in sentence) == is_even, sentence
        assert ("8.3% to 46.7% of the records" in sentence) != is_even, sentence


def test_since_is_a_point_in_time() -> None:
    at = datetime(2026, 11, 30, 2, 10, 8, tzinfo=timezone(timedelta(hours=2)))
    milliseconds = 1_796_004_608_000 - 2 * 3_600_000
    times = [milliseconds - 1, milliseconds, milliseconds + 1]
    for since in (at, milliseconds, "2026-11-30T00:10:08Z"):
        checked = copartition.verify(["a", "b", "c"], [0, 0, 0], 6, timestamps=times, since=since)
        assert checked.records == 2
    with pytest.raises(copartition.Error, match="since must have a time zone, such as UTC, got 2026"):
        copartition.verify(["a"], [0], 6, timestamps=[1], since=at.replace(tzinfo=None))


def test_an_answer_prints_as_its_sentence_and_has_its_report(tmp_path: Path) -> None:
    found = copartition.split_keys(["user-1"] * 2, [0, 1], 6)
    assert str(found) == "1 of 1 key is on more than one partition"
    assert found.report.startswith(f"the topic: {found}\n")
    assert "Stop all producers." in found.report and "--details" not in found.report
    page = tmp_path / "split.html"
    found.to_html(page)
    text = page.read_text("utf-8")
    assert text.startswith("<!doctype html>") and str(found) in text
    assert page.stat().st_mode & 0o077 == 0
    many = copartition.plan(12, to=24, keys=(f"user-{n}" for n in range(10_000)))
    assert many.moved is not None and len(many.moved) > 4000
    assert len(repr(many)) < 200
    with pytest.raises(AttributeError):
        many.moved_keys = 0  # type: ignore[misc]


def test_a_generator_of_many_batches_is_read_to_its_end() -> None:
    count = 100_000
    keys = (f"user-{n % 1000}" for n in range(count))
    found = copartition.spread(keys, 12, weights=(2 for _ in range(count)))
    assert (found.rows, found.records, found.keys) == (count, 2 * count, 1000)


def test_places_and_labels_go_on_over_batches() -> None:
    count = 50_000
    keys = [f"user-{n % 100}" for n in range(count)]
    observed = [copartition.partition(key, 12) for key in keys]
    labels = [f"hour {n // 1000}" for n in range(count)]
    found = copartition.identify(keys, observed, 12, labels=labels)
    assert found.parts[0].labels == {f"hour {hour}": 1000 for hour in range(50)}
    with pytest.raises(copartition.Error, match=r"^keys\[50000\]: partition must be an integer"):
        copartition.identify([*keys, "a"], [*observed, 12], 12)
    with pytest.raises(copartition.Error, match="more than 1000 different labels"):
        copartition.identify(keys, observed, 12, labels=[str(n % 1001) for n in range(count)])


def test_a_printed_result_has_no_terminal_escapes() -> None:
    result = copartition.choose_key([{"\x1b[31muser": f"user-{n % 300}"} for n in range(3000)])
    assert "\\u{1b}[31muser" in str(result)
    assert "\x1b" not in repr(result)


def test_exceptions_of_an_iterable_in_a_batch_are_unchanged() -> None:
    raised = LookupError("of the iterable")

    def keys() -> Iterator[str]:
        yield from KEYS[:3]
        raise raised

    for ask in (
        lambda: copartition.identify(keys(), JAVA, 12),
        lambda: copartition.split_keys(itertools.repeat("a"), map(int, keys_of(raised)), 12),
        lambda: copartition.spread(keys(), 12),
        lambda: copartition.compare(topic("a"), copartition.Topic("b", keys(), JAVA, 12)),
        lambda: copartition.plan(12, to=24, keys=keys()),
    ):
        with pytest.raises(LookupError) as came:
            ask()
        assert came.value is raised


def keys_of(raised: Exception) -> Iterator[str]:
    yield "1"
    raise raised


def topic(name: str) -> copartition.Topic:
    return copartition.Topic(name, KEYS, JAVA, 12)


@pytest.mark.parametrize(
    ("keys", "observed", "text"),
    [
        (["a", "b", "c"], [1, 2], "observed must have one value per key (3), got 2"),
        (["a", "b"], [1, 2, 3], "observed must have one value per key (2), got 3"),
        (iter(["a", "b", "c"]), iter([1]), "observed must have one value per key (more than 1), got 1"),
        (["a"], itertools.repeat(1), "observed must have one value per key (1), got more than 1"),
    ],
)
def test_lengths_that_differ_are_an_error_with_both(keys: Any, observed: Any, text: str) -> None:
    with pytest.raises(copartition.Error) as why:
        copartition.identify(keys, observed, 6)
    assert (why.value.code, str(why.value)) == ("input", text)


LISTS: dict[str, Any] = {"keys": ["a", "b"], "observed": [1, 2], "partitions": 6}


@pytest.mark.parametrize(
    ("changed", "kind", "code", "text"),
    [
        (
            {"keys": ["a", 42]},
            copartition.KeyTypeError,
            "key_type",
            "keys[1] must be str, a bytes-like object or None, got int: "
            'use key_format="long" for Java Longs, or key_format="utf8" for text',
        ),
        (
            {"observed": [1, "2"]},
            copartition.KeyTypeError,
            "key_type",
            "observed[1] must be an integer from 0 to 2147483647, got '2'",
        ),
        (
            {"observed": [1, 2.0]},
            copartition.KeyTypeError,
            "key_type",
            "observed[1] must be an integer from 0 to 2147483647, got 2.0",
        ),
        (
            {"observed": [1, -1]},
            copartition.Error,
            "key_range",
            "observed[1] must be an integer from 0 to 2147483647, got -1",
        ),
        (
            {"observed": [1, 6]},
            copartition.Error,
            "input",
            "keys[1]: partition must be an integer below 6 (the partition count), got 6",
        ),
        (
            {"observed": [1, None]},
            copartition.Error,
            "input",
            "keys[1]: a record has no partition, but every record needs one",
        ),
        (
            {"weights": [1, -1]},
            copartition.Error,
            "key_range",
            "weights[1] must be an integer from 0 to 9223372036854775807, got -1",
        ),
        (
            {"labels": ["web", 1]},
            copartition.KeyTypeError,
            "key_type",
            "labels[1] must be str or None, got int",
        ),
        (
            {"tombstones": [True, 1]},
            copartition.KeyTypeError,
            "key_type",
            "tombstones[1] must be bool or None, got int",
        ),
        (
            {"offsets": [1, 1 << 63]},
            copartition.Error,
            "key_range",
            "offsets[1] must be an integer from -9223372036854775808 to 9223372036854775807, got"
            " 9223372036854775808",
        ),
        (
            {"partitions": 0},
            copartition.Error,
            "partition_count",
            "partition count must be an integer from 1 to 2147483647, got 0",
        ),
    ],
)
def test_errors_have_the_records_index(
    changed: dict[str, Any], kind: type[copartition.Error], code: str, text: str
) -> None:
    asks: list[Callable[..., Any]] = [copartition.identify]
    if "labels" not in changed:
        asks.append(copartition.split_keys)
    for ask in asks:
        with pytest.raises(kind) as why:
            ask(**(LISTS | changed))
        assert type(why.value) is kind
        assert (why.value.code, str(why.value)) == (code, text)


def test_a_lone_surrogate_stays_pythons_own_error() -> None:
    with pytest.raises(UnicodeEncodeError):
        copartition.spread(["a", "\ud800"], 6)


def test_text_is_not_a_list_of_keys() -> None:
    with pytest.raises(TypeError, match="^keys must be an iterable, got str$"):
        copartition.spread("user-1", 6)
    with pytest.raises(copartition.KeyTypeError, match="^keys must be an iterable, got int$"):
        copartition.spread(42, 6)  # type: ignore[arg-type]


def test_text_is_not_a_list_of_settings_or_keys() -> None:
    with pytest.raises(copartition.KeyTypeError, match="^settings must be an iterable, got str$"):
        copartition.check_config("librdkafka", "partitioner=murmur2")
    with pytest.raises(copartition.KeyTypeError, match="^only must be an iterable, got str$"):
        copartition.verify(["a"], [0], 6, only="user-1")


def test_events_are_dictionaries_or_columns_of_any_values() -> None:
    start, odd = datetime(2026, 12, 1), {"x": math.nan, "y": {"z": math.inf}, "tags": [math.nan]}
    rows = [
        {"at": start + timedelta(seconds=n), "user": {"id": n % 300}, **odd} for n in range(3000)
    ]
    found = copartition.choose_key(iter(rows))
    assert [(key.fields, key.verdict) for key in found.keys] == [
        (["user.id"], "good"),
        (["at"], "poor"),
    ]
    columns = {name: [row[name] for row in rows] for name in rows[0]}
    assert copartition.choose_key(columns) == found
    joined = copartition.choose_key(rows, 6, keys=[("user.id", "at")]).keys[0]
    assert (joined.distinct_keys, joined.key_bytes) == (3000, b"0:2026-12-01 00:00:00")


def test_choose_key_rates_the_load_with_the_named_partitioner() -> None:
    sites = [f"dc-{number}" for number in range(1, 17)]
    events = [{"site": site} for site in sites * 75]
    assert copartition.choose_key(events, 3).partitioner == "java"

    # librdkafka's default is CRC-32.
    fullest = max(Counter(zlib.crc32(site.encode()) % 3 for site in sites).values())
    choice = copartition.choose_key(events, 3, "librdkafka")
    assert choice.keys[0].skew == pytest.approx(fullest / (16 / 3))
    assert choice.partitioner == "librdkafka:consistent_random"
    assert choice.partitioner in str(choice)


def test_spread_refuses_observed_partitions_that_contradict_a_named_partitioner() -> None:
    keys, observed = ["user-1", "user-3"], [2, 5]
    assert copartition.spread(keys, 6, "java", observed=observed).records == 2
    assert copartition.spread(keys, 6, observed=[0, 0]).per_partition[0].records == 2
    with pytest.raises(copartition.Error, match="plan --to-partitioner java"):
        copartition.spread(keys, 6, "java", observed=[2, 0])


@pytest.mark.parametrize(
    ("events", "asked", "text"),
    [
        ("a", {}, 'events[0]: event must be an object of fields, got "a"'),
        ([b"{}"], {}, "events[0]: event must be an object of fields, got bytes"),
        ([{"a": 1}], {"keys": ["b"]}, "events: there is no field b; the fields are: a"),
        ([{"a": 1}], {"entity": "b"}, "events: there is no field b; the fields are: a"),
        (
            [{"a": "x"}],
            {"weight": "a"},
            "events[0]: weight in field a must be an integer from 0 to 18446744073709551615, got x",
        ),
    ],
)
def test_invalid_events_are_errors(events: Any, asked: Any, text: str) -> None:
    with pytest.raises(copartition.Error) as why:
        copartition.choose_key(events, **asked)
    assert (why.value.code, str(why.value)) == ("input", text)


def test_a_plan_that_cannot_tell_is_false() -> None:
    keys = [f"van-{number}" for number in range(400)]
    observed = [copartition.partition(key, 8) for key in keys]
    unsure = [
        copartition.plan(8, to=12, keys=keys, observed=observed),
        copartition.plan(8, to=12, keys=keys, observed=observed, partitioner="sarama"),
        copartition.plan(8, to=12, keys=[None]),
    ]
    assert [(plan.passed, bool(plan)) for plan in unsure] == [(None, False)] * 3

    named = copartition.plan(8, to=12, keys=keys, observed=observed, partitioner="java")
    for plan in (named, copartition.plan(8, to=12)):
        assert (plan.passed, bool(plan)) == (True, True)
        del plan._given["passed"]
        stored = pickle.loads(pickle.dumps(plan))
        assert (stored.passed, bool(stored)) == (True, True)


def test_a_plan_wants_a_change() -> None:
    with pytest.raises(copartition.Error, match="^to or to_partitioner must be given$"):
        copartition.plan(12)


def test_other_columns_without_keys_are_errors() -> None:
    with pytest.raises(copartition.KeyTypeError, match="^keys must be an iterable, got None$"):
        copartition.plan(12, to=24, observed=[1, 2])
    with pytest.raises(copartition.KeyTypeError, match="^keys must be an iterable, got None$"):
        copartition.plan(12, to=24, weights=[1, 2])


def test_one_partition_or_many_are_wanted_of_keys_for() -> None:
    with pytest.raises(copartition.Error, match="^each must be an integer from 1 to"):
        copartition.keys_for(6, each=0)
    for wanted in (5, [5], (5,), iter([5])):
        made = copartition.keys_for(6, partition=wanted, prefix="user-")
        assert [(key.key, key.partition) for key in made.keys] == [("user-3", 5)]


@pytest.mark.parametrize(
    ("asked", "text"),
    [
        ({"since": "soon"}, "time must be like 1h (an hour ago), 2026-11-30T02:10 (UTC) or milliseconds"),
        ({"history": "6,8"}, "history must end with the topic's partition count 6, got 8"),
        ({"max_mismatch": "many"}, "max_mismatch must be an integer of 0 or more, or a share"),
        ({"max_mismatch": -1}, "max_mismatch must be an integer of 0 or more, or a share"),
        ({"key_memory": "much"}, "key_memory must be a number of bytes, such as 64M or 2G"),
        ({"key_memory": 64}, "key_memory 64 means 64 bytes; for 64 MiB, write 64M"),
        ({"top": -1}, "top must be an integer from 0 to 4294967295, got -1"),
        ({"partitioner": "jawa"}, 'unknown partitioner "jawa", did you mean java?'),
    ],
)
def test_invalid_arguments_are_errors(asked: dict[str, Any], text: str) -> None:
    with pytest.raises(copartition.Error) as why:
        copartition.verify(**(LISTS | asked))
    assert str(why.value).startswith(text)


def test_errors_have_the_topics_name() -> None:
    with pytest.raises(copartition.Error) as why:
        copartition.compare(topic("orders"), copartition.Topic("payments", ["a"], [9], 6))
    assert str(why.value) == "payments.keys[0]: partition must be an integer below 6 (the partition count), got 9"


def test_a_notebook_shows_a_report_that_needs_no_network() -> None:
    shown = 0
    for case in TABLE:
        document = answer(case)
        html = document._repr_html_()
        assert "<html" not in html and "<script" not in html and "http" not in html
        page = Page()
        page.feed(html)
        assert page.open == []
        if case["function"] in ("identify", "plan"):
            assert document.sentence in page.text
        shown += 1
    assert shown >= 30
    found = copartition.split_keys(["<b>x</b>"] * 2, [0, 1], 6)._repr_html_()
    assert "&lt;b&gt;x&lt;/b&gt;" in found and "<b>x" not in found


class Page(HTMLParser):
    """Reads a page, and what it leaves open."""

    def __init__(self) -> None:
        super().__init__()
        self.open: list[str] = []
        self.text = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag not in ("br", "hr", "img", "meta", "col"):
            self.open.append(tag)

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    def handle_data(self, data: str) -> None:
        self.text += data


def test_nothing_of_the_columns_is_kept() -> None:
    class Key(bytearray):
        alive = 0

        def __init__(self, text: bytes) -> None:
            super().__init__(text)
            Key.alive += 1

        def __del__(self) -> None:
            Key.alive -= 1

    copartition.spread((Key(b"user-1") for _ in range(1000)), 6)
    assert Key.alive == 0


def test_threads_ask_at_once(cases: Counter[str]) -> None:
    expected = copartition.identify(KEYS, JAVA, 12)
    answers: list[Identified] = []

    def ask() -> None:
        for _ in range(5):
            answers.append(copartition.identify(iter(KEYS), iter(JAVA), 12))

    threads = [threading.Thread(target=ask) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert answers == [expected] * 20
    cases["answers of threads"] += len(answers)


def test_the_defaults_in_the_signatures_are_those_of_the_analysis() -> None:
    from copartition import _analysis, _native

    keys = [*(f"user-{n}" for n in range(40)), None]
    records = _analysis.columns(keys, [0] * len(keys))
    events = [{"user": n % 300} for n in range(3000)]
    only_count = {"partitions": 6}
    for answer, without_options in (
        (copartition.verify(keys, [0] * len(keys), 6), _native.verify(records, only_count)),
        (copartition.spread(keys, 6), _native.spread(_analysis.columns(keys), only_count)),
        (copartition.keys_for(6), _native.keys_for(only_count)),
        (
            copartition.choose_key(events),
            _native.choose_key(_analysis.columns(map(json.dumps, events)), {}),
        ),
    ):
        assert answer == _analysis.answer(type(answer), without_options)


@pytest.mark.parametrize(("key_memory", "is_small"), [(None, False), ("64K", True), (65536, True)])
def test_key_memory_limits_the_keys(key_memory: int | str | None, is_small: bool) -> None:
    keys = [f"user-{number}" for number in range(5000)]
    observed = [copartition.partition(key, 12) for key in keys]
    for check in (copartition.identify, copartition.split_keys, copartition.verify):
        assert bool(check(keys, observed, 12, key_memory=key_memory).keys_estimated) == is_small
    topic = copartition.Topic("orders", keys, observed, 12)
    assert copartition.compare(topic, topic, key_memory=key_memory).topics[0].sampled == is_small
    assert copartition.plan(12, to=24, keys=keys, key_memory=key_memory).sampled == is_small
    assert copartition.spread(keys, 12, key_memory=key_memory).keys_exact != is_small


def test_printed_keys_for_shows_its_first_keys() -> None:
    for count, rest in ((3, " ("), (4, ", and 1 more (")):
        made = copartition.keys_for(count, prefix="lot-")
        shown = ", ".join(f'"{entry.key}" is on {entry.partition}' for entry in made.keys[:3])
        assert str(made).startswith(shown + rest)
