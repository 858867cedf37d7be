//! Parses settings in JSON, such as a Kafka Connect connector or .NET's `appsettings.json`, which
//! may have comments.

use copartition_analysis::{Error, FileSetting};
use jsonc_parser::ast::Value;
use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};

use super::tree::{Node, NodeId, ValueTree};

/// Returns the settings in `text`, or `None` if the document is a single scalar. `file_name` is
/// used in errors.
pub(super) fn parse(file_name: &str, text: &str) -> Result<Option<Vec<FileSetting>>, Error> {
    let parsed = parse_to_ast(text, &CollectOptions::default(), &ParseOptions::default());
    let parsed = parsed.map_err(|error| {
        let line = error.line_display() as u64;
        Error::at_line(file_name, line, format_args!("file must be valid JSON: {}", error.kind()))
    })?;

    let mut tree = ValueTree::default();
    let documents: Result<Vec<_>, _> =
        parsed.value.iter().map(|value| add_value(&mut tree, value)).collect();
    documents
        .and_then(|documents| tree.flatten(&documents))
        .map_err(|error| Error::in_source(file_name, error))
}

/// Adds a value and its children to the tree. The parser limits the depth of this recursion.
fn add_value(tree: &mut ValueTree, value: &Value<'_>) -> Result<NodeId, String> {
    let node = match value {
        Value::NullKeyword(_) => Node::Null,
        Value::StringLit(text) => Node::Scalar(text.value.to_string()),
        Value::NumberLit(number) => Node::Scalar(number.value.into()),
        Value::BooleanLit(boolean) => Node::Scalar(boolean.value.to_string()),
        Value::Array(list) => Node::List(
            list.elements.iter().map(|value| add_value(tree, value)).collect::<Result<_, _>>()?,
        ),
        Value::Object(object) => {
            let mut children = Vec::new();
            // Kafka Connect prints null for a setting that is not set.
            let is_set = |value: &Value<'_>| !matches!(value, Value::NullKeyword(_));
            for field in object.properties.iter().filter(|field| is_set(&field.value)) {
                children.push(tree.push(Node::Scalar(field.name.as_str().into()))?);
                children.push(add_value(tree, &field.value)?);
            }
            Node::Map(children)
        }
    };
    tree.push(node)
}
