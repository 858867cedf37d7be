"""cargo installs the crate and the command."""

import json
import os
import tarfile
from pathlib import Path

import pytest
from user import KEYS, PARTITIONS

PROGRAM = """
fn main() -> Result<(), copartition::Error> {
    let java = copartition::Partitioner::named("java")?;
    for key in std::env::args().skip(1) {
        println!("{:?}", java.place(Some(key.as_bytes()), 6.try_into()?));
    }
    Ok(())
}
"""


@pytest.fixture
def url(user, repository):
    """Lets cargo clone, which it refuses offline, and keeps the clone out of the real home."""
    real = Path(os.environ.get("CARGO_HOME", Path.home() / ".cargo"))
    home = user.home / "cargo"
    home.mkdir()
    for shared in (real / "registry", *real.glob("config*")):
        (home / shared.name).symlink_to(shared)
    user.env |= {"CARGO_HOME": str(home), "CARGO_NET_OFFLINE": "false"}
    return repository.as_uri()


def the_crate_places_the_keys(user, *source):
    user.run("cargo", "init", "--name=app", "--vcs=none")
    user.run("cargo", "add", "copartition", *source)
    (user.folder / "src/main.rs").write_text(PROGRAM)
    assert user.run("cargo", "run", *KEYS).split() == [f"Partition({n})" for n in PARTITIONS]


def test_our_crates_depend_on_each_other_by_path(user, repository):
    metadata = user.run("cargo", "metadata", "--no-deps", "--format-version=1", cwd=repository)
    crates = {crate["name"]: crate["dependencies"] for crate in json.loads(metadata)["packages"]}
    ours = [it for dependencies in crates.values() for it in dependencies if it["name"] in crates]
    assert ours
    assert [it["name"] for it in ours if "path" not in it] == []


@pytest.mark.git
def test_the_crate_from_a_git_url(user, url):
    the_crate_places_the_keys(user, "--git", url)


@pytest.mark.slow
def test_the_crate_from_its_package(user, repository):
    options = ["--no-verify", "--exclude-lockfile", f"--target-dir={user.home}"]
    user.run("cargo", "package", "--package=copartition", *options, cwd=repository)
    [package] = user.home.glob("package/*.crate")
    with tarfile.open(package) as archive:
        archive.extractall(user.home)
    the_crate_places_the_keys(user, "--path", user.home / package.stem)


@pytest.mark.git
@pytest.mark.slow
def test_the_command_from_a_git_url(user, url):
    user.run("cargo", "install", "--locked", "--git", url, "copartition-cli")
    command = user.home / "cargo/bin/copartition"
    assert [user.run(command, "where", key, "-n", "6").strip() for key in KEYS] == PARTITIONS
