//! Tests that build systems find the installed library: make through pkg-config, and CMake through
//! `find_package`.

use std::path::Path;
use std::process::Command;

use crate::{installed_path, repository_path, require_tool, run, scratch_directory};

#[test]
#[ignore = "needs the staged C library, make and pkg-config"]
fn the_makefile_finds_the_library_by_pkg_config() {
    let (pkg_config_path, out) = (installed_path("lib/pkgconfig"), scratch_directory("make"));
    run(make_command(&out).arg("all"));
    let assert_prints = |program: &str, arguments: &[&str], expected: &str| {
        let mut command = Command::new(out.join(program));
        command.args(arguments);
        assert_eq!(run(&mut command), expected, "{program}");
    };
    assert_prints("place_key", &["user-3", "6"], "5\n");
    assert_prints("place_key_static", &["user-3", "6"], "5\n");
    let size = std::fs::metadata(out.join("place_key_static")).unwrap().len();
    assert!(size < 1_500_000, "a static program has {size} bytes");
    assert_prints("place_column", &[], "2\n2\n5\n");

    let mut pkg_config = require_tool("pkg-config", "pkg-config");
    pkg_config.args(["--modversion", "copartition"]).env("PKG_CONFIG_PATH", &pkg_config_path);
    assert_eq!(run(&mut pkg_config).trim_end(), env!("CARGO_PKG_VERSION"));
}

#[test]
#[ignore = "needs the staged C library, make, pkg-config and librdkafka's headers"]
fn the_makefile_finds_librdkafka_by_pkg_config() {
    let out = scratch_directory("make-librdkafka");
    run(make_command(&out).args([out.join("rdkafka_producer"), out.join("rdkafka_topic")]));
}

#[test]
#[ignore = "needs the staged C library and CMake"]
fn cmake_finds_the_package() {
    let out = scratch_directory("cmake");
    // Start with an empty directory, because CMake may have cached the paths of another prefix.
    std::fs::remove_dir_all(&out).unwrap();
    run(require_tool("cmake", "cmake")
        .arg("-S")
        .arg(repository_path("tests/c/cmake"))
        .arg("-B")
        .arg(&out)
        .arg(format!("-DCMAKE_PREFIX_PATH={}", installed_path("").display())));
    run(require_tool("cmake", "cmake").arg("--build").arg(&out));
    for program in ["place_key_shared", "place_key_static"] {
        let mut program = Command::new(out.join(program));
        assert_eq!(run(program.args(["user-3", "6", "librdkafka"])), "0\n", "{program:?}");
    }
}

/// Returns a `make` command for `examples/c` that writes its programs to `out`.
fn make_command(out: &Path) -> Command {
    let has_space = out.to_string_lossy().contains(char::is_whitespace);
    assert!(!has_space, "make would split {} at its space, and write elsewhere", out.display());
    let mut make = require_tool("make", "make");
    make.args(["--no-print-directory", "--always-make", "-C"]).arg(repository_path("examples/c"));
    make.arg(format!("PKG_CONFIG_PATH={}", installed_path("lib/pkgconfig").display()));
    make.arg(format!("OUT={}", out.display()));
    make
}
