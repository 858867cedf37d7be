//! Suggests a topic for a misspelled name.

use std::time::Instant;

use super::consumer::Consumer;

/// Names that are less alike, of 0 to 1, are hardly typing errors.
const LEAST_LIKENESS: f64 = 0.85;

impl Consumer {
    /// Tells the topic's problem with the servers, and the most similar name that they have.
    pub(super) fn error_with_suggestion(
        &self,
        why: &str,
        servers: &str,
        deadline: Instant,
    ) -> String {
        let own = self.topic_name.to_string_lossy();
        let topics = self.client.list_topics(deadline).unwrap_or_default().into_iter();
        let similar = topics
            .map(|(name, _)| (strsim::jaro_winkler(&own, &name), name))
            .filter(|(likeness, _)| (LEAST_LIKENESS..1.0).contains(likeness))
            .max_by(|one, other| one.0.total_cmp(&other.0));
        let instead = similar.map(|(_, name)| format!(", did you mean {name}?"));
        format!("{why} at {servers}{}", instead.unwrap_or_default())
    }
}
