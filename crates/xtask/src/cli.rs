//! Builds, installs and packages the `copartition` CLI with its man pages and shell completions,
//! and runs the `shell` suite.

use std::env::consts::ARCH;
use std::path::{Path, PathBuf};

use crate::error::Result;
use crate::files::{copy, read, remove_directory, write};
use crate::platforms::Platform;
use crate::process::{capture_stdout, run, run_tests};
use crate::templates::with_version;
use crate::tool_versions::ToolVersions;
use crate::workspace::Workspace;
use crate::{go, packages, sbom, tools};

/// Each shell, with the path below `share/` at which it looks for the CLI's completions.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "bash-completion/completions/copartition"),
    ("fish", "fish/vendor_completions.d/copartition.fish"),
    ("zsh", "zsh/site-functions/_copartition"),
];

/// Each tool of the `shell` suite, with the test-name filter for the tests that need it.
const OPTIONAL_TOOLS: [(tools::Finder, &str); 5] = [
    (tools::find_chromium, "pages::"),
    (tools::find_fish, "completions::fish"),
    (tools::find_groff, "manual::"),
    (tools::find_man, "help::"),
    (tools::find_zsh, "completions::zsh"),
];

/// Stages the CLI with its default features. This build reads only files, and needs no C headers.
pub fn stage(workspace: &Workspace) -> Result {
    stage_with_options(workspace, &[])
}

/// Stages the CLI without Parquet and schema support, which take longer to build than all the rest.
pub fn stage_minimal(workspace: &Workspace) -> Result {
    stage_with_options(workspace, &["--no-default-features"])
}

/// Stages the CLI with librdkafka, so that it can read live topics.
pub fn stage_with_kafka(workspace: &Workspace) -> Result {
    let options = kafka_options(workspace)?;
    stage_with_options(workspace, &options.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Runs the unit tests of the code for live topics, which plain `cargo test` does not compile.
/// Returns how many passed.
pub fn test_live_topic_units(workspace: &Workspace) -> Result<usize> {
    let mut cargo = workspace.cargo();
    cargo.args(["test", "--lib", "--package=copartition-cli", "--package=copartition-input"]);
    // With these options, the tests use the crates that were compiled for the staged CLI.
    cargo.args(["--package=workspace-hack", "--features=copartition-analysis/schema"]);
    run_tests(cargo.args(kafka_options(workspace)?).args(["--", "topic::", "watch::"]))
}

/// Returns the cargo options that build the CLI with librdkafka.
fn kafka_options(workspace: &Workspace) -> Result<Vec<String>> {
    let mut options = prebuilt_librdkafka_options(workspace)?;
    // If there is no prebuilt librdkafka, the `kafka` feature compiles it from source.
    let feature = if options.is_empty() { "kafka" } else { "librdkafka" };
    options.push(format!("--features=copartition-cli/{feature}"));
    Ok(options)
}

/// Builds the CLI with additional cargo options, and installs it into `target/stage/`.
fn stage_with_options(workspace: &Workspace, options: &[&str]) -> Result {
    let mut arguments = [&["--package", "copartition-cli"], options].concat();
    if workspace.profile() == "dev" {
        // `cargo test` turns this feature on, so the analysis crate is compiled once for both.
        arguments.push("--features=copartition-analysis/schema");
    }
    workspace.build(&arguments)?;

    let executable = workspace.staged_path("bin/copartition");
    copy(&workspace.artifact_path("copartition"), &executable)?;
    write_completions_and_man_pages(workspace, &executable, &workspace.staged_path("share"))
}

/// Returns the cargo options that link Confluent's prebuilt librdkafka for this machine, which
/// saves 4 minutes of CPU time. The list is empty except on Linux with glibc on x86-64 or arm64.
pub fn prebuilt_librdkafka_options(workspace: &Workspace) -> Result<Vec<String>> {
    let architecture = match ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        _ => return Ok(Vec::new()),
    };
    if !cfg!(all(target_os = "linux", target_env = "gnu")) {
        return Ok(Vec::new());
    }

    let archive = format!("static:+verbatim=librdkafka_glibc_linux_{architecture}.a");
    let directory = download_prebuilt_librdkafka(workspace)?;
    let target = format!("{ARCH}-unknown-linux-gnu");
    Ok(rdkafka_link_options(&target, &[archive, "m".into()], &[&directory]))
}

/// Returns the cargo options that skip the build script of rdkafka-sys for a target triple, and
/// link `libraries` from `search_paths` instead.
pub fn rdkafka_link_options(
    target: &str,
    libraries: &[String],
    search_paths: &[&Path],
) -> Vec<String> {
    let table = format!("target.{target}.rdkafka");
    vec![
        "--config".into(),
        format!("{table}.rustc-link-lib={libraries:?}"),
        "--config".into(),
        format!("{table}.rustc-link-search={search_paths:?}"),
    ]
}

/// Tests the CLI's HTML reports in a browser, its man pages and its completions, as far as the
/// tools for that are installed. Returns how many tests passed.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let mut cargo = workspace.cargo();
    cargo.args(["test", "--test", "command", "--", "--ignored", "--skip", "memory::"]);

    let mut has_any_tool = false;
    for (tool, filter) in OPTIONAL_TOOLS {
        if tools::find_optional(tool).is_some() {
            has_any_tool = true;
        } else {
            cargo.args(["--skip", filter]);
        }
    }
    if has_any_tool { run_tests(&mut cargo) } else { Ok(0) }
}

/// Builds the CLI for a release platform, with librdkafka linked statically, and installs it into
/// `prefix`. Returns the path of the executable.
///
/// `cross` builds for `platform`. `host` builds for this machine, which is also necessary because
/// the man pages and completions are generated by running the CLI.
pub fn install_release(
    platform: &Platform,
    host: &Workspace,
    cross: &Workspace,
    prefix: &Path,
) -> Result<PathBuf> {
    let librdkafka = download_prebuilt_librdkafka(host)?;
    // Linker stubs for the macOS libraries that librdkafka uses. zig only has a stub for libc.
    let macos_stubs = host.path("crates/xtask/macos");
    let search_paths = [librdkafka.as_path(), &macos_stubs];

    let mut cargo = cross.cargo_build();
    cargo
        .args(["--package", "copartition-cli", "--bin", "copartition", "--features", "librdkafka"])
        .args(rdkafka_link_options(&platform.triple, &platform.cli_libraries, &search_paths));
    if platform.is_linux() {
        // Use the musl and the linker that come with Rust. zig would have to compile musl first.
        cargo.args(["--", "-Clinker=rust-lld", "-Clink-self-contained=yes"]);
    }
    if platform.is_windows() {
        // This file defines a function that mingw-w64 lacks. The linker is gcc, which compiles it.
        let shim = host.path("crates/xtask/windows/set_errno.c");
        cargo.arg("--").arg(format!("-Clink-arg={}", shim.display()));
        for library in ["-l:libssp.a", "-ladvapi32", "-lmsvcrt"] {
            cargo.arg(format!("-Clink-arg={library}"));
        }
    }
    if platform.is_macos() {
        cargo.arg("--").arg(format!("-Clink-arg=-F{}", macos_stubs.display()));
    }
    run(&mut cargo)?;

    let name = if platform.is_windows() { "copartition.exe" } else { "copartition" };
    let executable = prefix.join("bin").join(name);
    copy(&cross.artifact_path(name), &executable)?;

    host.build(&["--package", "copartition-cli", "--no-default-features"])?;
    let host_executable = host.artifact_path("copartition");
    write_completions_and_man_pages(host, &host_executable, &prefix.join("share"))?;
    copy_legal_files(host, &prefix.join("share/doc/copartition"))?;
    Ok(executable)
}

/// Copies the CLI's SBOM, our licenses, and those of its crates and C libraries, into a directory.
pub fn copy_legal_files(workspace: &Workspace, destination: &Path) -> Result {
    packages::CLI.copy_legal_files(workspace, destination)?;
    let name = "LICENSES-linked.txt";
    copy(&workspace.path("crates/copartition-cli/package").join(name), &destination.join(name))?;
    let librdkafka = download_prebuilt_librdkafka(workspace)?;
    copy(&librdkafka.join("LICENSES.txt"), &destination.join("LICENSES-librdkafka.txt"))
}

/// Downloads confluent-kafka-go once, and returns its directory of prebuilt librdkafka archives.
/// There is one archive per platform, which includes OpenSSL, libcurl and all compression codecs.
fn download_prebuilt_librdkafka(workspace: &Workspace) -> Result<PathBuf> {
    let modules = ToolVersions::load()?.go;
    let directory = workspace.target_path("tools/librdkafka");
    let archives = directory.join(&modules.librdkafka).join("kafka/librdkafka_vendor");
    if !archives.exists() {
        let zip =
            go::download_module(workspace, &modules.librdkafka, &modules.librdkafka_checksum)?;
        let mut python = workspace.command(tools::find_oldest_python()?);
        run(python.args(["-m", "zipfile", "--extract"]).arg(zip).arg(&directory))?;
    }
    Ok(archives)
}

/// Packs the executable as a wheel in `dist`, for `pip install copartition-cli`.
///
/// `tools_directory` is the `bin` directory of a virtual environment with the package `wheel`.
pub fn pack_wheel(
    workspace: &Workspace,
    platform: &Platform,
    executable: &Path,
    tools_directory: &Path,
    dist: &Path,
) -> Result {
    let contents = workspace.target_path("tools/cli-wheel");
    remove_directory(&contents)?;
    let name = format!("copartition_cli-{}", env!("CARGO_PKG_VERSION"));
    let scripts = contents.join(format!("{name}.data/scripts"));
    copy(executable, &scripts.join(executable.file_name().unwrap_or_default()))?;

    let dist_info = contents.join(format!("{name}.dist-info"));
    let licenses = dist_info.join("licenses");
    copy_legal_files(workspace, &licenses)?;
    // PEP 770 gives SBOMs a directory of their own.
    let misplaced_sbom = licenses.join(sbom::FILE_NAME);
    copy(&misplaced_sbom, &dist_info.join("sboms").join(sbom::FILE_NAME))?;
    std::fs::remove_file(misplaced_sbom).map_err(|error| error.to_string())?;

    let package = workspace.path("crates/copartition-cli/package");
    let metadata = with_version(&read(&package.join("METADATA.in"))?);
    write(&dist_info.join("METADATA"), metadata + &read(&package.join("README.md"))?)?;

    let mut tags = vec![platform.wheel_tag.clone()];
    if let Some(architecture) = platform.wheel_tag.strip_prefix("musllinux_1_2") {
        // The musl executable is static, so it also runs on systems with glibc.
        tags.push(format!("manylinux2014{architecture}"));
    }
    let tags: String = tags.iter().map(|tag| format!("Tag: py3-none-{tag}\n")).collect();
    let wheel = format!("Wheel-Version: 1.0\nGenerator: xtask\nRoot-Is-Purelib: false\n{tags}");
    write(&dist_info.join("WHEEL"), wheel)?;

    run(workspace
        .command(tools_directory.join("python"))
        .args(["-m", "wheel", "pack", "--dest-dir"])
        .arg(dist)
        .arg(&contents))
}

/// Replaces the directory `share` with the completions and man pages that `executable` generates.
fn write_completions_and_man_pages(
    workspace: &Workspace,
    executable: &Path,
    share: &Path,
) -> Result {
    let generate =
        |arguments: &[&str]| capture_stdout(workspace.command(executable).args(arguments));
    remove_directory(share)?;
    for (shell, file) in COMPLETIONS {
        write(&share.join(file), generate(&["completions", shell])?)?;
    }

    // The main page refers to each subcommand's page with a line like `copartition\-keys\-for(1)`.
    let man1 = share.join("man/man1");
    let main_page = generate(&["man"])?;
    let escaped_names =
        main_page.lines().filter_map(|line| line.strip_circumfix("copartition\\-", "(1)"));
    for subcommand in escaped_names.map(|name| name.replace('\\', "")) {
        write(&man1.join(format!("copartition-{subcommand}.1")), generate(&["man", &subcommand])?)?;
    }
    write(&man1.join("copartition.1"), main_page)
}
