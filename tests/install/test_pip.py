"""pip and uv install the Python package, with nothing but maturin to download."""

import json
import sys
from pathlib import Path

import pytest
from user import KEYS, NO_RUST, PARTITIONS, TOOLS

OFFLINE = ["--no-index", f"--find-links={TOOLS / 'installers/wheels'}"]
UV = [Path(sys.executable).with_name("uv"), "--no-cache", "--no-config"]
PIP = [sys.executable, "-m", "pip", "--no-cache-dir"]
INSTALL = {
    "pip": [*PIP, "install", *OFFLINE, "--target=."],
    "uv": [*UV, "pip", "install", *OFFLINE, "--target=.", f"--python={sys.executable}"],
}


def places_the_keys(user):
    program = f"import copartition; print(*(copartition.partition(key, 6) for key in {KEYS}))"
    assert user.run(sys.executable, "-c", program).split() == PARTITIONS


@pytest.mark.parametrize("installer", INSTALL)
def test_a_missing_rust_is_named(user, repository, installer):
    user.keep_only("git")
    printed = user.fail(*INSTALL[installer], repository / "python")
    assert NO_RUST in " ".join(printed.split())
    assert "Traceback" not in printed


def test_a_git_url_gives_the_package_and_no_dependency(user, repository):
    url = f"git+{repository.as_uri()}#subdirectory=python"
    report = json.loads(user.run(*INSTALL["pip"], "--quiet", "--dry-run", "--report=-", url))
    assert [package["metadata"]["name"] for package in report["install"]] == ["copartition"]


@pytest.mark.slow
@pytest.mark.parametrize("installer", INSTALL)
def test_from_a_git_url(user, repository, installer):
    url = f"git+{repository.as_uri()}#subdirectory=python"
    done = user.attempt(*INSTALL[installer], "--verbose", url)
    assert done.returncode == 0, done.stderr
    assert "`published` profile [optimized]" in done.stderr
    places_the_keys(user)


@pytest.mark.slow
def test_a_wheel_of_a_checkout_installs_without_rust(user, repository):
    user.run(*PIP, "wheel", *OFFLINE, repository / "python")
    user.keep_only()
    user.run(*INSTALL["pip"], *user.folder.glob("*.whl"))
    places_the_keys(user)


def test_the_package_of_the_sources_has_its_build_backend(user, repository):
    options = ["--sdist", *OFFLINE, f"--python={sys.executable}", "--out-dir=."]
    user.run(*UV, "build", *options, repository / "python")
    [sources] = user.folder.glob("*.tar.gz")
    assert "Would install copartition-" in user.run(*INSTALL["pip"], "--dry-run", sources)
