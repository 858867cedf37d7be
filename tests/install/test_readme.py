"""The README's three installs and the recipe for a container, really compiled."""

import json
import os
import platform
import re
import shlex
import sys
import tomllib
from pathlib import Path

import pytest
from npm_project import NPM, places_the_keys, use_npm
from user import KEYS, PARTITIONS, ROOT, TOOLS

# On Linux, a stripped library has only its dynamic symbols.
NM_OPTIONS = ["--dynamic"] if sys.platform == "linux" else []
PROCESS_OR_NETWORK = re.compile(
    r"v?fork|clone3?|f?exec[lv]\w*|(posix|pidfd)_spawn\w*|system|popen"
    r"|socket(pair)?|connect|bind|listen|accept4?|getaddrinfo"
)


def run_as_shown(user, repository, start):
    """Runs the README's command that starts with these words, in the clone or in the project."""
    [line] = re.findall(rf"{re.escape(start)}[^`\n]*", (ROOT / "README.md").read_text("utf-8"))
    clone = shlex.quote(str(repository))
    if "../copartition" in line:
        user.run("sh", "-c", line.replace("../copartition", clone))
    else:
        user.run("sh", "-c", f"cd {clone} && {line}")


def equals_kafka_python(user, language, program, tests):
    hosts = user.home / "hosts.json"
    started = {"command": [str(program)], "folder": str(user.folder), "environment": {}}
    hosts.write_text(json.dumps({language: started}))
    user.env["COPARTITION_HOSTS"] = str(hosts)
    printed = user.run(sys.executable, "-m", "pytest", ROOT / "tests/parity", "-k", tests)
    assert re.search(rf"^parity: 50,000 keys .* in {language}$", printed, re.M), printed


def has_not_grown(module, installer):
    """Fails a little before `cargo xtask dist` would, which allows a tenth."""
    page = (ROOT / "docs/platforms.md").read_text("utf-8")
    [recorded] = re.findall(rf"([\d.]+) MB with {installer}", page)
    size = module.stat().st_size / 1e6
    if (platform.system(), platform.machine()) == ("Linux", "x86_64"):
        assert size < 1.07 * float(recorded), f"{size:.2f} MB, and docs/platforms.md has {recorded}"


def find_process_and_network_imports(user, library):
    """Returns the C functions that a shared library imports to start a process or to connect."""
    symbols = user.run("nm", "--undefined-only", *NM_OPTIONS, library).split()
    names = {symbol.partition("@")[0].lstrip("_") for symbol in symbols}
    assert "malloc" in names
    return set(filter(PROCESS_OR_NETWORK.fullmatch, names))


def installs_the_copier_as_advised(user, repository, programs):
    copier = [programs / "python", "-m", "copartition.copy", "--help"]
    missing = user.attempt(*copier)
    assert missing.returncode == 2
    advice = missing.stderr.rpartition(": ")[2]
    user.run("sh", "-c", advice.replace("CHECKOUT", shlex.quote(str(repository))))
    assert user.run(*copier).startswith("usage: python -m copartition.copy")

    # The copier runs token commands, so this shows that the check of the libraries can fail.
    [module] = programs.parent.glob("lib/*/site-packages/copartition_copier/*.so")
    assert "execvp" in find_process_and_network_imports(user, module)


@pytest.fixture
def programs(user):
    """Activates a new virtual environment, and returns the folder of its programs."""
    programs = user.home / "venv/bin"
    user.run(sys.executable, "-m", "venv", programs.parent)
    user.env |= {
        "PATH": f"{programs}{os.pathsep}{user.env['PATH']}",
        "PIP_NO_INDEX": "1",
        "PIP_FIND_LINKS": (TOOLS / "installers/wheels").as_uri(),
    }
    return programs


@pytest.fixture(params=["unoptimized", pytest.param("optimized", marks=pytest.mark.slow)])
def is_optimized(request, repository):
    """Whether the clone is compiled as for users, which takes minutes longer."""
    if request.param == "optimized":
        yield True
        return

    # Cargo prefers the configuration in a parent directory to the profile in the manifest.
    profile = tomllib.loads((ROOT / "Cargo.toml").read_text("utf-8"))["profile"]["published"]
    lines = ["[profile.published]", "opt-level = 0", 'lto = "off"']
    lines += [f"package.{name}.opt-level = 0" for name in profile["package"]]
    config = repository.parent / ".cargo/config.toml"
    config.parent.mkdir(exist_ok=True)
    config.write_text("\n".join(lines))
    yield False
    config.unlink()


def test_pip_install(user, repository, programs, is_optimized):
    run_as_shown(user, repository, "pip install")
    equals_kafka_python(user, "Python", programs / "python", "test_ways")
    [module] = programs.parent.glob("lib/*/site-packages/copartition/*.so")
    assert not find_process_and_network_imports(user, module)
    if is_optimized:
        has_not_grown(module, "pip")
    installs_the_copier_as_advised(user, repository, programs)


@pytest.mark.usefixtures("node_project")
def test_npm_install(user, repository, is_optimized):
    use_npm(user, max(NPM))
    run_as_shown(user, repository, "tarball=")
    equals_kafka_python(user, "Node.js", "node", "test_ways")
    [module] = (user.folder / "node_modules/copartition").resolve().rglob("copartition.node")
    assert not find_process_and_network_imports(user, module)
    if is_optimized:
        has_not_grown(module, "npm")


def run_dockerfile(user, repository, image, *programs):
    """Runs the two `RUN` lines of the manual's Dockerfile, the second with only these programs."""
    page = (ROOT / "docs/install.md").read_text("utf-8")
    [dockerfile] = re.findall(rf"```dockerfile\n(FROM {image}:.*?)```", page, re.S)
    build, install = re.findall(r"^RUN (.*)", dockerfile, re.M)
    user.run("sh", "-c", build.replace("/src/copartition", shlex.quote(str(repository))))
    folder = user.keep_only("sh", "node", "npm", "objdump")
    for program in programs:
        (folder / program.name).symlink_to(program)
    user.run("sh", "-c", install)
    return install


def check_native_module(user):
    """Checks that the module in the user's project is stripped, and which glibc it needs."""
    page = (ROOT / "docs/install.md").read_text("utf-8")
    [module] = [path for path in user.folder.rglob("*") if path.suffix in (".so", ".node")]
    assert "no symbols" in user.run("objdump", "--syms", module)
    # The page names the glibc for a build on Debian 12, which has 2.36.
    if platform.libc_ver() == ("glibc", "2.36"):
        minors = re.findall(r"GLIBC_2\.(\d+)", user.run("objdump", "-p", module))
        assert f"needs glibc 2.{max(map(int, minors))} or later" in page


@pytest.mark.slow
def test_a_wheel_installs_without_rust(user, repository, programs):
    install = run_dockerfile(user, repository, "python", programs / "pip")
    program = f"import copartition; print(*(copartition.partition(key, 6) for key in {KEYS}))"
    assert user.run(programs / "python", "-c", program).split() == PARTITIONS

    # The variant for Lambda installs into the project. `-S` hides the virtualenv's packages.
    user.run("sh", "-c", f"{install} --target .")
    assert user.run(programs / "python", "-S", "-c", program).split() == PARTITIONS
    check_native_module(user)


@pytest.mark.usefixtures("node_project")
@pytest.mark.slow
def test_an_npm_package_installs_without_rust(user, repository):
    run_dockerfile(user, repository, "node")
    check_native_module(user)
    places_the_keys(user)


def test_install_c(user, repository):
    # The line installs into the home folder, but Rust stays in the real one.
    user.env.setdefault("CARGO_HOME", str(Path.home() / ".cargo"))
    user.env.setdefault("RUSTUP_HOME", str(Path.home() / ".rustup"))
    user.env["HOME"] = str(user.home)
    # The task runner remembers where it was compiled, so no other checkout may share its folder.
    del user.env["CARGO_TARGET_DIR"]
    run_as_shown(user, repository, "cargo xtask install-c")
    [compile_line] = re.findall(
        r"^// (cc key\.c .*)", (ROOT / "README.md").read_text("utf-8"), re.M
    )
    (user.folder / "key.c").symlink_to(ROOT / "tests/place/place.c")
    user.run("sh", "-c", compile_line)
    equals_kafka_python(user, "C", user.folder / "a.out", "equal")
    [library] = user.home.glob(".local/lib/libcopartition*.0*")
    assert not find_process_and_network_imports(user, library)
