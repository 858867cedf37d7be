//! The committed header, which is made from the comments and types of this crate.
//!
//! `SNAPSHOTS=overwrite cargo test -p copartition-capi --test integration generated::` writes it.

#![expect(clippy::unwrap_used, reason = "a test must stop if its header cannot be made")]

#[path = "../package/templates.rs"]
mod templates;

use std::path::Path;

use cbindgen::{Builder, Config};
use snapbox::Data;

/// What a producer needs. The header declares these first.
const FIRST_PART_NAMES: [&str; 5] =
    ["COP_UNASSIGNED", "cop_status", "cop_partitioner_find", "cop_partition", "cop_status_message"];

const UNASSIGNED_FIELD: &str = "  uint32_t unassigned;\n";

/// cbindgen cannot give a member a second name. A macro would also rename a program's variables.
const UNASSIGNED_FIELD_WITH_ALIAS: &str = "\
#ifdef __GNUC__
  __extension__ /* C99 has no union without a name. */
#endif
  union {
    uint32_t unassigned;
    uint32_t unkeyed; /* Deprecated. */
  };
";

#[test]
fn the_header_matches_the_library() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut config = Config::from_file(here.join("cbindgen.toml")).unwrap();
    // cbindgen writes all types before the first function, so the first part needs a run of its own.
    let mut bare = config.clone();
    (bare.header, bare.trailer, bare.after_includes) = (None, None, None);
    (bare.include_guard, bare.autogen_warning, bare.sys_includes) = (None, None, Vec::new());
    let first_part = run_cbindgen(bare, &["src/partition.rs", "src/status.rs"]);
    config.export.exclude.extend(FIRST_PART_NAMES.map(String::from));
    let header = run_cbindgen(config, &["src/lib.rs"]).replace("@FIRST_PART@", &first_part);
    let header = templates::with_version(&header) + "\n";
    let header = header.replace(UNASSIGNED_FIELD, UNASSIGNED_FIELD_WITH_ALIAS);
    let committed = Data::read_from(&here.join("../../include/copartition.h"), None).raw();
    snapbox::assert_data_eq!(header, committed);
}

fn run_cbindgen(config: Config, files: &[&str]) -> String {
    let mut header = Vec::new();
    // Only the source: for a whole crate, cbindgen would ask cargo for all dependencies.
    let builder = files.iter().fold(Builder::new().with_config(config), Builder::with_src);
    builder.generate().unwrap().write(&mut header);
    String::from_utf8(header).unwrap()
}
