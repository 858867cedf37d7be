//! One level of a setting's name, such as `ProducerConfig` in `Kafka.ProducerConfig.Acks`.
//!
//! Applications choose their own names and spellings, so levels are compared by their words:
//! `ProducerConfig`, `producer-config` and `producer_config` are all equal.

use super::super::syntax::to_dotted_words;

/// Generic words that only say that settings follow. A level that consists of such words does not
/// distinguish one producer from another.
const FILLER_WORDS: &[&str] = &[
    "add",
    "additional",
    "application",
    "appsettings",
    "args",
    "binder",
    "cfg",
    "client",
    "cloud",
    "command",
    "conf",
    "config",
    "configs",
    "configuration",
    "connector",
    "data",
    "default",
    "defaults",
    "entrypoint",
    "env",
    "environment",
    "extra",
    "global",
    "ini",
    "java",
    "jdk",
    "js",
    "json",
    "jvm",
    "kafka",
    "librdkafka",
    "messaging",
    "mp",
    "options",
    "opts",
    "override",
    "producer",
    "properties",
    "props",
    "rdkafka",
    "redpanda",
    "settings",
    "smallrye",
    "spec",
    "spring",
    "stream",
    "toml",
    "tool",
    "topic",
    "yaml",
    "yml",
];

/// One level of a setting's name, split into words.
pub(super) struct NameLevel {
    /// The level as it is written, such as `ProducerConfig`.
    pub(super) original: String,
    /// The words in lower case, such as `producer` and `config`.
    words: Vec<String>,
    /// The words without separators, such as `producerconfig`, which is equal for all spellings.
    pub(super) compact: String,
}

impl NameLevel {
    pub(super) fn new(original: &str) -> Self {
        let words: Vec<_> = to_dotted_words(original)
            .split('.')
            .filter(|word| !word.is_empty())
            .map(String::from)
            .collect();
        // Words consist of ASCII characters only. A name in another script is kept as it is, so
        // that it still differs from other such names.
        let compact = if original.is_ascii() { words.concat() } else { original.into() };
        Self { original: original.into(), words, compact }
    }

    /// Returns whether the entire level is one of `compact_names`.
    pub(super) fn is_any(&self, compact_names: &[&str]) -> bool {
        compact_names.contains(&self.compact.as_str())
    }

    /// Returns whether the level contains one of `words` as an entire word.
    pub(super) fn has_any_word(&self, words: &[&str]) -> bool {
        self.words.iter().any(|word| words.contains(&word.as_str()))
    }

    /// Returns whether the level is a number, as the index of a list item is.
    pub(super) fn is_index(&self) -> bool {
        self.compact.parse::<usize>().is_ok()
    }

    /// Returns whether the level consists only of [`FILLER_WORDS`]. `KafkaConfig` does, and
    /// `OrderConfig` does not.
    pub(super) fn is_filler(&self) -> bool {
        self.original.is_ascii()
            && self.words.iter().all(|word| FILLER_WORDS.contains(&word.as_str()))
    }

    /// Returns the word that says what the level configures: `consumer` in `OrderConsumerConfig`,
    /// but `events` in `consumer_events`.
    ///
    /// This is the last word that is neither a number nor a filler other than `producer`. It is
    /// empty if there is no such word.
    pub(super) fn head_noun(&self) -> &str {
        let is_meaningful = |word: &&str| {
            *word == "producer" || (!FILLER_WORDS.contains(word) && word.parse::<usize>().is_err())
        };
        self.words.iter().map(String::as_str).rfind(is_meaningful).unwrap_or_default()
    }
}
