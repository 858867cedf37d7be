//! The deprecated names of the classes and interfaces, and of their members.

use super::shape::{Field, Kind, Shape};

/// Each old name of a type, and its name now.
pub(crate) const TYPES: [(&str, &str); 6] = [
    ("Diagnosed", "CheckedConfig"),
    ("HashLuck", "HashChance"),
    ("Moved", "Plan"),
    ("MovedSide", "PlanSide"),
    ("SpreadOut", "Spread"),
    ("WhoPlaced", "Identification"),
];

/// Each old name of a member, its name now, and the types that had it.
const MEMBERS: [(&str, &str, &[&str]); 7] = [
    ("checklist", "checklists", &["Plan"]),
    ("hash_luck", "hash_chance", &["Spread"]),
    ("missing_key", "null_key", &["CheckedConfig", "Plan"]),
    (
        "missing_key_records",
        "null_key_records",
        &["ComparedTopic", "Identified", "Plan", "SplitKeys", "Spread"],
    ),
    ("same_missing_key", "same_null_key", &["ClientLikeness"]),
    ("taken_for", "resolved_to", &["CheckedConfig", "PlanSide", "Spread", "Verified"]),
    ("unkeyed_records", "unassigned_records", &["Spread", "Verified"]),
];

/// Returns the deprecated members of a shape. The `doc` of each is the name that replaced it.
pub(crate) fn members(shape: &Shape) -> impl Iterator<Item = Field> {
    let own = MEMBERS.into_iter().filter(|(.., owners)| owners.contains(&shape.name.as_str()));
    own.map(|(old, name, _)| {
        let now = shape.fields.iter().find(|field| field.name == name).unwrap();
        let kind = match old {
            "checklist" => Kind::List(Kind::Text.into()),
            _ => now.kind.clone(),
        };
        Field { name: old.into(), doc: name.into(), kind, is_optional: now.is_optional }
    })
}
