//! Finds out whether a topic is one of Kafka's own, in which only a part of each key is hashed.
//!
//! The bytes of a key never prove that: many keys only look like a window. So the partitions decide.

use copartition::{PartitionCount, Partitioner, Placement, Usage};
use hashbrown::HashSet;

use crate::clients::ranked_rules;
use crate::key::HashedForm;
use crate::key::window::has_whole_second_window_start;
use crate::observed::ObservedTopic;
use crate::records::Batch;

/// Counts how many records each of Kafka's own forms explains, while they are read.
#[derive(Clone, Debug, Default)]
pub(crate) struct HashedFormVotes {
    records: usize,
    /// The records that are right by their whole key.
    whole: usize,
    /// The same for each of [`HashedForm::INTERNAL`].
    own: [VotesForForm; HashedForm::INTERNAL.len()],
}

/// The records that one of Kafka's own forms explains.
///
/// A schema id and the start of its payload can look like a time or a foreign key. The key inside is then
/// always the same one or two bytes, or the leading zeros of an id of eight bytes. Whatever is on their
/// partition by chance fits. So such votes count only once another key inside was seen.
#[derive(Clone, Debug, Default)]
struct VotesForForm {
    records: usize,
    first_inner: Option<Vec<u8>>,
    are_valid: bool,
}

impl VotesForForm {
    fn add(&mut self, form: HashedForm, key: &[u8]) {
        self.records += 1;
        let inner = form.inner_key(key).unwrap_or(key);
        let is_start_of_frame =
            inner.len() <= 2 || matches!(inner, [0, 0, 0, 0, 0] | [0, 0, 0, 0, 0, 0]);
        let may_be_schema_id =
            key.starts_with(&[0]) && is_start_of_frame && form != HashedForm::Coordinator;
        self.are_valid |=
            !may_be_schema_id || self.first_inner.get_or_insert_with(|| inner.to_vec()) != inner;
    }
}

impl HashedFormVotes {
    /// So many records decide, so that later ones cost nothing.
    pub(crate) const MAX_VOTES: usize = 4096;

    pub(crate) const fn is_decided(&self) -> bool {
        self.records >= Self::MAX_VOTES
    }

    /// Counts a record. `is_right` tells whether it is on the right partition if that form is hashed.
    pub(crate) fn add(&mut self, key: &[u8], is_right: impl Fn(HashedForm) -> bool) {
        if self.is_decided() {
            return;
        }
        let (whole, own) = (is_right(HashedForm::WholeKey), HashedForm::INTERNAL.map(&is_right));
        // One busy key that fits both must not use up the votes.
        if whole && own.contains(&true) {
            return;
        }
        self.records += 1;
        self.whole += usize::from(whole);
        for ((form, votes), is_right) in
            HashedForm::INTERNAL.into_iter().zip(&mut self.own).zip(own)
        {
            if is_right {
                votes.add(form, key);
            }
        }
    }

    /// Counts the records of a batch.
    pub(crate) fn add_batch(&mut self, batch: &Batch, by: &Partitioner, n: PartitionCount) {
        for record in batch.records() {
            if self.is_decided() {
                break;
            }
            if let (Some(key), Some(at)) = (record.key, record.partition) {
                self.add(key, |form| form.place(by, record.key, n) == Placement::Partition(at));
            }
        }
    }

    /// Returns the form that explains most records, or else the whole key.
    pub(crate) fn winner(&self) -> HashedForm {
        let valid = self.own.iter().map(|votes| if votes.are_valid { votes.records } else { 0 });
        best_form(HashedForm::INTERNAL.into_iter().zip(valid), || self.whole, self.records)
            .unwrap_or(HashedForm::WholeKey)
    }
}

/// Decides which of Kafka's own forms is hashed, from how many of `all` records or keys each explains: the
/// first with the most, if that is more than half, and more than the whole key explains.
fn best_form(
    explained: impl DoubleEndedIterator<Item = (HashedForm, usize)>,
    by_whole_key: impl FnOnce() -> usize,
    all: usize,
) -> Option<HashedForm> {
    let (form, most) = explained.rev().max_by_key(|(_, explained)| *explained)?;
    // Only the coordinators write such keys, so that a rule which fits the whole keys does so by chance.
    let is_coordinated = form == HashedForm::Coordinator && most == all;
    (most * 2 > all && (is_coordinated || most > by_whole_key())).then_some(form)
}

/// What is around the keys of a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct InternalKeyLayout {
    /// One of [`HashedForm::INTERNAL`].
    pub(crate) form: HashedForm,
    /// Whether only the key inside is hashed, as Kafka does it. If not, a producer hashed whole windowed
    /// keys, such as that of a copy.
    pub(crate) is_inner_key_hashed: bool,
}

/// So many keys of a topic are enough to see its layout.
const ASKED_KEYS: usize = 256;

impl InternalKeyLayout {
    /// Returns the layout of a topic's keys; `None` for plain keys.
    pub(crate) fn detect(observed: &ObservedTopic) -> Option<Self> {
        let keys = observed.unsorted_keys();
        let keys = keys.filter_map(|(key, seen)| Some((key, seen.first()?.partition)));
        Self::detect_from_keys(
            keys,
            observed.key_count(),
            observed.partition_count(),
            &observed.metadata().name,
        )
    }

    /// Returns which bytes of a topic's keys are hashed: one of Kafka's own forms, or the whole key.
    pub(crate) fn detect_hashed_form(observed: &ObservedTopic) -> HashedForm {
        Self::detect(observed)
            .filter(|layout| layout.is_inner_key_hashed)
            .map_or(HashedForm::WholeKey, |it| it.form)
    }

    /// Returns the layout of about `count` distinct keys, each with its partition, in a topic with this name.
    pub(crate) fn detect_from_keys<'a>(
        keys: impl Iterator<Item = (&'a [u8], u32)>,
        count: usize,
        n: PartitionCount,
        name: &str,
    ) -> Option<Self> {
        let asked: Vec<(&[u8], u32)> = keys.step_by(count / ASKED_KEYS + 1).collect();
        let is_of_most = |form: &HashedForm| {
            asked.iter().filter(|(key, _)| form.inner_key(key).is_some()).count() * 2 > asked.len()
        };
        let forms: Vec<HashedForm> = HashedForm::INTERNAL.into_iter().filter(is_of_most).collect();
        // Schema id 1 and the start of its payload look like a time, always after the same two bytes.
        let has_keys = |form: &HashedForm| {
            asked.iter().filter_map(|(key, _)| form.inner_key(key)).collect::<HashSet<_>>().len()
                > 2
        };
        if n.get() == 1 {
            return forms
                .into_iter()
                .find(has_keys)
                .map(|form| Self { form, is_inner_key_hashed: true });
        }
        // One key inside explains all records of one partition, which may be most of the topic.
        let is_valid = |form: &&HashedForm| {
            let mut votes = VotesForForm::default();
            let of_form = asked.iter().filter(|(key, _)| form.inner_key(key).is_some());
            of_form.for_each(|(key, _)| votes.add(**form, key));
            votes.are_valid
        };
        let counted =
            forms.iter().filter(is_valid).map(|form| (*form, explained(*form, &asked, n)));
        let by_whole_key = || explained(HashedForm::WholeKey, &asked, n);
        if let Some(form) = best_form(counted, by_whole_key, asked.len()) {
            return Some(Self { form, is_inner_key_hashed: true });
        }
        let is_window = |form: &HashedForm| match form {
            // An id and the time of an event look the same, but windows start on whole seconds.
            HashedForm::TimeWindow => {
                asked.iter().filter(|(key, _)| has_whole_second_window_start(key)).count() * 2
                    > asked.len()
            }
            HashedForm::SessionWindow | HashedForm::WindowStore => true,
            _ => false,
        };
        let form = forms.into_iter().filter(has_keys).find(is_window)?;
        // Kafka Streams itself hashes whole windowed keys if it groups by them.
        let is_internal = name.contains("-repartition") || name.contains("-changelog");
        (form == HashedForm::WindowStore || !is_internal)
            .then_some(Self { form, is_inner_key_hashed: false })
    }

    /// Returns the topic with the keys inside in place of its own. Keys of another form stay.
    pub(crate) fn unwrap_keys(self, observed: &ObservedTopic) -> ObservedTopic {
        observed.map_keys(|key| self.form.inner_key(key).unwrap_or(key))
    }
}

/// How many of the keys the best of the clients' defaults explains, if this form is hashed. The
/// changelog of a task follows whoever wrote the task's input.
fn explained(form: HashedForm, keys: &[(&[u8], u32)], n: PartitionCount) -> usize {
    let defaults = ranked_rules().iter().filter(|(_, usage)| *usage == Some(Usage::Default));
    let by =
        |rule| keys.iter().filter(|(key, at)| form.partition(rule, key, n) == Some(*at)).count();
    defaults.map(|(rule, _)| by(rule)).max().unwrap_or(0)
}
