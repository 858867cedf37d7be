//! Selects topics by the names and patterns that the user has given.

use copartition_analysis::Error;
use regex_lite::Regex;

/// A set of literal topic names, and of regular expressions that must match a whole name.
pub(super) struct TopicFilter {
    names: Vec<String>,
    patterns: Vec<Regex>,
}

impl TopicFilter {
    /// Sorts `words` into names and patterns. A word is a pattern if it has a character that Kafka
    /// does not allow in a topic name: `orders.*` is a pattern, but `orders.eu` is a name.
    pub(super) fn parse(words: Vec<String>) -> Result<Self, Error> {
        let is_name_character = |character: char| {
            character.is_ascii_alphanumeric() || ['.', '_', '-'].contains(&character)
        };
        let (names, patterns): (Vec<String>, Vec<String>) =
            words.into_iter().partition(|word| word.chars().all(is_name_character));
        let patterns =
            patterns.iter().map(|pattern| compile_anchored(pattern)).collect::<Result<_, _>>()?;
        Ok(Self { names, patterns })
    }

    pub(super) fn has_patterns(&self) -> bool {
        !self.patterns.is_empty()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.names.is_empty() && self.patterns.is_empty()
    }

    /// Returns the names that are not patterns.
    pub(super) fn literal_names(&self) -> impl Iterator<Item = &str> {
        self.names.iter().map(String::as_str)
    }

    pub(super) fn matches(&self, name: &str) -> bool {
        self.literal_names().any(|literal| literal == name)
            || self.patterns.iter().any(|pattern| pattern.is_match(name))
    }
}

/// Compiles a pattern so that it matches only a whole name.
fn compile_anchored(pattern: &str) -> Result<Regex, Error> {
    Regex::new(&format!("^(?:{pattern})$")).map_err(|error| {
        Error::new(format_args!(
            "topic must be a name or a regular expression, got {pattern:?}: {error}"
        ))
    })
}
