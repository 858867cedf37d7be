"""`copartition.confluent` in a process with a second librdkafka, which the client may then call."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import confluent_kafka
import pytest

from copartition import _librdkafka, confluent

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="needs Linux's dynamic linker")

VECTORS = Path(__file__).parents[2] / "tests/vectors/kafkajs.json"
PROGRAM = """
import ctypes, json, os, sys

library, when = sys.argv[1:]
if when in ("before", "deepbind"):
    ctypes.CDLL(library, ctypes.RTLD_GLOBAL)
if when == "deepbind":
    sys.setdlopenflags(os.RTLD_NOW | os.RTLD_DEEPBIND)
import confluent_kafka
sys.setdlopenflags(os.RTLD_NOW)
if when == "after":
    ctypes.CDLL(library, ctypes.RTLD_GLOBAL)
from copartition import _librdkafka, confluent

found, find = [], _librdkafka._address
_librdkafka._address = lambda *given: found.append(find(*given)) or found[-1]
conf = {"bootstrap.servers": "none", "test.mock.num.brokers": 1, "log_level": 0}
producer = confluent.Producer(conf, partitioner="kafkajs@1")
placed = {}
def report(error, message):
    placed[message.key().hex()] = error or message.partition()
for key in json.load(sys.stdin):
    producer.produce("orders", key=bytes.fromhex(key), on_delivery=report)
assert producer.flush(30) == 0
in_second = ctypes.cast(ctypes.CDLL(library).rd_kafka_topic_conf_new, ctypes.c_void_p).value
print(json.dumps([in_second in found, placed]))
"""


@pytest.fixture(scope="module")
def second(tmp_path_factory: pytest.TempPathFactory) -> str:
    """A copy of the client's library: the client refuses an older one."""
    [own] = Path(confluent_kafka.__file__).parents[1].glob("confluent_kafka.libs/librdkafka*")
    copy = tmp_path_factory.mktemp("second") / "librdkafka.so"
    shutil.copy(own, copy)
    # The dynamic linker would use a loaded file with the same soname instead of the client's.
    soname = own.name.encode()
    copy.write_bytes(copy.read_bytes().replace(soname, soname.upper()))
    return str(copy)


@pytest.mark.parametrize(
    ("when", "client_calls_it"),
    [("preload", True), ("before", True), ("after", False), ("deepbind", False)],
)
def test_the_callback_uses_the_librdkafka_that_the_client_calls(
    second: str, when: str, client_calls_it: bool
) -> None:
    vectors = json.loads(VECTORS.read_bytes())
    of_12 = vectors["partitions"].index(12)
    # The built-in broker has 4 partitions, and 4 divides 12.
    wanted = {row["key"]: row["kafkajs@1"][of_12] % 4 for row in vectors["rows"] if row["key"]}
    done = subprocess.run(
        [sys.executable, "-c", PROGRAM, second, when],
        env=os.environ | ({"LD_PRELOAD": second} if when == "preload" else {}),
        input=json.dumps([*wanted]),
        stdout=subprocess.PIPE,
        text=True,
        check=True,
        timeout=120,
    )
    uses_second, placed = json.loads(done.stdout)
    assert len(wanted) >= 90
    assert placed == wanted
    assert uses_second == client_calls_it


def test_a_librdkafka_that_cannot_be_used_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    find = _librdkafka._address
    cases: list[tuple[Callable[[str, list[int]], int], str]] = [
        (lambda name, _: find(name, []), "cannot tell which librdkafka"),
        (lambda name, stack: find(f"{name}_gone", stack), "librdkafka-.* does not export"),
        # This function is only in a library that librdkafka depends on.
        (lambda _, stack: find("malloc", stack), "does not export malloc"),
    ]
    for broken, message in cases:
        monkeypatch.setattr(_librdkafka, "_address", broken)
        with pytest.raises(RuntimeError, match=message):
            confluent.Producer({"log_level": 0}, partitioner="kafkajs@1")
