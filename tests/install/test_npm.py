"""npm installs the package without Python, and asks its registry for nothing."""

import json
import shlex
import shutil
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from user import KEYS, NO_RUST, PARTITIONS, ROOT, TOOLS

NPM = {major: TOOLS / f"npm-{major}/node_modules/.bin/npm" for major in (10, 11)}
BASICS = ["git", "node", "sh", "basename", "sed", "uname"]
PROGRAM = f"""
import {{ partition }} from 'copartition'
import 'copartition/kafkajs'
console.log({KEYS}.map((key) => partition(key, 6)).join(' '))
"""


@pytest.fixture(autouse=True)
def project_with_an_empty_registry(user, repository):
    requests = []

    class Registry(BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append(self.path)
            self.send_error(404)

    shutil.rmtree(repository / "dist", ignore_errors=True)
    (user.folder / "package.json").write_text("{}")
    (user.folder / "place.mjs").write_text(PROGRAM)
    with HTTPServer(("127.0.0.1", 0), Registry) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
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


@pytest.fixture
def quick_cargo(user):
    """Replaces cargo by a script that names the staged module. The slow tests really compile."""
    [staged] = ROOT.glob("target/stage/node/node_modules/@copartition/*/copartition.node")
    module = shutil.copy(staged, user.home / "libcopartition_node.dylib")
    message = json.dumps({"target": {"name": "copartition_node"}, "filenames": [str(module)]})
    cargo = user.keep_only(*BASICS) / "cargo"
    cargo.write_text(f'#!/bin/sh\necho "$@" > "$0.log"\necho {shlex.quote(message)}\n')
    cargo.chmod(0o755)
    return cargo


def places_the_keys(user, *options):
    done = user.attempt("node", *options, "place.mjs")
    assert (done.stdout.split(), done.stderr) == (PARTITIONS, "")


@pytest.mark.parametrize("major", NPM)
@pytest.mark.parametrize("scheme", ["", "git+file://"], ids=["checkout", "git"])
def test_npm_builds_and_installs(user, repository, quick_cargo, major, scheme):
    user.run(NPM[major], "install", f"{scheme}{repository}")
    assert "--profile=published" in quick_cargo.with_suffix(".log").read_text()
    places_the_keys(user)


def test_a_packed_package_installs_without_rust(user, repository, quick_cargo):
    user.run(NPM[11], "pack", repository)
    quick_cargo.unlink()
    user.run(NPM[11], "install", *user.folder.glob("*.tgz"))
    places_the_keys(user)
    browser = "node_modules/copartition/dist/runtime/wasm_browser.cjs"
    assert "install it with COPARTITION_WASM=1" in user.fail("node", browser)


def test_a_missing_rust_is_named(user, repository):
    user.keep_only(*BASICS)
    assert NO_RUST in user.fail(NPM[11], "install", repository)


@pytest.mark.slow
def test_compiled_from_a_git_url_without_python(user, repository):
    user.keep_only(*BASICS, "cargo", "rustc", "cc", "as", "ld")
    user.run(NPM[10], "install", f"git+{repository.as_uri()}")
    places_the_keys(user)


@pytest.mark.slow
def test_compiled_and_packed_with_webassembly(user, repository):
    user.env["COPARTITION_WASM"] = "1"
    user.run(NPM[11], "pack", repository)
    user.run(NPM[11], "install", *user.folder.glob("*.tgz"))
    places_the_keys(user)
    runtime = user.folder / "node_modules/copartition/dist/runtime"
    (runtime / "copartition.node").unlink()
    places_the_keys(user, "--no-warnings")
    user.run("node", runtime / "wasm_browser.cjs")
