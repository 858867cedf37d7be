//! The command line as a package would install it: the program, manual pages and completions.

use std::env::consts::ARCH;
use std::path::{Path, PathBuf};

use crate::platforms::Platform;
use crate::templates::with_version;
use crate::tool_versions::ToolVersions;
use crate::workspace::{
    Result, Workspace, capture_stdout, copy, read, remove_directory, run, run_tests, write,
};
use crate::{notices, tools};

/// The folders of `share` in which shells search for a command's completions.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "bash-completion/completions/copartition"),
    ("fish", "fish/vendor_completions.d/copartition.fish"),
    ("zsh", "zsh/site-functions/_copartition"),
];

/// Builds and installs the command, without live topics: it reads files, and needs no headers.
pub fn stage(workspace: &Workspace) -> Result {
    install(workspace, &[])
}

/// The same without Parquet and schemas, which take longer to build than all the rest.
pub fn stage_quickly(workspace: &Workspace) -> Result {
    install(workspace, &["--no-default-features"])
}

/// The same with live topics.
pub fn stage_with_topics(workspace: &Workspace) -> Result {
    let librdkafka = prebuilt_librdkafka_options(workspace)?;
    let feature = if librdkafka.is_empty() { "kafka" } else { "librdkafka" };
    let librdkafka: Vec<&str> = librdkafka.iter().map(String::as_str).collect();
    install(workspace, &[&["--features", feature], &librdkafka[..]].concat())
}

/// Options for cargo: link the librdkafka that its authors compiled for this machine. To compile it
/// takes 4 minutes of processor time. There are none where its authors compile none.
pub fn prebuilt_librdkafka_options(workspace: &Workspace) -> Result<Vec<String>> {
    let processor = match ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        _ => return Ok(Vec::new()),
    };
    if !cfg!(all(target_os = "linux", target_env = "gnu")) {
        return Ok(Vec::new());
    }
    let libraries = [format!("static:+verbatim=librdkafka_glibc_linux_{processor}.a"), "m".into()];
    Ok(linked(&format!("{ARCH}-unknown-linux-gnu"), &libraries, &[&librdkafka(workspace)?]))
}

/// Options for cargo: link these libraries on a platform, and do not run the build script of rdkafka-sys.
pub fn linked(platform: &str, libraries: &[String], folders: &[&Path]) -> Vec<String> {
    let settings = format!("target.{platform}.rdkafka");
    let libraries = format!("{settings}.rustc-link-lib={libraries:?}");
    let folders = format!("{settings}.rustc-link-search={folders:?}");
    ["--config".into(), libraries, "--config".into(), folders].into()
}

/// Runs the tests of pages in a browser, of the manual and of completions.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let tests_of: [(tools::Finder, &str); 5] = [
        (tools::chromium, "pages::"),
        (tools::fish, "completions::fish"),
        (tools::groff, "manual::"),
        (tools::man, "help::"),
        (tools::zsh, "completions::zsh"),
    ];
    let absent = tests_of.into_iter().filter(|(tool, _)| tools::find_optional(*tool).is_none());
    let skipped: Vec<[&str; 2]> = absent.map(|(_, names)| ["--skip", names]).collect();
    if skipped.len() == tests_of.len() {
        return Ok(0);
    }
    let ignored = ["test", "--test", "command", "--", "--ignored", "--skip", "memory::"];
    run_tests(workspace.cargo().args(ignored).args(skipped.concat()))
}

fn install(workspace: &Workspace, features: &[&str]) -> Result {
    let mut arguments = [&["--package", "copartition-cli"], features].concat();
    if workspace.profile() == "dev" {
        // `cargo test` turns this feature on, so the analysis crate is compiled once for both.
        arguments.push("--features=copartition-analysis/schema");
    }
    workspace.build(&arguments)?;
    let program = workspace.staged_path("bin/copartition");
    copy(&workspace.artifact_path("copartition"), &program)?;
    write_completions_and_man_pages(workspace, &program, &workspace.staged_path("share"))
}

/// Builds the command with live topics for a platform, as one program that needs no library, and
/// installs it into a folder. Returns the program.
///
/// `here` builds for this machine: the program that prints the manual has to run.
pub fn install_for(
    platform: &Platform,
    here: &Workspace,
    released: &Workspace,
    prefix: &Path,
) -> Result<PathBuf> {
    let folder = librdkafka(here)?;
    // What librdkafka uses of macOS: zig has only the list of symbols of its C library.
    let macos = here.path("crates/xtask/macos");
    let mut cargo = released.cargo_build();
    cargo
        .args(["--package", "copartition-cli", "--bin", "copartition", "--features", "librdkafka"])
        .args(linked(&platform.rust, &platform.command, &[&folder, &macos]));
    if platform.is_linux() {
        // Rust has musl and a linker itself. zig would compile musl first.
        cargo.args(["--", "-Clinker=rust-lld", "-Clink-self-contained=yes"]);
    }
    if platform.is_windows() {
        // The linker is gcc, which compiles this file.
        let missing = here.path("crates/xtask/windows/set_errno.c");
        cargo.arg("--").arg(format!("-Clink-arg={}", missing.display()));
        cargo.args(["-l:libssp.a", "-ladvapi32", "-lmsvcrt"].map(|it| format!("-Clink-arg={it}")));
    }
    if platform.is_macos() {
        cargo.arg("--").arg(format!("-Clink-arg=-F{}", macos.display()));
    }
    run(&mut cargo)?;
    let name = if platform.is_windows() { "copartition.exe" } else { "copartition" };
    let program = prefix.join("bin").join(name);
    copy(&released.artifact_path(name), &program)?;
    here.build(&["--package", "copartition-cli", "--no-default-features"])?;
    write_completions_and_man_pages(
        here,
        &here.artifact_path("copartition"),
        &prefix.join("share"),
    )?;
    ship_licenses(here, &prefix.join("share/doc/copartition"))?;
    Ok(program)
}

/// Copies our own licenses, and those of the crates and C libraries in the program, into a folder.
pub fn ship_licenses(workspace: &Workspace, into: &Path) -> Result {
    notices::COMMAND.ship(workspace, into)?;
    let linked = "LICENSES-linked.txt";
    copy(&workspace.path("crates/copartition-cli/package").join(linked), &into.join(linked))?;
    copy(&librdkafka(workspace)?.join("LICENSES.txt"), &into.join("LICENSES-librdkafka.txt"))
}

/// The folder with librdkafka for every platform, as its authors build it: one file each, with
/// OpenSSL, libcurl and all codecs. Their client for Go brings it.
fn librdkafka(workspace: &Workspace) -> Result<PathBuf> {
    let modules = ToolVersions::load()?.go;
    let folder = workspace.target_path("tools/librdkafka");
    let inside = folder.join(&modules.librdkafka).join("kafka/librdkafka_vendor");
    if !inside.exists() {
        let zip = tools::go_module(workspace, &modules.librdkafka, &modules.librdkafka_checksum)?;
        let mut python = workspace.command(tools::find_oldest_python()?);
        run(python.args(["-m", "zipfile", "--extract"]).arg(zip).arg(&folder))?;
    }
    Ok(inside)
}

/// Packs the program as a wheel, for `pip install copartition-cli`. `tools` is the folder of the
/// environment with the package `wheel`.
pub fn wheel(
    workspace: &Workspace,
    platform: &Platform,
    program: &Path,
    tools: &Path,
    dist: &Path,
) -> Result {
    let folder = workspace.target_path("tools/cli-wheel");
    remove_directory(&folder)?;
    let name = format!("copartition_cli-{}", env!("CARGO_PKG_VERSION"));
    let scripts = folder.join(format!("{name}.data/scripts"));
    copy(program, &scripts.join(program.file_name().unwrap_or_default()))?;
    let about = folder.join(format!("{name}.dist-info"));
    ship_licenses(workspace, &about.join("licenses"))?;
    let package = workspace.path("crates/copartition-cli/package");
    let metadata = with_version(&read(&package.join("METADATA.in"))?);
    write(&about.join("METADATA"), metadata + &read(&package.join("README.md"))?)?;
    let mut tags = vec![platform.wheel.clone()];
    // A static program runs with every C library.
    tags.extend(
        platform.wheel.strip_prefix("musllinux_1_2").map(|it| format!("manylinux2014{it}")),
    );
    let tags: String = tags.iter().map(|tag| format!("Tag: py3-none-{tag}\n")).collect();
    let wheel = format!("Wheel-Version: 1.0\nGenerator: xtask\nRoot-Is-Purelib: false\n{tags}");
    write(&about.join("WHEEL"), wheel)?;
    run(workspace
        .command(tools.join("python"))
        .args(["-m", "wheel", "pack", "--dest-dir"])
        .arg(dist)
        .arg(&folder))
}

/// Writes the completions and manual pages that a program prints.
fn write_completions_and_man_pages(workspace: &Workspace, program: &Path, share: &Path) -> Result {
    let printed = |arguments: &[&str]| capture_stdout(workspace.command(program).args(arguments));
    remove_directory(share)?;
    for (shell, file) in COMPLETIONS {
        write(&share.join(file), printed(&["completions", shell])?)?;
    }
    let pages = share.join("man/man1");
    let first = printed(&["man"])?;
    // It has the name of each command's page: `copartition\-keys\-for(1)`.
    let names =
        first.lines().filter_map(|line| line.strip_suffix("(1)")?.strip_prefix("copartition\\-"));
    for command in names.map(|name| name.replace('\\', "")) {
        write(&pages.join(format!("copartition-{command}.1")), printed(&["man", &command])?)?;
    }
    write(&pages.join("copartition.1"), first)
}
