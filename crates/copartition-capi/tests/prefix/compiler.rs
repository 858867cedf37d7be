use std::fs::File;
use std::process::Command;

use crate::{Linkage, compile, run, scratch_directory};

/// The programs of `tests/c/` that need nothing but the library.
pub(crate) const PROGRAMS: [&str; 4] =
    ["test_deprecated", "test_header", "test_memory", "test_threads"];

#[test]
#[ignore = "needs the staged C library"]
fn the_header_is_valid_in_every_standard_of_c() {
    for standard in ["-std=c99", "-std=c11", "-std=c17"] {
        let folder = scratch_directory(standard);
        run(&mut Command::new(compile("c/test_header.c", Linkage::Static, &[standard], &folder)));
    }
}

#[test]
#[ignore = "needs the staged C library and a C++ compiler"]
fn the_header_is_valid_cpp() {
    let (folder, options) = (scratch_directory("-std=c++17"), ["-std=c++17", "-x", "c++"]);
    run(&mut Command::new(compile("c/test_header.c", Linkage::Static, &options, &folder)));
}

#[test]
#[ignore = "needs the staged C library and a C++ compiler"]
fn the_cpp_header_keeps_empty_keys_and_has_exceptions() {
    let options = ["-std=c++17", "-x", "c++", "-fsanitize=address,undefined"];
    for linkage in Linkage::BOTH {
        run(&mut Command::new(compile(
            "c/test_cpp.cpp",
            linkage,
            &options,
            &scratch_directory("cpp"),
        )));
    }
}

#[test]
#[ignore = "needs the staged C library"]
fn programs_pass_linked_both_ways_and_with_sanitizers() {
    let sanitized = ["-std=c99", "-fsanitize=address,undefined", "-fno-sanitize-recover=all"];
    for program in PROGRAMS {
        let source = format!("c/{program}.c");
        for linkage in Linkage::BOTH {
            let folder = scratch_directory(program);
            run(&mut Command::new(compile(&source, linkage, &["-std=c99", "-O1"], &folder)));
        }
        let folder = scratch_directory(&format!("{program}-sanitized"));
        run(&mut Command::new(compile(&source, Linkage::Static, &sanitized, &folder)));
    }
}

#[test]
#[ignore = "needs the staged C library"]
fn the_place_program_keeps_its_protocol() {
    let folder = scratch_directory("place");
    let lines = [
        ("java\t6\t757365722d33\n", "5\n"),
        ("java\t12\t\n", "9\n"),
        ("java\t12\tnull\n", "unassigned\n"),
        ("pykafka:hashing\t6\tnull\n", "refused\n"),
        (&format!("java\t1\t{}\n", "00".repeat(500_000)), "0\n"),
    ];
    let input = folder.join("lines.tsv");
    std::fs::write(&input, lines.map(|(line, _)| line).concat()).unwrap();
    let program = compile("place/place.c", Linkage::Static, &["-std=c99"], &folder);
    let printed = run(Command::new(program).stdin(File::open(&input).unwrap()));
    assert_eq!(printed, lines.map(|(_, answer)| answer).concat());
}
