//! Detects internal Kafka topics, in which only a part of each key is hashed.
//!
//! For example, a Kafka Streams changelog appends a window's start time to each key, but partitions
//! by the *inner key* before it. Many keys merely look windowed, so the partitions decide: a form
//! wins if hashing its inner keys explains most keys. The keys' bytes decide only in a topic with
//! one partition, and for windowed keys that a producer hashed as a whole.
//!
//! There are two detectors. [`InternalKeyLayout`] examines a topic's collected keys, and tries
//! every client's default rule. [`HashedFormVotes`] examines records as they are read, with one
//! partitioner.

use copartition::{PartitionCount, Partitioner, Placement, Usage};
use hashbrown::HashSet;

use crate::clients::ranked_rules;
use crate::key::HashedForm;
use crate::key::window::has_whole_second_window_start;
use crate::observed::ObservedTopic;
use crate::records::Batch;
use crate::sampling::sample_one_in;

/// The most keys that are examined to detect a layout.
const MAX_SAMPLED_KEYS: usize = 256;

/// The fewest distinct inner keys for which a layout is accepted without evidence from partitions.
/// Schema id 1 and the start of its payload look like a timestamp, always after the same two bytes.
const MIN_DISTINCT_INNER_KEYS: usize = 3;

/// How the keys of an internal topic wrap their inner keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct InternalKeyLayout {
    /// One of [`HashedForm::INTERNAL`].
    pub(crate) form: HashedForm,
    /// Whether only the inner key is hashed, as Kafka does. If not, a producer such as a topic
    /// copier hashed the entire windowed keys, which scatters each inner key's windows.
    pub(crate) is_inner_key_hashed: bool,
}

impl InternalKeyLayout {
    /// Returns the layout of a topic's keys, or `None` for plain keys.
    pub(crate) fn detect(observed: &ObservedTopic) -> Option<Self> {
        let keys = observed
            .unsorted_keys()
            .filter_map(|(key, occurrences)| Some((key, occurrences.first()?.partition)));
        Self::detect_from_keys(
            keys,
            observed.key_count(),
            observed.partition_count(),
            &observed.metadata().name,
        )
    }

    /// Returns which bytes of a topic's keys are hashed: an internal form, or the whole key.
    pub(crate) fn detect_hashed_form(observed: &ObservedTopic) -> HashedForm {
        match Self::detect(observed) {
            Some(Self { form, is_inner_key_hashed: true }) => form,
            _ => HashedForm::WholeKey,
        }
    }

    /// Returns the layout of about `key_count` distinct keys, each with its partition.
    ///
    /// Keys that end in a window's start time, and are partitioned by the bytes before it, have a
    /// layout. Keys that end in an event's time, and are partitioned as a whole, have none.
    pub(crate) fn detect_from_keys<'a>(
        keys: impl Iterator<Item = (&'a [u8], u32)>,
        key_count: usize,
        partition_count: PartitionCount,
        topic_name: &str,
    ) -> Option<Self> {
        let sample = KeySample(sample_one_in(key_count / MAX_SAMPLED_KEYS + 1, keys).collect());
        let forms: Vec<HashedForm> = HashedForm::INTERNAL
            .into_iter()
            .filter(|form| sample.is_true_for_most(|key| form.inner_key(key).is_some()))
            .collect();

        // With one partition, only the keys' bytes can decide.
        if partition_count.get() == 1 {
            let form = forms.into_iter().find(|form| sample.has_varied_inner_keys(*form))?;
            return Some(Self { form, is_inner_key_hashed: true });
        }

        let scores = forms
            .iter()
            .filter(|form| sample.is_credible_form(**form))
            .map(|form| (*form, sample.count_explained(*form, partition_count)));
        let whole_key_score = || sample.count_explained(HashedForm::WholeKey, partition_count);
        if let Some(form) = choose_form(scores, whole_key_score, sample.0.len()) {
            return Some(Self { form, is_inner_key_hashed: true });
        }

        // No inner key is hashed, but the keys may be windows that a producer hashed as a whole.
        let form = forms
            .into_iter()
            .find(|form| sample.has_varied_inner_keys(*form) && sample.has_real_windows(*form))?;
        // Kafka Streams itself hashes entire windowed keys if it groups by them, so that is normal
        // in a topic such as `app-counts-repartition`. The keys of a window store are the
        // exception.
        let is_streams_topic =
            topic_name.contains("-repartition") || topic_name.contains("-changelog");
        if is_streams_topic && form != HashedForm::WindowStore {
            return None;
        }
        Some(Self { form, is_inner_key_hashed: false })
    }

    /// Returns a copy of the topic in which each key is replaced by its inner key. Keys that do not
    /// have this layout are unchanged.
    pub(crate) fn unwrap_keys(self, observed: &ObservedTopic) -> ObservedTopic {
        observed.map_keys(|key| self.form.inner_key(key).unwrap_or(key))
    }
}

/// Some distinct keys of a topic, each with its partition.
struct KeySample<'a>(Vec<(&'a [u8], u32)>);

impl KeySample<'_> {
    fn keys(&self) -> impl Iterator<Item = &[u8]> {
        self.0.iter().map(|(key, _)| *key)
    }

    /// Returns whether more than half of the keys satisfy `predicate`.
    fn is_true_for_most(&self, predicate: impl Fn(&[u8]) -> bool) -> bool {
        self.keys().filter(|key| predicate(key)).count() * 2 > self.0.len()
    }

    /// Returns whether `form` gives at least [`MIN_DISTINCT_INNER_KEYS`] different inner keys.
    fn has_varied_inner_keys(&self, form: HashedForm) -> bool {
        let inner_keys: HashSet<&[u8]> =
            self.keys().filter_map(|key| form.inner_key(key)).collect();
        inner_keys.len() >= MIN_DISTINCT_INNER_KEYS
    }

    /// Returns whether the keys of this form are not merely misread schema ids. See [`FormTally`].
    fn is_credible_form(&self, form: HashedForm) -> bool {
        let mut tally = FormTally::default();
        for key in self.keys().filter(|key| form.inner_key(key).is_some()) {
            tally.add(form, key);
        }
        tally.is_credible
    }

    /// Returns whether the keys are windowed, judging only by their bytes.
    fn has_real_windows(&self, form: HashedForm) -> bool {
        match form {
            // An id with an event's time has the same layout, but windows start on whole seconds.
            HashedForm::TimeWindow => self.is_true_for_most(has_whole_second_window_start),
            HashedForm::SessionWindow | HashedForm::WindowStore => true,
            _ => false,
        }
    }

    /// Returns how many keys the best of the clients' default rules explains if `form` is hashed.
    ///
    /// All defaults are tried, because a changelog follows the partitioner of its task's input.
    fn count_explained(&self, form: HashedForm, partition_count: PartitionCount) -> usize {
        let count_for_rule = |rule| {
            self.0
                .iter()
                .filter(|(key, partition)| {
                    form.partition(rule, key, partition_count) == Some(*partition)
                })
                .count()
        };
        ranked_rules()
            .iter()
            .filter(|(_, usage)| *usage == Some(Usage::Default))
            .map(|(rule, _)| count_for_rule(rule))
            .max()
            .unwrap_or(0)
    }
}

/// Counts how many records each hashed form explains, while the records are read.
#[derive(Clone, Debug, Default)]
pub(crate) struct HashedFormVotes {
    /// The number of records that have voted.
    total_records: usize,
    /// The number of records that are on the right partition if the whole key is hashed.
    whole_key_records: usize,
    /// One tally for each of [`HashedForm::INTERNAL`].
    internal_tallies: [FormTally; HashedForm::INTERNAL.len()],
}

impl HashedFormVotes {
    /// The number of records that decide the vote. Later records are not examined, so they cost no
    /// hashing.
    pub(crate) const MAX_VOTES: usize = 4096;

    /// Returns whether enough records have voted, so that further records change nothing.
    pub(crate) const fn is_decided(&self) -> bool {
        self.total_records >= Self::MAX_VOTES
    }

    /// Counts a record. `fits_form` returns whether the record is on the right partition if the
    /// given form is hashed.
    pub(crate) fn add(&mut self, key: &[u8], fits_form: impl Fn(HashedForm) -> bool) {
        if self.is_decided() {
            return;
        }
        let fits_whole_key = fits_form(HashedForm::WholeKey);
        let internal_fits = HashedForm::INTERNAL.map(&fits_form);
        // A record that fits both ways decides nothing, and a busy key must not use up the votes.
        if fits_whole_key && internal_fits.contains(&true) {
            return;
        }

        self.total_records += 1;
        self.whole_key_records += usize::from(fits_whole_key);
        let tallies = HashedForm::INTERNAL.into_iter().zip(&mut self.internal_tallies);
        for ((form, tally), fits) in tallies.zip(internal_fits) {
            if fits {
                tally.add(form, key);
            }
        }
    }

    /// Counts the records of a batch that have a key and a partition.
    pub(crate) fn add_batch(
        &mut self,
        batch: &Batch,
        partitioner: &Partitioner,
        partition_count: PartitionCount,
    ) {
        for record in batch.records() {
            if self.is_decided() {
                break;
            }
            if let (Some(key), Some(partition)) = (record.key, record.partition) {
                self.add(key, |form| {
                    form.place(partitioner, record.key, partition_count)
                        == Placement::Partition(partition)
                });
            }
        }
    }

    /// Returns the internal form that explains most records, or else the whole key.
    pub(crate) fn winner(&self) -> HashedForm {
        let credible_records = self
            .internal_tallies
            .iter()
            .map(|tally| if tally.is_credible { tally.records } else { 0 });
        let scores = HashedForm::INTERNAL.into_iter().zip(credible_records);
        choose_form(scores, || self.whole_key_records, self.total_records)
            .unwrap_or(HashedForm::WholeKey)
    }
}

/// The records that one internal form explains, and whether they are credible evidence for it.
///
/// A schema id and the start of its payload can look like a timestamp or a foreign key. The
/// supposed inner key is then always the same one or two bytes, or the leading zeros of an
/// eight-byte id. Every record on that inner key's partition fits by chance, and that may be most
/// of the topic. So such records count only once a different inner key has been seen.
#[derive(Clone, Debug, Default)]
struct FormTally {
    records: usize,
    /// The first inner key that may be the start of a schema id prefix.
    first_suspect_inner_key: Option<Vec<u8>>,
    is_credible: bool,
}

impl FormTally {
    fn add(&mut self, form: HashedForm, key: &[u8]) {
        self.records += 1;
        let inner_key = form.inner_key(key).unwrap_or(key);
        let is_short_or_zeros =
            inner_key.len() <= 2 || matches!(inner_key, [0, 0, 0, 0, 0] | [0, 0, 0, 0, 0, 0]);
        let may_be_schema_id =
            key.starts_with(&[0]) && is_short_or_zeros && form != HashedForm::Coordinator;
        if may_be_schema_id {
            let first = self.first_suspect_inner_key.get_or_insert_with(|| inner_key.to_vec());
            self.is_credible |= first != inner_key;
        } else {
            self.is_credible = true;
        }
    }
}

/// Chooses the internal form that is hashed, if any is.
///
/// `scores` says how many of `total` records or keys each form explains. The first form with the
/// top score wins, if it explains more than half of them, and more than the whole key does.
fn choose_form(
    scores: impl DoubleEndedIterator<Item = (HashedForm, usize)>,
    whole_key_score: impl FnOnce() -> usize,
    total: usize,
) -> Option<HashedForm> {
    // `max_by_key` returns the last maximum, so the order is reversed.
    let (form, score) = scores.rev().max_by_key(|(_, score)| *score)?;
    // Only Kafka's coordinators write keys in their form, so a whole-key fit is then a coincidence.
    let is_coordinator_topic = form == HashedForm::Coordinator && score == total;
    let is_winner = score * 2 > total && (is_coordinator_topic || score > whole_key_score());
    is_winner.then_some(form)
}
