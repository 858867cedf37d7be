//! `cargo xtask lint`: runs the formatters, linters and type checkers for Rust, Python and
//! JavaScript.
//!
//! For Java and Go it only runs the formatters. Their linters need a build, so they are part of the
//! `java` and `go` suites.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use crate::error::{Error, Result, fail_if_any};
use crate::files::read;
use crate::process::{self, capture_stdout};
use crate::tool_versions::ToolVersions;
use crate::workspace::Workspace;
use crate::{go, maven, npm, python, rust, tools, unlinted, virtualenv};

const PYTHON_EXTENSIONS: &[&str] = &["py", "pyi"];
const JAVASCRIPT_EXTENSIONS: &[&str] = &["js", "cjs", "mjs"];
const TYPESCRIPT_EXTENSIONS: &[&str] = &["ts", "cts", "mts"];

/// Runs [`check_sources`], and prints the missing tools for which checks were skipped.
pub fn run(workspace: &Workspace, fix: bool, all: bool) -> Result {
    let result = check_sources(workspace, fix, all);
    for tool in tools::take_missing() {
        println!("some checks were left out, missing: {tool}");
    }
    result.map(drop)
}

/// Runs every check, even after one has failed, and returns how many commands ran.
///
/// With `fix`, the tools rewrite what they can. `all` adds Clippy for the WebAssembly builds.
pub fn check_sources(workspace: &Workspace, fix: bool, all: bool) -> Result<usize> {
    let mut files = BTreeSet::new();
    collect_files(workspace, "", &mut files)?;
    let problems = unlinted::check_and_exclude(workspace, &mut files)?;
    let mut errors: Vec<Error> = problems.into_iter().map(Error::from).collect();

    // Each file opts in to type checking, because tsc's `checkJs` would also report errors in the
    // unlinted files that it imports.
    for file in exclude_tests(&select_files(&files, JAVASCRIPT_EXTENSIONS)) {
        if !read(&workspace.path(file))?.lines().take(2).any(|line| line == "// @ts-check") {
            errors
                .push(format!("{file}: tsc skips this file: begin it with `// @ts-check`").into());
        }
    }

    let mut commands = python_commands(workspace, &select_files(&files, PYTHON_EXTENSIONS), fix)?;
    let scripts = select_files(&files, &[JAVASCRIPT_EXTENSIONS, TYPESCRIPT_EXTENSIONS].concat());
    commands.extend(javascript_commands(workspace, &scripts, fix)?);
    if tools::find_optional(tools::find_java).is_some() {
        commands.extend(java_format_command(workspace, &select_files(&files, &["java"]), fix)?);
    }
    if tools::find_optional(tools::find_go).is_some() {
        errors.extend(run_gofmt(workspace, &select_files(&files, &["go"]), fix).err());
    }
    commands.extend(rust::lint_commands(workspace, fix, all)?);

    for command in &mut commands {
        errors.extend(process::run(command).err());
    }
    fail_if_any(&errors)?;
    Ok(commands.len())
}

/// Installs ruff and mypy, and returns the commands that run them.
fn python_commands(workspace: &Workspace, files: &[&str], fix: bool) -> Result<Vec<Command>> {
    let interpreter = tools::find_oldest_python()?;
    let ruff = virtualenv::create_for_group(workspace, "lint")?.with_file_name("ruff");
    let ruff_runs: &[&[&str]] = if fix {
        &[&["check", "--fix-only"], &["format"], &["check"]]
    } else {
        &[&["format", "--diff"], &["check"]]
    };
    let mut commands = Vec::new();
    for options in ruff_runs {
        commands.extend(command_for_files(workspace, &ruff, options, files));
    }

    // This environment has the Kafka clients, so mypy also checks our calls to them.
    let python =
        python::create_test_environment(workspace, "tools/mypy", &interpreter, "kafka-python")?;
    commands.extend(command_for_files(workspace, &python, &["-m", "mypy"], &exclude_tests(files)));
    Ok(commands)
}

/// Installs oxlint, oxfmt and tsc, and returns the commands that run them.
fn javascript_commands(workspace: &Workspace, files: &[&str], fix: bool) -> Result<Vec<Command>> {
    let linters = npm::install_tools(workspace, "lint")?.join("node_modules/.bin");
    let modules = npm::install_dev_dependencies(workspace)?;

    let oxlint_options: &[&str] = if fix { &["--fix"] } else { &[] };
    let oxfmt_options: &[&str] = if fix { &[] } else { &["--check"] };
    let type_roots = modules.join("@types").display().to_string();
    let tsc_options = "--allowJs --noEmit --strict --module node20 --target es2025 --types node";
    let tsc_options: Vec<&str> =
        tsc_options.split(' ').chain(["--typeRoots", &type_roots]).collect();

    let commands = [
        command_for_files(workspace, &linters.join("oxlint"), oxlint_options, files),
        command_for_files(workspace, &linters.join("oxfmt"), oxfmt_options, files),
        command_for_files(
            workspace,
            &modules.join(".bin/tsc"),
            &tsc_options,
            &exclude_tests(files),
        ),
    ];
    Ok(commands.into_iter().flatten().collect())
}

/// Downloads google-java-format, and returns the command that runs it.
fn java_format_command(
    workspace: &Workspace,
    files: &[&str],
    fix: bool,
) -> Result<Option<Command>> {
    let formatter = ToolVersions::load()?.maven.google_java_format;
    let class_path = maven::download_artifact(workspace, &formatter)?.display().to_string();

    // Like Error Prone, the formatter uses internals of javac, which `jvm.config` exports.
    let mut options = vec!["@java/.mvn/jvm.config", "-cp", &class_path];
    options.extend(tools::FAST_START_JVM_OPTIONS);
    options.extend(["com.google.googlejavaformat.java.Main", "--aosp"]);
    if fix {
        options.push("--replace");
    } else {
        options.extend(["--dry-run", "--set-exit-if-changed"]);
    }
    Ok(command_for_files(workspace, "java".as_ref(), &options, files))
}

/// Runs gofmt on the files that are not generated. It reports unformatted files only on stdout, and
/// not through its exit status.
fn run_gofmt(workspace: &Workspace, files: &[&str], fix: bool) -> Result {
    let go_root = capture_stdout(go::command(workspace)?.args(["env", "GOROOT"]))?;
    let mut gofmt = workspace.command(Path::new(go_root.trim()).join("bin/gofmt"));
    gofmt.arg(if fix { "-w" } else { "-l" });
    gofmt.args(files.iter().filter(|file| !file.contains("/generated/")));

    let unformatted = capture_stdout(&mut gofmt)?;
    if !unformatted.is_empty() {
        return Err(format!("gofmt would change these files:\n{unformatted}").into());
    }
    Ok(())
}

/// Returns the command that runs `tool` on `files`. Returns `None` if there are no files, because
/// the tool would then check the whole checkout.
fn command_for_files(
    workspace: &Workspace,
    tool: &Path,
    options: &[&str],
    files: &[&str],
) -> Option<Command> {
    if files.is_empty() {
        return None;
    }
    let mut command = workspace.command(tool);
    command.args(options).args(files);
    Some(command)
}

/// Returns the files that have one of the extensions.
fn select_files<'a>(files: &'a BTreeSet<String>, extensions: &[&str]) -> Vec<&'a str> {
    let has_extension = |file: &&str| {
        file.rsplit_once('.').is_some_and(|(_, extension)| extensions.contains(&extension))
    };
    files.iter().map(String::as_str).filter(has_extension).collect()
}

/// Returns the files outside of test directories. Tests are not type-checked.
fn exclude_tests<'a>(files: &[&'a str]) -> Vec<&'a str> {
    let is_test = |file: &str| file.split('/').any(|part| matches!(part, "test" | "tests"));
    files.iter().copied().filter(|file| !is_test(file)).collect()
}

/// Adds the project's own files below `directory`, which is empty or ends with `/`, to `files`.
///
/// This does not use git, so that it also works in an unpacked source archive.
fn collect_files(workspace: &Workspace, directory: &str, files: &mut BTreeSet<String>) -> Result {
    let with_context = |error: std::io::Error| Error::with_context(directory, error);
    for entry in std::fs::read_dir(workspace.path(directory)).map_err(with_context)? {
        let entry = entry.map_err(with_context)?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if !entry.file_type().map_err(with_context)?.is_dir() {
            files.insert(format!("{directory}{name}"));
            continue;
        }

        let is_virtualenv = entry.path().join("pyvenv.cfg").exists();
        if !is_virtualenv && !matches!(name.as_str(), ".git" | "node_modules" | "target") {
            collect_files(workspace, &format!("{directory}{name}/"), files)?;
        }
    }
    Ok(())
}
