//! Runs the timed programs of `benches/` with the installed packages, and passes the results to
//! `bench-report`.

mod embedded;

use std::fs::File;
use std::path::{Path, PathBuf};
use std::time::Instant;

use clap::ValueEnum;

use crate::broker::BROKER;
use crate::clients::ClientList;
use crate::node::stage_wasm;
use crate::npm;
use crate::python::install_wheel;
use crate::suites::StagedPackage;
use crate::tools::{self, MISSING};
use crate::virtualenv::{self, Requirements};
use crate::workspace::{self, Result, Workspace, capture_stdout, read, write};

/// A benchmark that can be chosen. Its limits are in `benches/bars.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Benchmark {
    /// One key per call: Rust and C, Python, Node.js.
    Single,
    /// Columns of keys in Rust: every kernel of this machine.
    Batches,
    /// Columns of keys in Python, Node.js and DuckDB.
    Columns,
    /// The drop-in partitioners for clients, alone and in a whole producer: Python, Node.js, C.
    Hooks,
    /// What a program waits for besides its calls: loading the package, making a large answer, and
    /// records for many topics: Python, Node.js.
    Overhead,
    /// The npm package with WebAssembly, compared with its native module and plain JavaScript.
    Wasm,
    /// Java and Go, compared with kafka-clients and Sarama: one key, and a whole producer.
    Embedded,
    /// Whole files of keys, from the shell, compared with DuckDB and others.
    Files,
    /// Live topics, compared with kcat.
    Live,
    /// `scan` of 1,000 topics, compared with `identify` in a loop.
    Scan,
    /// The copy of a topic, compared with a bare loop that consumes and produces.
    Copy,
}

/// The benchmark, its language (as in `benches/bars.toml`), what must be staged for it, and the
/// function that runs it.
type Program = (Benchmark, &'static str, Option<StagedPackage>, fn(&Workspace) -> Result<String>);

#[rustfmt::skip]
const PROGRAMS: [Program; 19] = [
    (Benchmark::Single,  "Rust and C", Some(StagedPackage::C),    single),
    (Benchmark::Single,  "Python",     Some(StagedPackage::Venv), |it| python(it, &peers(it)?, "benches/single.py")),
    (Benchmark::Single,  "Node.js",    Some(StagedPackage::Node), |it| node(it, "benches/single.mjs")),
    (Benchmark::Batches, "Rust and C", None,             |it| rust(it, "bench-batches", &[])),
    (Benchmark::Columns, "Python",     Some(StagedPackage::Venv), |it| python(it, &peers(it)?, "benches/batches.py")),
    (Benchmark::Columns, "Node.js",    Some(StagedPackage::Node), |it| node(it, "benches/batches.mjs")),
    (Benchmark::Columns, "DuckDB",     Some(StagedPackage::Venv), |it| python(it, &peers(it)?, "benches/duckdb_functions.py")),
    (Benchmark::Hooks,   "Python",     Some(StagedPackage::Venv), hooks),
    (Benchmark::Hooks,   "Node.js",    Some(StagedPackage::Node), |it| node(it, "benches/hooks.mjs")),
    (Benchmark::Hooks,   "Whole producers", Some(StagedPackage::C), producers),
    (Benchmark::Overhead, "Python",    Some(StagedPackage::Venv), |it| python(it, &peers(it)?, "benches/overhead.py")),
    (Benchmark::Overhead, "Node.js",   Some(StagedPackage::Node), |it| node(it, "benches/overhead.mjs")),
    (Benchmark::Wasm,    "Node.js",    Some(StagedPackage::Node), |it| stage_wasm(it).and_then(|_| node(it, "benches/wasm.mjs"))),
    (Benchmark::Embedded, "Java",      None,             embedded::java),
    (Benchmark::Embedded, "Go",        None,             embedded::go),
    (Benchmark::Files,   "Shell",      Some(StagedPackage::Bin),  files),
    (Benchmark::Live,    "Shell",      Some(StagedPackage::BinWithTopics), live),
    (Benchmark::Scan,    "Shell",      Some(StagedPackage::BinWithTopics), |it| with_broker(it, "benches/scan.py")),
    (Benchmark::Copy,    "Python",     Some(StagedPackage::Venv), copy),
];

/// Stages and times a benchmark, or all, and prints the results. With `check`, a missed limit is an
/// error.
///
/// If tools are missing, the result is "not measured", which with `check` and `CI=true` is an error
/// too. A program that fails is always an error, after the others have run.
pub fn run(workspace: &Workspace, name: Option<Benchmark>, check: bool) -> Result {
    // The compiler's settings are those of a user's install, since they change the times.
    let workspace = &workspace.with_published_profile();
    let mut failed = Vec::new();
    let picked = |of: &&Benchmark| name.is_none_or(|name| name == **of);
    for name in Benchmark::value_variants().iter().filter(picked) {
        let started = Instant::now();
        let load = read("/proc/loadavg".as_ref()).unwrap_or_default();
        let mut timings = format!("load\t{}\n", load.trim());
        for (_, host, staged, time) in PROGRAMS.iter().filter(|(of, ..)| of == name) {
            timings += &format!("host\t{host}\n");
            let staged = staged.map_or(Ok(()), |host| match host {
                StagedPackage::Bin | StagedPackage::BinWithTopics => {
                    host.stage(&workspace.with_release_profile())
                }
                StagedPackage::C | StagedPackage::Venv | StagedPackage::Node => {
                    host.stage(workspace)
                }
            });
            match staged.and_then(|()| time(workspace)) {
                Ok(printed) => timings += &printed,
                Err(why) => {
                    timings += &format!("not measured\t{}\n", why.replace(['\t', '\n'], " "));
                    if !why.starts_with(MISSING) {
                        failed.push(why);
                    }
                }
            }
        }
        failed.extend(
            report_timings(workspace, &format!("{name:?}").to_lowercase(), &timings, check).err(),
        );
        eprintln!("{} s", started.elapsed().as_secs());
    }
    if failed.is_empty() { Ok(()) } else { Err(failed.join("\n")) }
}

/// Writes the timings to `target/bench/NAME.tsv`, and passes them to the program that checks them.
fn report_timings(workspace: &Workspace, name: &str, timings: &str, check: bool) -> Result {
    let path = workspace.target_path("bench").join(name).with_extension("tsv");
    write(&path, timings)?;
    let timings = File::open(&path).map_err(|why| format!("{}: {why}", path.display()))?;
    let mut report = workspace.cargo();
    report.args(["run", "--quiet", "--package", "benches", "--bin", "bench-report", "--", name]);
    workspace::run_visibly(report.args(check.then_some("--check")).stdin(timings))
}

fn single(workspace: &Workspace) -> Result<String> {
    let librdkafka = ClientList::read(workspace)?.librdkafka(workspace)?;
    rust(workspace, "bench-single", &[librdkafka, workspace.staged_path("c/lib/libcopartition.so")])
}

/// Once for each major release of kafka-python.
fn hooks(workspace: &Workspace) -> Result<String> {
    let requirements = Requirements::default()
        .with([ClientList::read(workspace)?.pip_requirement("kafka-python@2")?]);
    let old = virtualenv::create(
        workspace,
        "tools/bench-python-2",
        &tools::find_oldest_python()?,
        &requirements,
    )?;
    let time = |peers| python(workspace, peers, "benches/hooks.py");
    Ok(time(&old)? + &time(&peers(workspace)?)?)
}

/// Times whole producers beside a broker. It uses the Python and Node.js packages that the earlier
/// programs of the same benchmark have staged.
fn producers(workspace: &Workspace) -> Result<String> {
    tools::find_java()?;
    tools::find_librdkafka_headers()?;
    let c_producer = workspace.target_path("bench/producer");
    let mut cc = workspace.command(tools::find_c_compiler()?);
    cc.args(["-O2", "-Wall", "-Wextra", "-Werror", "-Iinclude", "benches/producers/producer.c"]);
    cc.arg(workspace.staged_path("c/lib/libcopartition.a")).args(["-lrdkafka", "-pthread"]);
    workspace::run(cc.arg("-o").arg(&c_producer))?;

    let python = peers(workspace)?;
    let mut command = workspace.command(&python);
    command.args([BROKER, "--run"]).arg(&python).args(["-P", "benches/producers/compare.py"]);
    command.args([c_producer, tools::find_node()?, workspace.staged_path("node")]);
    capture_stdout(command.arg(npm::install_tools(workspace, "bench")?))
}

fn files(workspace: &Workspace) -> Result<String> {
    let python = peers(workspace)?;
    let timed = ["benches/duckdb_files.py", "benches/files.py"].map(|program| {
        let mut command = workspace.command(&python);
        command.args(["-P", program]).arg(workspace.staged_path("bin/copartition"));
        capture_stdout(command.arg(workspace.target_path("bench/keys")))
            .map(|lines| format!("{}\n", lines.trim_end()))
    });
    timed.into_iter().collect()
}

fn live(workspace: &Workspace) -> Result<String> {
    tools::find_kcat()?;
    with_broker(workspace, "benches/live.py")
}

/// Runs a program that times the staged command beside a broker.
fn with_broker(workspace: &Workspace, program: &str) -> Result<String> {
    tools::find_java()?;
    let peers = peers(workspace)?;
    let mut command = workspace.command(&peers);
    command.args([BROKER, "--run"]).arg(&peers).args(["-P", program]);
    capture_stdout(command.arg(workspace.staged_path("bin/copartition")))
}

fn copy(workspace: &Workspace) -> Result<String> {
    tools::find_java()?;
    let peers = peers(workspace)?;
    install_wheel(workspace, &peers)?;
    let mut command = workspace.command(&peers);
    capture_stdout(
        command.args([BROKER, "--run"]).arg(&peers).args(["-P", "benches/topic_copy.py"]),
    )
}

fn rust(workspace: &Workspace, program: &str, arguments: &[PathBuf]) -> Result<String> {
    let mut command = workspace.cargo();
    command.args([
        "run",
        "--quiet",
        "--package",
        "benches",
        "--features=measure",
        "--profile",
        workspace.profile(),
        "--bin",
        program,
    ]);
    capture_stdout(command.arg("--").args(arguments))
}

/// Runs a program with the Python that has the compared packages and the staged wheel.
fn python(workspace: &Workspace, peers: &Path, program: &str) -> Result<String> {
    install_wheel(workspace, peers)?;
    let include = "import sysconfig; print(sysconfig.get_path('include'), end='')";
    let include = capture_stdout(workspace.command(peers).args(["-c", include]))?;
    let floor = compile_floor(workspace, "floor_python.so", include.as_ref())?;
    let mut command = workspace.command(peers);
    capture_stdout(command.args(["-P", program]).env("PYTHONPATH", floor.with_file_name("")))
}

/// Runs a program with the staged package, the compared packages and the floor.
fn node(workspace: &Workspace, program: &str) -> Result<String> {
    let peers = npm::install_tools(workspace, "bench")?;
    let include = peers.join("node_modules/node-api-headers/include");
    let floor = compile_floor(workspace, "floor_node.node", &include)?;
    let staged = workspace.staged_path("node");
    capture_stdout(workspace.command(tools::find_node()?).arg(program).args([staged, peers, floor]))
}

/// The Python with the clients and packages that are compared with copartition.
fn peers(workspace: &Workspace) -> Result<PathBuf> {
    let clients = ClientList::read(workspace)?;
    let requirements = Requirements::tool_group("bench").with([
        clients.pip_requirement("aiokafka")?,
        clients.pip_requirement("confluent-kafka")?,
        clients.pip_requirement("kafka-python")?,
    ]);
    virtualenv::create(
        workspace,
        "tools/bench-python",
        &tools::find_oldest_python()?,
        &requirements,
    )
}

/// Compiles `benches/FLOOR.c` into `target/bench/`: the same call, written by hand with as little
/// code as possible.
fn compile_floor(workspace: &Workspace, floor: &str, include: &Path) -> Result<PathBuf> {
    let library = workspace.target_path("bench").join(floor);
    // Makes the folder, and removes an old library, so that it is not used if the build fails.
    write(&library, "")?;
    let mut command = workspace.command(tools::find_c_compiler()?);
    command.args(["-O2", "-Wall", "-Wextra", "-Werror", "-shared", "-fPIC", "-I"]).arg(include);
    let source = Path::new("benches").join(floor).with_extension("c");
    workspace::run(command.arg(source).arg("-o").arg(&library))?;
    Ok(library)
}
