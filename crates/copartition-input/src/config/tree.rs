//! Nested settings, as JSON, YAML and TOML have them, and their places.

use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{FileSetting, PathSegment, SettingValue};

use super::limits::{
    BoundedSettings, MAX_NESTING_DEPTH, check_name_length, too_deep_error, too_many_settings_error,
};
use super::line_setting::setting_from_line;

/// A value. Its parts are places in the [`ValueTree`], so that an alias of YAML costs no memory.
pub(super) enum Node {
    Null,
    Scalar(String),
    List(Vec<usize>),
    /// Each name is followed by its value.
    Map(Vec<usize>),
}

/// The values of a file.
#[derive(Default)]
pub(super) struct ValueTree(Vec<Node>);

/// Far more than the most settings need. This bound holds after aliases are replaced by their values.
const MOST_NODES: usize = 100 * MAX_SETTINGS;

impl ValueTree {
    /// Adds a value after its parts, and returns its place.
    pub(super) fn push(&mut self, node: Node) -> Result<usize, String> {
        self.0.push(node);
        if self.0.len() > MOST_NODES {
            Err(too_many_settings_error())
        } else {
            Ok(self.0.len() - 1)
        }
    }

    /// Returns the settings of documents; `None` if one of them is only a text.
    pub(super) fn flatten(&self, documents: &[usize]) -> Result<Option<Vec<FileSetting>>, String> {
        let mut flat =
            Flat { tree: self, settings: BoundedSettings::default(), place: Vec::new(), steps: 0 };
        let documents = documents.iter().filter(|at| !matches!(self.node(**at), Node::Null));
        for (number, &document) in (1..).zip(documents) {
            if self.text(document).is_some() {
                return Ok(None);
            }
            flat.walk(PathSegment::Document(number), document, 0)?;
        }
        Ok(Some(flat.settings.settings))
    }

    fn node(&self, at: usize) -> &Node {
        self.0.get(at).unwrap_or(&Node::Null)
    }

    fn text(&self, at: usize) -> Option<&str> {
        match self.node(at) {
            Node::Scalar(text) => Some(text),
            _ => None,
        }
    }
}

struct Flat<'a> {
    tree: &'a ValueTree,
    settings: BoundedSettings,
    /// The way to the value that is being read.
    place: Vec<PathSegment>,
    steps: usize,
}

impl<'a> Flat<'a> {
    /// Adds the settings of the value `at`, which is one step further inside.
    fn walk(&mut self, step: PathSegment, at: usize, level: usize) -> Result<(), String> {
        self.step(level)?;
        self.place.push(step);
        check_name_length(&self.place)?;
        match self.tree.node(at) {
            Node::Null => self.add(None)?,
            Node::Scalar(text) => self.add(Some(text))?,
            Node::List(items) if items.is_empty() => self.add(None)?,
            Node::List(items) => {
                (0..).zip(items).try_for_each(|(index, at)| self.item(index, *at, level + 1))?;
            }
            Node::Map(_) => {
                let members = self.members(at, level)?;
                if members.is_empty() {
                    self.add(None)?;
                }
                for (name, at) in members {
                    self.walk(PathSegment::Name(name.into()), at, level + 1)?;
                }
            }
        }
        self.place.pop();
        Ok(())
    }

    /// An item may have its own name: `NAME=VALUE` among the variables of Compose, and `name` with `value`
    /// or `valueFrom` in Kubernetes.
    fn item(&mut self, index: usize, at: usize, level: usize) -> Result<(), String> {
        let is_name = |name: &str| {
            !name.is_empty()
                && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-:".contains(c))
        };
        let is_variable =
            matches!(self.place.last().and_then(PathSegment::name), Some("env" | "environment"));
        if let Some(text) = self.tree.text(at).filter(|_| is_variable) {
            let (name, value) = match text.split_once('=') {
                Some((name, value)) => (name, SettingValue::Exact(value.into())),
                // Compose passes such a variable on from its own environment.
                None => (text, SettingValue::External),
            };
            if is_name(name) {
                return self.settings.push(setting_from_line(
                    self.place.clone(),
                    name.into(),
                    value,
                ));
            }
        }
        if let [one, other] = self.members(at, level)?[..]
            && let [("name" | "key", name), (kind @ ("value" | "valueFrom"), value)]
            | [(kind @ ("value" | "valueFrom"), value), ("name" | "key", name)] = [one, other]
            && let Some(name) = self.tree.text(name)
        {
            if kind == "value" {
                return self.walk(PathSegment::Name(name.into()), value, level);
            }
            self.place.push(PathSegment::Name(name.into()));
            self.walk(PathSegment::Name(kind.into()), value, level)?;
            self.place.pop();
            return Ok(());
        }
        self.walk(PathSegment::Item(index), at, level)
    }

    /// The members of a map, with those that YAML's `<<` merges into it. Its own ones replace these.
    fn members(&mut self, at: usize, level: usize) -> Result<Vec<(&'a str, usize)>, String> {
        self.step(level)?;
        let Node::Map(parts) = self.tree.node(at) else { return Ok(Vec::new()) };
        let (mut members, mut merged) = (Vec::new(), Vec::new());
        for [name, value] in parts.as_chunks().0 {
            self.step(level)?;
            match (self.tree.text(*name), self.tree.node(*value)) {
                (Some("<<"), Node::List(maps)) => merged.push(maps.as_slice()),
                (Some("<<"), _) => merged.push(std::slice::from_ref(value)),
                (name, _) => members.push((name.unwrap_or("?"), *value)),
            }
        }
        for &map in merged.into_iter().flatten() {
            for member in self.members(map, level + 1)? {
                if members.len() > MAX_SETTINGS {
                    return Err(too_many_settings_error());
                }
                if members.iter().all(|(name, _)| *name != member.0) {
                    members.push(member);
                }
            }
        }
        Ok(members)
    }

    fn step(&mut self, level: usize) -> Result<(), String> {
        self.steps += 1;
        match (self.steps > MOST_NODES, level > MAX_NESTING_DEPTH) {
            (true, _) => Err(too_many_settings_error()),
            (_, true) => Err(too_deep_error()),
            _ => Ok(()),
        }
    }

    /// A name without a value inside a password is that password in braces, which YAML reads as a map.
    fn add(&mut self, value: Option<&str>) -> Result<(), String> {
        let is_password = |step: &PathSegment| {
            let name = step.name().unwrap_or_default().to_ascii_lowercase();
            value.is_none() && ["pass", "secret", "token"].iter().any(|word| name.contains(word))
        };
        let public_steps =
            self.place.iter().position(is_password).map_or(self.place.len(), |at| at + 1);
        let value = value.map_or(SettingValue::None, |text| SettingValue::Exact(text.into()));
        match self.place.len() {
            1 => Ok(()),
            _ => self.settings.push(FileSetting {
                path: self.place.clone(),
                value,
                public_segment_count: public_steps,
            }),
        }
    }
}
