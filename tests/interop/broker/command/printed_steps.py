"""Reads the numbered steps of a report, and pastes their commands into a shell."""

import os
import re
import subprocess
import sys
from pathlib import Path

import staged


def printed_steps(servers, command, topic, *options):
    """Returns the numbered steps of a report, each with its command."""
    report = staged.run(command, "-b", servers, "-t", topic, "--details", *options, exits=1).stdout
    section = report.partition("What to do")[2].partition("\n\n")[0]
    return re.split(r"\n\d+\. ", section)[1:]


def paste(report, start, new, folder=None):
    """Runs the command of a step, with the name of the new topic in place of NEW.

    The command runs in `folder`, and also finds the programs that are there.
    """
    [line] = re.findall(rf"^ {{5}}({start}.*)", report, re.MULTILINE)
    folders = [folder, Path(staged.CLI).parent, Path(sys.executable).parent, os.environ["PATH"]]
    environment = os.environ | {"PATH": os.pathsep.join(map(str, filter(None, folders)))}
    shell = ["sh", "-c", line.replace("NEW", new)]
    return subprocess.run(
        shell, env=environment, cwd=folder, capture_output=True, text=True, check=False
    )
