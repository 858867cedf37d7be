use std::path::Path;
use std::process::Command;

use crate::{checkout, prefix, run, scratch, tool};

#[test]
#[ignore = "needs the staged C library, make and pkg-config"]
fn the_makefile_finds_the_library_by_pkg_config() {
    let (packages, out) = (prefix("lib/pkgconfig"), scratch("make"));
    run(make(&out).arg("all"));
    let prints = |program: &str, arguments: &[&str], wanted: &str| {
        let mut command = Command::new(out.join(program));
        command.args(arguments);
        assert_eq!(run(&mut command), wanted, "{program}");
    };
    prints("place_key", &["user-3", "6"], "5\n");
    prints("place_key_static", &["user-3", "6"], "5\n");
    let size = std::fs::metadata(out.join("place_key_static")).unwrap().len();
    assert!(size < 1_500_000, "a static program has {size} bytes");
    prints("place_column", &[], "2\n2\n5\n");
    let mut asked = tool("pkg-config", "pkg-config");
    asked.args(["--modversion", "copartition"]).env("PKG_CONFIG_PATH", &packages);
    assert_eq!(run(&mut asked).trim_end(), env!("CARGO_PKG_VERSION"));
}

#[test]
#[ignore = "needs the staged C library, make, pkg-config and librdkafka's headers"]
fn the_makefile_finds_librdkafka_by_pkg_config() {
    let out = scratch("make-librdkafka");
    run(make(&out).arg(out.join("rdkafka_producer")));
}

#[test]
#[ignore = "needs the staged C library and CMake"]
fn cmake_finds_the_package() {
    let out = scratch("cmake");
    // CMake caches what it found in another prefix.
    std::fs::remove_dir_all(&out).unwrap();
    run(tool("cmake", "cmake")
        .arg("-S")
        .arg(checkout("tests/c/cmake"))
        .arg("-B")
        .arg(&out)
        .arg(format!("-DCMAKE_PREFIX_PATH={}", prefix("").display())));
    run(tool("cmake", "cmake").arg("--build").arg(&out));
    for program in ["place_key_shared", "place_key_static"] {
        let mut program = Command::new(out.join(program));
        assert_eq!(run(program.args(["user-3", "6", "librdkafka"])), "0\n", "{program:?}");
    }
}

/// Returns `make` for the examples, which writes the programs into `out`.
fn make(out: &Path) -> Command {
    let mut make = tool("make", "make");
    make.args(["--no-print-directory", "--always-make", "-C"]).arg(checkout("examples/c"));
    make.arg(format!("PKG_CONFIG_PATH={}", prefix("lib/pkgconfig").display()));
    make.arg(format!("OUT={}", out.display()));
    make
}
