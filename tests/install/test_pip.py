"""pip and uv install the Python package, with nothing but maturin to download."""

import json
import shlex
import shutil
import sys
from pathlib import Path

import pytest
from user import KEYS, NO_RUST, PARTITIONS, TOOLS, has_analysis

OFFLINE = ["--no-index", f"--find-links={TOOLS / 'installers/wheels'}"]
UV = [Path(sys.executable).with_name("uv"), "--no-cache", "--no-config"]
PIP = [sys.executable, "-m", "pip", "--no-cache-dir"]
INSTALL = {
    "pip": [*PIP, "install", *OFFLINE, "--target=."],
    "uv": [*UV, "pip", "install", *OFFLINE, "--target=.", f"--python={sys.executable}"],
}
LEAN = "--config-settings=build-args=--no-default-features"


def places_the_keys(user):
    program = f"import copartition; print(*(copartition.partition(key, 6) for key in {KEYS}))"
    assert user.run(sys.executable, "-c", program).split() == PARTITIONS


@pytest.mark.parametrize("installer", INSTALL)
def test_a_missing_rust_is_named(user, repository, installer):
    user.keep_only("git")
    printed = user.fail(*INSTALL[installer], repository / "python")
    assert NO_RUST in " ".join(printed.split())
    assert "Traceback" not in printed


@pytest.mark.git
def test_a_git_url_gives_the_package_and_no_dependency(user, repository):
    url = f"git+{repository.as_uri()}#subdirectory=python"
    report = json.loads(user.run(*INSTALL["pip"], "--quiet", "--dry-run", "--report=-", url))
    assert [package["metadata"]["name"] for package in report["install"]] == ["copartition"]


@pytest.mark.parametrize("installer", INSTALL)
def test_a_setting_leaves_out_the_analysis(user, repository, installer):
    """This cargo does everything but compile. The slow tests really compile."""
    cargo = user.keep_only("cc", "rustc") / "cargo"
    real = shlex.quote(shutil.which("cargo"))
    cargo.write_text(
        f'#!/bin/sh\n[ "$1" = rustc ] || exec {real} "$@"\necho "$@" > "$0.log"\nexit 1\n'
    )
    cargo.chmod(0o755)
    # Otherwise maturin would use the cargo that runs the tests.
    user.env["CARGO"] = str(cargo)
    user.fail(*INSTALL[installer], repository / "python", LEAN)
    assert "--no-default-features" in cargo.with_suffix(".log").read_text().split()


@pytest.mark.git
@pytest.mark.slow
@pytest.mark.parametrize("installer", INSTALL)
@pytest.mark.parametrize("settings", [[], [LEAN]], ids=["whole", "lean"])
def test_from_a_git_url(user, repository, installer, settings):
    url = f"git+{repository.as_uri()}#subdirectory=python"
    done = user.attempt(*INSTALL[installer], "--verbose", url, *settings)
    assert done.returncode == 0, done.stderr
    assert "`published` profile [optimized]" in done.stderr
    places_the_keys(user)
    probe = "import copartition; copartition.probe_keys(6)"
    has_analysis(user.attempt(sys.executable, "-c", probe), not settings)


def test_the_package_of_the_sources_has_its_build_backend(user, repository):
    options = ["--sdist", *OFFLINE, f"--python={sys.executable}", "--out-dir=."]
    user.run(*UV, "build", *options, repository / "python")
    [sources] = user.folder.glob("*.tar.gz")
    assert "Would install copartition-" in user.run(*INSTALL["pip"], "--dry-run", sources)
