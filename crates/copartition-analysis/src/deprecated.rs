//! Keeps writing JSON fields and CSV columns under their deprecated names.
//!
//! Scripts still read the old names, so each old name is written after the one that replaced it:
//! for example, `null_key` is followed by `missing_key`. The JSON schemas, and therefore the docs,
//! list only the new names.

use std::convert::identity;
use std::fmt::Display;

pub use copartition::deprecated_policy as policy;
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use crate::answer::CsvTable;
use crate::key::Policy;

/// A value that its deprecated field spells or structures differently from its current field.
pub(crate) trait HasDeprecatedForm: Serialize {
    /// Returns the value as the deprecated field has it.
    fn as_deprecated(&self) -> impl Serialize;
}

impl HasDeprecatedForm for Policy {
    fn as_deprecated(&self) -> impl Serialize {
        policy(&self.to_string())
    }
}

impl HasDeprecatedForm for Option<Policy> {
    fn as_deprecated(&self) -> impl Serialize {
        self.as_ref().map(Policy::as_deprecated)
    }
}

/// Defines functions for `#[serde(flatten, serialize_with)]` that write a field under both its
/// names.
///
/// Each row is `new_name: TraitBound, old_name = conversion;`. It defines the function `new_name`
/// for values that implement the trait. The conversion turns the value into that of the old field.
macro_rules! renamed_fields {
    ($($name:ident: $bound:ident, $old_name:ident = $to_old_value:expr;)*) => {$(
        pub(crate) fn $name<S: Serializer>(
            value: &impl $bound,
            serializer: S,
        ) -> Result<S::Ok, S::Error> {
            let old_value = $to_old_value(value);
            serialize_with_both_names(
                serializer,
                (stringify!($name), value),
                (stringify!($old_name), &old_value),
            )
        }
    )*};
}

renamed_fields! {
    checklists: HasDeprecatedForm, checklist = HasDeprecatedForm::as_deprecated;
    hash_chance: Serialize, hash_luck = identity;
    null_key: HasDeprecatedForm, missing_key = HasDeprecatedForm::as_deprecated;
    null_key_records: Serialize, missing_key_records = identity;
    same_null_key: Serialize, same_missing_key = identity;
    unassigned_records: Serialize, unkeyed_records = identity;
}

/// Serializes the client that a name was resolved to, as text with its versions and its setting,
/// under `resolved_to` and the deprecated `taken_for`.
pub(crate) fn resolved_to<S: Serializer>(
    client: &Option<impl Display>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    // Format into a string first: JSON-escaping the `Display` output piece by piece is slower.
    let client = client.as_ref().map(ToString::to_string);
    serialize_with_both_names(serializer, ("resolved_to", &client), ("taken_for", &client))
}

/// Appends a deprecated column `missing_key...` for each column `null_key...` of the table, with
/// the policy names in their deprecated spelling.
pub(crate) fn with_deprecated_columns(CsvTable { mut header, rows }: CsvTable<'_>) -> CsvTable<'_> {
    const RENAMED_COLUMNS: [(&str, &str); 4] = [
        ("null_key", "missing_key"),
        ("null_key_like", "missing_key_like"),
        ("null_key_set", "missing_key_set"),
        ("null_key_differs", "missing_key_differs"),
    ];
    let (source_indexes, old_names): (Vec<usize>, Vec<&str>) = RENAMED_COLUMNS
        .into_iter()
        .filter_map(|(name, old_name)| {
            Some((header.iter().position(|column| *column == name)?, old_name))
        })
        .unzip();
    header.extend(old_names);
    let rows = rows.map(move |mut row| {
        for index in &source_indexes {
            row.push(CsvTable::optional_cell(row.get(*index).map(|cell| policy(cell))));
        }
        row
    });
    CsvTable::new(header, rows)
}

/// Serializes a map with two entries: the current field, and then the deprecated field.
fn serialize_with_both_names<S: Serializer>(
    serializer: S,
    (name, value): (&str, &impl Serialize),
    (old_name, old_value): (&str, &impl Serialize),
) -> Result<S::Ok, S::Error> {
    let mut map = serializer.serialize_map(Some(2))?;
    map.serialize_entry(name, value)?;
    map.serialize_entry(old_name, old_value)?;
    map.end()
}
