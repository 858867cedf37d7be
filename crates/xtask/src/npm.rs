//! Installs npm packages: our pinned development tools and real Kafka clients.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::Result;
use crate::files::{copy, lock_directory, read, remove_directory, write};
use crate::process::run;
use crate::tools;
use crate::workspace::Workspace;

const QUIET_OPTIONS: [&str; 3] = ["--loglevel=error", "--no-audit", "--no-fund"];

/// Installs the `devDependencies` of `node/package.json` in place, and returns `node_modules`.
pub fn install_dev_dependencies(workspace: &Workspace) -> Result<PathBuf> {
    let _lock = lock_directory(&workspace.target_path("tools/node-dev-dependencies"))?;
    install_from_lock_file(workspace, &workspace.path("node"))?;
    Ok(workspace.path("node/node_modules"))
}

/// Installs the project `crates/xtask/tools/npm/NAME` in `target/tools/npm/NAME`, and returns
/// that directory.
pub fn install_tools(workspace: &Workspace, name: &str) -> Result<PathBuf> {
    let source = workspace.path("crates/xtask/tools/npm").join(name);
    let project = workspace.target_path("tools/npm").join(name);
    let _lock = lock_directory(&project)?;
    for file in ["package.json", "package-lock.json"] {
        // Another suite may be using the project, so an unchanged file is not rewritten.
        if read(&source.join(file)) != read(&project.join(file)) {
            copy(&source.join(file), &project.join(file))?;
        }
    }
    install_from_lock_file(workspace, &project)?;
    Ok(project)
}

/// Runs `npm ci`, unless the manifest and the lock file are unchanged since the last call.
fn install_from_lock_file(workspace: &Workspace, project: &Path) -> Result {
    tools::find_node()?;
    let inputs = read(&project.join("package.json"))? + &read(&project.join("package-lock.json"))?;
    let stamp = project.join("node_modules/.xtask-stamp");
    if read(&stamp).is_ok_and(|installed| installed == inputs) {
        return Ok(());
    }

    // With NODE_ENV=production, npm would otherwise omit the development dependencies.
    let install = ["ci", "--include=dev"];
    run(workspace.command("npm").current_dir(project).args(install).args(QUIET_OPTIONS))?;
    write(&stamp, inputs)
}

/// Installs one package (`name@version`) in `target/DIRECTORY`, once, and returns that directory.
pub fn install_package(workspace: &Workspace, directory: &str, package: &str) -> Result<PathBuf> {
    install_once(workspace, directory, package, |project| {
        // Otherwise Confluent's client downloads its dependencies from outside of any registry.
        run(install_command(workspace, project, package).env("CKJS_LINKING", "dynamic"))
    })
}

/// Like [`install_package`], but calls `build` with the directory instead of running the package's
/// install scripts.
pub fn install_and_build_package(
    workspace: &Workspace,
    directory: &str,
    package: &str,
    build: impl FnOnce(&Path) -> Result,
) -> Result<PathBuf> {
    install_once(workspace, directory, package, |project| {
        run(install_command(workspace, project, package).arg("--ignore-scripts"))?;
        build(project)
    })
}

/// Calls `install` with a new project in `target/DIRECTORY`, unless `package` is already installed
/// there. Returns that directory.
fn install_once(
    workspace: &Workspace,
    directory: &str,
    package: &str,
    install: impl FnOnce(&Path) -> Result,
) -> Result<PathBuf> {
    tools::find_node()?;
    let project = workspace.target_path(directory);
    let _lock = lock_directory(&project)?;
    let stamp = project.join("packages.txt");
    if read(&stamp).is_ok_and(|installed| installed == package) {
        return Ok(project);
    }

    remove_directory(&project)?;
    write(&project.join("package.json"), "{\"private\":true}\n")?;
    install(&project)?;
    write(&stamp, package)?;
    Ok(project)
}

fn install_command(workspace: &Workspace, project: &Path, package: &str) -> Command {
    let mut npm = workspace.command("npm");
    npm.current_dir(project).args(["install", "--save-exact", package]).args(QUIET_OPTIONS);
    npm
}
