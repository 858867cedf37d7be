//! Names the schemas with which a value is encoded.

/// The schemas with which a value is encoded.
pub enum SchemaSelector {
    /// The one with this id.
    Id(u32),
    /// Every version of this subject.
    Subject(String),
}
