//! Generates each package's software bill of materials (SBOM), a CycloneDX list of its crates.
//!
//! The files are committed, so that an installation from source ships them without another tool.
//! They come from cargo-cyclonedx, which is only compiled when a package's crates have changed.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::once;
use std::path::Path;

use serde_json::{Value, json};

use crate::error::{Error, Result};
use crate::files::{read, write};
use crate::json::{array_items, as_str, parse_json};
use crate::packages::{self, CLI, JAVA, Package};
use crate::process::{capture_stdout, run};
use crate::tool_versions::ToolVersions;
use crate::workspace::Workspace;

/// The name of the file in each package.
pub const FILE_NAME: &str = "sbom.cdx.json";

const SBOM_TOOL: &str = "cargo-cyclonedx";

/// Rewrites each SBOM whose list of components is out of date. With `check`, fails instead.
pub fn generate(workspace: &Workspace, check: bool) -> Result {
    let mut cached_sboms = None;
    for package in packages::ALL {
        let file = format!("{}/{FILE_NAME}", package.directory);
        let crates = package.list_linked_crates(workspace)?;
        let mut linked: BTreeSet<String> = crates.into_iter().map(|linked| linked.id).collect();
        let foreign = foreign_components(workspace, &package)?;
        linked.extend(foreign.iter().map(component_id));
        let root = root_component(&package, &linked);

        let committed = read(&workspace.path(&file)).and_then(|text| parse_json(&text));
        let committed = committed.unwrap_or_default();
        let listed = array_items(&committed["components"]).map(component_id).collect();
        if linked == listed && committed["metadata"]["component"] == root {
            continue;
        }

        if check {
            let changed: Vec<_> = linked.symmetric_difference(&listed).collect();
            let message =
                format!("{file} is not current for {changed:?}: run `cargo xtask generate`");
            return Err(message.into());
        }
        let sboms = match &cached_sboms {
            Some(sboms) => sboms,
            None => cached_sboms.insert(run_tool(workspace)?),
        };
        let sbom = normalize(&sboms[package.crate_name], root, &linked, foreign);
        write(&workspace.path(&file), format!("{sbom:#}\n"))?;
    }
    Ok(())
}

/// Installs cargo-cyclonedx, and returns its SBOM for each member of the workspace, by name.
fn run_tool(workspace: &Workspace) -> Result<BTreeMap<String, Value>> {
    let version = ToolVersions::load()?.cargo_cyclonedx;
    let mut tool = workspace.install_cargo_tool(SBOM_TOOL, &version)?;
    tool.args(["cyclonedx", "--format=json", "--spec-version=1.6", "--target=all"]);
    tool.args(["--no-build-deps", "--override-filename=output.cdx"]);
    run(tool.arg(format!("--features={}/{}", CLI.crate_name, CLI.features)))?;

    // The tool can only write its output beside each manifest.
    let list_members = ["metadata", "--no-deps", "--format-version=1"];
    let metadata = parse_json(&capture_stdout(workspace.cargo().args(list_members))?)?;
    let mut sboms = BTreeMap::new();
    for member in array_items(&metadata["packages"]) {
        let output = Path::new(as_str(&member["manifest_path"])).with_file_name("output.cdx.json");
        sboms.insert(as_str(&member["name"]).to_owned(), parse_json(&read(&output)?)?);
        std::fs::remove_file(&output)
            .map_err(|error| Error::with_context(output.display(), error))?;
    }
    Ok(sboms)
}

/// Returns the tool's SBOM without what describes this run, and with only the `linked` components.
/// The `root` contains the crate that the tool described, and the `foreign` components.
///
/// The tool's references contain the path of the checkout. It also enables the features of the
/// whole workspace, and so lists crates that the package does not contain.
fn normalize(
    generated: &Value,
    root: Value,
    linked: &BTreeSet<String>,
    foreign: Vec<Value>,
) -> Value {
    let mut new_references = BTreeMap::new();
    let mut kept = Vec::new();
    let our_crate = &generated["metadata"]["component"];
    for component in once(our_crate).chain(array_items(&generated["components"])) {
        let id = component_id(component);
        if linked.contains(&id) {
            let mut copy = component.clone();
            copy["bom-ref"] = json!(id);
            // These are the crate's build targets, whose references also contain the path.
            copy.as_object_mut().map(|fields| fields.remove("components"));
            kept.push(copy);
            new_references.insert(as_str(&component["bom-ref"]), id);
        }
    }

    let rename = |reference: &Value| new_references.get(as_str(reference));
    let mut dependencies: Vec<Value> = array_items(&generated["dependencies"])
        .filter_map(|entry| {
            let depends_on: Vec<_> = array_items(&entry["dependsOn"]).filter_map(rename).collect();
            Some(json!({ "ref": rename(&entry["ref"])?, "dependsOn": depends_on }))
        })
        .collect();

    let contents: Vec<String> = once(our_crate).chain(&foreign).map(component_id).collect();
    dependencies.insert(0, json!({ "ref": root["bom-ref"], "dependsOn": contents }));
    kept.extend(foreign);
    json!({
        "bomFormat": generated["bomFormat"],
        "specVersion": generated["specVersion"],
        "version": generated["version"],
        "metadata": { "tools": generated["metadata"]["tools"], "component": root },
        "components": kept,
        "dependencies": dependencies,
    })
}

/// Returns the component for the package that users install. Its version is that of its crate in
/// `linked`, because this program still has the old one during `cargo xtask version`.
fn root_component(package: &Package, linked: &BTreeSet<String>) -> Value {
    let name = format!("{} ", package.crate_name);
    let version = linked.iter().find_map(|id| id.strip_prefix(&name)).unwrap_or_default();
    let prefix = if package.directory == "go" { "v" } else { "" };
    let version = format!("{prefix}{version}");
    let mut root = library_component(package.purl, &version, env!("CARGO_PKG_LICENSE"));
    // Its name and version can be those of one of its crates.
    root["bom-ref"] = root["purl"].clone();
    root
}

/// Returns the components of a package that cargo does not know.
fn foreign_components(workspace: &Workspace, package: &Package) -> Result<Vec<Value>> {
    if package.purl == CLI.purl {
        // Releases link the prebuilt copy from confluent-kafka-go, so the URL is that Go module's.
        let module = ToolVersions::load()?.go.librdkafka;
        let version = module.rsplit("@v").next().unwrap_or_default();
        let mut librdkafka = library_component("pkg:generic/librdkafka", version, "BSD-2-Clause");
        librdkafka["purl"] = json!(format!("pkg:golang/{module}"));
        return Ok(vec![librdkafka]);
    }
    if package.purl == JAVA.purl {
        let pom = read(&workspace.path("java/pom.xml"))?;
        let version = pom.split(['<', '>']).skip_while(|part| *part != "endive.version").nth(1);
        let version = version.ok_or("java/pom.xml has no endive.version")?;
        let endive = ["pkg:maven/run.endive/runtime", "pkg:maven/run.endive/wasm"];
        return Ok(endive.map(|purl| library_component(purl, version, "Apache-2.0")).into());
    }
    Ok(Vec::new())
}

/// Returns the component for a package URL without a version.
fn library_component(purl: &str, version: &str, license: &str) -> Value {
    let path = purl.split_once('/').map_or(purl, |(_, path)| path);
    let mut component = json!({
        "type": "library",
        "name": path,
        "version": version,
        "purl": format!("{purl}@{version}"),
        "licenses": [{ "expression": license }],
    });
    if let Some((group, name)) = path.split_once('/')
        && purl.starts_with("pkg:maven/")
    {
        component["group"] = json!(group);
        component["name"] = json!(name);
    }
    component["bom-ref"] = json!(component_id(&component));
    component
}

/// Returns `NAME VERSION`.
fn component_id(component: &Value) -> String {
    format!("{} {}", as_str(&component["name"]), as_str(&component["version"]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn committed_sboms_list_exactly_the_linked_crates() -> Result {
        generate(&Workspace::find(), true)
    }

    #[test]
    fn committed_sboms_have_no_absolute_path() -> Result {
        for package in packages::ALL {
            let sbom = read(&Workspace::find().path(package.directory).join(FILE_NAME))?;
            assert!(!sbom.contains("file:///"), "{}", package.directory);
        }
        Ok(())
    }
}
