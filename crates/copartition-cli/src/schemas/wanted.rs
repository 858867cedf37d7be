//! Names the schemas with which a value is encoded.

/// The schemas with which a value is encoded.
#[cfg_attr(not(feature = "registry"), expect(dead_code, reason = "there is no registry to ask"))]
pub(super) enum Wanted {
    /// The one with this id.
    Id(u32),
    /// Every version of this subject.
    Subject(String),
}
