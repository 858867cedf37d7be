use std::process::Command;

use crate::{checkout, prefix, run, scratch, tool};

#[test]
#[ignore = "needs the staged C library and binutils"]
fn the_shared_library_exports_exactly_the_header() {
    let shared = prefix("lib/libcopartition.so");
    let dynamic = run(tool("readelf", "binutils").arg("-d").arg(&shared));
    assert!(dynamic.contains("Library soname: [libcopartition.so.0]"), "{dynamic}");

    let symbols = run(tool("nm", "binutils").args(["-D", "--defined-only"]).arg(&shared));
    let mut exported: Vec<&str> =
        symbols.lines().filter_map(|line| line.split_whitespace().last()).collect();
    exported.sort_unstable();
    let header = std::fs::read_to_string(prefix("include/copartition.h")).unwrap();
    let mut declared: Vec<&str> = header
        .lines()
        .filter(|line| !line.starts_with([' ', '/', '#']) && !line.starts_with("typedef"))
        .filter_map(|line| line.split_once('(')?.0.rsplit([' ', '*']).next())
        .collect();
    declared.sort_unstable();
    assert_eq!(exported, declared);
    assert!(declared.len() > 30, "only {declared:?}");
}

#[test]
#[ignore = "needs the staged C library, make, pkg-config and librdkafka's headers"]
fn make_finds_the_library_by_pkg_config() {
    let (packages, out) = (prefix("lib/pkgconfig"), scratch("make"));
    run(tool("make", "make")
        .args(["--no-print-directory", "--always-make", "-C"])
        .arg(checkout("examples/c"))
        .arg(format!("PKG_CONFIG_PATH={}", packages.display()))
        .arg(format!("OUT={}", out.display()))
        .arg("all")
        .arg(out.join("rdkafka_producer")));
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

#[test]
#[ignore = "needs the staged C library and pkg-config"]
fn a_program_links_without_any_shared_library() {
    let mut asked = tool("pkg-config", "pkg-config");
    asked.args(["--static", "--cflags", "--libs", "copartition"]);
    let flags = run(asked.env("PKG_CONFIG_PATH", prefix("lib/pkgconfig")));
    let program = scratch("static").join("place_key");
    let mut cc = tool("cc", "gcc");
    cc.args(["-static", "-o"]).arg(&program).arg(checkout("examples/c/place_key.c"));
    run(cc.args(flags.split_whitespace()));
    assert_eq!(run(Command::new(program).args(["user-3", "6"])), "5\n");
}
