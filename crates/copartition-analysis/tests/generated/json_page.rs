//! Generates the reference in `docs/json.md`, with a table for each JSON document and each nested
//! type.

use super::page::table;
use super::shape::{FieldType, Shape};

/// Returns the Markdown for the documents and then for their nested types, each sorted by name.
pub(crate) fn tables(shapes: &[Shape]) -> String {
    let mut shapes: Vec<&Shape> = shapes.iter().collect();
    shapes.sort_unstable_by_key(|shape| &shape.name);
    let (documents, nested_types): (Vec<&Shape>, Vec<&Shape>) =
        shapes.into_iter().partition(|shape| shape.is_document());
    let sections = |shapes: Vec<&Shape>| shapes.into_iter().map(section).collect::<String>();
    format!("\n## Documents\n{}\n## Parts\n{}\n", sections(documents), sections(nested_types))
}

/// Returns a shape's heading, its description, and a table of its values or fields.
fn section(shape: &Shape) -> String {
    if shape.is_enum() {
        let rows = shape.values.iter().map(|(value, doc)| [format!("`{value}`"), doc.clone()]);
        let table = table("| value | meaning |", rows);
        return format!("\n### `{}`\n\n{}\n\n{table}", shape.name, shape.doc);
    }
    let rows = shape.fields.iter().map(|field| {
        let absent = if field.is_optional { ", or absent" } else { "" };
        [
            format!("`{}`", field.name),
            describe_type(&field.field_type) + absent,
            field.doc.replace("\n\n", " ").replace('|', "\\|"),
        ]
    });
    let table = table("| field | type | meaning |", rows);
    format!("\n### `{}`\n\n{}\n\n{table}", shape.name, shape.doc)
}

/// Describes a field's type in words, with a link if it is another shape.
fn describe_type(field_type: &FieldType) -> String {
    match field_type {
        FieldType::String => "text".into(),
        FieldType::Integer => "whole number".into(),
        FieldType::Number => "number".into(),
        FieldType::Boolean => "true or false".into(),
        FieldType::Shape(name) => format!("[`{name}`](#{})", name.to_lowercase()),
        FieldType::List(inner) => format!("list of: {}", describe_type(inner)),
        FieldType::Map(inner) => format!("object, each member: {}", describe_type(inner)),
        FieldType::Nullable(inner) => format!("{}, or null", describe_type(inner)),
    }
}
