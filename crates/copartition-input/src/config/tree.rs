//! Flattens the nested values of JSON, YAML and TOML into a list of settings.
//!
//! Each parser fills a [`ValueTree`]. [`ValueTree::flatten`] then turns `{"a": {"b": 1}}` into one
//! setting with the path `a`, `b` and the value `1`.

use std::collections::HashSet;

use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{FileSetting, PathSegment, SettingValue};

use super::limits::{
    BoundedSettings, MAX_NESTING_DEPTH, check_name_length, too_deep_error, too_many_settings_error,
};
use super::line_setting::setting_from_line;

/// Maximum number of nodes in a tree, and of visits to nodes while aliases are expanded. This is
/// far more than `MAX_SETTINGS` settings need.
const MAX_NODES: usize = 100 * MAX_SETTINGS;

/// The index of a node in its [`ValueTree`].
pub(super) type NodeId = usize;

/// One value of a file. Children are referred to by id, so that a YAML alias costs no memory.
pub(super) enum Node {
    Null,
    Scalar(String),
    List(Vec<NodeId>),
    /// The map's entries, as alternating names and values.
    Map(Vec<NodeId>),
}

/// All values of a file.
#[derive(Default)]
pub(super) struct ValueTree(Vec<Node>);

impl ValueTree {
    /// Adds a node whose children are already in the tree, and returns its id.
    pub(super) fn push(&mut self, node: Node) -> Result<NodeId, String> {
        self.0.push(node);
        if self.0.len() > MAX_NODES { Err(too_many_settings_error()) } else { Ok(self.0.len() - 1) }
    }

    /// Returns the settings below the root nodes of a file's `documents`, or `None` if any document
    /// is a single scalar.
    pub(super) fn flatten(&self, documents: &[NodeId]) -> Result<Option<Vec<FileSetting>>, String> {
        let mut flattener = Flattener {
            tree: self,
            settings: BoundedSettings::default(),
            path: Vec::new(),
            visit_count: 0,
        };
        let documents = documents.iter().filter(|id| !matches!(self.node(**id), Node::Null));
        for (number, &document) in (1..).zip(documents) {
            if self.scalar_text(document).is_some() {
                return Ok(None);
            }
            flattener.walk(PathSegment::Document(number), document, 0)?;
        }
        Ok(Some(flattener.settings.settings))
    }

    /// Returns whether the node `id` is a map with the name `spring`, or a name below it.
    pub(super) fn has_spring_settings(&self, id: NodeId) -> bool {
        let Node::Map(children) = self.node(id) else { return false };
        let mut names = children.iter().step_by(2).filter_map(|name| self.scalar_text(*name));
        names.any(|name| name.split('.').next() == Some("spring"))
    }

    /// Replaces the node `id`.
    pub(super) fn replace(&mut self, id: NodeId, node: Node) {
        if let Some(old) = self.0.get_mut(id) {
            *old = node;
        }
    }

    fn node(&self, id: NodeId) -> &Node {
        self.0.get(id).unwrap_or(&Node::Null)
    }

    fn scalar_text(&self, id: NodeId) -> Option<&str> {
        match self.node(id) {
            Node::Scalar(text) => Some(text),
            _ => None,
        }
    }
}

/// The state of a depth-first walk that collects one setting per leaf.
struct Flattener<'a> {
    tree: &'a ValueTree,
    settings: BoundedSettings,
    /// The path of the node that is being visited.
    path: Vec<PathSegment>,
    /// The number of visits so far. An alias causes the same node to be visited repeatedly.
    visit_count: usize,
}

impl<'a> Flattener<'a> {
    /// Adds the settings of the node `id`, which `segment` leads to from the current path.
    fn walk(&mut self, segment: PathSegment, id: NodeId, depth: usize) -> Result<(), String> {
        self.count_visit(depth)?;
        self.path.push(segment);
        check_name_length(&self.path)?;

        match self.tree.node(id) {
            Node::Null => self.add_leaf(None)?,
            Node::Scalar(text) => self.add_leaf(Some(text))?,
            Node::List(items) if items.is_empty() => self.add_leaf(None)?,
            Node::List(items) => {
                for (index, &item) in items.iter().enumerate() {
                    self.walk_list_item(index, item, depth + 1)?;
                }
            }
            Node::Map(_) => {
                let entries = self.map_entries(id, depth)?;
                if entries.is_empty() {
                    self.add_leaf(None)?;
                }
                for (name, id) in entries {
                    self.walk(PathSegment::Name(name.into()), id, depth + 1)?;
                }
            }
        }

        self.path.pop();
        Ok(())
    }

    /// Adds the settings of a list item. The item is identified by its index, unless it has a name
    /// of its own: `NAME=VALUE` in a list called `environment` (Compose) or `env`, or a map of only
    /// `name` (or `key`) and `value` (or `valueFrom`), as in Kubernetes.
    fn walk_list_item(&mut self, index: usize, id: NodeId, depth: usize) -> Result<(), String> {
        let is_variable_name = |name: &str| {
            !name.is_empty()
                && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-:".contains(c))
        };
        let is_environment =
            matches!(self.path.last().and_then(PathSegment::name), Some("env" | "environment"));
        if is_environment && let Some(text) = self.tree.scalar_text(id) {
            let (name, value) = match text.split_once('=') {
                Some((name, value)) => (name, SettingValue::Exact(value.into())),
                // Compose takes the value of such a variable from its own environment.
                None => (text, SettingValue::External),
            };
            if is_variable_name(name) {
                return self.settings.push(setting_from_line(
                    self.path.clone(),
                    name.into(),
                    value,
                ));
            }
        }

        if let [first, second] = self.map_entries(id, depth)?[..]
            && let [("name" | "key", name), (value_field @ ("value" | "valueFrom"), value)]
            | [(value_field @ ("value" | "valueFrom"), value), ("name" | "key", name)] =
                [first, second]
            && let Some(name) = self.tree.scalar_text(name)
        {
            if value_field == "value" {
                return self.walk(PathSegment::Name(name.into()), value, depth);
            }
            self.path.push(PathSegment::Name(name.into()));
            self.walk(PathSegment::Name(value_field.into()), value, depth)?;
            self.path.pop();
            return Ok(());
        }

        self.walk(PathSegment::Item(index), id, depth)
    }

    /// Returns the name and the value of each entry of a map, or nothing for another kind of node.
    ///
    /// This includes entries that YAML's `<<` merges in, unless the map has its own of that name.
    fn map_entries(&mut self, id: NodeId, depth: usize) -> Result<Vec<(&'a str, NodeId)>, String> {
        self.count_visit(depth)?;
        let Node::Map(children) = self.tree.node(id) else { return Ok(Vec::new()) };

        let mut entries = Vec::new();
        let mut merged_maps = Vec::new();
        for [name, value] in children.as_chunks().0 {
            self.count_visit(depth)?;
            match (self.tree.scalar_text(*name), self.tree.node(*value)) {
                (Some("<<"), Node::List(maps)) => merged_maps.push(maps.as_slice()),
                (Some("<<"), _) => merged_maps.push(std::slice::from_ref(value)),
                (name, _) => entries.push((name.unwrap_or("?"), *value)),
            }
        }

        let mut names = HashSet::new();
        if !merged_maps.is_empty() {
            names.extend(entries.iter().map(|(name, _)| *name));
        }
        for &map in merged_maps.into_iter().flatten() {
            for entry in self.map_entries(map, depth + 1)? {
                if entries.len() > MAX_SETTINGS {
                    return Err(too_many_settings_error());
                }
                if names.insert(entry.0) {
                    entries.push(entry);
                }
            }
        }
        Ok(entries)
    }

    /// Counts one visit to a node, and fails if the walk has become too long or too deep.
    fn count_visit(&mut self, depth: usize) -> Result<(), String> {
        self.visit_count += 1;
        if self.visit_count > MAX_NODES {
            return Err(too_many_settings_error());
        }
        if depth > MAX_NESTING_DEPTH {
            return Err(too_deep_error());
        }
        Ok(())
    }

    /// Adds the setting at the current path.
    fn add_leaf(&mut self, value: Option<&str>) -> Result<(), String> {
        // An empty document is not a setting.
        if self.path.len() == 1 {
            return Ok(());
        }

        // YAML reads `password: {hunter2}` as a map with the name `hunter2` and no value. Such a
        // name is really the password, so the segments that are safe to print
        // (`public_segment_count`) end with `password`.
        let is_password = |segment: &PathSegment| {
            let name = segment.name().unwrap_or_default().to_ascii_lowercase();
            value.is_none() && ["pass", "secret", "token"].iter().any(|word| name.contains(word))
        };
        let public_segment_count =
            self.path.iter().position(is_password).map_or(self.path.len(), |index| index + 1);
        let value = value.map_or(SettingValue::None, |text| SettingValue::Exact(text.into()));
        self.settings.push(FileSetting { path: self.path.clone(), value, public_segment_count })
    }
}
