"""A child that is forked while another thread makes its first call can make the same call."""

import subprocess
import sys
from pathlib import Path

import pytest


@pytest.mark.skipif(sys.platform != "linux", reason="other systems cannot fork beside threads")
@pytest.mark.parametrize(("imports", "count"), [("plain", 17), ("numpy", 3), ("confluent", 1)])
def test_a_first_call_imports_nothing_and_leaves_no_lock_held(imports: str, count: int) -> None:
    command = [sys.executable, "-P", str(Path(__file__).with_name("first_calls.py")), imports]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (done.stdout, done.stderr) == (f"{count} calls\n", "")
