//! Reads JSON schemas as shapes that other languages can write as types.

use serde_json::Value;

/// An object with fixed members, or text with fixed values. Shapes are sorted so that each one comes
/// after those that it uses.
pub(crate) struct Shape {
    pub(crate) name: String,
    pub(crate) doc: String,
    pub(crate) fields: Vec<Field>,
    /// The values of a text, and what each means.
    pub(crate) values: Vec<(String, String)>,
}

/// A member.
#[derive(Clone)]
pub(crate) struct Field {
    pub(crate) name: String,
    pub(crate) doc: String,
    pub(crate) kind: Kind,
    /// Whether it may be absent.
    pub(crate) is_optional: bool,
}

/// What a member holds.
#[derive(Clone)]
pub(crate) enum Kind {
    Text,
    Whole,
    Number,
    Flag,
    Shape(String),
    List(Box<Kind>),
    /// An object whose member names are data.
    Map(Box<Kind>),
    Nullable(Box<Kind>),
}

impl Shape {
    /// Whether a function returns it as its whole answer.
    pub(crate) fn is_document(&self) -> bool {
        self.fields.first().is_some_and(|field| field.name == "schema")
    }

    /// Whether it is text with fixed values.
    pub(crate) fn is_choice(&self) -> bool {
        !self.values.is_empty()
    }
}

/// Reads schemas, each of a document by its title with its parts in `$defs`.
pub(crate) fn shapes(schemas: impl Iterator<Item = Value>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for schema in schemas {
        add(schema["title"].as_str().unwrap(), &schema, &schema["$defs"], &mut shapes);
    }
    shapes
}

/// Adds a shape after those that it uses, unless it was added before.
fn add(name: &str, schema: &Value, parts: &Value, shapes: &mut Vec<Shape>) {
    if shapes.iter().any(|shape| shape.name == name) {
        return;
    }
    let fields = fields(schema);
    for part in fields.iter().filter_map(|field| field.kind.shape()) {
        add(part, &parts[part], parts, shapes);
    }
    let values = schema["oneOf"].as_array().into_iter().flatten();
    let values = values.map(|value| (value["const"].as_str().unwrap().into(), doc(value)));
    shapes.push(Shape { name: name.into(), doc: doc(schema), fields, values: values.collect() });
}

fn fields(schema: &Value) -> Vec<Field> {
    // `required` has the members in their order; `properties` is sorted.
    let required: Vec<&str> =
        schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    let Some(members) = schema["properties"].as_object() else {
        return Vec::new();
    };
    let optional = members.keys().map(String::as_str).filter(|name| !required.contains(name));
    let names = required.iter().copied().chain(optional);
    names
        .map(|name| Field {
            name: name.into(),
            doc: doc(&members[name]),
            kind: kind(&members[name]),
            is_optional: !required.contains(&name),
        })
        .collect()
}

/// A description with one line per paragraph, without the Rust example.
fn doc(schema: &Value) -> String {
    let Some(text) = schema["description"].as_str() else {
        panic!("no description, write a doc comment: {schema}");
    };
    let one_line = |paragraph: &str| paragraph.split_whitespace().collect::<Vec<_>>().join(" ");
    let text = text.split("```").next().unwrap_or(text).trim_end();
    text.split("\n\n").map(one_line).collect::<Vec<_>>().join("\n\n")
}

fn kind(schema: &Value) -> Kind {
    if let Some((_, name)) = schema["$ref"].as_str().and_then(|path| path.rsplit_once('/')) {
        return Kind::Shape(name.into());
    }
    if let Some([inner, null]) = schema["anyOf"].as_array().map(Vec::as_slice)
        && null["type"] == "null"
    {
        return Kind::Nullable(kind(inner).into());
    }
    if let Some([name, null]) = schema["type"].as_array().map(Vec::as_slice)
        && null == "null"
    {
        let mut inner = schema.clone();
        inner["type"] = name.clone();
        return Kind::Nullable(kind(&inner).into());
    }
    match schema["type"].as_str() {
        Some("string") => Kind::Text,
        Some("integer") => Kind::Whole,
        Some("number") => Kind::Number,
        Some("boolean") => Kind::Flag,
        Some("array") => Kind::List(kind(&schema["items"]).into()),
        Some("object") if schema["additionalProperties"].is_object() => {
            Kind::Map(kind(&schema["additionalProperties"]).into())
        }
        _ => panic!("no word for this type in Python, TypeScript and docs/json.md: {schema}"),
    }
}

impl Kind {
    /// The shape that it holds, or whose list it is.
    pub(crate) fn shape(&self) -> Option<&str> {
        match self {
            Self::Shape(name) => Some(name),
            Self::List(inner) | Self::Map(inner) | Self::Nullable(inner) => inner.shape(),
            _ => None,
        }
    }
}

/// Breaks text between words so that no line is wider than `width`, each with `indent` before it.
pub(crate) fn wrapped(text: &str, indent: &str, width: usize) -> String {
    let mut lines: Vec<String> = Vec::new();
    for paragraph in text.split("\n\n") {
        if !lines.is_empty() {
            lines.push(indent.trim_end().into());
        }
        let mut line = String::from(indent);
        for word in paragraph.split(' ') {
            if line.len() > indent.len() && line.chars().count() + 1 + word.len() > width {
                lines.push(std::mem::replace(&mut line, indent.into()));
            }
            if line.len() > indent.len() {
                line.push(' ');
            }
            line.push_str(word);
        }
        lines.push(line);
    }
    lines.join("\n")
}
