//! Finds the toolchains that suites need, or reports them as missing.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use crate::workspace::{Result, Workspace, capture_stdout, lock_directory, run, write};

/// A function that finds a tool, or reports it as missing.
pub type Finder = fn() -> Result<PathBuf>;

/// Finds CPython `version` (`3.12`) that can make virtual environments: the system's, one on PATH, or one of
/// pyenv. The system's comes first: it is built with more optimization, and runs up to twice as fast.
///
/// Debian's needs the package `python3-venv`; without it, it counts as missing.
pub fn find_python(version: &str) -> Option<PathBuf> {
    let on_path = PathBuf::from(format!("python{version}"));
    let versions = std::env::var_os("PYENV_ROOT")
        .map(PathBuf::from)
        .or_else(|| std::env::var_os("HOME").map(|home| PathBuf::from(home).join(".pyenv")));
    let of_pyenv = versions.into_iter().flat_map(|root| {
        let entries = std::fs::read_dir(root.join("versions")).into_iter().flatten().flatten();
        let mut found: Vec<PathBuf> = entries
            .filter(|entry| entry.file_name().to_string_lossy().starts_with(&format!("{version}.")))
            .map(|entry| entry.path().join("bin/python"))
            .collect();
        found.sort();
        found
    });
    [Path::new("/usr/bin").join(&on_path), on_path]
        .into_iter()
        .chain(of_pyenv)
        .find(|candidate| runs_successfully(candidate, &["-c", CAN_INSTALL]))
}

/// Python 2, which some old clients need, has no venv module.
const CAN_INSTALL: &str = "import ensurepip, sys; sys.version_info[0] == 2 or __import__('venv')";

/// The oldest CPython from 3.11 on that is found here.
pub fn find_oldest_python() -> Result<PathBuf> {
    static FOUND: OnceLock<Option<PathBuf>> = OnceLock::new();
    let found = FOUND.get_or_init(|| {
        (11..=30).find_map(|minor| find_python(&format!("3.{minor}"))).or_else(python_on_path)
    });
    found.clone().ok_or_else(|| {
        missing("CPython 3.11 or later with venv and ensurepip (Debian: python3-venv)")
    })
}

/// Finds a CPython of the version that `python3` starts. If that one is too old, it finds another.
pub fn find_default_python() -> Result<PathBuf> {
    static FOUND: OnceLock<Option<PathBuf>> = OnceLock::new();
    FOUND.get_or_init(python_on_path).clone().map_or_else(find_oldest_python, Ok)
}

fn python_on_path() -> Option<PathBuf> {
    let ask = "import ensurepip, sys, venv; print(sys.version_info[1])";
    // Windows has only `python`, and no program with the version in its name.
    ["python3", "python"].into_iter().find_map(|name| {
        let minor: u32 =
            capture_stdout(Command::new(name).args(["-c", ask])).ok()?.trim().parse().ok()?;
        (minor >= 11).then(|| find_python(&format!("3.{minor}")).unwrap_or_else(|| name.into()))
    })
}

/// Finds Node.js >= 20 with npm.
pub fn find_node() -> Result<PathBuf> {
    let node = PathBuf::from("node");
    let major = capture_stdout(Command::new(&node).arg("--version"))
        .ok()
        .and_then(|version| version.trim_start_matches('v').split('.').next()?.parse::<u32>().ok());
    if major.is_some_and(|major| major >= 20) && runs_successfully(Path::new("npm"), &["--version"])
    {
        Ok(node)
    } else {
        Err(missing("Node.js >= 20 with npm"))
    }
}

/// For short runs of the JVM, its second compiler and its parallel collector only cost time: without them
/// they take half as long.
pub const FAST_START_JVM_OPTIONS: [&str; 2] = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];

/// Finds Java >= 17 with Maven.
pub fn find_java() -> Result<PathBuf> {
    let java = PathBuf::from("java");
    // Java 8 has no `--version`; later versions print `openjdk 17.0.15 2025-04-15`.
    let major = capture_stdout(Command::new(&java).arg("--version")).ok().and_then(|version| {
        version.split_whitespace().nth(1)?.split(['.', '-', '+']).next()?.parse::<u32>().ok()
    });
    if major.is_some_and(|major| major >= 17) && runs_successfully(Path::new("mvn"), &["--version"])
    {
        Ok(java)
    } else {
        Err(missing("Java >= 17 with Maven"))
    }
}

/// Whether all of `--full` must run, so that a missing tool is a failure.
pub fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| value == "true")
}

/// Finds a C compiler: `$CC`, else `cc`.
pub fn find_c_compiler() -> Result<PathBuf> {
    find_program(&std::env::var("CC").unwrap_or_else(|_| "cc".into()), "a C compiler (Debian: gcc)")
}

/// Finds a C++ compiler: `$CXX`, else `c++`.
pub fn find_cpp_compiler() -> Result<PathBuf> {
    find_program(
        &std::env::var("CXX").unwrap_or_else(|_| "c++".into()),
        "a C++ compiler (Debian: g++)",
    )
}

/// Finds kcat.
pub fn find_kcat() -> Result<PathBuf> {
    let kcat = PathBuf::from("kcat");
    if runs_successfully(&kcat, &["-V"]) { Ok(kcat) } else { Err(missing("kcat")) }
}

/// Finds Go.
pub fn find_go() -> Result<PathBuf> {
    let go = PathBuf::from("go");
    if runs_successfully(&go, &["version"]) { Ok(go) } else { Err(missing("Go")) }
}

/// A function that finds a program by running it with `--version`.
macro_rules! programs {
    ($($name:ident: $program:literal, $what:literal;)*) => {
        $(
            #[doc = concat!("Finds ", $what, ".")]
            pub fn $name() -> Result<PathBuf> {
                find_program($program, $what)
            }
        )*
    };
}

programs! {
    chromium: "chromium", "Chromium (Debian: chromium)";
    cmake: "cmake", "CMake (Debian: cmake)";
    fish: "fish", "fish (Debian: fish)";
    git: "git", "git (Debian: git)";
    groff: "groff", "groff (Debian: groff)";
    make: "make", "make (Debian: make)";
    man: "man", "man (Debian: man-db)";
    pkg_config: "pkg-config", "pkg-config (Debian: pkg-config)";
    valgrind: "valgrind", "valgrind (Debian: valgrind)";
    zsh: "zsh", "zsh (Debian: zsh)";
}

/// Finds librdkafka's headers.
pub fn find_librdkafka_headers() -> Result<PathBuf> {
    headers("rdkafka", "librdkafka's headers (Debian: librdkafka-dev)")
}

/// Returns the folder of Rust's standard library for a target, if it is installed.
pub fn find_rust_std(target: &str) -> Result<Option<PathBuf>> {
    let folder = capture_stdout(Command::new("rustc").args([
        "--print",
        "target-libdir",
        "--target",
        target,
    ]))?;
    Ok(Some(PathBuf::from(folder.trim())).filter(|folder| folder.exists()))
}

/// Finds OpenSSL's headers.
pub fn find_openssl_headers() -> Result<PathBuf> {
    headers("openssl", "OpenSSL's headers (Debian: libssl-dev, pkg-config)")
}

fn headers(library: &str, what: &str) -> Result<PathBuf> {
    let pkg_config = PathBuf::from("pkg-config");
    if runs_successfully(&pkg_config, &["--exists", library]) {
        Ok(pkg_config)
    } else {
        Err(missing(what))
    }
}

/// Finds all tools, or reports those that are missing.
pub fn require_all(tools: &[Finder]) -> Result {
    let missing: Vec<String> = tools
        .iter()
        .filter_map(|tool| tool().err())
        .map(|why| why.trim_start_matches(MISSING).to_owned())
        .collect();
    if missing.is_empty() { Ok(()) } else { Err(format!("{MISSING}{}", missing.join(", "))) }
}

thread_local! {
    /// The tools that the suite of this thread has done without.
    static DONE_WITHOUT: RefCell<BTreeSet<String>> = const { RefCell::new(BTreeSet::new()) };
}

/// Finds a tool that only some tests of a suite need. If it is missing, the suite's report says so.
pub fn find_optional(tool: Finder) -> Option<PathBuf> {
    skip_if_missing(tool()).ok().flatten()
}

/// Returns `None` for a part of a suite that lacks a tool, and the suite's report names that tool.
/// Other errors stay errors.
pub fn skip_if_missing<T>(part: Result<T>) -> Result<Option<T>> {
    match part {
        Err(why) if why.starts_with(MISSING) => {
            let tool = why.trim_start_matches(MISSING).to_owned();
            DONE_WITHOUT.with_borrow_mut(|tools| tools.insert(tool));
            Ok(None)
        }
        other => other.map(Some),
    }
}

/// Returns the tools that were missing in this thread since the last call.
pub fn take_missing() -> Vec<String> {
    DONE_WITHOUT.take().into_iter().collect()
}

/// Finds a program by name, or reports it as missing.
pub fn find_program(program: &str, what: &str) -> Result<PathBuf> {
    let path = PathBuf::from(program);
    if runs_successfully(&path, &["--version"]) || runs_successfully(&path, &["-version"]) {
        Ok(path)
    } else {
        Err(missing(what))
    }
}

/// Maven's downloads, in `target/`. Only one Maven at a time may use them.
pub const MAVEN_REPOSITORY: &str = "tools/m2";

/// Downloads the jars of each pom into its folder in `target/tools`, once. One Maven does all: it takes
/// longer to start than to download.
pub fn jars(workspace: &Workspace, poms: &[(PathBuf, String)]) -> Result {
    let repository = workspace.target_path(MAVEN_REPOSITORY);
    let _alone = lock_directory(&repository)?;
    let new: Vec<_> = poms.iter().filter(|(folder, _)| !folder.join("complete").exists()).collect();
    if new.is_empty() {
        return Ok(());
    }
    find_java()?;
    let mut modules = String::new();
    for (folder, pom) in &new {
        write(&folder.join("pom.xml"), pom)?;
        modules +=
            &format!("<module>{}</module>", folder.file_name().unwrap_or_default().display());
    }
    let all = workspace.target_path("tools/jars.xml");
    let project = "<modelVersion>4.0.0</modelVersion><groupId>copartition</groupId>\
                   <artifactId>all</artifactId><version>0</version><packaging>pom</packaging>";
    write(&all, format!("<project>{project}<modules>{modules}</modules></project>"))?;
    run(workspace
        .command("mvn")
        .env("MAVEN_OPTS", FAST_START_JVM_OPTIONS.join(" "))
        .args(["--quiet", "--batch-mode", "--file"])
        .arg(all)
        .arg(format!("-Dmaven.repo.local={}", repository.display()))
        .args(["dependency:copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory=."]))?;
    new.iter().try_for_each(|(folder, _)| write(&folder.join("complete"), ""))
}

/// Downloads a jar (`group:artifact:version`) with what it needs, once. Returns the class path.
pub fn class_path(workspace: &Workspace, coordinates: &str) -> Result<PathBuf> {
    let members = ["groupId", "artifactId", "version"].into_iter().zip(coordinates.split(':'));
    let dependency: String = members.map(|(tag, it)| format!("<{tag}>{it}</{tag}>")).collect();
    let name = coordinates.replace(':', "-");
    let pom = format!(
        "<project><modelVersion>4.0.0</modelVersion><groupId>copartition</groupId>\
         <artifactId>{name}</artifactId><version>0</version><packaging>pom</packaging>\
         <dependencies><dependency>{dependency}</dependency></dependencies></project>"
    );
    let folder = workspace.target_path("tools").join(name);
    jars(workspace, &[(folder.clone(), pom)]).map(|()| folder.join("*"))
}

/// Options with which Go builds faster: no optimization and no debug information. Only kafka-go is
/// optimized, since its LeastBytes visits every partition for each key.
pub const QUICK_GO: [&str; 2] =
    ["-gcflags=all=-N -l -dwarf=false", "-gcflags=github.com/segmentio/kafka-go=-dwarf=false"];

/// The options of every call of `go`.
pub const GO_FLAGS: &str = "-mod=readonly -modcacherw -buildvcs=false";

/// The command `go`, with its caches in `target/`.
pub fn go_command(workspace: &Workspace) -> Result<Command> {
    let mut go = workspace.command(find_go()?);
    // The compiler collects its garbage less often.
    go.env("GOGC", "400")
        .env("GOFLAGS", GO_FLAGS)
        .env("GOTOOLCHAIN", "local")
        .env("GOPATH", workspace.target_path("tools/go"))
        .env("GOCACHE", workspace.target_path("tools/go/cache"));
    Ok(go)
}

/// Builds the Go program in a folder as `target/INSIDE`, and returns it.
pub fn go(workspace: &Workspace, inside: &str, folder: &Path) -> Result<PathBuf> {
    let binary = workspace.target_path(inside);
    let mut go = go_command(workspace)?;
    go.current_dir(folder).arg("build").args(QUICK_GO);
    run(go.args(["-ldflags=-s -w", "-o"]).arg(&binary).arg("."))?;
    Ok(binary)
}

/// Downloads a Go module (`path@version`) with this checksum. Returns its zip file.
pub fn go_module(workspace: &Workspace, module: &str, sum: &str) -> Result<PathBuf> {
    let mut go = workspace.command(find_go()?);
    go.args(["mod", "download", "-json", module]).env("GOPATH", workspace.target_path("tools/go"));
    // It fails if the module needs a later Go, and has downloaded it nevertheless.
    let printed = go.env("GOTOOLCHAIN", "local").output().map_err(|why| format!("go: {why}"))?;
    let known: serde_json::Value = serde_json::from_slice(&printed.stdout)
        .map_err(|why| format!("go mod download {module}: {why}"))?;
    match known["Zip"].as_str() {
        Some(zip) if known["Sum"] == sum => Ok(zip.into()),
        _ => Err(format!("{module}: wanted the checksum {sum}, got {known}")),
    }
}

fn runs_successfully(program: &Path, arguments: &[&str]) -> bool {
    Command::new(program)
        .args(arguments)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status()
        .is_ok_and(|status| status.success())
}

fn missing(what: &str) -> String {
    format!("{MISSING}{what}")
}

/// The start of the error for a missing toolchain. A suite with this error is reported as skipped.
pub const MISSING: &str = "missing: ";
