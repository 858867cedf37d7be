//! Runs the C test programs under valgrind, to detect invalid memory accesses, leaks and heap
//! allocations.

use std::path::Path;
use std::process::Command;

use crate::compiler::PROGRAMS;
use crate::{Linkage, compile, require_tool, run, scratch_directory};

#[test]
#[ignore = "needs the staged C library and valgrind"]
fn programs_read_and_write_only_their_own_memory() {
    for program in PROGRAMS {
        let directory = scratch_directory(&format!("{program}-valgrind"));
        for linkage in Linkage::BOTH {
            check_memory(&compile(
                &format!("c/{program}.c"),
                linkage,
                &["-std=c23", "-O1"],
                &directory,
            ));
        }
    }
}

#[test]
#[ignore = "needs the staged C library and valgrind"]
fn the_library_allocates_nothing() {
    let directory = scratch_directory("test_allocations");
    for linkage in Linkage::BOTH {
        let program = compile("c/test_allocations.c", linkage, &["-std=gnu23"], &directory);
        let log = directory.join("valgrind.log");
        let log_file = format!("--log-file={}", log.display());
        run(valgrind().arg(log_file).arg(program));
        let log = std::fs::read_to_string(log).unwrap();
        assert!(log.contains("total heap usage: 0 allocs"), "{linkage:?}: allocates\n{log}");
    }
}

/// Runs a program under valgrind, which fails for invalid memory accesses and for leaks.
pub(crate) fn check_memory(program: &Path) {
    let options = ["--quiet", "--leak-check=full", "--error-exitcode=1"];
    run(valgrind().args(options).arg(program));
}

/// Returns the command `valgrind`, without the options of the user's `.valgrindrc`.
fn valgrind() -> Command {
    let mut command = require_tool("valgrind", "valgrind");
    command.arg("--command-line-only=yes");
    command
}
