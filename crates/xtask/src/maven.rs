//! Downloads third-party jars with Maven into `target/tools/`.

use std::path::PathBuf;

use crate::error::Result;
use crate::files::{lock_directory, write};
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
    let repository = workspace.target_path(REPOSITORY);
    let _lock = lock_directory(&repository)?;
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

    run(workspace
        .command("mvn")
        .env("MAVEN_OPTS", tools::FAST_START_JVM_OPTIONS.join(" "))
        .args(["--quiet", "--batch-mode", "--file"])
        .arg(parent_pom)
        .arg(format!("-Dmaven.repo.local={}", repository.display()))
        .args(["dependency:copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory=."]))?;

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
