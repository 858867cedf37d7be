//! Settings in TOML, as Vector, Telegraf and TiCDC have them.

use copartition_analysis::{Error, FileSetting};
use toml::de::{DeTable, DeValue};

use super::tree::{Node, ValueTree};

/// Returns the settings of the file `name`.
pub(super) fn parse(name: &str, text: &str) -> Result<Option<Vec<FileSetting>>, Error> {
    // The library's whole message would show the line.
    let table = DeTable::parse(text).map_err(|why| {
        let before = text.bytes().take(why.span().map_or(0, |span| span.start));
        let line = 1 + before.filter(|byte| *byte == b'\n').count() as u64;
        Error::at_line(name, line, format_args!("file must be valid TOML: {}", why.message()))
    })?;
    let mut tree = ValueTree::default();
    let document = add(&mut tree, &DeValue::Table(table.into_inner()));
    document
        .and_then(|document| tree.flatten(&[document]))
        .map_err(|why| Error::in_source(name, why))
}

/// The parser bounds the depth of this recursion.
fn add(tree: &mut ValueTree, value: &DeValue<'_>) -> Result<usize, String> {
    let node = match value {
        DeValue::String(text) => Node::Scalar(text.to_string()),
        DeValue::Integer(number) => Node::Scalar(number.to_string()),
        DeValue::Float(number) => Node::Scalar(number.to_string()),
        DeValue::Boolean(truth) => Node::Scalar(truth.to_string()),
        DeValue::Datetime(time) => Node::Scalar(time.to_string()),
        DeValue::Array(list) => {
            Node::List(list.iter().map(|it| add(tree, it.get_ref())).collect::<Result<_, _>>()?)
        }
        DeValue::Table(table) => {
            let mut members: Vec<_> = table.iter().collect();
            // The library sorts a table by its names.
            members.sort_by_key(|(name, _)| name.span().start);
            let mut parts = Vec::new();
            for (name, value) in members {
                parts.push(tree.push(Node::Scalar(name.get_ref().to_string()))?);
                parts.push(add(tree, value.get_ref())?);
            }
            Node::Map(parts)
        }
    };
    tree.push(node)
}
