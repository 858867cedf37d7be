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


def copy_checkout(into, *left_out):
    """Copies the files as they are now, committed or not. With git, the copy is a repository."""
    folder = into / "copartition"
    built = [".git", ".venv", "*.node", "*.so", "dist", "node_modules", "target"]
    shutil.copytree(ROOT, folder, symlinks=True, ignore=shutil.ignore_patterns(*built, *left_out))
    if not shutil.which("git"):
        return folder
    settings = ["user.name=test", "user.email=test@example.invalid", "core.compression=1"]
    git = ["git", *(word for setting in settings for word in ("-c", setting))]
    commit = ["commit", "--no-gpg-sign", "-m", "test"]
    # Each clone copies a pack, but would compress loose files again.
    for step in (["init"], ["add", "."], commit, ["repack", "-a", "-d", "--window=0"]):
        subprocess.run([*git, *step], cwd=folder, check=True, capture_output=True)
    return folder


def has_analysis(done, expected):
    """Checks how a program has ended that calls a function of the analysis."""
    if expected:
        assert done.returncode == 0, done.stderr
    else:
        assert done.returncode != 0
        assert "analysis" in done.stderr.lower().partition("error:")[2]


class User:
    def __init__(self, home):
        self.home = home
        self.folder = home / "my project"
        self.folder.mkdir()
        inherited = {
            name: value
            for name, value in os.environ.items()
            if not name.upper().startswith(
                ("BUN_", "COPARTITION_", "NPM_", "PIP_", "PNPM_", "UV_", "YARN_")
            )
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
        """Leaves only these programs on PATH, if they are installed, and returns their folder."""
        folder = self.home / "bin"
        folder.mkdir()
        for name in filter(shutil.which, programs):
            (folder / name).symlink_to(shutil.which(name))
        self.env["PATH"] = str(folder)
        return folder
