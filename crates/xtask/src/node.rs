//! The Node.js package: its tarball, staged, and its tests on every Node.js.

use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::clients::Clients;
use crate::platforms::Platform;
use crate::scope::Scope;
use crate::workspace::{Result, Workspace, copy, output, read, remove, run, tests, write};
use crate::{binding_types, cli, notices, tools, wasm};

/// The Node.js releases beside the machine's own that the tests run on with `--all`. `--full` has the newest.
const RELEASES: [&str; 3] = ["22.23.3", "24.21.0", NEWEST];

/// Its `TextEncoder` can stop before the end of a text, which the tests of WebAssembly need.
pub const NEWEST: &str = "26.11.1";

const TYPESCRIPT: &str = "typescript@7.0.2";
const NODE_TYPES: &str = "@types/node@20.19.43";

/// The clients that the hooks are tested in, each at the newest version of a line.
const CLIENTS: [&str; 4] =
    ["kafkajs@1", "kafkajs@2", "@platformatic/kafka@1", "@platformatic/kafka@2"];

/// Those with librdkafka, which take minutes to build, only for the machine's own Node.js.
const BUILT_CLIENTS: [&str; 2] = ["@confluentinc/kafka-javascript", "node-rdkafka"];

/// Packages whose vectors and tables can be columns of keys.
const ARROW: (&str, &str) = ("apache-arrow", "21.2.0");

/// Bundlers, and what checks packages; only with `--full`.
const BUNDLERS: [&str; 8] = [
    "esbuild@0.28.2",
    "jest@30.5.2",
    "jest-environment-jsdom@30.5.2",
    "webpack@5.114.1",
    "node-loader@2.1.0",
    "@vercel/nft@1.11.23",
    "publint@0.3.25",
    "@arethetypeswrong/core@0.18.5",
];

/// Builds and packs the package for this machine, and installs it into `target/stage/node`.
pub fn stage(workspace: &Workspace) -> Result {
    let packed = workspace.stage("pack");
    remove(&packed)?;
    pack_native(workspace, &evaluated(workspace, "runtime/platform.cjs", "of")?, &packed)?;
    npm_pack(workspace, &scripts(workspace, "tools/npm-package")?, &packed)?;
    install(workspace, &packed, &workspace.stage("node"))
}

/// Installs the package with WebAssembly, and without a native module. Returns the project.
pub fn stage_wasm(workspace: &Workspace) -> Result<PathBuf> {
    let project = workspace.stage("wasm");
    remove(&project)?;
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

/// Runs the tests beside the installed tarball, on each of [`RELEASES`] too, and compiles typed samples.
///
/// `--all` adds the stress run, on every Node.js too, and the clients on librdkafka.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let mut nodes = vec![tools::node()?];
    for release in RELEASES
        .into_iter()
        .filter(|it| scope == Scope::All || scope == Scope::Full && *it == NEWEST)
    {
        nodes.push(tools::released_node(workspace, release)?);
    }
    let packages = peers(workspace, scope)?;
    let project = workspace.stage("node");
    let files = copy_tests(workspace, &project.join("test"))?;
    let command = |node: &Path| {
        let mut command = workspace.command(node);
        command.current_dir(&project).env("COPARTITION_CHECKOUT", workspace.path(""));
        command
    };
    let mut passed = 0;
    for node in &nodes {
        passed += tests(
            command(node)
                .args(["--test", "--test-reporter=spec"])
                .args(files.iter().filter(|file| file.ends_with(".test.mjs"))),
        )?;
        if scope == Scope::All {
            run(command(node).args(["--expose-gc", "test/stress.mjs"]))?;
        }
    }
    // `npm test` runs in the checkout, and these tests depend on where the package is.
    let mut in_place = workspace.command(&nodes[0]);
    in_place.current_dir(workspace.path("node"));
    tests(in_place.args(["--test", "--test-reporter=spec", "test/package.test.mjs"]))?;
    if scope >= Scope::Full {
        let reported = ["--test", "--test-reporter=spec", "test/bundlers.mjs"];
        passed += tests(command(&tools::node()?).args(reported))?;
    }
    binding_types::generate(workspace, true)?;
    let samples = project.join("test/types");
    types_hold(workspace, &samples, &["tsconfig.json", "tsconfig.node.json"])?;
    types_beside_hold(workspace, &samples, "hooks.mts", &packages)?;
    types_beside_hold(workspace, &samples, "arrow.mts", &packages)?;
    if scope == Scope::All {
        passed += tests(command(&tools::node()?).env("PYTHON", tools::any_python()?).args([
            "--test",
            "--test-reporter=spec",
            "test/librdkafka_clients.mjs",
            "test/librdkafka_beside_plain.mjs",
        ]))?;
        types_beside_hold(workspace, &samples, "hooks_librdkafka.mts", &packages)?;
    }
    Ok(passed)
}

/// Runs the same tests in the project of [`stage_wasm`], except those about loading the native module.
pub fn test_wasm(workspace: &Workspace, project: &Path, scope: Scope) -> Result<usize> {
    let files = prepare_tests(workspace, project, scope)?;
    let files = files.iter().filter(|file| *file != "test/package.test.mjs");
    let mut node = workspace.command(tools::node()?);
    node.current_dir(project).env("COPARTITION_CHECKOUT", workspace.path(""));
    tests(node.env("NODE_NO_WARNINGS", "1").args(["--test", "--test-reporter=spec"]).args(files))
}

/// Prepares the tests in another project than the staged one, and returns their files.
pub fn prepare_tests(workspace: &Workspace, project: &Path, scope: Scope) -> Result<Vec<String>> {
    peers(workspace, scope)?;
    let mut files = copy_tests(workspace, &project.join("test"))?;
    files.retain(|file| file.ends_with(".test.mjs"));
    Ok(files)
}

/// Installs the packages that the tests use, and lists their folders for `node/test/checkout.mjs`.
pub fn peers(workspace: &Workspace, scope: Scope) -> Result<Vec<(String, PathBuf)>> {
    let clients = Clients::read(workspace)?;
    let find =
        |names: &[&str]| names.iter().map(|name| clients.newest(name)).collect::<Result<Vec<_>>>();
    let (light, built) = (find(&CLIENTS)?, find(&BUILT_CLIENTS)?);
    let mut packages = Vec::new();
    for client in light.iter().chain(built.iter().filter(|_| scope == Scope::All)) {
        packages.push((client.package.clone(), client.packages(workspace)?));
    }
    let arrow = tools::npm(workspace, "tools/arrow", &[&format!("{}@{}", ARROW.0, ARROW.1)])?;
    packages.push((ARROW.0.into(), arrow));
    if scope >= Scope::Full {
        packages.push(("esbuild".into(), tools::npm(workspace, "tools/bundlers", &BUNDLERS)?));
    }
    let (file, list) = (workspace.target("tools/node.json"), folders(&packages).to_string());
    // The tests of another suite may be reading the file.
    if read(&file).as_ref() != Ok(&list) {
        write(&file, list)?;
    }
    Ok(packages)
}

/// Builds the native module for `platform`, Node.js's name for the one that `workspace` builds for,
/// and makes its npm package. The package is put into `node/` too, where `npm test` finds it.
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
    let built = workspace.built(built);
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
    let folder = workspace.target("tools/libnode");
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
    let folder = workspace.path("node/node_modules").join(&name);
    remove(&folder)?;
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
    let folder = workspace.target("tools/npm-command");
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
    let script = output(workspace.command(tools::node()?).args(["-p", script]).arg(module))?;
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
    let folder = workspace.target(inside);
    remove(&folder)?;
    for part in ["", "clients", "runtime"] {
        let from = workspace.path("node").join(part);
        for file in files_of(&from)? {
            copy(&from.join(&file), &folder.join(part).join(&file))?;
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
    let printed = output(workspace.command(tools::node()?).args(["-e", &program]))?;
    Ok(printed.trim().to_owned())
}

/// Copies the tests into the staged project, where npm has installed `copartition`, and returns
/// their paths in it.
fn copy_tests(workspace: &Workspace, to: &Path) -> Result<Vec<String>> {
    let from = workspace.path("node/test");
    remove(to)?;
    for file in files_of(&from.join("types"))? {
        copy(&from.join("types").join(&file), &to.join("types").join(&file))?;
    }
    let files = files_of(&from)?;
    for file in &files {
        copy(&from.join(file), &to.join(file))?;
    }
    Ok(files.into_iter().map(|file| format!("test/{file}")).collect())
}

/// The folders of each package, as `node/test/checkout.mjs` reads them.
fn folders(packages: &[(String, PathBuf)]) -> Value {
    let mut folders = json!({});
    for (package, folder) in packages {
        match &mut folders[package] {
            Value::Array(releases) => releases.push(json!(folder)),
            first => *first = json!([folder]),
        }
    }
    folders
}

/// Compiles a sample with these packages' own types, resolved both like in Node.js and like in
/// bundlers.
fn types_beside_hold(
    workspace: &Workspace,
    samples: &Path,
    sample: &str,
    packages: &[(String, PathBuf)],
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
        types_hold(workspace, samples, &[project])?;
    }
    Ok(())
}

/// Installs TypeScript and the types of Node.js, and returns their `node_modules`.
pub fn typescript(workspace: &Workspace) -> Result<PathBuf> {
    Ok(tools::npm(workspace, "tools/typescript", &[TYPESCRIPT, NODE_TYPES])?.join("node_modules"))
}

/// Compiles samples without the types of Node.js, or with them.
fn types_hold(workspace: &Workspace, samples: &Path, projects: &[&str]) -> Result {
    let modules = typescript(workspace)?;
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
