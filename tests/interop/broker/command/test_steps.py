"""The steps that a report prints mend a real topic, when its commands are pasted into a shell."""

import csv
import os
import re
import subprocess
import sys
import time
import uuid
from pathlib import Path

import pytest
import staged
from shop import CUSTOMERS, LIBRDKAFKA, Shop

ERASED = CUSTOMERS[:20]


def paste(report, start, new):
    """Runs the command of a step, with the name of the new topic in place of NEW."""
    [line] = re.findall(rf"^ {{5}}({start}.*)", report, re.MULTILINE)
    folders = [Path(staged.CLI).parent, Path(sys.executable).parent, os.environ["PATH"]]
    environment = os.environ | {"PATH": os.pathsep.join(map(str, folders))}
    shell = ["sh", "-c", line.replace("NEW", new)]
    return subprocess.run(shell, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("command", ["identify", "split-keys", "verify"])
def test_a_nightly_job_whose_deletes_missed_their_values(broker, command):
    shop = Shop(broker.bootstrap_servers)
    old, new = (f"steps-{uuid.uuid4().hex}" for _ in range(2))
    shop.create(old, new, policy="compact")

    def hours_ago(hours):
        return lambda at: {"timestamp": int(time.time() - hours * 3600) * 1000}

    shop.send(old, CUSTOMERS, more=hours_ago(30))
    shop.send(old, ERASED, LIBRDKAFKA, value=None, more=hours_ago(7))
    shop.send(old, CUSTOMERS[20:], more=hours_ago(1))
    report = staged.run(command, "-b", shop.servers, "-t", old, exits=1).stdout
    steps = re.findall(r"^\d\. (\w+)", report, re.MULTILINE)
    assert steps == ["Raise", "Make", "Send", "Copy", "Stop", "Check", "Switch"], report

    listed = csv.DictReader(paste(report, "copartition split-keys", new).stdout.splitlines())
    missed = [row for row in listed if row["last_is_tombstone"] == "false"]
    keys = [row["key"] for row in missed]
    assert keys and set(keys) <= set(ERASED)
    [setting] = re.findall(r"'partitioner': '(\w+)'", report)
    shop.send(old, keys, setting, None, lambda at: {"partition": int(missed[at]["partition"])})
    assert staged.answer("split-keys", "-b", shop.servers, "-t", old, exits=1)["undead_keys"] == 0
    copied = paste(report, "python -m", new)
    assert copied.returncode == 0, copied.stderr
    shop.send(old, ["late"])
    assert "copied 1 record " in paste(report, "python -m", new).stdout

    shop.send(new, CUSTOMERS[20:])
    shop.send(new, CUSTOMERS[20:40], setting, value=None)
    assert paste(report, "copartition verify -P java -b", new).returncode == 0
    assert staged.answer("split-keys", "-b", shop.servers, "-t", new)["keys"] == len(CUSTOMERS) + 1


def test_the_values_whose_deletes_have_expired_are_listed(broker):
    shop = Shop(broker.bootstrap_servers)
    old = f"steps-{uuid.uuid4().hex}"
    shop.create(old, policy="compact")
    shop.send(old, CUSTOMERS, LIBRDKAFKA)
    shop.send(old, CUSTOMERS[20:])
    # The topic is now as if Java's deletes of the other keys had expired.
    report = staged.run("identify", "-b", shop.servers, "-t", old, exits=1).stdout
    listed = paste(report, "copartition verify -P java --format csv", "").stdout

    shop.send(old, ERASED, value=None)
    split = staged.answer("split-keys", "-b", shop.servers, "-t", old, exits=1)["split"]
    missed = {it["key"] for it in split if it["undead"]}
    assert missed and missed <= {row["key"] for row in csv.DictReader(listed.splitlines())}
