//! Generates `node/runtime/results.d.ts`, which has an interface for each JSON document and each
//! nested object, and a union type for each enum.

use super::shape::{FieldType, MAX_LINE_WIDTH, Shape, wrap_text};

const FILE_HEADER: &str =
    "// The results of topic analysis: an interface for each JSON document and each nested object,
// with field names in camelCase.
//
// Written by `cargo xtask generate`.
";

/// Returns the text of `results.d.ts`.
pub(crate) fn interfaces(shapes: &[Shape]) -> String {
    FILE_HEADER.to_owned() + &shapes.iter().map(declaration).collect::<String>()
}

/// Returns the union type for an enum, or the interface for an object.
fn declaration(shape: &Shape) -> String {
    if shape.is_enum() {
        let values: String =
            shape.values.iter().map(|(value, _)| format!("\n  | '{value}'")).collect();
        return format!("\n{}\nexport type {} ={values}\n", comment(&shape.doc, ""), shape.name);
    }
    let mut text = format!("\n{}\nexport interface {} {{\n", comment(&shape.doc, ""), shape.name);
    for field in &shape.fields {
        let optional = if field.is_optional { "?" } else { "" };
        text += &format!(
            "{}\n  readonly {}{optional}: {};\n",
            comment(&field.doc, "  "),
            camel_case(&field.name),
            annotation(&field.field_type)
        );
    }
    text + "}\n"
}

/// Returns `text` as an indented JSDoc comment, on one line if it fits.
fn comment(text: &str, indent: &str) -> String {
    let one_line = format!("{indent}/** {text} */");
    if !text.contains('\n') && one_line.chars().count() <= MAX_LINE_WIDTH {
        return one_line;
    }
    format!(
        "{indent}/**\n{}\n{indent} */",
        wrap_text(text, &format!("{indent} * "), MAX_LINE_WIDTH)
    )
}

fn camel_case(name: &str) -> String {
    let mut words = name.split('_');
    let first = words.next().unwrap_or_default().to_string();
    words.fold(first, |name, word| {
        let (head, tail) = word.split_at(word.len().min(1));
        name + &head.to_ascii_uppercase() + tail
    })
}

/// Returns the TypeScript type for a field's type.
fn annotation(field_type: &FieldType) -> String {
    match field_type {
        FieldType::String => "string".into(),
        FieldType::Integer | FieldType::Number => "number".into(),
        FieldType::Boolean => "boolean".into(),
        FieldType::Shape(name) => name.clone(),
        FieldType::List(inner) => match **inner {
            FieldType::Nullable(_) => format!("({})[]", annotation(inner)),
            _ => format!("{}[]", annotation(inner)),
        },
        FieldType::Map(inner) => format!("Record<string, {}>", annotation(inner)),
        FieldType::Nullable(inner) => format!("{} | null", annotation(inner)),
    }
}
