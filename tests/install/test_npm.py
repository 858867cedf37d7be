"""npm installs the package without Python, and asks its registry for nothing."""

import re
import shlex

import pytest
from npm_project import BASICS, CHECKOUT_AND_GIT, NPM, places_the_keys, use_npm
from user import NO_RUST, ROOT, has_analysis

pytestmark = pytest.mark.usefixtures("node_project")


@pytest.mark.parametrize("major", NPM)
@pytest.mark.parametrize(
    ("page", "pattern"),
    [
        pytest.param("README.md", r"^tarball=.*", id="checkout"),
        pytest.param("docs/install.md", r"^echo allow-git.*\n.*", id="git", marks=pytest.mark.git),
    ],
)
def test_the_documented_commands_and_then_npm_ci(
    user, repository, quick_cargo, major, page, pattern
):
    use_npm(user, major)
    [commands] = re.findall(pattern, (ROOT / page).read_text("utf-8"), re.M)
    commands = commands.replace("../copartition", shlex.quote(str(repository)))
    user.run("sh", "-ec", commands.replace("URL#COMMIT", repository.as_uri()))
    places_the_keys(user)
    user.run("npm", "ci")
    places_the_keys(user)


@CHECKOUT_AND_GIT
def test_npm_builds_and_installs(user, repository, quick_cargo, scheme):
    user.run(NPM[11], "install", f"{scheme}{repository}")
    options = quick_cargo.with_suffix(".log").read_text().split()
    assert "--profile=published" in options
    assert "--no-default-features" not in options
    places_the_keys(user)


@CHECKOUT_AND_GIT
def test_a_variable_leaves_out_the_analysis(user, repository, quick_cargo, scheme):
    user.env["COPARTITION_ANALYSIS"] = "off"
    user.run(NPM[11], "install", f"{scheme}{repository}")
    assert "--no-default-features" in quick_cargo.with_suffix(".log").read_text().split()


def test_another_value_of_that_variable_is_refused(user, repository, quick_cargo):
    user.env["COPARTITION_ANALYSIS"] = "0"
    printed = user.fail(NPM[11], "install", repository)
    assert 'COPARTITION_ANALYSIS must be on or off, got "0"' in printed
    assert not quick_cargo.with_suffix(".log").exists()


def test_a_packed_package_installs_without_rust(user, repository, quick_cargo):
    user.run(NPM[11], "pack", repository)
    quick_cargo.unlink()
    user.run(NPM[11], "install", *user.folder.glob("*.tgz"))
    places_the_keys(user)
    notices = user.folder / "node_modules/copartition/dist/LICENSE-THIRD-PARTY"
    assert "Crate: napi " in notices.read_text()
    sbom = notices.with_name("sbom.cdx.json").read_text()
    assert "pkg:npm/copartition@" in sbom
    assert "pkg:cargo/napi@" in sbom
    assert (user.folder / "node_modules/copartition/LICENSE-MIT").exists()
    browser = "node_modules/copartition/dist/runtime/wasm_browser.cjs"
    error = user.fail("node", browser)
    assert "install it with COPARTITION_WASM=1" in error
    # Rollup chooses the browser's file by default, also in a bundle for Node.js.
    assert "bundler" in error and "external: [/^copartition/]" in error


def test_the_packages_of_a_release_have_the_licenses_and_the_sbom():
    modules = ROOT / "target/stage/node/node_modules"
    [native] = modules.glob("@copartition/*")
    for package in (modules / "copartition", native):
        assert (package / "LICENSE-APACHE").exists() and (package / "LICENSE-MIT").exists()
        assert "Crate: napi " in (package / "LICENSE-THIRD-PARTY").read_text()
        assert "pkg:cargo/napi@" in (package / "sbom.cdx.json").read_text()


def test_a_missing_rust_is_named(user, repository):
    user.keep_only(*BASICS)
    assert NO_RUST in user.fail(NPM[11], "install", repository)


@pytest.mark.git
@pytest.mark.slow
@pytest.mark.parametrize("analysis", ["on", "off"])
def test_compiled_from_a_git_url_without_python(user, repository, analysis):
    user.env["COPARTITION_ANALYSIS"] = analysis
    user.keep_only(*BASICS, "cargo", "rustc", "cc", "as", "ld")
    user.run(NPM[11], "install", f"git+{repository.as_uri()}")
    places_the_keys(user)
    has_analysis(
        user.attempt("node", "-e", "require('copartition').probeKeys(6)"), analysis == "on"
    )


@pytest.mark.slow
@pytest.mark.wasm
def test_compiled_and_packed_with_webassembly(user, repository):
    user.env["COPARTITION_WASM"] = "1"
    user.run(NPM[11], "pack", repository)
    user.run(NPM[11], "install", *user.folder.glob("*.tgz"))
    places_the_keys(user)
    runtime = user.folder / "node_modules/copartition/dist/runtime"
    (runtime / "copartition.node").unlink()
    places_the_keys(user, "--no-warnings")
    user.run("node", runtime / "wasm_browser.cjs")
