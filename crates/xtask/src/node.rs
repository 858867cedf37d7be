//! Packs the npm packages, stages the Node.js library, and runs the `node` suite.
//!
//! The main package, `copartition`, contains JavaScript, and in a release also a WebAssembly
//! fallback. The native module is in one `@copartition/PLATFORM` package per platform. The CLI is
//! split in the same way, into `copartition-cli` and `@copartition/cli-PLATFORM`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use serde_json::{Value, json};

use crate::clients::ClientList;
use crate::error::{Error, Result};
use crate::files::{copy, create_directory, read, remove_directory, write};
use crate::platforms::Platform;
use crate::process::{capture_stdout, join_search_path, run, run_tests};
use crate::scope::Scope;
use crate::workspace::Workspace;
use crate::{binding_types, cli, npm, packages, parity, tools, wasm};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The `devDependencies` whose types the samples in `node/test/types` import.
const TYPED_PACKAGES: [&str; 3] = ["@platformatic/kafka", "apache-arrow", "kafkajs"];

/// The clients that are native addons around librdkafka.
const LIBRDKAFKA_CLIENTS: [&str; 2] = ["@confluentinc/kafka-javascript", "node-rdkafka"];

/// A third-party package, and the project whose `node_modules` contains it.
struct InstalledPackage {
    name: &'static str,
    project: PathBuf,
}

/// Packs the main package and this machine's native module, and installs both into the project
/// `target/stage/node`.
pub fn stage(workspace: &Workspace) -> Result {
    let tarballs = workspace.staged_path("pack");
    remove_directory(&tarballs)?;
    let platform = evaluate(workspace, "runtime/platform.cjs", "of")?;
    pack_native_module(workspace, &platform, &tarballs)?;
    npm_pack(workspace, &copy_sources(workspace, "tools/npm-package")?, &tarballs)?;
    install_tarballs(workspace, &tarballs, &workspace.staged_path("node"))
}

/// Installs the main package with WebAssembly and without a native module, once per run. Returns
/// the project.
pub fn stage_wasm(workspace: &Workspace) -> Result<PathBuf> {
    static STAGED: OnceLock<Result> = OnceLock::new();
    let project = workspace.staged_path("wasm");
    let stage = || {
        remove_directory(&project)?;
        let tarballs = project.join("pack");
        pack_with_wasm(workspace, &[], &tarballs)?;
        install_tarballs(workspace, &tarballs, &project)
    };
    STAGED.get_or_init(stage).clone()?;
    Ok(project)
}

/// Creates an npm project, and installs every file in the directory `tarballs` into it.
fn install_tarballs(workspace: &Workspace, tarballs: &Path, project: &Path) -> Result {
    write(&project.join("package.json"), "{\"private\":true}\n")?;
    let mut npm = workspace.command("npm");
    npm.current_dir(project);
    npm.args(["install", "--offline", "--loglevel=error", "--no-audit", "--no-fund"]);
    run(npm.args(list_files(tarballs)?.iter().map(|file| tarballs.join(file))))
}

/// Tests the staged package, and returns how many tests passed. A quick run skips the type checker.
///
/// `--full` adds the WebAssembly fallback, bundlers, the development build and the clients that use
/// librdkafka. `--all` adds the stress test and Next.js.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let project = workspace.staged_path("node");
    let files = prepare_tests(workspace, &project)?;
    let mut passed = run_tests(test_command(workspace, &project)?.args(&files))?;

    if scope > Scope::Quick {
        check_sample_types(workspace, &project)?;
    }
    if scope >= Scope::Full {
        passed += tools::skip_if_missing(test_wasm(workspace))?.unwrap_or(0);
        let mut bundlers = test_command(workspace, &project)?;
        bundlers.env("TOOLS", npm::install_tools(workspace, "bundlers")?);
        passed += run_tests(bundlers.arg("test/bundlers.mjs"))?;
        passed += test_development_build(workspace)?;
        passed += test_librdkafka_clients(workspace, &project)?;
        binding_types::generate(workspace, native_module_options(workspace), true)?;
    }
    if scope == Scope::All {
        let mut stress = workspace.command(tools::find_node()?);
        run(stress.current_dir(&project).args(["--expose-gc", "test/stress.mjs"]))?;
        let mut next = test_command(workspace, &project)?;
        next.env("TOOLS", npm::install_tools(workspace, "next")?);
        passed += run_tests(next.arg("test/next.mjs"))?;
    }
    Ok(passed)
}

/// Returns the command `node --test` for a project that has the package and its tests.
pub fn test_command(workspace: &Workspace, project: &Path) -> Result<Command> {
    let mut command = workspace.command(tools::find_node()?);
    command.current_dir(project).env("COPARTITION_CHECKOUT", workspace.path(""));
    // Some tests count warnings. npm keeps NODE_OPTIONS, which may select its certificates.
    command.env_remove("NODE_OPTIONS").env_remove("NODE_NO_WARNINGS");
    command.args(["--test", "--test-reporter=spec"]);
    Ok(command)
}

/// Runs `npm run build` in `node/`, and then the tests that depend on the package's location.
fn test_development_build(workspace: &Workspace) -> Result<usize> {
    let package = workspace.path("node");
    for script in ["build", "pretest"] {
        let mut npm = workspace.command("npm");
        npm.current_dir(&package).env("CARGO_TARGET_DIR", workspace.target_path(""));
        run(npm.args(["run", script]))?;
    }
    run_tests(test_command(workspace, &package)?.arg("test/package.test.mjs"))
}

/// Type-checks the TypeScript samples against the staged package's declarations.
fn check_sample_types(workspace: &Workspace, project: &Path) -> Result {
    let samples = project.join("test/types");
    // The first configuration omits the types of Node.js, and the second includes them.
    run_tsc(workspace, &samples, &["tsconfig.json", "tsconfig.node.json"])?;

    let packages =
        TYPED_PACKAGES.map(|name| InstalledPackage { name, project: workspace.path("node") });
    check_types_with_packages(workspace, &samples, "hooks.mts", &packages)?;
    check_types_with_packages(workspace, &samples, "arrow.mts", &packages)
}

/// Installs [`LIBRDKAFKA_CLIENTS`], and type-checks and tests our partitioners with them.
fn test_librdkafka_clients(workspace: &Workspace, project: &Path) -> Result<usize> {
    let clients = ClientList::read(workspace)?;
    let mut packages = Vec::new();
    for name in LIBRDKAFKA_CLIENTS {
        let project = clients.newest(name)?.install_npm_package(workspace)?;
        packages.push(InstalledPackage { name, project });
    }
    let samples = project.join("test/types");
    check_types_with_packages(workspace, &samples, "hooks_librdkafka.mts", &packages)?;

    let node_path =
        join_search_path(packages.iter().map(|package| package.project.join("node_modules")))?;
    let mut node = test_command(workspace, project)?;
    node.env("NODE_PATH", node_path).env("PYTHON", tools::find_oldest_python()?);
    // A failed test leaves its producer connected, which would keep the process alive.
    node.arg("--test-force-exit");
    run_tests(node.args(["test/librdkafka_clients.mjs", "test/librdkafka_beside_plain.mjs"]))
}

/// Runs the parity tests and the package's tests in the project from [`stage_wasm`], except for
/// those about loading the native module.
fn test_wasm(workspace: &Workspace) -> Result<usize> {
    let project = stage_wasm(workspace)?;
    let mut fallback = workspace.command(tools::find_node()?);
    fallback.current_dir(&project);
    let passed =
        parity::test_builds(workspace, "wasm", [("Node.js (with WebAssembly)", fallback)])?;

    let mut files = prepare_tests(workspace, &project)?;
    files.retain(|file| file != "test/package.test.mjs");
    let mut node = test_command(workspace, &project)?;
    Ok(passed + run_tests(node.env("NODE_NO_WARNINGS", "1").args(files))?)
}

/// Installs the tests' dependencies, and copies `node/test` into a project that has `copartition`
/// installed. Returns the paths of the `*.test.mjs` files, relative to the project.
pub fn prepare_tests(workspace: &Workspace, project: &Path) -> Result<Vec<String>> {
    npm::install_dev_dependencies(workspace)?;

    let source = workspace.path("node/test");
    let destination = project.join("test");
    remove_directory(&destination)?;
    for file in list_files(&source.join("types"))? {
        copy(&source.join("types").join(&file), &destination.join("types").join(&file))?;
    }

    let mut test_files = Vec::new();
    for file in list_files(&source)? {
        copy(&source.join(&file), &destination.join(&file))?;
        if file.ends_with(".test.mjs") {
            test_files.push(format!("test/{file}"));
        }
    }
    Ok(test_files)
}

/// Builds the native module, and packs it as `@copartition/PLATFORM` into `destination`.
///
/// `platform` is the npm name, such as `linux-x64-gnu`, of the target that `workspace` builds for.
pub fn pack_native_module(workspace: &Workspace, platform: &str, destination: &Path) -> Result {
    if platform.starts_with("win32") {
        build_for_windows(workspace)?;
    } else {
        workspace.build(native_module_options(workspace))?;
    }
    let file_name = match platform.split('-').next() {
        Some("darwin") => "libcopartition_node.dylib",
        Some("win32") => "copartition_node.dll",
        _ => "libcopartition_node.so",
    };

    let library = workspace.artifact_path(file_name);
    let package =
        write_platform_package(workspace, "@copartition/", platform, &library, "copartition.node")?;
    packages::NODE.copy_legal_files(workspace, &package)?;
    npm_pack(workspace, &package, destination)
}

/// Returns the options with which cargo builds the native module.
pub fn native_module_options(workspace: &Workspace) -> &'static [&'static str] {
    match workspace.profile() {
        // `cargo test` turns this feature on, so the analysis crate is compiled once for both.
        "dev" => &["--package=copartition-node", "--features=copartition-analysis/schema"],
        _ => &["--package=copartition-node"],
    }
}

/// Cross-compiles the native module for Windows.
///
/// With the GNU linker, napi requires a `libnode.dll`, which Node.js does not ship. An empty
/// library is enough, because the module looks up the Node-API functions when it is loaded.
fn build_for_windows(workspace: &Workspace) -> Result {
    let directory = workspace.target_path("tools/libnode");
    write(&directory.join("libnode.dll"), "")?;
    // The linker prefers this valid empty archive, and so never opens the invalid DLL.
    write(&directory.join("libnode.a"), "!<arch>\n")?;

    let mut cargo = workspace.cargo_build();
    run(cargo.args(["--package", "copartition-node"]).env("LIBNODE_PATH", directory))
}

/// Packs the CLI's executable as `@copartition/cli-PLATFORM` into `destination`.
pub fn pack_cli_executable(
    workspace: &Workspace,
    platform: &str,
    executable: &Path,
    destination: &Path,
) -> Result {
    let file_name = executable.file_name().unwrap_or_default().to_string_lossy();
    let package =
        write_platform_package(workspace, "@copartition/cli-", platform, executable, &file_name)?;
    cli::copy_legal_files(workspace, &package)?;
    npm_pack(workspace, &package, destination)
}

/// Writes a package that npm installs only on `platform`, and returns its directory. Its only code
/// is a copy of `binary` named `file_name`.
fn write_platform_package(
    workspace: &Workspace,
    name_prefix: &str,
    platform: &str,
    binary: &Path,
    file_name: &str,
) -> Result<PathBuf> {
    let name = format!("{name_prefix}{platform}");
    let directory = workspace.target_path("tools/npm-platforms").join(&name);
    remove_directory(&directory)?;
    copy(binary, &directory.join(file_name))?;

    // The platform is `OS-CPU[-LIBC]`, where `gnu` stands for what npm calls `glibc`.
    let mut parts = platform.split('-').map(|part| if part == "gnu" { "glibc" } else { part });
    let mut manifest = json!({
        "name": name,
        "version": VERSION,
        "description": format!("What copartition needs on {platform}"),
        "license": env!("CARGO_PKG_LICENSE"),
        "main": file_name,
        "os": [parts.next()],
        "cpu": [parts.next()],
    });
    if let Some(libc) = parts.next() {
        manifest["libc"] = json!([libc]);
    }
    write(&directory.join("package.json"), format!("{manifest:#}\n"))?;
    Ok(directory)
}

/// Packs `copartition-cli` for `npx`. It contains a script that starts the platform's executable.
pub fn pack_cli_launcher(workspace: &Workspace, platforms: &[&str], destination: &Path) -> Result {
    let platform_packages: serde_json::Map<_, _> = platforms
        .iter()
        .map(|platform| (format!("@copartition/cli-{platform}"), json!(VERSION)))
        .collect();
    let manifest = json!({
        "name": "copartition-cli",
        "version": VERSION,
        "description": "The copartition command, for npx",
        "license": env!("CARGO_PKG_LICENSE"),
        "bin": { "copartition": "copartition.cjs" },
        "optionalDependencies": platform_packages,
        "engines": { "node": ">=26" },
    });

    let package = workspace.target_path("tools/npm-command");
    for file in ["copartition.cjs", "README.md"] {
        copy(&workspace.path("crates/copartition-cli/package").join(file), &package.join(file))?;
    }
    write(&package.join("package.json"), format!("{manifest:#}\n"))?;
    npm_pack(workspace, &package, destination)
}

/// Packs the main package, `copartition`, with its WebAssembly fallback.
///
/// The native modules for `platforms` become optional dependencies. Only a release passes any,
/// because npm looks them up in its registry.
pub fn pack_with_wasm(workspace: &Workspace, platforms: &[Platform], destination: &Path) -> Result {
    let package = copy_sources(workspace, "tools/npm-package-wasm")?;
    for Platform { npm_name, .. } in platforms {
        let dependency = format!("optionalDependencies.@copartition/{npm_name}={VERSION}");
        run(workspace.command("npm").current_dir(&package).args(["pkg", "set", &dependency]))?;
    }

    // The module is shipped twice: as a file, and as a script that exports it in base64.
    let module = wasm::build(workspace, "copartition-node", &[], &[])?;
    copy(&module, &package.join("runtime/copartition.wasm"))?;
    let encoder = "`module.exports = '${fs.readFileSync(process.argv[1], 'base64')}'`";
    let mut node = workspace.command(tools::find_node()?);
    let script = capture_stdout(node.args(["-p", encoder]).arg(module))?;
    write(&package.join("runtime/copartition.base64.cjs"), script)?;

    npm_pack(workspace, &package, destination)
}

/// Copies the main package's files from `node/` to `target/DIRECTORY`, and returns that directory.
pub fn copy_sources(workspace: &Workspace, directory: &str) -> Result<PathBuf> {
    let version = evaluate(workspace, "package.json", "of.version")?;
    if version != VERSION {
        return Err(format!("node/package.json: version {VERSION} wanted, got {version}").into());
    }

    let package = workspace.target_path(directory);
    remove_directory(&package)?;
    for subdirectory in ["", "clients", "runtime"] {
        let source = workspace.path("node").join(subdirectory);
        for file in list_files(&source)? {
            // The module from `npm run build` is unoptimized, and must not get into a package.
            if file != "copartition.node" {
                copy(&source.join(&file), &package.join(subdirectory).join(&file))?;
            }
        }
    }
    Ok(package)
}

/// Adds our licenses to the directory `package`, and packs it as a tarball in `destination`.
fn npm_pack(workspace: &Workspace, package: &Path, destination: &Path) -> Result {
    for license in ["LICENSE-APACHE", "LICENSE-MIT"] {
        copy(&workspace.path(license), &package.join(license))?;
    }
    create_directory(destination)?;
    run(workspace
        .command("npm")
        .args(["pack", "--silent", "--pack-destination"])
        .arg(destination)
        .arg(package))
}

/// Loads `node/FILE` in Node.js, and returns the value of a JavaScript expression in which the
/// variable `of` holds that file's exports.
fn evaluate(workspace: &Workspace, file: &str, expression: &str) -> Result<String> {
    let script = format!("const of = require('./node/{file}'); console.log({expression})");
    let output = capture_stdout(workspace.command(tools::find_node()?).args(["-e", &script]))?;
    Ok(output.trim().to_owned())
}

/// Type-checks a sample together with the type declarations of third-party packages, once with the
/// module resolution of Node.js and once with that of bundlers.
fn check_types_with_packages(
    workspace: &Workspace,
    samples: &Path,
    sample: &str,
    packages: &[InstalledPackage],
) -> Result {
    let mut paths = json!({});
    for InstalledPackage { name, project } in packages {
        let directory = project.join("node_modules").join(name);
        let manifest: Value = serde_json::from_str(&read(&directory.join("package.json"))?)
            .map_err(|error| Error::with_context(name, error))?;
        paths[name] = json!([directory.join(manifest["types"].as_str().unwrap_or("index.d.ts"))]);
    }

    for (config_file, module, resolution) in [
        ("tsconfig.hooks.json", "node20", "node16"),
        ("tsconfig.bundler.json", "esnext", "bundler"),
    ] {
        let config = json!({
            "extends": "./tsconfig.json",
            "compilerOptions": {
                "module": module,
                "moduleResolution": resolution,
                "types": ["node"],
                "skipLibCheck": true,
                "esModuleInterop": true,
                "paths": paths,
            },
            "files": [sample],
        });
        write(&samples.join(config_file), config.to_string())?;
        run_tsc(workspace, samples, &[config_file])?;
    }
    Ok(())
}

/// Runs the TypeScript compiler once for each of the configuration files in `samples`.
fn run_tsc(workspace: &Workspace, samples: &Path, config_files: &[&str]) -> Result {
    let modules = npm::install_dev_dependencies(workspace)?;
    for config_file in config_files {
        run(workspace
            .command(modules.join(".bin/tsc"))
            .arg("--project")
            .arg(samples.join(config_file))
            .arg("--typeRoots")
            .arg(modules.join("@types")))?;
    }
    Ok(())
}

/// Returns the sorted names of the files in a directory, without its subdirectories.
fn list_files(directory: &Path) -> Result<Vec<String>> {
    let entries = std::fs::read_dir(directory)
        .map_err(|error| Error::with_context(directory.display(), error))?;
    let mut files: Vec<String> = entries
        .flatten()
        .filter(|entry| entry.path().is_file())
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    files.sort();
    Ok(files)
}
