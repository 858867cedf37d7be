"""Runs the command, which is in the package `copartition-cli`: `python -m copartition`."""

import os
import sys
import sysconfig
from shutil import which


def main() -> int:
    """Runs the command in place of this process, where the system can do that."""
    scripts = sysconfig.get_path("scripts")
    command = which("copartition", path=scripts) or which("copartition")
    if command is None:
        print(
            "copartition: the command is installed separately: see docs/install.md in its repository",
            file=sys.stderr,
        )
        return 2
    arguments = [command, *sys.argv[1:]]
    if os.name == "nt":
        # There, execv returns to the shell at once.
        import subprocess

        return subprocess.run(arguments, check=False).returncode
    os.execv(command, arguments)


if __name__ == "__main__":
    sys.exit(main())
