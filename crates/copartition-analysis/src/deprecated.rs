//! The deprecated members and columns of answers. Programs still read them, so each is written after
//! the one that replaced it. The schemas, and therefore the docs, leave them out.

use std::convert::identity;
use std::fmt::Display;

pub use copartition::deprecated_policy as policy;
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use crate::answer::CsvTable;

/// A value that its deprecated member has in other words, or in another shape.
pub(crate) trait HasDeprecatedForm: Serialize {
    fn as_deprecated(&self) -> impl Serialize;
}

impl HasDeprecatedForm for String {
    fn as_deprecated(&self) -> impl Serialize {
        policy(self)
    }
}

impl HasDeprecatedForm for Option<String> {
    fn as_deprecated(&self) -> impl Serialize {
        self.as_deref().map(policy)
    }
}

/// Defines a function for `#[serde(flatten, serialize_with)]` that writes a member under both names.
macro_rules! renamed {
    ($($name:ident: $kind:ident, $old:ident = $old_value:expr;)*) => {$(
        pub(crate) fn $name<S: Serializer>(value: &impl $kind, to: S) -> Result<S::Ok, S::Error> {
            both(to, (stringify!($name), value), (stringify!($old), &$old_value(value)))
        }
    )*};
}

renamed! {
    checklists: HasDeprecatedForm, checklist = HasDeprecatedForm::as_deprecated;
    hash_chance: Serialize, hash_luck = identity;
    null_key: HasDeprecatedForm, missing_key = HasDeprecatedForm::as_deprecated;
    null_key_records: Serialize, missing_key_records = identity;
    same_null_key: Serialize, same_missing_key = identity;
    unassigned_records: Serialize, unkeyed_records = identity;
}

/// Writes the client that a name was resolved to as its versions and its setting.
pub(crate) fn resolved_to<S: Serializer>(
    client: &Option<impl Display>,
    to: S,
) -> Result<S::Ok, S::Error> {
    // Whole: escaping it piece by piece is slower.
    let client = client.as_ref().map(ToString::to_string);
    both(to, ("resolved_to", &client), ("taken_for", &client))
}

/// Appends a column `missing_key...` for each column `null_key...`.
pub(crate) fn with_deprecated_columns(CsvTable { mut header, rows }: CsvTable<'_>) -> CsvTable<'_> {
    const RENAMED: [(&str, &str); 4] = [
        ("null_key", "missing_key"),
        ("null_key_like", "missing_key_like"),
        ("null_key_set", "missing_key_set"),
        ("null_key_differs", "missing_key_differs"),
    ];
    let (copied, names): (Vec<usize>, Vec<&str>) = RENAMED
        .into_iter()
        .filter_map(|(name, old)| Some((header.iter().position(|it| *it == name)?, old)))
        .unzip();
    header.extend(names);
    let rows = rows.map(move |mut row| {
        for at in &copied {
            row.push(CsvTable::optional_cell(row.get(*at).map(|cell| policy(cell))));
        }
        row
    });
    CsvTable::new(header, rows)
}

fn both<S: Serializer>(
    to: S,
    (name, value): (&str, &impl Serialize),
    (old_name, old_value): (&str, &impl Serialize),
) -> Result<S::Ok, S::Error> {
    let mut members = to.serialize_map(Some(2))?;
    members.serialize_entry(name, value)?;
    members.serialize_entry(old_name, old_value)?;
    members.end()
}
