//! Settings in YAML: Spring's `application.yml`, Compose files, manifests of Kubernetes.

use std::collections::HashMap;

use copartition_analysis::{Error, FileSetting};
use saphyr_parser::{Event, Parser, ScalarStyle};

use super::limits::{MAX_NESTING_DEPTH, too_deep_error};
use super::tree::{Node, ValueTree};

/// Returns the settings of the file `name`; `None` if YAML takes all of it for one text.
pub(super) fn parse(name: &str, text: &str) -> Result<Option<Vec<FileSetting>>, Error> {
    let (mut tree, mut anchors, mut documents) = (ValueTree::default(), HashMap::new(), Vec::new());
    // The anchor and the parts of each list and map that has not ended yet.
    let mut open: Vec<(usize, Vec<usize>)> = Vec::new();
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|why| {
            let line = why.marker().line() as u64;
            Error::at_line(name, line, format_args!("file must be valid YAML: {}", why.info()))
        })?;
        let here = |why: String| Error::at_line(name, span.start.line() as u64, why);
        let mut add = |anchor: usize, node| {
            let at = tree.push(node).map_err(here)?;
            anchors.insert(anchor, at);
            Ok::<_, Error>(at)
        };
        let at = match event {
            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                if open.len() == MAX_NESTING_DEPTH {
                    return Err(here(too_deep_error()));
                }
                open.push((anchor, Vec::new()));
                continue;
            }
            Event::SequenceEnd | Event::MappingEnd => {
                let (anchor, parts) = open.pop().unwrap_or_default();
                let is_map = event == Event::MappingEnd;
                add(anchor, if is_map { Node::Map(parts) } else { Node::List(parts) })?
            }
            Event::Scalar(text, ScalarStyle::Plain, anchor, _)
                if ["", "~", "null"].contains(&&*text) =>
            {
                add(anchor, Node::Null)?
            }
            Event::Scalar(text, _, anchor, _) => add(anchor, Node::Scalar(text.into()))?,
            Event::Alias(anchor) => *anchors
                .get(&anchor)
                .ok_or_else(|| here("an alias must not be inside its own anchor".into()))?,
            _ => continue,
        };
        open.last_mut().map_or(&mut documents, |(_, parts)| parts).push(at);
    }
    tree.flatten(&documents).map_err(|why| Error::in_source(name, why))
}
