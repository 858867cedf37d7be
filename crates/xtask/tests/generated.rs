//! Derives the npm package of the root from that of `node/`: in a git repository, package managers read
//! only the root's manifest. `SNAPSHOTS=overwrite cargo test -p xtask --test integration generated::` writes it.

use std::path::{Path, PathBuf};

use snapbox::Data;

/// The modules that the package exports, without their extensions.
const MODULES: [&str; 5] = [
    "index",
    "clients/confluent",
    "clients/kafkajs",
    "clients/node-rdkafka",
    "clients/platformatic",
];

/// Node.js loads the modules through files that are there without a build: see `not_compiled.cjs`.
const ENTRIES: &str = "node/entries/generated";

const HEADER: &str = "// @ts-check\n// Written by `cargo xtask generate`.\n";

/// For a git URL, Yarn 2 and later run only `prepack`, and the other package managers `prepare`.
const ROOT_SCRIPTS: &str = r#"  "scripts": {
    "prepack": "node node/scripts/build.mjs",
    "prepare": "node node/scripts/build.mjs",
    "test": "npm --prefix node test"
  },
"#;

#[test]
fn the_root_has_the_manifest_of_the_npm_package() -> std::io::Result<()> {
    let mut manifest = std::fs::read_to_string(checkout("node/package.json"))?;
    let scripts = object_field(&manifest, "scripts");
    let dev_dependencies = object_field(&manifest, "devDependencies");
    let mut replace = |old: &str, new: &str| {
        assert!(manifest.contains(old), "node/package.json has no {old}");
        manifest = manifest.replace(old, new);
    };
    // The text is edited, since serde_json would sort the conditions, whose order matters.
    replace(r#""name""#, "\"//\": \"Written by `cargo xtask generate` from node/.\",\n  \"name\"");
    replace(&scripts, ROOT_SCRIPTS);
    // npm would install the development dependencies of a git dependency for its users.
    replace(&dev_dependencies, "");
    // A type would hold for every script in the checkout. Releases are packed from `node/`.
    replace(r#""type": "commonjs""#, r#""private": true"#);
    // Without the first slash, Yarn would pack every folder with this name.
    replace(r#""index.*", "clients", "runtime""#, r#""/dist", "/node/entries/**""#);
    for module in MODULES {
        for extension in ["cjs", "mjs"] {
            let default = format!(r#""default": "./{module}.{extension}""#);
            let node = format!(r#""node": "./{ENTRIES}/{}.{extension}""#, name(module));
            replace(&default, &format!("{node},\n        {default}"));
        }
    }
    replace("./index.", "./dist/index.");
    replace("clients/", "dist/clients/");
    replace("runtime/", "dist/runtime/");
    assert_eq!(manifest.matches(ENTRIES).count(), 2 * manifest.matches(r#""import""#).count());
    is_committed("package.json", manifest);
    Ok(())
}

#[test]
fn each_module_has_its_entries() -> std::io::Result<()> {
    for module in MODULES {
        let entry = format!("{ENTRIES}/{}", name(module));
        let required = format!(
            "{HEADER}'use strict'

try {{
  // @ts-ignore: only the build makes this file.
  module.exports = require('../../../dist/{module}.cjs')
}} catch (error) {{
  throw require('../not_compiled.cjs').explain(error)
}}
"
        );
        is_committed(&format!("{entry}.cjs"), required);
        // A re-export of a missing file would fail before any of our code runs. A copy imports the
        // entry above.
        let imported = std::fs::read_to_string(checkout(&format!("node/{module}.mjs")))?;
        is_committed(&format!("{entry}.mjs"), format!("{HEADER}\n{imported}"));
    }
    Ok(())
}

/// Returns the lines of a top-level field of the manifest whose value is an object.
fn object_field(manifest: &str, name: &str) -> String {
    let (first_line, last_line) = (format!("  \"{name}\": {{\n"), "  },\n");
    let lines = manifest.split_inclusive('\n').skip_while(|line| *line != first_line);
    let field: String = lines.take_while(|line| *line != last_line).collect();
    assert!(!field.is_empty(), "node/package.json has no {name}");
    field + last_line
}

fn name(module: &str) -> &str {
    module.trim_start_matches("clients/")
}

fn checkout(inside: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(inside)
}

fn is_committed(file: &str, contents: String) {
    snapbox::assert_data_eq!(contents, Data::read_from(&checkout(file), None).raw());
}
