"""Rust strips no library for macOS, because the loader of macOS 27 can refuse the result."""

import os
import re
import sys
from pathlib import Path

import pytest
from user import ROOT, User

MACOS = "aarch64-apple-darwin"
LINUX = "aarch64-unknown-linux-gnu"


def strip_level(user: User, crate: str, profile: str, target: str, cwd: Path) -> str:
    """Returns what cargo tells rustc to strip. It prints that even if the target is missing."""
    user.env["CARGO_TARGET_DIR"] = str(user.home / "target")
    user.env["CARGO_TERM_COLOR"] = "never"
    user.env.pop("RUSTFLAGS", None)
    package = "copartition" if crate == "copartition" else "copartition-capi"
    command = ["cargo", "check", "--verbose", "--keep-going", "--no-default-features"]
    command += [f"--manifest-path={ROOT / 'crates' / package / 'Cargo.toml'}"]
    printed = user.attempt(*command, f"--profile={profile}", f"--target={target}", cwd=cwd).stderr
    rustc = re.search(rf"Running .* --crate-name {crate} .*", printed)
    assert rustc, printed
    # The last flag wins.
    return ["none", *re.findall(r"-C ?strip=(\w+)", rustc[0])][-1]


@pytest.mark.parametrize("profile", ["dev", "published", "packaged"])
def test_a_checkout_strips_nothing_for_macos(user: User, profile: str) -> None:
    assert strip_level(user, "copartition", profile, MACOS, ROOT) == "none"


def test_a_checkout_strips_for_linux(user: User) -> None:
    assert strip_level(user, "copartition", "published", LINUX, ROOT) == "symbols"


@pytest.mark.parametrize("profile", ["release", "published"])
def test_build_time_code_is_not_stripped_without_our_config(user: User, profile: str) -> None:
    """Build scripts and procedural macros share their settings."""
    assert strip_level(user, "build_script_build", profile, MACOS, user.folder) == "none"


@pytest.mark.parametrize(("platform", "level"), [("darwin", "none"), ("linux", "symbols")])
def test_the_python_backend_does_not_need_our_config(user: User, platform: str, level: str) -> None:
    (user.folder / "maturin.py").touch()
    user.env["PYTHONPATH"] = os.pathsep.join([str(user.folder), str(ROOT / "python/backend")])
    program = f"import os, sys; sys.platform = {platform!r}; import copartition_backend; "
    program += "print(os.environ.get('CARGO_BUILD_RUSTFLAGS', ''))"
    user.env["CARGO_BUILD_RUSTFLAGS"] = user.run(sys.executable, "-B", "-c", program).strip()
    assert strip_level(user, "copartition", "published", MACOS, user.folder) == level
