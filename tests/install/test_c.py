"""The C library installs into a prefix, where pkg-config and CMake find it."""

import shlex

import pytest
from user import KEYS, PARTITIONS, ROOT


def places_the_keys(user, prefix):
    user.env["PKG_CONFIG_PATH"] = str(prefix / "lib/pkgconfig")
    flags = shlex.split(user.run("pkg-config", "--cflags", "--libs", "copartition"))
    user.run("cc", ROOT / "examples/c/place_key.c", *flags, f"-Wl,-rpath,{prefix}/lib")
    user.run("cmake", "-S", ROOT / "tests/c/cmake", "-B", ".", f"-DCMAKE_PREFIX_PATH={prefix}")
    user.run("cmake", "--build", ".")
    for program in ("./a.out", "./place_key_shared", "./place_key_static"):
        assert [user.run(program, key, "6").strip() for key in KEYS] == PARTITIONS


def test_a_prefix_keeps_its_files_and_can_be_updated_and_moved(user):
    prefix = user.folder / "prefix"
    (prefix / "lib").mkdir(parents=True)
    (prefix / "lib/other").write_text("kept")
    for _ in range(2):
        user.run(ROOT / "target/debug/xtask", "install-c", "--prefix", "prefix")
    assert (prefix / "lib/other").read_text() == "kept"
    optimized = ROOT / "target/published/libcopartition_capi.so"
    assert (prefix / "lib/libcopartition.so").read_bytes() == optimized.read_bytes()
    places_the_keys(user, prefix.rename(user.home / "moved"))


@pytest.mark.slow
def test_from_a_git_url(user, repository):
    prefix = user.home / "prefix"
    user.run("git", "clone", repository.as_uri())
    user.run("cargo", "xtask", "install-c", "--prefix", prefix, cwd=user.folder / "copartition")
    places_the_keys(user, prefix)
