"""Compares what a host offers with its committed list, which may only grow."""

import os
import subprocess
from pathlib import Path

ROOT = Path(__file__).parents[2]
LISTS = Path(__file__).with_name("lists")
STAGE = ROOT / "target/stage"


def assert_only_grows(host, offered, still_works=lambda line: False):
    """Fails if a line of the list is not offered. `SNAPSHOTS=overwrite` only adds lines.

    `still_works` finds what is deprecated, and therefore no longer listed by its host.
    """
    path = LISTS / f"{host}.txt"
    promised, offered = set(path.read_text("utf-8").splitlines()), set(offered)
    gone = sorted(line for line in promised - offered if not still_works(line))
    assert not gone, "programs use these: keep them, as deprecated names\n" + "\n".join(gone)
    if os.environ.get("SNAPSHOTS") == "overwrite":
        path.write_text("".join(f"{line}\n" for line in sorted(promised | offered)), "utf-8")
        return
    new = sorted(offered - promised)
    assert not new, f"`cargo xtask generate` adds these to {path.name}\n" + "\n".join(new)


def output(*command, **options):
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, done.stderr
    return done.stdout
