//! `docs/json.md`: a table for each document and part.

use super::page::table;
use super::shape::{Kind, Shape};

/// Makes the tables: those of the documents, then those of their parts.
pub(crate) fn tables(shapes: &[Shape]) -> String {
    let mut shapes: Vec<&Shape> = shapes.iter().collect();
    shapes.sort_unstable_by_key(|shape| &shape.name);
    let (documents, parts): (Vec<&Shape>, Vec<&Shape>) =
        shapes.into_iter().partition(|shape| shape.is_document());
    let section = |shapes: Vec<&Shape>| shapes.into_iter().map(section).collect::<String>();
    format!("\n## Documents\n{}\n## Parts\n{}\n", section(documents), section(parts))
}

fn section(shape: &Shape) -> String {
    if shape.is_choice() {
        let rows = shape.values.iter().map(|(value, doc)| [format!("`{value}`"), doc.clone()]);
        let table = table("| value | meaning |", rows);
        return format!("\n### `{}`\n\n{}\n\n{table}", shape.name, shape.doc);
    }
    let rows = shape.fields.iter().map(|field| {
        let absent = if field.is_optional { ", or absent" } else { "" };
        [
            format!("`{}`", field.name),
            words(&field.kind) + absent,
            field.doc.replace("\n\n", " ").replace('|', "\\|"),
        ]
    });
    let table = table("| member | holds | meaning |", rows);
    format!("\n### `{}`\n\n{}\n\n{table}", shape.name, shape.doc)
}

fn words(kind: &Kind) -> String {
    match kind {
        Kind::Text => "text".into(),
        Kind::Whole => "whole number".into(),
        Kind::Number => "number".into(),
        Kind::Flag => "true or false".into(),
        Kind::Shape(name) => format!("[`{name}`](#{})", name.to_lowercase()),
        Kind::List(inner) => format!("list of: {}", words(inner)),
        Kind::Map(inner) => format!("object, each member: {}", words(inner)),
        Kind::Nullable(inner) => format!("{}, or null", words(inner)),
    }
}
