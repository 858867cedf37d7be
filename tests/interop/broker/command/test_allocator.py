"""The CLI for live topics uses mimalloc, but with glibc only if its address space is unlimited."""

import json
import subprocess
import sys

import pytest
from staged import CLI


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux builds have mimalloc")
@pytest.mark.parametrize("limit", ["unlimited", "400000"])
def test_a_topic_is_read_with_and_without_a_limit(new_topic, limit):
    topic = new_topic(3)
    # The sizes are on both sides of the largest block that mimalloc serves.
    topic.send([b"k" * size for size in range(1, 20_000, 100)])
    verify = [CLI, "verify", "-b", topic.bootstrap_servers, "-t", topic.name, "--format=json"]
    done = subprocess.run(
        ["sh", "-c", 'ulimit -v "$0" && MIMALLOC_VERBOSE=1 exec "$@"', limit, *verify],
        capture_output=True,
        text=True,
        check=True,
    )
    assert json.loads(done.stdout)["records"] == 200
    assert ("mimalloc: reserved" in done.stderr) == (limit == "unlimited")
