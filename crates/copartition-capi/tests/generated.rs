//! Checks that the committed `include/copartition.h` is what cbindgen generates from this crate.
//!
//! To update the header, run `SNAPSHOTS=overwrite cargo test -p copartition-capi --test integration
//! generated::`.

#![expect(clippy::unwrap_used, reason = "a test must stop if its header cannot be made")]

#[path = "../package/templates.rs"]
mod templates;

use std::path::Path;

use cbindgen::{Builder, Config};
use snapbox::Data;

/// The items that a producer needs, which the header declares before all others.
const FIRST_PART_NAMES: [&str; 6] = [
    "COP_UNASSIGNED",
    "cop_status",
    "cop_partitioner_find",
    "cop_partition",
    "cop_partition_java",
    "cop_status_message",
];

#[test]
fn the_header_matches_the_library() {
    let crate_directory = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut config = Config::from_file(crate_directory.join("cbindgen.toml")).unwrap();

    // cbindgen writes all types before the first function, so the first part needs its own run,
    // without the text that surrounds the declarations.
    let mut first_part_config = config.clone();
    first_part_config.header = None;
    first_part_config.after_includes = None;
    first_part_config.include_guard = None;
    first_part_config.autogen_warning = None;
    first_part_config.sys_includes = Vec::new();
    let first_part = run_cbindgen(first_part_config, &["src/partition.rs", "src/status.rs"]);

    config.export.exclude.extend(FIRST_PART_NAMES.map(String::from));
    let header = run_cbindgen(config, &["src/lib.rs"]).replace("@FIRST_PART@", &first_part);
    let header = templates::with_version(&header);

    let committed =
        Data::read_from(&crate_directory.join("../../include/copartition.h"), None).raw();
    snapbox::assert_data_eq!(header, committed);
}

/// Returns the C declarations that cbindgen generates from the given source files.
fn run_cbindgen(config: Config, files: &[&str]) -> String {
    let mut header = Vec::new();
    // Pass source files instead of the crate, for which cbindgen would ask cargo to resolve all
    // dependencies.
    let builder = files.iter().fold(Builder::new().with_config(config), Builder::with_src);
    builder.generate().unwrap().write(&mut header);
    String::from_utf8(header).unwrap()
}
