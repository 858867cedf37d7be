"""Installs the previous release, and upgrades it with the commands of docs/install.md.

Both versions are really compiled, without the analysis to save time. The installers keep their
caches, because a cache is how an upgrade can succeed and still leave the old code.
"""

import os
import re
import shlex
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
from npm_project import NPM, use_npm
from user import ROOT, TOOLS, copy_checkout

pytestmark = [pytest.mark.git, pytest.mark.slow]

OLD_COMMIT, OLD_VERSION = "76382d3a", "0.3.0"
MANIFEST = tomllib.loads((ROOT / "Cargo.toml").read_text("utf-8"))
NEW_VERSION = MANIFEST["workspace"]["package"]["version"]
NEW_HINT = "the new build suggests"
INSTALL_PAGE = (ROOT / "docs/install.md").read_text("utf-8")
PAGE = INSTALL_PAGE.partition("\n## Upgrade\n")[2]
COPIER_HELP = ["python", "-m", "copartition.copy", "--help"]
C_PROGRAM = """
#include <copartition.h>
#include <stdio.h>
int main(void) { puts(cop_version()); }
"""


def git(repository, *arguments):
    command = ["git", "-C", repository, *arguments]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


@pytest.fixture(scope="module")
def history(tmp_path_factory):
    """A repository with a tag for each of the two versions."""
    repository = copy_checkout(tmp_path_factory.mktemp("history"))
    # The native module for Node.js reports no version, so the new one gets a message of its own.
    source = repository / "crates/copartition/src/client/suggestion.rs"
    source.write_text(source.read_text("utf-8").replace("did you mean", NEW_HINT), "utf-8")
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.invalid"]
    git(repository, *identity, "commit", "--all", "--no-gpg-sign", "--message=mark")
    git(repository, "tag", NEW_VERSION)
    old_commit = git(ROOT, "rev-parse", "--verify", OLD_COMMIT)
    git(repository, "fetch", "--quiet", ROOT, f"{old_commit}:refs/tags/{OLD_VERSION}")
    return repository


@pytest.fixture(autouse=True)
def quick_builds(user):
    """Skips most optimization, in a build folder that the optimized builds do not use."""
    user.env["CARGO_TARGET_DIR"] += "-upgrade"
    user.env |= {"CARGO_PROFILE_PUBLISHED_OPT_LEVEL": "0", "CARGO_PROFILE_PUBLISHED_LTO": "off"}


def shown(start):
    """Returns the command of the section "Upgrade" that starts with these words."""
    return re.search(rf"`({re.escape(start)}[^`]*)`", PAGE)[1]


def install(user, history, version, command):
    git(history, "checkout", "--quiet", version)
    command = command.replace("COMMIT", git(history, "rev-parse", "HEAD"))
    command = command.replace("URL", history.as_uri())
    user.run("sh", "-ec", command.replace("CHECKOUT", shlex.quote(str(history))))


@pytest.fixture(params=["pip", "uv"])
def install_python(request, user, history):
    """Activates a new virtual environment, and returns a function that runs a pip command in it."""
    environment = user.home / "venv"
    user.run(sys.executable, "-m", "venv", environment)
    (environment / "bin/uv").symlink_to(Path(sys.executable).with_name("uv"))
    user.env |= {
        "PATH": f"{environment / 'bin'}{os.pathsep}{user.env['PATH']}",
        "VIRTUAL_ENV": str(environment),
        "XDG_CACHE_HOME": str(user.home / "cache"),
        "MATURIN_PEP517_ARGS": "--no-default-features",
    }
    wheels = shlex.quote(str(TOOLS / "installers/wheels"))
    prefix = "uv " if request.param == "uv" else ""
    return lambda version, command: install(
        user, history, version, f"{prefix}{command} --no-index --find-links={wheels}"
    )


def test_python_from_git(user, install_python):
    for version in (OLD_VERSION, NEW_VERSION):
        install_python(version, shown("pip install"))
        # The native module defines this version, so it shows which compiled code runs.
        assert user.run("sh", "-c", shown("python -c")).strip() == version

    install_python(NEW_VERSION, re.search(r"^pip install .*=copier.$", INSTALL_PAGE, re.M)[0])
    assert user.run(*COPIER_HELP).startswith("usage: python -m copartition.copy")


def test_the_copier_of_the_old_library_is_replaced(user, install_python):
    install_python(OLD_VERSION, 'pip install "CHECKOUT/python[copy]"')
    old_help = user.run(*COPIER_HELP)

    install_python(NEW_VERSION, "pip install --upgrade CHECKOUT/python")
    missing = user.attempt(*COPIER_HELP)
    assert missing.returncode == 2
    install_python(NEW_VERSION, missing.stderr.rpartition(": ")[2].strip())
    assert user.run(*COPIER_HELP) == old_help


@pytest.mark.usefixtures("node_project")
@pytest.mark.parametrize("major", NPM)
@pytest.mark.parametrize("start", ["npm install", "tarball="], ids=["git", "packed"])
def test_npm_and_then_npm_ci(user, history, major, start):
    use_npm(user, major)
    user.env["COPARTITION_ANALYSIS"] = "off"
    (user.folder / ".npmrc").write_text("allow-git=root\n")

    def check(version):
        assert user.run("sh", "-c", shown("node -p")).strip() == version
        error = user.fail("node", "-e", "require('copartition').partition('a', 6, 'jaba')")
        assert 'unknown partitioner "jaba"' in error
        assert (NEW_HINT in error) == (version == NEW_VERSION)

    for version in (OLD_VERSION, NEW_VERSION):
        install(user, history, version, shown(start))
        check(version)
    user.run("npm", "ci")
    check(NEW_VERSION)


@pytest.mark.cmake
def test_a_linked_c_program_uses_the_new_library(user, history):
    prefix = user.home / "prefix"
    # The task runner remembers where it was compiled, so no other checkout may share its folder.
    del user.env["CARGO_TARGET_DIR"]
    command = f"cd CHECKOUT && {shown('cargo xtask install-c')}".replace("PREFIX", str(prefix))
    (user.folder / "version.c").write_text(C_PROGRAM)

    install(user, history, OLD_VERSION, command)
    link = [f"-L{prefix}/lib", f"-Wl,-rpath,{prefix}/lib", "-lcopartition"]
    user.run("cc", "version.c", f"-I{prefix}/include", *link)
    assert user.run("./a.out").strip() == OLD_VERSION

    install(user, history, NEW_VERSION, command)
    assert user.run("./a.out").strip() == NEW_VERSION
    (user.folder / "CMakeLists.txt").write_text(
        "cmake_minimum_required(VERSION 4.4)\nproject(program C)\n"
        "find_package(copartition ${WANTED} CONFIG REQUIRED)\n"
    )
    user.run("cmake", "-B", "new", f"-DWANTED={NEW_VERSION}", f"-DCMAKE_PREFIX_PATH={prefix}")
