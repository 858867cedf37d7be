//! Nested settings, as JSON and YAML have them, and their flat names.

use copartition_analysis::limits::MOST_SETTINGS;

use super::text::MOST_BYTES;

/// A setting's name, with a dot between its levels, and its value if it has one.
pub(super) type Setting = (String, Option<String>);

/// A value. Its parts are places in the [`Tree`], so that an alias of YAML costs no memory.
pub(super) enum Node {
    Null,
    Text(String),
    List(Vec<usize>),
    /// Each name is followed by its value.
    Map(Vec<usize>),
}

/// The values of a file.
#[derive(Default)]
pub(super) struct Tree(Vec<Node>);

/// Far more than the most settings need. These bounds hold after aliases are replaced by their values.
const MOST_NODES: usize = 100 * MOST_SETTINGS;
pub(super) const MOST_LEVELS: usize = 64;

pub(super) fn too_many() -> String {
    format!("file must have at most {MOST_SETTINGS} settings, got more")
}

pub(super) fn too_deep() -> String {
    format!("settings must be nested at most {MOST_LEVELS} levels deep, got more")
}

impl Tree {
    /// Adds a value after its parts, and returns its place.
    pub(super) fn add(&mut self, node: Node) -> Result<usize, String> {
        self.0.push(node);
        if self.0.len() > MOST_NODES { Err(too_many()) } else { Ok(self.0.len() - 1) }
    }

    /// Returns the settings of documents; `None` if one of them is only a text. Those of each later
    /// document have its number in their name, since it may be for another profile or service.
    pub(super) fn settings(&self, documents: &[usize]) -> Result<Option<Vec<Setting>>, String> {
        let mut flat = Flat { tree: self, settings: Vec::new(), bytes: 0, steps: 0 };
        let documents = documents.iter().filter(|at| !matches!(self.node(**at), Node::Null));
        for (number, &document) in (1..).zip(documents) {
            if self.text(document).is_some() {
                return Ok(None);
            }
            let name = if number == 1 { String::new() } else { format!("document{number}") };
            flat.walk(&name, document, 0)?;
        }
        Ok(Some(flat.settings))
    }

    fn node(&self, at: usize) -> &Node {
        self.0.get(at).unwrap_or(&Node::Null)
    }

    fn text(&self, at: usize) -> Option<&str> {
        match self.node(at) {
            Node::Text(text) => Some(text),
            _ => None,
        }
    }
}

struct Flat<'a> {
    tree: &'a Tree,
    settings: Vec<Setting>,
    bytes: usize,
    steps: usize,
}

impl<'a> Flat<'a> {
    fn walk(&mut self, name: &str, at: usize, level: usize) -> Result<(), String> {
        self.step(level)?;
        match self.tree.node(at) {
            Node::Null => self.add(name, None),
            Node::Text(text) => self.add(name, Some(text)),
            Node::List(items) if items.is_empty() => self.add(name, None),
            Node::List(items) => (0..)
                .zip(items)
                .try_for_each(|(number, at)| self.item(name, number, *at, level + 1)),
            Node::Map(_) => {
                let members = self.members(at, level)?;
                if members.is_empty() {
                    return self.add(name, None);
                }
                let mut members = members.into_iter();
                members.try_for_each(|(own, at)| self.walk(&inside(name, own)?, at, level + 1))
            }
        }
    }

    /// An item may have its own name: `NAME=VALUE` in Compose, `name` and `value` in Kubernetes.
    fn item(&mut self, list: &str, number: usize, at: usize, level: usize) -> Result<(), String> {
        let is_name = |name: &str| {
            !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
        };
        let pair = self.tree.text(at).and_then(|text| text.split_once('='));
        if let Some((name, value)) = pair.filter(|(name, _)| is_name(name)) {
            return self.add(&inside(list, name.trim_start_matches('-'))?, Some(value));
        }
        if let [one, other] = self.members(at, level)?[..]
            && let [("name" | "key", name), ("value", value)]
            | [("value", value), ("name" | "key", name)] = [one, other]
            && let Some(name) = self.tree.text(name)
        {
            return self.walk(&inside(list, name)?, value, level);
        }
        self.walk(&inside(list, &number.to_string())?, at, level)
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
                if members.len() > MOST_SETTINGS {
                    return Err(too_many());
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
        match (self.steps > MOST_NODES, level > MOST_LEVELS) {
            (true, _) => Err(too_many()),
            (_, true) => Err(too_deep()),
            _ => Ok(()),
        }
    }

    fn add(&mut self, name: &str, value: Option<&str>) -> Result<(), String> {
        self.bytes += name.len() + value.map_or(0, str::len);
        if self.bytes > MOST_BYTES {
            return Err(format!("settings must have at most {MOST_BYTES} bytes, got more"));
        }
        if self.settings.len() == MOST_SETTINGS {
            return Err(too_many());
        }
        if !name.is_empty() {
            self.settings.push((name.into(), value.map(Into::into)));
        }
        Ok(())
    }
}

/// Returns the name of a setting inside another.
pub(super) fn inside(outer: &str, name: &str) -> Result<String, String> {
    const MOST_NAME_BYTES: usize = 1024;
    if outer.len() + name.len() >= MOST_NAME_BYTES {
        return Err(format!(
            "a setting's name must have at most {MOST_NAME_BYTES} bytes, got more"
        ));
    }
    Ok(if outer.is_empty() { name.into() } else { format!("{outer}.{name}") })
}
