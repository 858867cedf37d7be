//! `cargo xtask bench`: runs the timing programs in `benches/` against the staged packages.
//!
//! Each program prints its timings as tab-separated lines. This module collects them and passes
//! them to the `bench-report` binary, which prints tables and checks the limits in
//! `benches/bars.toml`.

mod embedded;

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use clap::ValueEnum;

use crate::broker::BROKER_SCRIPT;
use crate::clients::ClientList;
use crate::copier;
use crate::error::{Error, Result, fail_if_any};
use crate::files::{read, write};
use crate::process::{self, capture_stdout};
use crate::python::{self, install_wheel};
use crate::staging::StagedPackage::{self, C, Cli, CliWithKafka, Node, Python};
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{node, npm, tools};

/// A benchmark that can be selected on the command line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Benchmark {
    /// One key per call, in Rust, C, Python and Node.js. The last two also with key formats, and
    /// with ten keys per call.
    Single,
    /// Columns of keys in Rust, with every kernel that this CPU supports.
    Batches,
    /// Columns of keys in Python, Node.js and DuckDB.
    Columns,
    /// The drop-in partitioners, by themselves and inside a producer, in Python, Node.js and C.
    Hooks,
    /// Other costs in Python and Node.js: importing the package, building a large result, and
    /// records for many topics.
    Overhead,
    /// The npm package with WebAssembly, compared with its native module and plain JavaScript.
    Wasm,
    /// Java and Go, compared with kafka-clients and Sarama: one key, and a complete producer.
    Embedded,
    /// The CLI on files of keys, compared with DuckDB and others.
    Files,
    /// The CLI on live topics, compared with kcat.
    Live,
    /// `scan` of 1,000 topics, compared with `identify` in a loop.
    Scan,
    /// The topic copier, compared with a bare loop that consumes and produces.
    Copy,
}

/// The part of a benchmark that covers one language.
struct Section {
    /// The name by which `benches/bars.toml` refers to the section.
    label: &'static str,
    /// The package to stage first.
    package: Option<StagedPackage>,
    /// Runs the timing programs, and returns their output.
    measure: fn(&Workspace) -> Result<String>,
}

impl Section {
    fn new(
        label: &'static str,
        package: Option<StagedPackage>,
        measure: fn(&Workspace) -> Result<String>,
    ) -> Self {
        Self { label, package, measure }
    }

    /// Stages the section's package, and returns the timings.
    fn run(&self, workspace: &Workspace) -> Result<String> {
        match self.package {
            Some(cli @ (Cli | CliWithKafka)) => cli.stage(&workspace.with_release_profile())?,
            Some(library) => library.stage(workspace)?,
            None => {}
        }
        (self.measure)(workspace)
    }
}

impl Benchmark {
    /// Returns the benchmark's sections, in the order in which they must run.
    #[rustfmt::skip]
    fn sections(self) -> Vec<Section> {
        match self {
            Self::Single => vec![
                Section::new("Rust and C", Some(C), time_single_keys),
                Section::new("Python", Some(Python), |ws| time_python(ws, "benches/single.py")),
                Section::new("Node.js", Some(Node), |ws| time_node(ws, "benches/single.mjs")),
                Section::new("Key formats in Python", None, |ws| {
                    time_python(ws, "benches/formats.py")
                }),
                Section::new("Key formats in Node.js", None, |ws| {
                    time_node(ws, "benches/formats.mjs")
                }),
            ],
            Self::Batches => vec![
                Section::new("Rust and C", None, |ws| time_rust(ws, "bench-batches", &[])),
            ],
            Self::Columns => vec![
                Section::new("Python", Some(Python), |ws| time_python(ws, "benches/batches.py")),
                Section::new("Node.js", Some(Node), |ws| time_node(ws, "benches/batches.mjs")),
                Section::new("DuckDB", Some(Python), |ws| {
                    time_python(ws, "benches/duckdb_functions.py")
                }),
            ],
            Self::Hooks => vec![
                Section::new("Python", Some(Python), time_python_hooks),
                Section::new("Node.js", Some(Node), |ws| time_node(ws, "benches/hooks.mjs")),
                Section::new("Whole producers", Some(C), time_producers),
            ],
            Self::Overhead => vec![
                Section::new("Python", Some(Python), |ws| time_python(ws, "benches/overhead.py")),
                Section::new("Node.js", Some(Node), |ws| time_node(ws, "benches/overhead.mjs")),
            ],
            Self::Wasm => vec![Section::new("Node.js", Some(Node), time_wasm)],
            Self::Embedded => vec![
                Section::new("Java", None, embedded::time_java),
                Section::new("Go", None, embedded::time_go),
            ],
            Self::Files => vec![Section::new("Shell", Some(Cli), time_files)],
            Self::Live => vec![Section::new("Shell", Some(CliWithKafka), time_live_topics)],
            Self::Scan => vec![Section::new("Shell", Some(CliWithKafka), |ws| {
                time_cli_with_broker(ws, "benches/scan.py")
            })],
            Self::Copy => vec![
                Section::new("Python", Some(Python), time_topic_copy),
                Section::new("Beside kcat", None, time_copy_beside_kcat),
            ],
        }
    }
}

/// Runs the selected benchmark, or all of them, and prints the results. With `check`, a slowdown
/// is an error.
///
/// A section whose tools are missing is reported as "not measured", which is an error only with
/// `check` and `CI=true`. A program that fails is always an error, after the others have run.
pub fn run(workspace: &Workspace, selected: Option<Benchmark>, check: bool) -> Result {
    // Compiler settings affect the timings, so use those of a user's installation.
    let workspace = &workspace.with_published_profile();
    let benchmarks = match selected {
        Some(benchmark) => vec![benchmark],
        None => Benchmark::value_variants().to_vec(),
    };

    let mut errors = Vec::new();
    for benchmark in benchmarks {
        let started = Instant::now();
        let load_average = read("/proc/loadavg".as_ref()).unwrap_or_default();
        let mut timings = format!("load\t{}\n", load_average.trim());

        for section in benchmark.sections() {
            timings += &format!("host\t{}\n", section.label);
            match section.run(workspace) {
                Ok(output) => timings += &output,
                Err(error) => {
                    let reason = error.to_string().replace(['\t', '\n'], " ");
                    timings += &format!("not measured\t{reason}\n");
                    if !error.is_missing_tool() {
                        errors.push(error);
                    }
                }
            }
        }

        let name = format!("{benchmark:?}").to_lowercase();
        errors.extend(report_timings(workspace, &name, &timings, check).err());
        eprintln!("{} s", started.elapsed().as_secs());
    }
    fail_if_any(&errors)
}

/// Writes the timings to `target/bench/NAME.tsv`, and runs `bench-report` on that file.
fn report_timings(workspace: &Workspace, name: &str, timings: &str, check: bool) -> Result {
    let path = workspace.target_path("bench").join(name).with_extension("tsv");
    write(&path, timings)?;
    let file = File::open(&path).map_err(|error| Error::with_context(path.display(), error))?;

    let mut report = workspace.cargo();
    report.args(["run", "--quiet", "--package", "benches", "--bin", "bench-report", "--", name]);
    if check {
        report.arg("--check");
    }
    process::run_visibly(report.stdin(file))
}

/// Times single keys in the Rust crate, the C library and librdkafka.
fn time_single_keys(workspace: &Workspace) -> Result<String> {
    let librdkafka = ClientList::read(workspace)?.install_shared_librdkafka(workspace)?;
    let libcopartition = workspace.staged_path("c/lib/libcopartition.so");
    time_rust(workspace, "bench-single", &[librdkafka, libcopartition])
}

/// Times Python's drop-in partitioners, with kafka-python 2 and then with the newest clients.
fn time_python_hooks(workspace: &Workspace) -> Result<String> {
    let kafka_python_2 = ClientList::read(workspace)?.pip_requirement("kafka-python@2")?;
    let requirements = Requirements::default().with([kafka_python_2]);
    let interpreter = python::find_newest_interpreter(workspace)?;
    let python =
        virtualenv::create(workspace, "tools/bench-python-2", &interpreter, &requirements)?;

    let script = "benches/hooks.py";
    let old_timings = time_python_in(workspace, &python, script)?;
    Ok(old_timings + &time_python(workspace, script)?)
}

/// Times complete producers against a broker. This relies on the earlier sections of the `hooks`
/// benchmark having staged the Python and Node.js packages.
fn time_producers(workspace: &Workspace) -> Result<String> {
    tools::find_java()?;
    tools::find_librdkafka_headers()?;
    let c_producer = workspace.target_path("bench/producer");
    let mut cc = workspace.command(tools::find_c_compiler()?);
    cc.args(["-O2", "-Wall", "-Wextra", "-Werror", "-Iinclude", "benches/producers/producer.c"]);
    cc.arg(workspace.staged_path("c/lib/libcopartition.a")).args(["-lrdkafka", "-pthread"]);
    process::run(cc.arg("-o").arg(&c_producer))?;

    let python = create_python_environment(workspace)?;
    let mut command = script_with_broker(workspace, &python, "benches/producers/compare.py");
    command.args([c_producer, tools::find_node()?, workspace.staged_path("node")]);
    capture_stdout(command.arg(npm::install_tools(workspace, "bench")?))
}

/// Times the WebAssembly build of the npm package.
fn time_wasm(workspace: &Workspace) -> Result<String> {
    node::stage_wasm(workspace)?;
    time_node(workspace, "benches/wasm.mjs")
}

/// Times the CLI and DuckDB on files of keys. The second script runs even if the first one fails.
fn time_files(workspace: &Workspace) -> Result<String> {
    let python = create_python_environment(workspace)?;
    let time_script = |script| -> Result<String> {
        let mut command = workspace.command(&python);
        command.args(["-P", script]).arg(workspace.staged_path("bin/copartition"));
        let timings = capture_stdout(command.arg(workspace.target_path("bench/keys")))?;
        Ok(format!("{}\n", timings.trim_end()))
    };
    ["benches/duckdb_files.py", "benches/files.py"].map(time_script).into_iter().collect()
}

/// Times the CLI and kcat on live topics.
fn time_live_topics(workspace: &Workspace) -> Result<String> {
    tools::find_kcat()?;
    time_cli_with_broker(workspace, "benches/live.py")
}

/// Runs a Python script that times the staged CLI against a broker.
fn time_cli_with_broker(workspace: &Workspace, script: &str) -> Result<String> {
    tools::find_java()?;
    let python = create_python_environment(workspace)?;
    let mut command = script_with_broker(workspace, &python, script);
    capture_stdout(command.arg(workspace.staged_path("bin/copartition")))
}

/// Times the topic copier against a broker.
fn time_topic_copy(workspace: &Workspace) -> Result<String> {
    tools::find_java()?;
    let python = create_python_environment(workspace)?;
    copier::stage(workspace)?;
    copier::install_with_library(workspace, &python)?;
    capture_stdout(&mut script_with_broker(workspace, &python, "benches/topic_copy.py"))
}

/// Times the topic copier and kcat, first with a near broker and then with a distant one.
fn time_copy_beside_kcat(workspace: &Workspace) -> Result<String> {
    const SCRIPT: &str = "benches/copy_beside_kcat.py";
    const ROUND_TRIP_MS: &str = "50";

    tools::require_all(&[tools::find_java, tools::find_kcat])?;
    let python = create_python_environment(workspace)?;
    let near = capture_stdout(script_with_broker(workspace, &python, SCRIPT).arg("0"))?;

    let mut relay = workspace.command(&python);
    relay.args(["tests/interop/broker/delay_relay.py", ROUND_TRIP_MS]);
    Ok(near + &capture_stdout(relay.arg(&python).args(["-P", SCRIPT, ROUND_TRIP_MS]))?)
}

/// Returns a command that starts a Kafka broker, runs a Python script, and stops the broker.
fn script_with_broker(workspace: &Workspace, python: &Path, script: &str) -> Command {
    let mut command = workspace.command(python);
    command.args([BROKER_SCRIPT, "--run"]).arg(python).args(["-P", script]);
    command
}

/// Runs a binary of the `benches` crate.
fn time_rust(workspace: &Workspace, binary: &str, arguments: &[PathBuf]) -> Result<String> {
    let mut cargo = workspace.cargo();
    cargo.args(["run", "--quiet", "--package", "benches", "--features=measure"]);
    cargo.args(["--profile", workspace.profile(), "--bin", binary]);
    capture_stdout(cargo.arg("--").args(arguments))
}

/// Runs a Python script in the environment from [`create_python_environment`].
fn time_python(workspace: &Workspace, script: &str) -> Result<String> {
    time_python_in(workspace, &create_python_environment(workspace)?, script)
}

/// Runs a Python script in the environment of `python`, with the staged wheel and the baseline.
fn time_python_in(workspace: &Workspace, python: &Path, script: &str) -> Result<String> {
    install_wheel(workspace, python)?;
    let print_headers = "import sysconfig; print(sysconfig.get_path('include'), end='')";
    let headers = capture_stdout(workspace.command(python).args(["-c", print_headers]))?;
    let baseline = compile_baseline(workspace, "floor_python.so", headers.as_ref())?;

    let mut command = workspace.command(python);
    capture_stdout(command.args(["-P", script]).env("PYTHONPATH", baseline.with_file_name("")))
}

/// Runs a Node.js script with the staged package, the competing packages and the baseline.
fn time_node(workspace: &Workspace, script: &str) -> Result<String> {
    let competitors = npm::install_tools(workspace, "bench")?;
    let headers = competitors.join("node_modules/node-api-headers/include");
    let baseline = compile_baseline(workspace, "floor_node.node", &headers)?;

    let mut node = workspace.command(tools::find_node()?);
    capture_stdout(node.arg(script).args([workspace.staged_path("node"), competitors, baseline]))
}

/// Creates the virtual environment with the competing clients and packages, and returns its Python.
fn create_python_environment(workspace: &Workspace) -> Result<PathBuf> {
    let clients = ClientList::read(workspace)?;
    let requirements = Requirements::tool_group("bench").with([
        clients.pip_requirement("aiokafka")?,
        clients.pip_requirement("confluent-kafka")?,
        clients.pip_requirement("kafka-python")?,
    ]);
    let interpreter = python::find_newest_interpreter(workspace)?;
    virtualenv::create(workspace, "tools/bench-python", &interpreter, &requirements)
}

/// Compiles a baseline from `benches/STEM.c` to `target/bench/FILE_NAME`, and returns that path.
///
/// A baseline, which `benches/` calls a floor, is a minimal hand-written C extension that makes the
/// same call as our binding. It shows the lowest overhead that the interpreter allows.
fn compile_baseline(workspace: &Workspace, file_name: &str, headers: &Path) -> Result<PathBuf> {
    let library = workspace.target_path("bench").join(file_name);
    // Create the directory, and truncate an old library so that a failed build cannot leave it
    // usable.
    write(&library, "")?;

    let mut cc = workspace.command(tools::find_c_compiler()?);
    cc.args(["-O2", "-Wall", "-Wextra", "-Werror", "-shared", "-fPIC", "-I"]).arg(headers);
    let source = Path::new("benches").join(file_name).with_extension("c");
    process::run(cc.arg(source).arg("-o").arg(&library))?;
    Ok(library)
}
