//! The deprecated names that the generated Python classes and TypeScript interfaces keep, so that
//! code written for an earlier release still works.

use super::shape::{Field, FieldType, Shape};

/// Each renamed type, as its old name and its current name.
pub(crate) const TYPES: [(&str, &str); 6] = [
    ("Diagnosed", "CheckedConfig"),
    ("HashLuck", "HashChance"),
    ("Moved", "Plan"),
    ("MovedSide", "PlanSide"),
    ("SpreadOut", "Spread"),
    ("WhoPlaced", "Identification"),
];

/// Each renamed field, as its old name, its current name and the types that had the old name.
const FIELDS: [(&str, &str, &[&str]); 7] = [
    ("checklist", "checklists", &["Plan"]),
    ("hash_luck", "hash_chance", &["Spread"]),
    ("missing_key", "null_key", &["CheckedConfig", "PartitionerAnswer", "Plan"]),
    (
        "missing_key_records",
        "null_key_records",
        &["ComparedTopic", "Identified", "Plan", "SplitKeys", "Spread"],
    ),
    ("same_missing_key", "same_null_key", &["ClientLikeness"]),
    ("taken_for", "resolved_to", &["CheckedConfig", "PlanSide", "Spread", "Verified"]),
    ("unkeyed_records", "unassigned_records", &["Spread", "Verified"]),
];

/// Returns the deprecated fields of a shape. `describe` gets the name of the field that replaced
/// one, and returns the deprecation notice.
pub(crate) fn fields(shape: &Shape, describe: fn(&str) -> String) -> impl Iterator<Item = Field> {
    let renamed = FIELDS.into_iter().filter(|(.., types)| types.contains(&shape.name.as_str()));
    renamed.map(move |(old_name, new_name, _)| {
        let replacement = shape.fields.iter().find(|field| field.name == new_name).unwrap();
        let field_type = match old_name {
            // This is the only field whose replacement has another type.
            "checklist" => FieldType::List(FieldType::String.into()),
            _ => replacement.field_type.clone(),
        };
        Field {
            name: old_name.into(),
            doc: describe(new_name),
            field_type,
            is_optional: replacement.is_optional,
        }
    })
}
