"""A user with an empty folder outside the checkout, where cargo is offline."""

import os
import shutil
import subprocess
from pathlib import Path

ROOT = Path(__file__).parents[2]
TOOLS = ROOT / "target/tools"
NO_RUST = "copartition needs Rust, but cargo is not on PATH: install it from https://rustup.rs"

# The Java client puts these keys on these of 6 partitions.
KEYS = [f"user-{n}" for n in range(1, 7)]
PARTITIONS = ["2", "2", "5", "1", "4", "5"]


class User:
    def __init__(self, home):
        self.home = home
        self.folder = home / "my project"
        self.folder.mkdir()
        inherited = {
            name: value
            for name, value in os.environ.items()
            if not name.upper().startswith(("NPM_", "PIP_", "UV_"))
        }
        # With one folder for all installs, the dependencies are compiled once.
        shared = ROOT / "target/install"
        self.env = inherited | {"CARGO_TARGET_DIR": str(shared), "CARGO_NET_OFFLINE": "true"}

    def run(self, *command, cwd=None):
        """Runs a command that must succeed, and returns its stdout."""
        done = self.attempt(*command, cwd=cwd)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def fail(self, *command):
        """Runs a command that must fail, and returns all that it printed."""
        done = self.attempt(*command)
        assert done.returncode != 0, done.stdout
        return done.stdout + done.stderr

    def attempt(self, *command, cwd=None):
        return subprocess.run(
            command, cwd=cwd or self.folder, env=self.env, capture_output=True, text=True
        )

    def keep_only(self, *programs):
        """Leaves only these programs on PATH, and returns their folder."""
        folder = self.home / "bin"
        folder.mkdir()
        for name in programs:
            (folder / name).symlink_to(shutil.which(name))
        self.env["PATH"] = str(folder)
        return folder
