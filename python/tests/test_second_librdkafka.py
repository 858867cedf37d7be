"""Tests `copartition.confluent` in a process that has loaded a second copy of librdkafka.

Depending on how that copy was loaded, confluent-kafka calls it instead of its own bundled copy.
The partitioner plugin must then use the same copy as the client, or it would corrupt memory.
"""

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
# Loads the second copy in the way that `load_mode` says, and produces the hex keys from stdin.
# Prints whether the plugin used the second copy, and the partition of each key.
PROGRAM = """
import ctypes, json, os, sys

library, load_mode = sys.argv[1:]
if load_mode in ("before", "deepbind"):
    ctypes.CDLL(library, ctypes.RTLD_GLOBAL)
if load_mode == "deepbind":
    sys.setdlopenflags(os.RTLD_NOW | os.RTLD_DEEPBIND)
import confluent_kafka
sys.setdlopenflags(os.RTLD_NOW)
if load_mode == "after":
    ctypes.CDLL(library, ctypes.RTLD_GLOBAL)
from copartition import _librdkafka, confluent

addresses = []
find_function = _librdkafka._find_function
def find_and_record(function, stack):
    addresses.append(find_function(function, stack))
    return addresses[-1]
_librdkafka._find_function = find_and_record

conf = {"bootstrap.servers": "none", "test.mock.num.brokers": 1, "log_level": 0}
producer = confluent.Producer(conf, partitioner="kafkajs@1")
partitions = {}
def report(error, message):
    partitions[message.key().hex()] = error or message.partition()
for key in json.load(sys.stdin):
    producer.produce("orders", key=bytes.fromhex(key), on_delivery=report)
assert producer.flush(30) == 0
function_in_second_copy = ctypes.CDLL(library).rd_kafka_topic_conf_new
address_in_second_copy = ctypes.cast(function_in_second_copy, ctypes.c_void_p).value
print(json.dumps([address_in_second_copy in addresses, partitions]))
"""


@pytest.fixture(scope="module")
def second_copy(tmp_path_factory: pytest.TempPathFactory) -> str:
    """Returns the path of a copy of the client's librdkafka. The client rejects older versions."""
    [bundled] = Path(confluent_kafka.__file__).parents[1].glob("confluent_kafka.libs/librdkafka*")
    copy = tmp_path_factory.mktemp("second") / "librdkafka.so"
    shutil.copy(bundled, copy)
    # Change the soname, or the dynamic linker would reuse this copy as the client's dependency.
    soname = bundled.name.encode()
    copy.write_bytes(copy.read_bytes().replace(soname, soname.upper()))
    return str(copy)


@pytest.mark.parametrize(
    ("load_mode", "client_uses_second_copy"),
    [("preload", True), ("before", True), ("after", False), ("deepbind", False)],
)
def test_the_callback_uses_the_librdkafka_that_the_client_calls(
    second_copy: str, load_mode: str, client_uses_second_copy: bool
) -> None:
    vectors = json.loads(VECTORS.read_bytes())
    column = vectors["partitions"].index(12)
    # The mock broker has 4 partitions. Since 4 divides 12, the result for 12 gives that for 4.
    expected = {row["key"]: row["kafkajs@1"][column] % 4 for row in vectors["rows"] if row["key"]}
    # A sanitizer's runtime may already be preloaded, and must stay first.
    preloaded = f"{os.environ.get('LD_PRELOAD', '')} {second_copy}"
    process = subprocess.run(
        [sys.executable, "-c", PROGRAM, second_copy, load_mode],
        env=os.environ | ({"LD_PRELOAD": preloaded} if load_mode == "preload" else {}),
        input=json.dumps([*expected]),
        stdout=subprocess.PIPE,
        text=True,
        check=True,
        timeout=120,
    )
    plugin_uses_second_copy, partitions = json.loads(process.stdout)
    assert len(expected) >= 90
    assert partitions == expected
    assert plugin_uses_second_copy == client_uses_second_copy


def test_a_failed_function_lookup_raises_a_runtime_error(monkeypatch: pytest.MonkeyPatch) -> None:
    find = _librdkafka._find_function
    cases: list[tuple[Callable[[str, list[int]], int], str]] = [
        (lambda name, _: find(name, []), "cannot tell which librdkafka"),
        (lambda name, stack: find(f"{name}_gone", stack), "librdkafka-.* does not export"),
        # This function is only in a library that librdkafka depends on.
        (lambda _, stack: find("malloc", stack), "does not export malloc"),
    ]
    for failing_lookup, message in cases:
        monkeypatch.setattr(_librdkafka, "_find_function", failing_lookup)
        with pytest.raises(RuntimeError, match=message):
            confluent.Producer({"log_level": 0}, partitioner="kafkajs@1")
