//! Parses settings in TOML, which Vector, Telegraf and TiCDC use.

use copartition_analysis::{Error, FileSetting};
use toml::de::{DeTable, DeValue};

use super::tree::{Node, NodeId, ValueTree};

/// Returns the settings in `text`. The result is never `None`, because a TOML document is always a
/// table. `file_name` is used in errors.
pub(super) fn parse(file_name: &str, text: &str) -> Result<Option<Vec<FileSetting>>, Error> {
    // The toml crate's full error message would quote the line, which may contain a password.
    let table = DeTable::parse(text).map_err(|error| {
        let bytes_before = text.bytes().take(error.span().map_or(0, |span| span.start));
        let line = 1 + bytes_before.filter(|byte| *byte == b'\n').count() as u64;
        Error::at_line(
            file_name,
            line,
            format_args!("file must be valid TOML: {}", error.message()),
        )
    })?;

    let mut tree = ValueTree::default();
    let document = add_value(&mut tree, &DeValue::Table(table.into_inner()));
    document
        .and_then(|document| tree.flatten(&[document]))
        .map_err(|error| Error::in_source(file_name, error))
}

/// Adds a value and its children to the tree. The parser limits the depth of this recursion.
fn add_value(tree: &mut ValueTree, value: &DeValue<'_>) -> Result<NodeId, String> {
    let node = match value {
        DeValue::String(text) => Node::Scalar(text.to_string()),
        DeValue::Integer(number) => Node::Scalar(number.to_string()),
        DeValue::Float(number) => Node::Scalar(number.to_string()),
        DeValue::Boolean(boolean) => Node::Scalar(boolean.to_string()),
        DeValue::Datetime(time) => Node::Scalar(time.to_string()),
        DeValue::Array(list) => Node::List(
            list.iter().map(|item| add_value(tree, item.get_ref())).collect::<Result<_, _>>()?,
        ),
        DeValue::Table(table) => {
            let mut fields: Vec<_> = table.iter().collect();
            // The toml crate sorts a table by name. This restores the order of the file.
            fields.sort_by_key(|(name, _)| name.span().start);
            let mut children = Vec::new();
            // A `Node::Map`'s children alternate: name, value, name, value.
            for (name, value) in fields {
                children.push(tree.push(Node::Scalar(name.get_ref().to_string()))?);
                children.push(add_value(tree, value.get_ref())?);
            }
            Node::Map(children)
        }
    };
    tree.push(node)
}
