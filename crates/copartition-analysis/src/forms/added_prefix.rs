//! Finds a release after which all keys have a prefix, such as `shop:123` in place of `123`.

use crate::observed::{ObservedTopic, Period};

/// A prefix that the keys of a topic gained at some time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AddedPrefix {
    /// The time of the first record with it.
    pub(crate) since: i64,
    /// The ids that occur with and without it.
    pub(crate) id_count: usize,
}

impl AddedPrefix {
    /// Looks for a separator that the newest key has more often than the oldest one. The keys without the
    /// prefix must have stopped, because `123` and `shop:123` side by side may be two types of keys.
    pub(crate) fn find(observed: &ObservedTopic, topic: Period) -> Option<Self> {
        let keys = || {
            let all = observed.nonempty_keys();
            all.filter_map(|(key, seen)| Some((key, Period::from_occurrences(seen)?)))
        };
        let (oldest, _) = keys().min_by_key(|(_, period)| period.last)?;
        let (newest, _) = keys().max_by_key(|(_, period)| period.first)?;
        copartition::KeyPart::SEPARATORS.iter().find_map(|&separator| {
            let count = |key: &[u8]| memchr::memchr_iter(separator, key).count();
            let (before, after) = (count(oldest), count(newest));
            let last_added = after.checked_sub(before + 1)?;
            let group =
                |has_prefix| keys().filter(move |(key, _)| (count(key) >= after) == has_prefix);
            let period = |has_prefix| Period::spanning(group(has_prefix).map(|(_, period)| period));
            let since = period(false)?
                .early_end_within(topic)
                .and(period(true)?.late_start_within(topic))?;
            let ids = group(true)
                .filter_map(|(key, _)| {
                    key.get(memchr::memchr_iter(separator, key).nth(last_added)? + 1..)
                })
                .filter(|id| !id.is_empty() && !observed.occurrences(id).is_empty());
            Some(Self { since, id_count: ids.count() }).filter(|found| found.id_count > 0)
        })
    }
}
