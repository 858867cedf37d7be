//! `copartition.results`: a class with read-only properties for each document and part.

use super::deprecated;
use super::shape::{Field, Kind, Shape, wrapped};

/// The classes and fields that a stored result of an earlier version lacks. They are `None` there.
const ADDED_FIELDS: &[(&str, &str)] = &[("SplitKeys", "undecided_keys")];

/// Python's keywords: such a field has a `_` at its end.
const KEYWORDS: [&str; 5] = ["from", "in", "is", "not", "as"];

const HEAD: &str =
    "\"\"\"The answers of the analysis: a class for each JSON document and each of its parts.

A member is named as in JSON, with `_` behind a word of Python's own, as in `from_`. One that may be
absent there, and null, is `None` here.

>>> isinstance(copartition.probe_keys(12), copartition.results.ProbeKeys)
True
\"\"\"

# Written by `cargo xtask generate`.

# mypy: disable-error-code=no-any-return

from typing import Literal, TypeAlias

from copartition._result import Answer, Result

";

/// Makes the file.
pub(crate) fn classes(shapes: &[Shape]) -> String {
    let mut names: Vec<&str> = shapes.iter().map(|shape| shape.name.as_str()).collect();
    names.extend(deprecated::TYPES.map(|(old, _)| old));
    names.sort_unstable();
    let names: String = names.iter().map(|name| format!("    \"{name}\",\n")).collect();
    let choices: Vec<&str> =
        shapes.iter().filter(|it| it.is_choice()).map(|it| it.name.as_str()).collect();
    let define = |shape: &Shape| match shape.is_choice() {
        true => alias(shape),
        false => class(shape, &choices),
    };
    let classes: String = shapes.iter().map(define).collect();
    let old = deprecated::TYPES.map(|(old, name)| format!("{old} = {name}\n")).concat();
    format!("{HEAD}__all__ = [\n{names}]\n{classes}\n\n# These names are deprecated.\n{old}")
}

/// The name of a type with these values only.
fn alias(shape: &Shape) -> String {
    let values: String =
        shape.values.iter().map(|(value, _)| format!("    \"{value}\",\n")).collect();
    let doc = docstring(&shape.doc, "");
    format!("\n\n{}: TypeAlias = Literal[\n{values}]\n{doc}\n", shape.name)
}

/// `choices` are the names of the types that have fixed values, and no class.
fn class(shape: &Shape, choices: &[&str]) -> String {
    let base = if shape.is_document() { "Answer" } else { "Result" };
    let doc = docstring(&shape.doc, "    ");
    let mut text = format!("\n\nclass {}({base}):\n{doc}\n", shape.name);
    let old = deprecated::members(shape)
        .map(|old| Field { doc: format!("Deprecated: use `{}`.", old.doc), ..old });
    for field in shape.fields.iter().cloned().chain(old) {
        let name = &field.name;
        let keyword = if KEYWORDS.contains(&name.as_str()) { "_" } else { "" };
        let is_optional = field.is_optional || ADDED_FIELDS.contains(&(&shape.name, name));
        let kind = match (&field.kind, is_optional) {
            (Kind::Nullable(_), _) | (_, false) => annotation(&field.kind),
            (kind, true) => format!("{} | None", annotation(kind)),
        };
        let value = match field.kind.shape().filter(|part| !choices.contains(part)) {
            Some(part) => format!("self._made({part}, \"{name}\")"),
            None if is_optional => format!("self._given.get(\"{name}\")"),
            None => format!("self._given[\"{name}\"]"),
        };
        text += &property(&format!("{name}{keyword}"), &kind, &field.doc, &value);
    }
    if let Some(field) = shape.fields.iter().find(|field| field.name == "key_hex") {
        text += &match field.kind {
            Kind::Text if !field.is_optional => {
                property("key_bytes", "bytes", "The key's bytes.", "bytes.fromhex(self.key_hex)")
            }
            _ => property(
                "key_bytes",
                "bytes | None",
                "The key's bytes; `None` for no key.",
                "None if self.key_hex is None else bytes.fromhex(self.key_hex)",
            ),
        };
    }
    text
}

fn property(name: &str, kind: &str, doc: &str, value: &str) -> String {
    let doc = docstring(doc, "        ");
    format!("\n    @property\n    def {name}(self) -> {kind}:\n{doc}\n        return {value}\n")
}

/// A docstring inside a class or a function.
fn docstring(text: &str, indent: &str) -> String {
    let text = text.replace('\\', "\\\\");
    let one_line = format!("{indent}\"\"\"{text}\"\"\"");
    if !text.contains('\n') && one_line.chars().count() <= 100 {
        return one_line;
    }
    let wrapped = wrapped(&text, indent, 100 - 3);
    format!("{indent}\"\"\"{}\n{indent}\"\"\"", wrapped.trim_start())
}

fn annotation(kind: &Kind) -> String {
    match kind {
        Kind::Text => "str".into(),
        Kind::Whole => "int".into(),
        Kind::Number => "float".into(),
        Kind::Flag => "bool".into(),
        Kind::Shape(name) => name.clone(),
        Kind::List(inner) => format!("list[{}]", annotation(inner)),
        Kind::Map(inner) => format!("dict[str, {}]", annotation(inner)),
        Kind::Nullable(inner) => format!("{} | None", annotation(inner)),
    }
}
