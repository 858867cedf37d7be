//! [`SchemaSelector`], which is also available in a build without the `registry` feature.

/// Selects the schemas with which a value is encoded as a key.
pub enum SchemaSelector {
    /// The schema with this id.
    Id(u32),
    /// Every version of this subject.
    Subject(String),
}
