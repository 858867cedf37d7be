//! Asks each language's package manager for the newest stable release of a client.

use serde_json::Value;

use super::{Client, Language};
use crate::error::{Error, Result};
use crate::files::{read, write};
use crate::process::capture_stdout;
use crate::workspace::Workspace;
use crate::{go, maven, tools};

impl Client {
    /// Returns this client in its newest stable release, which can be the listed version.
    pub fn find_newest_release(&self, workspace: &Workspace) -> Result<Self> {
        let version = match self.language {
            Language::Go => return self.ask_go(workspace),
            Language::Jvm => self.ask_maven(workspace)?,
            Language::Node => {
                capture_stdout(workspace.command("npm").args(["view", &self.package, "version"]))?
            }
            Language::Python => self.ask_pip(workspace)?,
            Language::Rust => self.ask_cargo(workspace)?,
            Language::Erlang | Language::Php | Language::Ruby => String::new(),
        };
        if version.trim().is_empty() {
            return Err(format!("{}: the package manager names no release", self.package).into());
        }
        Ok(Self { version: version.trim().into(), ..self.clone() })
    }

    fn ask_pip(&self, workspace: &Workspace) -> Result<String> {
        let mut pip = workspace.command(tools::find_oldest_python()?);
        pip.args(["-m", "pip", "index", "versions", "--json", &self.package]);
        // Otherwise pip would hide a release that needs a newer Python.
        pip.arg("--ignore-requires-python");
        if !self.runtime.is_empty() {
            pip.args(["--python-version", &self.runtime]);
        }
        let listing: Value = serde_json::from_str(&capture_stdout(&mut pip)?)
            .map_err(|error| Error::with_context("pip index", error))?;
        Ok(listing["latest"].as_str().unwrap_or_default().into())
    }

    /// Lets cargo add the crate to an empty package, and reads the version that it has chosen.
    fn ask_cargo(&self, workspace: &Workspace) -> Result<String> {
        let manifest = workspace.target_path("oracle/latest/query/Cargo.toml");
        write(&manifest, "package.name = 'query'\nlib.path = 'Cargo.toml'\n[workspace]\n")?;
        let add = ["add", "--ignore-rust-version", &self.package, "--manifest-path"];
        capture_stdout(workspace.cargo().args(add).arg(&manifest))?;

        let manifest: toml::Table = toml::from_str(&read(&manifest)?)
            .map_err(|error| Error::with_context("cargo add", error))?;
        let version = manifest.get("dependencies").and_then(|all| all.get(&self.package)?.as_str());
        Ok(version.unwrap_or_default().into())
    }

    /// Follows the module through its major versions, each of which has its own path.
    fn ask_go(&self, workspace: &Workspace) -> Result<Self> {
        let ask = |module: String| -> Result<Self> {
            let query = ["list", "-m", "-f", "{{.Version}}", &format!("{module}@latest")];
            let version = capture_stdout(go::command(workspace)?.args(query))?;
            let version = version.trim().trim_start_matches('v').into();
            Ok(Self { package: module, version, ..self.clone() })
        };
        // The list may have only the end of the module's path.
        let program = self.oracle_programs().pop_first().unwrap_or_default();
        let manifest = read(&workspace.path(&format!("tests/oracle/go/{program}/go.mod")))?;
        let module = manifest.split_whitespace().find(|word| word.ends_with(&self.package));

        let mut newest = ask(module.unwrap_or(&self.package).into())?;
        while let Ok(next) = ask(next_major_path(&newest.package))
            && is_stable(&next.version)
        {
            newest = next;
        }
        Ok(newest)
    }

    /// Chooses among all versions, because Maven's own `RELEASE` can be a milestone.
    fn ask_maven(&self, workspace: &Workspace) -> Result<String> {
        let pom = read(&workspace.path("tests/oracle/jvm/pom.xml"))?;
        let group = pom
            .split_once(&format!("<artifactId>{}</artifactId>", self.package))
            .and_then(|(before, _)| before.rsplit_once("<groupId>")?.1.split_once('<'))
            .ok_or_else(|| format!("tests/oracle/jvm/pom.xml: no {}", self.package))?
            .0;
        let versions = maven::list_versions(workspace, group, &self.package)?;
        Ok(newest_stable(versions).unwrap_or_default())
    }
}

/// Returns the path of the next major version of a Go module: `example/v3` for `example/v2`.
fn next_major_path(module: &str) -> String {
    let parts =
        module.rsplit_once("/v").and_then(|(base, major)| Some((base, major.parse().ok()?)));
    let (base, major): (&str, u32) = parts.unwrap_or((module, 1));
    format!("{base}/v{}", major + 1)
}

/// Returns whether a version has no label such as `-M1`. Debezium labels its releases `.Final`.
fn is_stable(version: &str) -> bool {
    !version.trim_end_matches(".Final").contains(char::is_alphabetic)
}

fn newest_stable(versions: Vec<String>) -> Option<String> {
    let numbers = |version: &String| -> Vec<u32> {
        version.split(['.', '-']).filter_map(|part| part.parse().ok()).collect()
    };
    versions.into_iter().filter(|version| is_stable(version)).max_by_key(numbers)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_stable_version_is_chosen_by_its_numbers() {
        let newest = |all: &str| newest_stable(all.split(' ').map(String::from).collect());
        assert_eq!(newest("5.10.0 5.9.1 5.11.0-M1 6.0.0-RC1").as_deref(), Some("5.10.0"));
        assert_eq!(newest("3.8.0.Final 3.9.0.CR1 3.8.1.Final").as_deref(), Some("3.8.1.Final"));
        assert_eq!(newest("5.0.0-2.2 5.0.0-2.1 4.0.1-2.0").as_deref(), Some("5.0.0-2.2"));
        assert_eq!(newest("1.0-SNAPSHOT"), None);
    }

    #[test]
    fn each_major_version_of_a_go_module_has_its_own_path() {
        assert_eq!(next_major_path("example.org/vendor"), "example.org/vendor/v2");
        assert_eq!(next_major_path("example.org/client/v9"), "example.org/client/v10");
    }
}
