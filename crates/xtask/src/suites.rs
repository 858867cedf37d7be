//! `cargo xtask test`: defines the test suites, runs them in parallel, and prints the report.
//!
//! Each [`Suite`] names the tools that it requires and the [staged packages](crate::staging) that
//! it tests. The code that runs a suite's tests is in a separate module, such as [`python`].

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;
use std::time::Instant;

use clap::ValueEnum;

use crate::clients::ClientList;
use crate::error::{Error, Result};
use crate::scope::Scope;
use crate::staging::{StagedPackage, StagingCache};
use crate::steps::announce;
use crate::workspace::Workspace;
use crate::{
    broker, c, cli, columns, copier, docs, go, install, java, lean, lint, node, oracle, parity,
    python, rust, tools, wasm, web,
};

/// A test suite that can be selected with `--only`.
///
/// With `--full`, suites start in this order. After `Parity` the long ones come first, so that none
/// is still running by itself at the end. `Rust` is not among the first three, because it keeps
/// cargo busy for minutes, and `Broker` would have to wait for its packages to be built.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Suite {
    /// Compares every language with kafka-python on the same keys. Runs before all other suites.
    Parity,
    /// Tests the drop-ins, logins, the topic copier and the printed steps on a local Apache Kafka.
    Broker,
    /// Tests the CLI's commands, the schema registry, the plain clients and the JVM's frameworks on
    /// a local Apache Kafka. Not part of `--full`.
    Live,
    /// Runs the tools' slow Rust tests and their full seed counts, optimized. Not part of `--full`.
    Scale,
    /// Tests the Python package's modules for Polars, DuckDB and pandas, and the recipes for other
    /// tools. `--all` adds Spark, Ray, Dask, chDB and PyInstaller.
    Columns,
    /// Runs the real Kafka clients, and compares their results with ours. Not part of `--full`.
    /// `--all` adds their old versions.
    Oracle,
    /// Runs `cargo test` for every crate, which includes generated files and the CLI's snapshots.
    /// The plain command tests only the core and the C binding.
    Rust,
    /// Installs from a checkout and a git URL, with each language's package managers and CMake.
    Install,
    /// Tests WebAssembly: the web page in a browser, and the npm package with Vite, Deno, Bun and
    /// workerd. Not part of `--full`.
    Web,
    /// Runs `cargo xtask lint`, then checks rustdoc, dependencies, workflows and the no_std build.
    Lint,
    /// Tests the Python package, also optimized. `--full` uses the oldest and the newest CPython.
    Python,
    /// Tests the Node.js package, also optimized. `--full` adds its WebAssembly fallback, bundlers
    /// and the clients on librdkafka.
    Node,
    /// Tests the jar with kafka-clients 3 and 4, and runs its linters.
    Java,
    /// Tests the Go modules, also with the race detector, and runs their linters.
    Go,
    /// Tests the topic copier without a broker.
    Copier,
    /// Runs every code snippet in the README and the docs.
    Docs,
    /// Tests the installed C library (compilers, valgrind, sanitizers, CMake) and the librdkafka
    /// callbacks.
    C,
    /// Tests the CLI's HTML reports in a browser, its man pages, and its completions in each shell.
    Shell,
}

impl Suite {
    /// The suites of [`Scope::Quick`].
    const QUICK: [Self; 5] = [Self::Parity, Self::C, Self::Python, Self::Node, Self::Rust];

    /// The suites that [`Scope::Full`] omits. The clients of `Oracle` are pinned, and the other suites
    /// compare with their recorded results. The rest are the slowest checks of the optional tools.
    const NOT_IN_FULL: [Self; 4] = [Self::Oracle, Self::Scale, Self::Live, Self::Web];

    /// Returns the suites that run without `--only`.
    fn default_for(scope: Scope) -> Vec<Self> {
        let all = Self::value_variants().iter().copied();
        match scope {
            Scope::Quick => Self::QUICK.into(),
            Scope::Named | Scope::Full => {
                all.filter(|suite| !Self::NOT_IN_FULL.contains(suite)).collect()
            }
            Scope::All => all.collect(),
        }
    }

    /// Returns the suite's name for `--only`.
    fn name(self) -> String {
        self.to_possible_value().map_or(String::new(), |value| value.get_name().to_owned())
    }

    /// Returns the tools without which the whole suite is skipped. The prerequisites that the
    /// README lists are checked before.
    fn required_tools(self) -> &'static [tools::Finder] {
        match self {
            Self::Web => &[tools::find_chromium, wasm::find_toolchain],
            Self::Java => &[tools::find_java],
            Self::Go => &[tools::find_go, tools::find_c_compiler],
            // Go downloads the prebuilt librdkafka that the CLI links.
            Self::Broker | Self::Live => &[tools::find_java, tools::find_go],
            Self::C
            | Self::Columns
            | Self::Copier
            | Self::Docs
            | Self::Install
            | Self::Lint
            | Self::Node
            | Self::Oracle
            | Self::Parity
            | Self::Python
            | Self::Rust
            | Self::Scale
            | Self::Shell => &[],
        }
    }

    /// Returns the packages that must be staged before the suite starts.
    fn required_packages(self, scope: Scope) -> &'static [StagedPackage] {
        use StagedPackage::{C, Cli, CliWithKafka, Copier, Node, Python};

        match self {
            // A quick run does not stage the CLI.
            Self::Parity if scope == Scope::Quick => &[C, Python, Node],
            Self::Rust if scope == Scope::Quick => &[],
            Self::Lint | Self::Shell | Self::Java | Self::Go | Self::Oracle | Self::Scale => &[],
            // The Rust tests run the CLI from `target/debug`. They wait for staging, which would
            // otherwise replace that executable while they use it.
            Self::Rust => &[Cli],
            Self::Web => &[Cli],
            Self::C => &[C],
            Self::Python | Self::Columns => &[Python],
            Self::Node | Self::Install => &[Node],
            Self::Copier => &[Python, Copier],
            Self::Parity | Self::Docs => &[Cli, C, Python, Node],
            Self::Broker | Self::Live => &[CliWithKafka, C, Python, Copier, Node],
        }
    }

    /// Stages the packages that the suite requires, and then runs its tests.
    fn stage_and_run(self, workspace: &Workspace, scope: Scope, cache: &StagingCache) -> Outcome {
        let started = Instant::now();
        let result = cache.stage(self.required_packages(scope), workspace).and_then(|()| {
            announce(&format!("running the suite {}", self.name()));
            self.run(workspace, scope)
        });
        let seconds = started.elapsed().as_secs();
        Outcome { suite: self, seconds, result, missing_tools: tools::take_missing() }
    }

    /// Runs the suite's tests, and returns how many passed.
    fn run(self, workspace: &Workspace, scope: Scope) -> Result<usize> {
        let all = scope == Scope::All;
        match self {
            Self::Parity => parity::test(workspace, scope),
            Self::Rust => rust::test(workspace, scope),
            Self::Scale => rust::test_at_scale(workspace, all),
            Self::Lint => Ok(lint::check_sources(workspace, false, all)? + rust::audit(workspace)?),
            Self::C => c::test(workspace, scope),
            Self::Shell => cli::test(workspace),
            Self::Web => web::test(workspace),
            Self::Python if scope == Scope::Quick => python::test(workspace, scope),
            Self::Python => Ok(python::test(workspace, scope)? + lean::test_python(workspace)?),
            Self::Columns => columns::test(workspace, all),
            Self::Node if scope == Scope::Quick => node::test(workspace, scope),
            Self::Node => Ok(node::test(workspace, scope)? + lean::test_node(workspace)?),
            Self::Copier => copier::test(workspace),
            Self::Java => java::test(workspace),
            Self::Go => go::test(workspace, scope),
            Self::Oracle => oracle::test(workspace, all),
            Self::Broker => broker::test(workspace, all),
            Self::Live => broker::test_live(workspace, all),
            Self::Install => install::test(workspace, all),
            Self::Docs => docs::test(workspace, scope),
        }
    }
}

/// Runs the suites in `only`, or else the scope's default suites, and prints the report.
///
/// Tests whose optional tools are missing are skipped. [`Report::verdict`] says when that fails.
pub fn run(workspace: &Workspace, only: &[Suite], scope: Scope) -> Result {
    tools::require_prerequisites()?;
    let selected = if only.is_empty() { Suite::default_for(scope) } else { only.to_vec() };
    let mut report = Report::default();
    let mut runnable = Vec::new();
    for suite in selected {
        match tools::require_all(suite.required_tools()) {
            Ok(()) => runnable.push(suite),
            Err(error) => report.skipped.push((suite, error)),
        }
    }

    let needs_kafka = runnable
        .iter()
        .any(|suite| suite.required_packages(scope).contains(&StagedPackage::CliWithKafka));
    let needs_jars = needs_kafka || runnable.contains(&Suite::Oracle);
    let cache = StagingCache::new(needs_kafka);
    let clients = ClientList::read(workspace)?;

    let run_suite = |suite: Suite| suite.stage_and_run(workspace, scope, &cache);
    let (parity, others): (Vec<Suite>, Vec<Suite>) =
        runnable.iter().partition(|suite| **suite == Suite::Parity);
    thread::scope(|threads| {
        if needs_jars {
            threads.spawn(|| clients.prefetch_jars(workspace, scope == Scope::All));
        }
        for suite in parity {
            report.add(run_suite(suite));
        }
        run_in_parallel(&others, run_suite, &mut report);
    });

    report.print_totals(scope);
    report.verdict(only, scope, tools::is_ci())
}

/// Runs suites on worker threads, and adds each outcome to `report` as soon as it is known.
///
/// There is one more worker than there are CPUs, because most suites use only one CPU, and spend
/// time waiting for downloads and for Kafka.
fn run_in_parallel(
    suites: &[Suite],
    run_suite: impl Fn(Suite) -> Outcome + Sync,
    report: &mut Report,
) {
    let worker_count = thread::available_parallelism().map_or(1, usize::from) + 1;
    let run_suite = &run_suite;
    let next_index = &AtomicUsize::new(0);
    let (sender, receiver) = mpsc::channel();

    thread::scope(|threads| {
        for _ in 0..worker_count {
            let sender = sender.clone();
            threads.spawn(move || {
                while let Some(suite) = suites.get(next_index.fetch_add(1, Ordering::Relaxed)) {
                    let _ = sender.send(run_suite(*suite));
                }
            });
        }
        drop(sender);
        for outcome in receiver {
            report.add(outcome);
        }
    });
}

/// The result of running one suite.
struct Outcome {
    suite: Suite,
    /// The duration, including the time spent on staging.
    seconds: u64,
    /// The number of tests that passed, or the error that stopped the suite.
    result: Result<usize>,
    /// The missing tools for which some of the suite's tests were skipped.
    missing_tools: Vec<String>,
}

/// The results of the suites that have ended so far.
#[derive(Default)]
struct Report {
    passed_count: usize,
    /// The names of the suites that failed.
    failed: Vec<String>,
    /// The skipped suites, each with the error that names its missing tools.
    skipped: Vec<(Suite, Error)>,
    /// Whether a suite passed, but skipped some of its tests.
    has_skipped_tests: bool,
}

impl Report {
    /// Records an outcome and prints it. [`Self::print_totals`] prints the skipped suites.
    fn add(&mut self, Outcome { suite, seconds, result, missing_tools }: Outcome) {
        let name = suite.name();
        match result {
            Ok(tests) => {
                self.passed_count += 1;
                println!("{seconds:4} s  {name:8} {tests:6} tests passed");
                if !missing_tools.is_empty() {
                    self.has_skipped_tests = true;
                    println!("{:17}others left out, missing: {}", "", missing_tools.join(", "));
                }
            }
            // A suite can turn out to need more than its `required_tools`.
            Err(error) if error.is_missing_tool() => self.skipped.push((suite, error)),
            Err(error) => {
                println!("{seconds:4} s  {name:8} FAILED\n{error}");
                self.failed.push(name);
            }
        }
    }

    /// Prints the skipped suites and the totals.
    fn print_totals(&self, scope: Scope) {
        let Self { passed_count, failed, skipped, .. } = self;
        for (suite, error) in skipped {
            println!("        {:8} left out, {error}", suite.name());
        }
        println!("\n{passed_count} passed, {} failed, {} skipped", failed.len(), skipped.len());
        if scope == Scope::Quick {
            println!(
                "\n{}\n`--all` also adds the suites oracle, scale, live and web, and the slowest tests.",
                quick_footer()
            );
        }
    }

    /// Returns the result of the whole run.
    ///
    /// The suites of a quick run, and those named in `only`, must have run. In CI, `--full` and
    /// `--all` must not skip a single test.
    fn verdict(&self, only: &[Suite], scope: Scope, is_ci: bool) -> Result {
        if !self.failed.is_empty() {
            return Err(format!("these suites failed: {}", self.failed.join(", ")).into());
        }
        for (suite, error) in &self.skipped {
            if Suite::QUICK.contains(suite) || only.contains(suite) {
                return Err(format!("the suite {} could not run, {error}", suite.name()).into());
            }
        }
        if is_ci && scope >= Scope::Full && (self.has_skipped_tests || !self.skipped.is_empty()) {
            return Err("tests were left out, and with CI=true all must run".into());
        }
        Ok(())
    }
}

/// Returns the text that ends a quick run: a list of what `--full` would add.
fn quick_footer() -> String {
    let added_suites: Vec<String> = Suite::default_for(Scope::Full)
        .into_iter()
        .filter(|suite| !Suite::QUICK.contains(suite))
        .map(Suite::name)
        .collect();
    [
        "`cargo xtask test --full` adds what this run left out:",
        &format!("the suites {}", added_suites.join(", ")),
        "parity of the CLI, Java and Go, and parity with kafka-python 2",
        "the Rust tests of the tools (also with `--only rust`)",
        "type checkers, and optimized packages without the topic analysis functions",
        "other versions of Python, Node.js on WebAssembly, bundlers, and copartition-rdkafka",
    ]
    .join("\n  - ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quick_run_either_runs_each_ci_suite_or_lists_it_in_the_footer() {
        let quick_suites = Suite::default_for(Scope::Quick);
        let footer = quick_footer();
        let list = footer.lines().find(|line| line.contains("the suites")).unwrap_or_default();
        for suite in Suite::default_for(Scope::Full) {
            let is_listed = list.split([' ', ',']).any(|word| word == suite.name());
            assert_ne!(quick_suites.contains(&suite), is_listed, "{suite:?}");
        }
    }

    #[test]
    fn workflow_runs_each_suite_except_oracle_in_exactly_one_job() {
        let workflow = include_str!("../../../.github/workflows/ci.yml");
        let jobs = workflow.split("suites: \"").skip(1).filter_map(|rest| rest.split('"').next());
        let mut listed: Vec<&str> = jobs.flat_map(|suites| suites.split(',')).collect();
        let mut expected: Vec<String> =
            Suite::default_for(Scope::All).into_iter().map(Suite::name).collect();
        expected.retain(|name| name != "oracle");
        listed.sort_unstable();
        expected.sort_unstable();
        assert_eq!(listed, expected);
    }

    #[test]
    fn quick_run_needs_no_extra_tools_and_does_not_stage_the_cli() {
        for suite in Suite::default_for(Scope::Quick) {
            let packages = suite.required_packages(Scope::Quick);
            assert!(suite.required_tools().is_empty(), "{suite:?}");
            assert!(packages.iter().all(|package| package.directory() != "bin"), "{suite:?}");
        }
    }

    #[test]
    fn skipped_suite_fails_the_run_if_it_tests_a_library_or_was_named() {
        let skipping = |suite| Report {
            skipped: vec![(suite, Error::missing_tool("a tool"))],
            ..Report::default()
        };
        for suite in Suite::QUICK {
            assert!(skipping(suite).verdict(&[], Scope::Quick, false).is_err(), "{suite:?}");
            assert!(skipping(suite).verdict(&[], Scope::Full, false).is_err(), "{suite:?}");
        }
        assert!(skipping(Suite::Go).verdict(&[Suite::Go], Scope::Named, false).is_err());
        assert!(skipping(Suite::Go).verdict(&[], Scope::Full, false).is_ok());
        assert!(skipping(Suite::Go).verdict(&[], Scope::Full, true).is_err());
    }

    #[test]
    fn skipped_tests_fail_only_a_full_run_in_ci() {
        let report = Report { has_skipped_tests: true, ..Report::default() };
        for scope in [Scope::Quick, Scope::Named, Scope::Full, Scope::All] {
            assert!(report.verdict(&[], scope, false).is_ok(), "{scope:?}");
            assert_eq!(report.verdict(&[], scope, true).is_err(), scope >= Scope::Full);
        }
    }

    #[test]
    fn full_scope_omits_only_four_suites_and_also_applies_to_named_suites() {
        let mut suites = Suite::default_for(Scope::All);
        assert_eq!(suites, Suite::value_variants());
        suites.retain(|suite| !["oracle", "scale", "live", "web"].contains(&&*suite.name()));
        assert_eq!(Suite::default_for(Scope::new(false, true, false)), suites);
        assert_eq!(Scope::new(true, true, false), Scope::Full);
    }
}
