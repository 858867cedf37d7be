"""What the tests of all package managers for Node.js share."""

import json
import os
import shlex
import shutil
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from user import KEYS, PARTITIONS, ROOT, TOOLS


def package_manager(release):
    """Returns the executable of a release such as `npm-11`. `.bin` has only one release of each."""
    package = TOOLS / "npm/package-managers/node_modules" / release
    programs = json.loads((package / "package.json").read_text("utf-8"))["bin"]
    return package / programs[release.partition("-")[0]]


NPM = {major: package_manager(f"npm-{major}") for major in (11, 12)}
BASICS = ["git", "node", "npm", "npx", "sh", "basename", "dirname", "readlink", "sed", "uname"]
CHECKOUT_AND_GIT = pytest.mark.parametrize(
    "scheme",
    [pytest.param("", id="checkout"), pytest.param("git+file://", id="git", marks=pytest.mark.git)],
)
PROGRAM = f"""
import {{ partition }} from 'copartition'
import 'copartition/kafkajs'
console.log({KEYS}.map((key) => partition(key, 6)).join(' '))
"""


@pytest.fixture
def node_project(user, repository):
    """A project with `place.mjs`, whose registry is empty and must not be asked."""
    requests = []

    class Registry(BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append(self.path)
            self.send_error(404)

    shutil.rmtree(repository / "dist", ignore_errors=True)
    (user.folder / "package.json").write_text('{"type": "module"}')
    (user.folder / "place.mjs").write_text(PROGRAM)
    with HTTPServer(("127.0.0.1", 0), Registry) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        user.env |= {
            "npm_config_registry": f"http://127.0.0.1:{server.server_port}",
            "npm_config_noproxy": "127.0.0.1",
            "npm_config_cache": str(user.home / "cache"),
            "npm_config_ignore_scripts": "false",
            "npm_config_update_notifier": "false",
            "npm_config_audit": "false",
        }
        yield
        server.shutdown()
    assert requests == []


@pytest.fixture(scope="session")
def native_module(tmp_path_factory):
    """The staged module without its debug information, which would be compressed in each test."""
    [staged] = ROOT.glob("target/stage/node/node_modules/@copartition/*/copartition.node")
    module = tmp_path_factory.mktemp("module") / "libcopartition_node.dylib"
    subprocess.run(["strip", "-x", "-S", "-o", module, staged], check=True)
    return str(module)


@pytest.fixture
def quick_cargo(user, native_module):
    """Replaces cargo by a script that names the staged module. The slow tests really compile."""
    message = json.dumps({"target": {"name": "copartition_node"}, "filenames": [native_module]})
    cargo = user.keep_only(*BASICS) / "cargo"
    cargo.write_text(f'#!/bin/sh\necho "$@" > "$0.log"\necho {shlex.quote(message)}\n')
    cargo.chmod(0o755)
    return cargo


def use_npm(user, major):
    """Puts a release of npm first on PATH."""
    folder = user.home / "npm-bin"
    folder.mkdir()
    (folder / "npm").symlink_to(NPM[major])
    user.env["PATH"] = f"{folder}{os.pathsep}{user.env['PATH']}"
    assert user.run("npm", "--version").startswith(f"{major}.")


def places_the_keys(user, *options):
    done = user.attempt("node", *options, "place.mjs")
    assert (done.stdout.split(), done.stderr) == (PARTITIONS, "")
