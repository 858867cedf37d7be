"""Tests the files in `target/dist`; `cargo xtask dist` runs this.

Each package is installed offline on a machine for its platform, as far as there is one here, and must
place a key. `cargo xtask dist` can be told to make only some; the tests of the others are skipped.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import zipfile
from collections.abc import Iterator
from functools import cache
from importlib.util import find_spec
from pathlib import Path

import macho
import pytest
from machines import PLATFORMS, ROOT, Machine, machine

DIST = ROOT / "target/dist"
ASK_PYTHON = "import copartition; print(copartition.partition('user-3', 6))"
PLACE = ROOT / "tests/place"
COUNTS = (6, 12, 2_147_483_647)

EACH = pytest.mark.parametrize("row", PLATFORMS, ids=[row["rust"] for row in PLATFORMS])

# `cargo xtask dist` names the program of each supported CPython, or null if the machine lacks it.
PYTHONS = json.loads(os.environ.get("COPARTITION_PYTHONS", "{}")) or {"this": sys.executable}

# For each free-threaded CPython, the tags of its wheel and a pattern for the name of the native module.
FREE_THREADED = {
    "3.14t": ("cp314-cp314t", r"_native\.c\D+314t-"),
    "3.15t": ("cp315-abi3.abi3t", r"_native\.(abi3t.*\.so|pyd)$"),
}


def released(pattern: str) -> Path:
    """The file that the pattern names."""
    files = list(DIST.glob(pattern))
    if not files:
        pytest.skip(f"no {pattern} in {DIST}")
    [file] = files
    return file


def unpack(archive: Path, folder: Path) -> Path:
    """The folder that an archive has everything in."""
    with tarfile.open(archive) as opened:
        opened.extractall(folder)
    return folder / archive.name.removesuffix(".tar.gz")


@cache
def vectors() -> dict[tuple[str, int], dict[str, str]]:
    """What real clients answered: for a partitioner and a partition count, the partition of each key."""
    found = {}
    for family in ("java", "librdkafka", "sarama"):
        read = json.loads((ROOT / f"tests/vectors/{family}.json").read_text())
        for row in read["rows"]:
            key = row.pop("key")
            for name, answers in row.items():
                answers = dict(zip(read["partitions"], answers, strict=True))
                for count in COUNTS:
                    answer = "unassigned" if answers[count] is None else str(answers[count])
                    found.setdefault((name, count), {})["null" if key is None else key] = answer
    return found


def places_like_clients(here: Machine, *program: str, **environment: str) -> None:
    """Asks a program that speaks the protocol of `tests/place/` for 10,956 partitions."""
    asked, expected = [], []
    for (name, count), answers in vectors().items():
        asked += [f"{name}\t{count}\t{key}\n" for key in answers]
        expected += answers.values()
    assert len(expected) == 10_956
    assert here.run(*program, stdin="".join(asked), **environment).split() == expected
    here.answered()


@EACH
def test_python(row: dict[str, str], tmp_path: Path) -> None:
    wheel = released(f"copartition-*-abi3-*{row['wheel']}*.whl")
    here = machine(row, "python", tmp_path)
    here.run("pip", "install", "--no-index", "--target=site", here.add(wheel))
    assert here.run("python", "-c", ASK_PYTHON, PYTHONPATH="site") == "5\n"
    places_like_clients(here, "python", here.add(PLACE / "place.py"), PYTHONPATH="site")


@EACH
def test_copier(row: dict[str, str], tmp_path: Path) -> None:
    """The help needs both native modules, but not confluent-kafka."""
    names = ("copartition", "copartition_copier")
    wheels = [released(f"{name}-*-abi3-*{row['wheel']}*.whl") for name in names]
    here = machine(row, "python", tmp_path)
    here.run("pip", "install", "--no-index", "--no-deps", "--target=site", *map(here.add, wheels))
    printed = here.run("python", "-m", "copartition.copy", "--help", PYTHONPATH="site")
    assert printed.startswith("usage: python -m copartition.copy")


def test_each_wheel_has_one_sbom() -> None:
    for wheel in list(DIST.glob("*.whl")) or pytest.skip(f"no wheel in {DIST}"):
        [path] = (name for name, _ in members(wheel) if name.endswith(".json"))
        assert path.endswith(".dist-info/sboms/sbom.cdx.json"), wheel.name


@pytest.mark.parametrize("version", PYTHONS)
@pytest.mark.parametrize("package", ["library", "command"])
def test_wheel_on_each_cpython(package: str, version: str, tmp_path: Path) -> None:
    """Each CPython installs the wheel with the pip that it comes with."""
    library = f"copartition-*-abi3-*{PLATFORMS[0]['wheel']}*.whl"
    wheel = released(library if package == "library" else "copartition_cli-*musllinux*x86_64.whl")
    python = PYTHONS[version] or pytest.skip(f"no CPython {version}")
    subprocess.run([python, "-m", "venv", tmp_path], check=True)
    here = Machine(tmp_path, [], {})
    here.run("bin/pip", "install", "--no-index", here.add(wheel))
    if package == "library":
        places_like_clients(here, "bin/python", here.add(PLACE / "place.py"))
    else:
        assert here.run("bin/copartition", "where", "user-3", "-n", "6") == "5\n"


def test_python_3_15_with_the_gil_can_use_the_abi3t_wheel(tmp_path: Path) -> None:
    """pip prefers this wheel there, because its tag has the later version."""
    released(f"copartition-*-abi3.abi3t-*{PLATFORMS[0]['wheel']}*.whl")
    python = PYTHONS.get("3.15") or pytest.skip("no CPython 3.15")
    subprocess.run([python, "-m", "venv", tmp_path], check=True)
    here = Machine(tmp_path, [], {})
    here.run("bin/pip", "install", "--no-index", f"--find-links={DIST}", "copartition")
    assert ".abi3t" in here.run("bin/python", "-c", "from copartition import _native; print(_native.__file__)")
    places_like_clients(here, "bin/python", here.add(PLACE / "place.py"))


def test_java(tmp_path: Path) -> None:
    jar = released("copartition-*.jar")
    java = shutil.which("java") or pytest.skip("no java on PATH")
    here = Machine(tmp_path, [], {"java": [java]})
    places_like_clients(here, "java", "-cp", here.add(jar), here.add(PLACE / "Place.java"))


def test_go(tmp_path: Path) -> None:
    module = unpack(released("copartition-*-go.tar.gz"), tmp_path)
    go = shutil.which("go") or pytest.skip("no go on PATH")
    program = tmp_path / "place.exe"
    subprocess.run([go, "build", "-o", program, PLACE / "place.go"], cwd=module, check=True)
    places_like_clients(Machine(tmp_path, [], {"place": [str(program)]}), "place")


@EACH
@pytest.mark.parametrize("version", FREE_THREADED)
def test_free_threaded_python_has_a_wheel(row: dict[str, str], version: str) -> None:
    released(f"copartition-*-abi3-*{row['wheel']}*.whl")
    tags, module = FREE_THREADED[version]
    [wheel] = DIST.glob(f"copartition-*-{tags}-*{row['wheel']}*.whl")
    with zipfile.ZipFile(wheel) as opened:
        assert any(re.search(module, name) for name in opened.namelist())


@pytest.mark.parametrize("version", FREE_THREADED)
def test_free_threaded_python_stays_without_the_gil(version: str, tmp_path: Path) -> None:
    tags, _ = FREE_THREADED[version]
    released(f"copartition-*-{tags}-*{PLATFORMS[0]['wheel']}*.whl")
    python = shutil.which(f"python{version}") or pytest.skip(f"no python{version} on PATH")
    here = Machine(tmp_path, [], {"python": [python]}, PYTHONPATH="site")
    install = ["install", "--no-index", f"--find-links={DIST}", "--only-binary=:all:", "--target=site"]
    here.run(sys.executable, "-m", "pip", f"--python={python}", *install, "copartition")
    here.add(ROOT / "python/tests/test_threads.py")
    threads = "import test_threads as it; [getattr(it, name)() for name in dir(it) if 'test_' in name]"
    asked = f"{ASK_PYTHON}; {threads}; import sys; print(sys._is_gil_enabled())"
    assert here.run("python", "-c", asked) == "5\nFalse\n"
    places_like_clients(here, "python", here.add(PLACE / "place.py"))


def test_python_from_sources(tmp_path: Path) -> None:
    """pip only needs Rust, and maturin, which it downloads unless it is there, as here."""
    sources = released("copartition-*[0-9].tar.gz")
    install = [sys.executable, "-m", "pip", "install", "--no-index", "--no-build-isolation"]
    path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])
    quickly = os.environ | {"PATH": path, "MATURIN_PEP517_ARGS": "--profile=dev"}
    subprocess.run([*install, f"--target={tmp_path}", sources], env=quickly, check=True)
    here = Machine(tmp_path, [], {"python": [sys.executable]})
    assert here.run("python", "-c", ASK_PYTHON, PYTHONPATH=".") == "5\n"


@EACH
def test_node(row: dict[str, str], tmp_path: Path) -> None:
    packages = [released("copartition-[0-9]*.tgz"), released(f"copartition-{row['npm']}-*.tgz")]
    here = machine(row, "node", tmp_path)
    (here.folder / "package.json").write_text("{}")
    here.run("npm", "install", "--offline", *map(here.add, packages))
    # Otherwise WebAssembly would answer for a native module that does not load.
    (here.folder / "node_modules/copartition/runtime/copartition.wasm").unlink()
    assert here.run("node", "-p", "require('copartition').partition('user-3', 6)") == "5\n"
    places_like_clients(here, "node", here.add(PLACE / "place.mjs"))


@EACH
@pytest.mark.parametrize("linked", ["static", "shared"])
def test_c(row: dict[str, str], linked: str, tmp_path: Path) -> None:
    archive = released(f"libcopartition-*-{row['rust']}.tar.gz")
    here = machine(row, "c", tmp_path)
    prefix = unpack(archive, here.folder)
    name = prefix.name
    library = [f"-L{name}/lib", "-lcopartition", f"-Wl,-rpath,{name}/lib"]
    if linked == "static":
        described = (prefix / "lib/pkgconfig/copartition.pc").read_text()
        [needed] = re.findall(r"Libs.private: (.+)", described)
        library = [f"{name}/lib/libcopartition.a", *needed.split()]
    # Windows finds a shared library beside the program.
    program = f"{name}/bin/place.exe"
    (prefix / "bin").mkdir(exist_ok=True)
    source = here.add(PLACE / "place.c")
    here.compile(row["rust"], source, f"-I{name}/include", *library, "-o", program)
    assert here.run(program, stdin=f"java\t6\t{b'user-3'.hex()}\n") == "5\n"
    places_like_clients(here, program)


@EACH
def test_c_has_its_notices_and_on_linux_exports_only_its_own(row: dict[str, str], tmp_path: Path) -> None:
    prefix = unpack(released(f"libcopartition-*-{row['rust']}.tar.gz"), tmp_path)
    assert "Crate: twox-hash " in (prefix / "share/doc/copartition/LICENSE-THIRD-PARTY").read_text()
    if "linux" in row["rust"]:
        nm = ["nm", "--extern-only", "--defined-only", prefix / "lib/libcopartition.a"]
        symbols = subprocess.check_output(nm, text=True).splitlines()
        assert {line.split()[2][:4] for line in symbols if " " in line} == {"cop_"}


@EACH
def test_command(row: dict[str, str], tmp_path: Path) -> None:
    """On Linux in a root that has no other file."""
    archive = released(f"copartition-*-{row['rust']}.tar.gz")
    here = machine(row, "nothing", tmp_path)
    [program] = unpack(archive, here.folder).glob("bin/*")
    where = [str(program.relative_to(here.folder)), "where"]
    assert here.run(*where, "user-3", "-n", "6") == "5\n"
    for name in ("java", "librdkafka:consistent", "sarama:hash"):
        for count in COUNTS:
            answers = {key: it for key, it in vectors()[name, count].items() if key != "null"}
            asked = ["-", "-n", str(count), "-P", name, "--key-format", "hex"]
            printed = here.run(*where, *asked, stdin="".join(f"{key}\n" for key in answers))
            assert printed.split() == list(answers.values())
    here.answered()


@pytest.mark.parametrize("package", ["archive", "wheel", "npm"])
@pytest.mark.parametrize("row", [it for it in PLATFORMS if "command" in it], ids=lambda it: it["rust"])
def test_command_has_its_notices(row: dict[str, str], package: str) -> None:
    pattern, folder = {
        "archive": (f"copartition-*-{row['rust']}.tar.gz", "/share/doc/copartition"),
        "wheel": (f"copartition_cli-*{row['wheel']}*.whl", ".dist-info/licenses"),
        "npm": (f"copartition-cli-{row['npm'].removesuffix('-musl')}-*.tgz", "package"),
    }[package]
    inside = dict(members(released(pattern)))
    wanted = {
        "LICENSE-APACHE": [b"Apache License"],
        "LICENSE-MIT": [b"Permission is hereby granted"],
        # The crates for the arguments, for TLS and for live topics.
        "LICENSE-THIRD-PARTY": [b"Crate: clap ", b"Crate: ring ", b"Crate: rdkafka-sys "],
        "LICENSES-librdkafka.txt": [b"librdkafka - Apache Kafka C driver library"],
        "LICENSES-linked.txt": [b"OpenSSL Project", b"Daniel Stenberg", b"Mark Adler", b"Rich Felker"],
    }
    for file, texts in wanted.items():
        found = [text for name, text in inside.items() if name.endswith(f"{folder}/{file}")]
        assert len(found) == 1, f"{file} is not in {folder}"
        assert all(text in found[0] for text in texts), file
    if package == "wheel":
        [metadata] = (text for name, text in inside.items() if name.endswith("/METADATA"))
        assert re.findall(r"^License-File: (.+)", metadata.decode(), re.MULTILINE) == list(wanted)


def test_command_reads_live_topics(tmp_path: Path) -> None:
    """The static program passes all tests of live topics, with TLS, SCRAM and each codec."""
    if not (shutil.which("java") and shutil.which("mvn") and find_spec("kafka")):
        pytest.skip("a broker needs Java, Maven and kafka-python")
    archive = released("copartition-*-x86_64-unknown-linux-musl.tar.gz")
    tests = ROOT / "tests/interop/broker"
    command = [sys.executable, "-P", "-m", "pytest", "-p", "no:cacheprovider", "-c", tests / "pytest.ini"]
    program = str(unpack(archive, tmp_path) / "bin/copartition")
    environment = os.environ | {"COPARTITION_CLI": program}
    subprocess.run([*command, tests / "command/test_live_topic.py"], env=environment, check=True)


def test_command_by_pip_and_npx(tmp_path: Path) -> None:
    """Here, with the languages that this machine has."""
    wheel = released("copartition_cli-*musllinux*x86_64.whl")
    asked = ["where", "user-3", "-n", "6"]
    subprocess.run([sys.executable, "-m", "venv", tmp_path], check=True)
    subprocess.run([tmp_path / "bin/pip", "install", "--no-index", wheel], check=True)
    assert subprocess.check_output([tmp_path / "bin/copartition", *asked]) == b"5\n"
    packages = [released("copartition-cli-[0-9]*.tgz"), released("copartition-cli-linux-x64-*.tgz")]
    (tmp_path / "package.json").write_text("{}")
    subprocess.run(["npm", "install", "--offline", *packages], cwd=tmp_path, check=True)
    assert subprocess.check_output(["npx", "copartition", *asked], cwd=tmp_path) == b"5\n"


def test_npm_knows_each_platform() -> None:
    with tarfile.open(released("copartition-[0-9]*.tgz")) as package:
        manifest = json.load(package.extractfile("package/package.json"))
    wanted = {f"@copartition/{row['npm']}": manifest["version"] for row in PLATFORMS}
    assert manifest["optionalDependencies"] == wanted


def files() -> Iterator[tuple[str, bytes]]:
    """The files in all packages, with the packages' names."""
    for package in DIST.iterdir():
        yield from ((package.name, file) for _, file in members(package))


def members(package: Path) -> Iterator[tuple[str, bytes]]:
    """The files in a wheel or an archive, with their paths."""
    if package.suffix == ".whl":
        with zipfile.ZipFile(package) as wheel:
            yield from ((name, wheel.read(name)) for name in wheel.namelist())
    elif package.suffix in (".tgz", ".gz"):
        with tarfile.open(package) as archive:
            yield from ((it.name, archive.extractfile(it).read()) for it in archive if it.isfile())


def test_old_distributions_have_the_glibc_that_is_needed() -> None:
    """That of CentOS 7 will do."""
    for package, file in files():
        versions = re.findall(rb"GLIBC_([\d.]+)\0", file) if file.startswith(b"\x7fELF") else []
        newest = max((tuple(map(int, it.split(b"."))) for it in versions), default=(0,))
        assert newest <= (2, 17), package


def test_macos_has_the_libraries_that_are_needed() -> None:
    for package, file in files():
        for library in macho.linked_libraries(file):
            assert library.startswith(("/usr/lib/", "/System/Library/")), package


def test_macos_27_can_load_the_libraries() -> None:
    misaligned = [package for package, file in files() if macho.is_misaligned_library(file)]
    assert not misaligned, "LC_SYMTAB.stroff must be a multiple of 8: see .cargo/config.toml"
