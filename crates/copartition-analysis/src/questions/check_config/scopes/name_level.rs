//! One level of a setting's name, such as `ProducerConfig` in `Kafka.ProducerConfig.Acks`.

/// Words that only say that settings follow. A level of such words does not tell producers apart.
const FILLERS: &[&str] = &[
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

/// A level, split into words.
pub(super) struct Level {
    /// The level as it was written.
    pub(super) written: String,
    /// Its words in lower case.
    pub(super) words: Vec<String>,
    /// Its words without anything between them, so that all spellings of a name are equal.
    pub(super) letters: String,
}

impl Level {
    pub(super) fn new(written: &str) -> Self {
        let words = super::super::suspicion::words(written);
        let words: Vec<_> =
            words.split('.').filter(|it| !it.is_empty()).map(String::from).collect();
        // A name in another script has no words here, and must still differ from other such names.
        let letters = if written.is_ascii() { words.concat() } else { written.into() };
        Self { written: written.into(), words, letters }
    }

    pub(super) fn is(&self, names: &[&str]) -> bool {
        names.contains(&self.letters.as_str())
    }

    pub(super) fn has(&self, words: &[&str]) -> bool {
        self.words.iter().any(|word| words.contains(&word.as_str()))
    }

    pub(super) fn is_index(&self) -> bool {
        self.letters.parse::<usize>().is_ok()
    }

    pub(super) fn is_filler(&self) -> bool {
        self.written.is_ascii() && self.words.iter().all(|word| FILLERS.contains(&word.as_str()))
    }

    /// The word that says what the level is: `consumer` in `OrderConsumerConfig`, and `events` in
    /// `consumer_events`.
    pub(super) fn noun(&self) -> &str {
        let is_noun = |word: &&str| {
            *word == "producer" || !FILLERS.contains(word) && word.parse::<usize>().is_err()
        };
        self.words.iter().map(String::as_str).rfind(is_noun).unwrap_or_default()
    }
}
