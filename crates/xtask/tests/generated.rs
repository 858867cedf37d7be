//! Derives the root's `package.json` from that of `node/`: in a git repository, npm reads only the
//! root's. `SNAPSHOTS=overwrite cargo test -p xtask --test generated` writes it.

use std::path::Path;

use snapbox::Data;

#[test]
fn the_root_has_the_manifest_of_the_npm_package() -> std::io::Result<()> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut manifest = std::fs::read_to_string(root.join("node/package.json"))?;
    // The text is edited, since serde_json would sort the conditions, whose order matters.
    for (old, new) in [
        (r#""name""#, "\"//\": \"Written by `cargo xtask generate` from node/.\",\n  \"name\""),
        (r#""test": "node --test test/*.test.mjs""#, r#""prepare": "node node/scripts/build.mjs""#),
        // A type would hold for every script in the checkout. Releases are packed from `node/`.
        (r#""type": "commonjs""#, r#""private": true"#),
        (r#"["index.*", "clients", "runtime"]"#, r#"["dist", "LICENSE-*"]"#),
        ("./index.", "./dist/index."),
        ("clients/", "dist/clients/"),
        ("runtime/", "dist/runtime/"),
    ] {
        assert!(manifest.contains(old), "node/package.json has no {old}");
        manifest = manifest.replace(old, new);
    }
    snapbox::assert_data_eq!(manifest, Data::read_from(&root.join("package.json"), None).raw());
    Ok(())
}
