//! The jar in `java/`: builds, tests and packs it.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use crate::workspace::{
    Result, Workspace, capture_output, copy, lock_directory, remove_directory, run,
};
use crate::{embed, tools};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Builds the jar, once, and returns it in `target/stage/java`. Maven has only one kind of build, so
/// this is also the jar of a release.
pub fn stage(workspace: &Workspace) -> Result<PathBuf> {
    static STAGED: OnceLock<Result> = OnceLock::new();
    let jar = workspace.staged_path("java/copartition.jar");
    let staged = STAGED.get_or_init(|| {
        remove_directory(&workspace.staged_path("java"))?;
        let output = workspace.target_path("java/package");
        let _alone = lock_directory(&workspace.target_path(tools::MAVEN_REPOSITORY))?;
        run(maven(workspace, &output)?.args(["-DskipTests", "package"]))?;
        copy(&output.join(format!("copartition-{VERSION}.jar")), &jar)?;
        copy(&output.join("shaded-pom.xml"), &jar.with_extension("pom"))
    });
    staged.clone().map(|()| jar)
}

/// Runs `mvn verify` with the linters, and returns how many tests passed.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let answers = embed::native_answers(workspace)?;
    let _alone = lock_directory(&workspace.target_path(tools::MAVEN_REPOSITORY))?;
    let mut maven = maven(workspace, &workspace.target_path("java/verify"))?;
    let printed =
        capture_output(maven.args(["--activate-profiles=lint", "verify"]).envs([answers]))?;
    // Each class has a line `Tests run: 3, Failures: 0, Errors: 0, Skipped: 1, Time elapsed: ...`.
    let number = |line: &str, after| line.split(after).nth(1)?.split(',').next()?.parse().ok();
    let passed = |line| number(line, "run: ").zip(number(line, "Skipped: "));
    let classes = printed.lines().filter(|line| line.contains("Time elapsed"));
    match classes.filter_map(passed).map(|(run, skipped): (usize, usize)| run - skipped).sum() {
        0 => Err(format!("no test ran: mvn verify\n{printed}")),
        count => Ok(count),
    }
}

/// Returns the command that starts the program of `tests/place/` with the jar.
pub fn place(workspace: &Workspace) -> Result<Command> {
    let mut java = workspace.command(tools::find_java()?);
    java.args(tools::FAST_START_JVM_OPTIONS)
        .arg("-cp")
        .arg(stage(workspace)?)
        .arg("tests/place/Place.java");
    Ok(java)
}

/// Puts the jar and its pom into `dist`.
pub fn release(workspace: &Workspace, dist: &Path) -> Result {
    let jar = stage(workspace)?;
    ["jar", "pom"].into_iter().try_for_each(|kind| {
        copy(&jar.with_extension(kind), &dist.join(format!("copartition-{VERSION}.{kind}")))
    })
}

/// The caller must have locked Maven's repository.
fn maven(workspace: &Workspace, output: &Path) -> Result<Command> {
    tools::find_java()?;
    // Endive's plugin leaves the classes of an earlier module.
    remove_directory(output)?;
    let mut maven = workspace.command("mvn");
    maven
        .env("MAVEN_OPTS", tools::FAST_START_JVM_OPTIONS.join(" "))
        .current_dir(workspace.path("java"))
        .args(["--batch-mode", "--no-transfer-progress"])
        .arg(format!(
            "-Dmaven.repo.local={}",
            workspace.target_path(tools::MAVEN_REPOSITORY).display()
        ))
        .arg(format!("-Doutput={}", output.display()));
    Ok(maven)
}
