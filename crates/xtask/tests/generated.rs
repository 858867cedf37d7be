//! Generates and checks the `package.json` at the root of the checkout, its entry points, and the
//! topic copier's build backend.
//!
//! The first two are derived from the npm package in `node/`, because package managers only read the root's
//! manifest when they install from a git URL. To update the files, run
//! `SNAPSHOTS=overwrite cargo test -p xtask --test integration generated::`.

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

/// The directory of the entry points through which Node.js loads the modules. They exist even if
/// the build has not run, so that they can explain that problem: see `not_compiled.cjs`.
const ENTRIES: &str = "node/entries/generated";

const HEADER: &str = "// @ts-check\n// Written by `cargo xtask generate`.\n";

/// The root manifest's scripts. For a git URL, Yarn 2 and later run only `prepack`, and the other
/// package managers run `prepare`.
const ROOT_SCRIPTS: &str = r#"  "scripts": {
    "prepack": "node node/scripts/build.mjs",
    "prepare": "node node/scripts/build.mjs",
    "test": "npm --prefix node test"
  },
"#;

#[test]
fn root_manifest_is_derived_from_the_node_manifest() -> std::io::Result<()> {
    let mut manifest = std::fs::read_to_string(checkout_path("node/package.json"))?;
    let scripts = object_field(&manifest, "scripts");
    let dev_dependencies = object_field(&manifest, "devDependencies");
    let mut replace = |old: &str, new: &str| {
        assert!(manifest.contains(old), "node/package.json has no {old}");
        manifest = manifest.replace(old, new);
    };

    // Edit the text, because serde_json would sort the export conditions, whose order matters.
    replace(r#""name""#, "\"//\": \"Written by `cargo xtask generate` from node/.\",\n  \"name\"");
    replace(&scripts, ROOT_SCRIPTS);
    // npm would install the development dependencies of a git dependency for its users.
    replace(&dev_dependencies, "");
    // A module type would apply to every script in the checkout. Releases are packed from `node/`.
    replace(r#""type": "commonjs""#, r#""private": true"#);
    // Without the leading slash, Yarn would pack every directory with this name.
    replace(
        r#""index.*", "clients", "runtime", "sbom.cdx.json""#,
        r#""/dist", "/node/entries/**""#,
    );

    for module in MODULES {
        for extension in ["cjs", "mjs"] {
            let default = format!(r#""default": "./{module}.{extension}""#);
            let node = format!(r#""node": "./{ENTRIES}/{}.{extension}""#, entry_name(module));
            replace(&default, &format!("{node},\n        {default}"));
        }
    }
    replace("./index.", "./dist/index.");
    replace("clients/", "dist/clients/");
    replace("runtime/", "dist/runtime/");

    // Every export must have both a CommonJS and an ESM entry point.
    assert_eq!(manifest.matches(ENTRIES).count(), 2 * manifest.matches(r#""import""#).count());
    assert_snapshot("package.json", manifest);
    Ok(())
}

#[test]
fn each_module_has_commonjs_and_esm_entry_points() -> std::io::Result<()> {
    for module in MODULES {
        let entry = format!("{ENTRIES}/{}", entry_name(module));
        let commonjs_entry = format!(
            "{HEADER}'use strict'

try {{
  // @ts-ignore: only the build makes this file.
  module.exports = require('../../../dist/{module}.cjs')
}} catch (error) {{
  throw require('../not_compiled.cjs').explain(error)
}}
"
        );
        assert_snapshot(&format!("{entry}.cjs"), commonjs_entry);

        // The ESM entry point is a copy of the module, and so imports the CommonJS entry point. A
        // re-export of the missing built file would fail before any of our code could run.
        let esm_source = std::fs::read_to_string(checkout_path(&format!("node/{module}.mjs")))?;
        assert_snapshot(&format!("{entry}.mjs"), format!("{HEADER}\n{esm_source}"));
    }
    Ok(())
}

/// A Python package can only use a build backend that is inside its own directory.
#[test]
fn copier_has_the_build_backend_of_the_library() -> std::io::Result<()> {
    let backend = std::fs::read_to_string(checkout_path("python/backend/copartition_backend.py"))?;
    let header = "# Written by `cargo xtask generate` from python/backend/.\n";
    assert_snapshot("copier/backend/copier_backend.py", format!("{header}{backend}"));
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

/// Returns the file stem of a module's entry points.
fn entry_name(module: &str) -> &str {
    module.trim_start_matches("clients/")
}

fn checkout_path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(relative)
}

/// Asserts that a committed file has these contents, or writes them with `SNAPSHOTS=overwrite`.
fn assert_snapshot(file: &str, contents: String) {
    snapbox::assert_data_eq!(contents, Data::read_from(&checkout_path(file), None).raw());
}
