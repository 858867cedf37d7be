//! The Node.js package: its tarball, staged, and its tests on every Node.js.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::clients::ClientList;
use crate::platforms::Platform;
use crate::scope::Scope;
use crate::tool_versions::ToolVersions;
use crate::workspace::{
    Result, Workspace, capture_stdout, copy, read, remove_directory, run, run_tests, write,
};
use crate::{binding_types, cli, notices, npm, tools, wasm};

/// The `devDependencies` whose types the samples in `node/test/types` import.
const TYPED_PACKAGES: [&str; 3] = ["@platformatic/kafka", "apache-arrow", "kafkajs"];

/// The clients that compile librdkafka when they are installed, which takes minutes.
const LIBRDKAFKA_CLIENTS: [&str; 2] = ["@confluentinc/kafka-javascript", "node-rdkafka"];

/// Builds and packs the package for this machine, and installs it into `target/stage/node`.
pub fn stage(workspace: &Workspace) -> Result {
    let packed = workspace.staged_path("pack");
    remove_directory(&packed)?;
    pack_native(workspace, &evaluated(workspace, "runtime/platform.cjs", "of")?, &packed)?;
    npm_pack(workspace, &scripts(workspace, "tools/npm-package")?, &packed)?;
    install(workspace, &packed, &workspace.staged_path("node"))
}

/// Installs the package with WebAssembly, and without a native module. Returns the project.
pub fn stage_wasm(workspace: &Workspace) -> Result<PathBuf> {
    let project = workspace.staged_path("wasm");
    remove_directory(&project)?;
    pack_with_wasm(workspace, &[], &project.join("pack"))?;
    install(workspace, &project.join("pack"), &project)?;
    Ok(project)
}

fn install(workspace: &Workspace, packed: &Path, project: &Path) -> Result {
    write(&project.join("package.json"), "{\"private\":true}\n")?;
    run(workspace
        .command("npm")
        .current_dir(project)
        .args(["install", "--offline", "--silent", "--no-audit", "--no-fund"])
        .args(files_of(packed)?.iter().map(|file| packed.join(file))))
}

/// Runs the tests against the installed tarball. A quick run leaves out the type checker.
///
/// `--full` adds the newest Node.js, bundlers and the development build. `--all` adds the other
/// releases of Node.js, the stress test and the clients that use librdkafka.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let project = workspace.staged_path("node");
    let files = prepare_tests(workspace, &project)?;
    let mut passed = 0;
    for node in runtimes(workspace, scope)? {
        passed += run_tests(test_runner(workspace, &node, &project).args(&files))?;
        if scope == Scope::All {
            let mut stress = workspace.command(&node);
            run(stress.current_dir(&project).args(["--expose-gc", "test/stress.mjs"]))?;
        }
    }

    if scope > Scope::Quick {
        check_sample_types(workspace, &project)?;
    }
    if scope >= Scope::Full {
        let mut bundlers = test_runner(workspace, &tools::find_node()?, &project);
        bundlers.env("TOOLS", npm::install_tools(workspace, "bundlers")?);
        passed += run_tests(bundlers.arg("test/bundlers.mjs"))?;
        passed += test_development_build(workspace)?;
        binding_types::generate(workspace, true)?;
    }
    if scope == Scope::All {
        passed += test_librdkafka_clients(workspace, &project)?;
    }
    Ok(passed)
}

/// Returns the Node.js executables that the tests run on.
fn runtimes(workspace: &Workspace, scope: Scope) -> Result<Vec<PathBuf>> {
    let releases = ToolVersions::load()?.node;
    let mut nodes = vec![tools::find_node()?];
    if scope == Scope::All {
        for release in &releases.older {
            nodes.push(npm::install_node(workspace, release)?);
        }
    }
    if scope >= Scope::Full {
        nodes.push(npm::install_node(workspace, &releases.newest)?);
    }
    Ok(nodes)
}

/// Returns the command `node --test` for a project that has the package and its tests.
pub fn test_runner(workspace: &Workspace, node: &Path, project: &Path) -> Command {
    let mut command = workspace.command(node);
    command.current_dir(project).env("COPARTITION_CHECKOUT", workspace.path(""));
    command.args(["--test", "--test-reporter=spec"]);
    command
}

/// Runs `npm run build` in `node/`, and then the tests that depend on where the package is.
fn test_development_build(workspace: &Workspace) -> Result<usize> {
    let package = workspace.path("node");
    for script in ["build", "pretest"] {
        let mut npm = workspace.command("npm");
        npm.current_dir(&package).env("CARGO_TARGET_DIR", workspace.target_path(""));
        run(npm.args(["run", script]))?;
    }
    run_tests(test_runner(workspace, &tools::find_node()?, &package).arg("test/package.test.mjs"))
}

fn check_sample_types(workspace: &Workspace, project: &Path) -> Result {
    let samples = project.join("test/types");
    let packages = TYPED_PACKAGES.map(|package| (package, workspace.path("node")));
    check_types(workspace, &samples, &["tsconfig.json", "tsconfig.node.json"])?;
    check_types_with_packages(workspace, &samples, "hooks.mts", &packages)?;
    check_types_with_packages(workspace, &samples, "arrow.mts", &packages)
}

fn test_librdkafka_clients(workspace: &Workspace, project: &Path) -> Result<usize> {
    let clients = ClientList::read(workspace)?;
    let mut packages = Vec::new();
    for package in LIBRDKAFKA_CLIENTS {
        packages.push((package, clients.newest(package)?.packages(workspace)?));
    }
    check_types_with_packages(
        workspace,
        &project.join("test/types"),
        "hooks_librdkafka.mts",
        &packages,
    )?;

    let module_directories = packages.iter().map(|(_, project)| project.join("node_modules"));
    let node_path = std::env::join_paths(module_directories).map_err(|error| error.to_string())?;
    let mut runner = test_runner(workspace, &tools::find_node()?, project);
    runner.env("NODE_PATH", node_path).env("PYTHON", tools::find_oldest_python()?);
    run_tests(runner.args(["test/librdkafka_clients.mjs", "test/librdkafka_beside_plain.mjs"]))
}

/// Runs the same tests in the project of [`stage_wasm`], except those about loading the native module.
pub fn test_wasm(workspace: &Workspace, project: &Path) -> Result<usize> {
    let mut files = prepare_tests(workspace, project)?;
    files.retain(|file| file != "test/package.test.mjs");
    run_tests(
        test_runner(workspace, &tools::find_node()?, project)
            .env("NODE_NO_WARNINGS", "1")
            .args(files),
    )
}

/// Installs the tests' dependencies, copies the tests into a project, and returns their files.
pub fn prepare_tests(workspace: &Workspace, project: &Path) -> Result<Vec<String>> {
    npm::install_dev_dependencies(workspace)?;
    let mut files = copy_tests(workspace, &project.join("test"))?;
    files.retain(|file| file.ends_with(".test.mjs"));
    Ok(files)
}

/// Builds the native module for `platform`, Node.js's name for the one that `workspace` builds for,
/// and makes its npm package.
pub fn pack_native(workspace: &Workspace, platform: &str, into: &Path) -> Result {
    match platform.starts_with("win32") {
        true => build_for_windows(workspace)?,
        false => workspace.build(module(workspace))?,
    }
    let built = match platform.split('-').next() {
        Some("darwin") => "libcopartition_node.dylib",
        Some("win32") => "copartition_node.dll",
        _ => "libcopartition_node.so",
    };
    let built = workspace.artifact_path(built);
    let folder =
        platform_package(workspace, "@copartition/", platform, &built, "copartition.node")?;
    notices::NODE.ship(workspace, &folder)?;
    npm_pack(workspace, &folder, into)
}

/// Returns the options with which cargo builds the native module.
pub fn module(workspace: &Workspace) -> &'static [&'static str] {
    match workspace.profile() {
        // `cargo test` turns this feature on, so the analysis is compiled once for both.
        "dev" => &["--package=copartition-node", "--features=copartition-analysis/schema"],
        _ => &["--package=copartition-node"],
    }
}

/// With GNU's linker, napi insists on a `libnode.dll`, which Node.js does not come with. The module
/// finds Node-API when it is loaded, so an empty library will do.
fn build_for_windows(workspace: &Workspace) -> Result {
    let folder = workspace.target_path("tools/libnode");
    write(&folder.join("libnode.dll"), "")?;
    // The linker takes this archive, since it looks for one before it looks for a DLL.
    write(&folder.join("libnode.a"), "!<arch>\n")?;
    run(workspace.cargo_build().args(["--package", "copartition-node"]).env("LIBNODE_PATH", folder))
}

/// Makes the npm package of the command's program for a platform.
pub fn pack_program(workspace: &Workspace, platform: &str, program: &Path, into: &Path) -> Result {
    let name = program.file_name().unwrap_or_default().to_string_lossy();
    let folder = platform_package(workspace, "@copartition/cli-", platform, program, &name)?;
    cli::ship_licenses(workspace, &folder)?;
    npm_pack(workspace, &folder, into)
}

/// Writes a package with one file, which npm installs only on its platform. Returns its folder.
fn platform_package(
    workspace: &Workspace,
    prefix: &str,
    platform: &str,
    built: &Path,
    main: &str,
) -> Result<PathBuf> {
    let name = format!("{prefix}{platform}");
    let folder = workspace.target_path("tools/npm-platforms").join(&name);
    remove_directory(&folder)?;
    copy(built, &folder.join(main))?;
    let mut parts = platform.split('-').map(|part| if part == "gnu" { "glibc" } else { part });
    let mut manifest = json!({
        "name": name,
        "version": env!("CARGO_PKG_VERSION"),
        "description": format!("What copartition needs on {platform}"),
        "license": env!("CARGO_PKG_LICENSE"),
        "main": main,
        "os": [parts.next()],
        "cpu": [parts.next()],
    });
    if let Some(libc) = parts.next() {
        manifest["libc"] = json!([libc]);
    }
    write(&folder.join("package.json"), format!("{manifest:#}\n"))?;
    Ok(folder)
}

/// Makes the npm package for `npx copartition-cli`, which runs the program of its platform.
pub fn pack_command(workspace: &Workspace, platforms: &[&str], into: &Path) -> Result {
    let version = env!("CARGO_PKG_VERSION");
    let programs = platforms.iter().map(|it| (format!("@copartition/cli-{it}"), json!(version)));
    let manifest = json!({
        "name": "copartition-cli",
        "version": version,
        "description": "The copartition command, for npx",
        "license": env!("CARGO_PKG_LICENSE"),
        "bin": { "copartition": "copartition.cjs" },
        "optionalDependencies": programs.collect::<serde_json::Map<_, _>>(),
        "engines": { "node": ">=20" },
    });
    let folder = workspace.target_path("tools/npm-command");
    for file in ["copartition.cjs", "README.md"] {
        let from = workspace.path("crates/copartition-cli/package").join(file);
        copy(&from, &folder.join(file))?;
    }
    write(&folder.join("package.json"), format!("{manifest:#}\n"))?;
    npm_pack(workspace, &folder, into)
}

/// Makes the npm package that users name. It has WebAssembly, and no native module.
///
/// It depends on the packages of `platforms`. Only a release names any: npm looks them up in its registry.
pub fn pack_with_wasm(workspace: &Workspace, platforms: &[Platform], into: &Path) -> Result {
    let folder = scripts(workspace, "tools/npm-package-wasm")?;
    for Platform { npm, .. } in platforms {
        let version = env!("CARGO_PKG_VERSION");
        let dependency = format!("optionalDependencies.@copartition/{npm}={version}");
        run(workspace.command("npm").current_dir(&folder).args(["pkg", "set", &dependency]))?;
    }
    let module = wasm::build(workspace, "copartition-node", &[])?;
    copy(&module, &folder.join("runtime/copartition.wasm"))?;
    let script = "`module.exports = '${fs.readFileSync(process.argv[1], 'base64')}'`";
    let script =
        capture_stdout(workspace.command(tools::find_node()?).args(["-p", script]).arg(module))?;
    write(&folder.join("runtime/copartition.base64.cjs"), script)?;
    npm_pack(workspace, &folder, into)
}

/// Copies the package's own files to `target/INSIDE`, and returns that folder.
pub fn scripts(workspace: &Workspace, inside: &str) -> Result<PathBuf> {
    let version = evaluated(workspace, "package.json", "of.version")?;
    if version != env!("CARGO_PKG_VERSION") {
        let wanted = env!("CARGO_PKG_VERSION");
        return Err(format!("node/package.json: version {wanted} wanted, got {version}"));
    }
    let folder = workspace.target_path(inside);
    remove_directory(&folder)?;
    for part in ["", "clients", "runtime"] {
        let from = workspace.path("node").join(part);
        for file in files_of(&from)? {
            // The module from `npm run build` is unoptimized, and must not get into a package.
            if file != "copartition.node" {
                copy(&from.join(&file), &folder.join(part).join(&file))?;
            }
        }
    }
    Ok(folder)
}

fn npm_pack(workspace: &Workspace, folder: &Path, into: &Path) -> Result {
    for license in ["LICENSE-APACHE", "LICENSE-MIT"] {
        copy(&workspace.path(license), &folder.join(license))?;
    }
    std::fs::create_dir_all(into).map_err(|why| format!("{}: {why}", into.display()))?;
    run(workspace
        .command("npm")
        .args(["pack", "--silent", "--pack-destination"])
        .arg(into)
        .arg(folder))
}

/// The result of a JavaScript expression about a file in `node/`; `of` is its module.
fn evaluated(workspace: &Workspace, file: &str, expression: &str) -> Result<String> {
    let program = format!("const of = require('./node/{file}'); console.log({expression})");
    let printed = capture_stdout(workspace.command(tools::find_node()?).args(["-e", &program]))?;
    Ok(printed.trim().to_owned())
}

/// Copies the tests into the staged project, where npm has installed `copartition`, and returns
/// their paths in it.
fn copy_tests(workspace: &Workspace, to: &Path) -> Result<Vec<String>> {
    let from = workspace.path("node/test");
    remove_directory(to)?;
    for file in files_of(&from.join("types"))? {
        copy(&from.join("types").join(&file), &to.join("types").join(&file))?;
    }
    let files = files_of(&from)?;
    for file in &files {
        copy(&from.join(file), &to.join(file))?;
    }
    Ok(files.into_iter().map(|file| format!("test/{file}")).collect())
}

/// Compiles a sample with these packages' own types, resolved both like in Node.js and like in
/// bundlers.
fn check_types_with_packages(
    workspace: &Workspace,
    samples: &Path,
    sample: &str,
    packages: &[(&str, PathBuf)],
) -> Result {
    let mut paths = json!({});
    for (package, folder) in packages {
        let folder = folder.join("node_modules").join(package);
        let manifest = serde_json::from_str::<Value>(&read(&folder.join("package.json"))?);
        let types = manifest.map_err(|why| format!("{package}: {why}"))?["types"].clone();
        paths[package] = json!([folder.join(types.as_str().unwrap_or("index.d.ts"))]);
    }
    for (project, module, resolution) in [
        ("tsconfig.hooks.json", "node16", "node16"),
        ("tsconfig.bundler.json", "esnext", "bundler"),
    ] {
        let options = json!({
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
        write(&samples.join(project), options.to_string())?;
        check_types(workspace, samples, &[project])?;
    }
    Ok(())
}

/// Compiles samples without the types of Node.js, or with them.
fn check_types(workspace: &Workspace, samples: &Path, projects: &[&str]) -> Result {
    let modules = npm::install_dev_dependencies(workspace)?;
    for project in projects {
        run(workspace
            .command(modules.join(".bin/tsc"))
            .arg("--project")
            .arg(samples.join(project))
            .arg("--typeRoots")
            .arg(modules.join("@types")))?;
    }
    Ok(())
}

/// The names of the files, without folders, in `folder`.
fn files_of(folder: &Path) -> Result<Vec<String>> {
    let entries =
        std::fs::read_dir(folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    let mut files: Vec<String> = entries
        .flatten()
        .filter(|entry| entry.path().is_file())
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    files.sort();
    Ok(files)
}
