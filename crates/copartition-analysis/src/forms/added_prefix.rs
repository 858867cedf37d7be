//! Detects that a topic's keys gained a prefix at some time, such as `shop:123` instead of `123`.
//!
//! Kafka treats the two as different keys, so an entity's old and new records are separated.

use copartition::KeyPart;

use crate::observed::{ObservedTopic, Span};

/// A prefix that the keys of a topic gained at some time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AddedPrefix {
    /// The timestamp of the first record with the prefix.
    pub(crate) since: i64,
    /// The number of ids that occur both with and without the prefix. It is extrapolated if the
    /// keys are sampled.
    pub(crate) id_count: usize,
}

impl AddedPrefix {
    /// Looks for a separator that the newest key contains more often than the oldest key.
    ///
    /// `123` until Monday and `shop:123` from Tuesday is an added prefix. `123` and `shop:123` side
    /// by side are not, because they may be two types of keys.
    pub(crate) fn find(observed: &ObservedTopic, topic_period: Span) -> Option<Self> {
        let (oldest_key, _) = keys_with_periods(observed).min_by_key(|(_, period)| period.last)?;
        let (newest_key, _) = keys_with_periods(observed).max_by_key(|(_, period)| period.first)?;
        KeyPart::SEPARATORS.iter().find_map(|&separator| {
            Self::find_with_separator(observed, topic_period, separator, oldest_key, newest_key)
        })
    }

    /// Tests for a prefix that ends in `separator`. A key counts as prefixed if it has at least as
    /// many separators as `newest_key`.
    fn find_with_separator(
        observed: &ObservedTopic,
        topic_period: Span,
        separator: u8,
        oldest_key: &[u8],
        newest_key: &[u8],
    ) -> Option<Self> {
        let count_separators = |key: &[u8]| memchr::memchr_iter(separator, key).count();
        let old_separators = count_separators(oldest_key);
        let new_separators = count_separators(newest_key);
        if new_separators <= old_separators {
            return None;
        }

        let is_prefixed = |key: &[u8]| count_separators(key) >= new_separators;
        let old_keys = keys_with_periods(observed).filter(|(key, _)| !is_prefixed(key));
        let new_keys = || keys_with_periods(observed).filter(|(key, _)| is_prefixed(key));
        let old_period = Span::covering(old_keys.map(|(_, period)| period))?;
        let new_period = Span::covering(new_keys().map(|(_, period)| period))?;
        // The old keys must have stopped, and the new keys must have started late.
        old_period.early_end_within(topic_period)?;
        let since = new_period.late_start_within(topic_period)?;

        let prefix_separators = new_separators - old_separators;
        let id_count = new_keys()
            .filter_map(|(key, _)| {
                let prefix_end = memchr::memchr_iter(separator, key).nth(prefix_separators - 1)?;
                key.get(prefix_end + 1..)
            })
            .filter(|id| !id.is_empty() && observed.locate(id).is_some())
            .count();
        let id_count = (id_count as f64
            / observed.sampling_rate()
            / observed.tracked_sample().rate()) as usize;
        (id_count > 0).then_some(Self { since, id_count })
    }
}

/// Returns each non-empty key that has timestamps, and when it was written.
fn keys_with_periods(observed: &ObservedTopic) -> impl Iterator<Item = (&[u8], Span)> {
    observed
        .nonempty_keys()
        .filter_map(|(key, occurrences)| Some((key, Span::from_occurrences(occurrences)?)))
}
