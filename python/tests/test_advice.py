"""Follows the advice in warnings and errors, and checks the errors that a task queue rebuilds."""

import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import confluent_kafka
import pytest

import copartition
from copartition import confluent

MOCK: dict[str, Any] = {"test.mock.num.brokers": 1, "log_level": 0}


def placements(producer: Any) -> dict[bytes, int]:
    messages: list[Any] = []
    for number in range(40):
        producer.produce("t", key=f"user-{number}", on_delivery=lambda _, it: messages.append(it))
    assert producer.flush(30) == 0
    assert len(messages) == 40
    return {message.key(): message.partition() for message in messages}


def suggested_names(message: object) -> list[str]:
    return re.findall(r"partitioner='(.+?)'", str(message))


@pytest.mark.parametrize("create", [confluent.Producer, confluent.SerializingProducer])
def test_the_warning_for_a_missing_name_has_both_lines(create: Any) -> None:
    with pytest.warns(FutureWarning) as caught:
        unnamed = create(MOCK)
    [warning] = caught
    assert warning.filename == __file__
    same, plain = (create(MOCK, partitioner=name) for name in suggested_names(warning.message))
    assert placements(same) == placements(unnamed)
    assert placements(plain) == placements(confluent_kafka.Producer(MOCK))


def test_the_warning_is_shown_once_also_outside_the_main_module(tmp_path: Path) -> None:
    service = "import copartition\nfor _ in range(3): copartition.confluent.Producer(log_level=0)"
    (tmp_path / "service.py").write_text(service)
    command = [sys.executable, "-c", "import sys; sys.path.append('.'); import service"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=True)
    assert done.stderr.count("service.py:2: FutureWarning") == 1


@pytest.mark.parametrize("setting", ["consistent_random", "murmur2", "fnv1a_random"])
def test_the_error_for_a_partitioner_in_conf_suggests_its_equivalent(setting: str) -> None:
    conf = MOCK | {"partitioner": setting}
    with pytest.raises(ValueError, match=f"'librdkafka:{setting}'") as caught:
        confluent.Producer(conf)
    [name] = suggested_names(caught.value)
    ours = confluent.Producer(MOCK, partitioner=name)
    assert placements(ours) == placements(confluent_kafka.Producer(conf))


@pytest.mark.parametrize(("setting", "names"), [("sarama", ["sarama"]), ("mumur", [])])
def test_only_a_valid_name_is_suggested(setting: str, names: list[str]) -> None:
    with pytest.raises(ValueError, match="conf must be without partitioner") as caught:
        confluent.Producer({"partitioner": setting})
    assert suggested_names(caught.value) == names


@pytest.mark.parametrize(("call", "code"), [((42, 6), "key_type"), (("key", 0), "unknown")])
def test_an_error_that_is_rebuilt_from_its_args_has_a_code(call: Any, code: str) -> None:
    with pytest.raises((copartition.Error, copartition.KeyTypeError)) as caught:
        copartition.partition(*call)
    rebuilt: Any = caught.type(*caught.value.args)
    assert (rebuilt.code, str(rebuilt)) == (code, str(caught.value))


def test_the_setting_for_a_burst_without_keys_spreads_it() -> None:
    def send_burst(conf: dict[str, Any]) -> list[int]:
        # The long linger keeps the burst on one partition on a slow machine too.
        producer = confluent_kafka.Producer(
            MOCK | {"sticky.partitioning.linger.ms": 900_000} | conf
        )
        # librdkafka stays only on a partition whose leader it knows.
        for partition in range(4):
            producer.produce("t", partition=partition)
        assert producer.flush(30) == 0

        messages: list[Any] = []
        for _ in range(400):
            producer.produce("t", on_delivery=lambda _, message: messages.append(message))
        assert producer.flush(30) == 0
        return [message.partition() for message in messages]

    assert len(set(send_burst({}))) == 1
    assert len(set(send_burst({"sticky.partitioning.linger.ms": 0}))) == 4
