//! The project's task runner, started as `cargo xtask TASK`. It builds, tests and packages
//! copartition for every language.
//!
//! This file parses the command line and calls the task's module. Good starting points are:
//!
//! - [`suites`], which defines the test suites of `cargo xtask test`,
//! - [`staging`], which installs the packages that those suites test into `target/stage/`, and
//! - [`workspace`], [`process`] and [`tools`], with which every task finds and runs programs.

#![expect(unreachable_pub, reason = "in this binary, `pub` marks what other modules use")]
#![expect(clippy::print_stdout, reason = "tasks print their results")]
#![expect(clippy::indexing_slicing, reason = "a panic is an acceptable way for a task to fail")]

mod bench;
mod binding_types;
mod broker;
mod c;
mod cli;
mod clients;
mod columns;
mod copier;
mod demo;
mod dependencies;
mod dist;
mod docs;
mod embed;
mod error;
mod files;
mod fuzz;
mod generate;
mod go;
mod install;
mod java;
mod json;
mod lean;
mod lint;
mod maven;
mod native_results;
mod node;
mod notices;
mod npm;
mod oracle;
mod packages;
mod parity;
mod picture;
mod place;
mod platforms;
mod process;
mod python;
mod rust;
mod sanitize;
mod sbom;
mod scope;
mod site;
mod staging;
mod steps;
mod suites;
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
use workspace_hack as _;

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
    /// Compare the libraries with kafka-python, then test the core, Python, Node.js and C.
    Test {
        /// Run only these suites, separated by commas.
        #[arg(long, value_delimiter = ',', value_enum)]
        only: Vec<Suite>,
        /// Run what CI runs, if its tools are installed: every suite except `oracle`, `scale`,
        /// `live` and `web`, with old and new versions of Python. With `CI=true`, a missing tool is then a failure.
        #[arg(long)]
        full: bool,
        /// Like --full, and add the long checks: more versions, other toolchains, more random keys.
        #[arg(long)]
        all: bool,
    },
    /// Check the formatting of all languages, lint Rust, and lint and type-check Python and
    /// JavaScript.
    Lint {
        /// Format the files, and apply the linters' safe fixes.
        #[arg(long)]
        fix: bool,
        /// Also run Clippy on the WebAssembly builds. This needs Rust's WebAssembly target.
        #[arg(long)]
        all: bool,
    },
    /// Build an optimized C library, and install it with its files for pkg-config and CMake.
    InstallC {
        /// The directory to install `include/` and `lib/` into, such as ~/.local.
        #[arg(long)]
        prefix: PathBuf,
    },
    /// Install unoptimized builds of everything into `target/stage/`, for the tests.
    Stage,
    /// Build the release files in `target/dist/`, cross-compiling on Linux for every platform.
    Dist {
        /// Build only these packages.
        #[arg(value_enum)]
        package: Vec<dist::Package>,
        /// Build only for this target triple, such as aarch64-apple-darwin.
        #[arg(long)]
        platform: Vec<String>,
        /// Which files to build. Afterwards, all files in `target/dist/` are tested.
        #[arg(long, value_enum, default_value = "all")]
        make: dist::FileSelection,
    },
    /// Set the version of all packages, and start a section for it in the changelog.
    Version {
        /// The new version, such as 0.2.0.
        version: String,
    },
    /// Benchmark copartition against alternatives in interleaved runs, and print the ratios.
    Bench {
        /// The benchmark to run. By default, all of them run.
        #[arg(value_enum)]
        name: Option<bench::Benchmark>,
        /// Fail on a slowdown against the recorded run on this kind of CPU, or on too much memory.
        #[arg(long)]
        check: bool,
    },
    /// Fuzz the code that parses untrusted input.
    Fuzz {
        /// Run only these targets of fuzz/fuzz_targets/.
        target: Vec<String>,
        /// How long each target runs.
        #[arg(long, default_value_t = 600)]
        seconds: u32,
    },
    /// Run the tests with AddressSanitizer and ThreadSanitizer.
    Sanitize {
        /// Run only these groups of tests.
        #[arg(value_enum)]
        part: Vec<sanitize::TestGroup>,
    },
    /// Update the generated files and the CLI's output snapshots. Review `git diff` afterwards.
    Generate {
        /// Write nothing, and fail if a committed file is out of date.
        #[arg(long)]
        check: bool,
    },
    /// Recompile the core that Java and Go embed. This needs Go and Rust's WebAssembly target.
    Embed,
    /// Build the web site in `target/site`: the interactive page and the docs.
    Site,
    /// Take the README's screenshots of an HTML report, with Chromium.
    Picture,
    /// Run real Kafka clients, and compare their results with `tests/vectors/` and copartition.
    Oracle {
        /// Run only these clients, such as kafkajs or sarama. See `tests/clients.toml`.
        client: Vec<String>,
        /// Add the clients that take minutes to build, and compare more random keys.
        #[arg(long)]
        all: bool,
        /// Rewrite these clients' recorded results in `tests/vectors/`.
        #[arg(long)]
        write: bool,
        /// Run the newest stable release of each current client instead of the listed version.
        #[arg(long, conflicts_with_all = ["all", "write"])]
        latest: bool,
    },
}

/// The error on Windows. The tasks assume a Unix compiler driver, shell and file names.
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
    let result = match task {
        Task::Demo => demo::run(&workspace),
        Task::Test { only, full, all } => {
            suites::run(&workspace, &only, Scope::new(!only.is_empty(), full, all))
        }
        Task::Lint { fix, all } => lint::run(&workspace, fix, all),
        Task::InstallC { prefix } => c::install_optimized(&workspace, &prefix),
        Task::Stage => staging::stage_all(&workspace),
        Task::Dist { package, platform, make } => dist::run(&workspace, &package, &platform, make),
        Task::Version { version } => version::set_version(&workspace, &version),
        Task::Bench { name, check } => bench::run(&workspace, name, check),
        Task::Fuzz { target, seconds } => fuzz::run(&workspace, &target, seconds),
        Task::Sanitize { part } => sanitize::run(&workspace, &part),
        Task::Generate { check } => generate::run(&workspace, check),
        Task::Embed => embed::regenerate(&workspace),
        Task::Site => site::build(&workspace),
        Task::Picture => picture::take_screenshots(&workspace),
        Task::Oracle { client, latest: true, .. } => oracle::latest::run(&workspace, &client),
        Task::Oracle { client, all, write, .. } => oracle::run(&workspace, &client, all, write),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error}");
            ExitCode::FAILURE
        }
    }
}
