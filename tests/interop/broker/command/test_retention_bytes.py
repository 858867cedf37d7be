"""A topic with retention.bytes moves from 12 partitions to 4, which then exceed that limit."""

import re
import time

import pytest
import staged
from copy_lab import Lab, Record, by_key, cleaning_broker, java
from printed_steps import paste
from waiting import wait_until

LIMIT = 1_500_000
WARNING = "might not hold the copy"


@pytest.fixture(scope="module")
def broker():
    with cleaning_broker() as broker:
        yield broker


def create_records(count, partitions):
    keys, now = [b"user-%05d" % number for number in range(count)], int(time.time() * 1000)
    return [Record(key, bytes(978), java(key, partitions), now) for key in keys]


def largest_partition(broker, topic):
    """Adds up the log files, as kafka-log-dirs.sh does. test_cutover.py runs that script itself."""
    directories = broker.folder.glob(f"data-1/{topic}-*")
    return max(sum(log.stat().st_size for log in path.glob("*.log")) for path in directories)


def follow(lab, broker, steps, new):
    """Takes the steps that concern the topics. There are no clients to stop or to move."""
    raised_limit = None
    for step in steps:
        text = " ".join(step.split())
        if text.startswith("Create"):
            assert "--partitions 4 " in text
            lab.topic(4, config=dict(re.findall(r"--config '?([\w.]+)=([^\s']+)", text)), name=new)
        elif text.startswith(("Copy", "Check the copy")):
            done = paste(step, "", new)
            assert done.returncode == 0, done.stdout + done.stderr
            assert (WARNING in done.stderr) == text.startswith("Copy")
        elif text.startswith("Compare the size"):
            assert f"retention.bytes ({LIMIT})" in text and "kafka-log-dirs.sh" in text
            assert largest_partition(broker, new) > LIMIT
            raised_limit = largest_partition(broker, new) + 1
        elif text.startswith("Restore"):
            printed_limit = re.search(r"retention\.bytes=(\d+)", text)[1]
            lab.configure(new, "retention.bytes", raised_limit or printed_limit)


def test_the_steps_keep_every_record_unless_the_size_is_not_compared(broker):
    lab = Lab(broker.bootstrap_servers)
    config = {"retention.bytes": str(LIMIT), "segment.bytes": "1048576"}
    old = lab.topic(12, create_records(12_000, 12), config)
    report = staged.run("plan", "-b", lab.bootstrap, "-t", old, "--to", "4", "--details").stdout
    steps = re.split(r"\n\d+\. ", report)[1:]

    follow(lab, broker, steps, "careful")
    follow(lab, broker, [step for step in steps if not step.startswith("Compare")], "careless")
    wait_until(lambda: all(lab.starts("careless")))
    assert not any(lab.starts(old) + lab.starts("careful"))
    assert by_key(lab.read("careful")) == by_key(lab.read(old))


def test_the_warning_starts_above_the_limit_or_if_the_size_is_unknown(broker):
    lab = Lab(broker.bootstrap_servers)
    # Each record counts as 1,000 bytes.
    old, new = lab.topic(4, create_records(100, 4), {"retention.bytes": "100000"}), lab.topic(1)
    assert WARNING not in lab.run(old, new)
    lab.send(old, create_records(1, 4))
    assert "cannot tell the size" in lab.run(old, new)
    assert WARNING in lab.run(old, lab.topic(1), "--dry-run")
