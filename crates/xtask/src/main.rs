//! The task runner: `cargo xtask COMMAND`. It builds, stages, starts services and runs the tests.

#![expect(unreachable_pub, reason = "what another module may use, in a program without a library")]
#![expect(clippy::print_stdout, reason = "a task's result is what it prints")]
#![expect(clippy::indexing_slicing, reason = "a wrong index should end the task")]

mod bench;
mod binding_types;
mod broker;
mod c;
mod cli;
mod clients;
mod columns;
mod demo;
mod dependencies;
mod dist;
mod docs;
mod embed;
mod fuzz;
mod generate;
mod go;
mod install;
mod java;
mod lean;
mod lint;
mod node;
mod notices;
mod npm;
mod oracle;
mod parity;
mod picture;
mod place;
mod platforms;
mod python;
mod rust;
mod sanitize;
mod scope;
mod site;
mod steps;
mod suites;
mod surface;
#[path = "../../copartition-capi/package/templates.rs"]
mod templates;
mod tool_versions;
mod tools;
mod unlinted;
mod version;
mod virtualenv;
mod wasm;
mod web;
mod workspace;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand};

use crate::scope::Scope;
use crate::suites::Suite;
use crate::workspace::Workspace;

/// Builds, stages and tests copartition.
#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask", version)]
struct Arguments {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Show the partitions of the same keys in C, Node.js, Python and two real clients.
    Demo,
    /// Compare the libraries with kafka-python, then test Rust, Python, Node.js and C.
    Test {
        /// Run only these suites, separated by commas.
        #[arg(long, value_delimiter = ',', value_enum)]
        only: Vec<Suite>,
        /// Run what CI runs, as far as its tools are installed: every suite but `oracle`, and an old and
        /// a new Python and Node.js. `CI=true` implies it.
        #[arg(long)]
        full: bool,
        /// Like --full, and add the long checks: more versions, other toolchains, more random keys.
        #[arg(long)]
        all: bool,
    },
    /// Check the format of every language, the lints of Rust, Python and JavaScript, and the types of
    /// Python and JavaScript.
    Lint {
        /// Format the files, and apply the linters' safe fixes.
        #[arg(long)]
        fix: bool,
        /// Also run Clippy on the builds for WebAssembly. It needs Rust's target for WebAssembly.
        #[arg(long)]
        all: bool,
    },
    /// Build the C library, optimized, and install it with its files for pkg-config and CMake.
    InstallC {
        /// The folder that gets `include/` and `lib/`, such as ~/.local.
        #[arg(long)]
        prefix: PathBuf,
    },
    /// Install unoptimized builds of everything into `target/stage/`, for the tests.
    Stage,
    /// Make the files of a release in `target/dist/`, for every platform that Linux can build for.
    Dist {
        /// Make only these.
        #[arg(value_enum)]
        package: Vec<dist::Package>,
        /// Make them only for this platform, such as aarch64-apple-darwin.
        #[arg(long)]
        platform: Vec<String>,
        /// Which files to make. Afterwards, all files in `target/dist/` are tested.
        #[arg(long, value_enum, default_value = "all")]
        make: dist::FileSelection,
    },
    /// Write another version into all files, and make a section for it in the changelog.
    Version {
        /// Such as 0.2.0.
        version: String,
    },
    /// Compare the speed of copartition with others, interleaved in one run, as ratios.
    Bench {
        /// Which benchmark to run; all when not given.
        #[arg(value_enum)]
        name: Option<bench::Benchmark>,
        /// Fail if a limit is missed.
        #[arg(long)]
        check: bool,
    },
    /// Give random inputs to the code that reads bytes from outside.
    Fuzz {
        /// Run only these targets of fuzz/fuzz_targets/.
        target: Vec<String>,
        /// How long each target runs.
        #[arg(long, default_value_t = 600)]
        seconds: u32,
    },
    /// Run the tests again, with the compiler's checks for wrong accesses of memory and for threads that
    /// disturb each other.
    Sanitize {
        /// Only these.
        #[arg(value_enum)]
        part: Vec<sanitize::Part>,
    },
    /// Write the derived files, and accept what the command prints now. Read `git diff` afterwards.
    Generate {
        /// Write nothing, and fail when a committed file is not current.
        #[arg(long)]
        check: bool,
    },
    /// Compile the core again for Java and Go. It needs Rust's target for WebAssembly, and Go.
    Embed {
        /// The folder of a cargo and a rustc that have the target, if the usual ones do not.
        #[arg(long, value_name = "FOLDER")]
        toolchain: Option<PathBuf>,
    },
    /// Make the web site in `target/site`: the page that answers in the browser, and the docs.
    Site,
    /// Take the README's picture of a report, with Chromium.
    Picture,
    /// Run the real clients, and compare their answers with `tests/vectors/` and with copartition.
    Oracle {
        /// Run only these clients, such as kafkajs or sarama@1.61; `tests/clients.toml` has them.
        client: Vec<String>,
        /// Add the clients that take minutes to build, and ask for more random keys.
        #[arg(long)]
        all: bool,
        /// Rewrite the vectors of the clients that were run.
        #[arg(long)]
        write: bool,
    },
}

/// The tasks assume a Unix compiler driver, shell and file names.
const WINDOWS_UNSUPPORTED: &str = "\
this task does not run on Windows. Run it in WSL, or use the commands that do not need xtask:
  cargo test
  in python/, in a virtualenv:  pip install --group dev && maturin develop && pytest
  in node/:                     npm ci && npm run build && npm test";

fn main() -> ExitCode {
    let task = Arguments::parse().task;
    // The release workflow tests the finished Windows packages on Windows.
    let supports_windows = matches!(task, Task::Dist { make: dist::FileSelection::Nothing, .. });
    if cfg!(windows) && !supports_windows {
        eprintln!("xtask: {WINDOWS_UNSUPPORTED}");
        return ExitCode::FAILURE;
    }

    let workspace = Workspace::find();
    let done = match task {
        Task::Demo => demo::run(&workspace),
        Task::Test { only, full, all } => {
            let scope = Scope::new(!only.is_empty(), full || tools::is_ci(), all);
            let workspace =
                if scope >= Scope::Full { workspace.with_full_tests() } else { workspace };
            suites::run(&workspace, &only, scope)
        }
        Task::Lint { fix, all } => lint::task(&workspace, fix, all),
        Task::InstallC { prefix } => c::install_here(&workspace, &prefix),
        Task::Stage => suites::stage(&workspace),
        Task::Dist { package, platform, make } => dist::make(&workspace, &package, &platform, make),
        Task::Version { version } => version::set_version(&workspace, &version),
        Task::Bench { name, check } => bench::run(&workspace, name, check),
        Task::Fuzz { target, seconds } => fuzz::run_targets(&workspace, &target, seconds),
        Task::Sanitize { part } => sanitize::run_parts(&workspace, &part),
        Task::Generate { check } => generate::run(&workspace, check),
        Task::Embed { toolchain } => embed::make(&workspace, toolchain.as_deref()),
        Task::Site => site::make(&workspace),
        Task::Picture => picture::take(&workspace),
        Task::Oracle { client, all, write } => oracle::run(&workspace, &client, all, write),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("xtask: {why}");
            ExitCode::FAILURE
        }
    }
}
