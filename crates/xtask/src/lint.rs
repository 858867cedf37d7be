//! Formatters, linters and type checkers for Rust, Python and JavaScript. Java and Go only have their
//! formatters here: their linters need a build, so they run with the tests.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use crate::tool_versions::ToolVersions;
use crate::workspace::{Result, Workspace, capture_stdout, read, run};
use crate::{npm, python, rust, tools, unlinted, virtualenv};

const PYTHON: &[&str] = &["py", "pyi"];
const JAVASCRIPT: &[&str] = &["js", "cjs", "mjs"];
const TYPESCRIPT: &[&str] = &["ts", "cts", "mts"];

/// Runs [`sources`], and names the tools that are missing.
pub fn task(workspace: &Workspace, fix: bool, all: bool) -> Result {
    let checked = sources(workspace, fix, all);
    for tool in tools::take_missing() {
        println!("some checks were left out, {}{tool}", tools::MISSING);
    }
    checked.map(drop)
}

/// Runs every tool, also after one has failed, and returns how many ran. With `fix`, the tools
/// rewrite what they can. `all` adds Clippy for WebAssembly.
pub fn sources(workspace: &Workspace, fix: bool, all: bool) -> Result<usize> {
    let mut files = BTreeSet::new();
    find_files(workspace, "", &mut files)?;
    let mut failures = unlinted::skip(workspace, &mut files)?;
    // tsc's `checkJs` would also report the older files that a new one imports.
    for file in without_tests(&with_extension(&files, JAVASCRIPT)) {
        if !read(&workspace.path(file))?.lines().take(2).any(|line| line == "// @ts-check") {
            failures.push(format!("{file}: tsc skips this file: begin it with `// @ts-check`"));
        }
    }
    let mut checks = python_checks(workspace, &with_extension(&files, PYTHON), fix)?;
    let scripts = with_extension(&files, &[JAVASCRIPT, TYPESCRIPT].concat());
    checks.extend(javascript_checks(workspace, &scripts, fix)?);
    if tools::find_optional(tools::find_java).is_some() {
        checks.extend(java_format(workspace, &with_extension(&files, &["java"]), fix)?);
    }
    if tools::find_optional(tools::find_go).is_some() {
        failures.extend(go_format(workspace, &with_extension(&files, &["go"]), fix).err());
    }
    checks.extend(rust::lint_commands(workspace, fix, all)?);
    failures.extend(checks.iter_mut().filter_map(|check| run(check).err()));
    if failures.is_empty() { Ok(checks.len()) } else { Err(failures.join("\n")) }
}

fn python_checks(workspace: &Workspace, files: &[&str], fix: bool) -> Result<Vec<Command>> {
    let interpreter = tools::find_oldest_python()?;
    let ruff = virtualenv::with_tools(workspace, "lint")?.with_file_name("ruff");
    let steps: &[&[&str]] = match fix {
        true => &[&["check", "--fix-only"], &["format"], &["check"]],
        false => &[&["format", "--diff"], &["check"]],
    };
    let mut checks: Vec<_> =
        steps.iter().filter_map(|options| check(workspace, &ruff, options, files)).collect();
    // This environment has the Kafka clients, so calls of them are checked too.
    let python = python::environment(workspace, "tools/mypy", &interpreter, "kafka-python")?;
    checks.extend(check(workspace, &python, &["-m", "mypy"], &without_tests(files)));
    Ok(checks)
}

fn javascript_checks(workspace: &Workspace, files: &[&str], fix: bool) -> Result<Vec<Command>> {
    let oxc = npm::install_tools(workspace, "lint")?.join("node_modules/.bin");
    let modules = npm::install_dev_dependencies(workspace)?;
    let types = modules.join("@types").display().to_string();
    let tsc = "--allowJs --noEmit --strict --module node20 --target es2023 --types node";
    let tsc: Vec<&str> = tsc.split(' ').chain(["--typeRoots", &types]).collect();
    let checks = [
        check(workspace, &oxc.join("oxlint"), if fix { &["--fix"] } else { &[] }, files),
        check(workspace, &oxc.join("oxfmt"), if fix { &[] } else { &["--check"] }, files),
        check(workspace, &modules.join(".bin/tsc"), &tsc, &without_tests(files)),
    ];
    Ok(checks.into_iter().flatten().collect())
}

fn java_format(workspace: &Workspace, files: &[&str], fix: bool) -> Result<Option<Command>> {
    let formatter = ToolVersions::load()?.maven.google_java_format;
    let jars = tools::class_path(workspace, &formatter)?.display().to_string();
    // Like Error Prone, it uses parts of javac that are not exported.
    let mut options = vec!["@java/.mvn/jvm.config", "-cp", &jars];
    options.extend(tools::FAST_START_JVM_OPTIONS);
    options.extend(["com.google.googlejavaformat.java.Main", "--aosp"]);
    options.extend(if fix { &["--replace"][..] } else { &["--dry-run", "--set-exit-if-changed"] });
    Ok(check(workspace, "java".as_ref(), &options, files))
}

fn go_format(workspace: &Workspace, files: &[&str], fix: bool) -> Result {
    let root = capture_stdout(tools::go_command(workspace)?.args(["env", "GOROOT"]))?;
    let mut gofmt = workspace.command(Path::new(root.trim()).join("bin/gofmt"));
    let written = files.iter().filter(|file| !file.contains("/generated/"));
    match capture_stdout(gofmt.arg(if fix { "-w" } else { "-l" }).args(written))? {
        unformatted if unformatted.is_empty() => Ok(()),
        unformatted => Err(format!("gofmt would change these files:\n{unformatted}")),
    }
}

/// Returns no command for no files, because the tool would then check the whole checkout.
fn check(workspace: &Workspace, tool: &Path, options: &[&str], files: &[&str]) -> Option<Command> {
    let mut command = workspace.command(tool);
    command.args(options).args(files);
    (!files.is_empty()).then_some(command)
}

fn with_extension<'a>(files: &'a BTreeSet<String>, extensions: &[&str]) -> Vec<&'a str> {
    let matches = |file: &&str| file.rsplit_once('.').is_some_and(|it| extensions.contains(&it.1));
    files.iter().map(String::as_str).filter(matches).collect()
}

/// Leaves out the tests, which need no types.
fn without_tests<'a>(files: &[&'a str]) -> Vec<&'a str> {
    let is_test = |file: &str| file.split('/').any(|part| matches!(part, "test" | "tests"));
    files.iter().copied().filter(|file| !is_test(file)).collect()
}

/// Lists the project's own files without git, which an unpacked archive does not have.
fn find_files(workspace: &Workspace, folder: &str, files: &mut BTreeSet<String>) -> Result {
    let failed = |why: std::io::Error| format!("{folder}: {why}");
    for entry in std::fs::read_dir(workspace.path(folder)).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if !entry.file_type().map_err(failed)?.is_dir() {
            files.insert(format!("{folder}{name}"));
        } else if !matches!(&*name, ".git" | "node_modules" | "target")
            && !entry.path().join("pyvenv.cfg").exists()
        {
            find_files(workspace, &format!("{folder}{name}/"), files)?;
        }
    }
    Ok(())
}
