//! The test suites: their tools, the packages that they test, and the report.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{OnceLock, mpsc};
use std::thread;
use std::time::Instant;

use clap::ValueEnum;

use crate::clients::ClientList;
use crate::scope::Scope;
use crate::steps::{announce, run_step};
use crate::tools::{self, MISSING};
use crate::workspace::{Result, Workspace, remove_directory};
use crate::{
    broker, c, cli, columns, docs, go, install, java, lean, lint, node, oracle, parity, python,
    rust, surface, wasm, web,
};

/// A package that a suite tests: a folder of `target/stage/`, installed like by a user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StagedPackage {
    Bin,
    /// The command with live topics, which replaces the one without.
    BinWithTopics,
    C,
    Venv,
    Node,
}

impl StagedPackage {
    pub const ALL: &[Self] = &[Self::Bin, Self::C, Self::Venv, Self::Node];

    /// Removes the old version, builds and installs. After a failed build, tests then cannot use an
    /// old one by mistake.
    pub fn stage(self, workspace: &Workspace) -> Result {
        if self != Self::Venv {
            remove_directory(&workspace.staged_path(self.folder()))?;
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

    fn stage_as_step(self, workspace: &Workspace) -> Result {
        run_step(&format!("building {}", self.what()), || self.stage(workspace))
    }

    fn folder(self) -> &'static str {
        match self {
            Self::Bin | Self::BinWithTopics => "bin",
            Self::C => "c",
            Self::Venv => "venv",
            Self::Node => "node",
        }
    }

    fn what(self) -> &'static str {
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
    /// The Python package's modules for Polars, DuckDB and pandas, and recipes for other tools; with
    /// `--all`, also Spark.
    Columns,
    /// The real clients, run and compared. `--full` leaves it out; `--all` adds their old versions.
    Oracle,
    /// `cargo test`: every crate, the generated files, the recorded outputs of the command.
    Rust,
    /// Installs with each language's package managers and with CMake, from a checkout and a git URL.
    Install,
    /// WebAssembly: the page in a browser, and the npm package with Vite, Deno, Bun and workerd.
    Web,
    /// `cargo xtask lint`, then documentation, dependencies, workflows, and the core without its
    /// standard library.
    Lint,
    /// The Python package; with `--full`, on the oldest and the newest CPython.
    Python,
    /// The Node.js package; with `--full`, also on the newest Node.js.
    Node,
    /// The jar, with kafka-clients 3 and 4, and its linters.
    Java,
    /// The Go modules, with the race detector and their linters.
    Go,
    /// Every snippet of the README and of the docs.
    Docs,
    /// The installed C library: compilers, valgrind, sanitizers, CMake; and librdkafka's callbacks.
    C,
    /// The command's pages in a browser, the manual, and completions in each shell.
    Shell,
    /// The lists of every host's public names, which may only grow.
    Surface,
}

impl Suite {
    /// The suites of [`Scope::Quick`].
    const QUICK: [Self; 5] = [Self::Parity, Self::C, Self::Python, Self::Node, Self::Rust];

    /// Returns the suites that run if none is named.
    fn default_for(scope: Scope) -> Vec<Self> {
        let all = Self::value_variants().iter().copied();
        match scope {
            Scope::Quick => Self::QUICK.into(),
            // The clients are pinned, and the other suites compare with their recorded answers.
            Scope::Named | Scope::Full => all.filter(|suite| *suite != Self::Oracle).collect(),
            Scope::All => all.collect(),
        }
    }

    fn name(self) -> String {
        self.to_possible_value().map_or(String::new(), |it| it.get_name().to_owned())
    }

    /// The tools that all its tests need, besides those of the README.
    fn required_tools(self) -> &'static [tools::Finder] {
        match self {
            Self::Rust | Self::Lint | Self::Python | Self::Node | Self::Surface => &[],
            Self::C | Self::Install => &[],
            Self::Web => &[tools::chromium, wasm::toolchain],
            Self::Java => &[tools::find_java],
            Self::Go => &[tools::find_go, tools::find_c_compiler],
            // Go downloads the librdkafka of the command.
            Self::Broker => &[tools::find_java, tools::find_go],
            Self::Columns | Self::Docs | Self::Oracle | Self::Parity | Self::Shell => &[],
        }
    }

    /// The packages that it tests.
    fn required_packages(self, scope: Scope) -> &'static [StagedPackage] {
        match self {
            // A quick run does not stage the CLI.
            Self::Parity if scope == Scope::Quick => {
                &[StagedPackage::C, StagedPackage::Venv, StagedPackage::Node]
            }
            Self::Rust if scope == Scope::Quick => &[],
            Self::Lint | Self::Shell | Self::Java | Self::Go | Self::Oracle => &[],
            // Its tests run the command from `target/debug`, which staging would replace meanwhile.
            Self::Rust => &[StagedPackage::Bin],
            Self::Web => &[StagedPackage::Bin],
            Self::C => &[StagedPackage::C],
            Self::Surface => &[StagedPackage::Bin, StagedPackage::C],
            Self::Python | Self::Columns => &[StagedPackage::Venv],
            Self::Node | Self::Install => &[StagedPackage::Node],
            Self::Parity | Self::Docs => StagedPackage::ALL,
            Self::Broker => &[
                StagedPackage::BinWithTopics,
                StagedPackage::C,
                StagedPackage::Venv,
                StagedPackage::Node,
            ],
        }
    }

    /// Returns how many tests passed.
    fn run(self, workspace: &Workspace, scope: Scope) -> Result<usize> {
        let all = scope == Scope::All;
        match self {
            Self::Parity => parity::test(workspace, scope),
            Self::Rust => rust::test(workspace, scope),
            Self::Lint => Ok(lint::sources(workspace, false, all)? + rust::audit(workspace, all)?),
            Self::C => c::test(workspace, scope),
            Self::Shell => cli::test(workspace),
            Self::Surface => surface::test(workspace, "verify"),
            Self::Web => web::test(workspace),
            Self::Python if scope == Scope::Quick => python::test(workspace, scope),
            Self::Python => Ok(python::test(workspace, scope)? + lean::test_python(workspace)?),
            Self::Columns => columns::test(workspace, all),
            Self::Node if scope == Scope::Quick => node::test(workspace, scope),
            Self::Node => Ok(node::test(workspace, scope)? + lean::test_node(workspace)?),
            Self::Java => java::test(workspace),
            Self::Go => go::test(workspace, scope),
            Self::Oracle => oracle::test(workspace, all),
            Self::Broker => broker::test(workspace, all),
            Self::Install => install::test(workspace, all),
            Self::Docs => docs::test(workspace),
        }
    }
}

/// Stages every package. Failures are reported after the others are staged.
pub fn stage(workspace: &Workspace) -> Result {
    let staged = StagedPackage::ALL.iter().map(|host| host.stage_as_step(workspace));
    let mut why: Vec<String> = staged.filter_map(Result::err).collect();
    if tools::find_java().is_ok() {
        why.extend(run_step("the jar", || java::stage(workspace)).err());
    }
    if why.is_empty() { Ok(()) } else { Err(why.join("\n")) }
}

/// Stages what the suites need, runs them and reports each as passed, failed or left out.
///
/// Tests without their tools are skipped; with `CI=true` that is a failure.
pub fn run(workspace: &Workspace, only: &[Suite], scope: Scope) -> Result {
    let suites = if only.is_empty() { Suite::default_for(scope) } else { only.to_vec() };
    let (mut ready, mut left_out) = (Vec::new(), Vec::new());
    for suite in &suites {
        match tools::require_all(suite.required_tools()) {
            Ok(()) => ready.push(*suite),
            Err(why) => left_out.push((*suite, why)),
        }
    }
    let staged = Staged::new(&ready, scope);
    let run = |suite: Suite| {
        let started = Instant::now();
        let staging = staged.get_all(suite.required_packages(scope), workspace);
        let passed = staging.and_then(|()| {
            announce(&format!("running the suite {}", suite.name()));
            suite.run(workspace, scope)
        });
        let (seconds, missing) = (started.elapsed().as_secs(), tools::take_missing());
        Outcome { suite, seconds, passed, missing }
    };
    let (mut passed, mut failed, mut is_partial) = (0, Vec::new(), false);
    let mut report = |Outcome { suite, seconds, passed: outcome, missing }| {
        let name = suite.name();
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
                println!("{seconds:4} s  {name:8} FAILED\n{why}");
                failed.push(name);
            }
        }
    };
    let needs_jars = ready.contains(&Suite::Oracle) || ready.contains(&Suite::Broker);
    let clients = ClientList::read(workspace)?;
    thread::scope(|threads| {
        if needs_jars {
            threads.spawn(|| clients.download_jars(workspace, scope == Scope::All));
        }
        let (first, others): (Vec<_>, Vec<_>) = ready.iter().partition(|it| **it == Suite::Parity);
        first.into_iter().map(run).for_each(&mut report);
        run_in_parallel(&others, run, report);
    });
    for (suite, why) in &left_out {
        println!("        {:8} left out, {why}", suite.name());
    }
    println!("\n{passed} passed, {} failed, {} skipped", failed.len(), left_out.len());
    if scope == Scope::Quick {
        println!("\n{}\n`--all` also adds the suite oracle and the slow tests.", added_by_full());
    }
    if !failed.is_empty() {
        return Err(format!("these suites failed: {}", failed.join(", ")));
    }
    match tools::is_ci() && (is_partial || !left_out.is_empty()) {
        true => Err("tests were left out, and with CI=true all must run".into()),
        false => Ok(()),
    }
}

/// Returns the last lines of a quick run.
fn added_by_full() -> String {
    let others =
        Suite::default_for(Scope::Full).into_iter().filter(|suite| !Suite::QUICK.contains(suite));
    [
        "`cargo xtask test --full` adds what this run left out:",
        &format!("the suites {}", others.map(Suite::name).collect::<Vec<_>>().join(", ")),
        "parity of the CLI, Java and Go, and parity with kafka-python 2",
        "more seeds and larger inputs in the Rust tests",
        "type checkers, and the packages without the topic analysis functions",
        "other versions of Python and Node.js, bundlers, and copartition-rdkafka",
    ]
    .join("\n  - ")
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
    outcomes: [OnceLock<Result>; StagedPackage::ALL.len()],
}

impl Staged {
    fn new(suites: &[Suite], scope: Scope) -> Self {
        let with_topics = suites
            .iter()
            .any(|suite| suite.required_packages(scope).contains(&StagedPackage::BinWithTopics));
        Self { with_topics, outcomes: Default::default() }
    }

    /// Stages the packages concurrently, so that downloading and packing overlap with compiling.
    fn get_all(&self, hosts: &[StagedPackage], workspace: &Workspace) -> Result {
        thread::scope(|threads| {
            let handles: Vec<_> =
                hosts.iter().map(|host| threads.spawn(|| self.get(*host, workspace))).collect();
            for handle in handles {
                handle.join().map_err(|_| "a staging thread panicked")??;
            }
            Ok(())
        })
    }

    fn get(&self, host: StagedPackage, workspace: &Workspace) -> Result {
        let host = if host == StagedPackage::Bin && self.with_topics {
            StagedPackage::BinWithTopics
        } else {
            host
        };
        let at = StagedPackage::ALL.iter().position(|other| other.folder() == host.folder());
        let outcome = self.outcomes[at.unwrap_or(0)].get_or_init(|| {
            host.stage_as_step(workspace).map_err(|why| {
                if why.starts_with(MISSING) {
                    return why;
                }
                eprintln!("{why}");
                format!("{} could not be built", host.what())
            })
        });
        outcome.clone()
    }
}

/// Runs one suite more at a time than there are processors, since most use only one, and wait for
/// downloads and for Kafka. Reports each when it ends.
fn run_in_parallel(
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quick_run_runs_or_names_every_suite_of_ci() {
        let (quick, last_lines) = (Suite::default_for(Scope::Quick), added_by_full());
        let named = last_lines.lines().find(|line| line.contains("the suites")).unwrap_or_default();
        for suite in Suite::default_for(Scope::Full) {
            let is_named = named.split([' ', ',']).any(|word| word == suite.name());
            assert_ne!(quick.contains(&suite), is_named, "{suite:?}");
        }
    }

    #[test]
    fn the_workflow_runs_each_suite_of_ci_in_exactly_one_job() {
        let workflow = include_str!("../../../.github/workflows/ci.yml");
        let jobs = workflow.split("suites: \"").skip(1).filter_map(|rest| rest.split('"').next());
        let mut listed: Vec<&str> = jobs.flat_map(|suites| suites.split(',')).collect();
        let mut expected: Vec<String> =
            Suite::default_for(Scope::Full).into_iter().map(Suite::name).collect();
        listed.sort_unstable();
        expected.sort_unstable();
        assert_eq!(listed, expected);
    }

    #[test]
    fn a_quick_run_needs_no_other_tool_and_stages_no_command() {
        for suite in Suite::default_for(Scope::Quick) {
            assert!(suite.required_tools().is_empty(), "{suite:?}");
            assert!(
                suite.required_packages(Scope::Quick).iter().all(|it| it.folder() != "bin"),
                "{suite:?}"
            );
        }
    }

    #[test]
    fn ci_leaves_only_the_oracle_to_all_and_runs_every_version_of_a_named_suite() {
        let mut suites = Suite::default_for(Scope::All);
        assert_eq!(suites, Suite::value_variants());
        suites.retain(|suite| *suite != Suite::Oracle);
        assert_eq!(Suite::default_for(Scope::new(false, true, false)), suites);
        assert_eq!(Scope::new(true, true, false), Scope::Full);
    }
}
