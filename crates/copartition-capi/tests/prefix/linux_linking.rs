//! Tests that the flags from pkg-config link the static library, both into a fully static program
//! and into a dynamically linked one.

use std::process::Command;

use crate::{installed_path, repository_path, require_tool, run, scratch_directory};

#[test]
#[ignore = "needs the staged C library and pkg-config"]
fn pkg_config_links_a_program_without_any_shared_library() {
    let dynamic_section = link_and_run("static", &["-static"], &[]);
    assert!(!dynamic_section.contains("NEEDED"), "{dynamic_section}");
}

#[test]
#[ignore = "needs the staged C library and pkg-config"]
fn pkg_config_links_the_static_library_into_a_dynamic_program() {
    let dynamic_section = link_and_run("bstatic", &["-Wl,-Bstatic"], &["-Wl,-Bdynamic"]);
    assert!(dynamic_section.contains("[libc."), "{dynamic_section}");
    assert!(!dynamic_section.contains("libcopartition"), "{dynamic_section}");
}

/// Links the example `place_key.c` with linker warnings as errors, and runs it. `before` and
/// `after` are options that surround the flags from pkg-config. Returns the program's ELF dynamic
/// section.
fn link_and_run(name: &str, before: &[&str], after: &[&str]) -> String {
    let mut pkg_config = require_tool("pkg-config", "pkg-config");
    pkg_config.args(["--static", "--cflags", "--libs", "copartition"]);
    let flags = run(pkg_config.env("PKG_CONFIG_PATH", installed_path("lib/pkgconfig")));

    let program = scratch_directory(name).join("place_key");
    let mut cc = require_tool("cc", "gcc");
    cc.args(["-Wl,--fatal-warnings", "-o"])
        .arg(&program)
        .arg(repository_path("examples/c/place_key.c"));
    run(cc.args(before).args(flags.split_whitespace()).args(after));

    assert_eq!(run(Command::new(&program).args(["user-3", "6"])), "5\n");
    run(require_tool("readelf", "binutils").arg("-d").arg(program))
}
