"""Runs the staged command. COPARTITION_CLI names another one."""

import json
import os
import subprocess

from kafka_broker import TARGET

CLI = os.environ.get("COPARTITION_CLI", str(TARGET / "stage/bin/copartition"))


def run(*arguments, exits=0):
    done = subprocess.run(
        [CLI, *map(str, arguments)],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=240,
        # Without the user's own cluster and proxy.
        env={"KCAT_CONFIG": ""},
    )
    assert done.returncode == exits, done.stdout + done.stderr
    return done


def answer(*arguments, exits=0):
    return json.loads(run(*arguments, "--format", "json", exits=exits).stdout)
