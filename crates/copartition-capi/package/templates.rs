//! Fills in the version placeholders of the header and the packaging templates.
//!
//! The crate's tests and `cargo xtask` include this file with `#[path]`.

/// Returns `template` with `@VERSION@`, `@MAJOR@`, `@MINOR@` and `@PATCH@` filled in.
pub(crate) fn with_version(template: &str) -> String {
    template
        .replace("@VERSION@", env!("CARGO_PKG_VERSION"))
        .replace("@MAJOR@", env!("CARGO_PKG_VERSION_MAJOR"))
        .replace("@MINOR@", env!("CARGO_PKG_VERSION_MINOR"))
        .replace("@PATCH@", env!("CARGO_PKG_VERSION_PATCH"))
}
