//! The topics that a user asks for: by their names, or by patterns.

use copartition_analysis::Error;
use regex_lite::Regex;

/// Names of topics, and regular expressions for whole names.
pub(super) struct TopicFilter {
    plain: Vec<String>,
    patterns: Vec<Regex>,
}

impl TopicFilter {
    /// A word is a pattern if it has a character that a topic's name cannot have.
    pub(super) fn parse(words: Vec<String>) -> Result<Self, Error> {
        let is_of_a_name = |it: char| it.is_ascii_alphanumeric() || ['.', '_', '-'].contains(&it);
        let (plain, patterns): (Vec<String>, Vec<String>) =
            words.into_iter().partition(|word| word.chars().all(is_of_a_name));
        let patterns = patterns.iter().map(|pattern| whole(pattern)).collect::<Result<_, _>>()?;
        Ok(Self { plain, patterns })
    }

    pub(super) fn has_patterns(&self) -> bool {
        !self.patterns.is_empty()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.plain.is_empty() && self.patterns.is_empty()
    }

    /// Returns the names that are not patterns.
    pub(super) fn literal_names(&self) -> impl Iterator<Item = &str> {
        self.plain.iter().map(String::as_str)
    }

    pub(super) fn matches(&self, name: &str) -> bool {
        self.literal_names().any(|it| it == name)
            || self.patterns.iter().any(|it| it.is_match(name))
    }
}

fn whole(pattern: &str) -> Result<Regex, Error> {
    Regex::new(&format!("^(?:{pattern})$")).map_err(|why| {
        Error::new(format_args!(
            "topic must be a name or a regular expression, got {pattern:?}: {why}"
        ))
    })
}
