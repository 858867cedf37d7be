//! Checks that the crate's top-level modules depend on each other in one direction only.
//!
//! The test searches the source text for `crate::` paths. `src/lib.rs` describes the layers.

use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

/// The top-level modules, lowest layer first, separated by spaces. A module may import only from
/// itself and from earlier modules.
const LAYERS: &str = "digest sampling limits names order secret status invisible error defaults \
                      arguments key records report answer analysis clients observed \
                      forms inference health advice questions schemas lib";

/// Returns the position of `module` in [`LAYERS`], or an error if the module is not listed.
fn layer_index(module: &str) -> Result<usize, String> {
    LAYERS.split(' ').position(|layer| layer == module).ok_or(format!("{module} is not in LAYERS"))
}

/// Returns all files below the directory `path`, or only `path` if it is a file.
fn list_files(path: &Path) -> Result<Vec<PathBuf>, Box<dyn Error>> {
    if path.is_file() {
        return Ok(vec![path.into()]);
    }

    let mut files = Vec::new();
    for entry in fs::read_dir(path)? {
        files.extend(list_files(&entry?.path())?);
    }
    Ok(files)
}

#[test]
fn no_module_imports_from_a_later_layer() -> Result<(), Box<dyn Error>> {
    let mut import_count = 0;
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src"))? {
        let path = entry?.path();
        let own_layer = layer_index(&path.file_stem().ok_or("no file name")?.to_string_lossy())?;

        for file in list_files(&path)? {
            let text = fs::read_to_string(&file)?;
            let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
            for import in code.flat_map(|line| line.split("crate::").skip(1)) {
                let imported_module =
                    import.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
                assert!(
                    layer_index(imported_module)? <= own_layer,
                    "{} uses {imported_module}",
                    file.display()
                );
                import_count += 1;
            }
        }
    }

    // Guards against a search that finds nothing and therefore always passes.
    assert!(import_count > 100, "{import_count}");
    Ok(())
}
