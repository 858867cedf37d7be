//! Runs the programs of `tests/c/` that test the partitioner callback inside a real librdkafka.
//!
//! The C program runs with the system's librdkafka, and with the recent version that
//! `COPARTITION_LIBRDKAFKA` names. Only the system's has the C++ classes.

use std::path::PathBuf;
use std::process::Command;

use crate::{Linkage, SANITIZERS, compile, run, scratch_directory, valgrind};

#[test]
#[ignore = "needs the staged C library and librdkafka's headers"]
fn the_callback_works_with_the_system_librdkafka() {
    run_with_both_linkages("librdkafka", &["-lrdkafka".into()]);
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers and COPARTITION_LIBRDKAFKA"]
fn the_callback_works_with_a_current_librdkafka_on_linux() {
    run_with_both_linkages("librdkafka-current", &current_librdkafka_flags());
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers and sanitizers"]
fn sanitizers_find_no_error_with_the_system_librdkafka() {
    run_with_sanitizers("librdkafka-sanitized", &["-lrdkafka".into()]);
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers, sanitizers and COPARTITION_LIBRDKAFKA"]
fn sanitizers_find_no_error_with_a_current_librdkafka_on_linux() {
    run_with_sanitizers("librdkafka-current-sanitized", &current_librdkafka_flags());
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers and valgrind"]
fn valgrind_finds_no_error_with_the_system_librdkafka() {
    run_under_valgrind("librdkafka-valgrind", &["-lrdkafka".into()]);
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers, valgrind and COPARTITION_LIBRDKAFKA"]
fn valgrind_finds_no_error_with_a_current_librdkafka_on_linux() {
    run_under_valgrind("librdkafka-current-valgrind", &current_librdkafka_flags());
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers and a C++ compiler"]
fn one_topic_gets_its_partitioner_or_an_error_in_cpp_with_librdkafka() {
    run_cpp_program("librdkafka-topic", &[]);
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers and a C++ compiler with sanitizers"]
fn cpp_sanitizers_find_no_error_in_cpp_with_librdkafka() {
    run_cpp_program("librdkafka-topic-sanitized", &["-fsanitize=address"]);
}

/// Runs the test program for librdkafka's C++ classes.
fn run_cpp_program(name: &str, extra_options: &[&str]) {
    let mut options = [&["-std=c++23"], extra_options].concat();
    if cfg!(target_os = "linux") {
        options.push("-Wl,--no-as-needed");
    }
    options.extend(["-lrdkafka++", "-lrdkafka", "-x", "c++"]);
    let directory = scratch_directory(name);
    let program = compile("c/test_rdkafka_topic.cpp", Linkage::Static, &options, &directory);
    run(&mut Command::new(program));
}

/// Returns the linker flags for the shared librdkafka that `COPARTITION_LIBRDKAFKA` names.
fn current_librdkafka_flags() -> [String; 2] {
    let library = std::env::var_os("COPARTITION_LIBRDKAFKA").map(PathBuf::from);
    let library = library.expect(
        "COPARTITION_LIBRDKAFKA must name a shared librdkafka, such as the one that the Python \
         package confluent-kafka brings along",
    );
    [library.display().to_string(), format!("-Wl,-rpath,{}", library.parent().unwrap().display())]
}

fn run_with_both_linkages(name: &str, librdkafka_flags: &[String]) {
    for linkage in Linkage::BOTH {
        run(&mut Command::new(compile_test_program(name, linkage, librdkafka_flags)));
    }
}

fn run_with_sanitizers(name: &str, librdkafka_flags: &[String]) {
    let options = [librdkafka_flags, &SANITIZERS.map(String::from)].concat();
    run(&mut Command::new(compile_test_program(name, Linkage::Static, &options)));
}

fn run_under_valgrind(name: &str, librdkafka_flags: &[String]) {
    for linkage in Linkage::BOTH {
        valgrind::check_memory(&compile_test_program(name, linkage, librdkafka_flags));
    }
}

fn compile_test_program(name: &str, linkage: Linkage, extra_options: &[String]) -> PathBuf {
    // librdkafka's own macros use this extension, of which clang warns.
    let mut options = vec!["-std=c23", "-O1", "-Wno-gnu-statement-expression"];
    if cfg!(target_os = "linux") {
        // GNU's linker may drop a library that is named before the program that needs it.
        options.push("-Wl,--no-as-needed");
    }
    options.extend(extra_options.iter().map(String::as_str));
    compile("c/test_rdkafka.c", linkage, &options, &scratch_directory(name))
}
