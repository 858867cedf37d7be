//! Parses JSON schemas into [`Shape`]s, a simple description of types from which the Python,
//! TypeScript and Markdown generators work.
//!
//! A *document* is the JSON that a command prints. Its schema lists its nested types in `$defs`.

use serde_json::Value;

/// The width at which generated comments and docstrings are wrapped.
pub(crate) const MAX_LINE_WIDTH: usize = 100;

/// A named type: either an object with `fields`, or a string enum with `values`.
pub(crate) struct Shape {
    pub(crate) name: String,
    pub(crate) doc: String,
    pub(crate) fields: Vec<Field>,
    /// Each value of an enum, with its description. This is empty for an object.
    pub(crate) values: Vec<(String, String)>,
}

/// A field of a JSON object.
#[derive(Clone)]
pub(crate) struct Field {
    pub(crate) name: String,
    pub(crate) doc: String,
    pub(crate) field_type: FieldType,
    /// Whether the field may be absent. That differs from being null.
    pub(crate) is_optional: bool,
}

/// The type of a field's value.
#[derive(Clone)]
pub(crate) enum FieldType {
    String,
    Integer,
    Number,
    Boolean,
    /// The [`Shape`] with this name.
    Shape(String),
    List(Box<FieldType>),
    /// An object with arbitrary keys, and values of this type.
    Map(Box<FieldType>),
    Nullable(Box<FieldType>),
}

impl Shape {
    /// Returns whether this is a command's entire result, which starts with the field `schema`.
    pub(crate) fn is_document(&self) -> bool {
        self.fields.first().is_some_and(|field| field.name == "schema")
    }

    /// Returns whether this is a string with a fixed set of values.
    pub(crate) fn is_enum(&self) -> bool {
        !self.values.is_empty()
    }
}

/// Returns the shapes of some documents and of their nested types. Each shape occurs once, after
/// the shapes that it uses.
pub(crate) fn parse_shapes(schemas: impl Iterator<Item = Value>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for schema in schemas {
        add_shape(schema["title"].as_str().unwrap(), &schema, &schema["$defs"], &mut shapes);
    }
    shapes
}

/// Appends the shapes that `schema` uses and then its own shape, unless `shapes` already has it.
/// `definitions` is the document's `$defs`.
fn add_shape(name: &str, schema: &Value, definitions: &Value, shapes: &mut Vec<Shape>) {
    if shapes.iter().any(|shape| shape.name == name) {
        return;
    }
    let fields = parse_fields(schema);
    for nested_name in fields.iter().filter_map(|field| field.field_type.shape_name()) {
        add_shape(nested_name, &definitions[nested_name], definitions, shapes);
    }

    let values = schema["oneOf"].as_array().into_iter().flatten();
    let values =
        values.map(|value| (value["const"].as_str().unwrap().into(), parse_description(value)));
    shapes.push(Shape {
        name: name.into(),
        doc: parse_description(schema),
        fields,
        values: values.collect(),
    });
}

/// Returns an object's required fields in their declared order, and then its optional fields.
fn parse_fields(schema: &Value) -> Vec<Field> {
    // Only `required` keeps the declared order: `properties` is sorted by name.
    let required: Vec<&str> =
        schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    let Some(properties) = schema["properties"].as_object() else {
        return Vec::new();
    };
    let optional = properties.keys().map(String::as_str).filter(|name| !required.contains(name));
    let names = required.iter().copied().chain(optional);
    names
        .map(|name| Field {
            name: name.into(),
            doc: parse_description(&properties[name]),
            field_type: parse_type(&properties[name]),
            is_optional: !required.contains(&name),
        })
        .collect()
}

/// Returns a schema's description with each paragraph on one line, up to its first code block.
fn parse_description(schema: &Value) -> String {
    let Some(text) = schema["description"].as_str() else {
        panic!("no description, write a doc comment: {schema}");
    };
    let one_line = |paragraph: &str| paragraph.split_whitespace().collect::<Vec<_>>().join(" ");
    let text = text.split("```").next().unwrap_or(text).trim_end();
    text.split("\n\n").map(one_line).collect::<Vec<_>>().join("\n\n")
}

/// Returns the type that a field's schema describes. Panics if the generators do not support it.
fn parse_type(schema: &Value) -> FieldType {
    if let Some((_, name)) = schema["$ref"].as_str().and_then(|path| path.rsplit_once('/')) {
        return FieldType::Shape(name.into());
    }

    // schemars writes an `Option` in two ways: with `anyOf`, or with a list of two type names.
    if let Some([inner, null]) = schema["anyOf"].as_array().map(Vec::as_slice)
        && null["type"] == "null"
    {
        return FieldType::Nullable(parse_type(inner).into());
    }
    if let Some([name, null]) = schema["type"].as_array().map(Vec::as_slice)
        && null == "null"
    {
        let mut inner = schema.clone();
        inner["type"] = name.clone();
        return FieldType::Nullable(parse_type(&inner).into());
    }
    match schema["type"].as_str() {
        Some("string") => FieldType::String,
        Some("integer") => FieldType::Integer,
        Some("number") => FieldType::Number,
        Some("boolean") => FieldType::Boolean,
        Some("array") => FieldType::List(parse_type(&schema["items"]).into()),
        Some("object") if schema["additionalProperties"].is_object() => {
            FieldType::Map(parse_type(&schema["additionalProperties"]).into())
        }
        _ => panic!("this type is not supported in Python, TypeScript and docs/json.md: {schema}"),
    }
}

impl FieldType {
    /// Returns the name of the shape that this type contains, also inside a list, a map or a
    /// nullable.
    pub(crate) fn shape_name(&self) -> Option<&str> {
        match self {
            Self::Shape(name) => Some(name),
            Self::List(inner) | Self::Map(inner) | Self::Nullable(inner) => inner.shape_name(),
            _ => None,
        }
    }
}

/// Wraps `text` between words at `width` columns, and starts each line with `indent`.
pub(crate) fn wrap_text(text: &str, indent: &str, width: usize) -> String {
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
