//! `node/runtime/results.d.ts`: an interface for each document and part, and a type for each verdict.

use super::deprecated;
use super::shape::{Field, Kind, Shape, wrapped};

const HEAD: &str = "// The answers of the analysis: an interface for each JSON document and each of its parts, with
// the members' names in camelCase.
//
// Written by `cargo xtask generate`.
";

/// Makes the file.
pub(crate) fn interfaces(shapes: &[Shape]) -> String {
    let old = deprecated::TYPES.map(|(old, name)| {
        format!("\n/** @deprecated Use `{name}`. */\nexport type {old} = {name}\n")
    });
    HEAD.to_owned() + &shapes.iter().map(interface).chain(old).collect::<String>()
}

fn interface(shape: &Shape) -> String {
    if shape.is_choice() {
        let values: String =
            shape.values.iter().map(|(value, _)| format!("\n  | '{value}'")).collect();
        return format!("\n{}\nexport type {} ={values}\n", comment(&shape.doc, ""), shape.name);
    }
    let mut text = format!("\n{}\nexport interface {} {{\n", comment(&shape.doc, ""), shape.name);
    let old = deprecated::members(shape)
        .map(|old| Field { doc: format!("@deprecated Use `{}`.", camel_case(&old.doc)), ..old });
    for field in shape.fields.iter().cloned().chain(old) {
        let optional = if field.is_optional { "?" } else { "" };
        text += &format!(
            "{}\n  readonly {}{optional}: {};\n",
            comment(&field.doc, "  "),
            camel_case(&field.name),
            annotation(&field.kind)
        );
    }
    text + "}\n"
}

fn comment(text: &str, indent: &str) -> String {
    let one_line = format!("{indent}/** {text} */");
    if !text.contains('\n') && one_line.chars().count() <= 100 {
        return one_line;
    }
    format!("{indent}/**\n{}\n{indent} */", wrapped(text, &format!("{indent} * "), 100))
}

fn camel_case(name: &str) -> String {
    let mut words = name.split('_');
    let first = words.next().unwrap_or_default().to_string();
    words.fold(first, |name, word| {
        let (head, tail) = word.split_at(word.len().min(1));
        name + &head.to_ascii_uppercase() + tail
    })
}

fn annotation(kind: &Kind) -> String {
    match kind {
        Kind::Text => "string".into(),
        Kind::Whole | Kind::Number => "number".into(),
        Kind::Flag => "boolean".into(),
        Kind::Shape(name) => name.clone(),
        Kind::List(inner) => match **inner {
            Kind::Nullable(_) => format!("({})[]", annotation(inner)),
            _ => format!("{}[]", annotation(inner)),
        },
        Kind::Map(inner) => format!("Record<string, {}>", annotation(inner)),
        Kind::Nullable(inner) => format!("{} | null", annotation(inner)),
    }
}
