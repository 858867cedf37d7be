//! The test suites: their tools, the packages that they test, and the report.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{OnceLock, mpsc};
use std::thread;
use std::time::Instant;

use clap::ValueEnum;

use crate::clients::Clients;
use crate::steps::step;
use crate::tools::{self, MISSING};
use crate::workspace::{Result, Workspace, remove};
use crate::{
    broker, c, cli, columns, docs, go, install, java, lean, lint, node, oracle, parity, python,
    rust, surface, web,
};

/// A package that a suite tests: a folder of `target/stage/`, installed like by a user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Host {
    Bin,
    /// The command with live topics, which replaces the one without.
    BinWithTopics,
    C,
    Venv,
    Node,
}

impl Host {
    pub const ALL: &[Self] = &[Self::Bin, Self::C, Self::Venv, Self::Node];

    /// Removes the old version, builds and installs. After a failed build, tests then cannot use an
    /// old one by mistake.
    pub fn stage(self, workspace: &Workspace) -> Result {
        if self != Self::Venv {
            remove(&workspace.stage(self.folder()))?;
        }
        match self {
            Self::Bin => cli::stage(workspace),
            Self::BinWithTopics => cli::stage_with_topics(workspace),
            Self::C => c::stage(workspace),
            // The environment is kept, and the wheel in it replaced.
            Self::Venv => python::stage(workspace),
            Self::Node => node::stage(workspace),
        }
    }

    fn folder(self) -> &'static str {
        match self {
            Self::Bin | Self::BinWithTopics => "bin",
            Self::C => "c",
            Self::Venv => "venv",
            Self::Node => "node",
        }
    }

    pub fn what(self) -> &'static str {
        match self {
            Self::Bin => "the command, for files",
            Self::BinWithTopics => "the command, with live topics",
            Self::C => "the C library",
            Self::Venv => "the Python wheel",
            Self::Node => "the npm package",
        }
    }
}

/// A test suite that can be chosen with `--only`, in the order in which they start. After `Parity`
/// the long ones come first, so that none runs alone at the end. `Rust` is not among the first three: it keeps cargo busy for
/// minutes, and `Broker` would wait for its packages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Suite {
    /// Every language beside kafka-python, on the same keys. It runs first, and alone.
    Parity,
    /// Apache Kafka, started here, with real producers and consumers.
    Broker,
    /// The Python package's modules for Polars, DuckDB, pandas and Spark, and recipes for other
    /// tools.
    Columns,
    /// The real clients, run and compared.
    Oracle,
    /// `cargo test`: every crate, the generated files, the recorded outputs of the command.
    Rust,
    /// `cargo xtask lint`, then documentation, dependencies, workflows, and the core without its
    /// standard library.
    Lint,
    /// The Python package on every CPython found.
    Python,
    /// The Node.js package on every Node.js.
    Node,
    /// The jar, with kafka-clients 3 and 4, and its linters.
    Java,
    /// The Go modules, with the race detector and their linters.
    Go,
    /// Installs with each language's package managers and with CMake, from a checkout and a git URL.
    Install,
    /// Every snippet of the README and of the docs.
    Docs,
    /// The installed C library: compilers, valgrind, sanitizers, CMake; and librdkafka's callbacks.
    C,
    /// The command's pages in a browser, the manual, and completions in each shell.
    Shell,
    /// The lists of every host's public names, which may only grow.
    Surface,
    /// WebAssembly: the page in a browser, and the npm package with Vite, Deno, Bun and workerd. Only
    /// with `--all`, or if it is named: it needs a target of rustup.
    Web,
}

impl Suite {
    /// The tools that all its tests need, besides those of the README.
    fn needs(self) -> &'static [tools::Finder] {
        match self {
            Self::Rust | Self::Lint | Self::Python | Self::Node | Self::Surface => &[],
            Self::C | Self::Install => &[],
            Self::Web => &[tools::chromium, tools::wasm],
            Self::Java => &[tools::java],
            Self::Go => &[tools::go_compiler, tools::cc],
            // Go downloads the librdkafka of the command.
            Self::Broker => &[tools::java, tools::go_compiler],
            Self::Columns | Self::Docs | Self::Oracle | Self::Parity | Self::Shell => &[],
        }
    }

    /// The packages that it tests.
    fn hosts(self) -> &'static [Host] {
        match self {
            Self::Lint | Self::Shell | Self::Java | Self::Go | Self::Oracle => &[],
            // Its tests run the command from `target/debug`, which staging would replace meanwhile.
            Self::Rust => &[Host::Bin],
            Self::Web => &[Host::Bin],
            Self::C => &[Host::C],
            Self::Surface => &[Host::Bin, Host::C],
            Self::Python | Self::Columns => &[Host::Venv],
            Self::Node | Self::Install => &[Host::Node],
            Self::Parity | Self::Docs => Host::ALL,
            Self::Broker => &[Host::BinWithTopics, Host::C, Host::Venv, Host::Node],
        }
    }

    /// Returns how many tests passed.
    fn run(self, workspace: &Workspace, all: bool) -> Result<usize> {
        match self {
            Self::Parity => parity::test(workspace, all),
            Self::Rust => rust::test(workspace, all),
            Self::Lint => Ok(lint::sources(workspace, false, all)? + rust::audit(workspace, all)?),
            Self::C => c::test(workspace),
            Self::Shell => cli::test(workspace),
            Self::Surface => surface::test(workspace, "verify"),
            Self::Web => web::test(workspace, all),
            Self::Python => Ok(python::test(workspace, all)? + lean::test_python(workspace)?),
            Self::Columns => columns::test(workspace, all),
            Self::Node => Ok(node::test(workspace, all)? + lean::test_node(workspace, all)?),
            Self::Java => java::test(workspace),
            Self::Go => go::test(workspace, all),
            Self::Oracle => oracle::test(workspace, all),
            Self::Broker => broker::test(workspace, all),
            Self::Install => install::test(workspace, all),
            Self::Docs => docs::test(workspace),
        }
    }
}

/// Stages every package. Failures are reported after the others are staged.
pub fn stage(workspace: &Workspace) -> Result {
    let staged = Host::ALL.iter().map(|host| step(host.what(), || host.stage(workspace)));
    let mut why: Vec<String> = staged.filter_map(Result::err).collect();
    why.extend(step("clients for `npm test`", || node::peers(workspace, false)).err());
    if tools::java().is_ok() {
        why.extend(step("the jar", || java::stage(workspace)).err());
    }
    if why.is_empty() { Ok(()) } else { Err(why.join("\n")) }
}

/// Stages what the suites need, runs them and reports each as passed, failed or left out.
///
/// Tests without their tools are skipped; with `CI=true` that is a failure.
pub fn run(workspace: &Workspace, only: &[Suite], all: bool) -> Result {
    let suites = if only.is_empty() { Suite::value_variants() } else { only };
    let (mut ready, mut left_out) = (Vec::new(), Vec::new());
    for suite in suites.iter().filter(|suite| **suite != Suite::Web || all || !only.is_empty()) {
        match tools::all_of(suite.needs()) {
            Ok(()) => ready.push(*suite),
            Err(why) => left_out.push((*suite, why)),
        }
    }
    let staged = Staged::new(&ready);
    let run = |suite: Suite| {
        let started = Instant::now();
        let staging = suite.hosts().iter().try_for_each(|host| staged.get(*host, workspace));
        let passed = staging.and_then(|()| suite.run(workspace, all));
        let (seconds, missing) = (started.elapsed().as_secs(), tools::take_missing());
        Outcome { suite, seconds, passed, missing }
    };
    let (mut passed, mut failed, mut is_partial) = (0, 0, false);
    let mut report = |Outcome { suite, seconds, passed: outcome, missing }| {
        let name = suite.to_possible_value().map_or(String::new(), |it| it.get_name().to_owned());
        match outcome {
            Ok(tests) => {
                passed += 1;
                println!("{seconds:4} s  {name:8} {tests:6} tests passed");
                if !missing.is_empty() {
                    is_partial = true;
                    println!("{:17}others left out, {MISSING}{}", "", missing.join(", "));
                }
            }
            // Some of its tests need more tools than the suite itself.
            Err(why) if why.starts_with(MISSING) => left_out.push((suite, why)),
            Err(why) => {
                failed += 1;
                println!("{seconds:4} s  {name:8} FAILED\n{why}");
            }
        }
    };
    let needs_jars = ready.contains(&Suite::Oracle) || ready.contains(&Suite::Broker);
    let clients = Clients::read(workspace)?;
    thread::scope(|threads| {
        if needs_jars {
            threads.spawn(|| clients.download_jars(workspace, all));
        }
        let (first, others): (Vec<_>, Vec<_>) = ready.iter().partition(|it| **it == Suite::Parity);
        first.into_iter().map(run).for_each(&mut report);
        side_by_side(&others, run, report);
    });
    for (suite, why) in &left_out {
        println!("        {:8} left out, {why}", format!("{suite:?}").to_lowercase());
    }
    println!("\n{passed} passed, {failed} failed, {} skipped", left_out.len());
    match failed > 0 || (tools::is_ci() && (is_partial || !left_out.is_empty())) {
        true => Err("not every suite passed".into()),
        false => Ok(()),
    }
}

/// How a suite ended.
struct Outcome {
    suite: Suite,
    seconds: u64,
    /// How many tests passed.
    passed: Result<usize>,
    /// The tools for lack of which some of its tests did not run.
    missing: Vec<String>,
}

/// The packages that suites test: the first suite that needs one builds it, and others wait.
struct Staged {
    with_topics: bool,
    outcomes: [OnceLock<bool>; Host::ALL.len()],
}

impl Staged {
    fn new(suites: &[Suite]) -> Self {
        let with_topics = suites.iter().any(|suite| suite.hosts().contains(&Host::BinWithTopics));
        Self { with_topics, outcomes: Default::default() }
    }

    fn get(&self, host: Host, workspace: &Workspace) -> Result {
        let host = if host == Host::Bin && self.with_topics { Host::BinWithTopics } else { host };
        let at = Host::ALL.iter().position(|other| other.folder() == host.folder());
        let outcome = self.outcomes[at.unwrap_or(0)].get_or_init(|| {
            let outcome = step(host.what(), || host.stage(workspace));
            outcome.map_err(|why| eprintln!("{why}")).is_ok()
        });
        if *outcome { Ok(()) } else { Err(format!("{} could not be built", host.what())) }
    }
}

/// Runs one suite more at a time than there are processors, since most use only one, and wait for
/// downloads and for Kafka. Reports each when it ends.
fn side_by_side(
    suites: &[Suite],
    run: impl Fn(Suite) -> Outcome + Sync,
    report: impl FnMut(Outcome),
) {
    let (run, next) = (&run, &AtomicUsize::new(0));
    let (ended, outcomes) = mpsc::channel();
    thread::scope(|threads| {
        for _ in 0..=thread::available_parallelism().map_or(1, usize::from) {
            let ended = ended.clone();
            threads.spawn(move || {
                while let Some(suite) = suites.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let _ = ended.send(run(*suite));
                }
            });
        }
        drop(ended);
        outcomes.into_iter().for_each(report);
    });
}
