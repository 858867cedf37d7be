//! Parses settings in YAML, such as Spring's `application.yml`, Compose files and Kubernetes
//! manifests.

use std::collections::HashMap;

use copartition_analysis::{Error, FileSetting};
use granit_parser::{ErrorKind, Event, Parser, ScalarStyle, ScanError, options};

use super::limits::{MAX_NESTING_DEPTH, too_deep_error};
use super::tree::{Node, NodeId, ValueTree};

/// A list or a map whose end has not been parsed yet.
#[derive(Default)]
struct OpenCollection {
    /// The parser's id for the collection's anchor (`&name`), or 0 if it has none.
    anchor: usize,
    children: Vec<NodeId>,
}

/// Returns the settings in `text`, or `None` if YAML reads a document as a single scalar.
/// `file_name` is used in errors.
pub(super) fn parse(file_name: &str, text: &str) -> Result<Option<Vec<FileSetting>>, Error> {
    let mut tree = ValueTree::default();
    let mut anchors = HashMap::new();
    let mut documents = Vec::new();
    let mut boolean_words = Vec::new();
    let mut open_collections = Vec::<OpenCollection>::new();

    // libyaml adds no line break to a `|` or `>` value that ends the file without one. That
    // matters, because some clients reject a value with trailing whitespace.
    let options = options! { block_scalar_eof_without_line_feed: true };
    for event in Parser::new_from_str_with_options(text, options) {
        let (event, span) = event.map_err(|error| convert_error(file_name, text, &error))?;
        let error_at_event =
            |error: String| Error::at_line(file_name, span.start.line() as u64, error);
        let mut add_node = |anchor: usize, node| {
            let id = tree.push(node).map_err(error_at_event)?;
            anchors.insert(anchor, id);
            Ok::<_, Error>(id)
        };

        let id = match event {
            Event::SequenceStart { anchor_id, .. } | Event::MappingStart { anchor_id, .. } => {
                if open_collections.len() == MAX_NESTING_DEPTH {
                    return Err(error_at_event(too_deep_error()));
                }
                open_collections.push(OpenCollection { anchor: anchor_id, children: Vec::new() });
                continue;
            }
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                let OpenCollection { anchor, children } =
                    open_collections.pop().unwrap_or_default();
                let is_map = matches!(event, Event::MappingEnd { .. });
                add_node(anchor, if is_map { Node::Map(children) } else { Node::List(children) })?
            }
            Event::Scalar { value, style: ScalarStyle::Plain { .. }, anchor_id, .. }
                if ["", "~", "null"].contains(&&*value) =>
            {
                add_node(anchor_id, Node::Null)?
            }
            Event::Scalar { value, style: ScalarStyle::Plain { .. }, anchor_id, .. }
                if let Some(boolean) = parse_boolean_word(&value) =>
            {
                let id = add_node(anchor_id, Node::Scalar(value.into()))?;
                boolean_words.push((id, boolean));
                id
            }
            Event::Scalar { value, anchor_id, .. } => {
                add_node(anchor_id, Node::Scalar(value.into()))?
            }
            Event::Alias { anchor_id, .. } => *anchors.get(&anchor_id).ok_or_else(|| {
                error_at_event("an alias must not be inside its own anchor".into())
            })?,
            _ => continue,
        };
        match open_collections.last_mut() {
            Some(parent) => parent.children.push(id),
            None => documents.push(id),
        }
    }

    // Spring Boot reads YAML 1.1. Compose and most other programs keep these words as text.
    if documents.iter().any(|document| tree.has_spring_settings(*document)) {
        for (id, boolean) in boolean_words {
            tree.replace(id, Node::Scalar(boolean.to_string()));
        }
    }
    tree.flatten(&documents).map_err(|error| Error::in_source(file_name, error))
}

/// Returns the value of a word that is a boolean in YAML 1.1, but text in YAML 1.2.
fn parse_boolean_word(word: &str) -> Option<bool> {
    match word {
        "yes" | "Yes" | "YES" | "on" | "On" | "ON" => Some(true),
        "no" | "No" | "NO" | "off" | "Off" | "OFF" => Some(false),
        _ => None,
    }
}

/// Converts an error of the parser into one that names the file and the line.
fn convert_error(file_name: &str, text: &str, error: &ScanError) -> Error {
    let line = text.lines().nth(error.marker().line().saturating_sub(1)).unwrap_or_default();
    let message = match error.kind() {
        // The parser reads ahead inside brackets, so it can reach its own, higher limit first.
        ErrorKind::RecursionLimitExceeded => too_deep_error(),
        _ if line.chars().nth(error.marker().col()) == Some('@') => {
            "file must be valid YAML, but a value starts with @. If that is a placeholder of Maven, \
             such as @project.version@, check the built file in target/classes"
                .into()
        }
        _ => format!("file must be valid YAML: {}", error.info()),
    };
    Error::at_line(file_name, error.marker().line() as u64, message)
}
