"""A child that is forked while another thread makes its first call can make the same call."""

import subprocess
import sys
from pathlib import Path

import pytest

import copartition


@pytest.mark.skipif(sys.platform != "linux", reason="other systems cannot fork beside threads")
@pytest.mark.parametrize(("imports", "count"), [("plain", 17), ("numpy", 3), ("confluent", 1)])
def test_a_first_call_imports_nothing_and_leaves_no_lock_held(imports: str, count: int) -> None:
    command = [sys.executable, "-P", str(Path(__file__).with_name("first_calls.py")), imports]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (done.stdout, done.stderr) == (f"{count} calls\n", "")


# This program imports only what Python has loaded when it starts.
BARE_PROGRAM = """
import os, sys
sys.path.insert(0, sys.argv[1])
import copartition

before = set(sys.modules)
if os.fork() == 0:
    os._exit(0)
os.wait()
assert copartition.Partitioner("java", 6).partition_batch(iter(["user-3"])) == [5]
assert copartition.assign.RoundRobin().partition(3, range(2)) in (0, 1)
assert len({copartition.assign.StickyCache().partition(1000) for _ in range(20)}) > 1
print(sorted(set(sys.modules) - before))
"""


@pytest.mark.skipif(sys.platform == "win32", reason="Windows cannot fork")
def test_a_fork_imports_nothing_that_the_program_has_not_imported() -> None:
    packages = Path(copartition.__file__).parents[1]
    command = [sys.executable, "-I", "-S", "-c", BARE_PROGRAM, str(packages)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (done.stdout, done.stderr) == ("[]\n", "")
