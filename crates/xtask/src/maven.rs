//! Downloads third-party jars with Maven into `target/tools/`.

use std::path::PathBuf;
use std::process::Command;

use crate::error::{Error, Result};
use crate::files::{lock_directory, read, remove_directory, write};
use crate::process::run;
use crate::tools;
use crate::workspace::Workspace;

/// Maven's local repository, relative to `target/`. Only one Maven process may use it at a time, so
/// lock it with [`lock_directory`].
pub const REPOSITORY: &str = "tools/m2";

/// A Maven project whose runtime dependencies are the jars to download.
pub struct Download {
    /// The directory that receives the jars. It must be directly inside `target/tools/`.
    pub directory: PathBuf,
    /// The contents of the project's `pom.xml`.
    pub pom: String,
}

impl Download {
    /// Returns the class path entry that covers all downloaded jars.
    pub fn class_path(&self) -> PathBuf {
        self.directory.join("*")
    }

    /// Returns the path of the empty file that marks a finished download.
    fn marker_path(&self) -> PathBuf {
        self.directory.join("complete")
    }
}

/// Runs the downloads that have not finished before.
///
/// They become modules of a single project, because Maven takes longer to start than to download.
pub fn download_jars(workspace: &Workspace, downloads: &[Download]) -> Result {
    let _lock = lock_directory(&workspace.target_path(REPOSITORY))?;
    let pending: Vec<&Download> =
        downloads.iter().filter(|download| !download.marker_path().exists()).collect();
    if pending.is_empty() {
        return Ok(());
    }
    tools::find_java()?;

    let mut modules = String::new();
    for Download { directory, pom } in &pending {
        write(&directory.join("pom.xml"), pom)?;
        let name = directory.file_name().unwrap_or_default();
        modules += &format!("<module>{}</module>", name.display());
    }
    let parent_pom = workspace.target_path("tools/jars.xml");
    let project = "<modelVersion>4.0.0</modelVersion><groupId>copartition</groupId>\
                   <artifactId>all</artifactId><version>0</version><packaging>pom</packaging>";
    write(&parent_pom, format!("<project>{project}<modules>{modules}</modules></project>"))?;

    let goal = ["dependency:copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory=."];
    run(command(workspace).arg("--file").arg(parent_pom).args(goal))?;

    for download in pending {
        write(&download.marker_path(), "")?;
    }
    Ok(())
}

/// Downloads `group:artifact:version` and its dependencies once, and returns their class path.
pub fn download_artifact(workspace: &Workspace, coordinates: &str) -> Result<PathBuf> {
    let dependency: String = ["groupId", "artifactId", "version"]
        .into_iter()
        .zip(coordinates.split(':'))
        .map(|(tag, value)| format!("<{tag}>{value}</{tag}>"))
        .collect();
    let name = coordinates.replace(':', "-");
    let pom = format!(
        "<project><modelVersion>4.0.0</modelVersion><groupId>copartition</groupId>\
         <artifactId>{name}</artifactId><version>0</version><packaging>pom</packaging>\
         <dependencies><dependency>{dependency}</dependency></dependencies></project>"
    );

    let download = Download { directory: workspace.target_path("tools").join(name), pom };
    let class_path = download.class_path();
    download_jars(workspace, &[download])?;
    Ok(class_path)
}

/// Returns all published versions of an artifact.
pub fn list_versions(workspace: &Workspace, group: &str, artifact: &str) -> Result<Vec<String>> {
    tools::find_java()?;
    let repository = workspace.target_path(REPOSITORY);
    let _lock = lock_directory(&repository)?;
    // To resolve `RELEASE`, Maven saves each repository's list of versions in this directory. It
    // would use an old list if a repository did not answer.
    let directory = repository.join(group.replace('.', "/")).join(artifact);
    remove_directory(&directory)?;
    let release = format!("-Dartifact={group}:{artifact}:RELEASE:pom");
    run(command(workspace).args(["dependency:get", &release, "-Dtransitive=false"]))?;

    let mut versions = Vec::new();
    let files = directory.read_dir().map_err(|error| Error::with_context(artifact, error))?;
    for path in files.flatten().map(|file| file.path()) {
        if path.extension().is_some_and(|extension| extension == "xml") {
            let list = read(&path)?;
            let elements = list.split("<version>").skip(1);
            versions.extend(elements.filter_map(|rest| Some(rest.split_once('<')?.0.to_owned())));
        }
    }
    Ok(versions)
}

/// Returns the command `mvn`, with the local repository [`REPOSITORY`].
fn command(workspace: &Workspace) -> Command {
    let mut maven = workspace.command("mvn");
    maven.env("MAVEN_OPTS", tools::FAST_START_JVM_OPTIONS.join(" "));
    maven.args(["--quiet", "--batch-mode"]);
    maven.arg(format!("-Dmaven.repo.local={}", workspace.target_path(REPOSITORY).display()));
    maven
}
