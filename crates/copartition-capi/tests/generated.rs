//! The committed header, which is made from the comments and types of this crate.
//!
//! `SNAPSHOTS=overwrite cargo test -p copartition-capi --test generated` writes it.

#![expect(clippy::unwrap_used, reason = "a test must stop if its header cannot be made")]

#[path = "../package/templates.rs"]
mod templates;

use std::path::Path;

use snapbox::Data;

const MEMBER: &str = "  uint32_t unassigned;\n";

/// cbindgen cannot give a member a second name. A macro would also rename a program's variables.
const MEMBER_WITH_OLD_NAME: &str = "\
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
    let mut header = Vec::new();
    // Only the source: for a whole crate, cbindgen would ask cargo for all dependencies.
    cbindgen::Builder::new()
        .with_config(cbindgen::Config::from_file(here.join("cbindgen.toml")).unwrap())
        .with_src(here.join("src/lib.rs"))
        .generate()
        .unwrap()
        .write(&mut header);
    let header = templates::with_version(&String::from_utf8(header).unwrap()) + "\n";
    let header = header.replace(MEMBER, MEMBER_WITH_OLD_NAME);
    let committed = Data::read_from(&here.join("../../include/copartition.h"), None).raw();
    snapbox::assert_data_eq!(header, committed);
}
