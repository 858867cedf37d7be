"""The C library installs into a prefix, or is built as a part of a CMake project."""

import ctypes
import re
import shlex
import sys

import pytest
from user import KEYS, NO_RUST, PARTITIONS, ROOT, copy_checkout

EXAMPLE = ROOT / "examples/c/place_key.c"
CONFIGURE = ["cmake", "-S", ROOT / "tests/c/cmake", "-B", "."]
# The tables of the clients would add 600 kB.
MAX_SIZE_WITH_ONE_CALL = 100_000


@pytest.fixture
def prefix(user):
    """A prefix that was moved after the install."""
    user.run(ROOT / "target/debug/xtask", "install-c", "--prefix", "prefix")
    return (user.folder / "prefix").rename(user.home / "moved")


def places_the_keys(user, *programs):
    for program in programs:
        assert [user.run(program, key, "6").strip() for key in KEYS] == PARTITIONS


def cmake_builds_programs(user, *options):
    user.run(*CONFIGURE, *options)
    user.run("cmake", "--build", ".", "--parallel", "2")
    places_the_keys(user, "./place_key_shared", "./place_key_static")


def the_plugin_is_small_and_exports_only_its_own_function(user):
    plugin = user.folder / "libplugin.so"
    if sys.platform == "linux":
        assert " cop_" not in user.run("nm", "--dynamic", "--defined-only", plugin)
        user.run("strip", plugin)
        assert plugin.stat().st_size < MAX_SIZE_WITH_ONE_CALL
    # This comes last, because a process crashes if a library that it has loaded is rewritten.
    assert ctypes.CDLL(plugin).plugin_partition(b"user-3", ctypes.c_size_t(6)) == 5


def links_beside_another_rust_library(user, static):
    symbols = user.run("nm", "--extern-only", "--defined-only", static).splitlines()
    assert {line.split()[2][:4] for line in symbols if " " in line} == {"cop_"}
    other = ROOT / "tests/c/other_library.rs"
    user.run("rustc", "--edition=2024", "--crate-type=staticlib", "-Clto", other, "-o", "other.a")
    program = [f"-I{ROOT}/include", ROOT / "tests/c/test_beside_rust.c"]
    user.run("cc", *program, static, "other.a", "-lpthread", "-ldl", "-lm")
    user.run("./a.out")


def test_a_prefix_keeps_its_files_and_can_be_updated(user, prefix):
    (prefix / "lib/other").write_text("kept")
    user.run(ROOT / "target/debug/xtask", "install-c", "--prefix", prefix)
    assert (prefix / "lib/other").read_text() == "kept"
    optimized = ROOT / "target/published/libcopartition_capi.so"
    assert (prefix / "lib/libcopartition.so").read_bytes() == optimized.read_bytes()
    assert "Crate: twox-hash " in (prefix / "share/doc/copartition/LICENSE-THIRD-PARTY").read_text()
    assert "pkg:cargo/twox-hash@" in (prefix / "share/doc/copartition/sbom.cdx.json").read_text()
    links_beside_another_rust_library(user, prefix / "lib/libcopartition.a")


@pytest.mark.pkg_config
def test_pkg_config_finds_a_prefix(user, prefix):
    user.env["PKG_CONFIG_PATH"] = str(prefix / "lib/pkgconfig")
    flags = shlex.split(user.run("pkg-config", "--cflags", "--libs", "copartition"))
    user.run("cc", EXAMPLE, *flags, f"-Wl,-rpath,{prefix}/lib")
    places_the_keys(user, "./a.out")


@pytest.mark.cmake
def test_cmake_finds_a_prefix(user, prefix):
    cmake_builds_programs(user, f"-DCMAKE_PREFIX_PATH={prefix}")
    the_plugin_is_small_and_exports_only_its_own_function(user)


@pytest.mark.skipif(sys.platform != "linux", reason="the flags are those of Linux's linkers")
def test_a_static_program_with_only_javas_partition_is_small(user, prefix):
    program = re.search(r"^// cc key\.c .*?^}", (ROOT / "README.md").read_text(), re.M | re.S)
    (user.folder / "key.c").write_text(program[0])
    static = [prefix / "lib/libcopartition.a", "-Wl,--gc-sections", "-pthread"]
    user.run("cc", "-s", "key.c", f"-I{prefix}/include", *static)
    assert user.run("./a.out") == "5\n"
    assert (user.folder / "a.out").stat().st_size < MAX_SIZE_WITH_ONE_CALL


@pytest.mark.cmake
def test_cmake_adds_a_checkout_as_a_subdirectory(user):
    # The tests above have compiled it there.
    user.env["CARGO_TARGET_DIR"] = str(ROOT / "target")
    cmake_builds_programs(user, f"-DCHECKOUT={ROOT}")
    links_beside_another_rust_library(user, "copartition/lib/libcopartition.a")
    assert "Linking" not in user.run("cmake", "--build", ".")
    the_plugin_is_small_and_exports_only_its_own_function(user)


@pytest.mark.cmake
@pytest.mark.git
def test_cmake_fetches_a_git_url_and_writes_nothing_into_the_sources(user, repository):
    del user.env["CARGO_TARGET_DIR"]
    # To optimize takes several times as long, and the test above has that build.
    user.env |= {"CARGO_PROFILE_PUBLISHED_OPT_LEVEL": "0", "CARGO_PROFILE_PUBLISHED_LTO": "off"}
    commit = user.run("git", "rev-parse", "HEAD", cwd=repository).strip()
    cmake_builds_programs(user, f"-DURL={repository.as_uri()}", f"-DCOMMIT={commit}")
    sources = user.folder / "_deps/copartition-src"
    assert user.run("git", "status", "--short", "--ignored", cwd=sources) == ""


@pytest.mark.cmake
def test_cmake_names_a_missing_rust(user):
    user.keep_only("cmake", "make", "cc", "as", "ld")
    # CMake would also find a distribution's cargo outside of PATH.
    printed = user.fail(*CONFIGURE, f"-DCHECKOUT={ROOT}", "-DCMAKE_FIND_USE_CMAKE_SYSTEM_PATH=OFF")
    assert NO_RUST in " ".join(printed.split())


@pytest.mark.git
@pytest.mark.slow
def test_from_a_git_url(user, repository):
    prefix = user.home / "prefix"
    user.run("git", "clone", repository.as_uri())
    user.run("cargo", "xtask", "install-c", "--prefix", prefix, cwd=user.folder / "copartition")
    library = [f"-L{prefix}/lib", "-lcopartition", f"-Wl,-rpath,{prefix}/lib"]
    user.run("cc", EXAMPLE, f"-I{prefix}/include", *library)
    places_the_keys(user, "./a.out")


def test_install_c_refuses_to_update_the_lock_file(user, tmp_path):
    checkout = copy_checkout(tmp_path, "docs", "go", "java")
    manifest = checkout / "crates/copartition-capi/Cargo.toml"
    text = manifest.read_text()
    manifest.write_text(text.replace("[dependencies]", "[dependencies]\nmemchr.workspace = true"))
    done = user.attempt("cargo", "xtask", "install-c", "--prefix", user.folder, cwd=checkout)
    assert done.returncode != 0
    assert "--locked was passed" in done.stderr
