"""pip and uv install the Python packages, with only maturin and confluent-kafka to download."""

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
# The directory of each project, with the packages that installing it adds.
PROJECTS = {"python": {"copartition"}, "copier": {"copartition-copier", "confluent-kafka"}}
LEAN = "--config-settings=build-args=--no-default-features"


def places_the_keys(user):
    program = f"import copartition; print(*(copartition.partition(key, 6) for key in {KEYS}))"
    assert user.run(sys.executable, "-c", program).split() == PARTITIONS


@pytest.mark.parametrize("installer", INSTALL)
@pytest.mark.parametrize("project", PROJECTS)
def test_a_missing_rust_is_named(user, repository, installer, project):
    user.keep_only("git")
    printed = user.fail(*INSTALL[installer], repository / project)
    assert NO_RUST in " ".join(printed.split())
    assert "Traceback" not in printed


@pytest.mark.git
@pytest.mark.parametrize("project", PROJECTS)
def test_a_git_url_gives_the_package_and_no_other_dependency(user, repository, project):
    url = f"git+{repository.as_uri()}#subdirectory={project}"
    report = json.loads(user.run(*INSTALL["pip"], "--quiet", "--dry-run", "--report=-", url))
    assert {package["metadata"]["name"] for package in report["install"]} == PROJECTS[project]


@pytest.mark.parametrize("installer", INSTALL)
@pytest.mark.parametrize("project", PROJECTS)
def test_cargo_gets_the_lock_file_and_the_setting(user, repository, installer, project):
    """This cargo does everything but compile. The slow tests really compile."""
    cargo = user.keep_only("cc", "rustc") / "cargo"
    real = shlex.quote(shutil.which("cargo"))
    cargo.write_text(
        f'#!/bin/sh\n[ "$1" = rustc ] || exec {real} "$@"\necho "$@" > "$0.log"\nexit 1\n'
    )
    cargo.chmod(0o755)
    # Otherwise maturin would use the cargo that runs the tests.
    user.env["CARGO"] = str(cargo)
    user.fail(*INSTALL[installer], repository / project, LEAN)
    arguments = cargo.with_suffix(".log").read_text().split()
    assert {"--locked", "--no-default-features"} <= set(arguments)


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


@pytest.mark.parametrize("project", PROJECTS)
def test_the_package_of_the_sources_has_what_its_build_needs(user, repository, project):
    options = ["--sdist", *OFFLINE, f"--python={sys.executable}", "--out-dir=."]
    user.run(*UV, "build", *options, repository / project)
    [sources] = user.folder.glob("*.tar.gz")
    printed = user.run(*INSTALL["pip"], "--dry-run", sources)
    assert sources.name.removesuffix(".tar.gz") in printed.replace("-copier", "_copier")

    # The archive has fewer crates than the workspace, and its lock file must still fit.
    user.run("tar", "--extract", "--file", sources)
    [lock_file] = user.folder.glob("*/Cargo.lock")
    user.run("cargo", "metadata", "--locked", "--format-version=1", cwd=lock_file.parent)
    assert lock_file.with_name("sbom.cdx.json").exists()
