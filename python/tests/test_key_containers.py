"""A mapping and an open file are iterable, but their elements are not the keys of records."""

import io
import tempfile
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from types import MappingProxyType
from typing import Any

import pytest

import copartition
from copartition import KeyTypeError, Topic

JAVA = copartition.Partitioner("java", 6)
KEYS, OBSERVED = ["user-1", "user-3"], [2, 5]
TOPIC = Topic("a", KEYS, OBSERVED, 6)
CALLS: dict[str, Callable[[Any], Any]] = {
    "partition_batch": JAVA.partition_batch,
    "hash_batch": JAVA.hash_batch,
    "count_batch": JAVA.count_batch,
    "identify": lambda keys: copartition.identify(keys, OBSERVED, 6),
    "split_keys": lambda keys: copartition.split_keys(keys, OBSERVED, 6),
    "verify": lambda keys: copartition.verify(keys, OBSERVED, 6),
    "only": lambda keys: copartition.verify(KEYS, OBSERVED, 6, only=keys),
    "compare": lambda keys: copartition.compare(TOPIC, Topic("b", keys, OBSERVED, 6)),
    "plan": lambda keys: copartition.plan(6, to=12, keys=keys),
    "spread": lambda keys: copartition.spread(keys, 6),
}
each_call = pytest.mark.parametrize("call", CALLS.values(), ids=list(CALLS))


@each_call
def test_a_mapping_is_refused(call: Callable[[Any], Any]) -> None:
    counts, columns = Counter(KEYS), {"id": KEYS}
    for mapping in (counts, columns, MappingProxyType(columns)):
        with pytest.raises(KeyTypeError, match=r'got a mapping .* mapping\["id"\]'):
            call(mapping)
    assert call(counts.keys()) == call(columns["id"])


@each_call
def test_an_open_file_is_refused(call: Callable[[Any], Any], tmp_path: Path) -> None:
    path = tmp_path / "keys"
    path.write_bytes(b"user-1\r\nuser-3\n")
    with path.open() as text, path.open("rb") as binary, tempfile.NamedTemporaryFile() as wrapper:
        wrapper.write(path.read_bytes())
        wrapper.seek(0)
        for file in (text, binary, wrapper, io.StringIO("user-1\nuser-3")):
            with pytest.raises(KeyTypeError, match=r"pass file\.read\(\)\.splitlines\(\)"):
                call(file)
            assert str(call(file.read().splitlines())) == str(call(KEYS))


def test_counts_are_passed_as_weights() -> None:
    keys = ["guest"] * 600 + [f"user-{number}" for number in range(600)]
    counts: Any = Counter(keys)
    with pytest.raises(KeyTypeError, match=r"mapping.keys\(\) with weights=mapping.values\(\)"):
        copartition.spread(counts, 6)
    advised = copartition.spread(counts.keys(), 6, weights=counts.values())
    assert advised.per_partition == copartition.spread(keys, 6).per_partition


def test_a_mapping_is_refused_in_the_other_columns() -> None:
    counts = {1: 600, 2: 1}
    with pytest.raises(KeyTypeError, match=r"^weights must be .* pass mapping.values\(\)"):
        copartition.spread(counts.keys(), 6, key_format="long", weights=counts)
    advised = copartition.spread(counts.keys(), 6, key_format="long", weights=counts.values())
    assert advised.records == 601


def test_check_config_reads_an_open_file() -> None:
    assert copartition.check_config("librdkafka", io.StringIO("partitioner=murmur2_random\n"))
