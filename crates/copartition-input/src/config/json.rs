//! Settings in JSON: a connector of Kafka Connect, or .NET's `appsettings.json` with its comments.

use copartition_analysis::{Error, FileSetting};
use jsonc_parser::ast::Value;
use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};

use super::tree::{Node, ValueTree};

/// Returns the settings of the file `name`; `None` if all of it is one text.
pub(super) fn parse(name: &str, text: &str) -> Result<Option<Vec<FileSetting>>, Error> {
    let parsed = parse_to_ast(text, &CollectOptions::default(), &ParseOptions::default());
    let parsed = parsed.map_err(|why| {
        let line = why.line_display() as u64;
        Error::at_line(name, line, format_args!("file must be valid JSON: {}", why.kind()))
    })?;
    let mut tree = ValueTree::default();
    let documents: Result<Vec<_>, _> = parsed.value.iter().map(|it| add(&mut tree, it)).collect();
    documents
        .and_then(|documents| tree.flatten(&documents))
        .map_err(|why| Error::in_source(name, why))
}

/// The parser bounds the depth of this recursion.
fn add(tree: &mut ValueTree, value: &Value<'_>) -> Result<usize, String> {
    let node = match value {
        Value::NullKeyword(_) => Node::Null,
        Value::StringLit(text) => Node::Scalar(text.value.to_string()),
        Value::NumberLit(number) => Node::Scalar(number.value.into()),
        Value::BooleanLit(truth) => Node::Scalar(truth.value.to_string()),
        Value::Array(list) => {
            Node::List(list.elements.iter().map(|it| add(tree, it)).collect::<Result<_, _>>()?)
        }
        Value::Object(object) => {
            let mut parts = Vec::new();
            // Connect prints null for a setting that is not set.
            let is_set = |value: &Value<'_>| !matches!(value, Value::NullKeyword(_));
            for member in object.properties.iter().filter(|member| is_set(&member.value)) {
                parts.push(tree.push(Node::Scalar(member.name.as_str().into()))?);
                parts.push(add(tree, &member.value)?);
            }
            Node::Map(parts)
        }
    };
    tree.push(node)
}
