"""The npm package's script `copartition` does not hide the command."""

import json
import os
import signal
import subprocess

import pytest
from npm_project import NPM

NPX = [NPM[11].with_name("npx-cli.js"), "--no", "copartition"]


@pytest.fixture(autouse=True)
def script(user, repository, node_project, quick_cargo):
    """Installs the package, and returns its script."""
    scripts = {"where": "copartition where 'user 3'"}
    (user.folder / "package.json").write_text(json.dumps({"scripts": scripts}))
    user.run(NPM[11], "install", repository)
    return user.folder / "node_modules/.bin/copartition"


def put_on_path(user, folder, program):
    command = user.home / folder / "copartition"
    command.parent.mkdir()
    command.write_text(f"#!/bin/sh\n{program}\n")
    command.chmod(0o755)
    user.env["PATH"] += f"{os.pathsep}{command.parent}"


def test_npx_and_npm_run_reach_the_command_on_path(user, script):
    # pnpm and Yarn start the script by such wrappers.
    put_on_path(user, "wrapper", f'exec node "{script}" "$@"')
    put_on_path(user, "real", 'printf "<%s>" "$@"; exit 3')
    for command in ([*NPX, "where", "user 3"], [NPM[11], "run", "--silent", "where"]):
        done = user.attempt(*command)
        assert (done.stdout, done.returncode) == ("<where><user 3>", 3)


def test_without_the_command_the_script_says_how_to_get_it(user, script):
    put_on_path(user, "wrapper", f'exec node "{script}" "$@"')
    done = user.attempt(*NPX)
    assert done.returncode == 2
    assert "the command is installed separately: see docs/install.md" in done.stderr


def test_the_package_of_the_command_comes_first(user, script):
    package = user.home / "modules/copartition-cli"
    package.mkdir(parents=True)
    (package / "copartition.cjs").write_text("console.log('packaged')")
    user.env["NODE_PATH"] = str(package.parent)
    put_on_path(user, "real", "echo on PATH")
    assert user.run(script) == "packaged\n"


def test_a_signal_reaches_the_command(user, script):
    put_on_path(user, "real", "echo started; read never")
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([script], env=user.env, **pipes) as running:
        assert running.stdout.readline() == b"started\n"
        running.terminate()
        assert running.wait(timeout=300) == -signal.SIGTERM
        # The pipe is at its end only if the command has ended too.
        os.set_blocking(running.stdout.fileno(), False)
        assert os.read(running.stdout.fileno(), 1) == b""
