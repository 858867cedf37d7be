//! Finds out which tests of the `c` suite can run on this machine.
//!
//! A tool can be installed and still be unusable, such as a compiler without its sanitizer
//! libraries. So most tools are tried on a program that does not use copartition.

use std::path::{Path, PathBuf};

use crate::error::{Error, Result};
use crate::files::{remove_directory, write};
use crate::process::run;
use crate::tools;
use crate::workspace::Workspace;

/// Each requirement, with the test-name filter for the tests to skip if it is not met.
const REQUIREMENTS: [(tools::Finder, &str); 12] = [
    (find_linux_binutils, "linux"),
    (find_cmake, "cmake"),
    (find_cpp_23, "cpp"),
    (find_librdkafka, "librdkafka"),
    (tools::find_make, "makefile"),
    (tools::find_pkg_config, "pkg_config"),
    (find_plain_checkout, "pkg_config"),
    (find_sanitizers, "sanitizers"),
    (find_cpp_sanitizers, "cpp_sanitizers"),
    (find_librdkafka_cpp, "cpp_with_librdkafka"),
    (find_static_libc, "linux_linking::pkg_config_links_a_program_without"),
    (find_valgrind, "valgrind"),
];

const SANITIZERS: &str = "-fsanitize=address,undefined";

/// Returns the filters for the tests to skip, and notes each reason for the suite's report.
pub fn find_skip_filters() -> Vec<&'static str> {
    let mut filters: Vec<&str> = Vec::new();
    for (find, filter) in REQUIREMENTS {
        let is_skipped = filters.iter().any(|skipped| filter.contains(skipped));
        if !is_skipped && tools::find_optional(find).is_none() {
            filters.push(filter);
        }
    }
    filters
}

/// Finds the tools that inspect ELF files. On systems other than Linux they count as missing.
fn find_linux_binutils() -> Result<PathBuf> {
    if !cfg!(target_os = "linux") {
        return Err(Error::missing_tool("Linux, for the tests of ELF files and GNU's linker"));
    }
    tools::find_program("readelf", "binutils")
}

/// Finds a CMake that can configure a project, which also takes a build tool such as make.
fn find_cmake() -> Result<PathBuf> {
    let workspace = Workspace::find();
    let cmake = tools::find_cmake()?;
    let project = workspace.target_path("tools/probes/cmake");
    remove_directory(&project)?;
    write(&project.join("CMakeLists.txt"), "cmake_minimum_required(VERSION 4.4)\nproject(p C)\n")?;
    match run(workspace.command(&cmake).current_dir(&project).arg(".")) {
        Ok(()) => Ok(cmake),
        Err(_) => Err(Error::missing_tool("CMake >= 4.4 with make")),
    }
}

/// Returns the checkout if its path needs no quoting. make and `$(pkg-config ...)` split a path at
/// its spaces, and would write to the first part.
fn find_plain_checkout() -> Result<PathBuf> {
    let checkout = Workspace::find().path("");
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "/._-".contains(c);
    if !checkout.to_string_lossy().chars().all(is_plain) {
        let description = "a path without spaces or special characters (for make and pkg-config)";
        return Err(Error::missing_tool(description));
    }
    Ok(checkout)
}

fn find_cpp_23() -> Result<PathBuf> {
    let description = "a compiler for C++23";
    probe_cpp("#include <string_view>", &[], description)
}

fn find_sanitizers() -> Result<PathBuf> {
    probe_c("", &[SANITIZERS], "the C compiler's sanitizer libraries")
}

fn find_cpp_sanitizers() -> Result<PathBuf> {
    probe_cpp("", &[SANITIZERS], "the C++ compiler's sanitizer libraries")
}

fn find_static_libc() -> Result<PathBuf> {
    probe_c("", &["-static"], "a static libc")
}

fn find_librdkafka() -> Result<PathBuf> {
    let includes = "#include <librdkafka/rdkafka.h>\n#include <librdkafka/rdkafka_mock.h>\n\
                    #if RD_KAFKA_VERSION < 0x01060000\n#error\n#endif";
    probe_c(includes, &["-lrdkafka"], "librdkafka >= 1.6 with its headers (Debian: librdkafka-dev)")
}

fn find_librdkafka_cpp() -> Result<PathBuf> {
    let description = "librdkafka's C++ library (Debian: librdkafka-dev)";
    probe_cpp("#include <librdkafka/rdkafkacpp.h>", &["-lrdkafka++"], description)
}

/// Finds a valgrind that can run a program. It cannot if it lacks the debug symbols of the libc.
fn find_valgrind() -> Result<PathBuf> {
    let description = "a valgrind that works (Debian: valgrind)";
    let valgrind = tools::find_valgrind()?;
    let program = probe_c("", &[], description)?;
    let options = ["--command-line-only=yes", "--error-exitcode=1"];
    match run(Workspace::find().command(&valgrind).args(options).arg(program)) {
        Ok(()) => Ok(valgrind),
        Err(_) => Err(Error::missing_tool(description)),
    }
}

fn probe_c(includes: &str, options: &[&str], description: &str) -> Result<PathBuf> {
    probe(&tools::find_c_compiler()?, "main.c", includes, options, description)
}

fn probe_cpp(includes: &str, options: &[&str], description: &str) -> Result<PathBuf> {
    let options = [&["-std=c++23"], options].concat();
    probe(&tools::find_cpp_compiler()?, "main.cpp", includes, &options, description)
}

/// Compiles and runs a program that does nothing, and returns its path. If either step fails,
/// reports `description` as missing.
fn probe(
    compiler: &Path,
    file_name: &str,
    includes: &str,
    options: &[&str],
    description: &str,
) -> Result<PathBuf> {
    let workspace = Workspace::find();
    let source = workspace.target_path("tools/probes").join(file_name);
    let program = source.with_extension("");
    write(&source, format!("{includes}\nint main(void) {{ return 0; }}\n"))?;

    let mut compile = workspace.command(compiler);
    compile.arg(&source).args(options).arg("-o").arg(&program);
    if run(&mut compile).is_err() || run(&mut workspace.command(&program)).is_err() {
        return Err(Error::missing_tool(description));
    }
    Ok(program)
}
