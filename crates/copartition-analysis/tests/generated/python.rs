//! Generates the Python module `copartition.results`, which has a class for each JSON document and
//! each nested type.
//!
//! The classes wrap the parsed JSON in read-only properties. Their base classes, with `_given` (the
//! parsed JSON) and `_made` (which wraps a nested object), are in `copartition/_result.py`.

use super::shape::{Field, FieldType, MAX_LINE_WIDTH, Shape, wrap_text};

/// The pairs of class and field that results stored by an earlier version lack. Their properties
/// return `None` for such results, except that `passed` is true if the result is.
const ADDED_FIELDS: &[(&str, &str)] = &[
    ("SplitKeys", "undecided_keys"),
    ("Identified", "passed"),
    ("Compared", "passed"),
    ("CheckedConfig", "passed"),
    ("Plan", "passed"),
];

/// Python keywords. A field with such a name gets a trailing `_`.
const KEYWORDS: [&str; 5] = ["from", "in", "is", "not", "as"];

const FILE_HEADER: &str =
    "\"\"\"The results of topic analysis: a class for each JSON document and each nested object.

Fields have their JSON names, with `_` appended to Python keywords, as in `from_`. A field that is
absent or null in JSON is `None` here.

>>> isinstance(copartition.probe_keys(12), copartition.results.ProbeKeys)
True
\"\"\"

# Written by `cargo xtask generate`.

# mypy: disable-error-code=no-any-return

from typing import Literal, TypeAlias

from copartition._result import Answer, Result

";

/// Returns the text of `results.py`.
pub(crate) fn classes(shapes: &[Shape]) -> String {
    let mut names: Vec<&str> = shapes.iter().map(|shape| shape.name.as_str()).collect();
    names.sort_unstable();
    let names: String = names.iter().map(|name| format!("    \"{name}\",\n")).collect();
    let enum_names: Vec<&str> =
        shapes.iter().filter(|shape| shape.is_enum()).map(|shape| shape.name.as_str()).collect();
    let define = |shape: &Shape| {
        if shape.is_enum() { literal_alias(shape) } else { class(shape, &enum_names) }
    };
    let classes: String = shapes.iter().map(define).collect();
    format!("{FILE_HEADER}__all__ = [\n{names}]\n{classes}")
}

/// Returns the `Literal` type alias for an enum.
fn literal_alias(shape: &Shape) -> String {
    let values: String =
        shape.values.iter().map(|(value, _)| format!("    \"{value}\",\n")).collect();
    let doc = docstring(&shape.doc, "");
    format!("\n\n{}: TypeAlias = Literal[\n{values}]\n{doc}\n", shape.name)
}

/// Returns the class for an object shape. `enum_names` are the shapes that have no class.
fn class(shape: &Shape, enum_names: &[&str]) -> String {
    let base = if shape.is_document() { "Answer" } else { "Result" };
    let doc = docstring(&shape.doc, "    ");
    let mut text = format!("\n\nclass {}({base}):\n{doc}\n", shape.name);

    for field in &shape.fields {
        text += &field_property(shape, field, enum_names);
    }
    if let Some(key_hex) = shape.fields.iter().find(|field| field.name == "key_hex") {
        text += &key_bytes_property(key_hex);
    }
    text
}

/// Returns the property that reads one field of `shape`.
fn field_property(shape: &Shape, field: &Field, enum_names: &[&str]) -> String {
    let name = &field.name;
    let suffix = if KEYWORDS.contains(&name.as_str()) { "_" } else { "" };
    let is_optional = field.is_optional || ADDED_FIELDS.contains(&(&shape.name, name));

    let mut return_type = annotation(&field.field_type);
    if is_optional && !matches!(field.field_type, FieldType::Nullable(_)) {
        return_type += " | None";
    }

    let nested_class = field.field_type.shape_name().filter(|nested| !enum_names.contains(nested));
    let value = match nested_class {
        Some(class) => format!("self._made({class}, \"{name}\")"),
        None if is_optional && name == "passed" => {
            r#"self._given.get("passed", self._passed or None)"#.into()
        }
        None if is_optional => format!("self._given.get(\"{name}\")"),
        None => format!("self._given[\"{name}\"]"),
    };
    property(&format!("{name}{suffix}"), &return_type, &field.doc, &value)
}

/// Returns the extra property `key_bytes`, which decodes the field `key_hex`.
fn key_bytes_property(key_hex: &Field) -> String {
    if matches!(key_hex.field_type, FieldType::String) && !key_hex.is_optional {
        return property("key_bytes", "bytes", "The key's bytes.", "bytes.fromhex(self.key_hex)");
    }
    property(
        "key_bytes",
        "bytes | None",
        "The key's bytes; `None` for no key.",
        "None if self.key_hex is None else bytes.fromhex(self.key_hex)",
    )
}

/// Returns a property whose body returns the Python expression `value`.
fn property(name: &str, return_type: &str, doc: &str, value: &str) -> String {
    let doc = docstring(doc, "        ");
    format!(
        "\n    @property\n    def {name}(self) -> {return_type}:\n{doc}\n        return {value}\n"
    )
}

/// Returns `text` as an indented docstring, on one line if it fits.
fn docstring(text: &str, indent: &str) -> String {
    let text = text.replace('\\', "\\\\");
    let one_line = format!("{indent}\"\"\"{text}\"\"\"");
    if !text.contains('\n') && one_line.chars().count() <= MAX_LINE_WIDTH {
        return one_line;
    }

    // Leave room for the opening quotes on the first line.
    let wrapped = wrap_text(&text, indent, MAX_LINE_WIDTH - "\"\"\"".len());
    format!("{indent}\"\"\"{}\n{indent}\"\"\"", wrapped.trim_start())
}

/// Returns the Python type annotation for a field's type.
fn annotation(field_type: &FieldType) -> String {
    match field_type {
        FieldType::String => "str".into(),
        FieldType::Integer => "int".into(),
        FieldType::Number => "float".into(),
        FieldType::Boolean => "bool".into(),
        FieldType::Shape(name) => name.clone(),
        FieldType::List(inner) => format!("list[{}]", annotation(inner)),
        FieldType::Map(inner) => format!("dict[str, {}]", annotation(inner)),
        FieldType::Nullable(inner) => format!("{} | None", annotation(inner)),
    }
}
