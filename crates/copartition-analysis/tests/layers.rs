//! Checks that the crate's modules depend on each other in one direction only.

use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

/// A module may use only those before it.
const ORDER: &str = "digest limits order secret status visible error defaults arguments key records \
                     report answer deprecated analysis clients observed forms inference health advice \
                     questions schemas lib";

fn rank(module: &str) -> Result<usize, String> {
    ORDER.split(' ').position(|it| it == module).ok_or(format!("{module} is not in ORDER"))
}

fn files(path: &Path) -> Result<Vec<PathBuf>, Box<dyn Error>> {
    if path.is_file() {
        return Ok(vec![path.into()]);
    }
    let mut all = Vec::new();
    for entry in fs::read_dir(path)? {
        all.extend(files(&entry?.path())?);
    }
    Ok(all)
}

#[test]
fn no_module_uses_a_later_one() -> Result<(), Box<dyn Error>> {
    let mut imports = 0;
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src"))? {
        let path = entry?.path();
        let own = rank(&path.file_stem().ok_or("no file name")?.to_string_lossy())?;
        for file in files(&path)? {
            let text = fs::read_to_string(&file)?;
            let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
            for import in code.flat_map(|line| line.split("crate::").skip(1)) {
                let used = import.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
                assert!(rank(used)? <= own, "{} uses {used}", file.display());
                imports += 1;
            }
        }
    }
    assert!(imports > 100, "{imports}");
    Ok(())
}
