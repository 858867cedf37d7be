//! Downloads the JVM clients with Maven, and compiles test programs against their jars.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use super::{Client, ClientList, Language};
use crate::error::Result;
use crate::files::{lock_directory, read};
use crate::process::{join_search_path, run};
use crate::workspace::Workspace;
use crate::{maven, tools};

impl ClientList {
    /// Downloads the JVM clients ahead of time. Errors are ignored, because the suite that needs a
    /// client tries again and reports the failure.
    pub fn prefetch_jars(&self, workspace: &Workspace, all: bool) {
        let downloads: Vec<maven::Download> = self
            .iter()
            .filter(|client| client.language == Language::Jvm)
            .filter(|client| all || self.runs_by_default(client))
            .filter_map(|client| client.maven_download(workspace).ok())
            .collect();
        let _ = maven::download_jars(workspace, &downloads);
    }
}

impl Client {
    /// Returns the download of a JVM client's jars. Its pom is `tests/oracle/jvm/pom.xml`, with the
    /// client's version filled in and the client's Maven profile activated.
    fn maven_download(&self, workspace: &Workspace) -> Result<maven::Download> {
        let profile = format!("<id>{}</id>", self.package);
        let active = "<activation><activeByDefault>true</activeByDefault></activation>";
        let pom = read(&workspace.path("tests/oracle/jvm/pom.xml"))?
            .replace(">oracle<", &format!(">{}-{}<", self.package, self.version))
            .replace("${oracle.version}", &self.version)
            .replace(&profile, &format!("{profile}{active}"));
        Ok(maven::Download { directory: workspace.target_path(&self.install_directory()), pom })
    }

    /// Compiles a Java program against the client's jars, and returns the command that starts it.
    /// `runtime_jar` is added to the class path only for running.
    pub fn build_java_program(
        &self,
        workspace: &Workspace,
        program: &Path,
        runtime_jar: Option<&Path>,
    ) -> Result<Command> {
        // Jars and classes from an earlier run may exist although Java is no longer installed.
        static JAVA: OnceLock<Result<PathBuf>> = OnceLock::new();
        JAVA.get_or_init(tools::find_java).clone()?;

        let download = self.maven_download(workspace)?;
        let jars = download.class_path();
        maven::download_jars(workspace, &[download])?;

        let classes = workspace.target_path(&format!("{}-classes", self.install_directory()));
        let source_directory = program.parent().unwrap_or(program);
        let class_name = program.file_stem().unwrap_or_default();
        let _lock = lock_directory(&classes)?;
        if is_outdated(&classes.join(class_name).with_extension("class"), source_directory) {
            // Compile the client's other programs too: javac takes longer to start than to compile.
            let other_programs = self
                .oracle_programs()
                .into_iter()
                .map(|name| source_directory.join(name))
                .filter(|path| path != program && path.exists());
            run(workspace
                .command("javac")
                .args(tools::FAST_START_JVM_OPTIONS.map(|option| format!("-J{option}")))
                .args(["-proc:none", "-nowarn", "-Xlint:none", "-d"])
                .arg(&classes)
                .arg("-cp")
                .arg(&jars)
                .arg("-sourcepath")
                .arg(source_directory)
                .arg(program)
                .args(other_programs))?;
        }

        let class_path = join_search_path([&*classes, &jars].into_iter().chain(runtime_jar))?;
        let mut command = workspace.command("java");
        command.args(tools::FAST_START_JVM_OPTIONS);
        // Keep the young generation small: reusing memory is faster than getting more.
        command.args(["-Xmn16m", "-cp"]).arg(class_path).arg(class_name);
        Ok(command)
    }
}

/// Returns whether `output` is missing, or is not newer than everything in `source_directory`.
fn is_outdated(output: &Path, source_directory: &Path) -> bool {
    let modified = |path: &Path| path.metadata().and_then(|metadata| metadata.modified()).ok();
    let sources = std::fs::read_dir(source_directory).into_iter().flatten().flatten();
    let newest_source = sources.filter_map(|entry| modified(&entry.path())).max();
    modified(output) <= newest_source
}
