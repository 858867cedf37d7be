"""Opens the pickles that earlier releases wrote with the programs in `stored/`."""

import gzip
import io
import pickle
import pickletools
import re
import runpy
from pathlib import Path
from typing import Any

import pytest

import copartition
from copartition import aiokafka, kafka_python
from copartition._result import Answer, Result

STORED = Path(__file__).parent / "stored"
SPRING = "spring-cloud-stream"


@pytest.fixture(scope="module")
def stored() -> Any:
    return pickle.loads((STORED / "0.1.8.pickle").read_bytes())


@pytest.fixture(scope="module")
def writer() -> Any:
    return runpy.run_path(str(STORED / "write_partitioners.py"))


def read_every_field(value: object) -> None:
    if isinstance(value, list):
        for item in value:
            read_every_field(item)
    elif isinstance(value, Result):
        for name, member in vars(type(value)).items():
            if isinstance(member, property):
                read_every_field(getattr(value, name))


def test_partitioners_and_table_rows_open(stored: Any) -> None:
    assert stored["partitioner"] == copartition.Partitioner("sarama", 6)
    assert stored["partitioner_info"].name == "java"
    assert stored["client_info"].client == "kafkajs"
    assert stored["settings"].written == "'partitioner': 'murmur2_random'"
    assert stored["aiokafka"] == aiokafka.partitioner("librdkafka", unassigned="error")
    assert stored["kafka_python"] == kafka_python.partitioner("librdkafka", unassigned="sticky")
    assert stored["error"].code == "partition_count"


def test_results_open_with_every_field(stored: Any) -> None:
    answers = [value for value in stored.values() if isinstance(value, Answer)]
    assert len(answers) == 7
    for answer in answers:
        read_every_field(answer)
        assert answer.report

    assert not stored["verify"]
    assert (stored["verify"].wrong_records, stored["verify"].unassigned_records) == (1, 1)
    assert stored["split_keys"].split[0].key == "user-3"
    assert stored["plan"].null_key_records == 1
    assert (stored["plan"].fullest_share_before, stored["plan"].fullest_share_after) == (None, None)


def test_the_row_of_spring_cloud_stream_opens_under_its_new_name() -> None:
    # 0.2.1 wrote this with protocol 0.
    stored = (
        b"ccopartition._unpickle\nrow\np0\n(ccopartition._native\npartitioners\np1\n(lp2\n"
        b"(Vname\np3\nVspring-cloud-stream\np4\ntp5\natp6\nRp7\n."
    )
    assert pickle.loads(stored).name == "spring-cloud-stream@5.0"


def test_every_partitioner_opens_with_the_same_partitions(writer: Any) -> None:
    rows = pickle.loads(gzip.decompress((STORED / "0.3.0-partitioners.pickle.gz").read_bytes()))
    assert len(rows) == 1266
    for pickled, expected in rows:
        assert writer["describe"](pickle.loads(pickled)) == expected


def test_new_pickles_are_rebuilt_by_a_function_that_can_migrate_them(writer: Any) -> None:
    for value in writer["create_all"]():
        pickled = pickle.dumps(value, 0)
        first_instruction = next(pickletools.genops(pickled))
        assert str(first_instruction[1]).startswith("copartition._unpickle "), value
        assert writer["describe"](pickle.loads(pickled)) == writer["describe"](value)


def test_new_pickles_follow_a_rename(writer: Any) -> None:
    topics = {"orders": f"{SPRING}@5.0"} if writer["HAS_TOPICS"] else None
    for value in (
        copartition.Partitioner(f"{SPRING}@5.0", 12),
        copartition.settings("java", f"{SPRING}@5.0"),
        aiokafka.partitioner(f"{SPRING}@5.0"),
        kafka_python.partitioner(f"{SPRING}@5.0", topics=topics),
    ):
        assert pickle.loads(pickle.dumps(value, 0).replace(b"@5.0", b"")) == value


def call(function: str, *arguments: object) -> bytes:
    """Returns a pickle of the form that 0.2.1 wrote, which is one call of `MODULE NAME`."""
    module, name = function.split()
    return f"c{module}\n{name}\n".encode() + pickle.dumps(arguments, 0).removesuffix(b".") + b"R."


@pytest.mark.parametrize("name", [SPRING, "Spring_Cloud_Stream", f"{SPRING}@2023.0.3"])
def test_old_settings_for_spring_open_and_new_ones_are_refused(name: str) -> None:
    opened = pickle.loads(call("copartition._native settings", "java", name))
    assert opened == copartition.settings("java", f"{SPRING}@5.0")
    assert pickle.loads(pickle.dumps(opened)) == opened
    with pytest.raises(copartition.Error, match="ambiguous"):
        copartition.settings("java", name)

    as_client = pickle.loads(call("copartition._native settings", name, "java"))
    assert as_client.written == copartition.settings(f"{SPRING}@5.1", "java").written


def test_the_unpickler_of_the_changelog_restores_the_old_partitioners_for_spring(
    writer: Any,
) -> None:
    changelog = (Path(__file__).parents[2] / "CHANGELOG.md").read_text("utf-8")
    (code,) = re.findall(r"```python\n(import pickle\n.*?)```", changelog, re.DOTALL)
    names: dict[str, Any] = {}
    exec(code, names)

    renamed = f"{SPRING}@5.0"
    cases = {
        call("copartition Partitioner", SPRING, 12): copartition.Partitioner(renamed, 12),
        call("copartition.aiokafka Partitioner", SPRING, "client"): aiokafka.partitioner(renamed),
        call("copartition.kafka_python Partitioner", SPRING, "client"): (
            kafka_python.partitioner(renamed)
        ),
    }
    if writer["HAS_TOPICS"]:
        old = call("copartition.kafka_python _PerTopicPartitioner", "java", "client", {"a": SPRING})
        cases[old] = kafka_python.partitioner("java", topics={"a": renamed})
    for pickled, expected in cases.items():
        with pytest.raises(copartition.Error, match="ambiguous"):
            pickle.loads(pickled)
        assert names["Unpickler"](io.BytesIO(pickled)).load() == expected
        assert names["Unpickler"](io.BytesIO(pickle.dumps(expected))).load() == expected
