//! Suggests an existing topic for a misspelled topic name.

use std::time::Instant;

use super::consumer::Consumer;

/// The lowest Jaro-Winkler similarity, from 0 to 1, at which a name is suggested. `orders` is
/// suggested for `ordres` (0.96), but not for `payments`. A lower value suggests more names that
/// are unlikely to be typing errors.
const MIN_SIMILARITY: f64 = 0.85;

impl Consumer {
    /// Returns `error` followed by the servers, and by "did you mean ...?" if the cluster has a
    /// topic with a similar name. A topic with exactly the requested name is never suggested.
    pub(super) fn error_with_suggestion(
        &self,
        error: &str,
        servers: &str,
        deadline: Instant,
    ) -> String {
        let requested = self.topic_name.to_string_lossy();
        let topics = self.client.list_topics(deadline).unwrap_or_default().into_iter();
        let most_similar = topics
            .map(|(name, _)| (strsim::jaro_winkler(&requested, &name), name))
            .filter(|(similarity, _)| (MIN_SIMILARITY..1.0).contains(similarity))
            .max_by(|left, right| left.0.total_cmp(&right.0));
        let suggestion = most_similar.map(|(_, name)| format!(", did you mean {name}?"));
        format!("{error} at {servers}{}", suggestion.unwrap_or_default())
    }
}
